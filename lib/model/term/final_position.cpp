// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/term/final_position.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <utility>

namespace mmm::model {

namespace {

constexpr std::string_view no_transactions = "none";

} // namespace

std::string to_stored_text(const Transactions& transactions)
{
    return transactions.empty() ? std::string(no_transactions) : transactions.to_text();
}

Result<std::optional<Transactions>> parse_stored_transactions(std::string_view text)
{
    if (text.empty()) {
        return std::optional<Transactions>();
    }
    auto had = text == no_transactions ? Result<Transactions>() : Transactions::parse(text);
    RETURN_IF_ERROR(had);
    return std::optional(*std::move(had));
}

Result<Closing> Closing::parse(std::string_view text)
{
    const auto blank = text.find(' ');
    const auto at = parse_number<std::int64_t>(text.substr(0, blank));
    if (!at || blank == std::string_view::npos) {
        return Error{
            Errc::malformed_input,
            cat("\"", text, "\" is not a valid record of when a writer became read-only")};
    }
    const auto had = parse_stored_transactions(text.substr(blank + 1));
    RETURN_IF_ERROR(had);
    return Closing{had->value_or(Transactions()), *at};
}

std::string Closing::to_text() const
{
    return cat(at_ms, " ", to_stored_text(had));
}

} // namespace mmm::model
