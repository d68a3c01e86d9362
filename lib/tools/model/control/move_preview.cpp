// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/control/move_preview.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/model/following/following.h"
#include "lib/tools/model/control/remembered_rules.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

namespace mmm::model {

namespace {

std::string describe(const Blocker& blocker)
{
    const auto seconds = blocker.age.count();
    const auto text = blocker.text.empty() ? std::string{} : cat(": ", blocker.text);
    const auto who = cat("session ", blocker.session, " of ", blocker.user);
    switch (blocker.kind) {
    case Blocker::Kind::statement:
        return cat(who, " has been running a statement for ", seconds, " s", text);
    case Blocker::Kind::transaction:
        return cat(who, " has had a transaction with changes open for ", seconds, " s", text);
    case Blocker::Kind::table_lock:
        return cat(who, " has held table locks for ", seconds, " s", text);
    }
    return who;
}

const HostFacts* find_writer(const MoveSituation& situation)
{
    const auto found = std::ranges::find(situation.others, situation.writer, &HostFacts::name);
    return found == situation.others.end() ? nullptr : &*found;
}

std::optional<std::int64_t> lag_of(const HostFacts& host)
{
    return host.facts && host.facts->link ? host.facts->link->lag_seconds : std::nullopt;
}

std::string steps(std::string_view host, const std::vector<Step>& list)
{
    std::string text = cat("on ", host, ":\n");
    int number = 0;
    for (const auto& step : list) {
        text += cat("  ", ++number, ". ", to_text(step), "\n");
    }
    return text;
}

std::string bullets(std::string_view heading, const std::vector<std::string>& lines)
{
    std::string text = cat(heading, "\n");
    for (const auto& line : lines) {
        text += cat("  ", line, "\n");
    }
    return lines.empty() ? std::string{} : text;
}

std::string demotion(const MovePlan& plan, const MoveSituation& situation)
{
    const auto* writer = find_writer(situation);
    return writer == nullptr || !writer->facts
               ? std::string{}
               : steps(writer->name, plan_demotion(*writer->facts, plan.host).steps);
}

std::string promotion(const MovePlan& plan, const MoveSituation& situation)
{
    const auto decision = preview_promotion(situation);
    const auto* steps_to_take = decision ? std::get_if<Plan>(&*decision) : nullptr;
    if (steps_to_take == nullptr) {
        return {};
    }
    return cat(
        steps(plan.host, steps_to_take->steps),
        bullets("because:", steps_to_take->reasons),
        bullets("accepted loss:", steps_to_take->accepted_loss),
        bullets("possible loss:", steps_to_take->possible_loss));
}

std::string clients(const MoveSituation& situation)
{
    if (!situation.blockers) {
        return {};
    }
    if (situation.blockers->empty()) {
        return cat("no client of ", situation.writer, " blocks the switchover\n");
    }
    std::vector<std::string> lines;
    for (const auto& blocker : *situation.blockers) {
        lines.push_back(describe(blocker));
    }
    return bullets(
        cat("client sessions on ",
            situation.writer,
            ", killed if they do not finish in time (statements and locks ",
            situation.grace.count(),
            " s, transactions ",
            commit_holds.back().count(),
            " ms):"),
        lines);
}

/// The new writer has to be asked, and whoever refuses the agent here refuses it then as well.
std::vector<std::string> objections_to_servers(const MoveSituation& situation)
{
    std::vector<std::string> objections;
    const auto& candidate = situation.candidate;
    if (!candidate.facts && !candidate.denied) {
        objections.push_back(
            cat("the server of ", candidate.name, " is unreachable: ", candidate.error));
    }
    if (const auto failure = candidate.facts ? lasting_applier_error(*candidate.facts) : "";
        !failure.empty()) {
        objections.push_back(cat(candidate.name, ": ", failure));
    }
    const auto note = [&objections](const HostFacts& host) {
        if (host.denied) {
            objections.push_back(
                cat("the server of ", host.name, " refuses the agent's login: ", host.error));
        }
    };
    note(candidate);
    std::ranges::for_each(situation.others, note);
    return objections;
}

/// What the candidate reports of itself.
std::vector<std::string> reports_of(const MoveSituation& situation, Trouble trouble)
{
    std::vector<std::string> reports;
    for (const auto& doubt : situation.doubts) {
        if (doubt.trouble == trouble && doubt.about.empty()) {
            reports.push_back(cat(situation.candidate.name, ": ", doubt.text()));
        }
    }
    return reports;
}

/// The longest ones only: a reply is to be read.
std::vector<std::string> objections_to_clients(const MoveSituation& situation)
{
    constexpr std::size_t most = 3;
    const auto* writer = find_writer(situation);
    if (writer != nullptr && writer->facts && nobody_acknowledges(writer->facts->semi_sync)) {
        return {
            cat(writer->facts->semi_sync.waiting,
                " commits on ",
                situation.writer,
                " wait for an acknowledgement, but no semi-sync replica is connected")};
    }
    auto blockers = situation.blockers.value_or(std::vector<Blocker>{});
    std::erase_if(blockers, [&](const Blocker& blocker) { return blocker.age <= situation.grace; });
    if (blockers.size() > most) {
        std::ranges::stable_sort(blockers, std::greater{}, &Blocker::age);
    }
    std::vector<std::string> objections;
    for (const auto& blocker : blockers) {
        if (objections.size() == most) {
            objections.push_back(
                cat("and ", blockers.size() - most, " more sessions on ", situation.writer));
            break;
        }
        objections.push_back(formatted("on {}, {}", situation.writer, describe(blocker)));
    }
    return objections;
}

} // namespace

Followers find_followers(const MoveSituation& situation)
{
    std::vector<HostSeries> hosts;
    const auto add = [&hosts](const HostFacts& host) {
        hosts.push_back(
            {host.name, host.facts ? series_of_version(host.facts->version) : std::nullopt});
    };
    add(situation.candidate);
    std::ranges::for_each(situation.others, add);
    for (const auto& name : situation.rules.hosts) {
        if (!std::ranges::contains(hosts, name, &HostSeries::name)) {
            hosts.push_back({name, {}}); // its server is down
        }
    }
    std::ranges::sort(hosts, {}, &HostSeries::name);
    return sort_followers(hosts, situation.candidate.name);
}

std::optional<std::string> reason_to_wait(const MoveSituation& situation)
{
    const auto& seen = situation.catch_up;
    const auto& facts = situation.candidate.facts;
    // Until trap_period is over such a host is ONLINE, and nobody knows how long clients would
    // wait.
    const bool is_stopped = facts && facts->link && !facts->link->running();
    if (situation.was_stopped || (!situation.catch_up_error.empty() && is_stopped)) {
        return formatted("{} is not replicating, so it cannot catch up", situation.candidate.name);
    }
    return !seen || is_near_enough_to_move(*seen)
               ? std::nullopt
               : std::optional(describe(situation.candidate.name, *seen));
}

std::optional<std::string> objection_to_versions(const MoveSituation& situation)
{
    const auto followers = find_followers(situation);
    auto replicas = followers.left_behind;
    std::erase_if(replicas, [&](const HostSeries& host) { return host.name == situation.writer; });
    if (situation.rules.durability != Durability::lossless || replicas.empty() ||
        !followers.able.empty()) {
        return std::nullopt;
    }
    return cat(
        "no host is known to be able to replicate from ",
        list_with_versions({followers.writer}),
        ", so with durability=lossless its writes might never be applied on another host; first "
        "upgrade ",
        list_with_versions(replicas));
}

void add_stored_values(
    const ClusterView& view,
    const MmmView& roles,
    const Result<UnlistedValues>& unlisted,
    MoveSituation& situation)
{
    auto inputs = foresee_inputs(view, roles, unlisted, situation.candidate, situation.others);
    if (const auto* host = roles.find_host(situation.candidate.name)) {
        situation.doubts = host->doubts;
    }
    situation.rules = std::move(inputs.rules);
    situation.rules_error = std::move(inputs.unread_memory);
    situation.candidate = std::move(inputs.self);
    for (std::size_t i = 0; i < inputs.peers.size(); ++i) {
        if (inputs.peers[i].name != situation.writer) { // the writer stays as it answers now
            situation.others[i] = std::move(inputs.peers[i]);
        }
    }
}

std::optional<Decision> preview_promotion(const MoveSituation& situation)
{
    if (!situation.candidate.facts || !situation.rules_error.empty()) {
        return std::nullopt;
    }
    auto peers = situation.others;
    for (auto& peer : peers) {
        if (peer.name == situation.writer && peer.facts) {
            peer.facts->read_only = true;
        }
    }
    return plan_promotion(situation.candidate, peers, situation.rules);
}

std::vector<std::string> find_objections(const MoveSituation& situation)
{
    auto objections = objections_to_servers(situation);
    const auto& candidate = situation.candidate;
    if (const auto lag = lag_of(candidate); lag && *lag > situation.max_backlog) {
        objections.push_back(
            cat(candidate.name,
                " is ",
                *lag,
                " s behind, more than max_backlog=",
                situation.max_backlog));
    }
    if (!situation.difference.empty()) {
        objections.push_back(
            cat(candidate.name,
                ": ",
                situation.difference,
                " (mmm_control compare ",
                candidate.name,
                ")"));
    }
    std::ranges::move(objections_to_clients(situation), std::back_inserter(objections));
    std::ranges::move(reports_of(situation, Trouble::unfit), std::back_inserter(objections));
    if (situation.is_login_refused) {
        std::ranges::copy(situation.failed_logins, std::back_inserter(objections));
    }
    if (auto objection = objection_to_versions(situation)) {
        objections.push_back(std::move(*objection));
    }
    const auto* writer = find_writer(situation);
    const auto decision = preview_promotion(situation);
    if (decision && (writer == nullptr || writer->facts)) {
        if (const auto* refusal = std::get_if<Refusal>(&*decision)) {
            objections.push_back(
                cat(candidate.name, " would refuse its promotion: ", refusal->reason));
        } else if (const auto& term = situation.rules.record; term && !term->broken_log.empty()) {
            // durability=available would open all the same, which only a failover may.
            objections.push_back(cat(candidate.name, " may lack data: ", term->broken_log));
        }
    }
    return objections;
}

std::vector<std::string> find_gaps(const MoveSituation& situation)
{
    std::vector<std::string> gaps;
    for (const auto& host : situation.others) {
        if (!host.facts && !host.denied) {
            gaps.push_back(cat("the server of ", host.name, " could not be queried: ", host.error));
        }
    }
    const auto* writer = find_writer(situation);
    if (writer != nullptr && writer->facts && !situation.blockers) {
        gaps.push_back(
            cat("the clients of ",
                situation.writer,
                " could not be checked: ",
                situation.blockers_error));
    }
    if (!situation.catch_up_error.empty()) {
        gaps.push_back(
            cat("how long ",
                situation.candidate.name,
                " needs to catch up could not be measured: ",
                situation.catch_up_error));
    }
    if (!situation.rules_error.empty()) {
        gaps.push_back(
            cat("whether ",
                situation.candidate.name,
                " would accept its promotion could not be checked: ",
                situation.rules_error));
    }
    return gaps;
}

std::string render_preview(const MovePlan& plan, const MoveSituation& situation)
{
    const auto objections = find_objections(situation);
    auto text = cat(demotion(plan, situation), promotion(plan, situation));
    if (!text.empty()) {
        text +=
            cat("then the role ",
                plan.role,
                " moves, and the other hosts replicate from ",
                plan.host,
                "\n");
    }
    if (const auto lag = lag_of(situation.candidate)) {
        text += cat(plan.host, " is ", *lag, " s behind\n");
    }
    const auto waits = reason_to_wait(situation);
    if (situation.catch_up && !waits) {
        text += cat(describe(plan.host, *situation.catch_up), "\n");
    }
    text += clients(situation);
    auto reported = reports_of(situation, Trouble::remark);
    if (!situation.is_login_refused) {
        std::ranges::copy(situation.failed_logins, std::back_inserter(reported));
    }
    text += bullets("reported:", reported);
    text += bullets("not known:", find_gaps(situation));
    const auto versions = describe_followers(find_followers(situation));
    text += bullets("versions:", versions);
    if (!objections.empty()) {
        return text + bullets("move_role would refuse, because:", objections);
    }
    if (waits) {
        return text +
               bullets("move_role would wait while writes continue, and may give up:", {*waits});
    }
    if (!situation.rules_error.empty()) {
        return text + "move_role would try the switchover, but its outcome is unknown\n";
    }
    return text + (versions.empty() && reported.empty()
                       ? "nothing prevents the switchover\n"
                       : "nothing else prevents the switchover, and move_role would perform it\n");
}

std::string objection_reply(
    const MovePlan& plan, const std::vector<std::string>& objections, bool waiting_helps)
{
    return formatted(
        "ERROR: Can't move role '{0}' to host '{1}': {2}. Nothing was changed. {3}: mmm_control "
        "move_role --now {0} {1}",
        plan.role,
        plan.host,
        join(objections, "; "),
        waiting_helps ? "Try again later, or skip these checks" : "To switch over anyway");
}

} // namespace mmm::model
