// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/control_declaration.h"

#include "lib/base/text.h"
#include "lib/command/command_frame.h"
#include "lib/model/host/host_checks.h"

#include <algorithm>
#include <set>

namespace mmm::control {

ControlDeclaration::ControlDeclaration(std::function<model::MmmView()> view)
    : view_(std::move(view))
{
    program_.help = command::Help::own;
    program_.repetition = command::Repetition::refused;
    program_.own_options = {"--strict", "--version", "--help"};
    // In the order, and in the words, of MMM's help.
    add_help_and_ping();
    add_show_and_checks();
    add_states_and_modes();
    add_moves();
    // The commands that MMM did not have.
    add_status_and_why();
    add_plan();
    add_drill_and_history();
    add_promote_and_restart();
    add_quarantine();
    add_report();
    add_compare();
    add_new_forms_of_mmm_commands();
}

void ControlDeclaration::add_help_and_ping()
{
    describe(
        "help",
        "Lists the commands, or explains one command. Needs no cluster.",
        {"help move_role"});
    auto& help = add_of_mmm(Verb::help, {"help", "show this message"}, [this] {
        const auto* named = program_.find_command(arguments_[0]);
        return arguments_[0].empty() ||
               (named != nullptr &&
                (arguments_[1].empty() || named->find_command(arguments_[1]) != nullptr));
    });
    add_argument(help, "command", [this] {
        command::Words names;
        for (const auto& each : program_.commands) {
            names.push_back(each.name);
        }
        return names;
    });
    add_argument(help, "subcommand");

    describe(
        "ping",
        "Checks that Pacemaker answers on this node. No database server is asked.",
        {"ping"});
    add_json(only_reads(add_of_mmm(Verb::ping, {"ping", "ping monitor"})));
}

void ControlDeclaration::add_show_and_checks()
{
    describe(
        "show",
        "Lists each host with its state and its roles, in the format of MySQL-MMM. For replication "
        "lag and failover readiness use 'status'.",
        {"show", "--strict show --json"});
    auto& show = only_reads(
        add_of_mmm(Verb::show, {"show", "show status"}, [this] { return take_watch(); }));
    const auto& json = add_json(show);
    add_watch(show).excludes(json);

    describe(
        "checks",
        "Shows the results of the checks ping, mysql, rep_threads and rep_backlog, and when each "
        "result last changed. Without arguments it shows all checks of all hosts.",
        {"checks M2", "checks all rep_backlog"});
    auto& checks = only_reads(
        add_of_mmm(Verb::checks, {"checks [<host>|all [<check>|all]]", "show checks status"}));
    command::Words check_names{"all"};
    check_names.insert(check_names.end(), model::check_names.begin(), model::check_names.end());
    add_argument(checks, "host", hosts({"all"}));
    add_argument(checks, "check").suggests_words(check_names);
    add_json(checks);
}

void ControlDeclaration::add_states_and_modes()
{
    describe(
        "set_online",
        "Puts a host back into service after set_offline, or ends its state AWAITING_RECOVERY. "
        "Waits until the host is ONLINE.",
        {"set_online M2"});
    add_argument(
        add_of_mmm(Verb::set_online, {"set_online <host>", "set host <host> online"}),
        "host",
        hosts())
        .required();
    describe(
        "set_offline",
        "Takes a host out of service until set_online. The host loses its roles and stops "
        "replicating. Its database server keeps running.",
        {"set_offline M2"});
    auto& offline =
        add_of_mmm(Verb::set_offline, {"set_offline <host>", "set host <host> offline"});
    add_cold(offline);
    add_argument(offline, "host", hosts()).required();
    describe(
        "mode",
        "Prints ACTIVE (automatic failover), MANUAL (the writer stays on its host), PASSIVE (the "
        "cluster changes nothing) or WAIT (a master waits for the other master).",
        {"mode"});
    add_json(only_reads(add_of_mmm(Verb::mode, {"mode", "print current mode."})));
    describe(
        "set_active",
        "Turns automatic failover on. This ends the modes MANUAL and PASSIVE.",
        {"set_active"});
    add_of_mmm(Verb::set_active, {"set_active", "switch into active mode."});
    describe(
        "set_manual",
        "Turns automatic failover off: the writer stays on its host, even if that host fails. "
        "move_role still works, and reader addresses still move.",
        {"set_manual"});
    add_of_mmm(Verb::set_manual, {"set_manual", "switch into manual mode."});
    describe(
        "set_passive",
        "Makes the cluster leave the database servers and the addresses alone until set_active or "
        "set_manual. There is no failover meanwhile.",
        {"set_passive"});
    add_of_mmm(Verb::set_passive, {"set_passive", "switch into passive mode."});
}

constexpr Usage now_option{
    "--now",
    "skip the checks for replication lag and long transactions, and the warming; clients may wait "
    "longer"};

void ControlDeclaration::add_moves()
{
    describe(
        "move_role",
        "Moves a role to <host>, and waits until the role is there. For the writer this is a "
        "switchover; 'plan move_role' is its dry run. A balanced role (the readers) is moved off "
        "<host> instead.",
        {"move_role writer M2", "--strict move_role writer M2"});
    const Usage move_usage{
        "move_role [--force] <role> <host>",
        "move exclusive role <role> to host <host>\n"
        "                                        (Only use --force if you know what you are "
        "doing!)"};
    auto& move = add_of_mmm(Verb::move_role, move_usage, [this] {
        if (flag_) {
            parsed_.verb = has("--force") ? Verb::move_role_by_force : Verb::move_role_now;
        }
        return true;
    });
    move.has_options_first = true;
    const auto& force = add_option(
        move,
        {"--force",
         "move the writer to a host in REPLICATION_FAIL or REPLICATION_DELAY; this accepts no data "
         "loss"},
        &flag_);
    add_option(move, now_option, &flag_).excludes(force);
    add_cold(move);
    add_argument(move, "role", roles()).required();
    add_argument(move, "host", hosts()).required();

    describe(
        "set_ip",
        "Only in PASSIVE mode: chooses the host for the exclusive role that has the address <ip>. "
        "The role moves there at set_active or set_manual.",
        {"set_ip 192.168.0.70 M2"});
    auto& set_ip =
        add_of_mmm(Verb::set_ip, {"set_ip <ip> <host>", "set role with ip <ip> to host <host>"});
    add_argument(set_ip, "ip", addresses()).required();
    add_argument(set_ip, "host", hosts()).required();
}

void ControlDeclaration::add_status_and_why()
{
    usages_.push_back(
        {"status [--watch [<seconds>]]", "show health, replication and warnings in one view"});
    describe(
        "status",
        "Says whether all is well and whether a failover would work now. Then it lists each host "
        "with its role, state, replication source and lag, and the warnings.",
        {"status", "status --watch 5", "status --json"});
    auto& status =
        only_reads(add(program_, "status", Verb::status, [this] { return take_watch(); }));
    const auto& json = add_json(status);
    const auto& watch = add_watch(status);
    const Usage check{"--check", "answer as a plugin of Nagios or Icinga: one line, exit 0 to 3"};
    add_option(status, check, &parsed_.check).excludes(json, watch);

    usages_.push_back({"why [<host>]", "explain what is wrong, and the next step"});
    describe(
        "why",
        "Lists what is wrong, each problem with its cause and the next step. Then it names the "
        "writer and the failover candidate. With <host> the other hosts are left out.",
        {"why", "why M2", "why --json"});
    auto& why = only_reads(add(program_, "why", Verb::why));
    add_json(why);
    add_argument(why, "host", hosts());

    usages_.push_back({"switchover [--now] [<host>]", "make the other master the writer"});
    describe(
        "switchover",
        "Makes <host> the writer, or the master that a failover would choose. Waits until it "
        "commits, and prints for how long writes have paused.",
        {"switchover", "switchover M2"});
    auto& switchover = add(program_, "switchover", Verb::switchover, [this] {
        parsed_.verb = flag_ ? Verb::switchover_now : Verb::switchover;
        return true;
    });
    add_option(
        switchover,
        {"--now",
         "as for move_role; a writer that does not let the agent in is killed, which with "
         "durability=available can lose its last commits"},
        &flag_);
    add_cold(switchover);
    add_json(switchover);
    add_argument(switchover, "host", hosts());
}

void ControlDeclaration::add_plan()
{
    describe(
        "plan",
        "A dry run that changes nothing. 'plan move_role' lists the steps of a switchover and what "
        "would prevent it. 'plan lose' says whether writes would go on if one or two hosts died "
        "now, and whether data could be lost; without a host it tries each host in turn.",
        {"plan move_role writer M2", "plan lose M1", "plan lose --json"});
    auto& plan = program_.add_command("plan", "");
    usages_.push_back(
        {"plan move_role <role> <host>", "dry run: show a move's steps and obstacles"});
    auto& move = only_reads(add(plan, "move_role", Verb::plan_move_role));
    add_json(move);
    add_argument(move, "role", roles()).required();
    add_argument(move, "host", hosts()).required();

    usages_.push_back({"plan lose [<host> [<host>]]", "show what would happen if hosts died now"});
    usages_.push_back({"plan lose --json [<host>...]", "the same, as JSON"});
    auto& lose = only_reads(add(plan, "lose", Verb::plan_lose, [this] {
        return arguments_[0].empty() || arguments_[0] != arguments_[1];
    }));
    add_json(lose);
    add_argument(lose, "host", hosts());
    add_argument(lose, "second", hosts());
}

void ControlDeclaration::add_drill_and_history()
{
    usages_.push_back(
        {"drill [--kill|--fence] [--yes]", "test a switchover or failover, and measure it"});
    usages_.push_back(
        {"drill --account <file> [--json]", "the same with this account, or as JSON"});
    describe(
        "drill",
        "Moves the writer to the other master and back, while a test client writes. Reports the "
        "time without writes, and any lost write. Your clients are interrupted twice.",
        {"drill", "drill --yes --json"});
    auto& drill = add(program_, "drill", Verb::drill, [this] {
        if (flag_) {
            parsed_.verb = has("--kill") ? Verb::drill_kill : Verb::drill_fence;
        }
        parsed_.arguments = split(value_);
        return has("--account") != value_.empty();
    });
    const auto& kill = add_option(
        drill,
        {"--kill",
         "kill the writer's server in place of the first move; run this on the writer's host"},
        &flag_);
    add_option(
        drill,
        {"--fence",
         "reboot the writer's host by fencing in place of the first move; run this on another "
         "host"},
        &flag_)
        .excludes(kill);
    add_option(
        drill,
        {"--account <file>",
         "the option file with the test client's account (default: /etc/mmm-ha/drill.cnf)"},
        &value_)
        .takes_file();
    add_option(drill, {"--yes", "do not ask for confirmation"}, &parsed_.yes);
    add_cold(drill);
    add_json(drill);

    usages_.push_back({"history [--last <n>] [--json]", "list switchovers and failovers"});
    usages_.push_back({"history [--json] <number>", "tell one of them, from its cause on"});
    describe(
        "history",
        "Lists the switchovers and failovers that this node has recorded, with the time without "
        "writes and any possible data loss. With a <number> it tells that incident: the failure, "
        "fencing, refusals, orders, the promotion and the old writer's return. Needs no cluster.",
        {"history --last 5", "history 12"});
    auto& history = only_reads(add(program_, "history", Verb::history, [this] {
        parsed_.last = parse_number<std::size_t>(value_);
        return arguments_[0].empty() ? !has("--last") || parsed_.last.value_or(0) > 0
                                     : !has("--last") && parse_number<std::uint64_t>(arguments_[0]);
    }));
    add_option(history, {"--last <n>", "list only the newest <n> moves"}, &value_);
    add_json(history);
    add_argument(history, "number", [] { return command::Words(); });
}

void ControlDeclaration::add_promote_and_restart()
{
    usages_.push_back({"promote <host>", "show why <host> is not promoted"});
    usages_.push_back(
        {"promote --accept-loss <host>", "make <host> the writer, accepting data loss"});
    describe(
        "promote",
        "For a cluster without a writer: prints why the promotion of <host> is refused. Without "
        "--accept-loss nothing is changed. See also switchover.",
        {"promote M2", "promote --accept-loss M2"});
    auto& promote = add(program_, "promote", Verb::promote, [this] {
        parsed_.verb = flag_ ? Verb::promote_accepting_loss : Verb::promote;
        parsed_.changes_something = flag_;
        return true;
    });
    promote.has_options_first = true;
    const auto& accept = add_option(
        promote,
        {"--accept-loss",
         "promote <host> anyway; the transactions that the refusal names are lost"},
        &flag_);
    add_option(
        promote, {"--json", "print the answer as JSON; not with --accept-loss"}, &parsed_.json)
        .excludes(accept);
    add_argument(promote, "host", hosts()).required();

    usages_.push_back(
        {"restart [--pause] <host>", "restart the server of <host>, after moving the writer away"});
    usages_.push_back({"restart [--pause] --all", "restart all servers, one after the other"});
    describe(
        "restart",
        "Restarts a database server, and waits until it has caught up. The writer role is moved "
        "away first. After an interruption the same command continues.",
        {"restart M2", "restart --all"});
    auto& restart = add(
        program_, "restart", Verb::restart, [this] { return flag_ == parsed_.arguments.empty(); });
    add_option(restart, {"--all", "restart every server in turn, the writer last"}, &flag_);
    add_option(
        restart,
        {"--pending", "with --all: only the servers on which a setting waits for a restart"},
        &parsed_.only_pending);
    add_option(
        restart,
        {"--pause",
         "wait for Enter while each server is stopped, for instance to upgrade its packages"},
        &parsed_.pause);
    add_option(
        restart,
        {"--empty-memory-tables", "restart although MEMORY tables have rows"},
        &parsed_.empties_memory_tables);
    add_cold(restart);
    add_json(restart);
    add_argument(restart, "host", hosts());
}

void ControlDeclaration::add_quarantine()
{
    usages_.push_back(
        {"quarantine [--sql] <host>", "list errant transactions, or print SQL for them"});
    usages_.push_back(
        {"quarantine --login <file> <host>", "read the writer's rows with the account in <file>"});
    usages_.push_back(
        {"quarantine --with-kept <host>", "include rolled-back or discarded transactions"});
    usages_.push_back({"quarantine --end <host>", "end the quarantine, while there is no writer"});
    describe(
        "quarantine",
        "Lists the transactions that a quarantined host has and the writer lacks, and whether each "
        "one conflicts with the writer's rows. Run this as root on <host>: it reads that host's "
        "binary log. No transaction is applied.",
        {"quarantine M1", "quarantine --sql --login app.cnf M1"});
    auto& quarantine = add(program_, "quarantine", Verb::quarantine, [this] {
        parsed_.verb = flag_ ? Verb::end_quarantine : Verb::quarantine;
        parsed_.changes_something = flag_;
        return true;
    });
    const auto& sql = add_option(
        quarantine,
        {"--sql", "print SQL that repeats the transactions without a conflict on the writer"},
        &parsed_.sql);
    add_json(quarantine).excludes(sql);
    const auto& login = add_option(
                            quarantine,
                            {"--login <file>",
                             "an option file (mode 600) with user and password in [client]; the "
                             "account needs SELECT on the writer"},
                            &parsed_.login)
                            .takes_file();
    const auto& kept = add_option(
        quarantine,
        {"--with-kept",
         "also check the saved copies of transactions that were rolled back or discarded earlier; "
         "otherwise these are only listed"},
        &parsed_.with_kept);
    const auto& passwords = add_option(
        quarantine,
        {"--show-passwords",
         "do not cut statements such as CREATE USER where a password may follow"},
        &parsed_.shows_passwords);
    add_option(
        quarantine,
        {"--end",
         "end the quarantine, so that <host> may be promoted; only while there is no writer"},
        &flag_)
        .excludes(sql, login, kept, passwords);
    add_argument(quarantine, "host", hosts()).required();
}

void ControlDeclaration::add_report()
{
    usages_.push_back({"report [--hours <n>] [<file>]", "write an archive for a bug report"});
    describe(
        "report",
        "Writes versions, configuration, states and this host's logs into a tar archive, without "
        "passwords and without the values of rows. Needs root.",
        {"report --hours 24"});
    auto& report = add(program_, "report", Verb::report, [this] {
        constexpr int most_hours = 24 * 365;
        parsed_.hours = has("--hours") ? parse_number<int>(value_).value_or(0) : parsed_.hours;
        return parsed_.hours > 0 && parsed_.hours <= most_hours;
    });
    add_option(
        report, {"--hours <n>", "include the last <n> hours of the logs (default: 6)"}, &value_);
    add_json(report);
    add_argument(report, "file");
}

void ControlDeclaration::add_compare()
{
    usages_.push_back(
        {"compare [--json] [<host>...]", "compare the hosts' data with the writer's"});
    usages_.push_back({"compare --tables <db>[.<t>],...", "compare only these schemas and tables"});
    usages_.push_back({"compare --login <file>", "read the rows with the account in <file>"});
    describe(
        "compare",
        "Compares the data of the named hosts, or of all replicas, with the writer's, and lists "
        "what differs. A standby cluster is compared with its source. Clients can write meanwhile, "
        "and no data is changed. A row that seems to differ is locked on the writer for a second "
        "at most.",
        {"compare", "compare --tables shop,crm.users M2", "compare --json"});
    auto& compare = add(program_, "compare", Verb::compare, [this] {
        parsed_.tables = split(value_, ",");
        return has("--tables") != parsed_.tables.empty();
    });
    add_json(compare);
    add_option(
        compare,
        {"--login <file>",
         "an option file (mode 600) with user and password in [client] (default: the agent's "
         "account)"},
        &parsed_.login)
        .takes_file();
    add_option(
        compare,
        {"--tables <list>",
         "compare only these schemas (db) and tables (db.table), separated by commas"},
        &value_);
    add_option(
        compare,
        {"--auto",
         "as the cluster does it by itself: read only the tables that are in doubt, with pauses"},
        &parsed_.is_automatic);
    compare.add("hosts", &parsed_.arguments).suggests(hosts());
}

/// MMM's part of the help must stay as it was, so these forms stand at the end.
void ControlDeclaration::add_new_forms_of_mmm_commands()
{
    usages_.push_back(
        {"move_role --now <role> <host>", "move the writer without checking the servers"});
    usages_.push_back({"show --watch [<seconds>]", "show status whenever it has changed"});
    usages_.push_back({"show --json", "show status as JSON"});
    usages_.push_back({"checks --json [<host> [<check>]]", "show checks status as JSON"});
}

command::Command& ControlDeclaration::add(
    command::Command& parent, const std::string& name, Verb verb, OptionCheck check)
{
    auto& added = parent.add_command(name, "");
    added.chosen = [this, &added, verb, check = std::move(check)] {
        typed_ = &added;
        parsed_.verb = verb;
        std::ranges::remove_copy(arguments_, std::back_inserter(parsed_.arguments), std::string());
        return !check || check() ? Result<>()
                                 : command::wrong_usage("invalid options or arguments");
    };
    return added;
}

command::Command& ControlDeclaration::add_of_mmm(Verb verb, Usage usage, OptionCheck check)
{
    usage.is_of_mmm = true;
    usages_.push_back(usage);
    return add(program_, std::string(usage.name()), verb, std::move(check));
}

void ControlDeclaration::describe(
    std::string_view name, std::string about, std::vector<std::string_view> examples)
{
    described_ = name;
    details_[name] = {std::move(about), {}, std::move(examples)};
}

command::Option&
ControlDeclaration::add_option(command::Command& to, Usage usage, command::Variable variable)
{
    // The forms of "plan" share their options.
    auto& listed = details_[described_].options;
    if (!std::ranges::contains(listed, usage.syntax, &Usage::syntax)) {
        listed.push_back(usage);
    }
    return to.add(std::string(usage.name()), variable);
}

command::Option& ControlDeclaration::add_json(command::Command& to)
{
    return add_option(to, {"--json", "print the answer as JSON"}, &parsed_.json);
}

void ControlDeclaration::add_cold(command::Command& to)
{
    add_option(
        to, {"--cold", "do not wait for the next writer to fill its buffer pool"}, &parsed_.cold);
}

command::Option& ControlDeclaration::add_watch(command::Command& to)
{
    return add_option(
               to,
               {"--watch [<seconds>]",
                "refresh every second, or every <seconds> (up to 3600), until Ctrl-C"},
               &value_)
        .value_optional();
}

bool ControlDeclaration::take_watch()
{
    constexpr int longest = 3600;
    const auto seconds = value_.empty() ? 1 : parse_number<int>(value_).value_or(0);
    parsed_.watch = has("--watch") ? std::optional(std::chrono::seconds(seconds)) : std::nullopt;
    return seconds >= 1 && seconds <= longest;
}

command::Option& ControlDeclaration::add_argument(
    command::Command& to, const char* name, command::Suggestions suggestions)
{
    const auto number = std::ranges::count_if(to.options, &command::Option::is_positional);
    return to.add(name, &arguments_.at(static_cast<std::size_t>(number)))
        .suggests(std::move(suggestions));
}

command::Suggestions ControlDeclaration::hosts(command::Words more) const
{
    return [this, more = std::move(more)] {
        auto names = more;
        for (const auto& host : view_().hosts) {
            names.push_back(host.name);
        }
        return names;
    };
}

command::Suggestions ControlDeclaration::roles() const
{
    return [this] {
        std::set<std::string> names;
        for (const auto& role : view_().roles) {
            names.insert(role.name);
        }
        return command::Words(names.begin(), names.end());
    };
}

command::Suggestions ControlDeclaration::addresses() const
{
    return [this] {
        command::Words all;
        for (const auto& role : view_().roles) {
            for (const auto& address : role.addresses) {
                all.push_back(address.address);
            }
        }
        return all;
    };
}

const CommandDetails* ControlDeclaration::details(std::string_view name) const
{
    const auto found = details_.find(name);
    return found == details_.end() ? nullptr : &found->second;
}

bool ControlDeclaration::takes_any_word(std::string_view name) const
{
    return name == "why" || std::ranges::any_of(usages_, [&](const Usage& usage) {
               return usage.is_of_mmm && usage.name() == name;
           });
}

std::optional<Command> ControlDeclaration::parse(const command::Words& words)
{
    return command::parse(program_, words) ? std::optional(parsed_) : std::nullopt;
}

command::Command& ControlDeclaration::only_reads(command::Command& declared)
{
    declared.chosen = [this, chosen = declared.chosen] {
        parsed_.changes_something = false;
        return chosen();
    };
    return declared;
}

} // namespace mmm::control
