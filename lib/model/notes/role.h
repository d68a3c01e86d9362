// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a host knows of its own part in the cluster until its next boot, and the events that change
// that knowledge. Pure.
#pragma once

#include "lib/model/server/outside_source.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

struct Role {
    /// The host that is the writer, as the cluster last said; empty when there is none.
    std::string writer;
    /// The promotion of which the cluster told last, by its host and the time. What is still done
    /// in the background for an older promotion comes too late.
    std::string told_promotion;
    /// The promotion whose writer this host has seen open.
    std::string settled_promotion;
    /// The writer that replication was last pointed at; empty while that is still to be done.
    std::string followed;
    /// That writer's address. A link to another address is somebody else's work.
    std::string followed_address;
    /// The server that answered at that address when its data was compared with this host's.
    std::string followed_server;
    /// Why replication is held, when this host has transactions the writer lacks.
    std::optional<std::string> quarantine;
    /// Why replication could not be pointed at the writer; empty when it could.
    std::string why_not_following;
    /// Why this host must not acknowledge; empty when the host may.
    std::string bystander;
    /// The cluster has a note of the last transaction that this bystander can have acknowledged.
    bool has_told_bound = false;
    /// The agent itself has had the relay log emptied, and the receiver has not connected since.
    bool has_emptied_relay_log = false;
    /// Since when a monitor has found the writer closed, though nobody demoted it, in milliseconds
    /// of uptime; 0: it is open.
    std::int64_t closed_since_ms = 0;
    /// A demotion has begun, and the server may still be open: the writer's lease goes on.
    bool is_closing = false;
    /// The writer has closed for another site, and keeps its address until that site is open.
    bool has_handed_over = false;

    /// The writer has switched semi-sync off, because its term says that it is alone.
    bool commits_alone = false;

    /// For the history of the next move, if this host becomes the writer. When the link to a lost
    /// writer broke, in milliseconds since the epoch; 0: no writer is known to be lost.
    std::int64_t writer_lost_at_ms = 0;
    /// "HOST TEXT" of a writer's closing: the cluster forgets it when that host leaves.
    std::string heard_closing;

    /// The server of `self`, which is this host, may be open by the cluster's will.
    [[nodiscard]] bool has_lease(const std::string& self) const
    {
        return writer == self || is_closing;
    }

    /// A source outside would count the acknowledgement, and never ask this host what it has.
    [[nodiscard]] bool acknowledges() const
    {
        return bystander.empty() && !has_told_bound && !is_outside(writer);
    }

    /// This host's server is about to open.
    void opens(const std::string& self)
    {
        is_seen_open(self);
        quarantine.reset();
        commits_alone = false;
        has_handed_over = false;
        // The host that this host followed before may be the next writer, to be followed anew.
        followed.clear();
        followed_address.clear();
        settled_promotion.clear();
    }

    void is_seen_open(const std::string& self)
    {
        writer = self;
        closed_since_ms = 0;
    }

    void begins_to_close(const std::string& self)
    {
        if (writer == self) {
            writer.clear();
            is_closing = true;
            has_handed_over = false;
        }
    }

    /// The server is closed, or was never opened.
    void is_closed()
    {
        writer.clear();
        is_closing = false;
    }

    /// Another host has become the writer, and replication is to be pointed at it.
    void hears_of(const std::string& host)
    {
        writer = host;
        writer_lost_at_ms = 0;
        heard_closing.clear();
        followed.clear();
        followed_address.clear();
    }

    /// The cluster has demoted or stopped these hosts.
    void hears_of_end(const std::vector<std::string>& hosts)
    {
        if (std::ranges::find(hosts, writer) != hosts.end()) {
            writer.clear();
        }
    }

    /// What outlasts a server. Only a look at the writer's data ends a quarantine: otherwise a
    /// stale master that is restarted after the writer has died would be promoted.
    [[nodiscard]] Role without_server() const
    {
        Role left;
        left.told_promotion = told_promotion;
        left.quarantine = quarantine;
        return left;
    }

    bool operator==(const Role&) const = default;
};

} // namespace mmm::model
