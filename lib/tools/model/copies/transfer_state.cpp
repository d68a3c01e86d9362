// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/transfer_state.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/field_table.h"
#include "lib/base/text.h"
#include "lib/tools/model/copies/work_progress.h"

#include <algorithm>
#include <array>
#include <utility>

namespace mmm::model {

namespace {

constexpr std::string_view ban_prefix = "cli-ban-mmm-clone-";

constexpr std::array<std::string_view, 7> phase_words{
    "waiting", "copying", "preparing", "replacing", "joining", "done", "failed"};

void list_transfer_fields(auto& table, auto& state)
{
    table.required_field("transfer", state.transfer);
    table.field("phase", state.phase, as_words<TransferPhase>(phase_words));
    table.field("from", state.from);
    table.field("since", state.since);
    table.field("copied", state.copied);
    table.field("expected", state.expected);
    table.field("rate", state.rate);
    table.field("address", state.address);
    table.field("port", state.port);
    table.field("fingerprint", state.fingerprint);
    table.field("message", state.message, FieldFormat{encode_field, decode_field});
    table.field_if_set("accounts", state.credentials.accounts);
    table.field_if_set("authority", state.credentials.authority);
    table.field_if_set(
        "trusted",
        state.credentials.trusted,
        FieldFormat{
            [](const std::vector<std::string>& ids) { return join(ids, ","); },
            [](std::string_view text) { return split(text, ","); }});
}

/// "12.4" of a number of tenths.
std::string tenths_text(std::uint64_t tenths)
{
    return cat(tenths / 10, ".", tenths % 10);
}

} // namespace

std::string TransferState::to_text() const
{
    FieldWriter writer;
    list_transfer_fields(writer, *this);
    return writer.line();
}

Result<TransferState> TransferState::parse(std::string_view text)
{
    TransferState state;
    FieldReader reader(text);
    list_transfer_fields(reader, state);
    if (!reader.damaged().empty()) {
        return Error{
            Errc::malformed_input,
            cat("\"",
                text,
                "\" is not a valid transfer state; check that all hosts run the same version of "
                "mmm-ha")};
    }
    return state;
}

TransferResources::TransferResources(std::string_view host)
    : look(cat("mmm-clone-", host, "-look"))
    , to(cat("mmm-clone-", host, "-to"))
    , from(cat("mmm-clone-", host, "-from"))
{
}

std::vector<std::string> transfer_resources(std::string_view host)
{
    const TransferResources all(host);
    return {all.look, all.to, all.from};
}

std::string transfer_ban(std::string_view host)
{
    return cat(ban_prefix, host);
}

std::string describe(const TransferState& state)
{
    switch (state.phase) {
    case TransferPhase::waiting:
        return cat("is about to get the data of ", state.from);
    case TransferPhase::copying:
        return cat(
            "gets the data of ",
            state.from,
            ": ",
            progress_text(state.copied, state.expected, state.rate),
            state.message.empty() ? "" : cat(" (", state.message, ")"));
    case TransferPhase::preparing:
        return cat("has copied the data of ", state.from, ", and is making the copy consistent");
    case TransferPhase::replacing:
        return cat("is replacing its own data with the data of ", state.from);
    case TransferPhase::joining:
        return cat("is starting its server with the data of ", state.from);
    case TransferPhase::done:
        return cat("was rebuilt from ", state.from);
    case TransferPhase::failed:
        return cat("did not get the data of ", state.from, ": ", state.message);
    }
    return {};
}

std::string size_text(std::uint64_t bytes)
{
    constexpr std::array<std::string_view, 5> units{"KiB", "MiB", "GiB", "TiB", "PiB"};
    constexpr std::uint64_t step = 1024;
    std::size_t unit = 0;
    std::uint64_t tenths = bytes * 10 / step;
    while (tenths >= step * 10 && unit + 1 < units.size()) {
        tenths /= step;
        ++unit;
    }
    return cat(tenths_text(tenths), " ", units.at(unit));
}

std::string duration_text(std::uint64_t seconds)
{
    constexpr std::uint64_t minute = 60;
    constexpr std::uint64_t hour = 60 * minute;
    if (seconds < 2 * minute) {
        return cat(seconds, " s");
    }
    if (seconds < 2 * hour) {
        return cat((seconds + minute / 2) / minute, " min");
    }
    return cat(seconds / hour, " h ", seconds % hour / minute, " min");
}

} // namespace mmm::model
