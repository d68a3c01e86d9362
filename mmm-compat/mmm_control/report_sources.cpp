// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/report_sources.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/errno_text.h"
#include "lib/base/guarded_path.h"
#include "lib/base/subprocess.h"
#include "lib/base/surroundings.h"
#include "lib/base/text.h"
#include "lib/config/option_file.h"
#include "lib/model/server/error_log.h"
#include "lib/model/server/server_text.h"
#include "lib/model/server/waiting_settings.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/configured_settings.h"
#include "lib/node/observe.h"
#include "lib/node/read_options.h"
#include "lib/tools/adapters/mmm_config_file.h"
#include "lib/tools/model/report/log_hours.h"
#include "lib/tools/model/report/report_filter.h"

#include <fcntl.h>
#include <fnmatch.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <ctime>
#include <filesystem>
#include <utility>

namespace mmm::control {

namespace {

namespace fs = std::filesystem;

constexpr std::chrono::seconds report_tool_limit{60};
constexpr off_t most_of_a_file = 32 << 20;

/// From the beginning of a line.
Result<std::string> end_of_file(const std::string& path)
{
    const auto file = open_guarded(path, O_RDONLY);

    struct stat status{};

    if (!file.valid() || ::fstat(file.get(), &status) != 0) {
        return system_error(cat("read \"", path, "\""));
    }
    const auto from = std::max<off_t>(status.st_size - most_of_a_file, 0);
    std::string text(static_cast<std::size_t>(status.st_size - from), '\0');
    const auto got = ::pread(file.get(), text.data(), text.size(), from);
    if (got < 0) {
        return system_error(cat("read \"", path, "\""));
    }
    text.resize(static_cast<std::size_t>(got));
    return from == 0
               ? text
               : cat("[only the last 32 MiB]", text.substr(std::min(text.find('\n'), text.size())));
}

std::vector<fs::path> files_in(const std::string& directory)
{
    std::vector<fs::path> files;
    std::error_code failed;
    for (fs::directory_iterator each(directory, failed), end; !failed && each != end;
         each.increment(failed)) {
        if (std::error_code ignored; each->is_regular_file(ignored)) {
            files.push_back(each->path());
        }
    }
    std::ranges::sort(files);
    return files;
}

/// Other files in these directories belong to other programs, whose secrets we cannot recognize.
bool is_configuration_of_cluster(const std::string& name)
{
    return !config::is_mmm_log_file(name) &&
           std::ranges::any_of(
               split("cluster.conf mmm_common*.conf mmm_mon*.conf mmm_agent*.conf mmm_tools.conf"),
               [&](const auto& pattern) {
                   return ::fnmatch(pattern.c_str(), name.c_str(), 0) == 0;
               });
}

std::string facts_text(const model::HostFacts& host)
{
    if (!host.facts) {
        return cat(host.name, ": ", host.error, "\n");
    }
    const auto& facts = *host.facts;
    const auto& semi = facts.semi_sync;
    auto text =
        cat(host.name,
            ": ",
            facts.version,
            ", server_id ",
            facts.identity.server_id,
            facts.read_only ? ", read-only" : ", writable",
            "\n  executed: ",
            facts.executed.to_text(),
            facts.binlog_place.known() ? cat("\n  binlog position: ", facts.binlog_place.to_text())
                                       : "",
            "\n  semi-sync: ",
            semi.source_active ? "commits wait" : "commits do not wait",
            ", ",
            semi.replicas,
            " replicas, ",
            semi.replica_enabled ? "acknowledges" : "does not acknowledge",
            "\n");
    if (const auto& link = facts.link) {
        text +=
            cat("  source: ",
                link->source_host,
                link->running() ? ", replicates" : ", does not replicate",
                "\n  received: ",
                link->received.to_text(),
                "\n  I/O thread error: ",
                link->receiver_errno,
                " ",
                link->receiver_error,
                "\n  SQL thread error: ",
                link->applier_errno,
                " ",
                link->applier_error,
                "\n");
    }
    return text;
}

class ReportGatherer {
public:
    ReportGatherer(const CommandLine& line, ControlCluster& cluster, const Limits& limits)
        : line_(line)
        , cluster_(cluster)
        , limits_(limits)
    {
    }

    ReportMaterial gather() &&
    {
        find_settings();
        for (const auto step :
             {&ReportGatherer::add_versions,
              &ReportGatherer::add_configuration,
              &ReportGatherer::add_server_options,
              &ReportGatherer::add_states,
              &ReportGatherer::add_notes,
              &ReportGatherer::add_logs}) {
            if (cluster_.interrupted() == 0) {
                (this->*step)();
            }
        }
        material_.secrets.merge(filter_.secrets());
        return std::move(material_);
    }

private:
    void add(std::string name, Result<std::string> text)
    {
        material_.parts.push_back({std::move(name), std::move(text)});
    }

