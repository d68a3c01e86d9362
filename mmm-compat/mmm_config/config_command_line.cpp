// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/config_command_line.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/command/command_frame.h"

#include <algorithm>
#include <array>
#include <functional>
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
std::string check_one_word(const std::string& value)
{
    const bool is_one_word =
        split(value).size() == 1 && trim(value).find_first_of("#\n") == std::string_view::npos;
    return is_one_word ? "" : "it takes one word";
}

/// The program's commands, and the values of their options.
class CommandLine {
public:
    explicit CommandLine(const std::string& version)
    {
        program_.version = version;
        program_.help = command::Help::command;
        add_new();
        add_plan();
        add_hosts();
        add_check();
        add_printer("pcs", "print the commands of pcs that make the cluster", Format::pcs);
        add_printer(
            "crmsh", "print the lines of \"crm configure\" that make the cluster", Format::crmsh);
        add_printer("cib", "print the cluster's configuration as XML", Format::cib);
        add_haproxy();
        add_appliers();
        add_options_of_change(add("alerts", "set up the traps and hooks of alert.cnf", [this] {
            return Command(SetUpAlerts{yes_, dry_run_, json_});
        }));
        add_options_of_change(
            add("leave", "hand all servers back to systemd, as plain replication", [this] {
                return Command(Leave{yes_, dry_run_, json_});
            }));
        add_credentials();
        add_grants();
        add("directives", "print what becomes of each directive of MMM's files, in Markdown", [] {
            return Command(PrintDirectiveTable{});
        });
        add("variables", "print which server variables matter, and why, in Markdown", [] {
            return Command(PrintVariableTable{});
        });
    }

    Result<Command> parse(const command::Words& arguments)
    {
        const auto text = command::parse(program_, arguments);
        RETURN_IF_ERROR(text);
        return text->empty() ? chosen_() : Command(ShowText{*text});
    }

private:
    using Choice = std::function<Result<Command>()>;

    command::Command& add(const char* name, const char* help, Choice choice)
    {
        return program_.add_command(name, help, [this, choice = std::move(choice)] {
            chosen_ = choice;
            return Result<>();
        });
    }

    std::array<command::Option*, 2> add_files(command::Command& to)
    {
        return {
            &to.add(
                   "--config-dir",
                   &files_.directory,
                   "the directory of the configuration files; by default the standard directories "
                   "are searched")
                 .takes_directory(),
            &to.add(
                "--cluster", &files_.cluster, "read mmm_mon_NAME.conf instead of mmm_mon.conf")};
    }

    void add_yes_and_dry_run(command::Command& to, const char* help_of_yes = "do not ask")
    {
        to.add("--yes", &yes_, help_of_yes);
        to.add("--dry-run", &dry_run_, "only show what would be done");
    }

    void add_json(command::Command& to) { to.add("--json", &json_, "print the answer as JSON"); }

    void add_options_of_change(command::Command& to)
    {
        add_yes_and_dry_run(to);
        to.add("--json", &json_, "print the changes as JSON; needs --yes or --dry-run");
    }

    void add_check()
    {
        auto& added = add("check", "report all errors in MMM's configuration files", [this] {
            return Command(Check{paths_, json_});
        });
        added.add("paths", &paths_, "configuration files, or directories that contain them")
            .takes_file();
        add_json(added);
    }

    void add_new()
    {
        auto& added =
            add("new",
                "write cluster.conf for a new cluster, or without options from MMM's files",
                [this] { return chosen_new(); });
        auto& cluster = created_.cluster;
        const auto& masters =
            added.add("--masters", &masters_, "the two masters, like M1=192.168.0.65,M2=...")
                .comma_separated();
        added.add("--slaves", &slaves_, "the slaves, in the same way")
            .comma_separated()
            .needs(masters);
        added
            .add(
                "--writer",
                &cluster.writer,
                "the address for writes; omit it behind a load balancer")
            .checked_by(check_one_word)
            .needs(masters);
        added.add("--readers", &cluster.readers, "the addresses for reads")
            .comma_separated()
            .needs(masters);
        for (auto* option : add_files(added)) {
            option->excludes(masters);
        }
        added
            .add(
                "--durability",
                &durability_,
                "lossless (the default), or available, with which a failover can lose the last "
                "commits; a value in the file that is replaced stays")
            .suggests_words({"lossless", "available"});
        added
            .add(
                "--rebuild",
                &cluster.rebuild,
                "auto: the cluster itself gives a broken replica new data; the default is manual")
            .suggests_words({"manual", "auto"});
        added
            .add(
                "--source",
                &cluster.source,
                "HOST[:PORT] of a server that the cluster replicates from as a standby")
            .checked_by(check_one_word)
            .needs(masters);
        added.add(
            "--without-gtid",
            &cluster.is_without_gtid,
            "the running servers, or the --source, are MySQL with gtid_mode=OFF");
        add_votes_and_watchdog(added);
        added
            .add(
                "--name",
                &cluster.name,
                "the name of the cluster; by default mmm- and the first master's name")
            .checked_by(check_one_word);
        added
            .add(
                "--output",
                &created_.output,
                "the file to write; /etc/mmm-ha/cluster.conf when not given")
            .takes_file();
        add_yes_and_dry_run(added, "do not ask before an existing file is replaced");
    }

