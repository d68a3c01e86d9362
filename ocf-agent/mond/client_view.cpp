// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/client_view.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/state_file.h"
#include "lib/base/wait.h"
#include "lib/cluster/corosync_times.h"
#include "lib/model/host/client_troubles.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/observe.h"
#include "ocf-agent/mond/commit_progress.h"
#include "ocf-agent/mond/daemon_call.h"
#include "ocf-agent/mond/page_lists.h"
#include "ocf-agent/mond/reach_watch.h"
#include "ocf-agent/mond/spare_connection.h"
#include "ocf-agent/mond/stale_failures.h"
#include "ocf-agent/mond/writer_probe.h"
#include "ocf-agent/mysql/host/disk_report.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/server/server_log.h"

#include <unistd.h>

#include <algorithm>
#include <filesystem>

namespace mmm::mond {

namespace {

constexpr std::chrono::milliseconds usual_round{3000};
constexpr std::chrono::milliseconds quick_round{1000};
/// In every second round: listing thousands of sessions is costly.
constexpr std::chrono::milliseconds sessions_interval{5500};
constexpr std::chrono::milliseconds pause_while_kept_out{30000};
constexpr std::chrono::milliseconds round_budget{30000};
constexpr std::chrono::milliseconds stalls_interval{30000};

/// All replicas log in within the same second, as far as their clocks agree. The writer lists its
/// sockets in each second with a new connection (client_share.h), which costs more than the logins.
std::chrono::milliseconds time_to_common_round()
{
    const auto rest = usual_round - std::chrono::milliseconds(wall_clock_ms()) % usual_round;
    return rest < quick_round ? rest + usual_round : rest;
}

/// Follows one log of the server.
class DamageWatch {
public:
    explicit DamageWatch(const std::string& file)
        : end_{file, 0}
    {
    }

    [[nodiscard]] const std::string& file() const { return end_.file; }

    /// The damage has ended when the table's file was removed or made anew.
    const std::optional<model::LoggedDamage>& look(const mysql::Settings& settings)
    {
        damage_ = model::damage_in_log(mysql::read_new_lines(settings, end_), damage_);
        if (damage_ && !damage_->file.empty()) {
            const auto table = version_of(std::filesystem::path(settings.datadir) / damage_->file);
            if (table && inode_.value_or(table->inode) == table->inode) {
                inode_ = table->inode;
                return damage_;
            }
            damage_.reset();
        }
        inode_.reset();
        return damage_;
    }

private:
    mysql::LogEnd end_;
    std::optional<model::LoggedDamage> damage_;
    std::optional<std::uint64_t> inode_;
};

class ClientRounds {
public:
    explicit ClientRounds(const mysql::Settings& settings)
        : settings_(settings)
        , probe_(settings)
        , reach_(settings)
        , commits_(settings)
        , disks_(settings)
    {
        for (const auto& log : mysql::ends_of_logs(settings)) {
            logs_.emplace_back(log.file);
        }
    }

    /// Returns the time until the next round.
    std::chrono::milliseconds run(const ocf::Call& call)
    {
        const bool is_writer =
            mysql::read_agent_state(settings_.resource).role.writer == call.environment.node;
        commits_.run(call, is_writer, spare_);
        if (next_login_.passed() && (!is_writer || are_sessions_due())) {
            look_inside(call);
        }
        auto doubts = inside_;
        const auto damaged_file = add_damage(call.environment.node, is_writer, doubts);
        add_stall(call, doubts);
        mysql::ClientView view{
            .is_writer_shut_out = !is_writer && probe_.is_writer_shut_out(call),
            .damaged_file = damaged_file};
        if (!is_writer) {
            reach_.forget();
        } else if (const auto reach = reach_.run(call)) {
            doubts.push_back(reach->doubt);
            view = {.shut_out = reach->shut_out, .may_move = reach->may_move};
        }
        view.commit_wait = commits_.seen().wait();
        view.hung_server = commits_.hung_server();
        report(call, view, doubts);
        failures_.run(call);
        disks_.renew(call);
        return probe_.misses_writer() || commits_.seen().is_suspicious() || reach_.is_suspicious()
                   ? quick_round
                   : time_to_common_round();
    }

private:
    [[nodiscard]] bool are_sessions_due() const
    {
        return next_sessions_.passed() || troubles_.is_suspicious();
    }

