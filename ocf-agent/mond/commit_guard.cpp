// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/commit_guard.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/cluster/corosync_times.h"
#include "lib/db/commit_counters.h"
#include "lib/db/sessions.h"
#include "lib/model/host/client_troubles.h"
#include "lib/model/writer/killed_commits.h"
#include "lib/node/agent_state.h"
#include "lib/node/client_hold.h"
#include "lib/node/observe.h"
#include "lib/node/server_connections.h"
#include "lib/node/site_store.h"
#include "lib/node/socket_clients.h"
#include "ocf-agent/mond/cluster_contact.h"
#include "ocf-agent/mond/daemon_call.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/memory/record_safety.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/mysql/writer/default_durability.h"
#include "ocf-agent/mysql/writer/going_alone.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <set>
#include <utility>

namespace mmm::mond {

namespace {

using model::Unreplicated;

// Clients are held back after two looks and one wait for Corosync.
constexpr std::chrono::milliseconds commit_look_interval{100};
/// A shorter hold is not reported.
constexpr std::chrono::milliseconds long_hold{2800};
/// TCP sends a held statement again after 6.2 s, 12.6 s and 25.4 s. A shorter hold only delays it,
/// so that a break which Corosync outlasts or settles fails no request.
constexpr std::chrono::milliseconds hold_that_resets{12400};

constexpr std::chrono::seconds guard_step_budget{2};
/// While clients may send, the guard must soon be back at the counters.
constexpr std::chrono::milliseconds short_look_budget{250};
constexpr std::chrono::seconds hold_renewal{2};
constexpr std::chrono::seconds pause_after_failed_login{5};
static_assert(hold_renewal + 3 * guard_step_budget < mysql::hold_lifetime);

class CommitGuard {
public:
    CommitGuard(const ocf::Call& call, const mysql::Settings& settings)
        : call_(call)
        , settings_(settings)
        , commits_(mysql::read_agent_state(settings.resource).alone.settled_commits)
        , contact_(cat("mmm-commits-", call.environment.node, "-", settings.resource))
    {
    }

    void run()
    {
        report_hold({}); // a guard that was killed may have left one
        while (is_writer() && look_at_server()) {
            const auto next_look = Deadline::after(commit_look_interval);
            // By counters that are younger than the finding: the commit may have gone through.
            is_cut_off_ = is_cut_off_ && commits_.is_at_risk();
            is_cut_off_ ? hold() : release();
            compare_with_replicas();
            is_cut_off_ = commits_.is_at_risk() && !can_record();
            pause_for(next_look.remaining());
        }
        if (renew_hold_at_) {
            // The kernel may still have answers to send.
            mysql::end_all_connections(settings_.port);
            if (const auto port = extra_port_.value_or(0); port != 0) {
                mysql::end_all_connections(port);
            }
            release();
        }
        take_last_look();
        // Else the daemon would start this again and again.
        while (is_writer() && is_needless_) {
            pause_for(std::chrono::minutes(1));
        }
    }

private:
    [[nodiscard]] bool is_writer() const
    {
        return mysql::read_agent_state(settings_.resource).role.has_lease(call_.environment.node);
    }

    /// False if there is nothing to guard. Without an answer the last finding stays.
    bool look_at_server()
    {
        if (!server_ && log_in_at_.passed()) {
            if (auto connection =
                    mysql::log_in(settings_, {}, Deadline::after(guard_step_budget))) {
                server_.emplace(*std::move(connection));
            } else if (mysql::keeps_agent_out(connection.error().code)) {
                log_in_at_ = Deadline::after(pause_after_failed_login);
            }
        }
        if (!server_) {
            return mysql::find_server(settings_).has_value();
        }
        // Before the counters: a commit that was killed is in one of the two.
        running_ = may_serve_reads_ ? running_statements() : std::nullopt;
        const auto counters = db::read_commit_counters(*server_);
        if (!counters) {
            running_.reset();
            server_.reset();
            is_needless_ = counters.error().code == Errc::unsupported;
            return !is_needless_;
        }
        if (!extra_port_) {
            if (const auto port = db::read_extra_port(*server_)) {
                extra_port_ = *port;
            }
        }
        const auto settled = commits_.settled();
        if (mysql::is_still_available(settings_.resource)) {
            commits_ = model::KilledCommits(counters->unacknowledged); // the term promises nothing
        }
        commits_.look(*counters);
        if (commits_.settled() != settled) {
            mysql::update_agent_state(settings_.resource, [this](mysql::AgentState& state) {
                state.alone.settled_commits = commits_.settled();
            });
        }
        return true;
    }

