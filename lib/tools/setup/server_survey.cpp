// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/server_survey.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/db/mariadb_answers.h"
#include "lib/db/mysql_answers.h"
#include "lib/model/server/data_directory.h"

#include <algorithm>

namespace mmm::config_tool {

namespace {

/// A line of its own, before the name of each answer.
constexpr std::string_view answer_mark = "#answer";

/// Tabs, line breaks and backslashes are escaped.
db::Rows::Row cells_of(std::string_view line)
{
    db::Rows::Row cells{std::string()};
    for (std::size_t i = 0; i < line.size(); ++i) {
        if (line[i] == '\t') {
            cells.emplace_back(std::string());
        } else if (line[i] == '\\' && i + 1 < line.size()) {
            const char sign = line[++i];
            *cells.back() += sign == 'n' ? '\n' : (sign == 't' ? '\t' : sign);
        } else {
            *cells.back() += line[i];
        }
    }
    return cells;
}

db::Rows rows_in(const std::vector<std::string>& lines)
{
    std::vector<std::string> columns;
    std::vector<db::Rows::Row> rows;
    for (const auto& line : lines) {
        if (columns.empty()) {
            columns = split(line, "\t");
        } else {
            rows.push_back(cells_of(line));
            rows.back().resize(columns.size());
        }
    }
    return {std::move(columns), std::move(rows)};
}

std::string globals(std::string_view names)
{
    std::string list = "SELECT VERSION() AS version";
    for (const auto& name : split(names)) {
        list += cat(", @@global.", name, " AS ", name);
    }
    return list;
}

/// Of the default link, whose row has no name.
std::string link_user_in(const db::Rows& status)
{
    for (std::size_t row = 0; row < status.size(); ++row) {
        if (status.text(row, "Connection_name").empty() &&
            status.text(row, "Channel_Name").empty()) {
            return cat(status.text(row, "Master_User"), status.text(row, "Source_User"));
        }
    }
    return {};
}

} // namespace

std::string ServerSurvey::variable(std::string_view name) const
{
    const auto found = variables.find(name);
    return found == variables.end() ? "" : found->second;
}

bool ServerSurvey::is_on(std::string_view name) const
{
    return parse_boolean(variable(name)).value_or(false);
}

bool ServerSurvey::logs_replicated_changes() const
{
    return is_on("log_slave_updates") || is_on("log_replica_updates");
}

std::vector<SurveyQuestion> survey_questions(const model::ServerVersion& version)
{
    const bool is_mariadb = version.family == model::ServerFamily::mariadb;
    const auto dialect = db::mysql_dialect(version);
    return {
        {"identity",
         globals(
             is_mariadb ? "server_id read_only gtid_binlog_pos gtid_slave_pos gtid_binlog_state"
                        : "server_id read_only server_uuid gtid_mode gtid_executed gtid_purged")},
        {"variables",
         cat("SHOW GLOBAL VARIABLES WHERE Variable_name LIKE 'rpl_semi_sync%' OR Variable_name IN "
             "('event_scheduler', 'max_binlog_size', 'datadir', '",
             join(
                 std::vector<std::string>(model::data_options.begin(), model::data_options.end()),
                 "', '"),
             "', '",
             join(model::judged_variables(), "', '"),
             "')")},
        {"link", std::string(is_mariadb ? "SHOW ALL SLAVES STATUS" : dialect.show_replica_status)},
        {"log", std::string(is_mariadb ? "SHOW MASTER STATUS" : dialect.show_binlog_status)},
        {"tables",
         "SELECT CONCAT(TABLE_SCHEMA, '.', TABLE_NAME) AS name FROM information_schema.TABLES "
         "WHERE "
         "TABLE_SCHEMA NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')"},
        {"readers",
         "SELECT LEFT(HOST, CHAR_LENGTH(HOST) - LOCATE(':', REVERSE(HOST))) AS name FROM "
         "information_schema.PROCESSLIST WHERE COMMAND LIKE 'Binlog Dump%'"},
        {"events",
         "SELECT CONCAT(EVENT_SCHEMA, '.', EVENT_NAME) AS name FROM information_schema.EVENTS "
         "WHERE "
         "STATUS = 'ENABLED'"}};
}

std::string answer_text(std::string_view name, const db::Rows& rows)
{
    auto text = cat(answer_mark, "\n", name, "\n", join(rows.columns(), "\t"), "\n");
    for (std::size_t row = 0; row < rows.size(); ++row) {
        std::vector<std::string> cells;
        for (const auto& value : rows.at(row)) {
            auto& cell = cells.emplace_back();
            for (const char sign : value.value_or("NULL")) {
                cell += sign == '\n' ? "\\n"
                                     : (sign == '\t' ? "\\t" : (sign == '\\' ? "\\\\" : cat(sign)));
            }
        }
        text += cat(join(cells, "\t"), "\n");
    }
    return text;
}

std::string
answer_text(std::string_view name, std::string_view column, const std::vector<std::string>& values)
{
    std::vector<db::Rows::Row> rows;
    rows.reserve(values.size());
    for (const auto& value : values) {
        rows.push_back({value});
    }
    return answer_text(name, db::Rows({std::string(column)}, std::move(rows)));
}

SurveyAnswers answers_in(std::string_view output)
{
    SurveyAnswers answers;
    const auto lines = split(output, "\r\n");
    auto mark = std::ranges::find(lines, answer_mark);
    while (lines.end() - mark >= 2) {
        const auto next = std::find(mark + 2, lines.end(), answer_mark);
        answers[*(mark + 1)] = rows_in({mark + 2, next});
        mark = next;
    }
    return answers;
}

std::vector<std::string> values_of(const SurveyAnswers& answers, std::string_view name)
{
    std::vector<std::string> values;
    const auto found = answers.find(name);
    for (std::size_t row = 0; found != answers.end() && row < found->second.size(); ++row) {
        values.push_back(found->second.first_text(row));
    }
    return values;
}

Result<ServerSurvey> survey_of(const SurveyAnswers& answers)
{
    const auto identity = answers.find("identity");
    const auto text = identity == answers.end() ? "" : identity->second.text(0, "version");
    const auto version = model::ServerVersion::parse(text);
    if (!version || !std::ranges::all_of(survey_questions(*version), [&](const auto& question) {
            return answers.contains(question.name);
        })) {
        return Error{Errc::malformed_input, "the server's answers are incomplete"};
    }
    const auto& variables = answers.at("variables");
    const auto& link = answers.at("link");
    const auto& log = answers.at("log");
    auto facts =
        version->family == model::ServerFamily::mariadb
            ? db::parse_facts(text, identity->second, link)
            : db::parse_mysql_facts(
                  text, db::mysql_dialect(*version), {identity->second, link, log, variables});
    RETURN_IF_ERROR(facts);
    ServerSurvey survey{
        .facts = *std::move(facts),
        .link_user = link_user_in(link),
        .tables = values_of(answers, "tables"),
        .readers = values_of(answers, "readers"),
        .events = values_of(answers, "events")};
    std::ranges::sort(survey.tables);
    survey.facts.binlog_place = {
        log.text(0, "File"), parse_number<std::uint64_t>(log.text(0, "Position")).value_or(0)};
    for (std::size_t row = 0; row < variables.size(); ++row) {
        survey.variables[variables.text(row, "Variable_name")] = variables.text(row, "Value");
    }
    survey.variables["binlog_do_db"] = log.text(0, "Binlog_Do_DB");
    survey.variables["binlog_ignore_db"] = log.text(0, "Binlog_Ignore_DB");
    db::add_filters(link, survey.variables);
    return survey;
}

} // namespace mmm::config_tool
