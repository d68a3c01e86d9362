// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/copy_position.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <cstdint>
#include <optional>

namespace mmm::model {

namespace {

/// The value behind NAME= in a statement, without quotation marks.
std::string_view option_of(std::string_view statement, std::string_view name)
{
    const auto found = statement.find(name);
    if (found == std::string_view::npos) {
        return {};
    }
    auto rest = trim(statement.substr(found + name.size()));
    if (!rest.starts_with('=')) {
        return {};
    }
    rest = trim(rest.substr(1));
    if (rest.starts_with('\'')) {
        rest.remove_prefix(1);
        return rest.substr(0, rest.find('\''));
    }
    return rest.substr(0, rest.find_first_of(",; \n"));
}

/// What follows a label, up to the quotation mark at its end.
std::string_view quoted_behind(std::string_view text, std::string_view label)
{
    const auto found = text.find(label);
    if (found == std::string_view::npos) {
        return {};
    }
    const auto value = text.substr(found + label.size());
    return value.substr(0, value.find('\''));
}

} // namespace

std::string CopyPosition::to_text() const
{
    return transactions.empty() ? own_log.to_text() : transactions.to_text();
}

Result<CopyPosition> parse_binlog_info(std::string_view text)
{
    const auto fields = split(text, "\t\n");
    const auto position = fields.size() < 2 ? std::nullopt : parse_number<std::uint64_t>(fields[1]);
    if (!position) {
        return Error{Errc::malformed_input, "the copy does not record its binlog position"};
    }
    CopyPosition result;
    result.own_log = {fields[0], *position};
    // MySQL writes a line for each server into its sets.
    std::string gtids;
    for (std::size_t i = 2; i < fields.size(); ++i) {
        gtids += fields[i];
    }
    auto transactions = Transactions::parse(gtids);
    RETURN_IF_ERROR(transactions);
    result.transactions = std::move(*transactions);
    return result;
}

std::string print_binlog_info(const CopyPosition& position)
{
    return cat(
        position.own_log.file,
        "\t",
        position.own_log.position,
        "\t",
        position.transactions.to_text(),
        "\n");
}

Result<CopyPosition> parse_backup_info(std::string_view text)
{
    // binlog_pos = filename 'binlog.000001', position '1338', GTID of the last change '0-1-5'
    return parse_binlog_info(
        cat(quoted_behind(text, "binlog_pos = filename '"),
            "\t",
            quoted_behind(text, "', position '"),
            "\t",
            quoted_behind(text, "GTID of the last change '")));
}

Result<LogPlace> parse_slave_info(std::string_view text)
{
    const auto file = option_of(text, "MASTER_LOG_FILE");
    if (file.empty()) {
        return LogPlace{};
    }
    const auto position = parse_number<std::uint64_t>(option_of(text, "MASTER_LOG_POS"));
    if (!position) {
        return Error{
            Errc::malformed_input,
            "the copy does not record how far it has replicated from its source"};
    }
    return LogPlace{std::string(file), *position};
}

} // namespace mmm::model
