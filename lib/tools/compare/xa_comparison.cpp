// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/compare/xa_comparison.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/db/prepared_xa.h"

#include <algorithm>
#include <iterator>

namespace mmm::control {
namespace {

using Xids = std::vector<std::string>; ///< sorted

/// A transaction that is between its phases just now has ended by the next look.
constexpr int looks_at_xa = 3;
constexpr std::chrono::milliseconds between_looks_at_xa{500};

/// The xids that only one server has, before and after the host has caught up.
Result<Xids>
find_one_sided(ComparedServer& reference, ComparedServer& host, const CompareMonitor& monitor)
{
    const auto before = db::read_prepared_xa(reference.rows);
    RETURN_IF_ERROR(before);
    const auto had = db::read_prepared_xa(host.rows);
    RETURN_IF_ERROR(had);
    if (*before == *had) {
        return Xids();
    }
    RETURN_IF_ERROR(let_catch_up(reference, host, monitor));
    const auto own = db::read_prepared_xa(host.rows);
    RETURN_IF_ERROR(own);
    const auto after = db::read_prepared_xa(reference.rows);
    RETURN_IF_ERROR(after);
    Xids all;
    std::ranges::set_symmetric_difference(*before, *own, std::back_inserter(all));
    std::erase_if(all, [&](const std::string& xid) {
        return contains(*before, xid) != contains(*after, xid) ||
               contains(*had, xid) != contains(*own, xid);
    });
    return all;
}

Result<Xids>
find_lasting(ComparedServer& reference, ComparedServer& host, const CompareMonitor& monitor)
{
    auto lasting = find_one_sided(reference, host, monitor);
    for (int look = 1; lasting && !lasting->empty() && look < looks_at_xa; ++look) {
        pause_for(between_looks_at_xa);
        const auto now = find_one_sided(reference, host, monitor);
        RETURN_IF_ERROR(now);
        std::erase_if(*lasting, [&](const std::string& xid) { return !contains(*now, xid); });
    }
    return lasting;
}

} // namespace

void compare_prepared_xa(
    ComparedServer& reference, ComparedHost& host, bool is_in_doubt, const CompareMonitor& monitor)
{
    const auto object = model::prepared_xa_object();
    const auto xids = find_lasting(reference, host.server, monitor);
    if (xids && !xids->empty()) {
        host.found.differences.push_back(
            {object, cat("only one of the two servers has ", join(*xids, " "), " (XA RECOVER)")});
    } else if (xids && is_in_doubt) {
        host.found.equal.insert(object.to_text());
    } else if (is_in_doubt) {
        host.found.omissions.push_back({object, xids.error().message});
        host.found.covers_crash = false;
    }
}

} // namespace mmm::control
