// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/prepare_third_vote.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/host/reported_settings.h"
#include "lib/tools/adapters/corosync_file.h"
#include "lib/tools/adapters/mmm_config_file.h"
#include "lib/tools/model/mmm_files/reduced_description.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"
#include "lib/tools/setup/brought_files.h"
#include "lib/tools/setup/file_commands.h"
#include "lib/tools/setup/host_plan.h"
#include "lib/tools/setup/machine_look.h"

#include <cstddef>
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

/// An "include" stays as a line of its own.
model::MmmAssignments lines_of_file(std::string_view text, const std::string& path)
{
    config::MmmFileContents contents;
    config::parse_mmm_config(
        text,
        path,
        [](std::string_view name, const std::string&, int, config::MmmFileContents& into) {
            auto& line = into.assignments.emplace_back();
            line.directive = "include";
            line.value = name;
        },
        contents);
    return std::move(contents.assignments);
}

/// A node keeps the password of hacluster, with which pcs logs in to the others.
model::VoteNeeds lasting_needs(const model::ThirdVote& vote)
{
    return is_device(vote) ? model::VoteNeeds::nothing : model::VoteNeeds::all_of_a_node;
}

/// Come last, so that a run that has failed can be repeated with the same file.
void add_steps_for_secrets(
    const model::ThirdVote& vote, ThisHost& host, std::vector<MachineStep>& steps)
{
    std::vector<std::string> paths{model::description_path};
    for (std::size_t i = 0; i < paths.size(); ++i) {
        const auto path = paths[i];
        const auto text = host.read(path);
        const auto lines = lines_of_file(text.value_or(""), path);
        for (const auto& line : lines) {
            const auto* const ending = line.value.ends_with(".conf") ? "" : ".conf";
            const auto included = cat(shared_directory, "/", line.value, ending);
            if (line.directive == "include" && !contains(paths, included)) {
                paths.push_back(included);
            }
        }
        if (auto kept = model::description_for_vote(lines, lasting_needs(vote));
            text && kept != text) {
            steps.push_back(
                {cat("take the passwords that this machine does not need out of ", path),
                 replacing_file(path, "600"),
                 std::move(kept)});
        }
        if (const auto copy = cat(path, ".old"); host.exists(copy)) {
            steps.push_back({cat("remove ", copy), {"rm", "-f", copy}});
        }
    }
    // The machine may have been a database host of this cluster.
    for (const auto* name :
         {"credentials.cnf", "credentials.cnf.old", "monitor.cnf", "monitor.cnf.old"}) {
        if (const auto path = cat(shared_directory, "/", name); host.exists(path)) {
            steps.push_back({cat("remove ", path), {"rm", "-f", path}});
        }
    }
}

} // namespace

bool is_third_vote(const model::MmmConfig& config, ThisHost& host)
{
    const auto vote = model::third_vote_of(config);
    return vote && is_called(host.name(), vote->name);
}

VoteDescription description_for_third_vote(const Wanted& wanted, ThisHost& host)
{
    const auto vote = model::third_vote_of(wanted.config).value_or(model::ThirdVote{});
    const auto lines = lines_of_file(wanted.shared_text, model::description_path);
    const auto used =
        cluster::parse_corosync_file(host.read(corosync_path).value_or("")).quorum_device;
    const bool is_new_device =
        is_device(vote) && used != vote.address && !is_called(used, vote.name);
    return {
        .to_keep = model::description_for_vote(lines, lasting_needs(vote)),
        .for_setup = model::description_for_vote(
            lines, is_new_device ? model::VoteNeeds::cluster_password : lasting_needs(vote))};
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
        .text = cat(
            wish.yes ? text : "",
            vote.name,
            " is ready; when the hosts are ready too, run on one of them: mmm_config cluster\n"),
        .messages = firewall_warnings(config, host, MachineKind::third_vote)};
}

} // namespace mmm::config_tool
