// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/report/report_filter.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/secret_settings.h"
#include "lib/tools/model/mmm_files/reduced_description.h"
#include "lib/tools/model/mmm_files/typed_value.h"

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

namespace mmm::model {

namespace {

constexpr auto not_found = std::string_view::npos;

/// Of Pacemaker's properties and attributes, and of ours.
constexpr std::string_view harmless_cib_prefixes =
    "mmm- master- fail-count- last-failure- # pcmk_ stonith- fencing- cluster- clone- promoted- "
    "dc- "
    "node-health- placement- no-quorum-";
constexpr std::string_view harmless_cib_names =
    "target-role resource-stickiness migration-threshold failure-timeout multiple-active requires "
    "provides priority last-lrm-refresh shutdown terminate standby maintenance on-fail timeout "
    "timestamp-format ip ipaddr ipport plug port nic cidr_netmask method action devices host_map "
    "masters voters durability without_replica rebuild";
constexpr std::string_view harmless_corosync_keys =
    "cluster_name cluster_uuid name transport knet_transport crypto_cipher crypto_hash "
    "crypto_model "
    "ip_version link_mode provider model host algorithm tie_breaker tls logfile syslog_facility "
    "syslog_priority logfile_priority subsys timestamp debug keyfile bindnetaddr mcastaddr token "
    "token_coefficient";
/// In the option files of /etc/mmm-ha and of clients.
constexpr std::string_view harmless_file_keys =
    "user host port socket database address version type events timeout directory program";

bool is_switch_or_small_number(std::string_view value)
{
    constexpr std::size_t most_digits = 6;
    const auto digits = std::min(value.find_first_not_of("-0123456789"), value.size());
    const auto unit = value.substr(digits);
    return value.empty() || parse_boolean(value) || value.ends_with("INFINITY") ||
           (digits <= most_digits && (unit.empty() || contains(split("s ms min m h"), unit)));
}

bool is_harmless_in_cib(std::string_view name, std::string_view value)
{
    const bool has_prefix = std::ranges::any_of(
        split(harmless_cib_prefixes), [&](const auto& prefix) { return name.starts_with(prefix); });
    return !has_secret_name(name) && (has_prefix || contains(split(harmless_cib_names), name) ||
                                      is_switch_or_small_number(value));
}

/// The place and length of an attribute's value in a tag; not_found without that attribute.
std::pair<std::size_t, std::size_t> find_attribute(std::string_view tag, std::string_view name)
{
    const auto opening = cat(" ", name, "=\"");
    const auto at = tag.find(opening);
    if (at == not_found) {
        return {not_found, 0};
    }
    const auto begin = at + opening.size();
    return {begin, std::min(tag.find('"', begin), tag.size()) - begin};
}

std::string attribute_of(std::string_view tag, std::string_view name)
{
    const auto [begin, length] = find_attribute(tag, name);
    return begin == not_found ? "" : std::string(tag.substr(begin, length));
}

std::vector<std::string> words_in_value(std::string_view value)
{
    return split(value, cat(" \t\"'=:;,@&?()", value.contains("://") ? "/" : ""));
}

/// Replacing a short text, a path, an option or an ordinary word everywhere would ruin the logs.
bool is_distinctive(std::string_view text)
{
    constexpr std::size_t shortest = 6;
    constexpr std::size_t longest_ordinary_word = 11;
    const bool is_ordinary = text.size() <= longest_ordinary_word &&
                             text.find_first_not_of("abcdefghijklmnopqrstuvwxyz_-") == not_found;
    const bool is_path_or_option = (text.starts_with('/') || text.starts_with("--")) &&
                                   !text.contains('=') && !text.contains(' ');
    return text.size() >= shortest && !is_ordinary && !is_path_or_option;
}

/// Where a line of Pacemaker's log begins to show a value that is not known to be harmless.
std::size_t start_of_cib_value(std::string_view line)
{
    if (line.contains("/cib/status") || line.contains(" id=\"status-")) {
        return not_found;
    }
    auto first = not_found;
    for (const auto* start :
         {"<parameters ",
          "<attributes ",
          "<recipient ",
          "<!--",
          " description=\"",
          "@description="}) {
        first = std::min(first, line.find(start));
    }
    for (auto at = line.find("<nvpair "); at != not_found; at = line.find("<nvpair ", at + 1)) {
        const auto tag = line.substr(at, line.find('>', at) - at);
        if (!is_harmless_in_cib(attribute_of(tag, "name"), attribute_of(tag, "value"))) {
            first = std::min(first, at + std::min(tag.find(" value="), tag.size()));
        }
    }
    // A changed value is logged with the id of its nvpair, which usually ends with the name.
    constexpr std::string_view changed = "@value=";
    if (const auto at = line.find(changed); at != not_found) {
        const auto id = line.substr(0, line.rfind("']", at));
        const bool is_known = std::ranges::any_of(split(harmless_cib_names), [&](const auto& name) {
            return id.ends_with(cat("-", name));
        });
        const bool is_ours =
            !line.contains("/resources/") && !line.contains("/alerts/") && id.contains("-mmm-");
        const bool is_switch = parse_boolean(trim(line.substr(at + changed.size()))).has_value();
        first = is_known || is_ours || is_switch ? first : std::min(first, at + changed.size());
    }
    return first;
}

} // namespace

std::string ReportFilter::filtered(std::string_view name, std::string_view value, bool is_harmless)
{
    auto& remembered = is_harmless ? published_ : withheld_;
    remembered.emplace(value);
    remembered.insert_range(words_in_value(value));
    // MySQL prints stars in place of a password.
    if (!is_harmless && has_secret_name(name) && value.find_first_not_of('*') != not_found &&
        !parse_boolean(value)) {
        certain_.emplace(value);
    }
    return std::string(is_harmless ? value : removed_secret);
}

void ReportFilter::filter_attribute(
    std::string& tag, std::string_view attribute, std::string_view name, bool is_harmless)
{
    if (const auto [begin, length] = find_attribute(tag, attribute); begin != not_found) {
        const auto value = tag.substr(begin, length);
        filtered(name, from_xml(value), is_harmless);
        tag.replace(begin, length, filtered(name, value, is_harmless));
    }
}

std::string ReportFilter::cib(std::string_view xml)
{
    std::string text;
    bool is_ours = false; // within one of our resources or alerts
    while (!xml.empty()) {
        const bool is_comment = xml.starts_with("<!--");
        const std::string_view closing = is_comment ? "-->" : ">";
        const auto found = xml.find(closing);
        const auto end = !xml.starts_with('<')
                             ? xml.find('<')
                             : (found == not_found ? found : found + closing.size());
        std::string tag(is_comment ? "" : xml.substr(0, end));
        xml.remove_prefix(std::min(end, xml.size()));
        if (tag.starts_with("<primitive ") || tag.starts_with("<alert ")) {
            is_ours = !tag.ends_with("/>") && (attribute_of(tag, "provider") == "mmm" ||
                                               attribute_of(tag, "type") == "fence_mmm_lease" ||
                                               attribute_of(tag, "path").ends_with("/mmm_alert"));
        } else if (tag == "</primitive>" || tag == "</alert>") {
            is_ours = false;
        } else if (tag.starts_with("<nvpair ")) {
            const auto name = attribute_of(tag, "name");
            const bool is_our_parameter =
                is_ours && name != "additional_parameters" && !has_secret_name(name);
            filter_attribute(
                tag,
                "value",
                name,
                is_our_parameter || is_harmless_in_cib(name, attribute_of(tag, "value")));
        } else if (tag.starts_with("<recipient ")) {
            filter_attribute(tag, "value", "", is_ours);
        }
        filter_attribute(tag, "description", "", false);
        filter_attribute(tag, "options", "", false); // a container's command line
        filter_attribute(tag, "run-command", "", false);
        filter_attribute(tag, "uname", "", true);
        filter_attribute(tag, "id", "", true);
        text += tag;
    }
    return text;
}

std::string ReportFilter::corosync_file(std::string_view text)
{
    std::string kept;
    for (const auto& whole : split(text, "\n")) {
        const auto line = trim(whole);
        const auto colon = line.find(':');
        if (line.starts_with('#')) {
            continue;
        }
        if (colon == not_found) {
            kept += line == "}" || line.ends_with('{') ? cat(whole, "\n") : "";
            continue;
        }
        const auto key = trim(line.substr(0, colon));
        const auto value = trim(line.substr(colon + 1));
        const bool is_harmless = contains(split(harmless_corosync_keys), key) ||
                                 key.ends_with("_addr") ||
                                 (!has_secret_name(key) && is_switch_or_small_number(value));
        kept +=
            cat(whole.substr(0, whole.find(':')), ": ", filtered(key, value, is_harmless), "\n");
    }
    return kept;
}

std::string ReportFilter::description(MmmAssignments lines)
{
    for (auto& line : lines) {
        // In MySQL-MMM's files a comment is part of the value.
        const bool is_shown = is_harmless(line);
        line.value =
            filtered(line.directive, is_shown ? without_comment(line.value) : line.value, is_shown);
        published_.insert(line.section_name);
    }
    return file_with(lines);
}

std::string ReportFilter::server_options(const ServerOptions& options)
{
    std::string text;
    for (const auto& [name, value] : options) {
        text += cat(name, " = ", filtered(name, value, is_harmless_setting(name, value)), "\n");
    }
    return text;
}

void ReportFilter::learn(std::string_view text)
{
    // Each value costs a pass over all logs, and no key or option file is larger.
    constexpr std::size_t most_bytes = std::size_t{64} << 10U;
    certain_.merge(secrets_in(text));
    for (const auto& whole : split(text.substr(0, most_bytes), "\r\n")) {
        const auto line = trim(whole);
        const auto end = line.find_first_of(" \t=");
        if (line.empty() || std::string_view("#;[<").contains(line.front())) {
            continue;
        }
        const auto name = line.substr(0, end);
        const auto value = end == not_found ? "" : trim(line.substr(end), " \t=\"'");
        if (value.empty()) { // a line of a key
            filtered("", line, false);
        } else if (!contains(split(harmless_file_keys), name)) {
            filtered(name, value, false);
        }
    }
}

Secrets ReportFilter::secrets() const
{
    auto secrets = certain_;
    for (const auto& text : withheld_) {
        if (is_distinctive(text) && !published_.contains(text)) {
            secrets.insert(text);
        }
    }
    return secrets;
}

std::string log_without_cib_values(std::string_view log)
{
    std::string kept;
    for (const auto& line : split(log, "\n")) {
        const auto end = start_of_cib_value(line);
        kept += cat(line.substr(0, end), end == not_found ? "" : cat(" ", removed_secret), "\n");
    }
    return kept;
}

} // namespace mmm::model
