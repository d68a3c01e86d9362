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
    add_commands_of_mmm();
    add_why_and_plan();
    add_drill_and_history();
    add_promote_and_restart();
    add_quarantine_and_report();
    add_compare();
    add_new_forms_of_mmm_commands();
}

/// In the order, and in the words, of MMM's help.
void ControlDeclaration::add_commands_of_mmm()
{
    add_of_mmm(Verb::help, {"help", "show this message"});
    add_of_mmm(Verb::ping, {"ping", "ping monitor"});

    auto& show = add_of_mmm(Verb::show, {"show", "show status"}, [this] {
        constexpr int longest = 3600;
        const auto seconds = value_.empty() ? 1 : parse_number<int>(value_).value_or(0);
        parsed_.watch =
            has("--watch") ? std::optional(std::chrono::seconds(seconds)) : std::nullopt;
        return seconds >= 1 && seconds <= longest;
    });
    const auto& json = show.add("--json", &parsed_.json);
    show.add("--watch", &value_).value_optional().excludes(json);

    auto& checks =
        add_of_mmm(Verb::checks, {"checks [<host>|all [<check>|all]]", "show checks status"});
    command::Words check_names{"all"};
    check_names.insert(check_names.end(), model::check_names.begin(), model::check_names.end());
    add_argument(checks, "host", hosts({"all"}));
    add_argument(checks, "check").suggests_words(check_names);
    checks.add("--json", &parsed_.json);

    add_argument(
        add_of_mmm(Verb::set_online, {"set_online <host>", "set host <host> online"}),
        "host",
        hosts())
        .required();
    add_argument(
        add_of_mmm(Verb::set_offline, {"set_offline <host>", "set host <host> offline"}),
        "host",
        hosts())
        .required();
    add_of_mmm(Verb::mode, {"mode", "print current mode."});
    add_of_mmm(Verb::set_active, {"set_active", "switch into active mode."});
    add_of_mmm(Verb::set_manual, {"set_manual", "switch into manual mode."});
    add_of_mmm(Verb::set_passive, {"set_passive", "switch into passive mode."});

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
    const auto& force = move.add("--force", &flag_);
    move.add("--now", &flag_).excludes(force);
    add_argument(move, "role", roles()).required();
    add_argument(move, "host", hosts()).required();

    auto& set_ip =
        add_of_mmm(Verb::set_ip, {"set_ip <ip> <host>", "set role with ip <ip> to host <host>"});
    add_argument(set_ip, "ip", addresses()).required();
    add_argument(set_ip, "host", hosts()).required();
}

void ControlDeclaration::add_why_and_plan()
{
    usages_.push_back(
        {"why [<host>]", "tell why the cluster does what it does, and the next step"});
    add_argument(add(program_, "why", Verb::why), "host", hosts());

    auto& plan = program_.add_command("plan", "");
    usages_.push_back(
        {"plan move_role <role> <host>", "tell what a move would do, and what is against it"});
    auto& move = add(plan, "move_role", Verb::plan_move_role);
    add_argument(move, "role", roles()).required();
    add_argument(move, "host", hosts()).required();

    usages_.push_back({"plan lose [<host> [<host>]]", "tell what would happen if hosts died now"});
    usages_.push_back({"plan lose --json [<host>...]", "tell that for programs"});
    auto& lose = add(plan, "lose", Verb::plan_lose, [this] {
        return arguments_[0].empty() || arguments_[0] != arguments_[1];
    });
    lose.add("--json", &parsed_.json);
    add_argument(lose, "host", hosts());
    add_argument(lose, "second", hosts());
}

void ControlDeclaration::add_drill_and_history()
{
    usages_.push_back({"drill [--kill|--fence] [--yes]", "fail over and back, and measure it"});
    usages_.push_back(
        {"drill --account <file> [--json]", "the same with this account, or for programs"});
    auto& drill = add(program_, "drill", Verb::drill, [this] {
        if (flag_) {
            parsed_.verb = has("--kill") ? Verb::drill_kill : Verb::drill_fence;
        }
        parsed_.arguments = split(value_);
        return has("--account") != value_.empty();
    });
    const auto& kill = drill.add("--kill", &flag_);
    drill.add("--fence", &flag_).excludes(kill);
    drill.add("--account", &value_).takes_file();
    drill.add("--yes", &parsed_.yes);
    drill.add("--json", &parsed_.json);

    usages_.push_back({"history [--last <n>] [--json]", "list the moves of the writer"});
    auto& history = add(program_, "history", Verb::history, [this] {
        parsed_.last = parse_number<std::size_t>(value_);
        return !has("--last") || parsed_.last.value_or(0) > 0;
    });
    history.add("--last", &value_);
    history.add("--json", &parsed_.json);
}

