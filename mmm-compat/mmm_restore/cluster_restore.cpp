// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The data of all hosts. Pacemaker runs each step on them (model::RestoreStep). The resource of the
// second step is the decision: once it is in the configuration, the restore is finished, by this
// command or by the next one.
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/random_word.h"
#include "lib/base/text.h"
#include "lib/cluster/constraint_xml.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/tools/adapters/temporary_resources.h"
#include "lib/tools/copies/cluster_marks.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/copies/store_marks.h"
#include "lib/tools/model/copies/cluster_restore_plan.h"
#include "lib/tools/model/copies/transfer_state.h"
#include "lib/tools/replace/server_ban.h"
#include "mmm-compat/mmm_restore/restore_context.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace mmm::restore {

namespace {

using copies::for_each_step;
using model::RestoreStep;
using model::TransferPhase;

constexpr std::string_view target_role = "target-role";
/// For a host to say anything.
constexpr std::chrono::minutes first_word_limit{3};

Deadline soon()
{
    return Deadline::after(cluster_limit);
}

class ClusterRestore {
public:
    explicit ClusterRestore(const RestoreContext& context)
        : context_(context)
        , roles_(context.host.roles)
    {
    }

    Outcome run()
    {
        const auto* decided = find(context_.host, RestoreStep::exchange);
        if (decided != nullptr) {
            return go_on(decided->parameters);
        }
        auto hosts = model::hosts_to_restore(context_.host.view, roles_);
        auto possible = hosts ? check_wish() : hosts.error();
        const auto restoration = possible ? context_.plan() : possible.error();
        possible =
            restoration ? context_.check_mark(restoration->backup(), false) : restoration.error();
        if (!possible) {
            return failed(possible.error());
        }
        hosts_ = std::move(*hosts);
        backup_ = restoration->backup().name;
        events_ = restoration->backup().events;
        if (context_.command.dry_run) {
            return planned(
                context_,
                *restoration,
                cat("replaces the data of ", join(hosts_.present, ", "), absent_text()));
        }
        const auto ready = copies::run_steps(
            {[&] { // the other hosts may be unable to recognise a split mark themselves
                 const auto& host = context_.host;
                 return copies::record_marks(host, copies::own_marks_in(context_.store, host));
             },
             [&] { return prepare(); },
             [&] {
                 return copies::note_highest_billion(context_.host, restoration->highest_billion());
             },
             [&] { return stop_database(); }});
        if (!ready) {
            take_back();
            return failed(
                {ready.error().code, cat(ready.error().message, "; no data was changed")});
        }
        auto parameters = parameters_of("exchange");
        parameters.insert({{"position", note_.to_text()}, {"hosts", join(hosts_.present, " ")}});
        parameters["backup"] = backup_;
        parameters["scheduled_events"] = events_;
        return exchange(put(RestoreStep::exchange, parameters));
    }

private:
    [[nodiscard]] const model::ResourceDefinition*
    find(const copies::ThisHost& seen, RestoreStep step) const
    {
        return model::find_restore(seen.view.configuration, step, roles_.database);
    }

    [[nodiscard]] std::string name_of(RestoreStep step) const
    {
        return model::restore_resource(step, roles_.database);
    }

    [[nodiscard]] Result<> check_wish() const
    {
        const auto& wish = context_.command.order.wish;
        if (context_.writer() == nullptr || wish.end.is_given() || !wish.backup.empty()) {
            return {};
        }
        return Error{
            Errc::refused,
            cat("the writer ",
                context_.writer()->name,
                " is running, so the cluster may have later data than the archive; name the point "
                "to restore the "
                "cluster to (--to-time, --to-gtid, --before-gtid or --version)")};
    }

    [[nodiscard]] std::string absent_text() const
    {
        return hosts_.absent.empty() ? ""
                                     : cat("; the servers of ",
                                           join(hosts_.absent, ", "),
                                           " stay stopped until you rebuild them with mmm_clone");
    }

