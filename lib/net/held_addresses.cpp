// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/held_addresses.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/state_file.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"

#include <unistd.h>

#include <algorithm>
#include <filesystem>

namespace mmm::net {

namespace {

std::string path_of_note(const std::string& address)
{
    return model::stored_path("address-R", address);
}

bool can_add_again(
    Netlink& netlink,
    const IpAddress& address,
    const StateValues& note,
    const std::vector<InterfaceAddress>& present)
{
    const auto link = netlink.link_by_name(value_of(note, "link")).value_or(std::nullopt);
    const auto prefix = static_cast<unsigned>(number_of(note, "prefix"));
    return link && !why_down(*link) &&
           std::ranges::any_of(present, [&](const InterfaceAddress& other) {
               return other.link_index == link->index && other.address.family == address.family &&
                      (prefix == width(address.family) ||
                       in_network(address, other.address, other.prefix_length));
           });
}

} // namespace

void note_held(
    const InterfaceAddress& address,
    const std::string& link,
    const std::string& instance,
    const std::string& writer_of)
{
    const auto path = path_of_note(to_text(address.address));
    const StateValues note{
        {"instance", instance},
        {"link", link},
        {"prefix", cat(address.prefix_length)},
        {"writer_of", writer_of}};
    if (!instance.empty() && read_state_file(path) != note &&
        version_of(std::string(model::runtime_directory))) {
        log::failure(write_state_file(path, note));
    }
}

void forget_held(const IpAddress& address)
{
    ::unlink(path_of_note(to_text(address)).c_str());
}

std::vector<HeldAddress> held_addresses()
{
    const auto start = path_of_note("");
    std::vector<HeldAddress> held;
    std::error_code ignored; // without the directory nothing is held
    for (const auto& file :
         std::filesystem::directory_iterator(model::runtime_directory, ignored)) {
        const auto path = file.path().string();
        const auto address =
            path.starts_with(start) ? parse_ip_address(path.substr(start.size())) : std::nullopt;
        if (address) {
            held.push_back({*address, value_of(read_state_file(path), "writer_of")});
        }
    }
    return held;
}

Result<std::vector<std::string>> take_instances_to_restart(Netlink& netlink)
{
    std::vector<std::string> instances;
    for (const auto& held : held_addresses()) {
        const auto path = path_of_note(to_text(held.address));
        // The note is written after the address and removed before it, so it is looked at before
        // and after.
        const auto note = read_state_file(path);
        const auto present = netlink.addresses();
        RETURN_IF_ERROR(present);
        if (!std::ranges::contains(*present, held.address, &InterfaceAddress::address) &&
            can_add_again(netlink, held.address, note, *present) && ::unlink(path.c_str()) == 0 &&
            !contains(instances, value_of(note, "instance"))) {
            instances.push_back(value_of(note, "instance"));
        }
    }
    return instances;
}

} // namespace mmm::net
