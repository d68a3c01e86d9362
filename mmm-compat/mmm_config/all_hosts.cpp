// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/all_hosts.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/model/host/reported_settings.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"
#include "lib/tools/setup/brought_files.h"
#include "lib/tools/setup/machine_look.h"
#include "mmm-compat/mmm_config/apply_lock.h"
#include "mmm-compat/mmm_config/file_delivery.h"
#include "mmm-compat/mmm_config/make_cluster.h"
#include "mmm-compat/mmm_config/port_trial.h"
#include "mmm-compat/mmm_config/prepare_third_vote.h"
#include "mmm-compat/mmm_config/writers_options.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace mmm::config_tool {

namespace {

/// A replica logs in to the writer, and an empty host to those with data, so these come first. Only
/// before a take-over the replicas come before their primary, which may have to restart.
enum class Turn : std::uint8_t { writer, replica, primary, empty };

struct Machine {
    std::string name;
    HostFiles files = {};
    FilePlan file_plan = {};
    Turn turn = Turn::replica;
    bool is_new = false;                  ///< joins a running cluster
    bool has_steps = false;               ///< of "mmm_config host"
    bool is_stopped = false;              ///< a member whose server does not run
    std::vector<std::string> extras = {}; ///< that it gets
};

class AllHosts {
public:
    AllHosts(const Wanted& wanted, const Apply& command, const Surroundings& around)
        : wanted_(wanted)
        , command_(command)
        , around_(around)
        , shell_(wanted.config, around.host)
        , self_(own_name(wanted.config, around.host))
        , own_(look_at_files(wanted.config, around.host))
        , for_vote_(description_for_third_vote(wanted, around.host))
    {
    }

    /// False at a site that goes host by host: its cluster runs, and ssh has never worked.
    bool ask_hosts()
    {
        const auto status = present_cluster(around_.host) == PresentCluster::real
                                ? around_.cluster.read_status().value_or({})
                                : model::ClusterStatus();
        has_cluster_ = !status.nodes.empty();
        std::vector<std::string> names;
        std::ranges::transform(
            wanted_.config.hosts, std::back_inserter(names), &model::MmmValues::name);
        if (const auto vote = model::third_vote_of(wanted_.config)) {
            names.push_back(vote->name);
        }
        std::erase(names, self_);
        bool has_ssh = own_.brought.number > 0 || !has_cluster_;
        for (const auto& name : names) {
            const auto& report =
                reports_.emplace(name, ask_for_report(wanted_, name, {}, shell_)).first->second;
            if (report || report.error().code != Errc::unreachable) {
                has_ssh = true;
                continue;
            }
            // A machine that answers with another key, or refuses the login, is not down.
            const auto* node = status.find_node(name);
            const bool may_lack =
                is_vote(name) ? has_cluster_
                              : node != nullptr && !node->online && is_machine_down(report.error());
            if (!may_lack) {
                ssh_failures_.push_back(
                    formatted("cannot reach {}: {}", name, report.error().message));
                ssh_advice_ = advice_for_ssh(report.error());
            }
        }
        return has_ssh;
    }

    [[nodiscard]] const std::vector<std::string>& ssh_failures() const { return ssh_failures_; }

    WorkLeft plan()
    {
        add_reports(report_of_this_host(wanted_, around_.host, around_.preflight), reports_);
        plan_hosts();
        if (!plan_.has_database || std::ranges::any_of(machines_, &Machine::is_new)) {
            add_new(obstacles_, find_closed_ports(wanted_, reports_, shell_));
        }
        add_new(obstacles_, find_missing_paths(plan_, reports_, shell_));
        const auto of_hosts = changes_;
        plan_cluster();
        return {plan_, text_, changes_, of_hosts, obstacles_, warnings_};
    }

