// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/defect_file.h"

#include "lib/base/clock.h"
#include "lib/base/field_table.h"
#include "lib/base/state_file.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/log_files.h"

#include <unistd.h>

namespace mmm::mysql {

namespace {

void list_defect_fields(auto& table, auto& defect)
{
    constexpr std::array<std::string_view, 7> kinds{
        "no_data",
        "damage",
        "purged_log",
        "xa_differs",
        "rows_differ",
        "rows_in_the_way",
        "quarantine"};
    table.field("kind", defect.kind, as_words<model::Defect::Kind>(kinds));
    table.required_field("cause", defect.cause);
    table.field("seen_at_ms", defect.seen_at_ms);
    table.field("ended_server", defect.has_ended_server);
}

} // namespace

std::optional<NotedDefect> read_defect(const Settings& settings)
{
    const auto values = read_state_file(model::stored_path("mysql-R.defect", settings.resource));
    NotedDefect defect;
    FieldReader reader(values);
    list_defect_fields(reader, defect);
    const bool holds =
        reader.damaged().empty() && reader.text_of("data") == mark_of_data(settings.datadir);
    return holds ? std::optional(defect) : std::nullopt;
}

Result<> write_defect(const Settings& settings, const model::Defect& defect)
{
    const NotedDefect noted{defect, uptime_ms()};
    FieldWriter writer;
    list_defect_fields(writer, noted);
    writer.field("data", mark_of_data(settings.datadir));
    return write_state_file(
        model::stored_path("mysql-R.defect", settings.resource), writer.values());
}

bool remove_defect(const std::string& resource)
{
    return ::unlink(model::stored_path("mysql-R.defect", resource).c_str()) == 0;
}

std::string rebuild_lock_path(const std::string& resource)
{
    return model::lock_or_socket(resource, ".rebuild");
}

} // namespace mmm::mysql
