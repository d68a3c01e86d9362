// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A receiver of SNMPv3 traps ignores a node whose clock was set back by minutes until the clock has
// caught up.
//
// No notification is sent when mmm_control itself refuses a switchover.
#include "snmp/alert/alert_run.h"

#include "lib/base/cat.h"
#include "lib/base/deadline.h"
#include "lib/base/encoded_field.h"
#include "lib/base/file_lock.h"
#include "lib/base/replace_file.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/cluster/read_cluster_view.h"
#include "lib/config/history_file.h"
#include "lib/model/cluster/without_replica.h"
#include "lib/model/host/commit_wait.h"
#include "lib/model/host/host_reason.h"
#include "lib/model/host/promotion_score.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/control/prospects.h"
#include "lib/tools/model/control/restart_plan.h"
#include "lib/tools/model/monitoring/cluster_snapshot.h"

#include <algorithm>
#include <ctime>
#include <fstream>
#include <iterator>
#include <utility>

namespace mmm::monitoring {

namespace {

using model::AlertTopic;
using model::Notification;
using Notifications = std::vector<Notification>;
using std::chrono::milliseconds;

constexpr milliseconds look_budget{3000};
/// For what is written right after the event that Pacemaker told of: a second of dampening, a
/// record that goes through another process.
constexpr milliseconds patience{4000};
constexpr std::chrono::milliseconds poll_interval{100};

/// Calls until it gives something, or the time is over.
template<typename Look>
auto wait_for(const Look& look) -> decltype(look())
{
    return ask_until(Deadline::after(patience), poll_interval, look, [](const auto& found) {
        return static_cast<bool>(found);
    });
}

class AlertRun {
public:
    AlertRun(const model::AlertCall& call, const AlertPlaces& places)
        : call_(call)
        , places_(places)
        , subject_(model::subject_of(call))
    {
    }

    [[nodiscard]] Notifications run() const
    {
        switch (subject_.topic) {
        case AlertTopic::nothing:
            return {};
        case AlertTopic::attribute:
            return changed_attribute();
        case AlertTopic::lost:
            return lost();
        case AlertTopic::opened:
            return opened();
        case AlertTopic::refused:
            return refused();
        }
        return {};
    }

private:
    [[nodiscard]] Notifications changed_attribute() const
    {
        // Only the last four also tell something when they are deleted.
        const bool is_set = !told_value().empty();
        const std::map<std::string_view, Notifications (AlertRun::*)() const> handlers{
            {"state", is_set ? &AlertRun::state : nullptr},
            {"reason", is_set ? &AlertRun::reason : nullptr},
            {"checks", is_set ? &AlertRun::checks : nullptr},
            {"refusal", &AlertRun::refusal},
            {"waiting", &AlertRun::waiting},
            {"alone", &AlertRun::alone},
            {"doubts", &AlertRun::doubts}};
        const auto handler = handlers.at(subject_.attribute);
        return handler == nullptr ? Notifications() : (this->*handler)();
    }

    /// Nothing is remembered of such a host, so that a restart that fails is news.
    [[nodiscard]] bool is_being_restarted(const std::string& resource) const
    {
        const auto configuration = cluster::read_cluster_configuration(
            cluster::PacemakerTools(places_.tools), Deadline::after(look_budget));
        const auto mark = model::parse_restart_mark(
            configuration
                ? configuration->permanent(call_.node, model::attribute_name("restart", resource))
                : "");
        return mark && mark->goes_well(::time(nullptr));
    }

    [[nodiscard]] std::optional<model::ClusterStatus> status() const
    {
        auto seen = cluster::read_cluster_status(
            cluster::PacemakerTools(places_.tools), Deadline::after(look_budget));
        return seen ? std::optional(std::move(*seen)) : std::nullopt;
    }

    [[nodiscard]] std::string attribute(const std::string& name) const
    {
        const auto seen = status();
        return seen ? seen->attribute(call_.node, name) : std::string();
    }

    [[nodiscard]] Notification of(Notification::Kind kind, std::string reason = {}) const
    {
        Notification one;
        one.kind = kind;
        one.resource = subject_.resource;
        one.host = call_.node;
        one.reason = std::move(reason);
        return one;
    }

