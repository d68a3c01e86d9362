// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/server_text.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/text.h"

#include <algorithm>
#include <array>

namespace mmm::model {

namespace {

constexpr auto no_place = std::string_view::npos;

bool is_digit_at(std::string_view text, std::size_t at)
{
    return at < text.size() && text[at] >= '0' && text[at] <= '9';
}

/// A letter, a digit, or another character of a name that needs no quotes.
bool is_word_at(std::string_view text, std::size_t at)
{
    if (at >= text.size()) {
        return false;
    }
    const auto letter = static_cast<unsigned char>(text[at]);
    return is_digit_at(text, at) || (letter >= 'a' && letter <= 'z') ||
           (letter >= 'A' && letter <= 'Z') || letter == '_' || letter == '$' || letter >= 0x80;
}

/// Behind these words a message quotes a name, not a value.
bool announces_name(std::string_view before)
{
    constexpr auto words = std::to_array<std::string_view>(
        {"transaction ", "table ",  "column ",      "database ",     "database: ", "user ",
         "failed for ",  "'@",      "channel ",     "from type ",    "to type ",   "record in ",
         "key name ",    "key ",    "column name ", "variable ",     "file ",      "plugin ",
         "db: ",         "user: ",  "host: ",       "socket: ",      "version: ",  "to master ",
         "to source ",   "in log ", "relay log ",   "gtid position "});
    const auto end =
        to_lower(before.substr(before.size() - std::min<std::size_t>(before.size(), 16)));
    return std::ranges::any_of(words, [&](auto word) { return end.ends_with(word); });
}

/// The length of the beginning of a message that has no value.
std::size_t length_without_values(std::string_view message)
{
    const auto unquoted_value = message.find(" for value ");
    bool is_in_inner_message = false;
    for (std::size_t at = 0; at < std::min(message.size(), unquoted_value); ++at) {
        const bool is_apostrophe =
            at > 0 && is_word_at(message, at - 1) && is_word_at(message, at + 1);
        if (message[at] == '"') {
            return at;
        }
        if (message[at] != '\'' || is_apostrophe) {
            continue;
        }
        const auto before = message.substr(0, at);
        const auto end = message.find('\'', at + 1);
        if (before.ends_with("entry ") || before.ends_with("Query: ")) {
            return at; // whatever the value looks like
        }
        if (announces_name(before) && end != no_place) {
            at = end;
        } else if (
            !is_in_inner_message &&
            (before.ends_with("Error ") || before.ends_with(" row event: "))) {
            is_in_inner_message = true; // Error 'MESSAGE' on query. Default database: ...
        } else if (
            !is_in_inner_message ||
            (at + 1 < message.size() &&
             !message.substr(at).starts_with("' on query. Default database: "))) {
            return at;
        }
    }
    return std::min(message.size(), unquoted_value);
}

/// " (binlog.000002, end_log_pos 1234)", from the end of the message of a row event; else empty.
std::string binlog_position_in(std::string_view message)
{
    constexpr std::string_view label = ", end_log_pos ";
    const auto at = message.rfind(label);
    const auto file = message.rfind(" log ", at);
    if (at == no_place || file == no_place || !message.starts_with("Could not execute ") ||
        !parse_number<std::uint64_t>(message.substr(at + label.size()))) {
        return {};
    }
    const auto position = message.substr(file + 5);
    return split(position).size() == 3 ? cat(" (", position, ")") : std::string();
}

/// Where a message of the log begins to show a row, a statement, or text that a trigger or event
/// has chosen; its length if it shows none.
std::size_t length_without_rows(std::string_view message)
{
    constexpr auto announcements = std::to_array<std::string_view>(
        {"entry '",
         "Query:",
         "Query (",
         "query:",
         "Statement:",
         "statement:",
         "Error '",
         " near '",
         " for value ",
         "value: '",
         "TUPLE",
         "RECORD",
         " tuple ",
         " hex ",
         "Slave: ",
         "Replica: ",
         "Event Scheduler: ["});
    auto length = message.size();
    for (const auto words : announcements) {
        if (const auto at = message.find(words); at != no_place) {
            length = std::min(length, at + words.size());
        }
    }
    return length;
}

/// " (error 1062)", by the number at the end of an error of replication; else empty.
std::string error_number_in(std::string_view message)
{
    const auto at = message.rfind("code: ");
    const auto number = at == no_place ? "" : trim(message.substr(at + 6));
    const auto digits = number.substr(number.starts_with("MY-") ? 3 : 0);
    const auto before = message.substr(0, at);
    const bool is_of_server = before.ends_with(" Error_") || before.ends_with(" MariaDB error ");
    return is_of_server && parse_number<std::uint16_t>(digits) ? cat(" (error ", number, ")") : "";
}

/// "2026-12-18  5:30:00 7 [Note] ..."
bool has_time_and_level(std::string_view line)
{
    const auto rest =
        line.substr(std::min(line.find_first_not_of("0123456789-+:.TZ "), line.size()));
    const auto level = rest.substr(0, rest.find(' '));
    return is_digit_at(line, 0) &&
           (level == "[Note]" || level == "[Warning]" || level == "[ERROR]" || level == "[System]");
}

bool tells_of_start_or_crash(std::string_view line)
{
    const auto first_word = line.substr(0, line.find(' '));
    const auto frame = line.rfind("[0x");
    return first_word.ends_with("mysqld:") || first_word.ends_with("mariadbd:") ||
           line.starts_with("Version: '") || line.starts_with("Server version: ") ||
           line.starts_with("InnoDB: Failing assertion: ") ||
           (is_digit_at(line, 0) && (line.find(" - mysqld got signal ") != no_place ||
                                     line.find(" InnoDB: Assertion failure ") != no_place)) ||
           (frame != no_place &&
            line.find_first_not_of("0123456789abcdef", frame + 3) + 1 == line.size() &&
            line.ends_with(']'));
}

} // namespace

std::string message_without_rows(std::string_view message)
{
    const auto length = length_without_rows(message);
    return length == message.size()
               ? std::string(message)
               : cat(message.substr(0, length), "[removed]", error_number_in(message));
}

std::string log_without_values(std::string_view log)
{
    constexpr std::string_view gap = "[lines removed]\n";
    std::string kept;
    for (const auto& line : split(log, "\n")) {
        if (!has_time_and_level(line) && !tells_of_start_or_crash(line)) {
            kept += kept.ends_with(gap) ? "" : gap;
            continue;
        }
        const auto length = std::min(length_without_rows(line), length_without_values(line));
        kept += length == line.size()
                    ? cat(line, "\n")
                    : cat(line.substr(0, length), "[removed]", error_number_in(line), "\n");
    }
    return kept;
}

std::string statement_without_values(std::string_view statement)
{
    constexpr std::size_t enough = 120;
    std::string text;
    std::size_t at = 0;
    for (; at < statement.size() && text.size() < enough; ++at) {
        const auto rest = statement.substr(at);
        if (rest.starts_with("/*") && rest.find("*/") != no_place && !rest.starts_with("/*!") &&
            !rest.starts_with("/*M!")) {
            at += rest.find("*/") + 1;
            continue;
        }
        const bool is_number =
            is_digit_at(statement, at) && (at == 0 || !is_word_at(statement, at - 1));
        if (is_number || rest.front() == '\'' || rest.front() == '"' || rest.front() == '#' ||
            rest.starts_with("--") || rest.starts_with("/*") || rest.starts_with("$$")) {
            break;
        }
        const auto size = std::max<std::size_t>(first_character(rest).size, 1);
        text += printable(rest.substr(0, size));
        at += size - 1;
    }
    return at < statement.size()
               ? cat(text.substr(std::min(text.find_first_not_of(' '), text.size())), "...")
               : std::string(trim(text));
}

std::string error_without_values(int number, std::string_view message)
{
    // A trigger or procedure chooses the text of its SIGNAL.
    constexpr int first_signal = 1642;
    constexpr int last_signal = 1644;
    const bool is_signal = number >= first_signal && number <= last_signal;
    const auto length = is_signal ? 0 : length_without_values(message);
    return length == message.size()
               ? printable(message)
               : printable(
                     cat(message.substr(0, length), "[removed]", binlog_position_in(message)));
}

std::string first_keyword(std::string_view statement)
{
    const auto skip_past = [&](std::string_view end) {
        const auto at = statement.find(end);
        statement.remove_prefix(at == no_place ? statement.size() : at + end.size());
    };
    for (;;) {
        statement.remove_prefix(
            std::min(statement.find_first_not_of(" \t\r\n("), statement.size()));
        // The server executes what is in these two kinds of comments.
        if (statement.starts_with("/*") && !statement.starts_with("/*!") &&
            !statement.starts_with("/*M!")) {
            skip_past("*/");
        } else if (statement.starts_with('#') || statement.starts_with("--")) {
            skip_past("\n");
        } else {
            break;
        }
    }
    std::size_t length = 0;
    while (is_word_at(statement, length)) {
        ++length;
    }
    return to_lower(statement.substr(0, length));
}

} // namespace mmm::model
