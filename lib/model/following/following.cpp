// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/following/following.h"

#include "lib/base/cat.h"
#include "lib/model/following/repair.h"
#include "lib/model/server/server_activity.h"

#include <algorithm>
#include <array>

namespace mmm::model {

namespace {

/// The same in both families.
constexpr int too_many_connections = 1040;

/// Access denied, without a password (1698) or from that host (1130); the password has expired
/// (1820, 1862), the account is locked (3118, 4151), TLS is demanded (3159) or fails (2026).
constexpr std::array refusals_of_a_login{1045, 1130, 1698, 1820, 1862, 2026, 3118, 3159, 4151};

} // namespace

Following judge_following(const ServerFacts& self, const LastPointed& last)
{
    const auto& link = self.link;
    if (link && !last.address.empty() && link->source_host != last.address) {
        // The agent forgets the source before it turns the receiver to the next writer.
        return last.source.empty() ? Following::lost : Following::elsewhere;
    }
    if (!link || last.source != last.writer || link->has_limit) {
        return Following::lost;
    }
    if (link->receiver != Receiver::stopped) {
        return stops_at_copy_of_feed(self) ? Following::lost : Following::as_set;
    }
    const bool failed = link->receiver_errno != 0 || link->applier_errno != 0;
    return failed || link->relay_log_lost ? Following::lost : Following::stopped_by_hand;
}

bool stops_at_copy_of_feed(const ServerFacts& self)
{
    return has_logged_next_gtid(self) && !self.fed_in.empty();
}

bool receives_silently(const ServerFacts& self)
{
    return self.link && self.link->receiver == Receiver::running && self.semi_sync.available &&
           !self.semi_sync.replica_enabled && !self.semi_sync.has_other_receivers;
}

bool finds_no_place(const ServerFacts& self)
{
    return self.link && self.link->receiver == Receiver::connecting &&
           self.link->receiver_errno == too_many_connections;
}

bool is_refused(const ServerFacts& self)
{
    return self.link && self.link->receiver == Receiver::connecting &&
           std::ranges::contains(refusals_of_a_login, self.link->receiver_errno);
}

bool may_stay_stopped(const HostFacts& writer)
{
    return !writer.facts || !nobody_acknowledges(writer.facts->semi_sync);
}

std::string lasting_applier_error(const ServerFacts& self)
{
    const auto& link = self.link;
    const bool has_failed = self.read_only && link && !link->applier_running &&
                            link->applier_errno != 0 && !stops_at_copy_of_feed(self);
    return has_failed ? cat("its replication SQL thread has stopped with error ",
                            link->applier_errno,
                            ": ",
                            link->applier_error)
                      : "";
}

} // namespace mmm::model