    /// Pacemaker calls for every host whenever one of them has written the attribute, so that most
    /// of what comes is old.
    [[nodiscard]] Notifications state() const
    {
        const model::ReportAttributes names(subject_.resource);
        const auto called_at = ::time(nullptr);
        static_cast<void>(remember("heard-state", call_.value)); // for reason(), if crm_mon is slow
        if (is_being_restarted(subject_.resource)) {
            return {};
        }
        const auto before = read_memory("state");
        std::optional<model::ClusterStatus> seen;
        const auto reported = [&](const std::string& name) {
            return seen ? seen->attribute(call_.node, name) : std::string();
        };
        const auto remembered = [&] { return cat(call_.value, " ", reported(names.since)); };
        const auto is_recent = [&] {
            const auto since = parse_number<std::int64_t>(reported(names.since));
            return since && called_at - *since <= model::news_seconds;
        };
        // When it changed is written beside it, perhaps a moment later.
        static_cast<void>(wait_for([&] {
            seen = status();
            return seen && (before == remembered() || is_recent());
        }));
        // That time is of another host's clock, so it decides only when the memory cannot. If
        // neither can, it is better to tell too much.
        const bool differs = before ? !before->starts_with(call_.value) : !seen;
        if ((!seen && !differs) || !remember("state", remembered()) || !(is_recent() || differs)) {
            return {};
        }
        auto one = of(Notification::Kind::state_changed);
        one.state = model::parse_host_state(call_.value);
        if (one.state != model::HostState::online) {
            one.reason = reported(names.reason);
        }
        return {one};
    }

    [[nodiscard]] Notifications reason() const
    {
        const auto waiting = model::HostState::awaiting_recovery;
        const auto code = cluster::PacemakerTools(places_.tools)
                              .read_node_attribute(
                                  model::attribute_name("why", subject_.resource),
                                  call_.node,
                                  Deadline::after(look_budget));
        if (model::parse_reason(code.value_or(""), call_.value).kind !=
                model::HostReason::quarantine ||
            read_memory("reason") == call_.value) {
            return {};
        }
        const model::ReportAttributes names(subject_.resource);
        const bool quarantined = wait_for([&] {
            const auto seen = status();
            const auto state = seen ? seen->attribute(call_.node, names.state)
                                    : read_memory("heard-state").value_or("");
            return state == model::to_text(waiting);
        });
        return quarantined && remember("reason", call_.value)
                   ? Notifications{of(Notification::Kind::quarantined, call_.value)}
                   : Notifications{};
    }

    [[nodiscard]] Notifications checks() const
    {
        const auto before = read_memory("checks");
        if (before == call_.value || is_being_restarted(subject_.resource) ||
            !remember("checks", call_.value)) {
            return {};
        }
        const auto told = before ? std::optional(model::parse_checks(*before)) : std::nullopt;
        return model::check_notifications(
            subject_, call_.node, told, model::parse_checks(call_.value), ::time(nullptr));
    }

    /// The attribute's value; empty when it was deleted.
    [[nodiscard]] std::string told_value() const
    {
        return call_.value == "(null)" ? "" : call_.value;
    }

    /// A condition has begun, changed or ended since the last call. `mark` is empty at its end.
    [[nodiscard]] bool has_changed(std::string_view what, const std::string& mark) const
    {
        return read_memory(what).value_or("") != mark && remember(what, mark);
    }

    [[nodiscard]] Notifications refusal() const
    {
        const auto reason = decode_field(told_value());
        return has_changed("refusal", reason) && !reason.empty()
                   ? Notifications{of(Notification::Kind::move_refused, reason)}
                   : Notifications{};
    }

    [[nodiscard]] Notifications waiting() const
    {
        const auto wait = model::CommitWait::parse(call_.value);
        if (!has_changed("waiting", wait ? cat(wait->since) : "")) {
            return {};
        }
        return {
            wait ? of(Notification::Kind::commits_waiting,
                      model::make_reason(model::HostReason::stuck_commits, model::describe(*wait))
                          .text)
                 : of(Notification::Kind::commits_resumed)};
    }

    [[nodiscard]] Notifications alone() const
    {
        const auto since = told_value();
        if (!has_changed("alone", since)) {
            return {};
        }
        return {
            since.empty()
                ? of(Notification::Kind::writer_not_alone)
                : of(Notification::Kind::writer_alone, model::describe_only_copy(call_.node))};
    }

