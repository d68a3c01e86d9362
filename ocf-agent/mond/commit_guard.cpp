// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A Unix socket cannot be blocked, so an isolated MariaDB primary disconnects all socket clients if
// one of them waits for a commit. With a quorum device, a reader can briefly see a killed commit
// that is then lost.
#include "ocf-agent/mond/commit_guard.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/cluster/corosync_times.h"
#include "lib/db/commit_counters.h"
#include "lib/db/sessions.h"
#include "lib/model/host/client_troubles.h"
#include "lib/model/server/server_version.h"
#include "lib/model/writer/killed_commits.h"
#include "lib/node/agent_state.h"
#include "lib/node/client_hold.h"
#include "lib/node/observe.h"
#include "lib/node/server_connections.h"
#include "lib/node/site_store.h"
#include "lib/node/socket_clients.h"
#include "ocf-agent/mond/cluster_contact.h"
#include "ocf-agent/mond/daemon_call.h"
#include "ocf-agent/mond/replica_watch.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/memory/record_safety.h"
#include "ocf-agent/mysql/server/server_process.h"
#include "ocf-agent/mysql/writer/default_durability.h"
#include "ocf-agent/mysql/writer/going_alone.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <mutex>
#include <optional>
#include <set>
#include <utility>

namespace mmm::mond {

namespace {

using model::Unreplicated;

// Where TCP shows no silence, as without any replica, clients are held back after two looks and one
// wait for Corosync.
constexpr std::chrono::milliseconds commit_look_interval{100};
/// About as long as it takes to find a waiting commit and a stalled Corosync.
constexpr std::chrono::milliseconds isolation_silence{300};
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
        , replicas_(call, settings, contact_, [this](const auto& hosts) { hold_at_once(hosts); })
    {
    }

    void run()
    {
        end_earlier_hold();
        while (is_writer() && !model::commits_need_replica(settings_.durability)) {
            pause_for(std::chrono::minutes(1)); // or the daemon would start this again and again
        }
        while (is_writer() && look_at_server()) {
            const auto next_look = Deadline::after(commit_look_interval);
            // By counters that are younger than the finding: the commit may have gone through.
            is_cut_off_ = is_cut_off_ && commits_.is_at_risk();
            is_cut_off_ || replicas_.is_silent() || awaits_demotion() ? hold() : release();
            replicas_.reconsider(is_mariadb_);
            compare_with_replicas();
            is_cut_off_ = commits_.is_at_risk() && !can_record();
            replicas_.wait(next_look);
        }
        replicas_.stop();
        if (renew_hold_at_ || has_held_at_once_) {
            // The kernel may still have answers to send.
            mysql::end_all_connections(settings_.port);
            if (extra_port_ != 0) {
                mysql::end_all_connections(extra_port_);
            }
            release();
        }
        take_last_look();
    }

private:
    [[nodiscard]] bool is_writer() const
    {
        return mysql::read_agent_state(settings_.resource).role.has_lease(call_.environment.node);
    }

    /// A demotion kills a server whose commits wait. A commit that a client cancels just before
    /// that would be confirmed, and never recorded.
    [[nodiscard]] bool awaits_demotion() const
    {
        return commits_.is_at_risk() &&
               mysql::read_agent_state(settings_.resource).clients.may_move;
    }

