// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/error_log.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/server_text.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

namespace mmm::model {

namespace {

constexpr std::string_view error_tag = "[ERROR]";
constexpr std::size_t longest_reason = 300;

/// Errors that a server survives, and errors that only accompany the one with the cause.
constexpr std::array<std::string_view, 12> errors_without_cause{
    "Aborting",
    "already exists",
    "Couldn't load plugin named",
    "Native table",
    "Incorrect definition of table",
    "Missing system table",
    "Operating system error number",
    "The error means",
    "Error number",
    "Plugin initialization aborted",
    "Failed to set up SSL",
    "Failed to setup SSL"};

/// What the loader, the reader of option files and the handler of a crash say has no tag.
constexpr std::array<std::string_view, 5> untagged_errors{
    "error", "got signal", "assertion", "not found", "could not open"};

/// How InnoDB's errors about damage begin, and what follows later, in lower case. A single word
/// would also match the name of a table in any other error.
constexpr auto messages_of_damage = std::to_array<std::pair<std::string_view, std::string_view>>(
    {{"database page corruption on disk", ""},
     {"failed to read ", " is corrupted"},
     {"file '", "' is corrupted"},
     {"datafile '", "' is corrupted"},
     {"table ", " is corrupted. please drop"},
     {"the first page of file ", " is corrupted"},
     {"corrupt", ""},
     {"index corruption", ""},
     {"apparent corruption", ""},
     {"flagged corruption of ", ""},
     {"we detected index corruption", ""},
     {"your database may be corrupt", ""},
     {"unable to apply log to corrupted page", ""},
     {"plugin initialization aborted", "data structure corruption"},
     {"checksum mismatch", ""},
     {"header page consists of zero bytes", ""},
     {"missing file_checkpoint", ""},
     {"no valid checkpoint", ""},
     {"invalid log header checksum", ""},
     {"cannot create redo log files because data files", ""}});

constexpr std::array<std::string_view, 5> last_words{
    "] Aborting", "[FATAL]", "Assertion failure", "got signal", "Plugin initialization aborted"};

/// What follows a user's name in the messages about a refused or lost connection.
constexpr std::array<std::string_view, 2> ends_of_user_names{"'@'", "' host: '"};

template<std::size_t Size>
bool has_any(std::string_view line, const std::array<std::string_view, Size>& parts)
{
    return std::ranges::any_of(
        parts, [line](std::string_view part) { return line.contains(part); });
}

/// MySQL 8 goes on with "[MY-010119] [Server]".
std::string_view behind_tags(std::string_view line)
{
    auto rest = trim(line.substr(line.find(error_tag) + error_tag.size()));
    if (rest.starts_with("[MY-")) {
        for (int tag = 0; tag < 2 && rest.contains(']'); ++tag) {
            rest = trim(rest.substr(rest.find(']') + 1));
        }
    }
    return rest;
}

/// "/usr/sbin/mariadbd: " would take a sixth of what Pacemaker keeps of a reason.
std::string_view without_program(std::string_view message)
{
    const auto first_word = message.substr(0, message.find(' '));
    const bool is_program = first_word.ends_with("mysqld:") || first_word.ends_with("mariadbd:");
    return is_program ? trim(message.substr(first_word.size())) : message;
}

std::string without_secrets(std::string_view message)
{
    if (const auto quote = message.find(" near '"); quote != std::string_view::npos) {
        return std::string(message.substr(0, quote));
    }
    const auto equals = message.find('=');
    if (message.starts_with("unknown variable '") && equals != std::string_view::npos) {
        return cat(message.substr(0, equals), "'");
    }
    return std::string(message);
}

std::string as_reason(std::string_view message)
{
    const auto told = message_without_rows(without_secrets(without_program(message)));
    std::string reason(trim(std::string_view(told).substr(0, longest_reason), " .;\t\r"));
    // The reason goes into the cluster's XML, where a broken character makes an update fail.
    std::ranges::replace_if(
        reason, [](char character) { return character < ' ' || character > '~'; }, '?');
    return reason;
}

bool has_level(std::string_view line)
{
    constexpr std::array<std::string_view, 4> levels{"[Note]", "[Warning]", "[System]", error_tag};
    return has_any(line, levels);
}

/// By the line's own tags: a message may quote any text of a client.
bool is_error_of_innodb(std::string_view line)
{
    constexpr std::string_view numbered = "[ERROR] [MY-000000] ";
    line.remove_prefix(std::min(line.find('['), line.size()));
    return line.starts_with("[ERROR] InnoDB:") ||
           (line.starts_with("[ERROR] [MY-") && line.find("[InnoDB]") == numbered.size());
}

bool tells_of_damage(std::string_view line)
{
    constexpr std::string_view engine = "innodb: ";
    if (!is_error_of_innodb(line) || has_any(line, ends_of_user_names)) {
        return false;
    }
    auto message = to_lower(behind_tags(line));
    message.erase(0, message.starts_with(engine) ? engine.size() : 0);
    return std::ranges::any_of(messages_of_damage, [&](const auto& known) {
        return message.starts_with(known.first) && message.contains(known.second);
    });
}

/// The phrase follows the program's path, which is the message's first word.
bool tells_of_start(std::string_view line)
{
    const auto phrase = line.find(": ready for connections");
    const auto before = line.substr(0, phrase);
    return phrase != std::string_view::npos &&
           before.find_first_of("'`\"") == std::string_view::npos &&
           before.substr(0, before.rfind(' ')).ends_with(']') && !has_any(line, ends_of_user_names);
}

std::string_view last_part(std::string_view path)
{
    return path.substr(path.rfind('/') + 1);
}

std::string with_extension_err(std::string_view path)
{
    const auto name = last_part(path);
    const auto extension = name.substr(std::min(name.rfind('.'), name.size()));
    return cat(path.substr(0, path.size() - extension.size()), ".err");
}

} // namespace

std::vector<std::string> error_log_files(
    const OptionList& options,
    std::string_view datadir,
    std::string_view pid_file,
    std::string_view host)
{
    const auto name = last_value(options, "log_error");
    if (!name) {
        return {};
    }
    if (name->empty()) {
        return {
            cat(datadir, "/", host, ".err"),
            cat(datadir, "/", with_extension_err(last_part(pid_file))),
            with_extension_err(pid_file)};
    }
    const auto path = name->starts_with('/') ? *name : cat(datadir, "/", *name);
    return {!last_part(path).contains('.') ? cat(path, ".err") : path};
}

std::string log_index_file(const OptionList& options, std::string_view datadir)
{
    const auto name = last_value(options, "log_bin_index").value_or("");
    if (name.empty()) {
        return {};
    }
    return cat(
        name.starts_with('/') ? "" : cat(datadir, "/"),
        name,
        !last_part(name).contains('.') ? ".index" : "");
}

std::optional<std::string> reason_in_log(std::string_view text)
{
    std::optional<std::string> without_cause;
    for (const auto& line : split(text, "\n")) {
        if (line.contains(error_tag)) {
            if (!has_any(line, errors_without_cause)) {
                return as_reason(behind_tags(line));
            }
            without_cause = without_cause.value_or(as_reason(behind_tags(line)));
        } else if (!has_level(line) && has_any(to_lower(line), untagged_errors)) {
            return as_reason(line);
        }
    }
    return without_cause;
}

std::optional<LoggedDamage> damage_in_log(std::string_view text, std::optional<LoggedDamage> known)
{
    for (const auto& line : split(text, "\n")) {
        // Crash recovery repairs torn pages, and has finished by then.
        if (tells_of_start(line)) {
            known.reset();
        }
        if (!tells_of_damage(line)) {
            continue;
        }
        known = known.value_or(LoggedDamage{});
        // Only the name leaves the host: the rest of the line may quote a row.
        const auto end = line.find(".ibd'");
        const auto begin = end == std::string::npos ? end : line.rfind('\'', end);
        if (begin != std::string::npos && known->file.empty()) {
            const auto name = line.substr(begin + 1, end + 3 - begin);
            known->file = as_reason(name.starts_with("./") ? name.substr(2) : name);
        }
    }
    return known;
}

std::vector<std::string> last_errors_in_log(std::string_view text)
{
    constexpr std::size_t most_errors = 3;
    constexpr std::array<std::string_view, 2> crashes{"got signal", "Assertion failure"};
    std::vector<std::string> errors;
    bool has_crashed = false; // the report that follows quotes the statement of a client
    for (const auto& line : split(text, "\n")) {
        const bool is_error = line.contains(error_tag);
        if (!is_error && has_level(line)) {
            errors.clear();
            has_crashed = false;
        } else if (!has_crashed && (is_error || has_any(line, crashes))) {
            errors.push_back(as_reason(is_error ? behind_tags(line) : line));
            has_crashed = line.contains(crashes.front());
        }
    }
    errors.erase(errors.begin(), errors.end() - std::ssize(errors | std::views::take(most_errors)));
    return errors;
}

std::optional<std::string> oom_kill_in(std::string_view kernel_log, std::int64_t pid)
{
    const auto at = kernel_log.rfind(cat("Killed process ", pid, " ("));
    if (at == std::string_view::npos) {
        return std::nullopt;
    }
    return as_reason(kernel_log.substr(at, kernel_log.find('\n', at) - at));
}

bool has_died_of_damage(std::string_view text)
{
    bool is_damaged = false;
    bool has_died = false;
    for (const auto& line : split(text, "\n")) {
        // The lines so far may have been a user's name with line breaks.
        const bool begins_anew = tells_of_start(line) || has_any(line, ends_of_user_names);
        is_damaged = !begins_anew && (is_damaged || tells_of_damage(line));
        has_died = is_damaged && (has_died || has_any(line, last_words));
    }
    return has_died;
}

} // namespace mmm::model
