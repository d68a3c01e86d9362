// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/mysql_clone.h"

#include "lib/base/cat.h"
#include "lib/base/guarded_path.h"
#include "lib/base/replace_file.h"
#include "lib/base/text.h"
#include "lib/db/grants.h"
#include "lib/model/server/local_changes.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/host_files.h"
#include "lib/tools/copies/scratch_server.h"
#include "lib/tools/copies/server_files.h"
#include "lib/tools/copies/steps.h"

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <thread>
#include <utility>

namespace mmm::copies {

namespace {

using std::chrono::milliseconds;

constexpr std::chrono::hours longest_clone{240};
constexpr milliseconds progress_interval{250};
constexpr milliseconds end_limit{60000};
/// In the workshop: the data of the server that fetches.
constexpr auto seed_folder = "seed";

/// A directory of the server's own, in which it may make others; removed at the end.
class Workshop {
public:
    explicit Workshop(const std::string& directory)
        : directory_(cat(directory, "-workshop"))
    {
    }

    Workshop(const Workshop&) = delete;
    Workshop& operator=(const Workshop&) = delete;
    Workshop(Workshop&&) = delete;
    Workshop& operator=(Workshop&&) = delete;

    ~Workshop() { static_cast<void>(remove_tree(directory_)); }

    [[nodiscard]] const std::string& path() const { return directory_; }

    /// Of the data that is fetched.
    [[nodiscard]] std::string data() const { return cat(directory_, "/data"); }

    [[nodiscard]] Result<> make(const std::string& user) const
    {
        RETURN_IF_ERROR(remove_tree(directory_));
        return make_directory_of(user, directory_);
    }

private:
    std::string directory_;
};

/// A new and empty server.
Result<>
install_server(const LocalServer& server, const std::string& workshop, const Stopped& stopped)
{
    const auto options = read_options_of_empty_server(server);
    RETURN_IF_ERROR(options);
    auto sandbox = sandbox_for(server, workshop);
    RETURN_IF_ERROR(sandbox);
    const auto place = place_in_sandbox(server, workshop);
    std::vector<std::string> argv{server.binary, "--no-defaults"};
    argv.append_range(*options);
    argv.insert(
        argv.end(),
        {"--initialize-insecure",
         "--skip-log-bin",
         cat("--datadir=", place, "/", seed_folder),
         cat("--tmpdir=", place)});
    return run_to_end(
        {.argv = std::move(argv), .user = server.user, .sandbox = std::move(*sandbox)}, stopped);
}

/// The server that has fetched the data may have added a key for it to its copy of the keyring.
Result<> hand_keys_on(const LocalServer& server, const Workshop& workshop)
{
    const auto keys = files_needed_to_start(server);
    RETURN_IF_ERROR(keys);
    return for_each_step(*keys, [&](const std::string& key) {
        const auto made =
            make_directories_in(workshop.data(), std::filesystem::path(key).parent_path());
        return made ? rename_file(cat(workshop.path(), "/", key), cat(workshop.data(), "/", key))
                    : made;
    });
}

/// The statement that clones, in a thread of its own: it takes as long as it takes, and is ended by
/// ending its server.
class Cloning {
public:
    Cloning(db::Connection connection, std::string statement)
        : connection_(std::move(connection))
        , statement_(std::move(statement))
        , thread_([this] {
            result_ = connection_.execute(statement_);
            ended_ = true;
        })
    {
    }

    [[nodiscard]] bool ended() const { return ended_; }