    [[nodiscard]] Notifications doubts() const
    {
        const auto before = read_memory("doubts").value_or("");
        return has_changed("doubts", told_value()) ? model::risk_notifications(
                                                         subject_,
                                                         call_.node,
                                                         model::parse_doubts(before),
                                                         model::parse_doubts(told_value()))
                                                   : Notifications{};
    }

    [[nodiscard]] std::string memory_path(std::string_view what) const
    {
        return cat(
            places_.memory_directory,
            "/",
            what,
            "-",
            subject_.resource,
            "-",
            call_.node,
            "-",
            places_.recipient);
    }

    [[nodiscard]] std::optional<std::string> read_memory(std::string_view what) const
    {
        std::ifstream file(memory_path(what));
        return file ? std::optional(std::string(std::istreambuf_iterator<char>(file), {}))
                    : std::nullopt;
    }

    /// False when it was remembered already: several calls may run at the same time.
    [[nodiscard]] bool remember(std::string_view what, const std::string& text) const
    {
        const auto path = memory_path(what);
        const auto lock = FileLock::take(cat(path, ".lock"), Deadline::after(look_budget));
        if (lock && read_memory(what) == text) {
            return false;
        }
        // Without a memory it is better to tell too much.
        static_cast<void>(replace_file(path, text, readable_by_all, Lasting::until_reboot));
        return true;
    }

    /// Every node is called; one tells, and so does each that cannot find out which one that is.
    [[nodiscard]] Notifications lost() const
    {
        std::optional<model::ClusterStatus> seen;
        const auto mine = wait_for([&]() -> std::optional<bool> {
            seen = status();
            return seen ? model::tells_of_loss(*seen, places_.node, call_.node) : std::nullopt;
        });
        if (!mine.value_or(!seen)) {
            return {};
        }
        Notifications all;
        for (const auto& resource : databases()) {
            if (is_being_restarted(resource)) {
                continue;
            }
            auto one = of(Notification::Kind::state_changed, "the host was lost");
            one.resource = resource;
            one.state = model::HostState::hard_offline;
            all.push_back(std::move(one));
        }
        return all;
    }

    [[nodiscard]] Notifications opened() const
    {
        // A promotion that is refused or put off succeeds too, without opening the server.
        if (!contains(databases(), subject_.resource) ||
            attribute(cat("master-", subject_.resource)) == cat(model::score::never)) {
            return {};
        }
        auto one = of(Notification::Kind::writer_moved);
        const config::HistoryFile history(subject_.resource, places_.history_directory);
        std::optional<model::MoveEntry> move;
        const auto is_new = [&] {
            return ::time(nullptr) - move->time_ms / 1000 <= model::news_seconds;
        };
        static_cast<void>(wait_for([&] {
            move = model::recent_move_to(history.read().value_or({}), call_.node, ::time(nullptr));
            return move && !move->is_unfinished && (!move->has_changed_nothing() || is_new());
        }));
        if (move && move->has_changed_nothing()) {
            return is_new() ? Notifications() : Notifications{one};
        }
        if (move) {
            one.from = move->from;
            one.move = move->kind;
            one.interruption_ms = move->interruption_ms;
        }
        return {one};
    }

    [[nodiscard]] Notifications refused() const
    {
        if (!contains(databases(), subject_.resource)) {
            return {};
        }
        const auto told = wait_for([&]() -> std::optional<std::string> {
            const auto seen = status();
            if (!seen) {
                return std::nullopt;
            }
            for (const auto& failure : seen->failures) {
                const auto name = failure.resource.substr(0, failure.resource.find(':'));
                if (name == subject_.resource && failure.node == call_.node &&
                    failure.task == "promote") {
                    return model::told_reason(failure);
                }
            }
            return std::nullopt;
        });
        return {of(Notification::Kind::move_refused, told.value_or(call_.description))};
    }

    [[nodiscard]] std::vector<std::string> databases() const
    {
        const auto configuration = cluster::read_cluster_configuration(
            cluster::PacemakerTools(places_.tools), Deadline::after(look_budget));
        return configuration ? model::databases_in(*configuration)
                             : config::resources_with_history(places_.history_directory);
    }

    const model::AlertCall& call_;
    const AlertPlaces& places_;
    model::AlertSubject subject_;
};

} // namespace

Notifications find_notifications(const model::AlertCall& call, const AlertPlaces& places)
{
    return AlertRun(call, places).run();
}

} // namespace mmm::monitoring
