// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/lease_rounds.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/wait.h"
#include "lib/cluster/corosync_nodes.h"
#include "lib/cluster/corosync_times.h"
#include "lib/cluster/membership.h"
#include "lib/cluster/process_group.h"
#include "lib/model/writer/packet_loss.h"
#include "lib/node/client_hold.h"
#include "ocf-agent/mond/fenced_server.h"
#include "ocf-agent/mond/other_leases.h"
#include "ocf-agent/mond/rejoin_guard.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/memory/lease_notes.h"
#include "ocf-agent/mysql/server/server_process.h"

#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>

namespace mmm::mond {

namespace {

using model::LeaseMessage;

/// Corosync refuses messages for a moment at each change of its members.
constexpr std::chrono::milliseconds pause_while_corosync_is_busy{20};
/// A renewal goes twice around the ring, and one slow link can make that longer than the interval.
constexpr std::chrono::milliseconds longest_renewal = 5 * model::renewal_interval;
/// `mmm_config apply` changes Corosync's times while it runs.
constexpr std::chrono::seconds timing_interval{10};

class LeaseRounds {
public:
    LeaseRounds(
        const ocf::Call& call,
        const mysql::Settings& settings,
        const std::function<model::LeasePolicy()>& read_policy)
        : call_(call)
        , settings_(settings)
        , read_policy_(read_policy)
        , lease_(mysql::read_host_lease(settings.resource))
        , others_(call, settings)
        , stopper_(call, settings)
    {
        follow_policy();
        enforce(); // before the first renewal, which tells the others whether there is a lease
    }

    void go_round()
    {
        const auto next = Deadline::after(model::renewal_interval);
        follow_policy();
        has_corosync_ = connect();
        if (has_corosync_ && !talk(next)) {
            has_corosync_ = false;
            follow_policy();
            lease_.lose_contact("Corosync has ended", !policy_.has_pacemaker, uptime_ms());
            group_.reset();
            membership_.reset();
            others_.forget_times();
            is_quorate_ = false;
        }
        // A Corosync that was killed leaves its file, and the others then take this host for lost.
        if (lease_.maintenance.may_drop_lease && lease_.ended.empty() && !policy_.is_recorded &&
            (group_ || ::access(cluster::corosync_pid_file, F_OK) != 0)) {
            serve_without_lease();
        }
        if (!group_) {
            enforce();
            pause_for(next.remaining());
        }
    }

private:
    void follow_policy()
    {
        policy_ = read_policy_();
        lease_.follow(policy_, others_.members().size());
    }

    bool connect()
    {
        if (!group_) {
            auto membership = cluster::Membership::follow();
            auto group = membership ? cluster::ProcessGroup::join(
                                          model::lease_group(settings_.resource),
                                          cluster::ProcessGroup::Hears::other_processes)
                                    : membership.error();
            if (group) {
                membership_.emplace(*std::move(membership));
                group_.emplace(*std::move(group));
            }
        }
        return group_.has_value();
    }

    Result<> talk(Deadline next)
    {
        const auto renewed = renew(Deadline::after(longest_renewal));
        RETURN_IF_ERROR(renewed);
        if (!*renewed) {
            leave_if_losing_packets();
        }
        if (*renewed || enforce_at_.passed()) {
            enforce();
        }
        if (*renewed && timing_at_.passed()) {
            read_length();
        }
        const auto until = *renewed ? next : Deadline::after(pause_while_corosync_is_busy);
        while (!until.passed()) {
            group_->wait(until);
            has_heard_renewal_ = false;
            RETURN_IF_ERROR(listen());
            // After any message Corosync spins its token for dozens of rounds, so the hosts renew
            // together.
            if (has_heard_renewal_ && next.remaining() < model::renewal_interval / 2) {
                break;
            }
        }
        return {};
    }

    void leave_if_losing_packets()
    {
        const auto now_ms = uptime_ms();
        if (!lease_.is_held() || !lease_.ended.empty() || lease_.maintenance.is_on ||
            lease_.left(now_ms).count() > 0 || !loss_.needs_sample(now_ms)) {
            return;
        }
        auto counts =
            cluster::read_ping_counts("/usr/sbin", Deadline::after(2 * model::renewal_interval));
        if (!counts.empty()) {
            loss_.add(std::move(counts), now_ms);
        }
        if (loss_.is_this_hosts()) {
            lease_.end("this host loses so many packets that Corosync cannot work");
            lease_.until_ms = now_ms; // the monitor counts from this time
            enforce();
        }
    }

