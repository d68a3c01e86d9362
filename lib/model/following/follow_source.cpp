// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/following/follow_source.h"

#include "lib/base/cat.h"
#include "lib/model/server/version_rule.h"

namespace mmm::model {

bool is_unfilled(const ServerFacts& self)
{
    return !self.link && self.executed.of_writers().empty();
}

std::string unfilled_reason(const std::string& host, const std::string& source)
{
    return cat(host, " does not have the data of the source ", source, "; mmm_site fill");
}

std::string mismatch_with_source(const HostFacts& self, const HostFacts& source)
{
    const auto& ours = *self.facts;
    const auto& theirs = *source.facts;
    if (can_follow(series_of_version(ours.version), series_of_version(theirs.version)) ==
        CanFollow::no) {
        return cat(
            self.name,
            " (",
            ours.version,
            ") cannot replicate from the source ",
            source.name,
            " (",
            theirs.version,
            "); use the same product as the source (MySQL or MariaDB), in the same or the next "
            "major version");
    }
    if (ours.uses_gtid != theirs.uses_gtid) {
        return cat(
            "the source ",
            source.name,
            " runs ",
            theirs.uses_gtid ? "with" : "without",
            " GTID, and ",
            self.name,
            theirs.uses_gtid ? " without" : " with",
            "; write \"gtid_mode ",
            theirs.uses_gtid ? "on" : "off",
            "\" into cluster.conf, and run mmm_config host");
    }
    if (ours.identity.server_id == theirs.identity.server_id) {
        return cat(
            self.name,
            " has the server_id ",
            ours.identity.server_id,
            ", as the source ",
            source.name,
            " has; give each server of both sites a unique server_id");
    }
    return {};
}

std::string server_name(const ServerIdentity& server)
{
    return server.server_id == 0 ? std::string() : cat(server.server_id, "/", server.uuid);
}

bool has_lost_its_place(const HostFacts& self, const std::string& followed_server)
{
    const auto& link = self.facts->link;
    const auto now = link ? server_name(link->source) : "";
    return !self.facts->uses_gtid && !now.empty() && !followed_server.empty() &&
           now != followed_server;
}

std::optional<Refusal> refuse_source(const HostFacts& self, const HostFacts& source)
{
    if (is_unfilled(*self.facts)) {
        return Refusal{.reason = unfilled_reason(self.name, source.name), .quarantine = true};
    }
    auto mismatch = source.facts ? mismatch_with_source(self, source) : "";
    return mismatch.empty() ? std::nullopt : std::optional(Refusal{std::move(mismatch)});
}

} // namespace mmm::model
