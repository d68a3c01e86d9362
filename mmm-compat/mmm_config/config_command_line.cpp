// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/config_command_line.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <optional>
#include <tuple>

namespace mmm::config_tool {

namespace {

Error wrong(std::string message)
{
    return Error{Errc::bad_parameter, std::move(message)};
}

/// An empty variable of a script must not pass for an option that was left out, and a line break
/// would add a directive to the description.
CLI::Validator one_word()
{
    const auto check = [](const std::string& value) {
        return split(value).size() == 1 &&
                       trim(value).find_first_of("#\n") == std::string_view::npos
                   ? std::string()
                   : std::string("it takes one word");
    };
    return {check, ""};
}

/// The program's commands, and the values that their options got.
class CommandLine {
public:
    CommandLine()
    {
        app_.require_subcommand(1, 1);
        app_.set_help_flag("-h,--help", "show this message");
        app_.set_help_all_flag("--help-all", "show the options of all commands");
        app_.set_version_flag("--version", "", "show the version");
        help_ = app_.add_subcommand("help", "show the commands and their options");
        add_new();
        add_hosts();
        add_check();
        add_printers();
        add_haproxy();
        add_appliers();
        add_credentials();
        add_grants();
        table_ = app_.add_subcommand(
            "directives", "print what becomes of each directive of MMM's files, in Markdown");
        variables_ = app_.add_subcommand(
            "variables", "print which server variables matter, and why, in Markdown");
    }

    /// All commands with their options. Not after parse(): it would tell of one command only.
    [[nodiscard]] std::string whole_help() const { return app_.help("", CLI::AppFormatMode::All); }

    /// CLI11 tells of faults, and of a call for help, by exceptions; they end here.
    Result<Command> parse(const std::vector<std::string>& arguments, const std::string& version)
    {
        if (arguments.empty()) {
            return wrong("a command is missing; see mmm_config help");
        }
        const auto& first = arguments.front();
        if (!first.starts_with("-") && !is_command(first)) {
            return wrong(cat("command \"", first, "\" is not known; see mmm_config help"));
        }
        std::vector<std::string> reversed(arguments.rbegin(), arguments.rend());
        try {
            app_.parse(reversed);
        } catch (const CLI::CallForVersion&) {
            return Command(ShowText{cat("mmm_config ", version, "\n")});
        } catch (const CLI::CallForAllHelp&) {
            return Command(ShowText{CommandLine().whole_help()});
        } catch (const CLI::CallForHelp&) {
            return Command(ShowText{help()});
        } catch (const CLI::ParseError& error) {
            return wrong(cat(one_line(error.what()), "; see mmm_config help"));
        }
        return chosen();
    }

private:
    [[nodiscard]] bool is_command(const std::string& word) const
    {
        const auto commands = app_.get_subcommands([](const CLI::App*) { return true; });
        return std::ranges::any_of(
            commands, [&](const CLI::App* command) { return command->get_name() == word; });
    }

    void add_files(CLI::App* command)
    {
        command->add_option(
            "--config-dir", files_.directory, "where MMM's files are; otherwise where MMM looked");
        command->add_option(
            "--cluster", files_.cluster, "read mmm_mon_NAME.conf instead of mmm_mon.conf");
    }

    void add_new()
    {
        new_ = app_.add_subcommand(
            "new",
            "describe a cluster in one file: a new one, or without options that of MMM's files");
        auto* masters =
            new_->add_option("--masters", masters_, "the two masters, like M1=192.168.0.65,M2=...")
                ->delimiter(',');
        new_->add_option("--slaves", slaves_, "the slaves, in the same way")
            ->delimiter(',')
            ->needs(masters);
        new_->add_option(
                "--writer",
                created_.cluster.writer,
                "the address for writes; none behind a load balancer")
            ->check(one_word())
            ->needs(masters);
        new_->add_option("--readers", created_.cluster.readers, "the addresses for reads")
            ->delimiter(',')
            ->needs(masters);
        new_->add_option(
                "--config-dir",
                files_.directory,
                "where MMM's files are; otherwise where MMM looked")
            ->excludes(masters);
        new_->add_option(
                "--cluster", files_.cluster, "read mmm_mon_NAME.conf instead of mmm_mon.conf")
            ->excludes(masters);
        new_->add_option(
            "--durability",
            durability_,
            "lossless or available; otherwise lossless with three hosts, or with two and a third "
            "vote");
        auto* source = new_->add_option(
            "--source",
            created_.cluster.source,
            "HOST[:PORT] of a server that the cluster follows as a standby");
        source->check(one_word())->needs(masters);
        new_->add_flag(
                "--without-gtid",
                created_.cluster.is_without_gtid,
                "that server is MySQL with gtid_mode=OFF")
            ->needs(source);
        add_votes_and_fencing();
        new_->add_option("--output", created_.output, "the file; /etc/mmm-ha/cluster.conf");
        new_->add_flag("--yes", yes_, "do not ask before another one is replaced");
        new_->add_flag("--dry-run", dry_run_, "only tell what would be done");
    }