    void read_length()
    {
        const auto deadline = Deadline::after(std::chrono::seconds(1));
        if (const auto notice = cluster::read_notice_time("/usr/sbin", deadline)) {
            length_ = model::host_lease_for(*notice);
            timing_at_ = Deadline::after(timing_interval);
        }
    }

    /// The others hear of a lease only once the kernel has its rules, or the configuration says
    /// that this host starts no server without them. They hear of its end before those are removed.
    [[nodiscard]] LeaseMessage renewal(bool is_wanted) const
    {
        const bool is_enforced = lease_.is_held() ? lease_.is_enforced : policy_.is_recorded;
        return {
            .kind =
                lease_.is_suspended ? LeaseMessage::Kind::suspension : LeaseMessage::Kind::renewal,
            .host = call_.environment.node,
            .time_ms = is_wanted && is_enforced ? length_.count() : 0,
            .ring = lease_.ring,
            .unfenced = others_.unfenced()};
    }

    /// False if no messages pass.
    Result<bool> renew(Deadline deadline)
    {
        const auto asked_ms = uptime_ms();
        const bool is_wanted = lease_.is_wanted(policy_);
        const bool is_silent = !lease_.ended.empty() || (is_wanted && length_.count() == 0);
        const auto passes =
            group_->passes_messages(deadline, is_silent ? "?" : renewal(is_wanted).to_text());
        RETURN_IF_ERROR(passes);
        // Afterwards, so that these members are those that have passed the messages.
        RETURN_IF_ERROR(listen());
        if (!*passes || !is_quorate_ || is_silent || lease_.is_suspended || !lease_.ended.empty()) {
            return *passes;
        }
        if (is_wanted) {
            lease_.renew(asked_ms, length_);
            peers_ = others_.members();
            std::erase(peers_, group_->own_node());
        } else if (lease_.is_held()) {
            serve_without_lease();
        }
        return true;
    }

    void serve_without_lease()
    {
        log::notice(
            "the server now answers without a fencing lease, so lease fencing cannot stop it");
        give_up(false);
    }

    Result<> listen()
    {
        const auto messages = group_->receive();
        const auto changes = messages ? membership_->changes() : messages.error();
        RETURN_IF_ERROR(changes);
        for (const auto& change : *changes) {
            lease_.notice(change, others_.members().empty(), uptime_ms());
            others_.notice(change);
            is_quorate_ = change.quorate.value_or(is_quorate_);
        }
        if (!changes->empty()) {
            enforce();
        }
        for (const auto& each : *messages) {
            if (const auto message = LeaseMessage::parse(each.text)) {
                hear(*message, each.node);
                if (const auto answer = others_.hear(*message, each)) {
                    RETURN_IF_ERROR(group_->send(answer->to_text()));
                }
            }
        }
        return {};
    }

    /// Takes from a message what concerns this host's own lease.
    void hear(const LeaseMessage& message, std::uint32_t sender)
    {
        auto& maintenance = lease_.maintenance;
        has_heard_renewal_ |= message.kind == LeaseMessage::Kind::renewal;
        if (message.kind == LeaseMessage::Kind::renewal && message.time_ms.value_or(0) == 0) {
            maintenance.is_withdrawing |= maintenance.is_on;
        }
        if (message.ring == lease_.ring && message.unfenced.contains(group_->own_node())) {
            maintenance.confirmations.insert(sender);
        }
        if (message.kind == LeaseMessage::Kind::revocation && message.node == group_->own_node()) {
            is_revoked_ = true;
            lease_.end("the cluster has revoked this host's lease");
            enforce();
        }
    }

    void enforce()
    {
        enforce_at_ = Deadline::after(model::renewal_interval);
        others_.keep_fenced_out();
        if (!lease_.is_held()) {
            return;
        }
        lease_.looked_ms = others_.members().empty() ? lease_.looked_ms : uptime_ms();
        // First, so that no rules are left without a note.
        const auto noted = mysql::note_host_lease(settings_.resource, lease_);
        const auto enforced = noted ? mysql::enforce_lease(settings_, lease_) : noted;
        lease_.is_enforced = enforced.has_value();
        protect(lease_.is_overdue(uptime_ms()));
        report(enforced);
        const auto server = lease_.ended.empty() ? std::nullopt : mysql::find_server(settings_);
        if (server) {
            stop_serving(*server);
        }
        // Pacemaker's stop gives an ended lease up. Without Pacemaker the daemon does, when the
        // server is gone.
        if (lease_.ended.empty() || server) {
            unstopped_at_ = Deadline::after(model::time_for_an_action);
        } else if (unstopped_at_.passed()) {
            give_up(true);
        }
    }

