// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/waiting_settings.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/shown_value.h"

#include <algorithm>
#include <cstdint>

namespace mmm::model {

namespace {

constexpr std::string_view unknown_settings_word = "?unknown";
constexpr std::string_view unreadable_settings_word = "?unreadable";

std::uint64_t number_in(const ServerOptions& values, const std::string& name)
{
    const auto found = values.find(name);
    return found == values.end()
               ? 0
               : parse_number<std::uint64_t>(shown_value(found->second)).value_or(0);
}

/// True if the server has the size that the files ask for, rounded as a restart would round it too.
bool is_rounded_size(const SettingsSeen& seen, const std::string& name)
{
    constexpr std::uint64_t kib = 1024;
    const auto wanted = number_in(seen.in_files, name);
    const auto running = number_in(seen.variables, name);
    // Smaller numbers are mostly counts, such as thread_cache_size, which are not rounded.
    if (running < 32 * kib) {
        return false;
    }
    if (name == "innodb_buffer_pool_size") {
        // A pool with chunks is rounded up to whole chunks, and one without is rounded down.
        const auto chunks =
            number_in(seen.variables, "innodb_buffer_pool_chunk_size") *
            std::max(number_in(seen.variables, "innodb_buffer_pool_instances"), std::uint64_t{1});
        return running == (chunks == 0 ? wanted - wanted % (kib * kib)
                                       : (wanted + chunks - 1) / chunks * chunks);
    }
    const bool is_size = (name.ends_with("_size") || name.ends_with("_packet")) &&
                         !name.starts_with("performance_schema");
    for (std::uint64_t block = 128; is_size && block <= 8 * kib; block *= 2) {
        if (running == wanted - wanted % block) {
            return true;
        }
    }
    return false;
}

} // namespace

std::string digest_of(std::string_view text)
{
    std::uint32_t digest = 2166136261U; // FNV-1a
    for (const char byte : text) {
        digest = (digest ^ static_cast<unsigned char>(byte)) * 16777619U;
    }
    return cat(digest);
}

ServerOptions digests_of(const ServerOptions& options)
{
    ServerOptions digests;
    for (const auto& [name, value] : options) {
        digests[name] = digest_of(value);
    }
    return digests;
}

WaitingSettings find_waiting_settings(const SettingsSeen& seen)
{
    WaitingSettings waiting;
    for (const auto& [name, digest] : digests_of(seen.in_files)) {
        const auto before = seen.digests_at_start.find(name);
        const auto running = seen.variables.find(name);
        const bool is_as_before = before != seen.digests_at_start.end() && before->second == digest;
        const bool is_in_force =
            running != seen.variables.end() &&
            shown_value(running->second) == shown_value(seen.in_files.at(name));
        if (!is_as_before && !is_in_force && !is_rounded_size(seen, name)) {
            waiting.names.push_back(name);
        }
    }
    const auto variables = digests_of(seen.variables);
    const auto was_set_since = [&](const std::string& name) {
        return variables.contains(name) && seen.variable_digests_at_start.contains(name) &&
               variables.at(name) != seen.variable_digests_at_start.at(name);
    };
    for (const auto& option : seen.digests_at_start) {
        if (!seen.in_files.contains(option.first) && !was_set_since(option.first)) {
            waiting.names.push_back(option.first);
        }
    }
    std::ranges::sort(waiting.names);
    return waiting;
}

std::string to_text(const WaitingSettings& waiting)
{
    if (waiting.is_unreadable || waiting.is_unknown) {
        return std::string(
            waiting.is_unreadable ? unreadable_settings_word : unknown_settings_word);
    }
    return join(waiting.names, ",");
}

WaitingSettings parse_waiting_settings(std::string_view text)
{
    if (text.starts_with('?')) {
        const bool is_unreadable = text == unreadable_settings_word;
        return {.is_unknown = !is_unreadable, .is_unreadable = is_unreadable};
    }
    return {.names = split(text, ",")};
}

std::string describe(const WaitingSettings& waiting)
{
    if (waiting.is_unreadable) {
        return "the server program cannot read its option files (my.cnf)";
    }
    if (waiting.is_unknown) {
        return "the option files (my.cnf) changed after the server started, so a setting may need "
               "a restart";
    }
    return cat(
        waiting.names.size() == 1 ? "a setting waits" : "settings wait",
        " for a restart: ",
        join(waiting.names, ", "));
}

} // namespace mmm::model
