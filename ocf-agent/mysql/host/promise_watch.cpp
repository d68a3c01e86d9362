// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/promise_watch.h"

#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/encoded_field.h"
#include "lib/base/log.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/model/server/preflight.h"
#include "lib/model/stored/stored_state.h"
#include "lib/model/writer/writer_lease.h"
#include "lib/node/agent_state.h"
#include "lib/node/binlog_archive.h"
#include "lib/node/client_hold.h"
#include "ocf-agent/mysql/host/login_watch.h"
#include "ocf-agent/mysql/host/option_watch.h"
#include "ocf-agent/mysql/host/package_care.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/server/budgets.h"

#include <algorithm>
#include <filesystem>

namespace mmm::mysql {

namespace {

namespace fs = std::filesystem;

constexpr std::int64_t variables_interval_ms = 30000;
constexpr std::int64_t host_interval_ms = 900000;

bool is_time_for(std::int64_t done_at_ms, std::int64_t interval_ms)
{
    return done_at_ms == 0 || uptime_ms() - done_at_ms >= interval_ms;
}

std::vector<model::Doubt> doubts_of(const model::PreflightHost& host)
{
    std::vector<model::Doubt> doubts;
    for (auto& fault : model::promise_faults(host)) {
        doubts.push_back({std::move(fault.text)});
    }
    return doubts;
}

void look_at_variables(
    const std::string& resource, db::Server& server, const model::HostFacts& self)
{
    const auto read = server.read_variables();
    auto doubts = read ? doubts_of({self.name, self.address, self.is_master, self.facts, *read})
                       : std::vector<model::Doubt>{{cat("not checked: ", read.error().message)}};
    const auto filter = self.is_master && self.facts->link ? self.facts->link->filter : "";
    if (!filter.empty()) {
        doubts.push_back(
            {cat("its replication filters out changes (",
                 filter,
                 "), so it cannot take over without data loss; remove that setting, then "
                 "mmm_clone ",
                 self.name),
             true});
    }
    if (self.facts->semi_sync.has_other_receivers && self.facts->read_only) {
        doubts.push_back({"a named replication channel is running, so this host sends no semi-sync "
                          "acknowledgements; move that channel to the writer"});
    }
    // A server whose commits wait does not tell the filters of its log.
    const bool has_filters = read && read->variables.contains("binlog_do_db");
    const auto last = read_agent_state(resource).promise;
    const auto log_fault = has_filters ? model::log_fault(*read) : last.log_fault;
    // They change only with a restart, which ends this memory as well.
    if (read && !has_filters && !last.has_seen_log_filters) {
        doubts.push_back({"not checked: the filters of the binary log, because a commit or a "
                          "statement may hold the log's lock"});
    }
    if (!log_fault.empty() && self.is_master) {
        doubts.push_back({cat(log_fault, "; remove the filter from my.cnf")});
    }
    update_agent_state(resource, [&](AgentState& state) {
        state.promise.variables_at_ms = uptime_ms();
        state.promise.log_fault = log_fault;
        state.promise.has_seen_log_filters |= has_filters;
        want_if_any(model::attribute_name("filter", resource), encode_field(filter), state);
        want_doubts(resource, state.promise.variable_doubts, doubts, state);
    });
}

void look_at_host(const ocf::Call& call, const Settings& settings, model::ServerFamily family)
{
    std::vector<model::Doubt> doubts;
    const auto tables = find_tables_without_transactions(settings.datadir);
    if (!tables) {
        doubts.push_back({cat("not checked: the tables' engines: ", tables.error().message)});
    } else if (!tables->empty()) {
        doubts.push_back({model::engines_fault(*tables)});
    }
    const auto lease = settings.is_master(call.environment.node)
                           ? find_lease_fault(settings, Deadline::after(tool_budget))
                           : Result<std::optional<std::string>>();
    if (!lease || *lease) {
        doubts.push_back({lease ? **lease : cat("not checked: lease: ", lease.error().message)});
    }
    const bool needs_hold = family == model::ServerFamily::mariadb &&
                            settings.is_master(call.environment.node) &&
                            model::commits_need_replica(settings.durability);
    const auto held =
        needs_hold ? check_client_hold(settings.port, Deadline::after(tool_budget)) : Result<>();
    if (!held && held.error().code == Errc::timeout) {
        doubts.push_back(
            {cat("not checked: whether clients can be held back: ", held.error().message)});
    } else if (!held) {
        doubts.push_back({cat(
            "if this host is cut off as the writer, it cannot hold back its clients, and commits "
            "that they cancel can be lost (",
            held.error().message,
            "); install nftables")});
    }
    const auto& resource = call.environment.resource;
    update_agent_state(resource, [&](AgentState& state) {
        want_doubts(resource, state.promise.host_doubts, doubts, state);
    });
}

} // namespace

void look_at_promise(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self)
{
    const auto& resource = call.environment.resource;
    const auto last = read_agent_state(resource).promise;
    const bool filters = self.is_master && self.facts->link && !self.facts->link->filter.empty();
    const bool is_told =
        std::ranges::any_of(model::parse_doubts(last.variable_doubts), &model::Doubt::is_gap);
    if (filters != is_told || is_time_for(last.variables_at_ms, variables_interval_ms)) {
        look_at_variables(resource, server, self);
        reopen_rotated_logs(settings);
    }
    reopen_socket_directory(settings);
    look_at_option_files(call, settings);
    try_logins(call, settings, *self.facts);
    // A finding is looked at more often, so that it ends soon after its cause.
    const auto interval_ms =
        last.host_doubts.empty() ? host_interval_ms : 2 * variables_interval_ms;
    if (call.environment.promotable && is_time_for(last.host_at_ms, interval_ms)) {
        update_agent_state(
            resource, [](AgentState& state) { state.promise.host_at_ms = uptime_ms(); });
        log::failure(run_in_background("mmm-judge", {}, [=, family = self.facts->family] {
            look_at_host(call, settings, family);
            expire_copies(settings.resource);
        }));
    }
}

Result<std::vector<std::string>> find_tables_without_transactions(const std::string& datadir)
{
    constexpr std::size_t enough = 5;
    std::vector<std::string> tables;
    std::error_code failed;
    for (fs::directory_iterator schema(datadir, failed);
         !failed && schema != fs::directory_iterator();
         schema.increment(failed)) {
        const auto name = schema->path().filename().string();
        if (name == "mysql" || name == "sys" || name.starts_with('.') || name.starts_with('#')) {
            continue;
        }
        std::error_code no_schema; // a file, or a schema that has just been dropped
        for (fs::directory_iterator file(schema->path(), no_schema);
             !no_schema && file != fs::directory_iterator() && tables.size() <= enough;
             file.increment(no_schema)) {
            const auto& path = file->path();
            if ((path.extension() == ".MYI" || path.extension() == ".MAI") &&
                !path.stem().string().starts_with('#')) {
                tables.push_back(cat(name, ".", path.stem().string()));
            }
        }
    }
    if (failed) {
        return Error{
            Errc::no_permission, cat("could not read \"", datadir, "\": ", failed.message())};
    }
    std::ranges::sort(tables);
    if (tables.size() > enough) {
        tables.back() = "further tables";
    }
    return tables;
}

Result<std::optional<std::string>> find_lease_fault(const Settings& settings, Deadline deadline)
{
    const auto said =
        run_program({"/usr/sbin/corosync-cmapctl", "-g", "runtime.config.totem.token"}, deadline);
    RETURN_IF_ERROR(said);
    const auto words = split(said->standard_output); // "NAME (u32) = 3000"
    const auto token = words.empty() ? std::nullopt : parse_number<std::int64_t>(words.back());
    if (said->exit_status != 0 || !token) {
        return Error{Errc::unreachable, "Corosync does not report its token time-out"};
    }
    auto fault = model::lease_against_token(
        settings.lease, std::chrono::milliseconds(*token), settings.resource);
    return fault.empty() ? std::nullopt : std::optional(std::move(fault));
}

} // namespace mmm::mysql
