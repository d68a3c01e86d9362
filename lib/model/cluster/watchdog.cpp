// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The fencing level "watchdog" is built into Pacemaker. Adding it by hand needs --force, and `pcs
// stonith level verify` wrongly complains about it.
#include "lib/model/cluster/watchdog.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <cstdint>

namespace mmm::model {

namespace {

std::int64_t whole_seconds(std::chrono::milliseconds time)
{
    return std::chrono::ceil<std::chrono::seconds>(time).count();
}

} // namespace

std::string_view watchdog_wait_name(const NameValues& properties)
{
    return properties.contains(newer_watchdog_wait_property) ? newer_watchdog_wait_property
                                                             : watchdog_wait_property;
}

bool has_sbd(const NameValues& properties)
{
    return parse_boolean(value_of(properties, "have-watchdog")).value_or(false);
}

bool fences_by_watchdog(const NameValues& properties)
{
    // "10", "10s" and "-1" are times; "0" and "0s" are none.
    const auto wait = value_of(properties, watchdog_wait_name(properties));
    return has_sbd(properties) && wait.find_first_of("123456789") != std::string::npos;
}

std::vector<std::string> watchdog_faults(const WatchdogTimes& times)
{
    if (!times.watchdog) {
        return {"the time-out of sbd is unknown; check SBD_WATCHDOG_TIMEOUT with \"pcs stonith "
                "sbd config\""};
    }
    std::vector<std::string> faults;
    const auto watchdog = whole_seconds(*times.watchdog);
    if (times.wait <= *times.watchdog) {
        faults.push_back(
            cat("the cluster would treat a lost host as fenced after ",
                whole_seconds(times.wait),
                " s, but sbd resets it only after ",
                watchdog,
                " s; write \"watchdog_timeout ",
                watchdog,
                "\" beside \"watchdog\" in cluster.conf"));
    }
    if (!times.device_sync) {
        faults.emplace_back(
            "it is unknown how long Corosync waits for a quorum device; check with "
            "\"corosync-cmapctl quorum.device\"");
    } else if (*times.device_sync >= *times.watchdog) {
        faults.push_back(
            cat("Corosync may wait ",
                whole_seconds(*times.device_sync),
                " s for the quorum device, and sbd resets a host after ",
                watchdog,
                " s; make SBD_WATCHDOG_TIMEOUT longer, or the device's sync_timeout shorter (pcs "
                "quorum device update)"));
    }
    return faults;
}

} // namespace mmm::model