    void add_votes_and_fencing()
    {
        auto* device = new_->add_option(
            "--quorum-device",
            quorum_device_,
            "a third vote by corosync-qnetd, like arbiter=192.168.0.60");
        new_->add_option("--voter", voter_, "or by a node without a database, in the same way")
            ->excludes(device);
        auto* watchdog = new_->add_option(
            "--watchdog",
            created_.cluster.watchdog,
            "fence by sbd with this device, usually /dev/watchdog");
        watchdog->check(one_word());
        new_->add_option(
                "--watchdog-timeout",
                created_.cluster.watchdog_timeout,
                "seconds until it resets a host; 5, with a quorum device 15")
            ->needs(watchdog);
    }

    void add_haproxy()
    {
        haproxy_ = app_.add_subcommand(
            "haproxy", "print the configuration of an HAProxy in front of the hosts");
        add_files(haproxy_);
        haproxy_->add_option("--bind", bind_, "the address where it listens; otherwise all");
        const CLI::Range port(1, 65535);
        haproxy_->add_option("--writer-port", ports_.writer, "for writes; 3306")->check(port);
        haproxy_->add_option("--reader-port", ports_.reader, "for reads; 3307")->check(port);
        haproxy_->add_option("--health-port", ports_.health, "of mmm_health on the hosts; 8008")
            ->check(port);
    }

    void add_hosts()
    {
        host_ = app_.add_subcommand(
            "host", "make this host ready: settings, accounts, passwords, then the preflight");
        cluster_ = app_.add_subcommand("cluster", "make the cluster of the hosts, with pcs");
        for (auto* command : {host_, cluster_}) {
            add_files(command);
            command->add_flag("--yes", yes_, "do not ask");
            command->add_flag("--dry-run", dry_run_, "only tell what would be done");
        }
    }

    void add_check()
    {
        check_ = app_.add_subcommand("check", "tell all that is wrong with MMM's files");
        check_->add_option("paths", paths_, "files, or directories with all of them");
    }

    void add_printers()
    {
        pcs_ = app_.add_subcommand("pcs", "print the commands of pcs that make the cluster");
        crmsh_ = app_.add_subcommand("crmsh", "print the lines of \"crm configure\" that make it");
        cib_ = app_.add_subcommand("cib", "print its configuration as XML");
        for (auto* command : {pcs_, crmsh_, cib_}) {
            add_files(command);
        }
    }

    void add_appliers()
    {
        diff_ = app_.add_subcommand("diff", "tell what would change in the running cluster");
        apply_ = app_.add_subcommand("apply", "tell it, and make the changes, all at once");
        for (auto* command : {diff_, apply_}) {
            add_files(command);
        }
        apply_->add_flag("--yes", yes_, "do not ask");
        apply_->add_flag("--dry-run", dry_run_, "only tell what would be done");
        apply_->add_flag(
            "--fencing-later",
            fencing_later_,
            "also without a fencing device; nothing starts before there is one");
    }

    void add_credentials()
    {
        credentials_ = app_.add_subcommand("credentials", "write the file of passwords, mode 600");
        add_files(credentials_);
        credentials_
            ->add_option("--output", output_, "the file, usually /etc/mmm-ha/credentials.cnf")
            ->required();
    }

    void add_grants()
    {
        grants_ = app_.add_subcommand(
            "grants", "print the SQL that makes the accounts of the agent and of replication");
        grants_->add_option("--server", server_, std::string(model::supported_series()));
        grants_->add_option("--agent-user", names_.agent, "mmm_agent when not given");
        grants_->add_option(
            "--replication-user", names_.replication, "mmm_replication when not given");
        grants_->add_option(
            "--monitor-user", names_.monitor, "also one that only looks, like mmm_monitor");
        grants_->add_option(
            "--from", names_.network, "from where they log in, like 192.168.0.%; % when not given");
        grants_->add_flag(
            "--existing",
            names_.exist,
            "the accounts for the network are there, as MMM's are, and get what they lack");
        privileges_ = grants_->add_flag(
            "--table", table_only_, "instead: the privileges of every series, in Markdown");
    }

    [[nodiscard]] std::string help() const
    {
        for (auto* command : app_.get_subcommands()) {
            return command->help("mmm_config");
        }
        return app_.help();
    }

