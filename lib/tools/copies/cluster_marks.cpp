// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/cluster_marks.h"

#include "lib/base/cat.h"
#include "lib/base/random_word.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/server/event_record.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/configured_settings.h"
#include "lib/node/epoch_store.h"
#include "lib/node/mount_points.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "lib/node/term_store.h"
#include "lib/tools/adapters/cib_tools.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/model/copies/backup_set.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace mmm::copies {

namespace {

Deadline for_a_tool()
{
    return Deadline::after(std::chrono::seconds(30));
}

std::vector<std::string>
values_on_nodes(const ThisHost& host, model::Stored what, const std::string& database)
{
    std::set<std::string> values;
    for (const auto& [node, attributes] : host.view.configuration.permanent_attributes) {
        values.insert(model::value_of(attributes, model::attribute_name(what, database)));
    }
    values.erase("");
    // Configuration management may just have removed the attributes, which the hosts put back.
    if (values.empty() &&
        host.view.configuration.permanent(host.name, model::attribute_name("kept", database))
            .empty()) {
        values.insert(
            mysql::read_host_notes(database)
                .value_or({})
                .attributes[model::attribute_name(what, database)]);
        values.erase("");
    }
    return {values.begin(), values.end()};
}

std::vector<std::string> values_on_nodes(const ThisHost& host, model::Stored what)
{
    return values_on_nodes(host, what, host.roles.database);
}

/// On each, so that it outlasts the removal of any.
Result<> set_on_nodes(const ThisHost& host, model::Stored what, const std::string& value)
{
    return for_each_step(host.roles.hosts, [&](const model::Host& each) {
        return cluster::PacemakerTools().set_permanent_attribute(
            model::attribute_name(what, host.roles.database), value, each.name, for_a_tool());
    });
}

/// Returns each entry of the nodes' comma-separated lists once.
std::vector<std::string>
entries_on_nodes(const ThisHost& host, model::Stored what, const std::string& database)
{
    std::vector<std::string> entries;
    for (auto& entry : split(join(values_on_nodes(host, what, database), ","), ",")) {
        if (!contains(entries, entry)) {
            entries.push_back(std::move(entry));
        }
    }
    return entries;
}

/// Returns the resources that have left marks behind, are gone from the cluster, and are not known
/// to have used another data directory.
std::set<std::string> former_resource_names(const ThisHost& host)
{
    const auto& configuration = host.view.configuration;
    const auto prefix = model::attribute_name("backups", "");
    std::set<std::string> names;
    for (const auto& [node, attributes] : configuration.permanent_attributes) {
        for (const auto& [name, value] : attributes) {
            if (name.starts_with(prefix) &&
                !name.starts_with(model::attribute_name("backups-home", ""))) {
                names.insert(name.substr(prefix.size()));
            }
        }
    }
    std::erase_if(names, [&](const std::string& name) {
        const auto place = mysql::read_host_notes(name).value_or({}).data_place;
        return std::ranges::contains(
                   configuration.resources, name, &model::ResourceDefinition::id) ||
               (!place.empty() && place != place_of_data(host.server.datadir));
    });
    return names;
}

/// Returns the resource name under which the marks are stored. After a rename that is the former
/// name, until own_mark() has copied them.
std::string name_with_marks(const ThisHost& host)
{
    if (!values_on_nodes(host, "backups").empty()) {
        return host.roles.database;
    }
    const auto names = former_resource_names(host);
    const auto agrees = [&](const std::string& name) {
        return values_on_nodes(host, "backups", name) ==
               values_on_nodes(host, "backups", *names.begin());
    };
    return !names.empty() && std::ranges::all_of(names, agrees) ? *names.begin()
                                                                : host.roles.database;
}

std::vector<std::string> recorded_home(const ThisHost& host)
{
    return entries_on_nodes(host, "backups-home", name_with_marks(host));
}

/// Call this after the mark is stored, or an interruption would give a copied cluster the mark of
/// its original.
Result<> record_home(const ThisHost& host)
{
    const auto home = model::home_of(host.roles);
    const auto recorded = entries_on_nodes(host, "backups-home", host.roles.database);
    return std::ranges::all_of(home, [&](const auto& each) { return contains(recorded, each); })
               ? Result<>()
               : set_on_nodes(host, "backups-home", join(home, ","));
}

/// Node attributes are overwritten without a check, so racing hosts agree through a cluster
/// property that only one of them can create. It is removed only after the attributes are there.
Result<std::string> create_mark(const ThisHost& host)
{
    const cluster::CibTools cib;
    const auto property = model::attribute_name("backups", host.roles.database);
    RETURN_IF_ERROR(cib.propose_property(property, random_word(12), for_a_tool()));
    const auto now = read_this_host(host.roles.database, for_a_tool());
    RETURN_IF_ERROR(now);
    auto marks = marks_of_cluster(*now);
    if (marks.empty()) {
        marks.push_back(model::value_of(now->view.configuration.properties, property));
        if (marks.front().empty()) {
            return Error{
                Errc::conflict, cat("the cluster property ", property, " was removed; try again")};
        }
        RETURN_IF_ERROR(set_on_nodes(*now, "backups", marks.front()));
    }
    RETURN_IF_ERROR(record_home(*now));
    RETURN_IF_ERROR(cib.remove_proposal(property, for_a_tool()));
    return marks.front();
}

} // namespace

