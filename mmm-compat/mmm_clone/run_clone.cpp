// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_clone/run_clone.h"

#include "lib/base/cat.h"
#include "lib/base/growing_pause.h"
#include "lib/base/json.h"
#include "lib/model/following/stopped_replicas.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/copies/copy_way.h"
#include "lib/tools/model/copies/transfer_state.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace mmm::clone {

namespace {

using model::TransferState;
using std::chrono::milliseconds;

constexpr milliseconds longest_pause{300};
/// Looks at the attribute between two at the whole cluster.
constexpr int attribute_looks = 10;
/// A host that has not said anything by then has no part in it.
constexpr int look_rounds = 110;
/// How long the hosts may take to take back what they have done.
constexpr int end_rounds = 600;

const model::ResourceDefinition*
find_definition(const model::ClusterView& view, const std::string& name)
{
    const auto& all = view.configuration.resources;
    const auto found = std::ranges::find(all, name, &model::ResourceDefinition::id);
    return found == all.end() ? nullptr : &*found;
}

bool is_configured(const model::ClusterView& view, const std::string& resource)
{
    return std::ranges::any_of(view.configuration.resources, [&](const auto& each) {
        return each.id == resource || each.clone == resource;
    });
}

class Clone {
public:
    Clone(const CloneCommand& command, CloneCluster& cluster)
        : command_(command)
        , wish_(command.wish)
        , cluster_(cluster)
        , names_(command.wish.to)
    {
    }

    Result<> run(const Approval& approve)
    {
        RETURN_IF_ERROR(look_at_cluster());
        if (!command_.dry_run) {
            const auto goes_on = find_transfer_under_way();
            RETURN_IF_ERROR(goes_on);
            if (*goes_on) {
                explain(cat("A transfer to ", wish_.to, " is under way; its progress follows."));
                return watch({});
            }
        }
        RETURN_IF_ERROR(check_target(view_, roles_, wish_));
        warn_of_suspect_writer();
        RETURN_IF_ERROR(wake_target());
        auto plan = make_plan(approve);
        auto begun = plan ? begin(*plan) : Result<bool>(std::move(plan).error());
        auto ended = end_look();
        if (!begun || !*begun) {
            put_target_back();
            RETURN_IF_ERROR(begun);
            return ended;
        }
        return watch(transfer_);
    }

private:
    Result<> look_at_cluster()
    {
        auto view = cluster_.read_view();
        RETURN_IF_ERROR(view);
        auto roles = model::view_roles(*view, command_.database);
        RETURN_IF_ERROR(roles);
        view_ = std::move(*view);
        roles_ = std::move(*roles);
        transfer_ = cluster_.new_name();
        return {};
    }

    /// One that has told its end still removes what it has replaced; another one may follow it.
    Result<bool> find_transfer_under_way()
    {
        GrowingPause pause(longest_pause);
        for (int round = 0; is_configured(view_, names_.to); ++round) {
            const auto last = read_state({});
            if (!last || !*last || !(*last)->ended()) {
                return true;
            }
            if (cluster_.interrupted()) {
                return Error{Errc::conflict, "interrupted; nothing was changed"};
            }
            if (round == 0) {
                explain(
                    cat("The last transfer to ", wish_.to, " is still removing the old data ..."));
            }
            cluster_.pause(pause.next());
            auto goes_on = look_whether_it_goes_on();
            RETURN_IF_ERROR(goes_on);
            RETURN_IF_ERROR(look_at_cluster());
        }
        return false;
    }

    void warn_of_suspect_writer()
    {
        const auto replicas =
            model::replicas_against_writer(cluster_.read_servers(roles_), roles_.writer());
        if (replicas.empty()) {
            return;
        }
        wish_.keeps_old = true;
        const auto text =
            cat(model::describe_suspicion(replicas, roles_.writer()),
                "; mmm_control compare ",
                join(replicas, " "),
                " lists the rows that differ");
        cluster_.say(
            command_.json ? Json::object({{"event", "warning"}, {"text", text}}).compact()
                          : cat("Warning: ", text));
    }

    /// For people only.
    void explain(const std::string& text)
    {
        if (!command_.json) {
            cluster_.say(text);
        }
    }

    /// A host in standby runs nothing, the transfer neither: its server is kept away in another
    /// way.
    Result<> wake_target()
    {
        const auto* host = roles_.find_host(wish_.to);
        if (!host->standby || command_.dry_run) {
            return {};
        }
        auto banned = cluster_.ban(model::transfer_ban(wish_.to), roles_.database_clone, wish_.to);
        auto woken = banned ? cluster_.set_standby(wish_.to, false) : banned;
        was_in_standby_ = woken.has_value();
        if (banned && !woken) {
            static_cast<void>(cluster_.lift_ban(model::transfer_ban(wish_.to)));
        }
        return woken;
    }

