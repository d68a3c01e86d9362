// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/doubts.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/field_table.h"
#include "lib/base/text.h"
#include "lib/base/text_fields.h"

#include <algorithm>
#include <array>

namespace mmm::model {

namespace {

constexpr std::string_view login_prefix = "login:";
/// In the order of Trouble.
constexpr std::array<std::string_view, 18> trouble_words{
    "risk",
    "unreachable",
    "held",
    "no_connections",
    "few_connections",
    "slow_login",
    "blocked",
    "failing",
    "damage",
    "stall",
    "no_notes",
    "refused",
    "unserved",
    "other_server",
    "stray",
    "unfit",
    "applier_blocked",
    "remark"};

/// Older versions read every kind but "gap" as a risk.
std::string kind_of_doubt(const Doubt& doubt)
{
    if (!doubt.failed_login_to.empty()) {
        return cat(login_prefix, doubt.failed_login_to);
    }
    if (doubt.is_expiry) {
        return "expiry";
    }
    if (doubt.is_gap) {
        return "gap";
    }
    return cat(
        as_words<Trouble>(trouble_words).print(doubt.trouble),
        doubt.about.empty() ? "" : ":",
        doubt.about);
}

} // namespace

std::string encode_doubts(const std::vector<Doubt>& doubts)
{
    std::vector<std::string> parts;
    parts.reserve(doubts.size());
    for (const auto& doubt : doubts) {
        parts.push_back(cat(kind_of_doubt(doubt), "=", encode_field(doubt.text)));
    }
    return join(parts, ";");
}

std::vector<Doubt> parse_doubts(std::string_view text)
{
    std::vector<Doubt> doubts;
    for (const auto& [kind, value] : fields_in(text)) {
        const auto colon = kind.find(':');
        const std::string named(colon == std::string::npos ? "" : kind.substr(colon + 1));
        const bool is_login = kind.starts_with(login_prefix);
        doubts.push_back(
            {decode_field(value),
             kind == "gap",
             is_login ? named : "",
             kind == "expiry",
             as_words<Trouble>(trouble_words).parse(kind.substr(0, colon)).value_or(Trouble::none),
             is_login ? "" : named});
    }
    return doubts;
}

const Doubt* find_failed_login(const std::vector<Doubt>& doubts, std::string_view host)
{
    const auto found = std::ranges::find(doubts, host, &Doubt::failed_login_to);
    return host.empty() || found == doubts.end() ? nullptr : &*found;
}

std::pair<std::string, std::string> cause_and_step(const Doubt& doubt)
{
    const auto& text = doubt.text;
    for (auto at = text.find("; "); at != std::string::npos; at = text.find("; ", at + 1)) {
        const auto cause = text.substr(0, at);
        if (std::ranges::count(cause, '(') == std::ranges::count(cause, ')')) {
            return {cause, text.substr(at + 2)};
        }
    }
    return {text, ""};
}

} // namespace mmm::model
