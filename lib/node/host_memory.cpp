// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/host_memory.h"

#include "lib/base/cat.h"
#include "lib/base/field_table.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"

#include <string_view>

namespace mmm::mysql {

namespace {

void list_flap_fields(auto& table, auto& window)
{
    table.field("flaps.opened", window.opened);
    table.field("flaps.drops", window.drops);
    table.field("flaps.flapping", window.flapping);
    table.field("flaps.online", window.online);
}

void list_memory_fields(auto& table, auto& memory)
{
    table.field(
        "state",
        memory.state,
        FieldFormat{
            [](model::HostState state) { return to_text(state); }, model::parse_host_state});
    table.field("since", memory.since);
    table.field("entered_ms", memory.entered_ms);
    table.field_if_set("left_online_ms", memory.left_online_ms);
    table.field_if_set("waiting_since_ms", memory.waiting_since_ms);
    table.field("recovering", memory.recovering);
    table.field("set_online", memory.set_online);
    table.field("checks_changed_ms", memory.checks.changed_ms);
    table.field("fresh", memory.checks.fresh);
    table.field(
        "checks", memory.checks.results, FieldFormat{model::encode_checks, model::parse_checks});
    table.fields_with_prefix("failing.", memory.checks.failing_since);
    list_flap_fields(table, memory.flaps);
}

} // namespace

void print_host_memory(const model::HostMemory& memory, StateValues& values)
{
    FieldWriter writer;
    list_memory_fields(writer, memory);
    values.merge(writer.values());
}

model::HostMemory parse_host_memory(const StateValues& values)
{
    model::HostMemory memory;
    FieldReader reader(values);
    list_memory_fields(reader, memory);
    return memory.state == model::HostState::unknown ? model::HostMemory() : memory;
}

model::FlapWindow read_flap_window(const std::string& resource)
{
    model::FlapWindow window;
    const auto values = read_state_file(model::stored_path("mysql-R.flaps", resource));
    FieldReader reader(values);
    list_flap_fields(reader, window);
    return window;
}

Result<> write_flap_window(const std::string& resource, const model::FlapWindow& window)
{
    FieldWriter writer;
    list_flap_fields(writer, window);
    return write_state_file(
        model::stored_path("mysql-R.flaps", resource), writer.values(), Lasting::durable);
}

} // namespace mmm::mysql
