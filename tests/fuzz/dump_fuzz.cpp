// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A source's dump, and a source's name, whatever their bytes: what reaches the server does not
// depend on the pieces in which the dump comes, and a name reads back as the same source.
#include "lib/model/server/outside_source.h"
#include "mmm-compat/mmm_site/dump_filter.h"
#include "tests/fuzz/fuzz_input.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    using namespace mmm;
    const auto [cut, bytes] = fuzz::choice_of(data, size);
    const std::string text(fuzz::text_of(bytes));
    site::DumpFilter whole;
    site::DumpFilter pieces;
    auto expected = whole.pass(text);
    expected += whole.finish();
    std::string passed;
    const std::size_t step = std::size_t{1} + cut;
    for (std::size_t at = 0; at < text.size(); at += step) {
        passed += pieces.pass(std::string_view(text).substr(at, step));
    }
    fuzz::require(
        passed + pieces.finish() == expected && pieces.place() == whole.place() &&
        pieces.gtids() == whole.gtids());
    if (const auto source = model::parse_outside_source(text)) {
        const auto again = model::parse_outside_source(source->name());
        fuzz::require(again && *again == *source);
    }
    return 0;
}
