// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/checks/writer_probe.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/text.h"
#include "lib/cluster/corosync_times.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/host/doubts.h"
#include "lib/model/server/outside_source.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/look_file.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/host/reach.h"

#include <algorithm>
#include <utility>

namespace mmm::mond {

namespace {

/// Servers count abandoned logins, and then block the host.
constexpr std::chrono::seconds pause_per_late_answer{2};

constexpr std::chrono::seconds attribute_budget{2};

} // namespace

model::Checked WriterProbe::run(const ocf::Call& call)
{
    measure(call);
    view_.is_writer_shut_out = is_writer_shut_out(call);
    return {{}, misses_writer_};
}

void WriterProbe::measure(const ocf::Call& call)
{
    const auto& state = mysql::read_agent_state(settings_.resource);
    const bool was_missed = contains(split(state.missed.hosts), state.role.writer);
    if (std::exchange(writer_, state.role.writer) != state.role.writer) {
        trail_ = model::WritersTrail(uptime_ms());
        position_.reset();
        backlog_ = {};
        misses_writer_ = false;
        next_login_ = Deadline::after({});
    }
    const bool is_master = settings_.is_master(call.environment.node);
    if (writer_.empty() || writer_ == call.environment.node || model::is_outside(writer_)) {
        tell(call, "behind", model::lag_as_reported);
        if (is_master) { // it is the candidate as soon as it has handed over, and has all then
            tell_report(call, {});
        }
        return;
    }
    const auto local = local_.open(call);
    if (local && next_login_.passed()) {
        ask_writer(call);
    }
    auto facts = local ? (*local)->read_facts() : local.error();
    if (!facts) {
        return;
    }
    if (misses_writer_ != was_missed) {
        mysql::look_at_neighbours(call, settings_, *facts, true);
    }
    // With an account that the writer refuses, the server's own figure counts. That has a finding.
    const auto bounds = trail_.measure(*facts, uptime_ms());
    mysql::note_lag(settings_.resource, is_kept_out_ ? "" : writer_, bounds);
    const bool has_claimed = facts->link && facts->link->lag_seconds;
    const auto claimed = has_claimed ? *facts->link->lag_seconds : 0;
    mysql::correct_lag(settings_, *facts);
    const auto lag = facts->link ? facts->link->lag_seconds : std::nullopt;
    // Behind a slow link the server's figure jumps between the truth and 0.
    if (!has_claimed || (lag == claimed && bounds.least_ms < 1000)) {
        tell(call, "behind", model::lag_as_reported);
    } else {
        tell(call, "behind", lag ? cat(*lag) : "unknown");
    }
    if (is_master) {
        tell_backlog(call, **local, *facts);
    }
}

void WriterProbe::tell_backlog(
    const ocf::Call& call, db::Server& local, const model::ServerFacts& facts)
{
    auto report = position_ ? backlog_.look(*position_, facts, uptime_ms()) : std::nullopt;
    // While the agent has paused the workers, the server's settings are not the site's.
    if (!report || report->lasting_seconds == 0 ||
        !mysql::read_agent_state(call.environment.resource).workers.paused_setting.empty()) {
        advice_.reset();
    } else if (const auto variables = advice_ ? Error{} : local.read_applier_variables()) {
        // Once, because the list of tables is costly.
        advice_ = model::advise_slow_applier(
            facts, *variables, local.read_applier_work().value_or({}).tables_without_key);
    }
    if (report && advice_) {
        report->cause = advice_->cause;
        report->next = advice_->next.text();
    }
    tell_report(call, report.value_or(model::BacklogReport{.is_measured = false}));
}

void WriterProbe::tell_report(const ocf::Call& call, model::BacklogReport report)
{
    constexpr std::chrono::minutes notice_lasts{5};
    if (next_notice_.passed()) {
        notice_ = cluster::read_notice_time("/usr/sbin", call.deadline.within(attribute_budget))
                      .value_or(notice_);
        next_notice_ = Deadline::after(notice_lasts);
    }
    report.notice_ms = notice_.count();
    tell(call, "backlog", report.to_text());
}

void WriterProbe::ask_writer(const ocf::Call& call)
{
    const auto server =
        mysql::connect_host(settings_, writer_, call.deadline.within(settings_.check_timeout));
    const auto facts = server ? (*server)->read_facts() : server.error();
    if (facts) {
        position_ = model::WritersPosition::of(*facts);
        trail_.add(*position_, uptime_ms());
    }
    misses_writer_ = !server && server.error().code == Errc::unreachable;
    is_kept_out_ = !facts && mysql::keeps_agent_out(facts.error().code);
    late_answers_ = !server && server.error().code == Errc::timeout ? late_answers_ + 1 : 0;
    next_login_ = Deadline::after(late_answers_ * pause_per_late_answer);
}

bool WriterProbe::is_writer_shut_out(const ocf::Call& call) const
{
    if (!misses_writer_) {
        return false;
    }
    const auto doubts = cluster::PacemakerTools().read_node_attribute(
        model::attribute_name("doubts", settings_.resource),
        writer_,
        call.deadline.within(attribute_budget));
    return std::ranges::contains(
        model::parse_doubts(doubts.value_or("")),
        model::Trouble::unreachable,
        &model::Doubt::trouble);
}

/// For the displays, which ask the servers themselves.
void WriterProbe::tell(const ocf::Call& call, model::Stored what, const std::string& value)
{
    auto& told = told_[what.row];
    if (told == value) {
        return;
    }
    const auto written = cluster::PacemakerTools().set_private_attribute(
        model::attribute_name(what, settings_.resource),
        value,
        call.deadline.within(attribute_budget),
        call.environment.node);
    told = written ? value : "";
}

} // namespace mmm::mond
