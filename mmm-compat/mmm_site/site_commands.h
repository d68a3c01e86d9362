// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The commands of mmm_site. Each says what it does while it works, and can be typed again after an
// interruption.
//
// booth with an arbitrator at a third site could revoke the ticket of a cut-off site (untested).
// With booth, do not use `mmm_site promote`; after the ticket has moved, run `mmm_control promote
// --accept-loss HOST` at the new site.
//
// Without mmm_config, a standby needs `pcs resource update mysql source=HOST` and `pcs constraint
// ticket add mmm-mysql Promoted mysql-clone loss-policy=demote`. If the cluster is to stay
// writable, run `crm_ticket --ticket mmm-mysql --grant --force` first.
//
// `mmm_site grants` does not drop the accounts of a removed host at the other site; the operator
// must.
#pragma once

#include "lib/base/result.h"
#include "mmm-compat/mmm_site/this_site.h"

#include <string>

namespace mmm::site {

struct SiteWish {
    bool dry_run = false;
    bool discard = false;         ///< fill: the data that the hosts have may go
    bool lock_tables = false;     ///< fill: the source may stand still during the dump
    bool close_source = false;    ///< promote
    bool accept_loss = false;     ///< promote
    std::string source_kind = {}; ///< grants: like mysql-5.6; empty: the kind of this cluster
};

/// Gives this host the source's data by a dump, and the other hosts this host's by mmm_clone.
Result<> fill(const ThisSite& site, const SiteWish& wish);

/// The cut-over: this cluster becomes the one that writes.
Result<> promote(const ThisSite& site, const SiteWish& wish);

/// The cut-over the other way, to a source that is no cluster of mmm-ha.
Result<> hand_back(const ThisSite& site, const SiteWish& wish);

/// Opens a cluster again that has written last: it has lost its ticket, or has closed for a site
/// that did not take over.
Result<> reopen(const ThisSite& site, const SiteWish& wish);

} // namespace mmm::site
