// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/login_watch.h"

#include "lib/base/background.h"
#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/db/account_expiry.h"
#include "lib/db/cluster_authority.h"
#include "lib/db/grants.h"
#include "lib/db/log_events.h"
#include "lib/db/system_certificates.h"
#include "lib/model/host/failed_logins.h"
#include "lib/model/host/host_report.h"
#include "lib/model/server/privileges.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/host_address.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/host/report.h"
#include "ocf-agent/mysql/host/shown_certificate.h"
#include "ocf-agent/mysql/server/budgets.h"
#include "ocf-agent/mysql/server/link_tls.h"

#include <sys/stat.h>

#include <algorithm>
#include <iterator>

namespace mmm::mysql {

namespace {

constexpr std::int64_t login_interval_ms = 30000;
/// So that a finding is confirmed, and ends, with the next monitor.
constexpr std::int64_t retry_interval_ms = 5000;

/// One round of logins, and the look at this host's own dates.
class LoginRound {
public:
    LoginRound(const Settings& settings, std::string node, model::TlsFiles tls, Accounts accounts)
        : settings_(settings)
        , node_(std::move(node))
        , tls_(std::move(tls))
        , accounts_(std::move(accounts))
        , watch_(read_agent_state(settings.resource).logins)
        , failed_before_(model::parse_logins(watch_.failed))
    {
    }

    void run()
    {
        db::skip_system_certificates();
        // A failover that is under way may keep the cluster from answering. The last findings stay
        // then.
        const auto states = read_of_all("state");
        if (!states) {
            log::info(
                cat("could not test the logins that a failover needs: ",
                    states.error().message,
                    "; the agent tests them again later"));
            return;
        }
        tell_of_certificate(settings_, Deadline::after(tool_budget));
        hear_of_certificates(settings_, Deadline::after(tool_budget));
        for (const auto& [host, state] : *states) {
            const bool is_needed =
                host != node_ && (settings_.is_master(host) || settings_.is_master(node_));
            if (is_needed && model::is_judged(model::parse_host_state(state))) {
                try_host(host);
            }
        }
        std::ranges::move(
            model::doubts_of_logins(failed_, settings_.credentials), std::back_inserter(doubts_));
        const bool has_dates = read_server_dates();
        read_file_dates();
        std::ranges::move(
            model::doubts_of_expiries(expiries_, wall_clock()), std::back_inserter(doubts_));
        const bool is_refusing = has_complaint();
        update_agent_state(settings_.resource, [&](AgentState& state) {
            state.logins.failed = model::encode_logins(failed_);
            state.logins.accounts = watch_.accounts;
            state.logins.statements = watch_.statements;
            state.logins.is_refusing = is_refusing;
            want_doubts(settings_.resource, state.logins.doubts, doubts_, state);
            if (has_dates) {
                want_if_any(
                    model::attribute_name("expires", settings_.resource),
                    model::encode_expiries(expiries_),
                    state);
            }
        });
    }

private:
    [[nodiscard]] Result<Values> read_of_all(model::Stored what) const
    {
        return tools_.read_attribute_of_all(
            model::attribute_name(what, settings_.resource), Deadline::after(tool_budget));
    }

    [[nodiscard]] bool has_complaint() const
    {
        const auto all = read_of_all("doubts");
        return all ? std::ranges::any_of(
                         *all,
                         [&](const auto& report) {
                             return model::find_failed_login(
                                        model::parse_doubts(report.second), node_) != nullptr;
                         })
                   : watch_.is_refusing;
    }

    /// FailedLogin::changes; nothing when the cluster does not answer.
    [[nodiscard]] std::optional<std::string> last_changes(const std::string& host) const
    {
        auto changes = tools_.read_node_attribute(
            model::attribute_name("accounts", settings_.resource),
            host,
            Deadline::after(tool_budget));
        if (!changes) {
            return std::nullopt;
        }
        const auto verified =
            model::stored_path("verified-R", host_address(settings_, host).value_or(""));
        const auto authority = tls_.ca.empty() ? std::string(db::trusted_authorities) : tls_.ca;
        for (const auto& path :
             {settings_.credentials, authority, verified, tls_.certificate, tls_.key}) {
            struct stat status {};

            *changes += ::stat(path.c_str(), &status) == 0
                            ? cat(" ", status.st_mtim.tv_sec, ".", status.st_mtim.tv_nsec)
                            : " -";
        }
        return *changes;
    }

