// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/scheduled_events.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/sql_name.h"

#include <utility>

namespace mmm::db {

namespace {

/// ALTER EVENT stores the character set and collation of the session that says it with the event,
/// and by them its statements are understood.
struct EventLanguage {
    std::string character_set;
    std::string collation;
    std::string own_character_set; ///< of this session
    std::string own_collation;
    std::string altered_at; ///< which it replaces with the session's time
};

Result<EventLanguage> read_language(Connection& connection, const model::ScheduledEvent& event)
{
    auto rows = connection.query(
        cat("SELECT CHARACTER_SET_CLIENT AS charset, COLLATION_CONNECTION AS collation,"
            " @@session.character_set_client AS own_charset,"
            " @@session.collation_connection AS own_collation,"
            " UNIX_TIMESTAMP(LAST_ALTERED) AS altered"
            " FROM information_schema.EVENTS WHERE EVENT_SCHEMA=",
            connection.quoted(event.schema),
            " AND EVENT_NAME=",
            connection.quoted(event.name)));
    RETURN_IF_ERROR(rows);
    if (rows->empty()) {
        return Error{Errc::query_failed, "there is no such event any more"};
    }
    return EventLanguage{
        rows->text(0, "charset"),
        rows->text(0, "collation"),
        rows->text(0, "own_charset"),
        rows->text(0, "own_collation"),
        rows->text(0, "altered")};
}

/// The bytes of a statement as a client with that character set sends them.
Result<std::string>
encoded(Connection& connection, std::string_view statement, std::string_view character_set)
{
    auto rows = connection.query(
        cat("SELECT CAST(CONVERT(",
            connection.quoted(statement),
            " USING ",
            character_set,
            ") AS BINARY) AS statement"));
    RETURN_IF_ERROR(rows);
    return rows->text(0, "statement");
}

/// The event's definition as it is, with another status, here only.
Result<>
alter_quietly(Connection& connection, std::string_view statement, const EventLanguage& language)
{
    const auto session =
        [](int logged, std::string_view character_set, std::string_view collation) {
            return cat(
                "SET SESSION sql_log_bin=",
                logged,
                ", character_set_client=",
                character_set,
                ", collation_connection=",
                collation);
        };
    auto text = encoded(connection, statement, language.character_set);
    RETURN_IF_ERROR(text);
    RETURN_IF_ERROR(connection.execute(session(0, language.character_set, language.collation)));
    // MariaDB's secure_timestamp may forbid this. A later time only makes older records void.
    const auto dated = connection.execute(cat("SET SESSION timestamp=", language.altered_at));
    auto done = connection.execute(*text);
    const auto undated = dated ? connection.execute("SET SESSION timestamp=DEFAULT") : Result<>();
    auto as_before =
        connection.execute(session(1, language.own_character_set, language.own_collation));
    RETURN_IF_ERROR(done);
    RETURN_IF_ERROR(undated);
    return as_before;
}

} // namespace

Result<std::vector<model::EventState>> read_scheduled_events(Connection& connection)
{
    auto rows = connection.query(
        "SELECT EVENT_SCHEMA AS db, EVENT_NAME AS name, DEFINER AS definer, STATUS AS status,"
        " FLOOR(UNIX_TIMESTAMP(LAST_ALTERED)) AS altered, LAST_ALTERED = NOW() AS just_now,"
        " EVENT_TYPE AS type, ORIGINATOR = @@global.server_id AS here"
        " FROM information_schema.EVENTS ORDER BY 1, 2");
    if (!rows) {
        return std::move(rows).error().during("reading the scheduled events");
    }
    std::vector<model::EventState> events;
    for (std::size_t row = 0; row < rows->size(); ++row) {
        events.push_back(
            {{rows->text(row, "db"),
              rows->text(row, "name"),
              rows->text(row, "definer"),
              rows->text(row, "status") == "ENABLED"},
             rows->text(row, "status") == "DISABLED",
             parse_number<std::int64_t>(rows->text(row, "altered")).value_or(0),
             rows->text(row, "just_now") == "1",
             rows->text(row, "type") == "ONE TIME",
             rows->text(row, "here") == "1"});
    }
    return events;
}

Result<>
set_scheduled_event(Connection& connection, const model::ScheduledEvent& event, bool enabled)
{
    const auto at = event.definer.rfind('@');
    const auto definer =
        cat(connection.quoted(event.definer.substr(0, at)),
            "@",
            connection.quoted(at == std::string::npos ? "" : event.definer.substr(at + 1)));
    const auto statement =
        cat("ALTER DEFINER=",
            definer,
            " EVENT ",
            model::sql_name(event.schema),
            ".",
            model::sql_name(event.name),
            enabled ? " ENABLE" : " DISABLE ON SLAVE");
    const auto language = read_language(connection, event);
    auto done =
        language ? alter_quietly(connection, statement, *language) : Result<>(language.error());
    return done ? std::move(done)
                : Result<>(std::move(done).error().during(
                      cat(enabled ? "enabling" : "disabling", " the event ", event.full_name())));
}

Result<> run_scheduled_events(Connection& connection, bool run)
{
    auto done = connection.execute(cat("SET GLOBAL event_scheduler=", run ? "ON" : "OFF"));
    return done ? std::move(done)
                : Result<>(std::move(done).error().during(
                      run ? "starting the event scheduler" : "stopping the event scheduler"));
}

} // namespace mmm::db