std::vector<std::string> marks_of_cluster(const ThisHost& host)
{
    return model::is_copied_cluster(host.roles, recorded_home(host))
               ? std::vector<std::string>()
               : entries_on_nodes(host, "backups", name_with_marks(host));
}

Result<std::string> own_mark(const ThisHost& host)
{
    const auto marks = marks_of_cluster(host);
    if (marks.empty()) {
        return create_mark(host);
    }
    if (name_with_marks(host) != host.roles.database) {
        RETURN_IF_ERROR(set_on_nodes(host, "backups", join(marks, ",")));
    }
    RETURN_IF_ERROR(record_home(host));
    return marks.front();
}

Result<> record_marks(const ThisHost& host, const std::vector<std::string>& marks)
{
    const auto known = marks_of_cluster(host);
    return std::ranges::all_of(marks, [&](const auto& mark) { return contains(known, mark); })
               ? Result<>()
               : set_on_nodes(host, "backups", join(marks, ","));
}

std::string adoption_command(const ThisHost& host, const std::vector<std::string>& marks)
{
    const auto home = model::is_copied_cluster(host.roles, recorded_home(host))
                          ? cat(" ",
                                model::attribute_name("backups-home", host.roles.database),
                                "=",
                                join(model::home_of(host.roles), ","))
                          : "";
    std::vector<std::string> commands;
    for (const auto& each : host.roles.hosts) {
        commands.push_back(
            cat("pcs node attribute ",
                each.name,
                " ",
                model::attribute_name("backups", host.roles.database),
                "=",
                join(marks, ","),
                home));
    }
    return join(commands, "; ");
}

std::optional<model::RestoreNote> last_restore(const ThisHost& host)
{
    std::optional<model::RestoreNote> last;
    for (const auto& text : values_on_nodes(host, "restored")) {
        const auto note = model::RestoreNote::parse(text);
        if (note && (!last || last->at < note->at)) {
            last = *note;
        }
    }
    return last;
}

Result<> note_restore(const ThisHost& host, const model::RestoreNote& note)
{
    return set_on_nodes(host, "restored", note.to_text());
}

Result<> note_highest_billion(const ThisHost& host, std::uint64_t billion)
{
    for (const auto& text : values_on_nodes(host, "highest")) {
        billion = std::max(billion, parse_number<std::uint64_t>(text).value_or(0));
    }
    // The hosts renew their attributes only twice a minute.
    const auto settings = mysql::configured_settings(host.roles.definition);
    if (const auto writer = host.roles.writer(); !writer.empty()) {
        const auto seen = mysql::observe_hosts(settings, {writer}, for_a_tool()).front();
        billion =
            std::max(billion, seen.facts.value_or(model::ServerFacts{}).executed.highest_billion());
    }
    if (const auto data = mysql::read_host_notes(host.roles.database).value_or({}).data) {
        billion = std::max(billion, data->executed.highest_billion());
    }
    return billion == 0 ? Result<>() : set_on_nodes(host, "highest", cat(billion));
}

std::string events_of_cluster(const ThisHost& host)
{
    model::EventRecord recorded;
    recorded.add_text(join(values_on_nodes(host, "events"), ","));
    const auto name = host.roles.writer().empty() ? host.roles.standby_of() : host.roles.writer();
    if (name.empty()) {
        return recorded.to_text();
    }
    const auto writer =
        mysql::connect_host(mysql::configured_settings(host.roles.definition), name, for_a_tool());
    const auto events = writer ? (*writer)->read_scheduled_events() : writer.error();
    return (events ? model::review_events(*events, recorded).record : recorded).to_text();
}

Result<> restore_events(const ThisHost& host, const std::string& events)
{
    model::EventRecord record;
    record.add_text(events);
    return for_each_step(host.roles.hosts, [&](const model::Host& each) {
        return each.mode != model::HostMode::master
                   ? Result<>()
                   : cluster::PacemakerTools().set_permanent_attribute(
                         model::attribute_name("events", host.roles.database),
                         record.to_text(),
                         each.name,
                         for_a_tool());
    });
}

Result<> forget_writers(const ThisHost& host)
{
    const cluster::PacemakerTools tools;
    const auto name = [&](model::Stored what) {
        return model::attribute_name(what, host.roles.database);
    };
    mysql::Settings settings;
    settings.resource = host.roles.database;
    // Without this word, missing records would make the first promotion wait for all masters.
    RETURN_IF_ERROR(
        mysql::raise_epoch(
            settings.resource, model::EpochStep::promotion, for_a_tool(), model::terms_begin_anew));
    return for_each_step(host.roles.hosts, [&](const model::Host& each) {
        if (auto terms = mysql::TermStore(settings).forget(each.name, each.reachable, for_a_tool());
            !terms) {
            return terms;
        }
        auto lasting =
            for_each_step(std::to_array<model::Stored>({"gone", "back"}), [&](auto what) {
                return tools.delete_permanent_attribute(name(what), each.name, for_a_tool());
            });
        if (!lasting || !each.reachable) {
            return lasting;
        }
        return for_each_step(
            std::to_array<model::Stored>({"closed", "move", "notes"}), [&](auto what) {
                return tools.set_private_attribute(name(what), "", for_a_tool(), each.name);
            });
    });
}

} // namespace mmm::copies
