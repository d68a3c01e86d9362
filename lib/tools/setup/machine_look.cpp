// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// RHEL needs 9.3 or later, because earlier kernels cannot reset clients' connections.
#include "lib/tools/setup/machine_look.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/tools/adapters/corosync_file.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"
#include "lib/tools/setup/file_commands.h"

#include <crypt.h>

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <memory>
#include <vector>

namespace mmm::config_tool {

namespace {

/// Empty when that is unknown, or no module.
std::string watchdog_driver(ThisHost& host, const std::string& device)
{
    auto name = device.substr(device.rfind('/') + 1);
    name = name == "watchdog" ? "watchdog0" : name;
    if (const auto link = cat("/sys/class/watchdog/", name, "/device/driver/module");
        host.exists(link)) {
        const auto target = host.run({"readlink", link}).value_or("");
        return std::string(trim(std::string_view(target).substr(target.rfind('/') + 1)));
    }
    for (const auto* module : {"ipmi_watchdog", "softdog"}) { // these have no device of their own
        if (host.exists(cat("/sys/module/", module, "/initstate"))) {
            return module;
        }
    }
    return {};
}

/// The kernel names every watchdog "watchdog" or "watchdogN", whatever its path is.
bool is_watchdog(ThisHost& host, const std::string& device)
{
    const auto found = split(
        host.run({"stat", "--dereference", "--format=%A 0x%t 0x%T", "--", device}).value_or(""));
    if (found.size() != 3 || !found[0].starts_with('c')) {
        return false;
    }
    const auto number = [](const std::string& hex) {
        return std::strtoul(hex.c_str(), nullptr, 0);
    };
    const auto path = cat("/sys/dev/char/", number(found[1]), ":", number(found[2]), "/uevent");
    return host.read(path).value_or("").contains("DEVNAME=watchdog");
}

/// The first three numbers of "Pacemaker 2.1.5" or "0.11.5"; fewer if the text has none.
std::vector<int> release_in(std::string_view text)
{
    std::vector<int> numbers;
    for (const auto& word : split(text.substr(0, text.find('\n')), " .-")) {
        if (const auto number = parse_number<int>(word); number && numbers.size() < 3) {
            numbers.push_back(*number);
        }
    }
    return numbers;
}

/// A program that is missing, or does not tell its version, fails where it is needed.
Result<> check_release(
    ThisHost& host, const std::string& program, std::string_view name, std::string_view oldest)
{
    const auto found = release_in(
        host.exists(cat("/usr/sbin/", program)) ? host.run({program, "--version"}).value_or("")
                                                : "");
    if (found.size() < 3 || !std::ranges::lexicographical_compare(found, release_in(oldest))) {
        return {};
    }
    return Error{
        Errc::missing_software,
        cat("this host has ",
            name,
            " ",
            cat(found[0], ".", found[1], ".", found[2]),
            ", and mmm-ha needs ",
            oldest,
            " or later; upgrade the host to Debian 12, Ubuntu 22.04 or RHEL 9.3 at least")};
}

} // namespace

bool is_called(std::string_view own, std::string_view name)
{
    return to_lower(name) == to_lower(own) ||
           to_lower(name) == to_lower(own.substr(0, own.find('.')));
}

Result<> check_own_address(ThisHost& host, const std::string& name, const std::string& address)
{
    const auto shown = host.run({"ip", "-oneline", "address", "show"});
    RETURN_IF_ERROR(shown);
    std::vector<std::string> own;
    for (const auto& line : split(*shown, "\n")) {
        const auto words = split(line); // "2: eth0 inet 192.168.0.65/24 brd ..."
        constexpr std::size_t place = 3;
        if (words.size() > place && words[1] != "lo") {
            own.push_back(words[place].substr(0, words[place].find('/')));
        }
    }
    if (contains(own, address)) {
        return {};
    }
    return Error{
        Errc::bad_on_this_host,
        cat("the configuration file gives ",
            name,
            " the address ",
            address,
            ", which this host does not have (it has ",
            join(own, ", "),
            "); correct its \"ip\" in the file of every host")};
}

Result<> check_cluster_programs(const model::MmmConfig& config, ThisHost& host)
{
    RETURN_IF_ERROR(check_release(host, "pacemakerd", "Pacemaker", "2.1.2"));
    RETURN_IF_ERROR(check_release(host, "pcs", "pcs", "0.10.11"));
    const auto vote = model::third_vote_of(config);
    const bool has_device = vote && vote->kind == model::ThirdVote::Kind::quorum_device;
    if (has_device && !host.exists("/usr/sbin/corosync-qdevice")) {
        return Error{
            Errc::missing_software,
            "cluster.conf has a quorum device; install corosync-qdevice on this host"};
    }
    return check_watchdog(config, host);
}

Result<> check_watchdog(const model::MmmConfig& config, ThisHost& host)
{
    const auto watchdog = model::watchdog_of(config);
    if (watchdog && !host.exists("/usr/sbin/sbd")) {
        return Error{
            Errc::missing_software, "cluster.conf has a watchdog; install sbd on this host"};
    }
    if (watchdog && !host.exists(watchdog->device)) {
        return Error{
            Errc::bad_on_this_host,
            cat("this host has no ",
                watchdog->device,
                "; load the driver of its watchdog, or give the virtual machine one")};
    }
    if (watchdog && !is_watchdog(host, watchdog->device)) {
        return Error{
            Errc::bad_on_this_host,
            cat(watchdog->device,
                " is not a watchdog device that the kernel has registered; load the watchdog's "
                "driver, or correct \"watchdog\" in cluster.conf (/sys/class/watchdog lists the "
                "devices)")};
    }
    return {};
}

PresentCluster present_cluster(ThisHost& host)
{
    const auto text = host.read(corosync_path).value_or("");
    if (text.empty()) {
        return PresentCluster::none;
    }
    // A site may have made its cluster by adding nodes to the example.
    const auto file = cluster::parse_corosync_file(text);
    return file.nodes.size() > 1 || file.cluster_name != "debian" ? PresentCluster::real
                                                                  : PresentCluster::sample;
}

bool is_enabled_and_active(ThisHost& host, const std::string& unit)
{
    return host.run({"systemctl", "is-enabled", "--quiet", unit}) &&
           host.run({"systemctl", "is-active", "--quiet", unit});
}

bool has_cluster_password(const model::MmmConfig& config, ThisHost& host)
{
    for (const auto& line : split(host.read("/etc/shadow").value_or(""), "\n")) {
        if (line.starts_with("hacluster:$")) {
            const auto stored = split(line, ":")[1];
            const auto memory = std::make_unique<crypt_data>();
            const char* hash = ::crypt_r(
                config.top.text("cluster_password").c_str(), stored.c_str(), memory.get());
            return hash != nullptr && stored == hash;
        }
    }
    return false;
}

void add_pcsd_step(ThisHost& host, std::vector<MachineStep>& steps)
{
    if (!is_enabled_and_active(host, "pcsd")) {
        steps.push_back(
            {"start pcsd, now and at each boot", {"systemctl", "enable", "--now", "pcsd"}});
    }
}

void add_watchdog_step(
    const model::MmmConfig& config, ThisHost& host, std::vector<MachineStep>& steps)
{
    // Not modules-load.d, which leaves out a module that the distribution has blacklisted.
    constexpr const char* path = "/etc/systemd/system/sbd.service.d/mmm-ha-watchdog.conf";
    const auto watchdog = model::watchdog_of(config);
    const auto driver = watchdog ? watchdog_driver(host, watchdog->device) : "";
    const auto text = cat("[Service]\nExecStartPre=-/sbin/modprobe ", driver, "\n");
    if (!driver.empty() && host.read(path) != text) {
        steps.push_back(
            {cat("have sbd load the watchdog's driver ", driver, " at each boot"),
             replacing_file(path, "644"),
             text});
    }
}

std::vector<std::string>
firewall_warnings(const model::MmmConfig& config, ThisHost& host, MachineKind kind)
{
    if (!host.exists("/usr/bin/firewall-cmd") || !host.run({"firewall-cmd", "--state"})) {
        return {};
    }
    std::vector<std::string> closed;
    const auto is_open = [&](const std::string& what) {
        return host.run({"firewall-cmd", cat("--query-", what)}).has_value();
    };
    if (!is_open("service=high-availability")) {
        closed.emplace_back("--add-service=high-availability");
    }
    if (kind == MachineKind::database) {
        const auto port = config.hosts.front().text("mysql_port");
        if (!is_open(cat("port=", port, "/tcp")) && !(port == "3306" && is_open("service=mysql"))) {
            closed.push_back(cat("--add-port=", port, "/tcp"));
        }
        if (!is_open("port=9989/tcp")) {
            closed.emplace_back("--add-port=9989/tcp");
        }
    }
    if (closed.empty()) {
        return {};
    }
    return {
        cat("warning: the default zone of firewalld keeps ports of the cluster closed; to open "
            "them: firewall-cmd --permanent ",
            join(closed, " && firewall-cmd --permanent "),
            " && firewall-cmd --reload")};
}

} // namespace mmm::config_tool
