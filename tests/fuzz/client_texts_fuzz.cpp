// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Statements and names of applications, as they come in errors, logs and dumps: reading ends, what
// is shown is printable, and Pacemaker gets only ASCII.
#include "lib/base/encoded_field.h"
#include "lib/base/foreign_text.h"
#include "lib/base/json.h"
#include "lib/base/text.h"
#include "lib/model/log/own_writes.h"
#include "lib/model/server/error_log.h"
#include "lib/model/server/privileges.h"
#include "lib/model/server/server_text.h"
#include "lib/tools/model/copies/data_files.h"
#include "mmm-compat/mmm_site/fill_statements.h"
#include "tests/fuzz/fuzz_input.h"

#include <algorithm>
#include <array>

namespace {

using namespace mmm;
using fuzz::require;

void require_printable(const std::string& text)
{
    require(printable(text) == text);
    require(std::ranges::none_of(text, [](unsigned char byte) { return byte < ' '; }));
}

void check_name(std::string_view text)
{
    require_printable(printable(text));
    require_printable(json_text(text));
    require_printable(std::string(whole_characters(printable(text), text.size() / 2)));
    const auto stored = encode_for_pacemaker(encode_field(text));
    require(std::ranges::all_of(stored, [](char byte) { return byte >= ' ' && byte <= '~'; }));
    require(decode_field(stored) == text);
    require(decode_field(decode_from_pacemaker(stored)) == text);
    require(encode_for_pacemaker(decode_from_pacemaker(text)) == encode_for_pacemaker(text));
}

void check_statement(std::string_view text)
{
    const auto shown = model::statement_without_values(text);
    require_printable(shown);
    require(shown.find_first_of("'\"") == std::string::npos);
    require_printable(model::error_without_values(1062, text));
    model::privileges_in_grant(text);
}

/// Each line is an event: its type, a tab, and its text.
void check_own_writes(std::string_view text)
{
    for (const auto system :
         {model::SystemTables::matter, model::SystemTables::are_its_own_affair}) {
        model::OwnWriteScan scan({1, ""}, {}, system);
        for (const auto& line : split(text, "\n")) {
            const auto [type, info] = fuzz::halves(line, '\t');
            scan.add({{}, std::string(type), 1, 0, std::string(info)});
        }
        require(model::to_text(scan.found()).empty() == scan.found().empty());
    }
}

void check_error_log(std::string_view text)
{
    const auto [first, second] = fuzz::halves(text, '\0');
    model::damage_in_log(second, model::damage_in_log(first, {}));
}

void check_copy(std::string_view text)
{
    model::tables_replaced_during_copy(text);
    model::is_table_file(text);
    model::tables_text({std::string(text)});
    require(site::without_final_semicolons(std::string(text)).size() == text.size());
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const auto [kind, bytes] = fuzz::choice_of(data, size);
    constexpr std::array checks{
        check_name, check_statement, check_own_writes, check_error_log, check_copy};
    checks.at(kind % checks.size())(fuzz::text_of(bytes));
    return 0;
}
