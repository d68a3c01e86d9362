// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/application_effects.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/tools/setup/interim_settings.h"

#include <algorithm>
#include <array>

namespace mmm::config_tool {

namespace {

struct SettingEffect {
    std::string_view variable;
    std::string_view effect;
};

/// The other settings change nothing that an application or a replica can notice.
constexpr auto setting_effects = std::to_array<SettingEffect>({
    {"read_only", "the application cannot write until the cluster has promoted this host"},
    {"bind_address",
     "the server accepts connections on all addresses of the host, unless a firewall blocks them"},
    {"log_bin",
     "the binary log needs disk space, and CREATE FUNCTION and CREATE TRIGGER need SUPER unless "
     "log_bin_trust_function_creators is set"},
    {"binlog_format",
     "a replica is slow with tables that have no primary key, and tools that read the binary log "
     "get rows"},
    {"sync_binlog", "each commit waits for the disk"},
    {"innodb_flush_log_at_trx_commit", "each commit waits for the disk"},
    {"gtid_mode", "a source or replica without GTIDs cannot replicate with this server"},
    {"enforce_gtid_consistency",
     "the server refuses transactions that change InnoDB and MyISAM tables, and before 8.0.21 "
     "CREATE TABLE ... SELECT"},
    {"gtid_strict_mode", "replication from a source whose GTIDs are out of order stops"},
    {"skip_slave_start", "the server's present replication does not start by itself"},
    {"skip_replica_start", "the server's present replication does not start by itself"},
    {"auto_increment_increment",
     "generated keys leave gaps, and a column's range is used up sooner"},
    {"auto_increment_offset", "generated keys get other values"},
    {"server_id", "tools that identify the server by its id will see a new server"},
    {"max_binlog_size", "the binary log has files of another size"},
    {"log_slave_updates", "the binary log also gets the changes that the server replicates"},
    {"log_replica_updates", "the binary log also gets the changes that the server replicates"},
    {"slave_net_timeout", "a replication link needs a heartbeat within that many seconds"},
    {"replica_net_timeout", "a replication link needs a heartbeat within that many seconds"},
    {"slave_parallel_threads", "a replica applies with that many threads"},
    {"relay_log_recovery", "a restarted replica fetches its relay log again"},
    {"skip_name_resolve", "accounts with host names cannot log in"},
});

std::string_view value_in(const ServerInUse& server, std::string_view name)
{
    const auto found = server.variables.find(name);
    return found == server.variables.end() ? std::string_view() : found->second;
}

/// An address or a pattern of addresses has digits and signs only, or a colon.
bool is_host_name(std::string_view host)
{
    return host != "localhost" && !host.contains(':') &&
           host.find_first_not_of("0123456789.%_/") != std::string_view::npos;
}

bool changes_value(std::string_view variable, std::string_view now, std::string_view wanted)
{
    if (variable == "bind_address") {
        return !now.empty() && now != "*" && now != "0.0.0.0" && now != "::";
    }
    if (variable == "log_bin" || wanted.empty() ||
        ((now == "ON" || now == "OFF") && parse_boolean(wanted))) {
        return now == "OFF" ? parse_boolean(wanted).value_or(true)
                            : !parse_boolean(wanted).value_or(true);
    }
    const auto megabytes = wanted.ends_with('M')
                               ? parse_number<std::uint64_t>(wanted.substr(0, wanted.size() - 1))
                               : std::nullopt;
    return megabytes ? now != cat(*megabytes << 20U) : now != wanted;
}

struct SettingChange {
    std::string line;
    std::string variable;
    std::string value;
    std::string_view effect;
    bool is_interim = false;
};

std::vector<SettingChange> noticeable_changes(const ServerInUse& server, std::string_view settings)
{
    std::vector<SettingChange> changes;
    for (const auto& written : split(server.has_own_schemas ? settings : "", "\n")) {
        const auto line = final_settings(written);
        const auto words = split(line, " =");
        // The take-over keeps the server's role, so these do no harm.
        if (are_interim(written) && (line.starts_with("read_only") || line.starts_with("skip_"))) {
            continue;
        }
        const auto* const found =
            words.empty() ? setting_effects.end()
                          : std::ranges::find(setting_effects, words[0], &SettingEffect::variable);
        const auto value = words.size() > 1 ? words[1] : "";
        if (found != setting_effects.end() && server.variables.contains(words[0]) &&
            changes_value(words[0], value_in(server, words[0]), value)) {
            const bool is_switch = value.empty() || words[0] == "log_bin";
            changes.push_back(
                {line, words[0], is_switch ? "ON" : value, found->effect, are_interim(written)});
        }
    }
    return changes;
}

} // namespace

std::vector<std::string> accounts_with_host_names(const ServerInUse& server)
{
    const auto own = to_lower(value_in(server, "hostname"));
    auto accounts = server.accounts;
    std::erase_if(accounts, [&](const std::string& account) {
        const auto at = account.rfind("'@'");
        const auto host =
            at == std::string::npos ? "" : to_lower(trim(account.substr(at + 3), "'"));
        const bool is_of_installation =
            host == own && (account.starts_with("'root'@") || account.starts_with("''@"));
        return !is_host_name(host) || is_of_installation;
    });
    return value_in(server, "skip_name_resolve") == "ON" ? std::vector<std::string>() : accounts;
}

std::vector<std::string>
effects_on_application(const ServerInUse& server, std::string_view settings)
{
    std::vector<std::string> lines;
    for (const auto& change : noticeable_changes(server, settings)) {
        lines.push_back(
            cat(change.line,
                change.is_interim ? ", from \"mmm_config apply\" on: " : ": ",
                change.effect));
    }
    return lines;
}

std::vector<std::string>
changes_for_application(const ServerInUse& server, std::string_view settings)
{
    std::vector<std::string> lines;
    for (const auto& change : noticeable_changes(server, settings)) {
        const std::string before(value_in(server, change.variable));
        const bool is_switched_on = before == "OFF" && change.value == "1";
        lines.push_back(formatted(
            "{}: {} -> {}", change.variable, before, is_switched_on ? "ON" : change.value));
    }
    return lines;
}

} // namespace mmm::config_tool
