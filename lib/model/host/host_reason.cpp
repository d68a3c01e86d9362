// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/host_reason.h"

#include "lib/base/cat.h"

namespace mmm::model {

namespace {

constexpr std::string_view access_prefix = "waits for access to its server: ";
constexpr std::string_view frozen_text = "its state is frozen: nobody reaches ping_ips";
constexpr std::string_view other_master_text = "waits for the other master";
constexpr std::string_view recovery_prefix = "waits for ";
constexpr std::string_view doubt_prefix = "waits for a comparison to find its data equal: ";
constexpr std::string_view flapping_prefix = "flapping: ";
constexpr std::string_view applier_prefix = "applier error ";
constexpr std::string_view stuck_prefix = "clients' commits wait, ";

HostReason parse_recovery(std::string_view text)
{
    if (text.starts_with(flapping_prefix)) {
        return HostReason::flapping;
    }
    if (text.starts_with(doubt_prefix)) {
        return HostReason::data_in_doubt;
    }
    return text.starts_with(recovery_prefix) ? HostReason::recovery : HostReason::quarantine;
}

} // namespace

std::string reason_text(HostReason reason, std::string_view detail)
{
    switch (reason) {
    case HostReason::none:
        break;
    case HostReason::kept_out:
        return cat(access_prefix, detail);
    case HostReason::frozen:
        return detail.empty() ? std::string(frozen_text) : cat(frozen_text, "; ", detail);
    case HostReason::other_master:
        return std::string(other_master_text);
    case HostReason::recovery:
        return cat(recovery_prefix, detail);
    case HostReason::flapping:
        return cat(flapping_prefix, detail);
    case HostReason::data_in_doubt:
        return cat(doubt_prefix, detail);
    case HostReason::failed_applier:
        return cat(applier_prefix, detail);
    case HostReason::stuck_commits:
        return cat(stuck_prefix, detail);
    case HostReason::quarantine:
    case HostReason::other:
        return std::string(detail);
    }
    return {};
}

HostReason parse_reason(HostState state, std::string_view text)
{
    const bool waits = state == HostState::awaiting_recovery;
    if (text.empty()) {
        return HostReason::none;
    }
    if (text.starts_with(access_prefix)) {
        return HostReason::kept_out;
    }
    if (text.starts_with(frozen_text)) { // a quarantine lasts all the same
        return waits && text != frozen_text ? HostReason::quarantine : HostReason::frozen;
    }
    if (text == other_master_text) {
        return HostReason::other_master;
    }
    if (text.starts_with(stuck_prefix)) {
        return HostReason::stuck_commits;
    }
    if (state == HostState::replication_fail && text.starts_with(applier_prefix)) {
        return HostReason::failed_applier;
    }
    return waits ? parse_recovery(text) : HostReason::other;
}

} // namespace mmm::model
