// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/transfer/host_data.h"

#include "lib/base/cat.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/copies/copy.h"
#include "lib/db/server.h"
#include "lib/model/copies/copy_way.h"
#include "lib/model/server/privileges.h"
#include "lib/node/host_address.h"
#include "lib/node/observe.h"

#include <sys/statvfs.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <utility>

namespace mmm::transfer {

namespace {

namespace fs = std::filesystem;
using std::chrono::milliseconds;

constexpr milliseconds answer_budget{10000};

/// The word after "Ver" in "mariadbd  Ver 10.11.6-MariaDB for debian-linux-gnu ...".
std::string version_in(const std::string& text)
{
    const auto words = split(text);
    const auto label = std::ranges::find(words, "Ver");
    return label == words.end() || label + 1 == words.end() ? "" : *(label + 1);
}

std::string series_text(const std::string& version)
{
    const auto series = model::series_of_version(version);
    return series ? series->to_text() : version;
}

/// How this host's data could be copied, and how much that is.
void look_at_source(const Order& order, model::TransferLook& look)
{
    const auto server = local_server(order);
    const auto source =
        server ? copies::observe_source(*server, order.self, Deadline::after(answer_budget))
               : Result<model::CopySource>(server.error());
    const auto choice = source
                            ? copies::choose_way(*server, *source, Deadline::after(answer_budget))
                            : Result<model::CopyChoice>(source.error());
    if (source) {
        look.data = source->bytes;
    }
    if (!choice) {
        look.way_reason = choice.error().message;
        return;
    }
    look.way = model::to_text(choice->way);
    look.way_reason = join(choice->reasons, "; ");
    look.holds_server = choice->stops_server;
}

} // namespace

Result<copies::LocalServer> local_server(const Order& order)
{
    auto accounts = mysql::read_accounts(order.database);
    if (!accounts) {
        return std::move(accounts).error();
    }
    return copies::LocalServer{
        .binary = order.database.binary,
        .config = order.database.config,
        .datadir = order.database.datadir,
        .socket = order.database.socket,
        .pid_file = order.database.pid_file,
        .user = order.database.user,
        .additional_parameters = order.database.additional_parameters,
        .account = std::move(accounts->agent)};
}

Result<model::ServerFacts> read_local_facts(const copies::LocalServer& server)
{
    db::Endpoint endpoint;
    endpoint.socket = server.socket;
    auto connected = db::connect_server(endpoint, server.account, Deadline::after(answer_budget));
    return connected ? (*connected)->read_facts()
                     : Result<model::ServerFacts>(std::move(connected).error());
}

Result<net::IpAddress> address_of(const Order& order, const std::string& host)
{
    const auto text = mysql::host_address(order.database, host);
    if (!text) {
        return text.error();
    }
    const auto address = net::parse_ip_address(*text);
    return address ? Result<net::IpAddress>(*address)
                   : Result<net::IpAddress>(Error{
                         Errc::bad_on_this_host,
                         cat("the address of ", host, ", \"", *text, "\", is none")});
}

Result<std::string> installed_version(const std::string& binary)
{
    const auto output = run_program({binary, "--version"}, Deadline::after(answer_budget));
    if (!output) {
        return output.error();
    }
    auto version = version_in(output->standard_output);
    if (version.empty()) {
        return Error{Errc::tool_failed, cat("\"", binary, " --version\" names no version")};
    }
    return version;
}

model::TransferLook look_at_host(const Order& order)
{
    model::TransferLook look{.transfer = order.transfer};
    if (const auto version = installed_version(order.database.binary)) {
        look.series = series_text(*version);
    }
    look.present = bytes_in_directory(order.database.datadir);
    look.free = free_bytes(order.database.datadir);
    if (order.self != order.to) {
        look_at_source(order, look);
    }
    return look;
}

std::uint64_t free_bytes(const std::string& directory)
{
    struct statvfs disk {};

    return ::statvfs(directory.c_str(), &disk) != 0 ? 0
                                                    : std::uint64_t{disk.f_bavail} * disk.f_frsize;
}

std::uint64_t bytes_in_directory(const std::string& directory)
{
    std::uint64_t bytes = 0;
    std::error_code failed;
    fs::recursive_directory_iterator each(
        directory, fs::directory_options::skip_permission_denied, failed);
    while (!failed && each != fs::recursive_directory_iterator()) {
        std::error_code gone; // a server at work removes files
        if (each->is_regular_file(gone) && !gone) {
            const auto size = each->file_size(gone);
            bytes += gone ? 0 : size;
        }
        each.increment(failed);
    }
    return bytes;
}

} // namespace mmm::transfer