    [[nodiscard]] Result<Command> chosen() const
    {
        if (help_->parsed()) {
            return Command(ShowText{CommandLine().whole_help()});
        }
        if (new_->parsed()) {
            return chosen_new();
        }
        if (host_->parsed()) {
            return Command(PrepareHost{files_, yes_, dry_run_});
        }
        if (cluster_->parsed()) {
            return Command(MakeCluster{files_, yes_, dry_run_});
        }
        if (grants_->parsed()) {
            return chosen_grants();
        }
        if (haproxy_->parsed()) {
            return chosen_haproxy();
        }
        if (check_->parsed()) {
            return Command(Check{paths_});
        }
        if (diff_->parsed()) {
            return Command(ShowDifference{files_});
        }
        if (apply_->parsed()) {
            return Command(Apply{files_, yes_, fencing_later_, dry_run_});
        }
        if (credentials_->parsed()) {
            return Command(WriteCredentials{files_, output_});
        }
        if (variables_->parsed()) {
            return Command(PrintVariableTable{});
        }
        if (table_->parsed()) {
            return Command(PrintDirectiveTable{});
        }
        const auto format =
            pcs_->parsed() ? Format::pcs : (crmsh_->parsed() ? Format::crmsh : Format::cib);
        return Command(PrintCluster{format, files_});
    }

    [[nodiscard]] Result<Command> chosen_new() const
    {
        auto command = created_;
        command.yes = yes_;
        command.files = files_;
        command.dry_run = dry_run_;
        for (const auto& [words, hosts] :
             {std::pair{&masters_, &command.cluster.masters},
              std::pair{&slaves_, &command.cluster.slaves}}) {
            for (const auto& word : *words) {
                auto host = parse_named_host(word);
                if (!host) {
                    return host.error();
                }
                hosts->push_back(std::move(*host));
            }
        }
        for (const auto& [option, word, vote] :
             {std::tuple{"--quorum-device", &quorum_device_, &command.cluster.quorum_device},
              std::tuple{"--voter", &voter_, &command.cluster.voter}}) {
            if (new_->count(option) == 0) {
                continue;
            }
            auto host = parse_named_host(*word);
            if (!host) {
                return host.error();
            }
            *vote = std::move(*host);
        }
        if (!durability_.empty()) {
            command.cluster.durability = model::parse_durability(to_lower(durability_));
            if (!command.cluster.durability) {
                return wrong(
                    cat("durability \"", durability_, "\" is not known; lossless or available"));
            }
        }
        return Command(std::move(command));
    }

    [[nodiscard]] Result<Command> chosen_haproxy() const
    {
        PrintHaproxy command{files_, ports_};
        if (haproxy_->count("--bind") > 0) {
            command.ports.address = net::parse_ip_address(trim(bind_, " []"));
            if (!command.ports.address) {
                return wrong(
                    cat("--bind \"", bind_, "\" is no IP address; give it without a port"));
            }
        }
        if (ports_.writer == ports_.reader) {
            return wrong(
                cat("writes and reads both have the port ",
                    ports_.writer,
                    "; give --writer-port and --reader-port two ports"));
        }
        return Command(std::move(command));
    }

    [[nodiscard]] Result<Command> chosen_grants() const
    {
        if (privileges_->count() > 0) {
            const auto options = grants_->get_options();
            const auto given = std::ranges::count_if(
                options, [](const CLI::Option* option) { return option->count() > 0; });
            return given == 1 ? Result<Command>(PrintPrivilegeTable{})
                              : Result<Command>(wrong("--table stands alone"));
        }
        if (server_.empty()) {
            return wrong(
                cat("which server? give --server and its series: ", model::supported_series()));
        }
        const auto series = model::parse_series(server_);
        if (!series) {
            return wrong(
                cat("server \"", server_, "\" is not known; give ", model::supported_series()));
        }
        return Command(PrintGrants{*series, names_});
    }

    static std::string one_line(std::string_view text) { return join(split(text, "\n"), "; "); }

    CLI::App app_{
        "What an installation of mmm-ha needs, and what becomes of MySQL-MMM's files.",
        "mmm_config"};
    CLI::App* help_ = nullptr;
    CLI::App* new_ = nullptr;
    CLI::App* host_ = nullptr;
    CLI::App* cluster_ = nullptr;
    CLI::App* check_ = nullptr;
    CLI::App* pcs_ = nullptr;
    CLI::App* crmsh_ = nullptr;
    CLI::App* cib_ = nullptr;
    CLI::App* haproxy_ = nullptr;
    CLI::App* diff_ = nullptr;
    CLI::App* apply_ = nullptr;
    CLI::App* credentials_ = nullptr;
    CLI::App* grants_ = nullptr;
    CLI::App* table_ = nullptr;
    CLI::App* variables_ = nullptr;
    CLI::Option* privileges_ = nullptr;
    CreateDescription created_;
    std::vector<std::string> masters_;
    std::vector<std::string> slaves_;
    std::string quorum_device_;
    std::string voter_;
    std::string bind_;
    model::HaproxyPorts ports_;
    std::string durability_;
    MmmFiles files_;
    std::vector<std::string> paths_;
    std::string output_;
    std::string server_;
    model::AccountNames names_;
    bool table_only_ = false;
    bool yes_ = false;
    bool dry_run_ = false;
    bool fencing_later_ = false;
};

} // namespace

Result<Command>
parse_command_line(const std::vector<std::string>& arguments, const std::string& version)
{
    return CommandLine().parse(arguments, version);
}

} // namespace mmm::config_tool
