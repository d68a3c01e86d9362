// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/term/site_terms.h"

#include "lib/model/server/outside_source.h"

#include <algorithm>

namespace mmm::model {

std::uint64_t next_site_number(const std::optional<WriterRecord>& last, const SiteTerm& in_data)
{
    if (!last) {
        return in_data.number;
    }
    return is_outside(last->writer) ? std::max(last->site, in_data.number) + 1 : last->site;
}

WriterRecord term_of_source(
    const std::string& source, const std::optional<WriterRecord>& last, std::int64_t now_ms)
{
    WriterRecord term;
    term.move = last ? last->move + 1 : 1;
    term.writer = source;
    term.former = last ? last->writer : "";
    term.opened_at_ms = now_ms;
    term.events = last ? last->events : std::nullopt;
    term.is_written_first = true;
    term.site = last ? last->site : 0;
    return term;
}

SiteChore plan_site(const SiteSituation& situation)
{
    const auto& last = situation.last;
    const auto& source = situation.source;
    if (!last || is_outside(last->writer)) {
        const bool is_news = !last || last->writer != situation.source_name;
        return is_news && !situation.has_ticket && !situation.is_open ? SiteChore::follow_source
                                                                      : SiteChore::nothing;
    }
    if (!source || !source->is_open) {
        return SiteChore::nothing;
    }
    // An old server that somebody has opened again is no reason to close.
    if (!source->term || source->term->number <= last->site || source->term->is_handover) {
        return situation.is_open ? SiteChore::warn : SiteChore::nothing;
    }
    if (situation.has_ticket) {
        return SiteChore::give_up_ticket;
    }
    return situation.is_open ? SiteChore::nothing : SiteChore::follow_source;
}

} // namespace mmm::model
