// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The part of the lease that the kernel enforces: a host's server and floating addresses answer
// only while mmm_mond renews it. The other hosts hear each renewal, so they know when the lease of
// a lost host has run out (lib/model/safety.md). Pure.
#pragma once

#include "lib/model/term/writer_record.h"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::model {

constexpr std::chrono::milliseconds renewal_interval{250};

/// How long Pacemaker may need to order a stop or a start after a change of the members. It may
/// wait 20 s (dc-deadtime) before it elects a coordinator.
constexpr std::chrono::seconds time_for_an_action{30};

/// No renewal passes while Corosync waits for another host, for `notice`. The lease outlasts that.
constexpr std::chrono::milliseconds host_lease_for(std::chrono::milliseconds notice)
{
    return notice + 2 * renewal_interval;
}

/// What Corosync reports to this node. The lists have its node ids; a node that has been in another
/// partition meanwhile has both left and joined.
struct MembershipChange {
    std::uint64_t ring = 0;
    std::vector<std::uint32_t> members;
    std::vector<std::uint32_t> joined = {};
    std::vector<std::uint32_t> left = {};
    std::optional<bool> quorate = std::nullopt; ///< reported apart from the lists
};

/// What the configuration and Pacemaker's state mean for this host's lease. It is aligned so that
/// two processes can share it in an atomic variable.
struct alignas(std::uint64_t) LeasePolicy {
    bool has_device = false;
    bool is_in_maintenance = false; ///< or the server is unmanaged
    /// The configuration tells the other hosts that this one never serves without a lease.
    bool is_recorded = false;
    bool has_pacemaker = true;
    std::uint16_t nodes = 0;
};

/// In maintenance nobody would restart a stopped server, so a lease is suspended instead of ended.
/// An operator may also stop the cluster's daemons then, and the server must continue to answer.
struct MaintenanceState {
    bool is_on = false;
    /// The host gives its lease up, because the daemons of some node have stopped.
    bool is_withdrawing = false;
    /// Contact ended because daemons were stopped cleanly, so no host will fence this one.
    bool may_drop_lease = false;
    /// The nodes that have confirmed, in the present ring, that nobody has fenced this host.
    std::set<std::uint32_t> confirmations = {};
};

/// Times are milliseconds of the host's uptime.
struct HostLease {
    std::int64_t until_ms = 0;  ///< 0 if the host has no lease, and its server answers without one
    std::int64_t looked_ms = 0; ///< mmm_mond's last try; 0 after it was restarted for a neglect
    std::uint64_t ring = 0;     ///< Corosync's membership at that time
    std::int64_t length_ms = 0; ///< of the last renewal
    /// Why the others may have fenced this host. The lease is then never renewed.
    std::string ended = {};
    bool is_enforced = false; ///< the kernel has accepted the rules
    /// The host lost contact in maintenance. It renews nothing until a majority has confirmed that
    /// it was not fenced.
    bool is_suspended = false;
    MaintenanceState maintenance = {};
    /// The lease has ended, and the daemon leaves the server running for Pacemaker's stop to park.
    bool awaits_parking = false;

    [[nodiscard]] bool is_held() const { return until_ms != 0; }

    [[nodiscard]] std::chrono::milliseconds left(std::int64_t now_ms) const;

    /// All members have passed on a renewal that was sent at `asked_ms`.
    void renew(std::int64_t asked_ms, std::chrono::milliseconds length);

    /// `is_first`: the first report to a new process, which has missed earlier changes.
    void notice(const MembershipChange& change, bool is_first, std::int64_t now_ms);

    /// Applies the policy, and resumes a suspended lease if enough nodes have confirmed it.
    void follow(const LeasePolicy& policy, std::size_t members);

    /// False if the host should serve without a lease.
    [[nodiscard]] bool is_wanted(const LeasePolicy& policy) const;

    /// Ends the lease, or suspends it in maintenance. `is_clean_stop`: nothing else suggests a
    /// failure. Without a preceding stall of the ring, the daemons were then stopped on purpose.
    void lose_contact(std::string_view why, bool is_clean_stop, std::int64_t now_ms);

    void end(std::string_view why);

    /// True if renewals have been missed, so that the lease may run out or has done so.
    [[nodiscard]] bool is_overdue(std::int64_t now_ms) const;

    /// True if the lease has run out because the renewing process hangs.
    [[nodiscard]] bool is_neglected(std::int64_t now_ms) const;
};