    void look_inside(const ocf::Call& call)
    {
        const auto answer_by = call.deadline.within(settings_.login_timeout());
        const auto server = mysql::connect_local(settings_, answer_by, quick_round);
        if (!server) {
            note_failure(server.error());
            if (mysql::keeps_agent_out(server.error().code)) { // which the monitor reports
                next_login_ = Deadline::after(pause_while_kept_out);
            }
            return;
        }
        if (are_sessions_due()) {
            look_at_sessions(**server);
        }
        probe_.run(call, **server);
        disks_.find_logs(**server);
        serve_warming(settings_, call.environment.node, **server);
    }

    void look_at_sessions(db::Server& server)
    {
        const auto look = server.read_client_look();
        if (look) {
            inside_ = troubles_.judge(*look);
            spare_.keep(settings_, server, *look);
            was_late_ = false;
        } else if (look.error().code == Errc::timeout) {
            note_failure(look.error());
        } else {
            inside_ = {{cat(
                "not checked: whether clients get connections, and their writes get through (",
                look.error().message,
                "); mmm_config host")}};
        }
        next_sessions_ = Deadline::after(sessions_interval);
    }

    /// A switchover ends this connection too, so one late answer proves nothing.
    void note_failure(const Error& error)
    {
        inside_.clear();
        const bool is_late = error.code == Errc::timeout;
        if (std::exchange(was_late_, is_late) && is_late) {
            inside_.push_back(model::doubt_of_slow_login());
        } else if (error.code == Errc::conflict) {
            inside_.push_back(troubles_.of_full_server());
            spare_.make_room();
        }
    }

    /// Without an answer the last finding stays; a Corosync that does not answer has its own.
    void add_stall(const ocf::Call& call, std::vector<model::Doubt>& doubts)
    {
        if (next_stalls_.passed()) {
            next_stalls_ = Deadline::after(stalls_interval);
            const auto soon = call.deadline.within(quick_round);
            const auto stalls = cluster::read_stalls("/usr/sbin", "/var/run/corosync.pid", soon);
            if (stalls && stalls->empty()) {
                stall_.reset();
            } else if (const auto limit = cluster::read_notice_time("/usr/sbin", soon);
                       stalls && limit) {
                stall_ = model::doubt_of_stalls(*stalls, *limit, wall_clock_ms());
            }
        }
        if (stall_) {
            doubts.push_back(*stall_);
        }
    }

    /// Returns the file that a log names, if any.
    std::string
    add_damage(const std::string& node, bool is_writer, std::vector<model::Doubt>& doubts)
    {
        std::string file;
        const auto& masters = settings_.masters;
        const auto other = std::ranges::find_if(
            masters, [&](const std::string& name) { return is_writer && name != node; });
        for (auto& log : logs_) {
            if (const auto& damage = log.look(settings_)) {
                doubts.push_back(model::doubt_of_damage(
                    *damage, log.file(), node, other == masters.end() ? "" : *other));
                file = file.empty() ? damage->file : file;
            }
        }
        return file;
    }

    void report(
        const ocf::Call& call,
        mysql::ClientView view,
        const std::vector<model::Doubt>& doubts) const
    {
        view.doubts = model::encode_doubts(doubts);
        if (view == mysql::read_agent_state(settings_.resource).clients) {
            return;
        }
        mysql::update_agent_state(settings_.resource, [&](mysql::AgentState& state) {
            mysql::want_doubts(settings_.resource, state.clients.doubts, doubts, state);

            if (!state.commits.wait && view.commit_wait != state.clients.commit_wait) {
                mysql::want_if_any(
                    model::attribute_name("waiting", settings_.resource),
                    view.commit_wait ? view.commit_wait->to_text() : "",
                    state);
            }
            state.clients = view;
        });
        mysql::publish(call, settings_);
    }

    const mysql::Settings& settings_;
    WriterProbe probe_;
    ReachWatch reach_;
    CommitProgress commits_;
    mysql::DiskReport disks_;
    StaleFailures failures_;
    SpareConnection spare_;
    model::ClientTroubles troubles_;
    std::vector<DamageWatch> logs_;
    std::vector<model::Doubt> inside_; ///< from the last look into the server
    std::optional<model::Doubt> stall_;
    bool was_late_ = false;
    Deadline next_stalls_ = Deadline::after(stalls_interval);
    Deadline next_login_ = Deadline::after({});
    Deadline next_sessions_ = Deadline::after({});
};

} // namespace

void watch_as_client(const ocf::Call& call, const mysql::Settings& settings)
{
    // It must not hold the daemon's lock and connections.
    ::close_range(STDERR_FILENO + 1, ~0U, 0);
    log::open_again();
    pause_for(usual_round); // the daemon may have been started by a failover
    ClientRounds rounds(settings);
    for (;;) {
        pause_for(rounds.run(within(call, round_budget)));
    }
}

} // namespace mmm::mond
