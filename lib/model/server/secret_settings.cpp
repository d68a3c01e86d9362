// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/secret_settings.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/variable_table.h"

#include <algorithm>
#include <string>
#include <vector>

namespace mmm::model {

namespace {

constexpr std::string_view last_words_of_secrets =
    "password passwd pass pwd passphrase pin auth token key filekey apikey credentials community";

/// The last words of the names of choices, names and paths.
constexpr std::string_view last_words_of_harmless_settings =
    "file dir directory path log index socket datadir basedir tmpdir basename home ca capath cert "
    "crl crlpath cipher ciphersuites version format mode method engine engines level policy "
    "algorithm algorithms type isolation output verbosity filter events services switch zone host "
    "address user users db table tables plugin load add instrument enable disable encryption "
    "compression messages names";

constexpr std::string_view other_harmless_settings =
    "log_bin log_error secure_file_priv thread_handling innodb_change_buffering innodb_doublewrite "
    "myisam_recover_options myisam_recover keyring_file_data keyring_encrypted_file_data "
    "file_key_management_filename log_bin_compress language performance_schema "
    "proxy_protocol_networks ignore_db_dirs log_timestamps log_error_suppression_list "
    "lc_time_names concurrent_insert use_stat_tables";

/// These are in the table of variables, but hold SQL.
constexpr std::string_view settings_with_statements = "init_connect init_slave init_replica";

std::vector<std::string> words_of_setting(std::string_view name)
{
    auto words = split(to_lower(name), "_-.");
    if (!words.empty() && words.front() == "loose") {
        words.erase(words.begin());
    }
    return words;
}

bool is_number_or_size(std::string_view value)
{
    const auto digits = trim(value.substr(0, value.find_last_not_of("KMGTkmgt") + 1), "-");
    return !digits.empty() && !digits.contains(' ') && value.size() <= digits.size() + 1 &&
           digits.find_first_not_of("0123456789.") == std::string_view::npos;
}

bool is_known_setting(const std::vector<std::string>& words)
{
    const auto name = modern_name(join(words, "_"));
    const auto is_among = [&](std::string_view names) {
        return std::ranges::contains(split(names), name, modern_name);
    };
    if (words.empty() || is_among(settings_with_statements)) {
        return false;
    }
    return contains(split(last_words_of_harmless_settings), words.back()) ||
           name.starts_with("character_set_") || name.starts_with("collation_") ||
           is_among(other_harmless_settings) ||
           std::ranges::any_of(variable_table(), is_among, &VariableRule::names);
}

} // namespace

bool has_secret_name(std::string_view name)
{
    const auto words = words_of_setting(name);
    return !words.empty() &&
           (contains(words, "secret") || contains(split(last_words_of_secrets), words.back()));
}

bool is_harmless_setting(std::string_view name, std::string_view value)
{
    const auto words = words_of_setting(name);
    const bool names_key_file =
        join(words, "_").ends_with("ssl_key") || value.starts_with("FILE:/");
    if (value.empty() || parse_boolean(value) || names_key_file) {
        return true;
    }
    // A URL or "user:password@host" can carry a secret under any name.
    const bool may_have_login = value.contains('@') || value.contains("://");
    return !has_secret_name(name) && !may_have_login &&
           (is_number_or_size(value) || is_known_setting(words));
}

} // namespace mmm::model
