// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/transfer_look.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/text.h"
#include "lib/base/text_fields.h"

namespace mmm::model {

namespace {

std::uint64_t bytes_in(const Fields& fields, std::string_view name)
{
    return parse_number<std::uint64_t>(field(fields, name)).value_or(0);
}

} // namespace

std::string TransferLook::to_text() const
{
    return cat(
        "transfer=",
        transfer,
        ";series=",
        series,
        ";way=",
        way,
        ";way_reason=",
        encode_field(way_reason),
        ";holds_server=",
        holds_server ? 1 : 0,
        ";data=",
        data,
        ";present=",
        present,
        ";free=",
        free,
        ";version=",
        encode_field(version),
        ";holds_commits=",
        holds_commits ? 1 : 0,
        ";lags=",
        lags ? 1 : 0,
        ";lossless=",
        is_lossless ? 1 : 0,
        has_foreign_data ? ";foreign=1" : "",
        kept_from.empty() ? "" : cat(";kept_from=", kept_from, ";kept_for=", kept_for));
}

Result<TransferLook> TransferLook::parse(std::string_view text)
{
    const auto fields = fields_in(text);
    if (field(fields, "transfer").empty()) {
        return Error{
            Errc::malformed_input,
            cat("\"",
                text,
                "\" is not a valid report from a host about a data transfer, and is ignored; check "
                "that all hosts run the same version of mmm-ha")};
    }
    return TransferLook{
        .transfer = field(fields, "transfer"),
        .series = field(fields, "series"),
        .way = field(fields, "way"),
        .way_reason = decode_field(field(fields, "way_reason")),
        .holds_server = field(fields, "holds_server") == "1",
        .data = bytes_in(fields, "data"),
        .present = bytes_in(fields, "present"),
        .free = bytes_in(fields, "free"),
        .version = decode_field(field(fields, "version")),
        .holds_commits = field(fields, "holds_commits") == "1",
        .lags = field(fields, "lags") == "1",
        .is_lossless = field(fields, "lossless") == "1",
        .kept_from = field(fields, "kept_from"),
        .kept_for = parse_number<std::int64_t>(field(fields, "kept_for")).value_or(0),
        .has_foreign_data = field(fields, "foreign") == "1"};
}

std::uint64_t room_for_copy(std::uint64_t bytes)
{
    constexpr std::uint64_t at_least = 64U << 20U;
    constexpr std::uint64_t share = 20;
    return bytes + bytes / share + at_least;
}

} // namespace mmm::model