    [[nodiscard]] model::NameValues parameters_of(const std::string& work) const
    {
        const auto& command = context_.command;
        const auto& end = command.order.wish.end;
        model::NameValues own{
            {"work", work},
            {"transfer", name_},
            {"to", context_.host.name},
            {"database", roles_.database},
            {"backups", context_.store.settings().directory},
            {"backup_settings", command.settings},
            {"backup", command.order.wish.backup},
            {"to_time", end.time ? cat(*end.time) : ""},
            {"to_gtid", end.transactions ? end.transactions->to_text() : ""},
            {"before_gtid", end.before ? end.before->to_text() : ""},
            {"logs", command.order.logs},
            {"parallel", command.effort.threads == 0 ? "" : cat(command.effort.threads)},
            {"memory", command.effort.memory == 0 ? "" : cat(command.effort.memory >> 20U)},
            {"skip_space_check", command.order.checks_space ? "" : "true"},
            {"allow_empty_tables", command.order.allows_empty_tables ? "true" : "false"}};
        std::erase_if(own, [](const auto& each) { return each.second.empty(); });
        // The hosts find their servers by the parameters of the database.
        for (const auto& resource : context_.host.view.configuration.resources) {
            if (resource.id == roles_.database) {
                own.insert(resource.parameters.begin(), resource.parameters.end());
            }
        }
        return own;
    }

    [[nodiscard]] Result<> put(RestoreStep step, const model::NameValues& parameters) const
    {
        return cluster::put_temporary_resources(
            cib_, {{name_of(step), "transfer", parameters, hosts_.present}}, {}, soon());
    }

    /// Returns when the hosts have ended their part, too.
    [[nodiscard]] Result<> drop(const std::vector<std::string>& resources) const
    {
        auto dropped = cluster::drop_temporary_resources(cib_, resources, soon());
        const auto deadline = Deadline::after(replace::stop_patience);
        while (dropped && !deadline.passed()) {
            const auto now = context_.look_again();
            if (now && std::ranges::none_of(now->view.status.instances, [&](const auto& instance) {
                    return !instance.nodes.empty() &&
                           std::ranges::any_of(resources, [&](const auto& name) {
                               return instance.id.starts_with(name);
                           });
                })) {
                break;
            }
        }
        return dropped;
    }

    /// What a host cannot tell itself.
    [[nodiscard]] Result<>
    check_takes_part(const copies::ThisHost& now, RestoreStep step, const std::string& host) const
    {
        for (const auto& failure : now.view.status.failures) {
            if (failure.node == host && failure.resource.starts_with(name_of(step))) {
                return Error{
                    Errc::tool_failed,
                    cat(host,
                        ": its part of the restore has failed: ",
                        failure.reason,
                        " (is mmm-ha up to date there?)")};
            }
        }
        const auto* seen = now.roles.find_host(host);
        if (seen == nullptr || !seen->reachable || seen->standby) {
            return Error{Errc::unreachable, cat(host, " has left the cluster")};
        }
        return find(now, step) != nullptr
                   ? Result<>()
                   : Error{Errc::conflict, "somebody has cancelled the restore"};
    }

    /// Until each host has said that it is done. Gives their last words.
    Result<std::map<std::string, std::string>> wait_for_hosts(RestoreStep step)
    {
        const auto first_word = Deadline::after(first_word_limit);
        std::map<std::string, std::string> said;
        std::map<std::string, std::string> done;
        std::map<std::string, model::HostCredentials> credentials;
        while (done.size() < hosts_.present.size()) {
            const auto now = context_.look_again();
            const auto told = tools_.read_attribute_of_all(name_of(step), soon()).value_or({});
            auto goes_on = for_each_step(hosts_.present, [&](const std::string& host) -> Result<> {
                const auto state = model::TransferState::parse(model::value_of(told, host));
                if (!state || state->transfer != name_) {
                    if (first_word.passed()) {
                        return Error{
                            Errc::timeout,
                            cat(host,
                                " did not start its part of the restore (is mmm-ha up to date on "
                                "that host?)")};
                    }
                } else if (state->phase == TransferPhase::failed) {
                    return Error{Errc::tool_failed, cat(host, ": ", state->message)};
                } else if (state->phase == TransferPhase::done) {
                    done[host] = state->message;
                } else if (std::exchange(said[host], state->message) != state->message) {
                    context_.tell(cat(host, ": ", state->message));
                }
                if (step == RestoreStep::prepare && state && state->transfer == name_) {
                    credentials[host] = state->credentials;
                    RETURN_IF_ERROR(model::check_credentials_agree(credentials));
                }
                return now ? check_takes_part(*now, step, host) : Result<>();
            });
            if (!goes_on || context_.stopped()) {
                RETURN_IF_ERROR(goes_on);
                return copies::was_stopped();
            }
        }
        return done;
    }

