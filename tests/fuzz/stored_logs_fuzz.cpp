// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What comes back from the store of backups: the events of a binary log, and the archive's index.
#include "lib/tools/model/copies/logged_transaction.h"
#include "lib/tools/model/copies/restore_plan.h"
#include "tests/fuzz/fuzz_input.h"

namespace {

using namespace mmm::model;
using mmm::fuzz::require;

void read_events(std::string_view log)
{
    static_cast<void>(logged_before(log));
    EventGrouper grouper;
    for (std::size_t at = 0; const auto head = head_of_event(log.substr(at)); at += head->size) {
        if (head->size > log.size() - at) {
            return;
        }
        const auto relaxed = without_strict_mode(std::string(log.substr(at, head->size)));
        require(!relaxed || (relaxed->size() == head->size && !without_strict_mode(*relaxed)));
        const auto found = grouper.add(*head, log.substr(at, head->size), at);
        if (found && *found) {
            require((*found)->begin < (*found)->end && (*found)->end <= log.size());
            require(!(*found)->gtid.empty());
        }
    }
}

void read_index(std::string_view text)
{
    const auto index = ArchiveIndex::parse(text);
    if (!index) {
        return;
    }
    const auto again = ArchiveIndex::parse(index->to_text());
    require(again && *again == *index);
    for (const auto& line : lines_of(*index)) {
        require(!line.steps.empty());
        static_cast<void>(line.passes(line.steps.back().piece->after));
    }
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const auto text = mmm::fuzz::text_of({data, size});
    read_events(text);
    read_index(text);
    return 0;
}