    void learn_secrets(const Result<std::string>& configuration)
    {
        filter_.learn(configuration.value_or(""));
        // As a server reads them: with their escapes undone.
        for (const auto& group :
             config::parse_option_file(configuration.value_or("")).value_or({})) {
            if (const auto found = group.second.find("password"); found != group.second.end()) {
                material_.secrets.insert(found->second);
            }
        }
    }

    /// With `is_verdict` the output counts whatever the exit status is.
    Result<std::string> output_of(std::vector<std::string> argv, bool is_verdict = false)
    {
        const auto command = join(argv, " ");
        if (cluster_.interrupted() != 0) {
            return Error{Errc::refused, "interrupted"};
        }
        argv.insert(argv.begin(), "/usr/bin/env");
        const auto done = run_program(argv, Deadline::after(report_tool_limit));
        RETURN_IF_ERROR(done);
        if (done->exit_status != 0 && !is_verdict) {
            const auto said =
                trim(done->standard_error.empty() ? done->standard_output : done->standard_error);
            return Error{
                Errc::tool_failed,
                cat("\"", command, "\" failed: ", said.substr(0, said.find('\n')))};
        }
        return cat(done->standard_output, is_verdict ? done->standard_error : "");
    }

    Result<std::string> reply_to(std::vector<std::string> words)
    {
        if (!line_.cluster.empty()) {
            words.insert(words.begin(), cat("@", line_.cluster));
        }
        std::error_code ignored;
        words.insert(words.begin(), fs::read_symlink("/proc/self/exe", ignored));
        // "why" ends with 1 when it has found a problem, which is what a report is for.
        const bool is_verdict = words.back() == "why" && !hosts_.empty();
        return output_of(std::move(words), is_verdict);
    }

    /// Without a cluster they are the agent's defaults.
    void find_settings()
    {
        model::ResourceDefinition database;
        database.id = "mysql";
        if (const auto look = look_at_cluster(cluster_, line_.cluster, limits_)) {
            database = look->roles.definition;
            for (const auto& host : look->roles.hosts) {
                hosts_.push_back(host.name);
            }
        }
        settings_ = mysql::configured_settings(database);
    }

    void add_versions()
    {
        auto text = cat("mmm-ha ", MMM_VERSION, "\n\n", read_guarded("/etc/os-release"));
        for (const auto& argv : std::vector<std::vector<std::string>>{
                 {"uname", "-a"},
                 {settings_.binary, "--version"},
                 {"pacemakerd", "--version"},
                 {"corosync", "-v"},
                 {"pcs", "--version"}}) {
            const auto said = output_of(argv);
            text +=
                cat("\n# ", join(argv, " "), "\n", said ? *said : cat(said.error().message, "\n"));
        }
        add("versions.txt", text);
    }

    /// With the files that it includes.
    Result<std::string> harmless_part_of(const std::string& name, const std::string& folder)
    {
        auto contents = config::read_mmm_config(name, {folder});
        if (contents.files.empty() && !contents.errors.empty()) {
            return Error{Errc::bad_on_this_host, contents.errors.front()};
        }
        // The messages may quote a line.
        return cat(
            filter_.description(std::move(contents.assignments)),
            contents.errors.empty() ? ""
                                    : "# Invalid lines are left out; see \"mmm_config check\".\n");
    }

    void add_configuration()
    {
        // The status section adds the history of actions, by which crm_simulate decides as the
        // cluster did.
        auto cib = output_of({"cibadmin", "--query"});
        cib = cib ? cib : end_of_file("/var/lib/pacemaker/cib/cib.xml");
        add("cib.xml", cib ? Result<std::string>(filter_.cib(*cib)) : cib);
        const auto corosync = end_of_file("/etc/corosync/corosync.conf");
        add("corosync.conf",
            corosync ? Result<std::string>(filter_.corosync_file(*corosync)) : corosync);
        for (const auto* folder : {"/etc/mmm-ha", "/etc/mysql-mmm"}) {
            for (const auto& path : files_in(folder)) {
                learn_secrets(end_of_file(path));
                if (const auto name = path.filename().string(); is_configuration_of_cluster(name)) {
                    add(cat(path.parent_path().filename().string(), "-", name),
                        harmless_part_of(name, folder));
                }
            }
        }
        for (const auto& path :
             {settings_.credentials,
              cat(environment_value("HOME", "/root"), "/.my.cnf"),
              cat("/etc/mysql/debian.cnf")}) {
            learn_secrets(end_of_file(path));
        }
    }