    Result<> prepare()
    {
        context_.tell(
            cat("preparing the restored data on ",
                join(hosts_.present, ", "),
                "; the database is not stopped for this step"));
        const bool is_left = find(context_.host, RestoreStep::prepare) != nullptr;
        auto begun = is_left ? drop({name_of(RestoreStep::prepare)}) : Result<>();
        RETURN_IF_ERROR(begun);
        begun = put(RestoreStep::prepare, parameters_of("restore"));
        RETURN_IF_ERROR(begun);
        const auto words = wait_for_hosts(RestoreStep::prepare);
        RETURN_IF_ERROR(words);
        return for_each_step(*words, [&](const auto& word) -> Result<> {
            const auto note = model::RestoreNote::parse(word.second);
            if (!note ||
                (word.first != words->begin()->first && !(note->position == note_.position))) {
                return Error{
                    Errc::conflict,
                    cat("the hosts restored to different GTID sets: ",
                        words->begin()->first,
                        " to ",
                        note_.position.to_text(),
                        ", ",
                        word.first,
                        " to ",
                        note.value_or({}).position.to_text(),
                        "; check that all hosts see the same backups and archived logs")};
            }
            note_ = *note;
            return {};
        });
    }

    Result<> stop_database()
    {
        context_.tell("stopping the database");
        is_disabled_ = true;
        auto set = tools_.set_meta_attribute(roles_.database_clone, target_role, "Stopped", soon());
        auto deadline = Deadline::after(replace::stop_patience);
        while (set && !deadline.passed() && !context_.stopped()) {
            const auto now = context_.look_again();
            const auto is_stopping = [&](const std::string& host) {
                return replace::find_server(now->view.status, roles_.database, host).stopping;
            };
            if (now && std::ranges::any_of(hosts_.present, is_stopping)) {
                deadline = Deadline::after(replace::stop_patience); // Pacemaker has a time-out
            }
            if (now && !copies::runs_anywhere(*now)) {
                return for_each_step(hosts_.absent, [&](const std::string& host) {
                    return tools_.put_constraint(
                        cluster::ban_xml(model::transfer_ban(host), roles_.database_clone, host),
                        soon());
                });
            }
        }
        RETURN_IF_ERROR(set);
        return Error{Errc::timeout, "the database was not stopped: mmm_control why"};
    }

    [[nodiscard]] Result<> start_database() const
    {
        return for_each_step(
            std::array{roles_.database, roles_.database_clone}, [&](const auto& resource) {
                return tools_.delete_meta_attribute(resource, target_role, soon());
            });
    }

    void take_back() const
    {
        const auto started = is_disabled_ && context_.host.enabled ? start_database() : Result<>();
        for (const auto& done : {started, drop({name_of(RestoreStep::prepare)})}) {
            if (!done) {
                context_.tell(cat("warning: ", done.error().message));
            }
        }
    }