    Result<> take_result()
    {
        thread_.join();
        return std::move(result_);
    }

private:
    db::Connection connection_;
    std::string statement_;
    Result<> result_;
    std::atomic<bool> ended_ = false;
    std::jthread thread_;
};

void tell_progress(db::Connection& connection, const CloneProgress& progress)
{
    const auto rows = connection.query(
        "SELECT SUM(DATA) AS done, SUM(ESTIMATE) AS expected FROM "
        "performance_schema.clone_progress");
    if (rows && !rows->empty() && progress) {
        progress(
            parse_number<std::uint64_t>(rows->text(0, "done")).value_or(0),
            parse_number<std::uint64_t>(rows->text(0, "expected")).value_or(0));
    }
}

void end_session(const LocalServer& server, const std::string& id)
{
    auto connection = server.connect(Deadline::after(end_limit));
    if (connection) {
        static_cast<void>(connection->execute(cat("KILL ", id)));
    }
}

/// In MiB a second, as the server counts: at least one.
std::uint64_t bandwidth_of(const CloneDonor& donor)
{
    constexpr std::uint64_t mebibyte = 1U << 20U;
    return donor.limit_rate == 0 ? 0 : std::max<std::uint64_t>(donor.limit_rate / mebibyte, 1);
}

std::string clone_statement(
    const db::Connection& connection, const CloneDonor& donor, const std::string& directory)
{
    return cat(
        "CLONE INSTANCE FROM ",
        connection.quoted(donor.account.user),
        "@",
        connection.quoted(donor.address),
        ":",
        donor.port,
        " IDENTIFIED BY ",
        connection.quoted(donor.account.password),
        " DATA DIRECTORY=",
        connection.quoted(directory),
        " REQUIRE SSL");
}

/// CLONE refuses a recipient whose settings of these differ, though they change nothing of the
/// copy.
Result<> take_character_sets(db::Connection& recipient, const CloneDonor& donor)
{
    auto connection =
        db::Connection::open(donor.endpoint, donor.account, Deadline::after(end_limit));
    const auto rows =
        connection
            ? connection->query(
                  "SELECT @@global.collation_server AS c, @@global.character_set_filesystem AS f")
            : connection.error();
    RETURN_IF_ERROR(rows);
    return recipient.execute(
        cat("SET GLOBAL collation_server=",
            recipient.quoted(rows->text(0, "c")),
            ", GLOBAL character_set_filesystem=",
            recipient.quoted(rows->text(0, "f"))));
}

Result<> clone_with(
    ScratchServer& scratch,
    const CloneDonor& donor,
    const std::string& directory,
    const CloneProgress& progress,
    const Stopped& stopped)
{
    auto cloning_connection = scratch.connect(Deadline::after(longest_clone));
    auto watching = scratch.connect(Deadline::after(longest_clone));
    RETURN_IF_ERROR(cloning_connection);
    RETURN_IF_ERROR(watching);
    RETURN_IF_ERROR(watching->execute(
        cat("SET GLOBAL clone_valid_donor_list=",
            watching->quoted(cat(donor.address, ":", donor.port)),
            ", GLOBAL clone_max_network_bandwidth=",
            bandwidth_of(donor))));
    static_cast<void>(take_character_sets(*watching, donor)); // else CLONE says what is wrong
    auto statement = clone_statement(*watching, donor, directory);
    Cloning cloning(std::move(*cloning_connection), std::move(statement));
    bool was_ended = false;
    while (!cloning.ended()) {
        std::this_thread::sleep_for(progress_interval);
        if (!was_ended && stopped && stopped()) {
            was_ended = true;
            static_cast<void>(scratch.end(end_limit));
        } else if (!was_ended) {
            tell_progress(*watching, progress);
        }
    }
    auto done = cloning.take_result();
    if (was_ended) {
        return was_stopped();
    }
    return done ? done
                : Result<>(std::move(done).error().during(cat("could not clone ", donor.host)));
}

} // namespace

Result<> check_clone_donor(const LocalServer& server, Deadline deadline)
{
    auto connection = server.connect(deadline);
    RETURN_IF_ERROR(connection);
    const auto plugin = connection->query(
        "SELECT PLUGIN_STATUS AS status FROM information_schema.PLUGINS WHERE PLUGIN_NAME='clone'");
    RETURN_IF_ERROR(plugin);
    if (plugin->text(0, "status") != "ACTIVE") {
        return Error{
            Errc::missing_software,
            cat("the server has no plugin \"clone\"; ", model::advice_to_load_clone())};
    }
    const auto granted = db::read_privileges(*connection);
    RETURN_IF_ERROR(granted);
    const auto has = [&](std::string_view name) { return std::ranges::contains(*granted, name); };
    if (has("BACKUP_ADMIN") || has("ALL PRIVILEGES")) {
        return {};
    }
    return Error{
        Errc::access_denied,
        cat("the account ",
            server.account.user,
            " lacks the privilege BACKUP_ADMIN, which CLONE needs; \"mmm_config host\" grants it, "
            "and \"mmm_config grants\" prints the statements")};
}

Result<> fetch_clone(
    const LocalServer& server,
    const CloneDonor& donor,
    const std::string& directory,
    const CloneProgress& progress,
    const Stopped& stopped)
{
    const Workshop workshop(directory);
    auto installed = run_steps(
        {[&] { return workshop.make(server.user); },
         [&] { return install_server(server, workshop.path(), stopped); }});
    if (!installed) {
        return std::move(installed).error().during(
            "could not set up the temporary server that runs CLONE");
    }
    ScratchWish wish{.data_folder = seed_folder, .arguments = {"--plugin-load-add=mysql_clone.so"}};
    if (server.effort.threads != 0) { // else CLONE adds threads while that makes it faster
        wish.arguments.push_back(cat("--loose-clone-max-concurrency=", server.effort.threads));
    }
    if (!donor.endpoint.tls_ca.empty()) {
        // A copy, because the file may be in the data directory, which the sandbox hides.
        const auto copy = cat(workshop.path(), "/donor-ca.pem");
        RETURN_IF_ERROR(replace_file(
            copy, read_guarded(donor.endpoint.tls_ca), readable_by_all, Lasting::until_reboot));
        wish.arguments.push_back(
            cat("--clone-ssl-ca=", place_in_sandbox(server, workshop.path()), "/donor-ca.pem"));
    }
    auto scratch = ScratchServer::start(server, workshop.path(), stopped, wish);
    RETURN_IF_ERROR(scratch);
    const auto data = cat(place_in_sandbox(server, workshop.path()), "/data");
    RETURN_IF_ERROR(clone_with(*scratch, donor, data, progress, stopped));
    RETURN_IF_ERROR(hand_keys_on(server, workshop));
    return rename_file(workshop.data(), directory);
}

Result<>
clone_locally(const LocalServer& server, const std::string& directory, const Stopped& stopped)
{
    const Workshop workshop(directory);
    RETURN_IF_ERROR(workshop.make(server.user));
    auto connection = server.connect(Deadline::after(longest_clone));
    RETURN_IF_ERROR(connection);
    const auto session = connection->query("SELECT CONNECTION_ID() AS id");
    auto statement = cat("CLONE LOCAL DATA DIRECTORY=", connection->quoted(workshop.data()));
    Cloning cloning(std::move(*connection), std::move(statement));
    bool was_ended = false;
    while (!cloning.ended()) {
        std::this_thread::sleep_for(progress_interval);
        if (!was_ended && stopped && stopped() && session) {
            was_ended = true;
            end_session(server, session->text(0, "id"));
        }
    }
    auto done = cloning.take_result();
    if (was_ended) {
        return was_stopped();
    }
    RETURN_IF_ERROR(done);
    return rename_file(workshop.data(), directory);
}

} // namespace mmm::copies
