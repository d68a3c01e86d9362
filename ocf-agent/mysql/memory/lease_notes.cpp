// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/memory/lease_notes.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/field_table.h"
#include "lib/base/file_lock.h"
#include "lib/base/log.h"
#include "lib/base/state_file.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/client_hold.h"
#include "ocf-agent/mysql/server/budgets.h"

#include <unistd.h>

namespace mmm::mysql {

namespace {

std::string value_in(const std::string& path, const std::string& name)
{
    const auto values = read_state_file(path);
    const auto found = values.find(name);
    return found == values.end() ? "" : found->second;
}

void fields_of_lease(auto& table, auto& lease)
{
    table.field("until_ms", lease.until_ms);
    table.field("looked_ms", lease.looked_ms);
    table.field("length_ms", lease.length_ms);
    table.field("ring", lease.ring);
    table.field_if_set("ended", lease.ended);
    table.field_if_set("enforced", lease.is_enforced);
    table.field_if_set("suspended", lease.is_suspended);
    table.field_if_set("awaits_parking", lease.awaits_parking);
}

void fields_of_fenced(auto& table, auto& host)
{
    table.field("node", host.node);
    table.field("address", host.address);
    table.field("term", host.term);
}

} // namespace

void note_action(const std::string& resource)
{
    auto noted = write_state_file(
        model::stored_path("mysql-R.acted", resource),
        {{"uptime_ms", std::to_string(uptime_ms())}});
    if (!noted) {
        log::warning(noted.error().message);
    }
}

std::int64_t last_action_ms(const std::string& resource)
{
    return parse_number<std::int64_t>(
               value_in(model::stored_path("mysql-R.acted", resource), "uptime_ms"))
        .value_or(0);
}

Result<> note_lease_end(const std::string& resource, const std::string& why)
{
    return write_state_file(
        model::stored_path("mysql-R.closed", resource),
        {{"reason", why}, {"at_ms", cat(wall_clock_ms())}});
}

std::string lease_end(const std::string& resource)
{
    return value_in(model::stored_path("mysql-R.closed", resource), "reason");
}

std::int64_t lease_end_ms(const std::string& resource)
{
    return parse_number<std::int64_t>(
               value_in(model::stored_path("mysql-R.closed", resource), "at_ms"))
        .value_or(0);
}

void forget_lease_end(const std::string& resource)
{
    ::unlink(model::stored_path("mysql-R.closed", resource).c_str());
}

model::HostLease read_host_lease(const std::string& resource)
{
    const auto values = read_state_file(model::stored_path("mysql-R.lease", resource));
    FieldReader reader(values);
    model::HostLease lease;
    fields_of_lease(reader, lease);
    return lease;
}

bool has_had_host_lease(const std::string& resource)
{
    return !read_state_file(model::stored_path("mysql-R.lease", resource)).empty();
}

Result<> note_host_lease(const std::string& resource, const model::HostLease& lease)
{
    FieldWriter writer;
    fields_of_lease(writer, lease);
    return write_state_file(model::stored_path("mysql-R.lease", resource), writer.values());
}

Result<model::FencedHosts> read_fenced_hosts(const std::string& resource)
{
    const auto values = load_state_file(model::stored_path("mysql-R.fenced", resource));
    RETURN_IF_ERROR(values);
    model::FencedHosts hosts;
    for (const auto& [name, line] : *values) {
        FieldReader reader(line);
        fields_of_fenced(reader, hosts[name]);
    }
    return hosts;
}

Result<> change_fenced_hosts(
    const std::string& resource,
    Lasting lasting,
    const std::function<void(model::FencedHosts&)>& change)
{
    const auto lock = FileLock::take(
        model::lock_or_socket(resource, ".fenced-lock"), Deadline::after(model::renewal_interval));
    auto hosts = lock ? read_fenced_hosts(resource) : lock.error();
    RETURN_IF_ERROR(hosts);
    change(*hosts);
    StateValues values;
    for (const auto& [name, host] : *hosts) {
        FieldWriter writer;
        fields_of_fenced(writer, host);
        values[name] = writer.line();
    }
    return write_state_file(model::stored_path("mysql-R.fenced", resource), values, lasting);
}

void give_up_lease(const std::string& resource, unsigned port)
{
    const auto lease = read_host_lease(resource);
    if (lease.is_held()) {
        const bool has_run_out = lease.left(uptime_ms()).count() == 0;
        const auto removed = remove_lease_rules(port, has_run_out, Deadline::after(tool_budget));
        log::failure(removed ? note_host_lease(resource, {}) : removed);
    }
}

} // namespace mmm::mysql
