// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/trying_client.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/state_file.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/base/whole_file.h"
#include "lib/db/client_try.h"
#include "lib/db/cluster_authority.h"
#include "lib/model/server/outside_source.h"
#include "lib/model/stored/stored_state.h"
#include "lib/net/netlink.h"
#include "lib/node/agent_state.h"
#include "lib/node/client_account.h"
#include "lib/node/observe.h"
#include "ocf-agent/mond/daemon_call.h"
#include "ocf-agent/mond/role_links.h"
#include "ocf-agent/mysql/host/report.h"

#include <unistd.h>

#include <algorithm>
#include <map>
#include <utility>

namespace mmm::mond {

namespace {

using model::JudgedTry;
using model::TryTarget;

constexpr const char* client_file = "/etc/mmm-ha/client.cnf";

constexpr std::chrono::seconds between_link_looks{3};
constexpr std::chrono::seconds between_failing_tries{1};
constexpr std::chrono::seconds between_tries{5};
constexpr std::chrono::seconds between_account_looks{20};
/// Servers count wrong logins, and then lock the account. The agent reports that trouble itself.
constexpr std::chrono::minutes pause_after_wrong_login{10};
constexpr std::chrono::seconds tries_budget{30};

std::string stamp_of(const std::string& file)
{
    const auto version = version_of(file);
    return version ? cat(version->inode, "-", version->written_ns) : "";
}

class ClientTries {
public:
    ClientTries(const mysql::Settings& settings, std::string node)
        : settings_(settings)
        , node_(std::move(node))
        , links_(settings)
    {
    }

    /// Returns the time until the next round.
    std::chrono::seconds run(const ocf::Call& call)
    {
        const auto writer = mysql::read_agent_state(settings_.resource).role.writer;
        if (std::exchange(writer_, writer) != writer) {
            histories_.clear();
            tried_.clear();
            ways_in_.clear();
            last_ways_in_.clear();
            next_tries_ = Deadline::after(between_tries);
        }
        auto doubts = links_.look(call, is_candidate());
        if (writer_ != node_ && (is_failing() || next_tries_.passed())) {
            next_tries_ = Deadline::after(between_tries);
            try_all();
        }
        for (const auto* more : {&tried_, &ways_in_}) {
            doubts.insert(doubts.end(), more->begin(), more->end());
        }
        report(call, doubts);
        return is_failing() ? between_failing_tries : between_link_looks;
    }

private:
    [[nodiscard]] bool is_candidate() const
    {
        return writer_ != node_ && settings_.is_master(node_);
    }

    [[nodiscard]] bool is_failing() const
    {
        return std::ranges::any_of(histories_, [](const auto& each) {
            return each.second.is_failing() && each.second.is_due(uptime_ms());
        });
    }

    [[nodiscard]] model::ClientTry try_login(
        const db::Endpoint& endpoint, const db::Account& account, const db::TryWork& work) const
    {
        return db::try_as_client(endpoint, account, work, settings_.login_timeout());
    }

    /// A server that demands TLS logs a refusal for each address that finds that out. A floating
    /// address may move to a server that has no certificate yet, or one that does not name it.
    [[nodiscard]] db::Endpoint floating(const std::string& address) const
    {
        auto endpoint = mysql::endpoint_at(settings_, address);
        if (settings_.tls.empty()) {
            endpoint = db::without_cluster_authority(endpoint, db::Tls::preferred);
        }
        return needs_tls_ ? mysql::encrypted_if_offered(endpoint) : endpoint;
    }

    /// A connection to an address of this host would also come from it, which no account allows.
    std::vector<std::string> on_other_hosts(std::vector<std::string> addresses)
    {
        auto netlink = net::Netlink::open();
        const auto own = netlink ? netlink->addresses() : netlink.error();
        if (!own) {
            const model::Doubt doubt{
                cat("not checked: whether clients reach the addresses (",
                    own.error().message,
                    "); see whether \"ip address\" works on this host")};
            if (!addresses.empty() && std::ranges::count(tried_, doubt) == 0) {
                tried_.push_back(doubt);
            }
            return {};
        }
        std::erase_if(addresses, [&](const std::string& address) {
            const auto parsed = net::parse_ip_address(address);
            return !parsed ||
                   std::ranges::count(*own, *parsed, &net::InterfaceAddress::address) > 0;
        });
        return addresses;
    }