    /// The clients' ports of the sessions that have run a statement at this look and the last one.
    std::optional<net::ClientPorts> running_statements()
    {
        const auto sessions = db::read_client_sessions(*server_);
        if (!sessions) {
            return std::nullopt;
        }
        const auto before = std::exchange(busy_ports_, {});
        net::ClientPorts running;
        for (const auto& session : *sessions) {
            if (!session.idle && session.port != 0) {
                busy_ports_.insert(session.port);
                if (!running_ || before.contains(session.port)) {
                    running.insert(session.port);
                }
            }
        }
        return running;
    }

    /// Without a quorum device the other half of a pair can have quorum too. With the proxy
    /// protocol the process list does not show a connection's real port.
    bool can_tell_readers_apart()
    {
        if (!server_ ||
            !cluster::has_quorum_device("/usr/sbin", Deadline::after(guard_step_budget))) {
            return false;
        }
        const auto proxies = server_->query("SELECT @@global.proxy_protocol_networks AS networks");
        return proxies && proxies->text(0, "networks").empty();
    }

    void compare_with_replicas()
    {
        if (commits_.unreplicated() == Unreplicated::possibly) {
            const bool has_copy =
                contact_.is_there() &&
                mysql::has_replica_with_all(within(call_, guard_step_budget), settings_);
            commits_.conclude(has_copy ? Unreplicated::no : Unreplicated::yes);
        }
    }

    /// A client may have cancelled its commit just before the server became read-only.
    void take_last_look()
    {
        // A kill shows at the first look, and that no acknowledgement has followed at the
        // second.
        for (int looks = 0; looks < 2 && server_; ++looks) {
            look_at_server();
        }
        if (server_ && commits_.unreplicated() != Unreplicated::no) {
            compare_with_replicas();
            can_record();
        }
    }

    /// Also makes the record, if one is due.
    bool can_record()
    {
        const bool has_served_reads = std::exchange(may_serve_reads_, false);
        if (!contact_.is_there()) {
            return false;
        }
        const auto call = within(call_, guard_step_budget);
        if (commits_.unreplicated() != Unreplicated::yes) {
            if (!is_cut_off_) {
                return true;
            }
            // Each half of a pair can have quorum until one of them is fenced.
            const bool answer = mysql::check_nodes_answer(
                                    has_served_reads ? within(call_, short_look_budget) : call)
                                    .has_value();
            may_serve_reads_ = !answer && (has_served_reads || can_tell_readers_apart());
            return answer;
        }
        const auto is_final = mysql::record_killed_commits(call, settings_);
        if (is_final && *is_final) {
            commits_.conclude(Unreplicated::no);
        }
        return is_final.has_value();
    }

    /// Their replicas must get through. From memory: no name service may answer now.
    [[nodiscard]] std::vector<net::IpAddress> addresses_of_hosts() const
    {
        std::vector<net::IpAddress> addresses;
        const auto& watch = mysql::read_agent_state(settings_.resource).writer_watch;
        for (const auto& host : split(watch.known_hosts)) {
            if (const auto address = net::parse_ip_address(host)) {
                addresses.push_back(*address);
            }
        }
        return addresses;
    }

    /// Only the server knows which connections of the cluster's hosts are those of applications.
    net::ClientPorts look_for_clients_on_hosts(const std::optional<net::ClientPorts>& only)
    {
        const auto sessions = server_ ? db::read_client_sessions(*server_).value_or({})
                                      : std::vector<model::ClientSession>();
        const auto hosts =
            split(mysql::read_agent_state(settings_.resource).writer_watch.known_hosts);
        std::set<std::uint64_t> on_socket;
        for (const auto& session : sessions) {
            // Replicas show as the replication account, or as nobody while they log in.
            if (session.shares_user || session.user == settings_.replication_user ||
                session.user == "unauthenticated user") {
                continue;
            }
            if (session.port == 0 && session.may_be_committing) {
                on_socket.insert(session.id);
            } else if (
                session.port != 0 &&
                (contains(hosts, session.host) || !net::parse_ip_address(session.host))) {
                clients_on_hosts_.insert(session.port);
            }
        }
        if (!std::ranges::includes(disconnected_, on_socket)) {
            disconnect_socket_clients();
            disconnected_.merge(on_socket);
        }
        auto held = clients_on_hosts_;
        std::erase_if(held, [&](auto port) { return only && !only->contains(port); });
        return held;
    }

