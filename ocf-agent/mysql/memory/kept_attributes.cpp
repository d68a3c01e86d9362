// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// For up to 30 s after all node attributes were removed, a lossless failover needs all masters to
// answer. A renamed resource starts without records, and forgets set_offline.
#include "ocf-agent/mysql/memory/kept_attributes.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/notes/attribute_copies.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/note_store.h"
#include "ocf-agent/mysql/jobs/job_runner.h"
#include "ocf-agent/mysql/memory/record_safety.h"
#include "ocf-agent/mysql/server/budgets.h"

#include <array>

namespace mmm::mysql {

namespace {

/// The others are renewed by the writer or the monitor, or belong to a command that is running.
constexpr auto kept_attributes = std::to_array<model::Stored>(
    {"admin",
     "compared",
     "crashed",
     "written",
     "old-data",
     "hand-back",
     "events",
     "backups",
     "backups-home",
     "restored",
     "highest",
     "taken-over"});

Result<std::string> read_own_attribute(const ocf::Call& call, model::Stored what)
{
    return cluster::PacemakerTools().read_permanent_attribute(
        model::attribute_name(what, call.environment.resource),
        call.environment.node,
        call.deadline.within(tool_budget));
}

/// An empty value removes the attribute.
Result<> write_own_attribute(const ocf::Call& call, const std::string& name, std::string_view value)
{
    // Without quorum this node's configuration could replace a newer one later.
    RETURN_IF_ERROR(check_quorum(call));
    const cluster::PacemakerTools tools;
    const auto& node = call.environment.node;
    const auto deadline = call.deadline.within(tool_budget);
    return value.empty() ? tools.delete_permanent_attribute(name, node, deadline)
                         : tools.set_permanent_attribute(name, value, node, deadline);
}

Result<StateValues> read_kept_attributes(const ocf::Call& call)
{
    StateValues present;
    for (const auto what : kept_attributes) {
        const auto value = read_own_attribute(call, what);
        RETURN_IF_ERROR(value);
        if (!value->empty()) {
            present[model::attribute_name(what, call.environment.resource)] = *value;
        }
    }
    return present;
}

/// Returns all attributes that the host has then. One that was set again meanwhile stays.
Result<StateValues> put_attributes_back(const ocf::Call& call, const StateValues& copies)
{
    auto present = read_kept_attributes(call);
    RETURN_IF_ERROR(present);
    for (const auto what : kept_attributes) {
        const auto name = model::attribute_name(what, call.environment.resource);
        const auto value = value_of(copies, name);
        if (!value.empty() && present->emplace(name, value).second) {
            log::notice(
                cat("the cluster has lost this host's node attributes: setting ", name, " again"));
            RETURN_IF_ERROR(write_own_attribute(call, name, value));
        }
    }
    return present;
}

} // namespace

Result<> keep_attributes(const ocf::Call& call)
{
    const auto& resource = call.environment.resource;
    const auto notes = read_host_notes(resource);
    RETURN_IF_ERROR(notes);
    auto present = read_kept_attributes(call);
    RETURN_IF_ERROR(present);
    // Read last, so that a sweep between the reads shows.
    const auto kept = read_own_attribute(call, "kept");
    RETURN_IF_ERROR(kept);
    const bool are_lost = model::are_copies_newer(*notes, resource, *kept);
    if (are_lost && !notes->attributes.empty()) {
        present = put_attributes_back(call, notes->attributes);
        RETURN_IF_ERROR(present);
    }
    // "kept" is set before there are copies, and removed after them.
    const auto name = model::attribute_name("kept", resource);
    const auto stamp = present->empty() ? "" : value_of(notes->attributes, name);
    if (are_lost && !present->empty()) {
        RETURN_IF_ERROR(write_own_attribute(call, name, stamp.empty() ? "1" : stamp));
    }
    if (!stamp.empty()) {
        present->emplace(name, stamp);
    }
    RETURN_IF_ERROR(change_notes(resource, [&](model::HostNotes& now) {
        if (now.attributes == notes->attributes) { // otherwise a start has just added one
            now.attributes = *present;
        }
    }));
    // "mmm_control compare" waits for this.
    if (const auto result = present->find(model::attribute_name("compared", resource));
        result != present->end()) {
        RETURN_IF_ERROR(
            cluster::PacemakerTools().set_private_attribute(
                model::attribute_name("compared-copy", resource),
                result->second,
                call.deadline.within(tool_budget)));
    }
    return !kept->empty() && present->empty() ? write_own_attribute(call, name, "") : Result<>();
}

Result<> set_kept_attribute(const ocf::Call& call, model::Stored what, const std::string& value)
{
    const auto& resource = call.environment.resource;
    const auto name = model::attribute_name(what, resource);
    const auto kept = model::attribute_name("kept", resource);
    const auto stamp = cat(wall_clock_ms());
    const auto before = read_own_attribute(call, "kept");
    RETURN_IF_ERROR(before);
    bool are_others_lost = true;
    // A host whose notes cannot be written starts all the same.
    log::failure(change_notes(resource, [&](model::HostNotes& notes) {
        are_others_lost =
            !notes.attributes.empty() && model::are_copies_newer(notes, resource, *before);
        notes.attributes[name] = value;
        notes.attributes[kept] = stamp;
    }));
    const auto set = [&](const std::string& attribute, const std::string& text) {
        return cluster::PacemakerTools().set_permanent_attribute(
            attribute, text, call.environment.node, call.deadline.within(tool_budget));
    };
    RETURN_IF_ERROR(set(name, value));
    return are_others_lost ? Result<>() : set(kept, stamp); // keep_attributes() has work left
}

Result<> keep_highest_billion(const ocf::Call& call, const model::Transactions& executed)
{
    const auto& resource = call.environment.resource;
    const auto name = model::attribute_name("highest", resource);
    const auto is_higher = [billion = executed.highest_billion()](const std::string& text) {
        return billion > parse_number<std::uint64_t>(text).value_or(0);
    };
    if (!is_higher(read_host_notes(resource).value_or({}).attributes[name])) {
        return {};
    }
    const auto stored = read_own_attribute(call, "highest");
    RETURN_IF_ERROR(stored);
    return is_higher(*stored) ? write_own_attribute(call, name, cat(executed.highest_billion()))
                              : Result<>();
}

void keep_attributes_soon(const ocf::Call& call, const model::NameValues& attributes)
{
    const auto& resource = call.environment.resource;
    auto copies = read_host_notes(resource).value_or({}).attributes;
    if (std::ranges::all_of(kept_attributes, [&](model::Stored what) {
            const auto name = model::attribute_name(what, resource);
            return model::value_of(attributes, name) == copies[name];
        })) {
        return;
    }
    const auto keep = [=](Deadline) {
        const ocf::Call later{call.environment, call.parameters, Deadline::after(2 * tool_budget)};
        if (const auto kept = keep_attributes(later); !kept) {
            log::info(kept.error().message); // the next monitor does it
        }
        return Result<>();
    };
    log::failure(start_job(resource, jobs::notes, keep, IfRunning::wait));
}

std::string with_swept_copy(const ocf::Call& call, model::Stored what, const std::string& text)
{
    if (!text.empty()) {
        return text;
    }
    const auto& resource = call.environment.resource;
    auto notes = read_host_notes(resource).value_or({});
    auto copy = notes.attributes[model::attribute_name(what, resource)];
    const ocf::Call now{call.environment, call.parameters, Deadline::after(hearsay_budget)};
    if (copy.empty() ||
        model::are_copies_newer(notes, resource, read_own_attribute(now, "kept").value_or(""))) {
        return copy;
    }
    return read_own_attribute(now, what).value_or(copy); // both may just have been put back
}

} // namespace mmm::mysql
