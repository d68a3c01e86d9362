// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/all_hosts.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/host/reported_settings.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"
#include "lib/tools/setup/brought_files.h"
#include "lib/tools/setup/machine_look.h"
#include "mmm-compat/mmm_config/make_cluster.h"
#include "mmm-compat/mmm_config/prepare_third_vote.h"
#include "mmm-compat/mmm_config/whole_plan.h"

#include <algorithm>

namespace mmm::config_tool {

namespace {

constexpr const char* schedule_of_backups = "/etc/cron.d/mmm-backup";

/// A replica logs in to the writer, and an empty host to those with data, so these come first. Only
/// before a take-over the replicas come before their primary, which may have to restart.
enum class Turn : std::uint8_t { writer, replica, primary, empty };

struct Machine {
    std::string name;
    HostFiles files = {};
    FilePlan file_plan = {};
    Turn turn = Turn::replica;
    bool is_new = false;     ///< joins a running cluster
    bool has_steps = false;  ///< of "mmm_config host"
    bool is_stopped = false; ///< a member whose server does not run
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

    /// False if ssh does not reach all hosts that are up.
    bool ask_hosts(std::vector<std::string>& warnings)
    {
        const auto status = present_cluster(around_.host) == PresentCluster::real
                                ? around_.cluster.read_status().value_or({})
                                : model::ClusterStatus();
        std::vector<std::string> names;
        std::ranges::transform(
            wanted_.config.hosts, std::back_inserter(names), &model::MmmValues::name);
        if (const auto vote = model::third_vote_of(wanted_.config)) {
            names.push_back(vote->name);
        }
        std::erase(names, self_);
        bool has_ssh = own_.brought.number > 0;
        std::string missed;
        for (const auto& name : names) {
            const auto& report =
                reports_.emplace(name, ask_for_report(wanted_, name, {}, shell_)).first->second;
            const auto* node = status.find_node(name);
            // A cluster that runs does without its third vote's files.
            const bool may_lack = wanted_.config.host(name) == nullptr
                                      ? !status.nodes.empty()
                                      : node != nullptr && !node->online;
            if (report || report.error().code != Errc::unreachable) {
                has_ssh = true;
            } else if (!may_lack && missed.empty()) {
                missed = cat(name, " is not reached (", report.error().message, ")");
            }
        }
        if (has_ssh && !missed.empty()) {
            warnings.push_back(cat(
                "warning: ", missed, ", so no host gets files or \"mmm_config host\" from here"));
        }
        has_cluster_ = !status.nodes.empty();
        return has_ssh && missed.empty();
    }

    Outcome run(const Confirm& confirm)
    {
        add_reports(report_of_this_host(wanted_, around_.host, around_.preflight), reports_);
        plan_hosts();
        plan_cluster(confirm);
        if (!obstacles_.empty()) {
            obstacles_.emplace_back("nothing was changed");
            return {.text = text_, .messages = obstacles_, .exit_status = exit_failed};
        }
        std::ranges::for_each(changes_, confirm.note);
        if (command_.dry_run) {
            return {.text = text_, .messages = warnings_};
        }
        if (has_work_ && !command_.yes && !confirm(text_)) {
            return {.messages = {"nothing was changed"}, .exit_status = exit_failed};
        }
        if (has_work_ && command_.yes) {
            around_.host.tell(cat("the plan:\n", trim(text_)));
        }
        auto outcome = carry_out();
        add_new(outcome.messages, warnings_);
        return outcome;
    }

private:
    void plan_hosts()
    {
        plan_ = plan_all(wanted_.config, reports_);
        obstacles_ = plan_.obstacles;
        add_new(obstacles_, plan_.is_take_over ? plan_.before_apply : split(""));
        for (const auto& line : plan_.warnings) {
            warnings_.push_back(cat("warning: ", line));
        }
        for (const auto& [name, report] : reports_) {
            if (report) {
                add_machine(name, *report);
            } else if (report.error().code == Errc::unreachable) {
                warnings_.push_back(
                    cat("warning: ",
                        name,
                        " is down or not reached; the next \"mmm_config apply\" catches it up"));
            } else {
                add_new(obstacles_, {cat(name, " was not seen: ", report.error().message)});
            }
        }
        std::ranges::stable_sort(machines_, {}, &Machine::turn);
        for (const auto& machine : machines_) {
            check_files_of(machine);
        }
        has_work_ = !changes_.empty();
        text_ += std::ranges::any_of(machines_, &Machine::has_steps) || !plan_.has_database
                     ? plan_.text
                     : "";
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
        if (!is_host) {
            add_new(obstacles_, values_of(report, "refusal"));
            text_ += machine.has_steps ? cat(join(values_of(report, "steps"), "\n"), "\n") : "";
        }
        if (values_of(report, "files").empty()) {
            obstacles_.push_back(cat(name, " has an older mmm-ha; upgrade it, or add --this-host"));
        }
        if (machine.is_stopped && plan_.has_database) {
            warnings_.push_back(
                cat("warning: the server of ",
                    name,
                    " does not run; the next \"mmm_config apply\" catches it up"));
        }
        if (machine.has_steps) {
            changes_.push_back(cat(name, ": mmm_config host"));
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
            obstacles_.push_back(
                cat("this host has missed a change of cluster.conf that ",
                    name,
                    " has; first, on ",
                    name,
                    ": mmm_config apply"));
        }
        const auto add = [&](const std::string& line) {
            changes_.push_back(line);
            text_ += cat(line, "\n");
        };
        if (!plan.to_bring.empty()) {
            add(cat(name, " gets from ", shared_directory, ": ", join(plan.to_bring, ", ")));
        }
        if (!plan.different.empty()) {
            text_ += cat("  stays: ", name, " differs in ", join(plan.different, ", "), "\n");
        }
        if (const auto extras = machine.is_new ? extras_of_this_host() : split("");
            !extras.empty()) {
            add(cat(name, " also gets: ", join(extras, ", ")));
        }
    }

