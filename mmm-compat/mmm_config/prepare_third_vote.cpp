// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/prepare_third_vote.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"
#include "lib/tools/setup/host_plan.h"
#include "lib/tools/setup/machine_look.h"

#include <algorithm>
#include <string>
#include <vector>

namespace mmm::config_tool {

namespace {

bool is_device(const model::ThirdVote& vote)
{
    return vote.kind == model::ThirdVote::Kind::quorum_device;
}

Result<> check_machine(const model::MmmConfig& config, const model::ThirdVote& vote, ThisHost& host)
{
    RETURN_IF_ERROR(check_own_address(host, vote.name, vote.address));
    if (!is_device(vote)) {
        return check_cluster_programs(config, host);
    }
    if (!host.exists("/usr/bin/corosync-qnetd")) {
        return Error{
            Errc::missing_software, "this machine is the quorum device; install corosync-qnetd"};
    }
    // Its hacluster has the password of that cluster.
    if (present_cluster(host) == PresentCluster::real) {
        return Error{
            Errc::bad_on_this_host,
            "this machine is a node of a cluster; a quorum device must be a machine that is not a "
            "cluster node"};
    }
    return {};
}

/// Debian's package makes the certificates and starts the service; other packages do neither.
void add_device_steps(ThisHost& host, std::vector<MachineStep>& steps)
{
    if (!host.exists("/etc/corosync/qnetd/nssdb/cert9.db")) {
        steps.push_back(
            {"make the certificates of corosync-qnetd",
             {"pcs", "qdevice", "setup", "model", "net"}});
    }
    if (!is_enabled_and_active(host, "corosync-qnetd")) {
        steps.push_back(
            {"start corosync-qnetd, now and at each boot",
             {"systemctl", "enable", "--now", "corosync-qnetd"}});
    }
}

std::vector<MachineStep>
vote_steps(const model::MmmConfig& config, const model::ThirdVote& vote, ThisHost& host)
{
    std::vector<MachineStep> steps;
    const auto present = present_cluster(host);
    if (present == PresentCluster::sample && !is_device(vote)) {
        steps.push_back({describe(LeaveSampleCluster{}), {"pcs", "cluster", "destroy"}});
    }
    if (is_device(vote)) {
        add_device_steps(host, steps);
    } else {
        add_watchdog_step(config, host, steps);
    }
    if (config.top.given("cluster_password") && present != PresentCluster::real) {
        add_pcsd_step(host, steps);
        if (!has_cluster_password(config, host)) {
            steps.push_back(
                {describe(SetClusterPassword{}),
                 {"chpasswd"},
                 cat("hacluster:", config.top.text("cluster_password"), "\n")});
        }
    }
    return steps;
}

/// A node keeps the password of hacluster, with which pcs logs in to the others.
std::string without_needless_secrets(std::string_view description, const model::ThirdVote& vote)
{
    const auto is_needless = [&](const std::string& directive) {
        return model::is_mmm_secret(directive) &&
               (is_device(vote) || directive != "cluster_password");
    };
    std::string text;
    while (!description.empty()) {
        const auto end = std::min(description.find('\n'), description.size() - 1) + 1;
        const auto line = description.substr(0, end);
        const auto words = split(line, " \t\r\n#"); // an old password may stand in a comment
        text += !words.empty() && is_needless(words.front()) ? "" : line;
        description.remove_prefix(end);
    }
    return text;
}

/// Come last, so that a run that has failed can be repeated with the same file.
void add_steps_for_secrets(
    const model::ThirdVote& vote, ThisHost& host, std::vector<MachineStep>& steps)
{
    for (const auto* path : {"/etc/mmm-ha/cluster.conf", "/etc/mmm-ha/cluster.conf.old"}) {
        const auto text = host.read(path).value_or("");
        if (auto kept = without_needless_secrets(text, vote); kept != text) {
            steps.push_back(
                {cat("take the passwords that this machine does not need out of ", path),
                 {"install", "--mode=600", "/dev/stdin", path},
                 std::move(kept)});
        }
    }
}

} // namespace

bool is_third_vote(const model::MmmConfig& config, ThisHost& host)
{
    const auto vote = model::third_vote_of(config);
    return vote && is_called(host.name(), vote->name);
}

Outcome prepare_third_vote(
    const model::MmmConfig& config, const HostWish& wish, ThisHost& host, const Confirm& confirm)
{
    const auto vote = model::third_vote_of(config).value_or(model::ThirdVote{});
    if (const auto usable = check_machine(config, vote, host); !usable) {
        return failed(usable.error());
    }
    auto steps = vote_steps(config, vote, host);
    add_steps_for_secrets(vote, host, steps);
    auto text =
        cat(vote.name, is_device(vote) ? ", the quorum device:\n" : ", which only votes:\n");
    for (const auto& step : steps) {
        text += cat("  ", step.what, "\n");
        confirm.note(step.what);
    }
    text += steps.empty() ? "  nothing to do\n" : "";
    if (wish.dry_run) {
        return {.text = text};
    }
    if (!steps.empty() && !wish.yes && !confirm(text)) {
        return {.messages = {"nothing was changed"}, .exit_status = exit_failed};
    }
    for (const auto& step : steps) {
        if (const auto done = host.run(step.argv, step.input); !done) {
            return failed(Error(done.error()).during(cat("could not ", step.what)));
        }
    }
    return {
        .text =
            cat(wish.yes ? text : "",
                vote.name,
                " is ready; once the hosts are as well, type on one of them: mmm_config cluster\n"),
        .messages = firewall_warnings(config, host, MachineKind::third_vote)};
}

} // namespace mmm::config_tool
