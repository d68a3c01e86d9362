// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/preflight.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/error_causes.h"
#include "lib/model/server/filters.h"
#include "lib/model/server/local_changes.h"
#include "lib/model/server/preflight_data.h"
#include "lib/model/server/privileges.h"
#include "lib/model/server/variable_table.h"

#include <algorithm>
#include <array>
#include <iterator>

namespace mmm::model {

namespace {

class Findings {
public:
    explicit Findings(const PreflightHost& self)
        : self_(self)
    {
    }

    void add(std::string cause, std::string next = {}, bool is_warning = false)
    {
        faults_.push_back({{std::move(cause), std::move(next)}, self_.name, is_warning});
    }

    void warn(std::string cause, std::string next = {})
    {
        add(std::move(cause), std::move(next), true);
    }

    [[nodiscard]] std::string variable(std::string_view name) const
    {
        const auto found = self_.settings->variables.find(name);
        return found == self_.settings->variables.end() ? "" : found->second;
    }

    [[nodiscard]] std::vector<Fault> take() && { return std::move(faults_); }

private:
    const PreflightHost& self_;
    std::vector<Fault> faults_;
};

std::optional<ServerSeries> series_of(const PreflightHost& host)
{
    return host.facts ? series_of_version(host.facts->version) : std::nullopt;
}

/// Under the newer of its two names; end() when the server lacks the variable.
ServerVariables::const_iterator find_variable(const ServerVariables& all, const std::string& name)
{
    const auto modern = all.find(modern_name(name));
    return modern == all.end() ? all.find(name) : modern;
}

void add_bad_value(Findings& findings, const VariableRule& rule, const SeenVariable& seen)
{
    std::string remedy(rule.remedy);
    if (const auto at = remedy.find("{}"); at != std::string::npos) {
        remedy.replace(at, 2, seen.name);
    }
    findings.add(
        cat(seen.name, " is \"", seen.value, "\": ", rule.reason),
        remedy,
        rule.treatment != Treatment::refused);
}

/// A server that does not show one of these is not taken to be fine.
constexpr std::array<std::string_view, 6> essential_variables{
    "log_bin",
    "log_slave_updates",
    "gtid_strict_mode",
    "gtid_mode",
    "sync_binlog",
    "innodb_flush_log_at_trx_commit"};

enum class Rules { all, watched };

void check_variables(Findings& findings, const PreflightHost& self, Rules rules)
{
    const auto& all = self.settings->variables;
    for (const auto& rule : variable_table()) {
        if (rule.is_bad == nullptr || (rules == Rules::watched && !rule.is_watched)) {
            continue;
        }
        for (const auto& name : split(rule.names)) {
            const auto found = find_variable(all, name);
            const bool is_there = found != all.end();
            if (!is_there && !std::ranges::contains(essential_variables, name)) {
                continue;
            }
            const SeenVariable seen{
                is_there ? found->first : name,
                is_there ? std::string_view(found->second) : "",
                all,
                series_of(self),
                self.is_master,
                self.may_lack_replica};
            if (rule.is_bad(seen)) {
                add_bad_value(findings, rule, seen);
            }
        }
    }
}

/// Only names: init_connect is a statement. Different versions have different defaults, which the
/// notes of an upgrade tell.
void compare_variables(Findings& findings, const PreflightHost& self, const PreflightHost& peer)
{
    if (!self.is_master || !peer.is_master || !peer.settings ||
        series_of(self) != series_of(peer)) {
        return;
    }
    auto names = differing_variables(self.settings->variables, peer.settings->variables);
    // cluster.conf gives it to all hosts, and a server in use gets it at its restart.
    std::erase(names, "skip_name_resolve");
    if (!names.empty()) {
        findings.warn(
            cat("after a failover the application would get different settings: ",
                peer.name,
                " has a different ",
                join(names, ", "),
                "; set the same values on both masters"));
    }
}

void check_password_length(
    Findings& findings, const PreflightHost& self, const PreflightSetup& setup)
{
    constexpr std::size_t longest_password = 32;
    if (self.facts && self.facts->family == ServerFamily::mysql &&
        setup.replication_password_length > longest_password) {
        findings.add(
            cat("the replication account's password is longer than ",
                longest_password,
                " characters, which MySQL replicas do not accept (error 3056); choose a shorter "
                "one"));
    }
}

std::string some_tables(std::vector<std::string> names)
{
    constexpr std::size_t shown = 5;
    const auto count = names.size();
    names.resize(std::min(count, shown));
    return cat(join(names, ", "), count > shown ? cat(" and ", count - shown, " more") : "");
}

void check_kinds_of_tables(Findings& findings, const PreflightHost& self)
{
    // A restart empties them on that host alone, and replicas stop at the next change of a lost
    // row.
    if (const auto& names = self.settings->memory_tables; !names.empty()) {
        findings.warn(
            cat("tables with ENGINE=MEMORY are empty after a restart of this server, and then "
                "differ "
                "from the writer's: ",
                some_tables(names)),
            "ALTER TABLE ... ENGINE=InnoDB");
    }
    if (const auto& names = self.settings->cascades_to_virtual; !names.empty()) {
        findings.warn(
            cat("MariaDB's replicas crash when a REPLACE of several rows cascades to an index on a "
                "virtual column, as in ",
                some_tables(names)),
            "make these columns STORED");
    }
}

/// The server prefers these to the options with which the agent starts it.
void check_persisted(Findings& findings, const PreflightHost& self)
{
    for (const std::string_view variable :
         {"read_only",
          "super_read_only",
          "event_scheduler",
          "skip_replica_start",
          "skip_slave_start",
          "rpl_semi_sync_source_enabled",
          "rpl_semi_sync_master_enabled",
          "init_file"}) {
        if (const auto stored = self.settings->persisted.find(variable);
            stored != self.settings->persisted.end()) {
            findings.warn(
                cat("SET PERSIST has stored ",
                    variable,
                    "=",
                    stored->second,
                    ", but the cluster must control this variable"),
                cat("run RESET PERSIST ", variable));
        }
    }
}

void check_units(Findings& findings, const PreflightSetup& setup)
{
    if (!setup.enabled_units.empty()) {
        const auto units = join(setup.enabled_units, " ");
        findings.warn(
            cat("systemd starts the server as well (",
                units,
                "), at boot or when a client connects, but only the cluster may start it; run "
                "systemctl "
                "disable --now ",
                units));
    }
}

void check_ways(
    Findings& findings, const PreflightHost& self, const std::vector<PreflightHost>& peers)
{
    if (!self.unreachable.empty()) {
        findings.add(
            cat("the server is running, but cannot be reached at this host's own address ",
                self.address,
                ", which replicas and clients use: ",
                self.unreachable),
            step_for_error(self.error_number, self.name));
    }
    for (const auto& peer : peers) {
        if (!peer.unreachable.empty()) {
            const bool refuses = is_of_account(cause_of_error(peer.error_number));
            findings.warn(
                cat("the server of ",
                    peer.name,
                    refuses ? " refuses this host: " : " cannot be reached from this host: ",
                    peer.unreachable),
                cat("if ",
                    peer.name,
                    " has had its \"mmm_config host\" already, ",
                    step_for_error(peer.error_number, peer.name)));
        }
    }
}

void check_auto_increment(
    Findings& findings, const PreflightHost& self, const std::vector<PreflightHost>& peers)
{
    if (!self.is_master) {
        return;
    }
    const auto masters = 1 + std::ranges::count_if(peers, &PreflightHost::is_master);
    const auto increment =
        parse_number<long>(findings.variable("auto_increment_increment")).value_or(1);
    const auto offset = parse_number<long>(findings.variable("auto_increment_offset")).value_or(1);
    if (increment < masters) {
        findings.add(
            cat("auto_increment_increment is ",
                increment,
                " with ",
                masters,
                " masters: generated keys could collide after a failover; set it to ",
                masters));
    }
    if (offset > increment) {
        findings.add(
            cat("auto_increment_offset is ",
                offset,
                ", above auto_increment_increment ",
                increment,
                ": the server ignores it; set an offset from 1 to ",
                increment));
    }
    for (const auto& peer : peers) {
        if (!peer.is_master || !peer.settings) {
            continue;
        }
        const auto theirs = peer.settings->variables.find("auto_increment_offset");
        if (theirs != peer.settings->variables.end() &&
            theirs->second == findings.variable("auto_increment_offset")) {
            findings.add(
                cat("auto_increment_offset is ",
                    offset,
                    " on this host and on ",
                    peer.name,
                    ": generated keys could collide after a failover; give each master its own "
                    "offset"));
        }
    }
}

/// A GRANT in the writer's binary log would stop replicas of an older series.
std::string how_to_grant(const ServerSeries& series)
{
    return cat(
        "\"mmm_config host\" grants what is missing, and \"mmm_config grants --server ",
        series.to_text(),
        "\" prints the statements for each host");
}

void check_privileges(Findings& findings, const PreflightHost& self)
{
    const auto series = series_of(self);
    if (!series) {
        return;
    }
    const auto missing = missing_privileges(*series, self.settings->privileges);
    if (missing.empty()) {
        return;
    }
    std::vector<std::string> names;
    std::ranges::transform(missing, std::back_inserter(names), &Privilege::to_text);
    findings.add(cat(
        "the agent's account lacks privileges: ", join(names, ", "), "; ", how_to_grant(*series)));
}

/// Nobody notices before the day on which a host needs new data.
void check_copies(Findings& findings, const PreflightHost& self)
{
    const auto series = series_of(self);
    if (!series || !offers_clone(self.facts->version)) {
        return;
    }
    constexpr std::string_view harm = ", so mmm_clone and mmm_backup cannot copy this host; ";
    if (findings.variable("clone_buffer_size").empty()) {
        findings.warn(cat("the plugin \"clone\" is not loaded", harm, advice_to_load_clone()));
    }
    for (const auto& lacking : not_granted(agent_privileges(*series), self.settings->privileges)) {
        if (is_for_copies(lacking)) {
            findings.warn(
                cat("the agent's account lacks ", lacking.name, harm, how_to_grant(*series)));
        }
    }
}

void check_unread(Findings& findings, const PreflightHost& self)
{
    for (const auto& what : self.settings->unread) {
        findings.add(cat("not checked: ", what));
    }
}

void check_server_ids(
    Findings& findings, const PreflightHost& self, const std::vector<PreflightHost>& peers)
{
    for (const auto& peer : peers) {
        if (self.facts && peer.facts &&
            self.facts->identity.server_id == peer.facts->identity.server_id) {
            findings.add(
                cat("server_id ",
                    self.facts->identity.server_id,
                    " is used by ",
                    peer.name,
                    " as well: they would drop each other's transactions; give each host its own "
                    "server_id"));
        }
        if (self.facts && peer.facts && !self.facts->identity.uuid.empty() &&
            self.facts->identity.uuid == peer.facts->identity.uuid) {
            findings.add(cat(
                "server_uuid ",
                self.facts->identity.uuid,
                " is used by ",
                peer.name,
                " as well, because this host is a copy of it: stop this server, remove auto.cnf "
                "from its data directory, and start it"));
        }
    }
}

void check_source(
    Findings& findings,
    const PreflightHost& self,
    const std::vector<PreflightHost>& peers,
    const PreflightSetup& setup)
{
    if (!self.facts || !self.facts->link || peers.empty()) {
        return;
    }
    const auto& link = *self.facts->link;
    const auto is_source = [&](const PreflightHost& peer) {
        return peer.address == link.source_host || peer.name == link.source_host;
    };
    if (std::ranges::none_of(peers, is_source) && !contains(setup.source, link.source_host)) {
        findings.add(
            cat("replicates from ",
                link.source_host,
                ", which is not the fixed address of a cluster host (a virtual address can move to "
                "a server with a different binary log); use a host's own address"));
    }
    if (!link.uses_gtid && self.facts->uses_gtid) {
        findings.add(cat(
            "replicates from ",
            link.source_host,
            " by file and position; use ",
            self.facts->family == ServerFamily::mariadb
                ? "CHANGE MASTER TO MASTER_USE_GTID=slave_pos"
                : "auto position (SOURCE_AUTO_POSITION=1, MASTER_AUTO_POSITION=1 before 8.0.23)"));
    }
}

} // namespace

std::vector<Fault> preflight_faults(
    const PreflightHost& self, const std::vector<PreflightHost>& peers, const PreflightSetup& setup)
{
    Findings findings(self);
    if (self.settings) {
        check_variables(findings, self, Rules::all);
        check_password_length(findings, self, setup);
        check_kinds_of_tables(findings, self);
        check_persisted(findings, self);
        check_auto_increment(findings, self, peers);
        for (const auto& peer : peers) {
            compare_variables(findings, self, peer);
        }
        check_privileges(findings, self);
        check_copies(findings, self);
        check_unread(findings, self);
    }
    check_server_ids(findings, self, peers);
    check_source(findings, self, peers, setup);
    for (auto& fault : data_faults(self, peers)) {
        findings.add(std::move(fault));
    }
    check_ways(findings, self, peers);
    check_units(findings, setup);
    return std::move(findings).take();
}

std::vector<Fault> promise_faults(const PreflightHost& self)
{
    Findings findings(self);
    check_variables(findings, self, Rules::watched);
    check_kinds_of_tables(findings, self);
    check_persisted(findings, self);
    check_unread(findings, self);
    return std::move(findings).take();
}

std::string log_fault(const ServerSettings& settings)
{
    for (const auto& [name, value] : settings.variables) {
        const bool is_filter = name == "binlog_do_db" || name == "binlog_ignore_db";
        if (const auto filter = is_filter ? filter_of_data(name, value) : ""; !filter.empty()) {
            return cat("its binary log leaves changes out (", filter, ")");
        }
    }
    return {};
}

namespace {

/// The name may be that of the table's file, which has "@002d" for a hyphen.
std::string table_in_statement(const std::string& table)
{
    constexpr std::string_view punctuation = " !#$%&'()*+,-./";
    auto parts = split(table, ".");
    for (auto& part : parts) {
        for (const char sign : punctuation) {
            const auto code =
                cat("@002",
                    std::string_view("0123456789abcdef").at(static_cast<std::size_t>(sign - ' ')));
            for (auto at = part.find(code); at != std::string::npos; at = part.find(code)) {
                part.replace(at, code.size(), 1, sign);
            }
        }
        if (part.find_first_of(punctuation) != std::string::npos) {
            part = cat("`", part, "`");
        }
    }
    return join(parts, ".");
}

} // namespace

Advice engines_fault(const std::vector<std::string>& tables)
{
    return {
        cat("non-transactional tables may lose committed writes in a crash: ", join(tables, ", ")),
        cat("ALTER TABLE ",
            table_in_statement(tables.front()),
            tables.size() == 1 ? " ENGINE=InnoDB" : " ENGINE=InnoDB, and the same for the others")};
}

} // namespace mmm::model