    void add_server_options()
    {
        auto further = settings_.additional_parameters;
        if (!settings_.log.empty()) {
            further.insert(further.begin(), cat("--log-error=", settings_.log));
        }
        const auto options =
            mysql::read_server_options(settings_.binary, settings_.config, further);
        const auto text = filter_.server_options(model::by_name(options.value_or({})));
        add("server-options.txt", options ? Result<std::string>(text) : options.error());
        error_logs_ = model::error_log_files(
            options.value_or(model::list_options({}, further)),
            settings_.datadir,
            settings_.pid_file,
            cluster_.requester().node);
    }

    void add_states()
    {
        for (const auto* command : {"show", "checks", "why", "history"}) {
            add(cat(command, ".txt"), reply_to({command}));
        }
        add("crm_mon.txt", output_of({"crm_mon", "--one-shot", "--inactive", "--include=all"}));
        add("quorum.txt", output_of({"corosync-quorumtool", "-s"}, true));
        std::string servers;
        for (const auto& host :
             mysql::observe_hosts(settings_, hosts_, Deadline::after(limits_.servers))) {
            servers += facts_text(host);
        }
        const Error blind{
            Errc::unreachable, "the hosts and parameters could not be read from the cluster"};
        add("servers.txt", hosts_.empty() ? Result<std::string>(blind) : servers);
        add("preflight.txt",
            hosts_.empty()
                ? blind
                : output_of(
                      {"crm_resource", "--resource", settings_.resource, "--validate=10"}, true));
    }

    /// By name: the same folders have statements for the server, and copies of its log.
    void add_notes()
    {
        for (const auto* folder : {model::runtime_directory, model::lasting_directory}) {
            for (const auto& path : files_in(folder)) {
                if (std::ranges::any_of(model::stored::table, [&](const auto& value) {
                        return value.use == model::stored::reported &&
                               ::fnmatch(
                                   model::whole_name(value, "*").c_str(),
                                   path.filename().c_str(),
                                   0) == 0;
                    })) {
                    add(cat("notes-", path.filename().string()), end_of_file(path));
                }
            }
        }
    }

    [[nodiscard]] Result<std::string> last_hours_in(const std::string& path) const
    {
        const std::time_t now = wall_clock();
        std::tm local{};
        ::localtime_r(&now, &local);
        const model::LogSpan span{now, std::int64_t{line_.command->hours} * 3600, local.tm_gmtoff};
        const auto text = end_of_file(path);
        const auto rotated = end_of_file(cat(path, ".1")).value_or("");
        RETURN_IF_ERROR(text);
        return cat(model::last_hours_of(rotated, span), model::last_hours_of(*text, span));
    }

    void add_server_log(const std::string& name, const std::string& path)
    {
        const auto text = last_hours_in(path);
        add(name, text ? Result<std::string>(model::log_without_values(*text)) : text);
    }

    void add_logs()
    {
        for (const auto* program : {"pacemaker", "corosync"}) {
            const auto text = last_hours_in(cat("/var/log/", program, "/", program, ".log"));
            add(cat("log-", program, ".txt"),
                text ? Result<std::string>(model::log_without_cib_values(*text)) : text);
        }
        for (const auto& path : files_in("/var/log/mmm-ha")) {
            if (path.extension() == ".log") {
                add_server_log(cat("log-mmm-ha-", path.stem().string(), ".txt"), path);
            }
        }
        if (!error_logs_.empty()) {
            const auto there = std::ranges::find_if(error_logs_, [](const std::string& path) {
                return ::access(path.c_str(), F_OK) == 0;
            });
            add_server_log(
                "log-server.txt", there == error_logs_.end() ? error_logs_.front() : *there);
        }
        const std::vector<std::string> journal{
            "journalctl",
            "--no-pager",
            "--output=short-iso",
            "--lines=50000",
            cat("--since=-", line_.command->hours, "h")};
        const auto journal_of = [&](const std::vector<std::string>& filter) {
            auto argv = journal;
            argv.append_range(filter);
            const auto text = output_of(std::move(argv));
            return text ? Result<std::string>(
                              model::log_without_cib_values(model::journal_without_server(*text)))
                        : text;
        };
        add("journal-cluster.txt",
            journal_of({"--unit=pacemaker", "--unit=corosync*", "--unit=sbd", "--unit=mmm-*"}));
        add("journal-commands.txt", journal_of({"--identifier=mmm_control"}));
    }

    const CommandLine& line_;
    ControlCluster& cluster_;
    const Limits& limits_;
    mysql::Settings settings_;
    std::vector<std::string> hosts_;
    std::vector<std::string> error_logs_;
    model::ReportFilter filter_;
    ReportMaterial material_;
};

} // namespace

ReportMaterial gather_report(const CommandLine& line, ControlCluster& cluster, const Limits& limits)
{
    return ReportGatherer(line, cluster, limits).gather();
}

} // namespace mmm::control