    void add_votes_and_watchdog(command::Command& added)
    {
        auto& cluster = created_.cluster;
        const auto& device = added.add(
            "--quorum-device",
            &quorum_device_,
            "a third vote by corosync-qnetd, like arbiter=192.168.0.60");
        added.add("--voter", &voter_, "a third vote by a node without a database, as NAME=ADDRESS")
            .excludes(device);
        const auto& watchdog = added
                                   .add(
                                       "--watchdog",
                                       &cluster.watchdog,
                                       "fence by sbd with this device, usually /dev/watchdog")
                                   .checked_by(check_one_word)
                                   .takes_file();
        added
            .add(
                "--watchdog-timeout",
                &cluster.watchdog_timeout,
                "seconds until the watchdog resets a host; usually 5, with a quorum device 15")
            .needs(watchdog);
        added.add(
            "--max-silence",
            &cluster.max_silence,
            "seconds for which a host may stall without being fenced; 3 for a new cluster");
    }

    void add_plan()
    {
        auto& added =
            add("plan", "look at all hosts, and show how they would become a cluster", [this] {
                return Command(
                    ShowPlan{files_, is_of_this_host_, paths_, json_, is_verbose_, tries_ports_});
            });
        add_files(added);
        add_json(added);
        const auto& own = added.add(
            "--this-host", &is_of_this_host_, "only print this host's report, for use without ssh");
        added.add("--verbose", &is_verbose_, "list every step");
        added
            .add(
                "--try-ports",
                &tries_ports_,
                "only try the ports; plan runs this on all hosts at once")
            .excludes(own);
        added.add("reports", &paths_, "files with the reports of hosts, which then need no ssh")
            .takes_file()
            .excludes(own);
    }

    void add_hosts()
    {
        auto& host =
            add("host",
                "make this host ready: settings, accounts, passwords, then check the setup",
                [this] { return Command(PrepareHost{files_, yes_, dry_run_, json_}); });
        auto& cluster = add("cluster", "make the cluster of the hosts, with pcs", [this] {
            return Command(MakeCluster{files_, yes_, dry_run_, json_, keeps_nodes_});
        });
        for (auto* each : {&host, &cluster}) {
            add_files(*each);
            add_options_of_change(*each);
        }
        cluster.add(
            "--keep-nodes",
            &keeps_nodes_,
            "leave a running cluster alone if it has other nodes; apply adds and removes hosts");
    }

    void add_printer(const char* name, const char* help, Format format)
    {
        add_files(
            add(name, help, [this, format] { return Command(PrintCluster{format, files_}); }));
    }

    void add_haproxy()
    {
        auto& added =
            add("haproxy", "print the configuration of an HAProxy in front of the hosts", [this] {
                return chosen_haproxy();
            });
        add_files(added);
        added.add("--bind", &bind_, "the address where HAProxy listens; all when not given");
        added.add("--writer-port", &ports_.writer, "the port for writes; 3306 when not given")
            .within(1, 65535);
        added.add("--reader-port", &ports_.reader, "the port for reads; 3307 when not given")
            .within(1, 65535);
        added
            .add(
                "--health-port",
                &ports_.health,
                "the port of mmm_health on the hosts; 8008 when not given")
            .within(1, 65535);
    }

    void add_appliers()
    {
        auto& diff = add("diff", "show what would change in the running cluster", [this] {
            return Command(ShowDifference{files_, json_});
        });
        add_files(diff);
        add_json(diff);
        auto& apply = add("apply", "make all hosts and the cluster match cluster.conf", [this] {
            const auto wait = waits_ ? std::optional(std::chrono::seconds(timeout_)) : std::nullopt;
            return Command(
                Apply{
                    files_,
                    yes_,
                    fencing_later_,
                    dry_run_,
                    json_,
                    wait,
                    is_of_this_host_,
                    is_verbose_});
        });
        add_files(apply);
        add_options_of_change(apply);
        apply.add(
            "--this-host",
            &is_of_this_host_,
            "use no ssh: change only the cluster's configuration");
        apply.add("--verbose", &is_verbose_, "list every step in the plan");
        const auto& wait = apply.add("--wait", &waits_, "return when clients can write");
        apply
            .add("--timeout", &timeout_, "the seconds after which --wait fails; 300 when not given")
            .within(1, 86400)
            .needs(wait);
        apply.add(
            "--fencing-later",
            &fencing_later_,
            "apply even without a fencing device; nothing starts until there is one");
    }