    /// Nothing tells which of these connections is whose, so all of them end.
    void disconnect_socket_clients() const
    {
        const auto server = mysql::find_server(settings_);
        const auto ended = server ? mysql::disconnect_socket_clients(*server) : Result<int>(0);
        if (ended) {
            log::warning(
                cat("a client on the Unix socket waits for its commit, and cannot be held back: "
                    "disconnected the ",
                    *ended,
                    " clients there"));
        } else {
            log::error(
                cat("commits that clients on the Unix socket cancel can be lost: ",
                    ended.error().message));
        }
    }

    /// The only half with quorum need not stop its readers. It keeps back the answers of the
    /// statements that wait, and everything again once a commit was killed.
    void hold()
    {
        const auto only = commits_.unreplicated() == Unreplicated::no ? running_ : std::nullopt;
        const auto on_hosts = look_for_clients_on_hosts(only);
        if (renew_hold_at_ && !renew_hold_at_->passed() && only == held_only_ &&
            on_hosts == held_on_hosts_) {
            return;
        }
        if (!renew_hold_at_) {
            is_long_from_ = Deadline::after(long_hold);
            resets_from_ = Deadline::after(hold_that_resets);
        }
        const bool reopens = only && !held_only_ && is_long_from_.passed();
        if (reopens && resets_from_.passed()) {
            mysql::reset_held_senders(settings_.port, Deadline::after(guard_step_budget));
        }
        const auto held = mysql::hold_clients(
            {.port = settings_.port,
             .extra_port = extra_port_.value_or(0),
             .exempt = addresses_of_hosts(),
             .only = only,
             .on_exempt = on_hosts},
            Deadline::after(guard_step_budget));
        held_only_ = only;
        held_on_hosts_ = on_hosts;
        if (reopens) {
            mysql::wake_held_clients(settings_.port);
        }
        if (held && is_long_from_.passed()) {
            report_hold({model::doubt_of_hold(only.has_value())});
        }
        if (!held) {
            log::error(
                cat("could not hold back the clients, so commits that they cancel can be lost: ",
                    held.error().message));
        } else if (!renew_hold_at_) {
            log::warning(
                "commits wait for a replica, and the cluster does not answer: holding back the "
                "clients, because MariaDB would confirm a commit that they cancel");
        }
        renew_hold_at_ = Deadline::after(hold_renewal);
    }

    void release()
    {
        may_serve_reads_ = false;
        clients_on_hosts_.clear();
        disconnected_.clear();
        if (std::exchange(renew_hold_at_, std::nullopt)) {
            if (resets_from_.passed()) {
                mysql::reset_held_senders(settings_.port, Deadline::after(guard_step_budget));
            }
            const auto released =
                mysql::release_clients(settings_.port, Deadline::after(guard_step_budget));
            report_hold({});
            if (released) {
                mysql::wake_held_clients(settings_.port);
                log::notice("the clients are no longer held back");
            } else {
                log::warning(
                    cat("the clients may be held back for up to ",
                        mysql::hold_lifetime.count(),
                        " s more: ",
                        released.error().message));
            }
        }
    }

    /// The next monitor publishes it: this process must not wait for the cluster.
    void report_hold(const std::vector<model::Doubt>& doubts) const
    {
        mysql::keep_doubts(settings_.resource, "hold", doubts);
    }

    const ocf::Call& call_;
    const mysql::Settings& settings_;
    model::KilledCommits commits_;
    ClusterContact contact_;
    std::optional<db::Connection> server_;
    Deadline log_in_at_ = Deadline::after({});
    std::optional<Deadline> renew_hold_at_; ///< set during a hold
    Deadline is_long_from_ = Deadline::after({});
    Deadline resets_from_ = Deadline::after({});
    std::optional<net::ClientPorts> held_only_;
    std::optional<net::ClientPorts> running_; ///< known while reads may be served
    net::ClientPorts busy_ports_;
    /// Of this hold. A session that has ended stays, as the kernel may still have its answer.
    net::ClientPorts clients_on_hosts_;
    net::ClientPorts held_on_hosts_;
    std::set<std::uint64_t> disconnected_; ///< sessions on the Unix socket
    bool may_serve_reads_ = false;
    std::optional<unsigned> extra_port_; ///< only a restart of the server changes it
    bool is_cut_off_ = false;
    bool is_needless_ = false; ///< MySQL goes on waiting in spite of a kill
};

} // namespace

void guard_commits(const ocf::Call& call, const mysql::Settings& settings)

{
    CommitGuard(call, settings).run();
}

} // namespace mmm::mond
