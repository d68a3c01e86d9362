// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/client_share.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/cluster/process_group.h"
#include "lib/net/connection_ages.h"
#include "lib/net/known_clients.h"
#include "lib/net/tcp_connections.h"
#include "lib/node/host_address.h"
#include "ocf-agent/mond/untold_clients.h"
#include "ocf-agent/mysql/memory/lost_hosts.h"

#include <poll.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace mmm::mond {

namespace {

using std::chrono::milliseconds;

/// Whoever connects and leaves within that time is not told of.
constexpr milliseconds telling_interval{1000};
constexpr milliseconds pause_after_end{10000};
constexpr int pause_before_retry_ms = 1000;
/// Those who have left meanwhile do no harm: nobody is disturbed by what is sent to them.
constexpr milliseconds oldest_list{60000};

/// In the child.
class Sharing {
public:
    /// `news`: an eventfd(2) that can be read when somebody may have connected.
    Sharing(
        cluster::ProcessGroup group,
        net::TcpConnections connections,
        int news,
        const std::string& node,
        const mysql::Settings& settings,
        const net::IpAddress& fixed)
        : group_(std::move(group))
        , connections_(std::move(connections))
        , news_(news)
        , node_(node)
        , resource_(settings.resource)
        , port_(static_cast<std::uint16_t>(settings.port))
        , fixed_(fixed)
        , untold_(settings, node)
    {
    }

    /// Until something fails.
    Result<> run()
    {
        RETURN_IF_ERROR(mysql::note_lost_hosts(resource_, lost_));
        for (;;) {
            if (is_due_) {
                RETURN_IF_ERROR(tell());
            }
            RETURN_IF_ERROR(wait());
        }
    }

private:
    Result<> tell()
    {
        const auto present = connections_.to_port(port_);
        RETURN_IF_ERROR(present);
        if (ages_.update(*present, uptime_ms())) {
            RETURN_IF_ERROR(ages_.store(resource_));
        }
        const auto clients = net::clients_among(*present, fixed_);
        const auto now = cat(node_, "\n", to_text(clients));
        if (now != told_) {
            const auto taken = group_.send(now);
            RETURN_IF_ERROR(taken);
            if (!untold_.follow_up(clients, *taken, other_hosts())) {
                told_.reset();
                return {};
            }
            told_ = now;
        }
        is_due_ = false;
        return {};
    }

    [[nodiscard]] std::vector<std::string> other_hosts() const
    {
        std::vector<std::string> hosts;
        for (const auto& [number, name] : names_) {
            hosts.push_back(name);
        }
        return hosts;
    }

    /// For the daemon, for another host, or for the next try to tell.
    Result<> wait()
    {
        std::array<pollfd, 2> files{{{news_, POLLIN, 0}, {group_.fd(), POLLIN, 0}}};
        ::poll(files.data(), files.size(), is_due_ ? pause_before_retry_ms : -1);
        std::uint64_t times = 0;
        if (files[0].revents != 0 && ::read(news_, &times, sizeof(times)) == sizeof(times)) {
            is_due_ = true;
        }
        return files[1].revents != 0 ? listen() : Result<>();
    }

    Result<> listen()
    {
        const auto messages = group_.receive();
        RETURN_IF_ERROR(messages);
        for (const auto& message : *messages) {
            RETURN_IF_ERROR(keep(message));
        }
        return note_changes();
    }

    /// The name of the host, and its clients.
    Result<> keep(const cluster::ProcessGroup::Message& message)
    {
        const auto end = message.text.find('\n');
        if (end == std::string::npos) {
            return {};
        }
        names_[message.node] = message.text.substr(0, end);
        return net::keep_clients(cat(resource_, "-", message.node), message.text.substr(end + 1));
    }

    /// A newcomer knows nothing yet.
    Result<> note_changes()
    {
        const auto before = lost_;
        for (const auto& change : group_.changes()) {
            const auto name = names_.find(change.node);
            if (change.kind == cluster::ProcessGroup::Change::Kind::joined) {
                told_.reset();
                is_due_ = true;
            }
            if (name == names_.end()) {
                continue;
            }
            if (change.kind == cluster::ProcessGroup::Change::Kind::lost) {
                lost_[name->second] = uptime_ms();
            } else {
                lost_.erase(name->second);
            }
        }
        return lost_ == before ? Result<>() : mysql::note_lost_hosts(resource_, lost_);
    }

    cluster::ProcessGroup group_;
    net::TcpConnections connections_;
    int news_;
    const std::string& node_;
    const std::string& resource_;
    std::uint16_t port_;
    net::IpAddress fixed_;
    UntoldClients untold_;
    net::ConnectionAges ages_ = net::ConnectionAges::read();
    bool is_due_ = true;              ///< somebody may have connected since the last list
    std::optional<std::string> told_; ///< nothing while somebody does not know it
    std::map<std::uint32_t, std::string> names_; ///< by corosync's numbers
    mysql::LostHosts lost_;
};

Result<> share(const ocf::Call& call, const mysql::Settings& settings, int news)
{
    const auto& resource = call.environment.resource;
    auto group = cluster::ProcessGroup::join(cat("mmm-clients-", resource));
    RETURN_IF_ERROR(group);
    auto connections = net::TcpConnections::open();
    RETURN_IF_ERROR(connections);
    // Replicas and agents come to the host's own address, which nobody takes over.
    const auto name = mysql::host_address(settings, call.environment.node);
    const auto fixed = name ? net::parse_ip_address(*name) : std::nullopt;
    return Sharing(
               std::move(*group),
               std::move(*connections),
               news,
               call.environment.node,
               settings,
               fixed.value_or(net::IpAddress{}))
        .run();
}

} // namespace

ClientShare::ClientShare(EventLoop& loop, const ocf::Call& call, const mysql::Settings& settings)
    : call_(call)
    , settings_(settings)
    , news_(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK))
    , task_(loop)
    , again_(loop)
    , next_look_(loop)
{
}

void ClientShare::start()
{
    if (task_.running()) {
        return;
    }
    const auto begun = task_.begin(
        "mmm-clients",
        [this](int) {
            // It lives as long as the daemon, and must not hold the daemon's lock and connections.
            constexpr int news = STDERR_FILENO + 1;
            ::dup2(news_.get(), news);
            ::close_range(news + 1, ~0U, 0);
            log::open_again();
            if (const auto ended = share(call_, settings_, news); !ended) {
                log::debug(
                    cat("could not exchange the addresses of connected clients with the other "
                        "hosts, which reset those connections after a failover: ",
                        ended.error().message));
            }
        },
        [this](const Message&) { again_.set(pause_after_end, [this] { start(); }); });
    if (!begun) {
        log::warning(begun.error().message);
        again_.set(pause_after_end, [this] { start(); });
    }
    look();
}

/// To list the connections costs a hundred times as much as to see that nobody has come, and to
/// wake the child for that would cost more than both.
void ClientShare::look()
{
    next_look_.set_next(telling_interval, [this] { look(); });
    const auto accepted = counter_.count();
    if (accepted && accepted == accepted_ && !renewal_.passed()) {
        return;
    }
    accepted_ = accepted;
    renewal_ = Deadline::after(oldest_list);
    const std::uint64_t once = 1;
    // If the counter is full, the child knows already.
    [[maybe_unused]] const auto told = ::write(news_.get(), &once, sizeof(once));
}

} // namespace mmm::mond