    void put_target_back()
    {
        if (!was_in_standby_) {
            return;
        }
        if (auto back = cluster_.set_standby(wish_.to, true); !back) {
            cluster_.say(back.error().message);
            return;
        }
        static_cast<void>(cluster_.lift_ban(model::transfer_ban(wish_.to)));
    }

    [[nodiscard]] cluster::TemporaryResource
    resource(const std::string& id, std::vector<std::string> hosts, model::NameValues own) const
    {
        // The hosts find their servers by the parameters of the database.
        const auto* database = find_definition(view_, roles_.database);
        auto parameters = database == nullptr ? model::NameValues() : database->parameters;
        own["transfer"] = transfer_;
        own["to"] = wish_.to;
        own["database"] = roles_.database;
        own["database_clone"] = roles_.database_clone;
        own.merge(parameters);
        return {
            .id = id, .agent = "transfer", .parameters = std::move(own), .nodes = std::move(hosts)};
    }

    Result<Looks> ask_hosts()
    {
        for (const auto& host : roles_.hosts) {
            const bool awake = !host.standby || (host.name == wish_.to && was_in_standby_);
            if (host.reachable && awake && !host.maintenance) {
                asked_.push_back(host.name);
            }
        }
        RETURN_IF_ERROR(cluster_.put({resource(names_.look, asked_, {{"work", "look"}})}, {}));
        is_looking_ = true;
        return gather_looks(asked_.size());
    }

    Result<> end_look()
    {
        auto dropped = is_looking_ ? cluster_.drop({names_.look}) : Result<>();
        is_looking_ = false;
        for (const auto& host : std::exchange(asked_, {})) {
            cluster_.forget_attribute(model::attribute_name("look", wish_.to), host);
        }
        return dropped;
    }

    Result<Looks> gather_looks(std::size_t hosts)
    {
        Looks looks;
        GrowingPause pause(longest_pause);
        for (int round = 0; round < look_rounds && looks.size() < hosts; ++round) {
            if (cluster_.interrupted()) {
                return Error{Errc::conflict, "interrupted; nothing was changed"};
            }
            cluster_.pause(pause.next());
            const auto values = cluster_.read_attribute(model::attribute_name("look", wish_.to));
            for (const auto& [host, text] : values.value_or({})) {
                auto look = model::TransferLook::parse(text);
                if (look && look->transfer == transfer_) {
                    looks[host] = std::move(*look);
                }
            }
            if (round % attribute_looks == attribute_looks - 1 && have_all_answered(looks)) {
                break;
            }
        }
        return looks;
    }

    /// A host where the agent cannot run says so to the cluster only.
    bool have_all_answered(const Looks& looks)
    {
        const auto view = cluster_.read_view();
        const auto failed = view ? std::ranges::count_if(
                                       view->status.failures,
                                       [&](const auto& failure) {
                                           return failure.resource.starts_with(names_.look) &&
                                                  !looks.contains(failure.node);
                                       })
                                 : 0;
        return failed > 0;
    }

    Result<ClonePlan> make_plan(const Approval& approve)
    {
        const auto looks = ask_hosts();
        RETURN_IF_ERROR(looks);
        auto plan = plan_clone(roles_, *looks, wish_);
        RETURN_IF_ERROR(plan && approve ? approve(*plan) : Result<>());
        return plan;
    }

    /// False when that was all.
    Result<bool> begin(const ClonePlan& plan)
    {
        cluster_.say(command_.json ? to_json(plan) : to_text(plan, wish_));
        if (!plan.has_room && !wish_.discard) {
            if (auto ended = end_look(); !ended) { // the answer may take long
                return std::move(ended).error();
            }
            if (!plan.has_room_alone || command_.dry_run ||
                !cluster_.ask(cat("Remove the old data of ", wish_.to, " first?"))) {
                return Error{
                    Errc::refused,
                    cat(wish_.to,
                        " does not have enough disk space for the old data and the new",
                        plan.has_room_alone ? "; add --discard to remove the old data first" : "")};
            }
            wish_.discard = true;
        }
        if (command_.dry_run) {
            return false;
        }
        wish_.keeps_old = wish_.keeps_old || plan.has_foreign_data;
        model::NameValues own{
            {"work", "copy"},
            {"from", plan.from},
            {"packed",
             model::parse_copy_way(plan.way) == model::CopyWay::packed_clone ? "true" : "false"},
            {"discard", wish_.discard ? "true" : "false"},
            {"from_standby", was_in_standby_ ? "true" : "false"},
            {"limit_rate", std::to_string(wish_.limit_rate)},
            {"port", std::to_string(wish_.port)}};
        if (!wish_.cause.empty() || wish_.keeps_old) {
            own["cause"] = wish_.cause;
            own["keep_old"] = wish_.keeps_old ? "true" : "false";
        }
        if (wish_.threads != 0) {
            own["parallel"] = std::to_string(wish_.threads);
        }
        if (wish_.resumes) {
            own["resume"] = "true";
        }
        std::vector resources{resource(names_.to, {wish_.to}, own)};
        if (!wish_.resumes) {
            resources.push_back(resource(names_.from, {plan.from}, own));
        }
        RETURN_IF_ERROR(cluster_.put(resources, {names_.look}));
        is_looking_ = false;
        return true;
    }