void ControlDeclaration::add_promote_and_restart()
{
    usages_.push_back({"promote <host>", "tell why <host> does not become the writer"});
    usages_.push_back(
        {"promote --accept-loss <host>", "make <host> the writer, and give up what it lacks"});
    auto& promote = add(program_, "promote", Verb::promote, [this] {
        parsed_.verb = flag_ ? Verb::promote_accepting_loss : Verb::promote;
        return true;
    });
    promote.has_options_first = true;
    promote.add("--accept-loss", &flag_);
    add_argument(promote, "host", hosts()).required();

    usages_.push_back(
        {"restart [--pause] <host>", "restart the server of <host>, after moving the writer away"});
    usages_.push_back({"restart [--pause] --all", "restart all servers, one after the other"});
    auto& restart = add(
        program_, "restart", Verb::restart, [this] { return flag_ == parsed_.arguments.empty(); });
    restart.add("--all", &flag_);
    restart.add("--pause", &parsed_.pause);
    restart.add("--json", &parsed_.json);
    add_argument(restart, "host", hosts());
}

void ControlDeclaration::add_quarantine_and_report()
{
    usages_.push_back(
        {"quarantine [--sql] <host>", "list what only <host> has, or print SQL for it"});
    usages_.push_back(
        {"quarantine --login <file> <host>", "read the writer's rows with the account in <file>"});
    usages_.push_back(
        {"quarantine --with-kept <host>", "include what was rolled back, or given up before"});
    usages_.push_back(
        {"quarantine --end <host>", "let the data of <host> count, while there is no writer"});
    auto& quarantine = add(program_, "quarantine", Verb::quarantine, [this] {
        parsed_.verb = flag_ ? Verb::end_quarantine : Verb::quarantine;
        return true;
    });
    const auto& sql = quarantine.add("--sql", &parsed_.sql);
    quarantine.add("--json", &parsed_.json).excludes(sql);
    const auto& login = quarantine.add("--login", &parsed_.login).takes_file();
    const auto& kept = quarantine.add("--with-kept", &parsed_.with_kept);
    quarantine.add("--end", &flag_).excludes(sql, login, kept);
    add_argument(quarantine, "host", hosts()).required();

    usages_.push_back({"report [--hours <n>] [<file>]", "write an archive for a bug report"});
    auto& report = add(program_, "report", Verb::report, [this] {
        constexpr int most_hours = 24 * 365;
        parsed_.hours = has("--hours") ? parse_number<int>(value_).value_or(0) : parsed_.hours;
        return parsed_.hours > 0 && parsed_.hours <= most_hours;
    });
    report.add("--hours", &value_);
    report.add("--json", &parsed_.json);
    add_argument(report, "file");
}

void ControlDeclaration::add_compare()
{
    usages_.push_back(
        {"compare [--json] [<host>...]", "compare the hosts' data with the writer's"});
    usages_.push_back({"compare --tables <db>[.<t>],...", "compare only these schemas and tables"});
    usages_.push_back({"compare --login <file>", "read the rows with the account in <file>"});
    auto& compare = add(program_, "compare", Verb::compare, [this] {
        parsed_.tables = split(value_, ",");
        return has("--tables") != parsed_.tables.empty();
    });
    compare.add("--json", &parsed_.json);
    compare.add("--login", &parsed_.login).takes_file();
    compare.add("--tables", &value_);
    compare.add("hosts", &parsed_.arguments).suggests(hosts());
}

/// MMM's part of the help must stay as it was, so these forms stand at the end.
void ControlDeclaration::add_new_forms_of_mmm_commands()
{
    usages_.push_back(
        {"move_role --now <role> <host>", "move the writer without asking the servers"});
    usages_.push_back({"show --watch [<seconds>]", "show status whenever it has changed"});
    usages_.push_back({"show --json", "show status for programs"});
    usages_.push_back({"checks --json [<host> [<check>]]", "show checks status for programs"});
}

command::Command& ControlDeclaration::add(
    command::Command& parent, const std::string& name, Verb verb, OptionCheck check)
{
    auto& added = parent.add_command(name, "");
    added.chosen = [this, &added, verb, check = std::move(check)] {
        typed_ = &added;
        parsed_.verb = verb;
        std::ranges::remove_copy(arguments_, std::back_inserter(parsed_.arguments), std::string());
        return !check || check() ? Result<>() : command::wrong_usage("the options do not fit");
    };
    return added;
}

command::Command& ControlDeclaration::add_of_mmm(Verb verb, Usage usage, OptionCheck check)
{
    usage.is_of_mmm = true;
    usages_.push_back(usage);
    return add(program_, std::string(usage.name()), verb, std::move(check));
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

} // namespace mmm::control