    Outcome run(const Confirm& confirm)
    {
        if (!ssh_failures_.empty()) {
            auto lines = ssh_failures_;
            lines.push_back(formatted("next: {}; then run this command again", ssh_advice_));
            lines.emplace_back(
                has_cluster_ ? "without ssh, copy cluster.conf to each host, run \"mmm_config "
                               "host\" there, and add --this-host here"
                             : "without ssh, copy cluster.conf to each host, run \"mmm_config "
                               "host\" there, and then \"mmm_config cluster\" here");
            return refuse(lines);
        }
        ApplyLock lock(shell_, self_, keeper_of_lock());
        if (const auto taken = command_.dry_run ? Result<>() : lock.take(); !taken) {
            return refuse({taken.error().message});
        }
        plan();
        add_new(obstacles_, plan_.is_take_over ? plan_.before_apply : split(""));
        if (!obstacles_.empty()) {
            return refuse(obstacles_);
        }
        std::ranges::for_each(changes_, confirm.note);
        if (command_.dry_run) {
            return {.text = text_, .messages = warnings_};
        }
        // The operator must see the warnings before the question, and not again after the work.
        std::string shown = text_;
        for (const auto& warning : has_work_ ? std::exchange(warnings_, {}) : split("")) {
            shown += cat(warning, "\n");
        }
        if (has_work_ && !command_.yes && !confirm(shown)) {
            return {.messages = {"nothing was changed"}, .exit_status = exit_failed};
        }
        if (has_work_ && command_.yes) {
            around_.host.tell(cat("the plan:\n", trim(shown)));
        }
        auto outcome = carry_out();
        add_new(outcome.messages, warnings_);
        return outcome;
    }

private:
    [[nodiscard]] Outcome refuse(std::vector<std::string> reasons) const
    {
        reasons.emplace_back("nothing was changed");
        return {.text = text_, .messages = std::move(reasons), .exit_status = exit_failed};
    }

    /// The first host by name that is up, which is the same for an "apply" on any host.
    [[nodiscard]] std::string keeper_of_lock() const
    {
        const auto other = std::ranges::find_if(
            reports_, [&](const auto& each) { return each.second && !is_vote(each.first); });
        return other == reports_.end() ? self_ : std::min(self_, other->first);
    }

    void plan_hosts()
    {
        plan_ = plan_all(wanted_.config, reports_);
        obstacles_ = plan_.obstacles;
        for (const auto& line : plan_.warnings) {
            warnings_.push_back(cat("warning: ", line));
        }
        for (const auto& [name, report] : reports_) {
            if (report) {
                add_machine(name, *report);
            } else if (report.error().code == Errc::unreachable) {
                left_out_.push_back(name);
                warnings_.push_back(formatted(
                    "warning: {} is down ({}). Run \"mmm_config apply\" again when it is back",
                    name,
                    report.error().message));
            } else {
                add_new(
                    obstacles_,
                    {formatted("could not inspect {}: {}", name, report.error().message)});
            }
        }
        std::ranges::stable_sort(machines_, {}, &Machine::turn);
        for (const auto& machine : machines_) {
            check_files_of(machine);
        }
        has_work_ = !changes_.empty();
        if (std::ranges::any_of(machines_, &Machine::has_steps) || !plan_.has_database) {
            text_ += command_.is_verbose ? plan_.text : plan_.summary;
        }
    }

    void add_machine(const std::string& name, const SurveyAnswers& report)
    {
        const auto digests = [&](std::string_view answer) {
            return FileDigests::parse(join(values_of(report, answer), "\n"));
        };
        const bool is_host = wanted_.config.host(name) != nullptr;
        const auto server = survey_of(report);
        Machine machine{
            .name = name,
            .files = {digests("files"), digests("brought")},
            .is_new = is_host && plan_.has_database && !says(report, "node"),
            .is_stopped = says(report, "stopped") && says(report, "node")};
        if (machine.is_new || !server || !server->is_in_use()) {
            machine.turn = Turn::empty;
        } else if (!server->facts.read_only) {
            machine.turn = plan_.has_database ? Turn::writer : Turn::primary;
        }
        machine.has_steps =
            says(report, "unprepared") || (says(report, "stopped") && !machine.is_stopped);
        machine.file_plan = plan_files(files_for(name), machine.files);
        if (is_host && name != self_ && report.contains("extras")) {
            machine.extras = missing_extras(own_extras_, values_of(report, "extras"));
        }
        if (!is_host) {
            add_new(obstacles_, values_of(report, "refusal"));
            text_ += machine.has_steps ? cat(join(values_of(report, "steps"), "\n"), "\n") : "";
        }
        if (machine.is_stopped && plan_.has_database) {
            warnings_.push_back(formatted(
                "warning: the server on {} is down, so only its files and <server> settings can be "
                "updated. "
                "Run \"mmm_config apply\" again when it is back",
                name));
        }
        if (machine.has_steps) {
            changes_.push_back(cat(name, ": mmm_config host"));
            // The first line names the host.
            for (const auto& step : values_of(report, "summary") | std::views::drop(1)) {
                changes_.push_back(cat(name, ": ", trim(step)));
            }
        }
        machines_.push_back(std::move(machine));
    }

