// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/link_watch.h"

#include "lib/base/clock.h"
#include "lib/base/haste.h"
#include "lib/model/writer/replica_silence.h"
#include "lib/net/tcp_connections.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <thread>
#include <utility>

namespace mmm::mond {

namespace {

/// The kernel knows when the last data was sent, so an idle link needs few samples. On a busy one,
/// a silence is noticed up to one interval late.
constexpr std::chrono::milliseconds idle_sample_interval{40};
constexpr std::chrono::milliseconds busy_sample_interval{10};

} // namespace

class LinkWatch::Sampler {
    struct WatchedLink {
        net::TcpConnection connection;
        model::LinkSilence silence = {};
        bool is_open = true;
    };

public:
    explicit Sampler(OnSilence on_silence)
        : on_silence_(std::move(on_silence))
        , thread_([this](const std::stop_token& stop) { run(stop); })
    {
    }

    void replace(const std::vector<net::TcpConnection>& connections)
    {
        const std::scoped_lock lock(mutex_);
        std::vector<WatchedLink> links;
        for (const auto& connection : connections) {
            const auto known = std::ranges::find(
                links_, connection.cookie, [](const auto& link) { return link.connection.cookie; });
            links.push_back(known == links_.end() ? WatchedLink{connection} : *known);
        }
        links_ = std::move(links);
        is_silent_ = is_silent_ && time_to_silence(uptime_ms()) == std::chrono::milliseconds(0);
        changed_.notify_all();
    }

    void ignore_this_silence()
    {
        const std::scoped_lock lock(mutex_);
        is_ignored_ = is_silent_;
        has_news_ = true;
    }

    State state() const
    {
        const std::scoped_lock lock(mutex_);
        return current_state();
    }

    void wait(Deadline deadline)
    {
        std::unique_lock lock(mutex_);
        changed_.wait_for(lock, deadline.remaining(), [this] { return has_news_; });
        has_news_ = false;
    }

private:
    void run(const std::stop_token& stop)
    {
        make_haste();
        auto kernel = net::TcpConnections::open();
        std::unique_lock lock(mutex_);
        while (kernel && changed_.wait(lock, stop, [this] { return !links_.empty(); }) &&
               !stop.stop_requested()) {
            const auto before = current_state();
            const auto interval = sample(*kernel);
            const auto left = time_to_silence(uptime_ms());
            is_ignored_ = is_ignored_ && is_silent_;
            is_silent_ = left == std::chrono::milliseconds(0);
            const auto now = current_state();
            if (now.is_silent && !before.is_silent) {
                lock.unlock();
                on_silence_(now.addresses);
                lock.lock();
            }
            if (now.is_silent != before.is_silent || now.open != before.open) {
                has_news_ = true;
                changed_.notify_all();
            }
            const auto pause = is_silent_ ? interval : std::min(interval, left.value_or(interval));
            changed_.wait_for(lock, stop, pause, [] { return false; });
        }
    }

    /// Returns the time until the next sample is due.
    std::chrono::milliseconds sample(net::TcpConnections& kernel)
    {
        auto interval = idle_sample_interval;
        for (auto& link : links_) {
            const auto found = kernel.find(link.connection);
            if (!found) {
                continue;
            }
            link.is_open = found->has_value();
            const auto seen = found->transform([](const net::TcpConnection& connection) {
                return model::LinkSample{
                    connection.awaits_acknowledgement,
                    connection.since_answer,
                    connection.since_sent,
                    connection.round_trip};
            });
            link.silence.add(seen, uptime_ms());
            if (seen) {
                heard_at_ms_ =
                    std::max(heard_at_ms_, uptime_ms() - seen->since_acknowledged.count());
            }
            if (seen && seen->since_sent < idle_sample_interval) {
                interval = busy_sample_interval;
            }
        }
        return interval;
    }

    /// Empty while some replica has acknowledged everything, or if there is no replica.
    std::optional<std::chrono::milliseconds> time_to_silence(std::int64_t now_ms) const
    {
        std::int64_t latest_ms = now_ms;
        for (const auto& link : links_) {
            const auto at_ms = link.silence.silent_at_ms();
            if (!at_ms) {
                return std::nullopt;
            }
            latest_ms = std::max(latest_ms, *at_ms);
        }
        return links_.empty() ? std::nullopt
                              : std::optional(std::chrono::milliseconds(latest_ms - now_ms));
    }

    State current_state() const
    {
        State state{
            .addresses = {}, .is_silent = is_silent_ && !is_ignored_, .heard_at_ms = heard_at_ms_};
        for (const auto& link : links_) {
            state.addresses.push_back(net::as_on_the_wire(link.connection.remote).address);
            state.open += link.is_open ? 1U : 0U;
        }
        return state;
    }

    OnSilence on_silence_;
    mutable std::mutex mutex_;
    std::condition_variable_any changed_;
    std::vector<WatchedLink> links_;
    std::int64_t heard_at_ms_ = 0;
    bool is_silent_ = false;
    bool is_ignored_ = false;
    bool has_news_ = false;
    std::jthread thread_; // last, so that it ends before the other members do
};

LinkWatch::LinkWatch(OnSilence on_silence)
    : sampler_(std::make_unique<Sampler>(std::move(on_silence)))
{
}

LinkWatch::~LinkWatch() = default;

Result<std::size_t> LinkWatch::watch(
    std::uint16_t port,
    const std::vector<net::IpAddress>& hosts,
    const std::vector<std::uint16_t>& client_ports)
{
    auto kernel = net::TcpConnections::open();
    auto connections = kernel ? kernel->to_port(port) : kernel.error();
    RETURN_IF_ERROR(connections);
    std::erase_if(*connections, [&](const net::TcpConnection& connection) {
        const auto client = net::as_on_the_wire(connection.remote);
        return !std::ranges::contains(hosts, client.address) ||
               !std::ranges::contains(client_ports, client.port);
    });
    if (!connections->empty()) {
        sampler_->replace(*connections);
    }
    return connections->size();
}

void LinkWatch::clear()
{
    sampler_->replace({});
}

void LinkWatch::ignore_this_silence()
{
    sampler_->ignore_this_silence();
}

LinkWatch::State LinkWatch::state() const
{
    return sampler_->state();
}

void LinkWatch::wait(Deadline deadline)
{
    sampler_->wait(deadline);
}

} // namespace mmm::mond
