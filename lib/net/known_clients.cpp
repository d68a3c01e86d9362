// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/known_clients.h"

#include "lib/base/cat.h"
#include "lib/base/state_file.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <tuple>

namespace mmm::net {

namespace {

constexpr std::string_view directory = model::runtime_directory;
constexpr std::string_view file_prefix = "clients-";
constexpr const char* list_name = "clients";

auto order_of(const Client& one)
{
    return std::tuple(
        one.server.address.family,
        one.server.address.bytes,
        one.server.port,
        one.client.address.bytes,
        one.client.port);
}

bool is_same_pair(const Client& one, const Client& other)
{
    return one.server == other.server && one.client.address == other.client.address;
}

/// "ADDRESS PORT CLIENT PORT PORT ..."
void parse_group(const std::vector<std::string>& words, std::vector<Client>& into)
{
    constexpr std::size_t first_port = 3;
    if (words.size() <= first_port) {
        return;
    }
    const auto server = parse_ip_address(words[0]);
    const auto server_port = parse_number<std::uint16_t>(words[1]);
    const auto client = parse_ip_address(words[2]);
    if (!server || !server_port || !client || server->family != client->family) {
        return;
    }
    for (std::size_t i = first_port; i < words.size(); ++i) {
        if (const auto port = parse_number<std::uint16_t>(words[i])) {
            into.push_back({{*server, *server_port}, {*client, *port}});
        }
    }
}

} // namespace

std::vector<Client>
clients_among(const std::vector<TcpConnection>& connections, const IpAddress& fixed)
{
    std::vector<Client> clients;
    for (const auto& connection : connections) {
        const Client one{as_on_the_wire(connection.local), as_on_the_wire(connection.remote)};
        const bool from_elsewhere =
            !is_loopback(one.server.address) && one.server.address != one.client.address;
        if (from_elsewhere && one.server.address != fixed && clients.size() < most_clients) {
            clients.push_back(one);
        }
    }
    return clients;
}

std::string to_text(std::vector<Client> clients)
{
    std::ranges::sort(clients, {}, order_of);
    std::string text;
    const Client* before = nullptr;
    for (const auto& one : clients) {
        if (before == nullptr || !is_same_pair(*before, one)) {
            text +=
                cat(text.empty() ? "" : ";",
                    to_text(one.server.address),
                    " ",
                    one.server.port,
                    " ",
                    to_text(one.client.address));
        }
        text += cat(" ", one.client.port);
        before = &one;
    }
    return text;
}

std::vector<Client> parse_clients(std::string_view text)
{
    std::vector<Client> clients;
    for (const auto& group : split(text, ";")) {
        parse_group(split(group), clients);
    }
    return clients;
}

Result<> keep_clients(const std::string& host, const std::string& text)
{
    return write_state_file(cat(directory, "/", file_prefix, host), {{list_name, text}});
}

std::vector<Client> kept_clients(const std::vector<IpAddress>& addresses)
{
    std::vector<Client> kept;
    std::error_code ignored; // without the directory nothing is kept
    for (const auto& file : std::filesystem::directory_iterator(directory, ignored)) {
        if (!file.path().filename().string().starts_with(file_prefix)) {
            continue;
        }
        const auto values = read_state_file(file.path());
        std::ranges::copy_if(
            parse_clients(value_of(values, list_name)),
            std::back_inserter(kept),
            [&](const Client& one) {
                return std::ranges::contains(addresses, one.server.address);
            });
    }
    return kept;
}

} // namespace mmm::net