    /// False if there is nothing to guard. Without an answer the last finding stays.
    bool look_at_server()
    {
        if (!server_ && log_in_at_.passed()) {
            if (auto connection =
                    mysql::log_in(settings_, {}, Deadline::after(guard_step_budget))) {
                server_.emplace(*std::move(connection));
                is_mariadb_ = model::is_mariadb(server_->server_version());
                extra_port_ = db::read_extra_port(*server_).value_or(extra_port_.load());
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
            return true;
        }
        replicas_.update(*server_, counters->replicas);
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
        // A disconnection cannot be undone. A silence alone may end within milliseconds, and on a
        // slow link Corosync seems to stall while the replicas receive a large transaction.
        const bool is_unheard = uptime_ms() - replicas_.heard_at_ms() >= isolation_silence.count();
        if (is_cut_off_ && is_unheard && !std::ranges::includes(disconnected_, on_socket)) {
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

    /// A guard that was killed, as at a change of the parameters, may have left its hold. If this
    /// host is cut off, that hold has to stay until this guard has made its own.
    void end_earlier_hold()
    {
        const bool was_long =
            !mysql::read_agent_state(settings_.resource).doubts_of("hold").empty();
        report_hold({});
        can_hold_ = mysql::prepare_hold(settings_.port, Deadline::after(guard_step_budget));
        if (can_hold_ && contact_.is_there()) {
            if (was_long) {
                mysql::reset_held_senders(settings_.port, Deadline::after(guard_step_budget));
            }
            log::failure(mysql::release_clients(settings_.port));
            mysql::wake_held_clients(settings_.port);
        }
    }

    /// MySQL confirms no commit that a client cancels, so it need not refuse their requests.
    [[nodiscard]] net::Hold hold_of_all(std::vector<net::IpAddress> exempt) const
    {
        return {
            .port = settings_.port,
            .extra_port = extra_port_,
            .exempt = std::move(exempt),
            .accepts_requests = !is_mariadb_};
    }

    /// Runs in the thread that watches the replicas. hold() follows, and reports any error.
    void hold_at_once(const std::vector<net::IpAddress>& replicas)
    {
        const std::scoped_lock lock(filter_mutex_);
        if (can_hold_ && mysql::hold_clients(hold_of_all(replicas))) {
            has_held_at_once_ = true;
        }
    }

    Result<> apply(const net::Hold& hold)
    {
        const std::scoped_lock lock(filter_mutex_);
        if (!can_hold_) {
            can_hold_ = mysql::prepare_hold(settings_.port, Deadline::after(guard_step_budget));
        }
        has_held_at_once_ = false;
        return can_hold_ ? mysql::hold_clients(hold) : can_hold_;
    }

    /// The only half with quorum need not stop its readers. It keeps back the answers of the
    /// statements that wait, and everything again once a commit was killed.
    void hold()
    {
        const bool serves_reads =
            commits_.unreplicated() == Unreplicated::no && !replicas_.is_silent();
        auto wanted = hold_of_all(addresses_of_hosts(settings_));
        wanted.only = serves_reads ? running_ : std::nullopt;
        wanted.on_exempt = look_for_clients_on_hosts(wanted.only);
        if (renew_hold_at_ && !renew_hold_at_->passed() && !has_held_at_once_ &&
            wanted.only == held_only_ && wanted.on_exempt == held_on_hosts_) {
            return;
        }
        if (!renew_hold_at_) {
            is_long_from_ = Deadline::after(long_hold);
            resets_from_ = Deadline::after(hold_that_resets);
        }
        const bool reopens = wanted.only && !held_only_ && is_long_from_.passed();
        if (reopens && resets_from_.passed()) {
            mysql::reset_held_senders(settings_.port, Deadline::after(guard_step_budget));
        }
        const auto held = apply(wanted);
        held_only_ = wanted.only;
        held_on_hosts_ = wanted.on_exempt;
        if (reopens) {
            mysql::wake_held_clients(settings_.port);
        }
        if (held && is_long_from_.passed()) {
            report_hold({model::doubt_of_hold(wanted.only.has_value())});
        }
        if (!held) {
            log::error(
                cat("could not block the clients, so commits that no replica has can be "
                    "confirmed: ",
                    held.error().message));
        } else if (!renew_hold_at_) {
            log::warning(
                "no replica receives the binary log: blocking the clients, so that no commit "
                "is confirmed without one");
        }
        renew_hold_at_ = Deadline::after(hold_renewal);
    }

    void release()
    {
        may_serve_reads_ = false;
        clients_on_hosts_.clear();
        disconnected_.clear();
        if (!renew_hold_at_ && !has_held_at_once_) {
            return;
        }
        if (renew_hold_at_ && resets_from_.passed()) {
            mysql::reset_held_senders(settings_.port, Deadline::after(guard_step_budget));
        }
        const std::scoped_lock lock(filter_mutex_);
        if (replicas_.is_silent()) {
            return; // the other thread has just begun a new hold
        }
        renew_hold_at_.reset();
        has_held_at_once_ = false;
        const auto released = can_hold_ ? mysql::release_clients(settings_.port) : Result<>();
        if (released) {
            mysql::wake_held_clients(settings_.port);
            log::notice("the clients are no longer blocked");
        } else {
            log::warning(
                cat("the clients may stay blocked for up to ",
                    mysql::hold_lifetime.count(),
                    " s more: ",
                    released.error().message));
        }
        report_hold({});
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
    bool is_cut_off_ = false;
    // Shared with the thread of replicas_:
    std::atomic<unsigned> extra_port_ = 0;
    std::atomic<bool> is_mariadb_ = true;
    std::atomic<bool> has_held_at_once_ = false;
    std::mutex filter_mutex_;
    Result<> can_hold_;
    ReplicaWatch replicas_; ///< last, so that its thread ends first
};

} // namespace

void guard_commits(const ocf::Call& call, const mysql::Settings& settings)

{
    CommitGuard(call, settings).run();
}

} // namespace mmm::mond