    [[nodiscard]] bool is_vote(const std::string& name) const
    {
        return wanted_.config.host(name) == nullptr;
    }

    /// The third vote does not even get the digests of the other files, against which it could try
    /// passwords.
    [[nodiscard]] FileDigests files_for(const std::string& name) const
    {
        if (!is_vote(name)) {
            return own_.present;
        }
        const auto digest = around_.host.run({"sha256sum"}, for_vote_.to_keep).value_or("unknown");
        return {{{"cluster.conf", digest.substr(0, digest.find(' '))}}};
    }

    void check_files_of(const Machine& machine)
    {
        const auto& [name, files, plan] = std::tie(machine.name, machine.files, machine.file_plan);
        if (files.brought.number > own_.brought.number && contains(plan.to_bring, "cluster.conf")) {
            obstacles_.push_back(formatted(
                "{0} has a newer cluster.conf than this host; run \"mmm_config apply\" on {0} "
                "first",
                name));
        }
        const auto theirs = files.present.of("cluster.conf");
        if (const auto last = files.brought.of("cluster.conf");
            !is_vote(name) && contains(plan.to_bring, "cluster.conf") && !theirs.empty() &&
            !last.empty() && theirs != last) {
            obstacles_.push_back(formatted(
                "{0} has an edit of cluster.conf that was never applied, and would be overwritten. "
                "Run \"mmm_config apply\" on {0}, or merge that edit into this host's file and "
                "delete the file on {0}",
                name));
        }
        const auto add = [&](const std::string& line) {
            changes_.push_back(line);
            // That a first "apply" brings its files is no news.
            text_ += plan_.has_database || command_.is_verbose ? cat(line, "\n") : "";
        };
        if (!plan.to_bring.empty()) {
            add(formatted("copy {} to {}:{}", join(plan.to_bring, ", "), name, shared_directory));
        }
        if (!plan.different.empty()) {
            text_ += formatted(
                "  not overwritten: {} has its own version of {}\n",
                name,
                join(plan.different, ", "));
        }
        if (!machine.extras.empty()) {
            add(formatted("also set up on {}: {}", name, join(machine.extras, ", ")));
        }
    }

    [[nodiscard]] Apply for_cluster(bool is_dry_run) const
    {
        auto command = command_;
        command.yes = !is_dry_run;
        command.dry_run = is_dry_run;
        command.is_plan_shown = true;
        for (const auto& machine : machines_) {
            if (machine.is_new) {
                command.new_machines.push_back(machine.name);
            }
        }
        command.hosts_get_prepared = is_dry_run;
        command.has_restarted_primary =
            reports_.contains(plan_.primary) && says(reports_.at(plan_.primary), "restarts");
        return command;
    }