    void try_host(const std::string& host)
    {
        auto endpoint = endpoint_of(settings_, host);
        if (!endpoint) {
            failed_.push_back(
                {host,
                 accounts_.agent.user,
                 model::LoginFailure::unanswered,
                 endpoint.error().message,
                 {}});
            return;
        }
        try_account(host, *endpoint, accounts_.agent);
        if (settings_.is_master(host) && (failed_.empty() || failed_.back().host != host)) {
            try_source(host, *endpoint);
        }
        try_account(
            host, with_link_tls(encrypted_if_offered(*endpoint), tls_), accounts_.replication);
    }

    /// The writer is not asked: its replicas show that it works, and commits may hold its log.
    void try_source(const std::string& host, const db::Endpoint& endpoint)
    {
        if (host == read_agent_state(settings_.resource).role.writer) {
            return;
        }
        const auto deadline = Deadline::after(settings_.login_timeout());
        auto source = db::Connection::open(endpoint, accounts_.agent, deadline);
        const auto local = connect_local(settings_, deadline);
        const auto own = local ? (*local)->read_facts() : local.error();
        // Each of these has a finding of its own.
        if (!source || !own || (own->read_only && !(own->link && own->link->running()))) {
            return;
        }
        if (const auto tried = db::try_as_source(*source, own->held().merged_with(own->committing));
            !tried && tried.error().code == Errc::refused) {
            failed_.push_back(
                {host, {}, model::LoginFailure::no_source, tried.error().message, {}});
        } else if (!tried) {
            doubts_.push_back({cat(
                "not checked: whether this host could replicate from ",
                host,
                " (",
                tried.error().message,
                "); on ",
                host,
                ": SHOW BINARY LOGS")});
        }
    }

    void
    try_account(const std::string& host, const db::Endpoint& endpoint, const db::Account& account)
    {
        const auto found =
            std::ranges::find_if(failed_before_, [&](const model::FailedLogin& login) {
                return login.host == host && login.user == account.user;
            });
        const auto* before = found == failed_before_.end() ? nullptr : &*found;
        // Read before the login, so that no change behind the login is missed.
        const auto changes = last_changes(host);
        if (before != nullptr &&
            !model::may_try_again(*before, changes.value_or(before->changes))) {
            failed_.push_back(*before);
            return;
        }
        unsigned number = 0;
        const auto done = log_in(endpoint, account, number);
        if (!done) {
            const auto failure = model::failure_of_login(number, before);
            // The words of a time-out vary, and each new text would be logged.
            const bool is_same = before != nullptr && failure == model::LoginFailure::unanswered &&
                                 before->failure == failure;
            failed_.push_back(
                {host,
                 account.user,
                 failure,
                 is_same ? before->error : done.error().message,
                 changes.value_or("")});
        }
    }

    /// MariaDB lets an account with an expired password in, and refuses its statements.
    [[nodiscard]] Result<>
    log_in(const db::Endpoint& endpoint, const db::Account& account, unsigned& number) const
    {
        auto connection = db::Connection::open(
            endpoint, account, Deadline::after(settings_.login_timeout()), number);
        RETURN_IF_ERROR(connection);
        if (auto answered = connection->execute("SELECT 1"); !answered) {
            number = connection->last_error_number();
            return answered;
        }
        if (account.user == accounts_.agent.user) {
            return {};
        }
        const auto granted = db::read_privileges(*connection);
        const auto series = model::series_of_version(connection->server_version());
        if (granted && series &&
            !model::not_granted({model::replication_privileges(*series).front()}, *granted)
                 .empty()) {
            number = 0;
            return Error{Errc::access_denied, "the account lacks the privilege REPLICATION SLAVE"};
        }
        return {};
    }