    void try_all()
    {
        earlier_ = std::exchange(histories_, {});
        tried_.clear();
        const auto accounts = mysql::read_accounts(settings_);
        if (std::exchange(credentials_, stamp_of(settings_.credentials)) != credentials_) {
            next_login_ = Deadline::after({});
        }
        if (!accounts || !next_login_.passed()) {
            return;
        }
        if (!writer_.empty() && !model::is_outside(writer_)) {
            try_writer(*accounts);
        }
        if (next_login_.passed()) {
            try_readers(accounts->agent);
        }
    }

    /// Returns true if the try was made, and was served. A try that is left out in a round is
    /// forgotten.
    template<typename Try>
    bool note(const std::string& name, TryTarget target, const std::string& about, const Try& make)
    {
        auto& history = histories_[name] = earlier_[name];
        const auto file = model::stored_path("mysql-R.tried", settings_.resource);
        auto worked = read_state_file(file);
        bool is_served = false;
        if (history.is_due(uptime_ms())) {
            const JudgedTry tried = make();
            history.add(tried, uptime_ms(), worked.contains(name));
            is_served = tried.kind == JudgedTry::Kind::served;
        }
        if (is_served && worked.emplace(name, "served").second) {
            log::failure(write_state_file(file, worked));
        }
        if (const auto failure = history.lasting_failure()) {
            tried_.push_back(model::doubt_of_try(target, *failure, about, worked.contains(name)));
        }
        return is_served;
    }

    /// First at the writer's own address, which tells a fault of the server from one of an address.
    void try_writer(const mysql::Accounts& accounts)
    {
        const auto own = mysql::endpoint_of(settings_, writer_);
        model::ClientTry at_host;
        if (!own || !note("writer", TryTarget::writers_address, writer_, [&] {
                at_host = try_login(*own, accounts.agent, {.begins_write = true});
                return model::judge_try_at_writer(at_host);
            })) {
            if (at_host.end == model::ClientTry::End::denied) {
                next_login_ = Deadline::after(pause_after_wrong_login);
            }
            return;
        }
        needs_tls_ = at_host.is_encrypted;
        auto way = own->address;
        for (const auto& address : on_other_hosts(links_.addresses(true))) {
            if (note(address, TryTarget::writers_address, writer_, [&] {
                    return model::judge_try(
                        try_login(floating(address), accounts.agent, {}), at_host.server_id);
                })) {
                way = address;
            }
        }
        const auto key_file = try_application(way, at_host.server_id);
        if (is_candidate() && next_accounts_.passed()) {
            next_accounts_ = Deadline::after(between_account_looks);
            compare_ways_in(*own, accounts, key_file);
        }
    }

    /// Returns the application's file with the server's public key, if it has one.
    std::string try_application(const std::string& address, const std::string& server_id)
    {
        const auto stamp = stamp_of(client_file);
        if (stamp.empty()) {
            return {};
        }
        const auto client = mysql::read_client_account(client_file, settings_.resource);
        if (!client || client->account.user.empty()) {
            tried_.push_back({cat(
                "not checked: whether the application can write (",
                client ? cat(client_file, " has no user in its group [client]")
                       : client.error().message,
                "); correct that file")});
            return {};
        }
        const auto try_at = [&](const std::string& where, const db::TryWork& work) {
            auto endpoint = client->endpoint;
            endpoint.address = where;
            endpoint.port = settings_.port;
            return model::judge_try(try_login(endpoint, client->account, work), work.server_id);
        };
        const bool is_served = note(cat("client-", stamp), TryTarget::application, writer_, [&] {
            return try_at(
                address,
                {.database = client->database,
                 .statement = client->statement,
                 .server_id = server_id});
        });
        if (const auto here = mysql::host_address(settings_, node_);
            is_served && is_candidate() && here) {
            note(cat("candidate-", stamp), TryTarget::candidate, node_, [&] {
                return try_at(*here, {.database = client->database});
            });
        }
        return client->public_key_file;
    }