    /// Before the hosts are prepared, only a cluster that has the database can tell its changes.
    void plan_cluster()
    {
        Confirm listener;
        listener.note = [&](const std::string& change) {
            changes_.push_back(change);
            has_work_ = true;
        };
        const auto planned = plan_.has_database && !has_cluster_
                                 ? failed(
                                       {Errc::refused,
                                        "the cluster is not running on this host; run this command "
                                        "on a cluster node"})
                             : plan_.has_database ? apply(
                                                        wanted_,
                                                        for_cluster(true),
                                                        around_.host,
                                                        around_.cluster,
                                                        around_.preflight,
                                                        listener)
                                                  : make_cluster(
                                                        wanted_,
                                                        {.dry_run = true, .keeps_nodes = true},
                                                        around_.host,
                                                        around_.cluster,
                                                        listener);
        if (!plan_.has_database) {
            listener.note("create the cluster's resources");
        }
        const bool is_refused = planned.exit_status != exit_done;
        add_new(is_refused ? obstacles_ : warnings_, planned.messages);
        if (!plan_.has_database) {
            text_ += !has_cluster_ && command_.is_verbose ? planned.text : "";
            text_ += has_cluster_ ? "create the cluster's resources"
                                  : "create the cluster and its resources";
            text_ += command_.is_verbose ? "\n" : "; --verbose lists every step\n";
        } else if ((!has_work_ && obstacles_.empty()) || !planned.text.ends_with(nothing_to_do)) {
            text_ += planned.text;
        }
    }

    Outcome carry_out()
    {
        auto done = bring_files();
        done = done ? deliver_writers_options(plan_, reports_, shell_) : done;
        for (const auto& machine : machines_) {
            done = done && machine.has_steps ? prepare(machine, false) : done;
        }
        if (!done) {
            return stopped_by(done.error());
        }
        Confirm unasked;
        if (!plan_.has_database) {
            auto made = make_cluster(
                wanted_,
                {.yes = true, .keeps_nodes = true},
                around_.host,
                around_.cluster,
                unasked);
            if (made.exit_status != exit_done) {
                return made;
            }
        }
        auto outcome = apply(
            wanted_, for_cluster(false), around_.host, around_.cluster, around_.preflight, unasked);
        if (outcome.exit_status != exit_done || !has_work_) {
            return outcome;
        }
        done = verify_hosts();
        if (outcome.text.ends_with(nothing_to_do)) {
            outcome.text =
                left_out_.empty()
                    ? "applied on all hosts\n"
                    : formatted("applied on all hosts except {}\n", join(left_out_, ", "));
        }
        outcome.text += plan_.has_database && std::ranges::any_of(machines_, &Machine::has_steps)
                            ? "if \"mmm_control status\" shows a pending restart, run: mmm_control "
                              "restart --all --pending\n"
                            : "";
        return done ? outcome : stopped_by(done.error());
    }

    static Outcome stopped_by(const Error& error)
    {
        auto lines = split(error.message, "\n");
        lines.emplace_back(
            "fix the cause, then run \"mmm_config apply\" again to resume from this step");
        return {.messages = std::move(lines), .exit_status = exit_failed};
    }

    /// This host's record comes first, so that no other host is ever ahead of it.
    Result<> bring_files()
    {
        auto record = own_.present;
        record.number = own_.brought.number;
        record.number += record == own_.brought ? 0 : 1;
        for (const auto& machine : machines_) {
            record.number = std::max(record.number, machine.files.brought.number);
        }
        const auto path = model::stored_path("description");
        RETURN_IF_ERROR(
            record == own_.brought ? Result<>() : around_.host.write(path, record.to_text(), true));
        for (const auto& machine : machines_) {
            auto done = bring(machine.name, machine.file_plan.to_bring);
            const FileDigests theirs{files_for(machine.name).by_name, record.number};
            if (done && machine.name != self_ && machine.files.brought != theirs) {
                done = shell_.demand(machine.name, command_to_write(path, "600"), theirs.to_text());
            }
            if (!done) {
                return std::move(done).error().during(
                    formatted("could not copy the files to {}", machine.name));
            }
        }
        return {};
    }

    Result<> bring(const std::string& name, const std::vector<std::string>& files)
    {
        if (files.empty()) {
            return {};
        }
        around_.host.tell(formatted("copy {} to {}", join(files, ", "), name));
        // The third vote keeps no copy, because the file that is replaced may have secrets.
        return is_vote(name) ? shell_.demand(
                                   name,
                                   formatted(
                                       "rm -f {}.old && {}",
                                       model::description_path,
                                       command_to_write(model::description_path, "600")),
                                   for_vote_.to_keep)
                             : deliver_files(shell_, name, files);
    }

