// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/table_probe.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/text.h"
#include "lib/db/connection.h"
#include "lib/db/grants.h"
#include "lib/model/server/sql_name.h"
#include "lib/node/client_account.h"

#include <pthread.h>

#include <atomic>
#include <csignal>
#include <mutex>
#include <thread>
#include <utility>

namespace mmm::control {

namespace {

using std::chrono::milliseconds;

constexpr std::string_view probe_table = "mmm_drill";
/// By this comment a table is known to be a drill's, which may be dropped.
constexpr std::string_view probe_mark = "made by mmm_control drill";

constexpr int probe_clients = 3;
constexpr milliseconds between_probe_writes{60};
constexpr int spare_clients = 12;
constexpr milliseconds between_spares{100};
/// The least that the client library can wait.
constexpr milliseconds short_patience{1000};
constexpr milliseconds long_patience{10000};

struct ProbeLogin {
    db::Endpoint endpoint;
    db::Account account;
    std::string database;

    [[nodiscard]] Result<db::Connection> open(milliseconds patience) const
    {
        return db::Connection::open(endpoint, account, Deadline::after(patience));
    }
};

class TableProbe : public WriteProbe {
public:
    explicit TableProbe(ProbeLogin login)
        : login_(std::move(login))
        , table_(cat(model::sql_name(login_.database), ".", probe_table))
    {
    }

    TableProbe(const TableProbe&) = delete;
    TableProbe(TableProbe&&) = delete;
    TableProbe& operator=(const TableProbe&) = delete;
    TableProbe& operator=(TableProbe&&) = delete;

    ~TableProbe() override { stop(); }

    [[nodiscard]] std::string way() const override { return login_.endpoint.to_text(); }

    [[nodiscard]] std::string table() const override
    {
        return cat(login_.database, ".", probe_table);
    }

    Result<> start() override
    {
        auto connection = login_.open(long_patience);
        RETURN_IF_ERROR(connection);
        RETURN_IF_ERROR(check_leftover(*connection));
        // Also an account that may not drop the table is found out before there is one.
        for (const auto& statement :
             {cat("DROP TABLE IF EXISTS ", table_),
              cat("CREATE TABLE ",
                  table_,
                  " (n BIGINT UNSIGNED PRIMARY KEY) ENGINE=InnoDB COMMENT=",
                  connection->quoted(probe_mark))}) {
            RETURN_IF_ERROR(connection->execute(statement));
        }
        // A terminal that has gone must not keep the drill from removing the table.
        static_cast<void>(std::signal(SIGPIPE, SIG_IGN));
        for (int client = 0; client < probe_clients; ++client) {
            in_background(&TableProbe::write_on, client);
        }
        in_background(&TableProbe::request_on, 0);
        for (int spare = 0; spare < spare_clients; ++spare) {
            in_background(&TableProbe::stand_in, spare);
        }
        return {};
    }

    std::vector<model::ProbeWrite> acknowledged() override
    {
        const std::scoped_lock lock(mutex_);
        return acknowledged_;
    }

    std::uint64_t failed_requests() override { return failed_requests_; }

    Result<std::vector<std::uint64_t>> read_rows() override
    {
        // FOR UPDATE: a proxy sends that to the writer, and not to a replica that may be behind.
        auto connection = login_.open(long_patience);
        RETURN_IF_ERROR(connection);
        const auto rows = connection->query(cat("SELECT n FROM ", table_, " FOR UPDATE"));
        RETURN_IF_ERROR(rows);
        std::vector<std::uint64_t> numbers;
        for (std::size_t row = 0; row < rows->size(); ++row) {
            numbers.push_back(parse_number<std::uint64_t>(rows->text(row, "n")).value_or(0));
        }
        return numbers;
    }

    Result<> remove() override
    {
        stop();
        auto connection = login_.open(long_patience);
        RETURN_IF_ERROR(connection);
        return connection->execute(cat("DROP TABLE IF EXISTS ", table_));
    }

private:
    Result<> check_leftover(db::Connection& connection) const
    {
        const auto found = connection.query(
            cat("SELECT TABLE_COMMENT AS mark FROM information_schema.TABLES WHERE TABLE_SCHEMA = ",
                connection.quoted(login_.database),
                " AND TABLE_NAME = ",
                connection.quoted(probe_table)));
        if (!found || found->empty()) {
            RETURN_IF_ERROR(found);
            return {};
        }
        if (found->text(0, "mark") != probe_mark) {
            return Error{
                Errc::conflict,
                cat("there is a table ",
                    table(),
                    " that was not created by a drill. Next: set another database= in the account "
                    "file")};
        }
        const auto count = [&] {
            return connection.query(cat("SELECT COUNT(*) AS n FROM ", table_));
        };
        const auto before = count();
        std::this_thread::sleep_for(short_patience);
        const auto after = before ? count() : before;
        if (after && after->text(0, "n") != before->text(0, "n")) {
            return Error{
                Errc::conflict, "another drill is running. Next: wait until it has finished"};
        }
        RETURN_IF_ERROR(after);
        return {};
    }

    enum class Attempt { acknowledged, failed, given_up };

    /// A number is never tried twice: what became of a write without an answer is unknown.
    Attempt write_once(Result<db::Connection>& connection, milliseconds patience)
    {
        if (!connection) {
            connection = login_.open(patience);
        }
        if (!connection) {
            return Attempt::failed;
        }
        const auto number = ++last_number_;
        const auto in_vain = Deadline::after(short_patience / 2);
        if (!connection->execute(cat("INSERT INTO ", table_, " VALUES (", number, ")"))) {
            connection = Error{};
            return in_vain.passed() ? Attempt::given_up : Attempt::failed;
        }
        const std::scoped_lock lock(mutex_);
        last_acknowledged_ms_ = uptime_ms();
        acknowledged_.push_back({number, last_acknowledged_ms_});
        return Attempt::acknowledged;
    }

