// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The stamp of the records, records of events, reports of rebuilds, versions and Corosync's stalls:
// reading ends, and a renewal makes any stamp current.
#include "lib/cluster/corosync_times.h"
#include "lib/model/following/repair.h"
#include "lib/model/server/event_record.h"
#include "lib/model/server/server_version.h"
#include "lib/model/term/record_epoch.h"
#include "tests/fuzz/fuzz_input.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    using namespace mmm;
    const auto text = fuzz::text_of({data, size});
    const auto [stamp, term] = fuzz::halves(text, '\n');
    const model::RecordEpoch epoch{2004, std::string(stamp), std::string(term)};
    fuzz::require(
        model::raised(epoch, model::EpochStep::renewal, "mysql", term).is_current("mysql"));

    const auto report = model::RebuildReport::parse(text).to_text();
    fuzz::require(model::RebuildReport::parse(report).to_text() == report);

    model::EventRecord events;
    events.add_text(text);
    model::ServerVersion::parse(text);
    cluster::stalls_in(text);
    return 0;
}
