// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/machine_look.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/mmm_files/votes_and_fencing.h"

#include <cstddef>
#include <vector>

namespace mmm::config_tool {

bool is_called(std::string_view own, std::string_view name)
{
    return to_lower(name) == to_lower(own) ||
           to_lower(name) == to_lower(own.substr(0, own.find('.')));
}

Result<> check_own_address(ThisHost& host, const std::string& name, const std::string& address)
{
    const auto shown = host.run({"ip", "-oneline", "address", "show"});
    if (!shown) {
        return shown.error();
    }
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
        cat("the description gives ",
            name,
            " the address ",
            address,
            ", which this host has not (it has ",
            join(own, ", "),
            "); correct its \"ip\" in the file of every host")};
}

Result<> check_cluster_programs(const model::MmmConfig& config, ThisHost& host)
{
    const auto vote = model::third_vote_of(config);
    const bool has_device = vote && vote->kind == model::ThirdVote::Kind::quorum_device;
    if (has_device && !host.exists("/usr/sbin/corosync-qdevice")) {
        return Error{
            Errc::missing_software,
            "the description has a quorum device; install corosync-qdevice on this host"};
    }
    const auto watchdog = model::watchdog_of(config);
    if (watchdog && !host.exists("/usr/sbin/sbd")) {
        return Error{
            Errc::missing_software, "the description has a watchdog; install sbd on this host"};
    }
    if (watchdog && !host.exists(watchdog->device)) {
        return Error{
            Errc::bad_on_this_host,
            cat("this host has no ",
                watchdog->device,
                "; load the driver of its watchdog, or give the virtual machine one")};
    }
    return {};
}

PresentCluster present_cluster(ThisHost& host)
{
    const auto text = host.read(corosync_path).value_or("");
    if (text.empty()) {
        return PresentCluster::none;
    }
    return text.find("cluster_name: debian") == std::string::npos ? PresentCluster::real
                                                                  : PresentCluster::sample;
}

} // namespace mmm::config_tool
