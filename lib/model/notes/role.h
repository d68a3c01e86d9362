// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What a host knows about its own role in the cluster, kept until the next boot, and the events
// that change it. Pure.
#pragma once

#include "lib/model/server/outside_source.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace mmm::model {

struct Role {
    /// The writer as last announced by the cluster; empty if there is none.
    std::string writer;
    /// The promotion that the cluster announced last, identified by host and time. Background work
    /// that still runs for an older promotion is obsolete.
    std::string told_promotion;
    /// The promotion whose writer this host has seen writable.
    std::string settled_promotion;
    /// The writer that replication was last pointed at; empty while that is still to be done.
    std::string followed;
    /// That writer's address. Replication from any other address was not set up by the agent.
    std::string followed_address;
    /// The server that answered at that address when its data was compared with this host's.
    std::string followed_server;
    /// Why replication is kept stopped; set if this host has transactions that the writer lacks.
    std::optional<std::string> quarantine;
    /// Why replication could not be pointed at the writer; empty when it could.
    std::string why_not_following;
    /// Why this host must not acknowledge; empty when the host may.
    std::string bystander;
    /// True if the cluster has recorded the last transaction that this bystander can have
    /// acknowledged.
    bool has_told_bound = false;
    /// True while commits depend on replicas, and this host cannot write its notes.
    bool cannot_keep_notes = false;
    /// True if the agent itself has emptied the relay log, and the receiver has not connected
    /// since.
    bool has_emptied_relay_log = false;
    /// Since when the monitor has found the writer read-only without a demotion, in milliseconds of
    /// uptime; 0 if it is writable.
    std::int64_t closed_since_ms = 0;
    /// When this host was last promoted, in milliseconds of uptime; 0 if that is not known.
    std::int64_t promoted_at_ms = 0;
    /// The same of its last demotion, while XA transactions of that term may still be prepared.
    std::int64_t demoted_at_ms = 0;
    /// True if a demotion has begun and the server may still be writable: the lease continues.
    bool is_closing = false;
    /// True if the writer has become read-only to hand over to another site. It keeps its address
    /// until that site is writable.
    bool has_handed_over = false;

    /// True if the writer has switched semi-sync off because its term is marked "alone".
    bool commits_alone = false;

    /// When the connection to a lost writer broke, in milliseconds since the epoch; 0 if no writer
    /// is known to be lost. Used for the history of the next move, if this host becomes the writer.
    std::int64_t writer_lost_at_ms = 0;
    /// "HOST TEXT": what a writer reported when it became read-only. Kept here because the cluster
    /// forgets the report when that host leaves.
    std::string heard_closing;

    /// True if the cluster allows the server of this host (`self`) to be writable.
    [[nodiscard]] bool has_lease(const std::string& self) const
    {
        return writer == self || is_closing;
    }

    /// False with an external source, which would count the acknowledgement but never ask this host
    /// for its transactions.
    [[nodiscard]] bool acknowledges() const
    {
        return bystander.empty() && !has_told_bound && !cannot_keep_notes && !is_outside(writer);
    }

    /// This host's server is about to become writable.
    void opens(const std::string& self)
    {
        is_seen_open(self);
        quarantine.reset();
        commits_alone = false;
        has_handed_over = false;
        // The previous source may be the next writer, and must then be set up as the source again.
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

    /// The server has become read-only, or was never writable.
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
        if (std::ranges::contains(hosts, writer)) {
            writer.clear();
        }
    }

    /// Returns the part that survives a stop of the server. Only a comparison with the writer's
    /// data ends a quarantine. Otherwise a stale master that restarts after the writer has died
    /// would be promoted.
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