    bool read_server_dates()
    {
        db::Endpoint local;
        local.socket = settings_.socket;
        auto connection = db::Connection::open(
            local, accounts_.agent, Deadline::after(settings_.login_timeout()));
        auto read = connection
                        ? db::read_expiries(
                              *connection,
                              {accounts_.agent.user, accounts_.replication.user, "mmm_monitor"})
                        : connection.error();
        if (!read) { // the monitor reports a server that does not answer
            log::info(read.error().message);
            const auto last = model::parse_doubts(watch_.doubts);
            std::ranges::copy_if(last, std::back_inserter(doubts_), &model::Doubt::is_expiry);
            return false;
        }
        if (!read->unread.empty()) {
            doubts_.push_back({cat(
                "not checked: when the passwords of the cluster's accounts expire (",
                read->unread,
                "); \"mmm_config host\" grants the privilege")});
        }
        expiries_ = std::move(read->expiries);
        // An account may have been changed and changed back since the last look. That cannot
        // explain an older complaint, and each further wrong login may lock the account.
        const bool may_have_changed =
            std::exchange(watch_.statements, read->statements) != read->statements &&
            !watch_.is_refusing;
        // Only the time of a change leaves this host: the digest is made of password hashes.
        if ((read->digest != watch_.accounts || may_have_changed) &&
            tools_.set_private_attribute(
                model::attribute_name("accounts", settings_.resource),
                cat(wall_clock_ms()),
                Deadline::after(tool_budget),
                node_)) {
            watch_.accounts = read->digest;
        }
        return true;
    }

    /// By OpenSSL's program: its library would slow the start of every monitor.
    void read_file_dates()
    {
        for (const auto& path : {tls_.ca, tls_.certificate}) {
            if (path.empty()) {
                continue;
            }
            const auto said = run_program(
                {"/usr/bin/openssl", "x509", "-noout", "-enddate", "-in", path},
                Deadline::after(tool_budget));
            const auto text = said ? said->standard_output : "";
            if (const auto end = model::parse_certificate_time(text.substr(text.find('=') + 1))) {
                expiries_.push_back({false, path, *end});
            } else {
                doubts_.push_back({cat(
                    "not checked: when the TLS certificate ",
                    path,
                    " expires; try: openssl x509 -noout -enddate -in ",
                    path)});
            }
        }
    }

    const Settings& settings_;
    std::string node_;
    model::TlsFiles tls_;
    Accounts accounts_;
    LoginWatch watch_;
    std::vector<model::FailedLogin> failed_before_;
    cluster::PacemakerTools tools_;
    std::vector<model::FailedLogin> failed_;
    std::vector<model::Doubt> doubts_;
    std::vector<model::Expiry> expiries_;
};

} // namespace

void try_logins(const ocf::Call& call, const Settings& settings, const model::ServerFacts& facts)
{
    const auto& resource = call.environment.resource;
    const auto last = read_agent_state(resource).logins;
    const auto now = uptime_ms();
    const bool has_finding = !last.failed.empty() || last.is_refusing;
    if (!call.environment.promotable ||
        (last.tried_at_ms != 0 &&
         now - last.tried_at_ms < (has_finding ? retry_interval_ms : login_interval_ms))) {
        return;
    }
    // The first monitor may be part of a failover, so the first round comes a little later.
    const bool is_first = last.tried_at_ms == 0;
    update_agent_state(resource, [&](AgentState& state) {
        state.logins.tried_at_ms = is_first ? now - login_interval_ms / 2 : now;
    });
    const auto accounts = read_accounts(settings);
    if (is_first || !accounts) {
        return;
    }
    static_cast<void>(remember_link_tls(settings, facts));
    log::failure(run_in_background("mmm-logins", {}, [=, tls = link_tls_files(settings)] {
        if (const auto lock = lock_logins(settings.resource, Deadline::after({}))) {
            LoginRound(settings, call.environment.node, tls, *accounts).run();
        }
    }));
}

} // namespace mmm::mysql