    void add_credentials()
    {
        auto& added = add("credentials", "write the file of passwords, mode 600", [this] {
            return Command(WriteCredentials{files_, output_});
        });
        add_files(added);
        added.add("--output", &output_, "the file, usually /etc/mmm-ha/credentials.cnf")
            .required()
            .takes_file();
    }

    void add_grants()
    {
        auto& added =
            add("grants",
                "print the SQL that makes the accounts of the agent and of replication",
                [this] { return chosen_grants(); });
        added.add("--server", &server_, std::string(model::supported_series()))
            .suggests_words(split(
                "mysql-5.6 mysql-5.7 mysql-8.0 mysql-8.4 mysql-9.7 mariadb-10.5 mariadb-10.6 "
                "mariadb-10.11 mariadb-11.4 mariadb-11.8 mariadb-12.0"));
        added.add("--agent-user", &names_.agent, "mmm_agent when not given");
        added.add("--replication-user", &names_.replication, "mmm_replication when not given");
        added.add(
            "--monitor-user",
            &names_.monitor,
            "also create a read-only monitoring account, like mmm_monitor");
        added.add(
            "--from",
            &names_.network,
            "the addresses of the cluster's hosts, with commas between them");
        added.add(
            "--existing",
            &names_.exist,
            "the accounts for the network exist already, as after MMM; grant them what they lack");
        added.add(
            "--table",
            &table_only_,
            "print the privileges for every major version instead, in Markdown");
    }

    [[nodiscard]] const command::Command& declared(std::string_view name) const
    {
        return *program_.find_command(name);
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
                RETURN_IF_ERROR(host);
                hosts->push_back(std::move(*host));
            }
        }
        for (const auto& [option, word, vote] :
             {std::tuple{"--quorum-device", &quorum_device_, &command.cluster.quorum_device},
              std::tuple{"--voter", &voter_, &command.cluster.voter}}) {
            if (!declared("new").has(option)) {
                continue;
            }
            auto host = parse_named_host(*word);
            RETURN_IF_ERROR(host);
            *vote = std::move(*host);
        }
        auto& rebuild = command.cluster.rebuild;
        rebuild = to_lower(rebuild);
        if (!rebuild.empty() && rebuild != "manual" && rebuild != "auto") {
            return wrong(cat("rebuild \"", rebuild, "\" is not known; manual or auto"));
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
        if (declared("haproxy").has("--bind")) {
            command.ports.address = net::parse_ip_address(trim(bind_, " []"));
            if (!command.ports.address) {
                return wrong(
                    cat("--bind \"", bind_, "\" is not an IP address; give it without a port"));
            }
        }
        if (ports_.writer == ports_.reader) {
            return wrong(
                cat("writes and reads both have the port ",
                    ports_.writer,
                    "; give --writer-port and --reader-port different ports"));
        }
        return Command(std::move(command));
    }

    [[nodiscard]] Result<Command> chosen_grants() const
    {
        if (declared("grants").has("--table")) {
            const auto given =
                std::ranges::count_if(declared("grants").options, &command::Option::is_given);
            return given == 1
                       ? Result<Command>(PrintPrivilegeTable{})
                       : Result<Command>(wrong("--table cannot be combined with other options"));
        }
        if (server_.empty()) {
            return wrong(cat(
                "which server? give --server and its major version: ", model::supported_series()));
        }
        const auto series = model::parse_series(server_);
        if (!series) {
            return wrong(
                cat("server \"", server_, "\" is not known; give ", model::supported_series()));
        }
        return Command(PrintGrants{*series, names_});
    }

    command::Program program_{
        {"mmm_config",
         "Sets up the hosts and the cluster for mmm-ha, and converts MySQL-MMM's files."}};
    Choice chosen_;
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
    bool json_ = false;
    bool yes_ = false;
    bool dry_run_ = false;
    bool fencing_later_ = false;
    bool keeps_nodes_ = false;
    bool waits_ = false;
    bool is_verbose_ = false;
    bool tries_ports_ = false;
    bool is_of_this_host_ = false;
    unsigned timeout_ = 300;
};

} // namespace

Result<Command>
parse_command_line(const std::vector<std::string>& arguments, const std::string& version)
{
    return CommandLine(version).parse(arguments);
}

} // namespace mmm::config_tool
