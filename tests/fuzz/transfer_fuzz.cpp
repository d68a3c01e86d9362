// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the hosts of a transfer tell each other, and what a backup says of itself: a frame stays
// within its limit, and what was read prints and reads back.
#include "lib/tools/model/copies/archive_index.h"
#include "lib/tools/model/copies/copy_position.h"
#include "lib/tools/model/copies/transfer_look.h"
#include "lib/tools/model/copies/transfer_state.h"
#include "ocf-agent/transfer/frames.h"
#include "tests/fuzz/fuzz_input.h"

#include <algorithm>
#include <array>

namespace {

using namespace mmm;
using fuzz::require;

void check_frame(std::string_view bytes)
{
    transfer::Head head{};
    if (bytes.size() < head.size()) {
        return;
    }
    std::ranges::copy(std::as_bytes(std::span(bytes).first(head.size())), head.begin());
    transfer::Frame frame;
    if (transfer::prepare_frame(head, frame)) {
        require(frame.content.size() <= transfer::largest_frame);
    }
    const auto values = transfer::values_in(bytes.substr(head.size()));
    require(transfer::values_in(transfer::lines_of(values)) == values);
}

void check_position(std::string_view text)
{
    static_cast<void>(model::parse_binlog_info(text));
    static_cast<void>(model::parse_backup_info(text));
    static_cast<void>(model::parse_slave_info(text));
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const auto [kind, bytes] = fuzz::choice_of(data, size);
    constexpr std::array checks{
        check_frame,
        check_position,
        fuzz::reads_back<model::TransferState>,
        fuzz::reads_back<model::TransferLook>,
        fuzz::reads_back<model::RestoreNote>};
    checks[kind % checks.size()](fuzz::text_of(bytes));
    return 0;
}