    void stop_serving(pid_t server)
    {
        const auto now_ms = uptime_ms();
        ended_ms_ = ended_ms_.value_or(now_ms);
        const model::EndedLease ended{
            .since_end = std::chrono::milliseconds(now_ms - *ended_ms_),
            .is_revoked = is_revoked_,
            .has_cluster_daemons = has_corosync_ && policy_.has_pacemaker,
            .has_flush_proof_rules = is_protected_};
        if (lease_.awaits_parking && !model::may_await_parking(ended)) {
            // Noted before the shutdown begins, so that no stop parks a server that is ending.
            lease_.awaits_parking = false;
            log::failure(mysql::note_host_lease(settings_.resource, lease_));
        }
        stopper_.stop(server, lease_.awaits_parking);
    }

    /// Only while needed: a site that saves its ruleset with this table could not load it again.
    void protect(bool is_needed)
    {
        if (lease_.is_enforced && is_needed) {
            is_protected_ =
                mysql::protect_lease(settings_, lease_, !is_protected_) || is_protected_;
        } else if (is_protected_) {
            is_protected_ = !mysql::protect_lease(settings_, std::nullopt);
        }
    }

    void report(const Result<>& enforced)
    {
        if (auto trouble = enforced ? std::string() : enforced.error().message;
            trouble != trouble_) {
            std::vector<model::Doubt> doubts;
            if (!enforced) {
                doubts.emplace_back(
                    model::Trouble::risk,
                    cat("if this host is lost, its lease cannot fence it (", trouble, ")"),
                    "install nftables");
            }
            mysql::keep_doubts(settings_.resource, "kernel", doubts);
            trouble_ = std::move(trouble);
        }
        if (!lease_.ended.empty() && !std::exchange(has_told_end_, true)) {
            log::error(
                cat(lease_.ended,
                    ": the host may have been fenced, so it takes its server out of service, and "
                    "stays out of the cluster until that is done"));
            // After a revocation the others must first notice that this host has left, and fence
            // it.
            guard_rejoin(
                settings_,
                peers_,
                is_revoked_ ? 3 * length_ : std::chrono::milliseconds(),
                std::exchange(loss_, {}).is_this_hosts());
        }
        const bool has_run_out = lease_.left(uptime_ms()).count() == 0;
        if (std::exchange(had_run_out_, has_run_out) == has_run_out || !lease_.ended.empty()) {
            return;
        }
        if (has_run_out) {
            log::warning(
                "the fencing lease has run out, so clients wait until Corosync passes a renewal");
        } else {
            log::notice("the fencing lease is renewed, and clients are served again");
            mysql::wake_held_clients(settings_.port);
        }
    }

    void give_up(bool has_ended)
    {
        const auto removed = mysql::remove_lease_rules(
            settings_.port, has_ended, Deadline::after(std::chrono::seconds(2)));
        if (removed || !lease_.is_enforced) {
            protect(false);
            lease_ = {
                .ring = lease_.ring, .maintenance = {.is_withdrawing = lease_.maintenance.is_on}};
            is_revoked_ = had_run_out_ = has_told_end_ = false;
            ended_ms_.reset();
            log::failure(mysql::note_host_lease(settings_.resource, lease_));
        }
    }

    const ocf::Call& call_;
    const mysql::Settings& settings_;
    const std::function<model::LeasePolicy()>& read_policy_;
    model::LeasePolicy policy_;
    model::HostLease lease_;
    model::PacketLoss loss_;
    OtherLeases others_;
    FencedServerStopper stopper_;
    std::optional<cluster::Membership> membership_;
    std::optional<cluster::ProcessGroup> group_;
    std::vector<std::uint32_t> peers_; ///< the other members at the last renewal
    bool has_corosync_ = true;         ///< until the first attempt to connect
    bool is_quorate_ = false;
    bool has_heard_renewal_ = false;
    std::chrono::milliseconds length_{lease_.length_ms};
    Deadline timing_at_ = Deadline::after({});
    Deadline enforce_at_ = Deadline::after({});
    Deadline unstopped_at_ = Deadline::after(model::time_for_an_action);
    std::optional<std::int64_t> ended_ms_;
    bool is_revoked_ = false;
    bool is_protected_ = false;
    std::optional<std::string> trouble_;
    bool had_run_out_ = false;
    bool has_told_end_ = false;
};

} // namespace

void keep_host_lease(
    const ocf::Call& call,
    const mysql::Settings& settings,
    const std::function<model::LeasePolicy()>& read_policy,
    const std::function<bool()>& goes_on)
{
    for (LeaseRounds rounds(call, settings, read_policy); goes_on();) {
        rounds.go_round();
    }
}

} // namespace mmm::mond
