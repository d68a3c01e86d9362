// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/host_reason.h"

#include "lib/base/cat.h"
#include "lib/base/field_table.h"
#include "lib/base/text.h"

#include <array>

namespace mmm::model {

namespace {

/// In the order of HostReason.
constexpr auto reason_codes = std::to_array<std::string_view>(
    {"none",
     "kept_out",
     "frozen",
     "other_master",
     "recovery",
     "flapping",
     "quarantine",
     "data_in_doubt",
     "stuck_commits",
     "failed_applier",
     "other"});

/// How the text of each reason begins, in the order of HostReason.
constexpr auto reason_beginnings = std::to_array<std::string_view>(
    {"",
     "waits for access to its server: ",
     "its state is frozen: nobody reaches ping_ips",
     "waits for the other master",
     "waits for ",
     "flapping: ",
     "",
     "waits for a comparison to find its data equal: ",
     "clients' commits wait, ",
     "applier error ",
     ""});

} // namespace

std::string Reason::code() const
{
    // The text tells these two apart. Each new code is a write to the cluster.
    const auto told = kind == HostReason::none ? HostReason::other : kind;
    return cat(as_words<HostReason>(reason_codes).print(told), error == 0 ? "" : cat(" ", error));
}

Reason make_reason(HostReason kind, std::string_view detail, unsigned error)
{
    const auto* const between = kind == HostReason::frozen && !detail.empty() ? "; " : "";
    const auto text = cat(reason_beginnings.at(static_cast<std::size_t>(kind)), between, detail);
    return {text.empty() ? HostReason::none : kind, text, error};
}

Reason parse_reason(std::string_view code, std::string_view text)
{
    if (text.empty()) {
        return {};
    }
    auto words = split(code);
    words.resize(2);
    return {
        as_words<HostReason>(reason_codes).parse(words[0]).value_or(HostReason::other),
        std::string(text),
        parse_number<unsigned>(words[1]).value_or(0)};
}

} // namespace mmm::model
