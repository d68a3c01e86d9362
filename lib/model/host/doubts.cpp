// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/doubts.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/field_table.h"
#include "lib/base/text.h"

#include <algorithm>
#include <array>

namespace mmm::model {

namespace {

/// In the order of Trouble. A version reads a word that it does not know as a risk.
constexpr auto trouble_words = std::to_array<std::string_view>(
    {"risk",
     "gap",
     "expiry",
     "login",
     "unchecked",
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
     "remark",
     "job",
     "retry"});

} // namespace

Doubt::Doubt(Trouble kind, std::string why, NextStep step, std::string concerned, unsigned number)
    : Advice{std::move(why), std::move(step)}
    , trouble(kind)
    , about(std::move(concerned))
    , error(number)
{
}

/// "KIND:ABOUT=TEXT;LENGTH,ERROR,COMMAND", with the length of the cause. The advised command is
/// optional, and version 0.7.0 ignores it.
std::string encode_doubts(const std::vector<Doubt>& doubts)
{
    std::vector<std::string> parts;
    for (const auto& doubt : doubts) {
        const auto kind = as_words<Trouble>(trouble_words).print(doubt.trouble);
        parts.push_back(cat(
            kind, doubt.about.empty() ? "" : ":", doubt.about, "=", encode_field(doubt.text())));
        parts.push_back(cat(doubt.cause.size(), ",", doubt.error));
        if (const auto* advised = doubt.next.advised()) {
            parts.back() += cat(",", encode_field(join(advised->command, " ")));
        }
    }
    return join(parts, ";");
}

std::vector<Doubt> parse_doubts(std::string_view text)
{
    std::vector<Doubt> doubts;
    for (const auto& part : split(text, ";")) {
        if (const auto equals = part.find('='); equals != std::string::npos) {
            const auto colon = std::min(part.find(':'), equals);
            doubts.push_back(
                {as_words<Trouble>(trouble_words)
                     .parse(part.substr(0, colon))
                     .value_or(Trouble::risk),
                 decode_field(part.substr(equals + 1)),
                 {},
                 colon == equals ? "" : part.substr(colon + 1, equals - colon - 1)});
        } else if (const auto numbers = split(part, ","); numbers.size() >= 2 && !doubts.empty()) {
            auto& doubt = doubts.back();
            const auto length = parse_number<std::size_t>(numbers[0]).value_or(doubt.cause.size());
            if (length < doubt.cause.size() &&
                doubt.cause.substr(length).starts_with(before_next_step)) {
                doubt.next = NextStep::reported(
                    doubt.cause.substr(length + before_next_step.size()),
                    numbers.size() > 2 ? decode_field(numbers[2]) : "");
                doubt.cause.resize(length);
            }
            doubt.error = parse_number<unsigned>(numbers[1]).value_or(0);
        }
    }
    return doubts;
}

const Doubt* find_failed_login(const std::vector<Doubt>& doubts, std::string_view host)
{
    const auto found = std::ranges::find_if(doubts, [&](const Doubt& each) {
        return each.trouble == Trouble::login && each.about == host;
    });
    return found == doubts.end() ? nullptr : &*found;
}

Doubt unchecked(std::string_view question, const Error& error, std::string next)
{
    return {
        Trouble::unchecked,
        cat("not checked: ", question, " (", error.message, ")"),
        std::move(next),
        {},
        error.number};
}

} // namespace mmm::model
