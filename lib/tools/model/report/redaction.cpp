// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/report/redaction.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

namespace mmm::model {

namespace {

constexpr auto nowhere = std::string_view::npos;
constexpr std::string_view name_letters = "abcdefghijklmnopqrstuvwxyz0123456789_-";

/// These are no secret's name in a sentence: Corosync has a token.
constexpr std::array<std::string_view, 11> secret_name_ends{
    "password",
    "passwd",
    "passphrase",
    "secret",
    "pwd",
    "token",
    "community",
    "_auth",
    "apikey",
    "api_key",
    "api-key"};
constexpr std::array<std::string_view, 6> secret_words{
    "passw", "passphrase", "secret", "identified by", "identified with", "identified via"};

bool is_secret_name(std::string_view name)
{
    const auto lower = to_lower(name);
    return std::ranges::any_of(secret_name_ends, [&](auto end) { return lower.ends_with(end); });
}

/// Where the line may begin to tell a secret.
std::size_t secret_from(std::string_view line)
{
    const auto lower = to_lower(line);
    auto first = nowhere;
    for (const auto word : secret_words) {
        if (const auto at = lower.find(word); at != nowhere) {
            first = std::min(first, lower.find_first_not_of(name_letters, at + word.size()));
        }
    }
    for (const auto name : secret_name_ends) {
        for (auto at = lower.find(name); at != nowhere; at = lower.find(name, at + 1)) {
            const auto next = lower.find_first_not_of(' ', at + name.size());
            if (next != nowhere && std::string_view("=\"'").find(lower[next]) != nowhere) {
                first = std::min(first, at + name.size());
            }
        }
    }
    // scheme://user:password@host
    for (auto at = lower.find("://"); at != nowhere; at = lower.find("://", at + 1)) {
        const auto end = lower.find_first_of("@/ \"", at + 3);
        if (end != nowhere && lower[end] == '@') {
            first = std::min(first, at + 3);
        }
    }
    return first;
}

/// The text between the quotes of an attribute, as a part of the line.
std::optional<std::string_view> attribute_in(std::string_view line, std::string_view name)
{
    const auto opening = cat(" ", name, "=\"");
    const auto at = line.find(opening);
    const auto end = at == nowhere ? nowhere : line.find('"', at + opening.size());
    return end == nowhere ? std::nullopt
                          : std::optional(line.substr(0, end).substr(at + opening.size()));
}

bool is_one_nvpair(std::string_view line)
{
    const auto text = trim(line);
    return text.starts_with("<nvpair ") && text.find('<', 1) == nowhere;
}

void replace_all(std::string& text, std::string_view part, std::string_view by, bool only_words)
{
    const auto is_letter = [&](std::size_t at) {
        return at < text.size() && name_letters.find(to_lower(text.substr(at, 1))) != nowhere;
    };
    std::string out;
    std::size_t done = 0;
    for (auto at = text.find(part); at != nowhere; at = text.find(part, std::max(done, at + 1))) {
        if (!only_words || (!is_letter(at - 1) && !is_letter(at + part.size()))) {
            out.append(text, done, at - done).append(by);
            done = at + part.size();
        }
    }
    text = out.append(text, done);
}

/// The path and the query of a URL are often its password.
std::string without_url_paths(std::string line)
{
    for (auto at = line.find("://"); at != nowhere; at = line.find("://", at + 1)) {
        const auto end = std::min(line.find_first_of(" \t\"'<>", at), line.size());
        if (const auto path = line.find_first_of("/?", at + 3); path < end - 1) {
            line.replace(path + 1, end - path - 1, removed_secret);
        }
    }
    return line;
}

std::string line_without_secrets(std::string_view line)
{
    const auto from = secret_from(line);
    if (from == nowhere) {
        return std::string(line);
    }
    if (const auto value = is_one_nvpair(line) ? attribute_in(line, "value") : std::nullopt) {
        const auto begin = static_cast<std::size_t>(value->data() - line.data());
        return cat(line.substr(0, begin), removed_secret, line.substr(begin + value->size()));
    }
    // In a log's line a value may stand before its name.
    const auto cut = std::min(from, line.find(" value=\""));
    return cat(line.substr(0, cut), " ", removed_secret);
}

} // namespace

std::string from_xml(std::string_view value)
{
    std::string text(value);
    for (const auto& [entity, letter] :
         {std::pair{"&lt;", "<"},
          {"&gt;", ">"},
          {"&quot;", "\""},
          {"&apos;", "'"},
          {"&amp;", "&"}}) {
        replace_all(text, entity, letter, false);
    }
    return text;
}

Secrets secrets_in(std::string_view configuration)
{
    Secrets found;
    for (const auto& line : split(configuration, "\n")) {
        if (is_one_nvpair(line)) {
            if (is_secret_name(attribute_in(line, "name").value_or(""))) {
                const auto value = attribute_in(line, "value").value_or("");
                found.insert({std::string(value), from_xml(value)});
            }
            continue;
        }
        const auto text = trim(line, " \t\r#;");
        const auto name = text.substr(0, text.find_first_of(" \t="));
        if (is_secret_name(name)) {
            // With and without what may be a comment, or a part of the password.
            const auto value = trim(text.substr(name.size()), " \t=");
            found.emplace(trim(value, "\"'"));
            found.emplace(trim(value.substr(0, value.find(" #")), " \t\"'"));
        }
    }
    // MySQL prints stars in the place of one.
    std::erase_if(
        found, [](const auto& secret) { return secret.find_first_not_of('*') == nowhere; });
    return found;
}

std::string without_secrets(std::string_view text, const Secrets& known)
{
    std::string out;
    while (!text.empty()) {
        const auto end = std::min(text.find('\n'), text.size());
        out +=
            cat(without_url_paths(line_without_secrets(text.substr(0, end))), text.substr(end, 1));
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    // One may be a part of another. A very short one is a part of many words.
    constexpr std::size_t shortest_in_words = 4;
    std::vector<std::string_view> secrets(known.begin(), known.end());
    std::ranges::sort(secrets, [](auto one, auto other) { return one.size() > other.size(); });
    for (const auto secret : secrets) {
        if (!secret.empty() && out.contains(secret)) {
            replace_all(out, secret, removed_secret, secret.size() < shortest_in_words);
        }
    }
    return out;
}

std::string journal_without_server(std::string_view journal)
{
    std::string kept;
    bool is_of_server = false;
    for (const auto& line : split(journal, "\n")) {
        if (!line.starts_with(' ')) {       // further lines of an entry are indented
            const auto words = split(line); // time, host, program
            is_of_server = words.size() > 2 &&
                           (words[2].starts_with("mysqld") || words[2].starts_with("mariadbd"));
        }
        kept += is_of_server ? "" : cat(line, "\n");
    }
    return kept;
}

} // namespace mmm::model
