// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/backup_settings.h"

#include "lib/base/cat.h"
#include "lib/base/saved_text.h"
#include "lib/base/text.h"
#include "lib/model/host/known_backups.h"
#include "lib/tools/copies/file_moves.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <utility>

namespace mmm::copies {

namespace {

constexpr std::string_view usual_backup_directory = "/var/backups/mmm-ha";

constexpr std::array<std::pair<std::string_view, Command BackupSettings::*>, 6> command_settings{{
    {"put", &BackupSettings::put},
    {"get", &BackupSettings::get},
    {"list", &BackupSettings::list},
    {"remove", &BackupSettings::remove},
    {"encrypt", &BackupSettings::encrypt},
    {"decrypt", &BackupSettings::decrypt},
}};

Error wrong_setting(std::string_view name, std::string_view why)
{
    return Error{Errc::malformed_input, cat("\"", name, "\" ", why)};
}

/// Blanks part the words, unless they are in quotes. No other character means anything.
Result<Command> words_of(std::string_view name, std::string_view text)
{
    Command words;
    bool is_in_word = false;
    char quote = '\0';
    for (const char c : text) {
        if (quote == '\0' && (c == ' ' || c == '\t')) {
            is_in_word = false;
            continue;
        }
        if (!std::exchange(is_in_word, true)) {
            words.emplace_back();
        }
        if (c == quote || (quote == '\0' && (c == '"' || c == '\''))) {
            quote = c == quote ? '\0' : c;
        } else {
            words.back() += c;
        }
    }
    if (quote != '\0') {
        return wrong_setting(name, "has an unclosed quote");
    }
    if (words.empty() || !words.front().starts_with('/')) {
        return wrong_setting(name, "has to begin with the absolute path of a program");
    }
    if (contains(words, "|") || contains(words, ">") || contains(words, "<")) {
        return wrong_setting(name, "is not run by a shell; put a pipeline into a script");
    }
    return words;
}

Result<> take_setting(BackupSettings& settings, const std::string& name, const std::string& value)
{
    if (const auto odd = find_look_alike(value); !odd.empty()) {
        return wrong_setting(name, cat("has ", odd));
    }
    if (name == "directory") {
        settings.directory = value;
        return value.starts_with('/') ? Result<>()
                                      : wrong_setting(name, "has to be an absolute path");
    }
    if (name == "max_backup_age" || name == "max_archive_age") { // mmm_mond reads these
        return model::parse_age_limit(value) >= 0
                   ? Result<>()
                   : wrong_setting(name, "has to be 0, or a time like 5m, 26h or 8d");
    }
    const auto known = std::ranges::find_if(
        command_settings, [&](const auto& each) { return each.first == name; });
    if (known == command_settings.end()) {
        return wrong_setting(
            name,
            "is not a setting; the settings are directory, put, get, list, remove, encrypt, "
            "decrypt, max_backup_age and max_archive_age");
    }
    auto words = words_of(name, value);
    RETURN_IF_ERROR(words);
    if (!name.ends_with("crypt") && !value.contains("{}")) {
        return wrong_setting(name, "needs {} in the place of the file's name");
    }
    settings.*(known->second) = std::move(*words);
    return {};
}

} // namespace

Result<BackupSettings> backup_settings_in(const config::OptionGroups& groups)
{
    if (groups.size() != 1 || !groups.contains("backup")) {
        return Error{Errc::malformed_input, "the file must have exactly one group, [backup]"};
    }
    BackupSettings settings;
    for (const auto& [name, value] : groups.begin()->second) {
        RETURN_IF_ERROR(take_setting(settings, name, value));
    }
    const auto missing = std::ranges::count(
        std::array{settings.put, settings.get, settings.list, settings.remove}, Command());
    if (missing != 4 && (missing != 0 || !settings.directory.empty())) {
        return Error{
            Errc::malformed_input, "set either \"directory\", or all of put, get, list and remove"};
    }
    return settings;
}

Result<BackupSettings> read_backup_settings(
    const std::string& file, const std::string& directory, const std::string& otherwise)
{
    const auto path = file.empty() ? std::string(usual_backup_settings) : file;
    Result<BackupSettings> settings;
    if (!file.empty() || is_there(path)) {
        // Its commands run as root.
        const auto groups = config::read_secret_option_file(path);
        RETURN_IF_ERROR(groups);
        settings = backup_settings_in(*groups);
        if (!settings) {
            return std::move(settings).error().during(cat("could not use \"", path, "\""));
        }
    }
    auto& place = settings->directory;
    if (!directory.empty()) {
        settings = BackupSettings{
            .directory = directory, .encrypt = settings->encrypt, .decrypt = settings->decrypt};
    } else if (place.empty() && settings->put.empty()) {
        place = otherwise.empty() ? std::string(usual_backup_directory) : otherwise;
    }
    return settings;
}

} // namespace mmm::copies