    /// One address in each round, and those that have failed.
    void try_readers(const db::Account& agent)
    {
        const auto addresses = on_other_hosts(links_.addresses(false));
        ++reader_turn_;
        for (std::size_t i = 0; i < addresses.size(); ++i) {
            const auto& address = addresses[i];
            if (i == reader_turn_ % addresses.size() || earlier_[address].is_failing()) {
                note(address, TryTarget::readers_address, address, [&] {
                    return model::judge_try(try_login(floating(address), agent, {}), {});
                });
            }
        }
    }

    /// A doubt counts at the second look, since a new account takes a moment to replicate.
    void compare_ways_in(
        const db::Endpoint& writer, const mysql::Accounts& accounts, const std::string& key_file)
    {
        const auto read = [&](const db::Endpoint& endpoint) {
            auto connection = db::Connection::open(
                endpoint, accounts.agent, Deadline::after(settings_.login_timeout()));
            return connection ? db::read_ways_in(*connection) : connection.error();
        };
        db::Endpoint local;
        local.socket = settings_.socket;
        const auto there = read(writer);
        const auto here = there ? read(local) : there.error();
        if (!here) { // a silent server and a missing privilege have their own findings
            log::debug(here.error().message);
            return;
        }
        const auto found = model::doubts_of_ways_in(
            {.writer_name = writer_,
             .candidate_name = node_,
             .writer = *there,
             .candidate = *here,
             .own_users = {accounts.agent.user, accounts.replication.user, "mmm_monitor"},
             .applications_key = key_file.empty() ? "" : read_whole_file(key_file)});
        const auto before = std::exchange(last_ways_in_, found);
        ways_in_ = found;
        std::erase_if(ways_in_, [&](const model::Doubt& doubt) {
            return doubt.trouble != model::Trouble::remark &&
                   std::ranges::count(before, doubt) == 0;
        });
    }

    void report(const ocf::Call& call, const std::vector<model::Doubt>& doubts) const
    {
        if (model::encode_doubts(doubts) ==
            mysql::read_agent_state(settings_.resource).try_doubts) {
            return;
        }
        mysql::update_agent_state(settings_.resource, [&](mysql::AgentState& state) {
            mysql::want_doubts(settings_.resource, state.try_doubts, doubts, state);
        });
        mysql::publish(within(call, tries_budget), settings_);
    }

    const mysql::Settings& settings_;
    std::string node_;
    std::string writer_;
    std::string credentials_; ///< the file's stamp
    RoleLinks links_;
    std::map<std::string, model::TryHistory> histories_;
    std::map<std::string, model::TryHistory> earlier_; ///< those of the round before
    std::vector<model::Doubt> tried_;
    std::vector<model::Doubt> ways_in_;
    std::vector<model::Doubt> last_ways_in_;
    bool needs_tls_ = false; ///< at the writer's own address
    std::size_t reader_turn_ = 0;
    Deadline next_tries_ = Deadline::after(between_tries);
    Deadline next_accounts_ = Deadline::after({});
    Deadline next_login_ = Deadline::after({});
};

} // namespace

void try_as_clients(const ocf::Call& call, const mysql::Settings& settings)
{
    // It must not hold the daemon's lock and connections.
    ::close_range(STDERR_FILENO + 1, ~0U, 0);
    log::open_again();
    pause_for(between_link_looks); // the daemon may have been started by a failover
    ClientTries tries(settings, call.environment.node);
    for (;;) {
        pause_for(tries.run(within(call, tries_budget)));
    }
}

} // namespace mmm::mond