    void tell(const TransferState& state)
    {
        if (command_.json) {
            cluster_.say(progress_json(state));
        } else {
            cluster_.show_progress(cat(wish_.to, " ", model::describe(state)));
        }
    }

    static std::string progress_json(const TransferState& state)
    {
        return Json::object({{"event", "progress"},
                             {"text", model::describe(state)},
                             {"copied", state.copied},
                             {"expected", state.expected},
                             {"rate", state.rate}})
            .compact();
    }

    Result<std::optional<TransferState>> read_state(const std::string& transfer)
    {
        const auto values = cluster_.read_attribute(model::attribute_name("transfer", wish_.to));
        RETURN_IF_ERROR(values);
        const auto found = values->find(wish_.to);
        auto state = found == values->end() ? Result<TransferState>(Error{})
                                            : TransferState::parse(found->second);
        const bool meant = state && (transfer.empty() || state->transfer == transfer);
        return meant ? std::optional(std::move(*state)) : std::nullopt;
    }

    /// Until the host says how it ended. Without a name: whichever transfer is under way.
    Result<> watch(std::string transfer)
    {
        std::optional<TransferState> last;
        int rounds_to_end = end_rounds;
        bool ending = false;
        GrowingPause pause(longest_pause);
        for (int round = 1;; ++round) {
            cluster_.pause(pause.next());
            auto state = read_state(transfer);
            if (state && *state && *state != last) {
                if (!last || last->phase != (*state)->phase) {
                    pause = GrowingPause(longest_pause);
                }
                last = **state;
                transfer = last->transfer;
                if (last->ended()) {
                    return conclude(*last);
                }
                tell(*last);
            }
            if (cluster_.interrupted() && !ending) {
                ending = true;
                cluster_.say("Interrupted: the hosts are rolling back the transfer ...");
                static_cast<void>(cluster_.drop({names_.to, names_.from}));
            }
            if (ending && --rounds_to_end == 0) {
                return Error{
                    Errc::timeout,
                    cat(wish_.to, " is still rolling back the transfer; see mmm_control why")};
            }
            if (!ending && round % attribute_looks == 0) {
                RETURN_IF_ERROR(look_whether_it_goes_on());
            }
        }
    }

    Result<> conclude(const TransferState& last)
    {
        if (last.phase == model::TransferPhase::failed) {
            return Error{Errc::tool_failed, last.message};
        }
        cluster_.say(
            command_.json
                ? Json::object({{"event", "done"}}).compact()
                : cat("OK: ", wish_.to, " was rebuilt from ", last.from, ", and replicates."));
        return {};
    }

    /// What the host cannot tell any more.
    Result<> look_whether_it_goes_on()
    {
        const auto view = cluster_.read_view();
        if (!view) {
            return {}; // the next look may succeed
        }
        for (const auto& failure : view->status.failures) {
            const bool ours = failure.resource == names_.to || failure.resource == names_.from;
            if (ours && failure.task != "monitor") { // else its stop tells how it ended
                static_cast<void>(cluster_.drop({names_.to, names_.from}));
                put_target_back();
                return Error{
                    Errc::tool_failed,
                    cat("the transfer did not start on ", failure.node, ": ", failure.reason)};
            }
        }
        const auto& nodes = view->status.nodes;
        const auto node = std::ranges::find(nodes, wish_.to, &model::ClusterNode::name);
        if (node == nodes.end() || !node->online) {
            return Error{
                Errc::unreachable,
                cat(wish_.to,
                    " has left the cluster. When it returns, it rolls back an incomplete copy, or "
                    "continues with a complete one; see mmm_control why")};
        }
        return {};
    }

    const CloneCommand& command_;
    CloneWish wish_;
    CloneCluster& cluster_;
    model::TransferResources names_;
    model::ClusterView view_;
    model::MmmView roles_;
    std::string transfer_;
    bool was_in_standby_ = false;
    std::vector<std::string> asked_; ///< hosts with an attribute of theirs for this transfer
    bool is_looking_ = false;        ///< the resource by which they were asked is there
};

} // namespace

Result<> run_clone(const CloneCommand& command, CloneCluster& cluster, const Approval& approve)
{
    return Clone(command, cluster).run(approve);
}

} // namespace mmm::clone
