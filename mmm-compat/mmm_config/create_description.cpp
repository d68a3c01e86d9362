// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/create_description.h"

#include "lib/base/cat.h"
#include "lib/base/random_word.h"
#include "lib/base/text.h"
#include "lib/tools/adapters/corosync_file.h"
#include "lib/tools/adapters/mmm_config_file.h"
#include "lib/tools/model/mmm_files/mmm_accounts.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"
#include "lib/tools/setup/machine_look.h"
#include "lib/tools/setup/server_places.h"

namespace mmm::config_tool {

namespace {

/// The text as a file of MMM's grammar; no other file is part of it.
config::MmmFileContents parsed(std::string_view text, const std::string& path)
{
    config::MmmFileContents contents;
    config::parse_mmm_config(text, path, [](auto, const auto&, auto, auto&) {}, contents);
    return contents;
}

NewPasswords passwords_of(const std::optional<std::string>& text, const std::string& path)
{
    NewPasswords passwords{random_password(), random_password(), random_password(), random_word()};
    if (!text) {
        passwords.monitoring = random_password();
        return passwords;
    }
    const auto config = model::mmm_config_of(parsed(*text, path).assignments);
    const auto accounts = model::mmm_accounts(config);
    if (accounts.errors.empty() && accounts.accounts.size() == 2) {
        passwords.agent = accounts.accounts[0].password;
        passwords.replication = accounts.accounts[1].password;
    }
    if (config.top.given("cluster_password")) {
        passwords.cluster = config.top.text("cluster_password");
    }
    passwords.monitoring = config.top.text("monitoring_password");
    if (config.top.given("tls_secret")) {
        passwords.tls = config.top.text("tls_secret");
    }
    return passwords;
}

std::vector<std::string> faults_of(std::string_view text, const std::string& path)
{
    const auto contents = parsed(text, path);
    auto faults = contents.errors;
    const auto config = model::mmm_config_of(contents.assignments);
    for (const auto& fault : model::mmm_faults(config)) {
        faults.push_back(fault);
    }
    return faults;
}

std::string
next_step(const model::MmmConfig& config, const std::string& path, const std::string& own_name)
{
    std::string text = "next: mmm_config apply. Without ssh to the other hosts, first copy "
                       "this file to each, and run \"mmm_config host\" on each\n";
    for (const auto& host : config.hosts) {
        if (host.name() != own_name) {
            text += cat("  scp -p ", path, " ", host.text("ip"), ":", path, "\n");
        }
    }
    if (const auto vote = model::third_vote_of(config); vote && vote->name != own_name) {
        text += cat("  scp -p ", path, " ", vote->address, ":", path, "\n");
    }
    return text;
}

/// What follows from the options that were left out, and from those of the watchdog.
std::string consequences(const model::MmmConfig& config)
{
    std::string text;
    const auto* writer = config.role(config.top.text("active_master_role"));
    if (writer != nullptr && !writer->given("ips")) {
        text += "no address for writes: clients need a load balancer (\"mmm_config haproxy\"), or "
                "a resource that is colocated with the writer\n";
    }
    if (config.top.given("source")) {
        text +=
            cat("standby of ",
                config.top.text("source"),
                ": all servers stay read-only until \"mmm_site promote\"\n");
    }
    if (const auto watchdog = model::watchdog_of(config)) {
        text +=
            cat("watchdog: a host that is cut off from the cluster is reset after ",
                watchdog->timeout.count(),
                " s, and the other hosts take over after ",
                watchdog->wait().count(),
                " s\n");
    }
    return text;
}

/// What was decided for the operator, a line each.
std::string decisions(const model::MmmConfig& config)
{
    const bool lossless =
        model::parse_durability(config.top.text("durability")) == model::Durability::lossless;
    const auto seconds = config.monitor.text("auto_set_online");
    return cat(
        lossless
            ? "durability lossless: a commit succeeds only when a second host has received it\n"
            : "durability available: writes continue without a replica, and a failover may lose "
              "the last commits; to lose none: --durability lossless\n",
        lossless && config.top.text("without_replica") == "continue"
            ? "without_replica continue: while the other host is down, writes continue without a "
              "replica, and there is no failover\n"
            : "",
        config.top.text("rebuild") == "auto"
            ? "rebuild auto: the cluster gives a broken replica new data when that is safe\n"
            : "rebuild manual: a broken replica waits for \"mmm_clone HOST\"; with \"rebuild "
              "auto\" the cluster does that\n",
        "auto_set_online ",
        seconds,
        seconds == "0" ? ": a host that comes back waits for \"mmm_control set_online HOST\"\n"
                       : ": a host that comes back goes ONLINE by itself after this many seconds\n",
        consequences(config));
}

/// MMM's files know neither of the two.
std::string
description_of_mmm(const LoadedFiles& files, const NewPasswords& passwords, const NewCluster& wish)
{
    const auto& config = files.config;
    std::string own;
    if (!config.top.given("durability")) {
        const auto chosen = suitable_durability(wish, config.hosts.size());
        own += cat("durability ", model::to_text(chosen.durability), "\n");
        if (!config.top.given("without_replica") &&
            (chosen.continues_alone || wish.without_replica)) {
            own += chosen.continues_alone ? "without_replica continue\n" : "without_replica wait\n";
        }
    }
    if (!config.top.given("rebuild") && !wish.rebuild.empty()) {
        own += rebuild_text(wish);
    }
    own += wish.is_without_gtid && !config.top.given("gtid_mode") ? "gtid_mode off\n" : "";
    if (!config.top.given("cluster_password")) {
        own += cat("cluster_password ", passwords.cluster, "\n");
    }
    own += config.top.given("tls_secret") ? "" : tls_secret_text(passwords);
    return cat(
        "# Made of MySQL-MMM's files by \"mmm_config new\". Every host has the same file. It "
        "holds\n"
        "# passwords: only root may read it.\n",
        own,
        cluster_name_text(wish),
        votes_and_fencing_text(wish),
        wish.places.empty() ? "" : cat("<host default>\n", wish.places, "</host>\n"),
        files.text);
}

/// What the file that is replaced says of durability stays, unless an option says otherwise.
void keep_durability(NewCluster& wish, const model::MmmValues& before)
{
    if (!wish.durability && before.given("durability")) {
        wish.durability = model::parse_durability(before.text("durability"));
    }
    if (before.given("without_replica")) {
        wish.without_replica = model::parse_without_replica(before.text("without_replica"));
    }
}

/// Fills in the name and the timing where neither the options nor `mmm` (MMM's files) have them. A
/// cluster that is described or made already gets no new ones: its timing is the operator's, and
/// its other hosts may have a version that refuses these directives.
void add_defaults(
    NewCluster& wish,
    const NamedHost& first_master,
    const model::MmmValues& mmm,
    const std::string& path,
    ThisHost& host)
{
    const auto before =
        model::mmm_config_of(parsed(host.read(path).value_or(""), path).assignments);
    keep_durability(wish, before.top);
    const auto corosync = cluster::parse_corosync_file(host.read(corosync_path).value_or(""));
    const bool is_known =
        !before.hosts.empty() ||
        (present_cluster(host) == PresentCluster::real &&
         (corosync.find_node(first_master.name) != nullptr ||
          corosync.has_address(first_master.name) || corosync.has_address(first_master.address)));
    if (wish.name.empty() && !mmm.given("cluster_name")) {
        const auto kept = before.top.given("cluster_name") ? before.top.text("cluster_name") : "";
        wish.name = is_known ? kept : cluster_name_after(first_master.name);
    }
    if (!wish.max_silence && !mmm.given("max_silence")) {
        wish.max_silence = is_known ? parse_number<int>(before.top.text("max_silence"))
                                    : static_cast<int>(model::usual_silence.count());
    }
}

std::optional<NamedHost> first_master_in(const model::MmmConfig& config)
{
    for (const auto& host : config.hosts) {
        if (host.text("mode") == "master") {
            return NamedHost{host.name(), host.text("ip")};
        }
    }
    return std::nullopt;
}

/// The text, or what is wrong.
struct WantedText {
    std::string text = {};
    std::vector<std::string> faults = {};
};

WantedText wanted_text(
    const CreateDescription& command,
    ThisHost& host,
    const NameService& names,
    const NewPasswords& passwords)
{
    auto wish = command.cluster;
    if (!wish.masters.empty()) {
        add_defaults(wish, wish.masters.front(), {}, command.output, host);
        if (auto choice = open_choice_of_durability(wish, wish.masters.size() + wish.slaves.size());
            !choice.empty()) {
            return {.faults = {std::move(choice)}};
        }
        wish.places = lines_for_places(host);
        auto text = description_text(wish, passwords);
        auto faults = faults_of(text, command.output);
        return {std::move(text), std::move(faults)};
    }
    auto files = load_monitors_files(command.files, names);
    if (files.files.empty() && files.errors.empty()) {
        return {
            .faults = {
                cat("there are no files of MySQL-MMM in ",
                    command.files.directory.empty() ? join(config::mmm_config_directories(), ", ")
                                                    : command.files.directory,
                    "; describe a new cluster with --masters, --slaves, --writer and --readers")}};
    }
    if (const auto master = first_master_in(files.config)) {
        add_defaults(wish, *master, files.config.top, command.output, host);
    }
    wish.is_without_gtid = wish.is_without_gtid || files.config.top.text("gtid_mode") == "off";
    if (auto choice = open_choice_of_durability(wish, files.config.hosts.size());
        !choice.empty() && files.errors.empty() && !files.config.top.given("durability")) {
        return {.faults = {std::move(choice)}};
    }
    wish.places = lines_for_places(host, files.config);
    auto text = description_of_mmm(files, passwords, wish);
    add_new(
        files.errors,
        model::vote_and_fencing_faults(
            model::mmm_config_of(parsed(text, command.output).assignments)));
    if (files.errors.empty() && !command.cluster.name.empty()) {
        files.errors = faults_of(text, command.output); // the name is not in MMM's files
    }
    return {std::move(text), std::move(files.errors)};
}

} // namespace

Outcome create_description(
    const CreateDescription& command,
    ThisHost& host,
    const NameService& names,
    const Confirm& confirm)
{
    const auto now = host.read(command.output);
    auto [text, faults] = wanted_text(command, host, names, passwords_of(now, command.output));
    if (!faults.empty()) {
        return {.messages = std::move(faults), .exit_status = exit_failed};
    }
    const auto config = model::mmm_config_of(parsed(text, command.output).assignments);
    const auto next = next_step(config, command.output, host.name());
    if (now == text) {
        return {.text = cat(command.output, " is already up to date\n", next)};
    }
    if (command.dry_run) {
        return {.text = cat("would write: ", command.output, "\n", decisions(config))};
    }
    if (now && !command.yes &&
        !confirm(
            cat(command.output,
                " exists with different contents and will be replaced; the old file is kept as ",
                command.output,
                ".old\n"))) {
        return {.messages = {"nothing was changed"}, .exit_status = exit_failed};
    }
    if (const auto written = host.write(command.output, text, true); !written) {
        return failed(written.error());
    }
    return {.text = cat("written: ", command.output, "\n", decisions(config), next)};
}

} // namespace mmm::config_tool