    std::vector<std::string> extras_of_this_host()
    {
        auto extras = split(units_of_a_host);
        std::erase_if(extras, [&](const std::string& unit) {
            return !around_.host.run({"systemctl", "is-enabled", "--quiet", unit});
        });
        if (around_.host.exists(schedule_of_backups)) {
            extras.emplace_back(schedule_of_backups);
        }
        return extras;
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
        return command;
    }

    /// Before the hosts are prepared, only a cluster that has the database can tell its changes.
    void plan_cluster(const Confirm& confirm)
    {
        Confirm listener = confirm;
        listener.note = [&](const std::string& change) {
            changes_.push_back(change);
            has_work_ = true;
        };
        const auto planned =
            plan_.has_database && !has_cluster_
                ? failed(
                      {Errc::refused,
                       "the cluster does not run on this host; type this on one of its members"})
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
            text_ +=
                cat(has_cluster_ ? "" : planned.text,
                    "create the cluster's resources, once it has fencing\n");
        } else if (!has_work_ || !planned.text.ends_with(nothing_to_do)) {
            text_ += planned.text;
        }
    }

    Outcome carry_out()
    {
        auto done = bring_files();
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
            outcome.text = "applied on all hosts that are up\n";
        }
        outcome.text += plan_.has_database && std::ranges::any_of(machines_, &Machine::has_steps)
                            ? "if \"mmm_control status\" names settings that wait for a restart: "
                              "mmm_control restart --all --pending\n"
                            : "";
        return done ? outcome : stopped_by(done.error());
    }

    static Outcome stopped_by(const Error& error)
    {
        auto lines = split(error.message, "\n");
        lines.emplace_back(
            "fix the cause, then type \"mmm_config apply\" again to resume from this step");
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
            auto done = bring(machine.name, shared_directory, machine.file_plan.to_bring);
            const FileDigests theirs{files_for(machine.name).by_name, record.number};
            if (done && machine.name != self_ && machine.files.brought != theirs) {
                done = shell_.demand(
                    machine.name,
                    cat("mkdir -p ",
                        model::lasting_directory,
                        " && install -m 600 /dev/stdin ",
                        path),
                    theirs.to_text());
            }
            done = done && machine.is_new ? bring_extras(machine.name) : done;
            if (!done) {
                return std::move(done).error().during(
                    cat("could not bring the files to ", machine.name));
            }
        }
        return {};
    }

    /// With owners and modes. What is replaced is kept as NAME.old.
    Result<> bring(
        const std::string& name,
        const std::string& directory,
        const std::vector<std::string>& files)
    {
        if (files.empty()) {
            return {};
        }
        around_.host.tell(cat("bring ", join(files, ", "), " to ", name));
        if (is_vote(name)) { // it keeps no copy, because the file that is replaced may have secrets
            return shell_.demand(
                name,
                cat("rm -f ",
                    model::description_path,
                    ".old && install -D -m 600 /dev/stdin ",
                    model::description_path),
                for_vote_.to_keep);
        }
        std::vector<std::string> argv{
            "tar", "--create", "--file=-", "--directory", directory, "--"};
        argv.append_range(files);
        const auto packed = around_.host.run(argv);
        RETURN_IF_ERROR(packed);
        return shell_.demand(
            name,
            cat("umask 022 && mkdir -p ",
                directory,
                " && tar --extract --file=- --touch --backup=simple --suffix=.old --directory ",
                directory),
            *packed);
    }

    /// Before the host joins: afterwards nothing would tell that it still lacks them.
    Result<> bring_extras(const std::string& name)
    {
        for (const auto& extra : extras_of_this_host()) {
            RETURN_IF_ERROR(
                extra == schedule_of_backups
                    ? shell_.demand(
                          name,
                          cat("install -D -m 644 /dev/stdin ", extra),
                          around_.host.read(extra).value_or(""))
                    : shell_.demand(name, cat("systemctl enable ", extra)));
        }
        return {};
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
                cat("\"mmm_config host\" has failed on ",
                    machine.name,
                    ":\n",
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
            for (const auto& extra : machine.is_new ? extras_of_this_host() : split("")) {
                RETURN_IF_ERROR(
                    extra == schedule_of_backups
                        ? Result<>()
                        : shell_.demand(machine.name, cat("systemctl start ", extra)));
            }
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
    bool has_cluster_ = false; ///< it runs on this host
    Reports reports_;
    WholePlan plan_;
    std::vector<Machine> machines_; ///< those that are reached, in the order of their steps
    std::string text_;
    std::vector<std::string> changes_;
    bool has_work_ = false;
    std::vector<std::string> obstacles_;
    std::vector<std::string> warnings_;
};

} // namespace

std::optional<Outcome> apply_on_all_hosts(
    const Wanted& wanted,
    const Apply& command,
    const Surroundings& around,
    const Confirm& confirm,
    std::vector<std::string>& warnings)
{
    // The third vote's cluster.conf is incomplete, and must not reach the hosts.
    if (command.is_of_this_host || wanted.shared_text.empty() ||
        is_third_vote(wanted.config, around.host)) {
        return std::nullopt;
    }
    AllHosts hosts(wanted, command, around);
    return hosts.ask_hosts(warnings) ? std::optional(hosts.run(confirm)) : std::nullopt;
}

} // namespace mmm::config_tool
