// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/server/check_settings.h"

#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/model/server/outside_source.h"
#include "lib/node/half_exchange.h"

#include <arpa/inet.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>

namespace mmm::mysql {

namespace {

bool is_address(const std::string& text)
{
    std::array<unsigned char, sizeof(in6_addr)> ignored{};
    return ::inet_pton(AF_INET, text.c_str(), ignored.data()) == 1 ||
           ::inet_pton(AF_INET6, text.c_str(), ignored.data()) == 1;
}

Result<> check_binary(const Settings& settings)
{
    struct stat status{};

    if (::stat(settings.binary.c_str(), &status) != 0) {
        auto error = ocf::bad_on_this_host(
            "binary",
            settings.binary,
            errno_text(errno),
            "install the server or set the parameter to its program");
        error.code = Errc::missing_software;
        return error;
    }
    if (!S_ISREG(status.st_mode) || ::access(settings.binary.c_str(), X_OK) != 0) {
        auto error = ocf::bad_on_this_host(
            "binary",
            settings.binary,
            "not an executable file",
            "set it to the server's program (mariadbd)");
        error.code = Errc::missing_software;
        return error;
    }
    return {};
}

/// The directory and the file in it must be writable by the server's user; root's own access says
/// nothing, so owner and mode are looked at.
Result<> check_datadir(const Settings& settings)
{
    const auto* user = ::getpwnam(settings.user.c_str());
    if (user == nullptr) {
        return ocf::bad_on_this_host(
            "user", settings.user, "no such account on this host", "create it or name another one");
    }

    if (copies::is_half_exchanged(settings.datadir)) {
        return ocf::bad_on_this_host(
            "datadir",
            settings.datadir,
            "the replacement of its data was interrupted",
            "type mmm_restore on this host, which finishes the replacement");
    }

    struct stat status{};

    if (::stat(settings.datadir.c_str(), &status) != 0) {
        return ocf::bad_on_this_host(
            "datadir",
            settings.datadir,
            errno_text(errno),
            "create it with mariadb-install-db, or clone a host into it");
    }
    if (!S_ISDIR(status.st_mode)) {
        return ocf::bad_on_this_host(
            "datadir", settings.datadir, "not a directory", "name the data directory");
    }
    const bool owner_writes = status.st_uid == user->pw_uid && (status.st_mode & S_IWUSR) != 0;
    const bool group_writes = status.st_gid == user->pw_gid && (status.st_mode & S_IWGRP) != 0;
    if (!owner_writes && !group_writes && (status.st_mode & S_IWOTH) == 0) {
        auto error = ocf::bad_on_this_host(
            "datadir",
            settings.datadir,
            cat("not writable by the account ", settings.user),
            cat("chown it to ", settings.user));
        error.code = Errc::no_permission;
        return error;
    }
    if (::access(cat(settings.datadir, "/mysql").c_str(), F_OK) != 0) {
        return ocf::bad_on_this_host(
            "datadir",
            settings.datadir,
            "holds no system tables",
            "initialise it with mariadb-install-db, or clone a host into it");
    }
    return {};
}

Result<> check_source(const std::string& text)
{
    const auto source = model::parse_outside_source(text);
    return text.empty() || source
               ? Result<>()
               : ocf::bad_parameter("source", text, "not a server", source.error().message);
}

Result<> check_config(const Settings& settings)
{
    if (::access(settings.config.c_str(), R_OK) != 0) {
        return ocf::bad_on_this_host(
            "config",
            settings.config,
            errno_text(errno),
            "set it to the server's option file (my.cnf)");
    }
    return {};
}

Result<> check_masters(const ocf::Call& call, const Settings& settings)
{
    const auto& nodes = call.environment.lists.all;
    for (const auto& master : settings.masters) {
        const bool listed = std::ranges::contains(nodes, master);
        if (!nodes.empty() && !listed) {
            return ocf::bad_parameter(
                "masters",
                join(settings.masters, " "),
                cat("unknown host \"", master, "\""),
                cat("the cluster's nodes are ", join(nodes, ", ")));
        }
    }
    return {};
}

/// Hardly anybody means a single master. Servers that run go on all the same.
Result<> check_masters_differ(const ocf::Call& call, const Settings& settings)
{
    const auto text = call.parameters.text("masters");
    if (split(text, host_separators).size() == settings.masters.size()) {
        return {};
    }
    auto fault = ocf::bad_parameter(
        "masters", text, "a host is named twice", "name the two masters, the preferred one first");
    if (call.environment.action == "validate-all") {
        return fault;
    }
    log::warning(fault.message);
    return {};
}

/// A host that does not know where a master is can serve all the same; another host's server must
/// not suffer for it.
Result<> check_names(const ocf::Call& call, const Settings& settings)
{
    for (const auto& master : settings.masters) {
        const auto address = host_address(settings, master);
        if (address) {
            continue;
        }
        auto fault = ocf::bad_on_this_host(
            "masters",
            join(settings.masters, " "),
            cat("unknown host \"", master, "\": ", address.error().message),
            "fix this host's name service (/etc/hosts), or give the address in host_map");
        if (call.environment.action == "validate-all") {
            return fault;
        }
        log::warning(fault.message);
    }
    return {};
}

Result<> check_host_map(const Settings& settings, const std::string& text)
{
    for (const auto& entry : split(text, "; \t\r\n")) {
        const auto colon = entry.find(':');
        if (colon == std::string::npos) {
            return ocf::bad_parameter(
                "host_map",
                text,
                cat("\"", entry, "\" has no address"),
                "use host:address;host:address");
        }
        const auto host = entry.substr(0, colon);
        if (settings.host_map.at(host) != entry.substr(colon + 1)) {
            return ocf::bad_parameter(
                "host_map", text, cat(host, " has two addresses"), "keep one of them");
        }
    }
    for (const auto& [host, address] : settings.host_map) {
        if (!is_address(address)) {
            return ocf::bad_parameter(
                "host_map",
                text,
                cat("\"", address, "\" is neither an IPv4 nor an IPv6 address"),
                "use host:address;host:address");
        }
        if (is_loopback(address)) {
            return ocf::bad_parameter(
                "host_map",
                text,
                cat("\"", address, "\" is a loopback address, which other hosts cannot reach"),
                cat("give the address of ", host, " in the network"));
        }
    }
    return {};
}

Result<> check_durability(const std::string& text)
{
    if (!model::parse_durability(text)) {
        return ocf::bad_parameter(
            "durability", text, "unknown value", "set it to lossless or available");
    }
    return {};
}

Result<> check_without_replica(const std::string& text)
{
    if (!model::parse_without_replica(text)) {
        return ocf::bad_parameter(
            "without_replica", text, "unknown value", "set it to wait or continue");
    }
    return {};
}

/// Only validate-all refuses: any other value means manual, and is no reason to keep a server down.
Result<> check_rebuild(const ocf::Call& call)
{
    const auto& text = call.parameters.text("rebuild");
    if (text == "manual" || text == "auto") {
        return {};
    }
    auto fault = ocf::bad_parameter("rebuild", text, "unknown value", "set it to manual or auto");
    if (call.environment.action == "validate-all") {
        return fault;
    }
    log::warning(fault.message);
    return {};
}

Result<> check_credentials(const Settings& settings)
{
    auto accounts = read_accounts(settings);
    RETURN_IF_ERROR(accounts);
    return {};
}

Result<> check_ping_ips(const Settings& settings)
{
    for (const auto& address : settings.ping_ips) {
        if (!is_address(address)) {
            return ocf::bad_parameter(
                "ping_ips",
                join(settings.ping_ips, " "),
                cat("\"", address, "\" is neither an IPv4 nor an IPv6 address"),
                "list addresses, for instance the gateway's");
        }
    }
    return {};
}

/// Only validate-all refuses: a name that counts for nothing is no reason to keep a server down.
Result<> check_bystanders(const ocf::Call& call, const Settings& settings)
{
    const auto& nodes = call.environment.lists.all;
    for (const auto& host : settings.bystanders) {
        if (!settings.is_master(host) && (nodes.empty() || contains(nodes, host))) {
            continue;
        }
        auto fault = ocf::bad_parameter(
            "bystanders",
            join(settings.bystanders, " "),
            cat("\"", host, "\" is not a slave of the cluster"),
            "name slaves only");
        if (call.environment.action == "validate-all") {
            return fault;
        }
        log::warning(fault.message);
    }
    return {};
}

/// A server there would acknowledge commits, and no promotion would ask it for them.
Result<> check_voters(const ocf::Call& call, const Settings& settings)
{
    if (!contains(settings.voters, call.environment.node)) {
        return {};
    }
    return ocf::bad_on_this_host(
        "voters",
        join(settings.voters, " "),
        "this node only votes",
        "keep the resource off it by a location constraint, or take it out of voters");
}

Result<> check_tls(const Settings& settings)
{
    const auto& tls = settings.tls;
    if (tls.certificate.empty() != tls.key.empty()) {
        return ocf::bad_parameter(
            "tls_key",
            tls.key,
            "a certificate needs its key",
            "set both tls_cert and tls_key, or neither");
    }
    for (const auto& [name, file] :
         {std::pair{"tls_ca", &tls.ca}, {"tls_cert", &tls.certificate}, {"tls_key", &tls.key}}) {
        if (!file->empty() && ::access(file->c_str(), R_OK) != 0) {
            return ocf::bad_on_this_host(
                name, *file, errno_text(errno), "put the file on each host");
        }
    }
    return {};
}

Result<> check_mode(const std::string& text)
{
    if (text != "active" && text != "wait") {
        return ocf::bad_parameter("mode", text, "no such mode", "set it to active or wait");
    }
    return {};
}

} // namespace

Result<> check_settings(const ocf::Call& call, const Settings& settings)
{
    if (call.environment.promotable && !call.environment.notify_enabled) {
        return Error{
            Errc::bad_parameter,
            "the clone lacks the meta attribute notify=true, by which hosts learn of a new writer"};
    }
    RETURN_IF_ERROR(check_host_map(settings, call.parameters.text("host_map")));
    for (auto check :
         {check_durability(call.parameters.text("durability")),
          check_without_replica(call.parameters.text("without_replica")),
          check_mode(call.parameters.text("mode")),
          check_rebuild(call),
          check_ping_ips(settings),
          check_masters(call, settings),
          check_masters_differ(call, settings),
          check_names(call, settings),
          check_bystanders(call, settings),
          check_voters(call, settings),
          check_source(call.parameters.text("source")),
          check_tls(settings),
          check_binary(settings),
          check_config(settings),
          check_datadir(settings),
          check_credentials(settings)}) {
        RETURN_IF_ERROR(check);
    }
    return {};
}

} // namespace mmm::mysql
