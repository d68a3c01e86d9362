// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/adapters/corosync_file.h"

#include "lib/base/text.h"

#include <algorithm>

namespace mmm::cluster {

namespace {

void add_to_node(CorosyncNode& node, std::string_view key, std::string_view value)
{
    if (key == "name") {
        node.name = value;
    } else if (key.starts_with("ring") && key.ends_with("_addr")) {
        auto& links = node.addresses;
        links.emplace(key == "ring0_addr" ? links.begin() : links.end(), value);
    }
}

} // namespace

const CorosyncNode* CorosyncFile::find_node(std::string_view name) const
{
    const auto found = std::ranges::find(nodes, name, &CorosyncNode::name);
    return found == nodes.end() ? nullptr : &*found;
}

bool CorosyncFile::has_address(std::string_view address) const
{
    return std::ranges::any_of(
        nodes, [&](const CorosyncNode& node) { return contains(node.addresses, address); });
}

CorosyncFile parse_corosync_file(std::string_view text)
{
    CorosyncFile file;
    std::vector<std::string> sections;
    for (const auto& whole : split(text, "\r\n")) {
        const auto line = trim(whole);
        const auto colon = std::min(line.find(':'), line.size());
        const auto key = trim(line.substr(0, colon));
        const auto value = trim(line.substr(std::min(colon + 1, line.size())));
        const auto section = sections.empty() ? std::string() : sections.back();
        if (line.starts_with('#')) {
            continue;
        }
        if (line.ends_with('{')) {
            sections.emplace_back(trim(line.substr(0, line.size() - 1)));
            file.nodes.resize(file.nodes.size() + (sections.back() == "node" ? 1 : 0));
        } else if (line == "}" && !sections.empty()) {
            sections.pop_back();
        } else if (section == "node") {
            add_to_node(file.nodes.back(), key, value);
        } else if (section == "totem" && key == "cluster_name") {
            file.cluster_name = value;
        } else if (section == "net" && key == "host") {
            file.quorum_device = value;
        }
    }
    for (auto& node : file.nodes) {
        if (node.name.empty() && !node.addresses.empty()) {
            node.name = node.addresses.front();
        }
    }
    return file;
}

} // namespace mmm::cluster