    /// A commit that is given up keeps its session, so a client that stayed impatient would fill a
    /// server whose commits wait.
    void write_on(int client)
    {
        std::this_thread::sleep_for(between_probe_writes * client / probe_clients);
        Result<db::Connection> connection = Error{};
        constexpr int most_given_up = 3;
        for (int given_up = 0; !is_stopping_; std::this_thread::sleep_for(between_probe_writes)) {
            const auto attempt =
                write_once(connection, given_up < most_given_up ? short_patience : long_patience);
            given_up = attempt == Attempt::acknowledged ? 0 : given_up;
            given_up += attempt == Attempt::given_up ? 1 : 0;
        }
    }

    /// As a web application does.
    void request_on(int /*number*/)
    {
        for (; !is_stopping_; std::this_thread::sleep_for(between_probe_writes)) {
            Result<db::Connection> connection = Error{};
            if (write_once(connection, long_patience) != Attempt::acknowledged) {
                ++failed_requests_;
            }
        }
    }

    /// The clients may all hang for a second on connections that lead nowhere any more. Meanwhile
    /// the spares try in turn, so that the end of the pause is seen in time.
    void stand_in(int spare)
    {
        std::int64_t given_up_in = -1;
        for (; !is_stopping_; std::this_thread::sleep_for(between_spares * 2 / 3)) {
            const std::int64_t pause_began = last_acknowledged_ms_;
            const auto turn = (uptime_ms() - pause_began) / between_spares.count();
            if (pause_began != 0 && pause_began != given_up_in && turn > 0 &&
                turn % spare_clients == spare) {
                Result<db::Connection> connection = Error{};
                if (write_once(connection, short_patience) == Attempt::given_up) {
                    given_up_in = pause_began;
                }
            }
        }
    }

    /// Signals are for the command's own thread.
    void in_background(void (TableProbe::*work)(int), int number)
    {
        clients_.emplace_back([this, work, number] {
            sigset_t all{};
            ::sigfillset(&all);
            ::pthread_sigmask(SIG_BLOCK, &all, nullptr);
            (this->*work)(number);
        });
    }

    void stop()
    {
        is_stopping_ = true;
        for (auto& client : std::exchange(clients_, {})) {
            client.join();
        }
    }

    ProbeLogin login_;
    std::string table_;
    std::atomic<bool> is_stopping_ = false;
    std::atomic<std::uint64_t> last_number_ = 0;
    std::atomic<std::uint64_t> failed_requests_ = 0;
    std::atomic<std::int64_t> last_acknowledged_ms_ = 0;
    std::mutex mutex_;
    std::vector<model::ProbeWrite> acknowledged_;
    std::vector<std::thread> clients_;
};

Result<ProbeLogin>
read_probe_login(const std::string& file, const std::string& address, unsigned port)
{
    const auto wanted =
        cat(". Next: write [client] with user=, password= and database= of an account like your "
            "application's into \"",
            file,
            "\", with mode 600");
    const auto read = mysql::read_client_account(file);
    if (!read) {
        return Error{read.error().code, cat(read.error().message, wanted)};
    }
    ProbeLogin login{read->endpoint, read->account, read->database};
    if (login.account.user.empty() || login.database.empty()) {
        return Error{
            Errc::bad_on_this_host,
            cat("the test client's account file has no user or no database", wanted)};
    }
    auto& endpoint = login.endpoint;
    endpoint.address = read->host.empty() ? address : read->host;
    endpoint.port = read->port.empty() ? port : parse_number<std::uint16_t>(read->port).value_or(0);
    if (endpoint.address.empty() || endpoint.port == 0) {
        return Error{
            Errc::bad_on_this_host,
            cat("the address that clients connect to is not known. Next: write host= and port= "
                "into \"",
                file,
                "\"")};
    }
    return login;
}

Result<> check_probe_login(const ProbeLogin& login, const model::HostFacts& writer)
{
    auto connection = login.open(long_patience);
    RETURN_IF_ERROR(connection);
    const auto privileges = db::read_privileges(*connection);
    RETURN_IF_ERROR(privileges);
    const auto server = connection->query(
        "SELECT @@global.server_id AS id, @@global.read_only IN ('0', 'OFF') AS is_open");
    RETURN_IF_ERROR(server);
    if (const auto mighty = model::privilege_beyond_read_only(*privileges); !mighty.empty()) {
        return Error{
            Errc::refused,
            cat("with ",
                mighty,
                " the account ",
                login.account.user,
                " could write to a read-only server. Next: use an account like your "
                "application's")};
    }
    if (server->text(0, "id") != cat(writer.facts->identity.server_id) ||
        server->text(0, "is_open") != "1") {
        return Error{
            Errc::refused,
            cat(login.endpoint.to_text(),
                " does not lead to the writer ",
                writer.name,
                ". Next: correct host= and port=")};
    }
    return {};
}

} // namespace

Result<std::unique_ptr<WriteProbe>> prepare_table_probe(
    const std::string& account_file,
    const std::string& address,
    unsigned port,
    const model::HostFacts& writer)
{
    auto login = read_probe_login(account_file, address, port);
    RETURN_IF_ERROR(login);
    RETURN_IF_ERROR(check_probe_login(*login, writer));
    return std::unique_ptr<WriteProbe>(std::make_unique<TableProbe>(*std::move(login)));
}

} // namespace mmm::control