    /// While only some hosts are prepared, their warnings are of each other.
    Result<> prepare(const Machine& machine, bool keeps_warnings)
    {
        around_.host.tell(cat(keeps_warnings ? "check " : "prepare ", machine.name));
        const std::string command = "mmm_config host --yes 2>&1 >/dev/null";
        const auto answer =
            is_vote(machine.name)
                ? shell_.run(
                      machine.name, with_description_from_input(command), for_vote_.for_setup)
                : shell_.run(machine.name, command);
        if (!answer || !answer->is_ok) {
            return Error{
                Errc::tool_failed,
                formatted(
                    "\"mmm_config host\" failed on {}:\n{}",
                    machine.name,
                    answer ? answer->text : answer.error().message)};
        }
        constexpr std::string_view prefix = "mmm_config: ";
        for (const auto& line : split(keeps_warnings ? answer->text : "", "\n")) {
            add_new(warnings_, {line.substr(line.starts_with(prefix) ? prefix.size() : 0)});
        }
        return {};
    }

    /// "host" now also drops the accounts of a host that has left.
    Result<> verify_hosts()
    {
        RETURN_IF_ERROR(around_.cluster.wait_until_settled());
        const auto status = around_.cluster.read_status();
        RETURN_IF_ERROR(status);
        for (const auto& machine : machines_) {
            const bool runs = std::ranges::any_of(status->instances, [&](const auto& instance) {
                return instance.agent == "ocf:mmm:mysql" && contains(instance.nodes, machine.name);
            });
            RETURN_IF_ERROR(runs ? prepare(machine, true) : Result<>());
            if (!runs && machine.is_stopped) {
                left_out_.push_back(machine.name);
            }
            RETURN_IF_ERROR(deliver_extras(shell_, machine.name, machine.extras));
        }
        return {};
    }

    const Wanted& wanted_;
    const Apply& command_;
    const Surroundings& around_;
    HostShell shell_;
    std::string self_;
    HostFiles own_;
    VoteDescription for_vote_;
    std::vector<std::string> own_extras_ = extras_in_use(around_.host);
    std::vector<std::string> ssh_failures_;
    std::string ssh_advice_;
    std::vector<std::string> left_out_; ///< hosts that were down
    bool has_cluster_ = false;          ///< it runs on this host
    Reports reports_;
    WholePlan plan_;
    std::vector<Machine> machines_; ///< those that are reached, in the order of their steps
    std::string text_;
    std::vector<std::string> changes_;
    bool has_work_ = false;
    std::vector<std::string> obstacles_;
    std::vector<std::string> warnings_;
};

/// The third vote's cluster.conf is incomplete, and must not reach the hosts.
bool can_be_shared(const Wanted& wanted, ThisHost& host)
{
    return !wanted.shared_text.empty() && !is_third_vote(wanted.config, host);
}

} // namespace

std::optional<WorkLeft>
find_work_left(const Wanted& wanted, const Surroundings& around, bool is_verbose)
{
    if (!can_be_shared(wanted, around.host)) {
        return std::nullopt;
    }
    const Apply command{.files = {}, .dry_run = true, .is_verbose = is_verbose};
    AllHosts hosts(wanted, command, around);
    return hosts.ask_hosts() && hosts.ssh_failures().empty() ? std::optional(hosts.plan())
                                                             : std::nullopt;
}

std::optional<Outcome> apply_on_all_hosts(
    const Wanted& wanted,
    const Apply& command,
    const Surroundings& around,
    const Confirm& confirm,
    std::vector<std::string>& warnings)
{
    if (command.is_of_this_host || !can_be_shared(wanted, around.host)) {
        return std::nullopt;
    }
    AllHosts hosts(wanted, command, around);
    if (hosts.ask_hosts()) {
        return hosts.run(confirm);
    }
    if (!hosts.ssh_failures().empty()) {
        warnings.push_back(formatted(
            "warning: {}. So only Pacemaker's configuration was compared and changed. For server "
            "settings and passwords, copy cluster.conf to each host and run \"mmm_config host\" "
            "there. --this-host hides this warning",
            hosts.ssh_failures().front()));
    }
    return std::nullopt;
}

} // namespace mmm::config_tool