    Outcome go_on(model::NameValues parameters)
    {
        if (context_.command.dry_run) {
            return planned(context_, "the restore that was interrupted would be finished");
        }
        context_.tell("finishing the restore that was interrupted");
        name_ = model::value_of(parameters, "transfer");
        backup_ = model::value_of(parameters, "backup");
        events_ = model::value_of(parameters, "scheduled_events");
        const auto note = model::RestoreNote::parse(model::value_of(parameters, "position"));
        note_ = note.value_or({});
        // A host that is lost now is one of those that were away.
        const auto taking_part = split(model::value_of(parameters, "hosts"));
        for (const auto& host : roles_.hosts) {
            const bool is_present =
                contains(taking_part, host.name) && host.reachable && !host.standby;
            (is_present ? hosts_.present : hosts_.absent).push_back(host.name);
        }
        parameters["hosts"] = join(hosts_.present, " ");
        parameters["attempt"] = random_word(8); // so that the hosts begin again
        const auto forget = [&](const std::string& host) {
            return tools_.set_private_attribute(name_of(RestoreStep::exchange), "", soon(), host);
        };
        return exchange(
            copies::run_steps(
                {[&] { return note ? stop_database() : note.error(); },
                 [&] { return for_each_step(hosts_.present, forget); },
                 [&] { return put(RestoreStep::exchange, parameters); }}));
    }

    Outcome exchange(const Result<>& ordered)
    {
        context_.tell("replacing the old data with the restored data");
        const auto words = ordered ? wait_for_hosts(RestoreStep::exchange) : ordered.error();
        const auto& host = context_.host;
        const auto let_back = [&](const std::string& name) {
            const auto lifted = tools_.delete_location(model::transfer_ban(name), soon());
            return lifted ? tools_.clean_up_resource(
                                {.resource = roles_.database, .node = name}, soon())
                          : lifted;
        };
        note_.at = wall_clock();
        const auto done = copies::run_steps(
            {[&] { return words ? copies::forget_writers(host) : words.error(); },
             [&] { return copies::restore_events(host, events_); },
             [&] { return copies::note_restore(host, note_); },
             [&] { return for_each_step(hosts_.present, let_back); },
             [&] {
                 return drop({name_of(RestoreStep::exchange), name_of(RestoreStep::prepare)});
             }});
        if (!done) {
            return failed(
                {done.error().code,
                 cat(done.error().message,
                     "; the database stays stopped; type mmm_restore --cluster to resume")});
        }
        context_.tell("starting the database");
        if (auto started = start_database(); !started) {
            return failed(std::move(started).error().during("all hosts have the restored data"));
        }
        copies::RestoredData data;
        data.position.transactions = note_.position;
        const auto whole = wait_until_whole();
        auto outcome = restored(
            context_, "the cluster", backup_, data, cat(whole.value_or(""), absent_text()));
        context_.tell(
            "note: each host keeps its old data until you type mmm_restore --remove-old there");
        return whole ? outcome : failed(whole.error());
    }

    [[nodiscard]] Result<std::string> wait_until_whole() const
    {
        const auto deadline = Deadline::after(join_limit);
        const auto is_apart = [&](const model::Host& host) {
            return contains(hosts_.present, host.name) &&
                   host.why() == model::HostReason::quarantine;
        };
        const auto is_settled = [&](const model::Host& host) {
            return !contains(hosts_.present, host.name) ||
                   host.state == model::HostState::admin_offline ||
                   (host.running && (host.state == model::HostState::online || is_apart(host)));
        };
        while (!deadline.passed() && !context_.stopped()) {
            const auto now = context_.look_again();
            const auto hosts = now ? now->roles.hosts : std::vector<model::Host>();
            const auto writer = std::ranges::find(hosts, true, &model::Host::promoted);
            if (writer != hosts.end() && std::ranges::all_of(hosts, is_settled)) {
                if (std::ranges::any_of(hosts, is_apart)) {
                    break;
                }
                return cat(writer->name, " is the writer");
            }
        }
        return Error{
            Errc::timeout,
            cat("the cluster has the data up to ",
                note_.position.to_text(),
                ", but not all hosts are back in service yet; see mmm_control why")};
    }

    const RestoreContext& context_;
    const model::MmmView& roles_;
    cluster::PacemakerTools tools_;
    cluster::CibTools cib_;
    model::RestoredHosts hosts_;
    std::string name_ = random_word(12);
    std::string backup_;
    std::string events_;
    model::RestoreNote note_;
    bool is_disabled_ = false;
};

} // namespace

Outcome restore_cluster(const RestoreContext& context)
{
    return ClusterRestore(context).run();
}

} // namespace mmm::restore