/// The server of a host whose lease has ended for good.
struct FencedServer {
    /// Counts from the end of the lease, or from when the server began to listen after that.
    std::chrono::milliseconds since_end{};
    /// True until the daemon or a demotion has made the writer read-only.
    bool may_be_writable = false;
    /// A server that does not listen yet serves nobody, and may ignore SIGTERM.
    bool has_started = true;
    bool has_tcp_sockets = true;
    bool awaits_parking = false;
};

enum class FencedServerStep { wait, shut_down, kill };

/// A fenced server must stop serving even without its firewall rules and without Pacemaker. It is
/// never shut down while writable, because MySQL would then confirm the commits that wait.
FencedServerStep next_step_for(const FencedServer& server);

/// The situation of a host whose lease has ended, before Pacemaker has stopped its resources.
struct EndedLease {
    std::chrono::milliseconds since_end{};
    /// The cluster has fenced a member, because of a failure or on an operator's order.
    bool is_revoked = false;
    bool has_cluster_daemons = true;
    bool has_flush_proof_rules = true;
};

/// After a network fault the server may keep running, but only while no client can reach it and
/// Pacemaker's stop can be expected.
bool may_await_parking(const EndedLease& lease);

/// A parked server is shut down if no start can be expected. `quorate_for` is how long the host has
/// had quorum again.
bool stays_parked(bool has_pacemaker, std::chrono::milliseconds quorate_for);

/// What a host that may have been fenced finds when it probes a former member.
enum class PeerState {
    unreachable,
    lossy, ///< some probes get an answer, and some do not
    reachable,
    serving ///< its server answers, or its mmm_mond keeps this host out, which it does only with
            ///< quorum
};

enum class RejoinStep {
    stay_away,
    allow, ///< let Corosync try, and continue to probe
    finish
};

/// A node that reaches only some members makes Corosync form its ring again and again, which stops
/// all renewals, and so does one that loses packets. It stays away only on evidence, because the
/// others may need its vote.
RejoinStep next_rejoin_step(const std::vector<PeerState>& peers);

/// What a host knows of the other hosts' leases.
class HeardLeases {
public:
    /// A `length` of zero says that the node is about to serve without a lease.
    void hear(std::uint32_t node, std::chrono::milliseconds length, std::int64_t at_ms);

    void notice(const MembershipChange& change, std::int64_t now_ms);

    /// How long a lost node may still answer. Nothing unless it had a lease when it was lost.
    [[nodiscard]] std::optional<std::chrono::milliseconds>
    left_of(std::uint32_t node, std::int64_t now_ms) const;

    /// True if the node's last message said that it serves without a lease.
    [[nodiscard]] bool has_withdrawn(std::uint32_t node) const { return withdrawn_.contains(node); }

private:
    std::map<std::uint32_t, std::int64_t> until_ms_;
    std::set<std::uint32_t> withdrawn_;
};

/// A host that this one has stopped replicating with.
struct FencedHost {
    std::uint32_t node = 0;
    /// No packets pass between the two servers. Empty once the host is a member again.
    std::string address;
    /// name_of_term() of the last term. While that is the last one, nobody follows this host.
    std::string term;

    bool operator==(const FencedHost&) const = default;
};

using FencedHosts = std::map<std::string, FencedHost>;

/// Numbers alone begin anew after a restore.
std::string name_of_term(const std::optional<WriterRecord>& term);

/// Between the hosts' daemons, and from and to the fence agent.
struct LeaseMessage {
    enum class Kind {
        renewal,    ///< of the sender's own lease, for `time_ms`
        question,   ///< how long does the lease of `host` last?
        order,      ///< stop replicating with `host`
        answer,     ///< to one of the last two, from `host`
        revocation, ///< `host` must end its lease and leave the cluster
        suspension  ///< takes the place of a renewal while the sender's lease is suspended
    };

    Kind kind = Kind::renewal;
    std::string host;
    /// In an answer: what is left of the lease; nothing if the sender knows of none.
    std::optional<std::int64_t> time_ms = std::nullopt;
    std::uint32_t node = 0;   ///< of the host that is to be fenced
    std::string request = {}; ///< an answer repeats it
    std::string term = {};
    std::string refusal = {};
    std::uint64_t ring = 0; ///< the sender's membership, in a renewal and a suspension
    /// In the same two: the nodes whose lease the sender has heard, with no order for them since.
    std::set<std::uint32_t> unfenced = {};

    [[nodiscard]] std::string to_text() const;

    /// Nothing for a kind that a later version has added.
    static std::optional<LeaseMessage> parse(std::string_view text);

    bool operator==(const LeaseMessage&) const = default;
};

/// The name of the process group in which they are sent.
std::string lease_group(std::string_view resource);

} // namespace mmm::model
