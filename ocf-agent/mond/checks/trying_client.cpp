// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/checks/trying_client.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/state_file.h"
#include "lib/base/whole_file.h"
#include "lib/db/cluster_authority.h"
#include "lib/model/host/failed_logins.h"
#include "lib/model/server/outside_source.h"
#include "lib/model/stored/stored_state.h"
#include "lib/net/netlink.h"
#include "lib/node/agent_state.h"
#include "lib/node/client_account.h"

#include <algorithm>
#include <utility>

namespace mmm::mond {

namespace {

using model::JudgedTry;
using model::TryTarget;

constexpr const char* client_file = "/etc/mmm-ha/client.cnf";

/// A connection to an address of this host would also come from it, which no account allows.
std::vector<std::string>
on_other_hosts(std::vector<std::string> addresses, const std::vector<net::InterfaceAddress>& own)
{
    std::erase_if(addresses, [&](const std::string& address) {
        const auto parsed = net::parse_ip_address(address);
        return !parsed || std::ranges::contains(own, *parsed, &net::InterfaceAddress::address);
    });
    return addresses;
}

} // namespace

Result<model::Checked> ClientTries::run(const ocf::Call& call)
{
    const auto accounts = mysql::read_accounts(settings_);
    RETURN_IF_ERROR(accounts);
    auto netlink = net::Netlink::open();
    const auto own = netlink ? netlink->addresses() : netlink.error();
    RETURN_IF_ERROR(own);
    node_ = call.environment.node;
    earlier_ = std::exchange(histories_, {});
    doubts_.clear();
    const auto writer = mysql::read_agent_state(settings_.resource).role.writer;
    if (std::exchange(writer_, writer) != writer) { // its addresses may be on their way
        return model::Checked();
    }
    if (!writer_.empty() && !model::is_outside(writer_)) {
        try_writer(accounts->agent, on_other_hosts(links_.addresses(true), *own));
    }
    // A reader address may lead to the server that counts the wrong passwords.
    if (std::ranges::none_of(
            mysql::read_agent_state(settings_.resource).doubts_of("logins"),
            [](const model::Doubt& doubt) {
                return model::is_refusal_of_login({.message = {}, .number = doubt.error});
            })) {
        try_readers(accounts->agent, on_other_hosts(links_.addresses(false), *own));
    }
    return model::Checked{doubts_, std::ranges::any_of(histories_, [](const auto& each) {
                              return each.second.is_failing() && each.second.is_due(uptime_ms());
                          })};
}

model::ClientTry ClientTries::try_at(mysql::Login login, const db::TryWork& work) const
{
    login.endpoint.connect_limit = settings_.login_timeout();
    return db::try_as_client(
        mysql::try_login(settings_, login, Deadline::after(settings_.login_timeout())), work);
}

/// A server that demands TLS logs a refusal for each address that finds that out. A floating
/// address may move to a server that has no certificate yet, or one that does not name it.
db::Endpoint ClientTries::floating(const std::string& address) const
{
    auto endpoint = mysql::endpoint_at(settings_, address);
    if (settings_.tls.empty()) {
        endpoint = db::without_cluster_authority(endpoint, db::Tls::preferred);
    }
    return needs_tls_ ? mysql::encrypted_if_offered(endpoint) : endpoint;
}

/// Returns true if the try was made, and was served. A try that is left out in a round is
/// forgotten.
bool ClientTries::note(
    const std::string& name,
    TryTarget target,
    const std::string& about,
    const std::function<JudgedTry()>& make)
{
    auto& history = histories_[name] = earlier_[name];
    const auto file = model::stored_path("mysql-R.tried", settings_.resource);
    auto worked = read_state_file(file);
    bool is_served = false;
    if (history.is_due(uptime_ms())) {
        const auto tried = make();
        history.add(tried, uptime_ms(), worked.contains(name));
        is_served = tried.kind == JudgedTry::Kind::served;
    }
    if (is_served && worked.emplace(name, "served").second) {
        log::failure(write_state_file(file, worked));
    }
    if (const auto failure = history.lasting_failure()) {
        doubts_.push_back(model::doubt_of_try(target, *failure, about, worked.contains(name)));
    }
    return is_served;
}

/// First at the writer's own address, which tells a fault of the server from one of an address.
void ClientTries::try_writer(const db::Account& agent, const std::vector<std::string>& addresses)
{
    const auto own = mysql::endpoint_of(settings_, writer_);
    model::ClientTry at_host;
    if (!own || !note("writer", TryTarget::writers_address, writer_, [&] {
            at_host = try_at({writer_, *own, agent}, {.begins_write = true});
            return model::judge_try_at_writer(at_host);
        })) {
        return;
    }
    if (at_host.is_own_fault) {
        doubts_.push_back(
            {model::Trouble::remark,
             cat("cannot try the beginning of a write (", at_host.error->message, ")"),
             {},
             own->address});
    }
    needs_tls_ = at_host.is_encrypted;
    auto way = own->address;
    for (const auto& address : addresses) {
        if (note(address, TryTarget::writers_address, writer_, [&] {
                return model::judge_try(
                    try_at({{}, floating(address), agent}, {}), at_host.server_id);
            })) {
            way = address;
        }
    }
    try_application(way, at_host.server_id);
} // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees what it has taken

void ClientTries::try_application(const std::string& address, const std::string& server_id)
{
    const auto version = version_of(client_file);
    if (!version) {
        return;
    }
    const auto client = mysql::read_client_account(client_file, settings_.resource);
    if (!client || client->account.user.empty()) {
        doubts_.push_back(
            model::unchecked(
                "whether the application can write",
                client
                    ? Error{Errc::malformed_input, cat(client_file, " has no user in its group [client]")}
                    : client.error(),
                "correct that file"));
        return;
    }
    const auto try_with_file = [&](const std::string& where, const db::TryWork& work) {
        auto endpoint = client->endpoint;
        endpoint.address = where;
        endpoint.port = settings_.port;
        return model::judge_try(
            try_at({{}, endpoint, client->account, client_file}, work), work.server_id);
    };
    const auto stamp = cat(version->inode, "-", version->written_ns);
    const bool is_served = note(cat("client-", stamp), TryTarget::application, writer_, [&] {
        return try_with_file(
            address,
            {.database = client->database, .statement = client->statement, .server_id = server_id});
    });
    if (const auto here = mysql::host_address(settings_, node_);
        is_served && settings_.is_master(node_) && here) {
        note(cat("candidate-", stamp), TryTarget::candidate, node_, [&] {
            return try_with_file(*here, {.database = client->database});
        });
    }
}

/// One address in each round, and those that have failed.
void ClientTries::try_readers(const db::Account& agent, const std::vector<std::string>& addresses)
{
    ++reader_turn_;
    for (std::size_t i = 0; i < addresses.size(); ++i) {
        const auto& address = addresses[i];
        if (i == reader_turn_ % addresses.size() || earlier_[address].is_failing()) {
            note(address, TryTarget::readers_address, address, [&] {
                return model::judge_try(try_at({{}, floating(address), agent}, {}), {});
            });
        }
    }
}

model::Checked ClientTries::compare_ways_in(const ocf::Call& call) const
{
    const auto read = [&](const std::string& host) {
        auto connection =
            mysql::log_in(settings_, host, call.deadline.within(settings_.login_timeout()));
        return connection ? db::read_ways_in(*connection) : connection.error();
    };
    const auto writer = mysql::read_agent_state(settings_.resource).role.writer;
    if (writer.empty() || model::is_outside(writer)) {
        return {};
    }
    const auto there = read(writer);
    const auto here = there ? read("") : there.error();
    if (!here) { // a silent server and a missing privilege have their own findings
        return {mysql::read_agent_state(settings_.resource).doubts_of("application")};
    }
    const auto client = version_of(client_file)
                            ? mysql::read_client_account(client_file, settings_.resource)
                            : Error();
    return {model::doubts_of_ways_in(
        {.writer_name = writer,
         .candidate_name = call.environment.node,
         .writer = *there,
         .candidate = *here,
         .own_users =
             {settings_.agent_user, settings_.replication_user, "mmm_monitor", "mmm_monitoring"},
         .applications_key = client ? read_whole_file(client->public_key_file) : ""})};
}

} // namespace mmm::mond
