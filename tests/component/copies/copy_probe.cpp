// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// One step of a copy, as mmm_clone and mmm_backup call it:
//   copy_probe STEP BINARY CONFIG DATADIR SOCKET ACCOUNT [DIRECTORY [ARGUMENT]]
// An ARGUMENT about backups is "name=value;...". MMM_SETTINGS names their settings; MMM_PASSWORD is
// the account's password. What a step gives is printed; a failure is a line on standard error and
// exit status 1. A stream goes through standard output and input.
#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/base/text_fields.h"
#include "lib/tools/copies/archive_files.h"
#include "lib/tools/copies/archive_logs.h"
#include "lib/tools/copies/backup_folder.h"
#include "lib/tools/copies/copy.h"
#include "lib/tools/copies/data_places.h"
#include "lib/tools/copies/finish_copy.h"
#include "lib/tools/copies/mysql_clone.h"
#include "lib/tools/copies/restored_data.h"
#include "lib/tools/copies/scratch_server.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/copies/take_backup.h"
#include "lib/tools/replace/account_renewal.h"
#include "lib/tools/replace/current_accounts.h"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <functional>
#include <iostream>
#include <map>

namespace {

using namespace mmm;
using namespace mmm::copies;

constexpr std::chrono::seconds patience{60};

struct Call {
    LocalServer server;
    std::string directory;
    std::string argument;

    [[nodiscard]] std::string option(std::string_view name) const
    {
        return field(fields_in(argument), name);
    }
};

Result<model::CopyWay> way_of(const Call& call)
{
    const auto source = observe_source(call.server, "the source", Deadline::after(patience));
    if (!source) {
        return source.error();
    }
    const auto choice = model::choose_copy_way(*source);
    return choice ? Result<model::CopyWay>(choice->way) : Result<model::CopyWay>(choice.error());
}

model::CopyWay named_way(const Call& call)
{
    return model::parse_copy_way(call.argument).value_or(model::CopyWay::mariadb_backup);
}

Result<> say(const std::string& text)
{
    std::cout << text << '\n';
    return {};
}

void quietly(const std::string& /*line*/)
{
}

Result<> choose(const Call& call)
{
    const auto way = way_of(call);
    return way ? say(std::string(model::to_text(*way))) : Result<>(way.error());
}

Result<> take(const Call& call)
{
    const auto way = way_of(call);
    return way ? take_copy(call.server, *way, STDOUT_FILENO, {}) : Result<>(way.error());
}

Result<> unpack(const Call& call)
{
    return unpack_copy(call.server, named_way(call), STDIN_FILENO, call.directory, {});
}

Result<> prepare(const Call& call)
{
    return prepare_copy(call.server, named_way(call), call.directory, {});
}

Result<> finish(const Call& call)
{
    const auto position = finish_copy(call.server, named_way(call), call.directory, {}, {});
    return position ? say(position->to_text()) : Result<>(position.error());
}

Result<> try_out(const Call& call)
{
    auto server = ScratchServer::start(call.server, call.directory, {});
    return server ? server->end() : Result<>(std::move(server).error());
}

/// The argument is the donor's port on this machine.
Result<> clone(const Call& call)
{
    const auto port = parse_number<unsigned>(call.argument).value_or(0);
    const CloneDonor donor{
        .host = "the donor",
        .address = "127.0.0.1",
        .port = port,
        .account = call.server.account,
        .endpoint = {
            .socket = {}, .address = "127.0.0.1", .port = port, .tls = mmm::db::Tls::required}};
    return fetch_clone(call.server, donor, call.directory, {}, {});
}

Result<> can_give(const Call& call)
{
    return check_clone_donor(call.server, Deadline::after(patience));
}

template<typename Use>
Result<> with_store(const Call& call, const Use& use)
{
    const char* file = std::getenv("MMM_SETTINGS");
    const auto settings = file == nullptr ? BackupSettings{.directory = call.directory}
                                          : read_backup_settings(file, call.directory, "");
    return settings ? use(call, Store(*settings)) : settings.error();
}

/// Options: compression, incremental, cluster, rate.
Result<> back_up(const Call& call, const Store& store)
{
    const BackupWish wish{
        .host = "slave1",
        .compression = call.option("compression"),
        .incremental = !call.option("incremental").empty(),
        .cluster = call.option("cluster"),
        .limit_rate = model::parse_rate(call.option("rate")).value_or(0)};
    const auto plan = plan_backup(call.server, store, wish);
    const auto backup = plan ? take_backup(call.server, store, wish, *plan) : plan.error();
    return backup ? say(cat(backup->name, "\n", backup->base, "\n", backup->position.to_text()))
                  : Result<>(backup.error());
}

/// Options: helper, patience, cluster; restored_at with restored_to and piece.
Result<> archive(const Call& call, const Store& store)
{
    ArchiveWish wish{
        .host = "M1",
        .is_writer = call.option("helper").empty(),
        .claim =
            [&](const std::string& mark) { return mark.empty() ? call.option("cluster") : mark; },
        .patience = std::chrono::seconds(parse_number<int>(call.option("patience")).value_or(0))};
    if (const auto at = parse_number<std::int64_t>(call.option("restored_at"))) {
        wish.restored = {
            *at,
            model::Transactions::parse(call.option("restored_to")).value_or({}),
            parse_number<std::uint64_t>(call.option("piece")).value_or(0)};
    }
    const auto run = archive_logs(call.server, store, wish);
    return run ? say(
                     cat("until=",
                         run->head.until,
                         "\nwithdrawn=",
                         run->withdrawn,
                         "\nhole=",
                         run->hole))
               : run.error();
}

/// Removes all backups but the last, and the logs before that.
Result<> expire(const Call& /*call*/, const Store& store)
{
    const auto list = list_backups(store);
    const auto archived =
        list ? read_archive(store, {model::Landmarks(list->backups)}) : list.error();
    if (!archived) {
        return archived.error();
    }
    const auto removed = for_each_step(
        model::backups_to_remove(list->backups, list->backups.back(), 1),
        [&](const auto& name) { return remove_backup(store, name); });
    return removed ? expire_pieces(
                         store, model::first_needed_piece({list->backups.back()}, archived->index))
                   : removed;
}

/// Options: backup, time (in seconds since the epoch), gtid, before, logs, allow_empty, marks.
Result<Restoration> restoration_of(const Call& call, const Store& store)
{
    RestoreOrder order{
        .wish = {call.option("backup"), {parse_number<std::int64_t>(call.option("time"))}},
        .logs = call.option("logs"),
        .allows_empty_tables = !call.option("allow_empty").empty(),
        .marks = split(call.option("marks"), ",")};
    if (!call.option("before").empty()) {
        order.wish.end.before = model::Transactions::parse(call.option("before")).value_or({});
    }
    if (!call.option("gtid").empty()) {
        order.wish.end.transactions = model::Transactions::parse(call.option("gtid")).value_or({});
    }
    return Restoration::plan(call.server, store, order);
}

/// Also the option into.
Result<> verify(const Call& call, const Store& store)
{
    auto restoration = restoration_of(call, store);
    const auto directory =
        call.option("into").empty() ? cat(call.server.datadir, "-proof") : call.option("into");
    const auto proof = restoration
                           ? prove_backup(call.server, *restoration, {directory}, {}, quietly)
                           : restoration.error();
    return proof ? say(cat(proof->tables, "\n", join(proof->faults, "; ")))
                 : Result<>(proof.error());
}

/// Gives restored data the cluster's accounts. Options: addresses, recorded, former, monitoring,
/// replication, admin; `ask` takes the definitions from the local server. All users but admin get
/// the agent's password.
Result<> renew_accounts(const Call& call, const std::string& directory)
{
    const auto& agent = call.server.account;
    replace::CurrentAccounts accounts{
        .users = {
            .agent = agent.user,
            .replication = call.option("replication"),
            .monitoring = call.option("monitoring"),
            .former = split(call.option("former"), ","),
            .addresses = split(call.option("addresses"), ","),
            .recorded_addresses = split(call.option("recorded"), ",")}};
    for (const auto& user : accounts.users.all()) {
        accounts.passwords[user] = agent.password;
    }
    if (!call.option("admin").empty()) {
        accounts.administrators.push_back({"admin", call.option("admin")});
    }
    if (!call.option("ask").empty()) {
        auto connection = call.server.connect(Deadline::after(patience));
        RETURN_IF_ERROR(connection);
        RETURN_IF_ERROR(replace::read_running_accounts(*connection, accounts));
    }
    return replace::renew_accounts(call.server, {directory}, accounts, {}, quietly);
}

/// Into the place for new data. Says the position, and the last piece of the archive that was read.
Result<> restore(const Call& call, const Store& store)
{
    const auto places = places_of(call.server);
    auto restoration = places ? restoration_of(call, store) : places.error();
    if (!restoration) {
        return restoration.error();
    }
    const auto gathered = run_steps(
        {[&] { return remove_new_data(*places); },
         [&] { return restoration->gather_logs({places->incoming}, quietly); },
         [&] { return call.option("discard").empty() ? Result<>() : empty_data(*places); }});
    const auto data =
        gathered ? restoration->make_data(places->incoming, {}, quietly) : gathered.error();
    if (data && !call.option("replication").empty()) {
        RETURN_IF_ERROR(renew_accounts(call, places->incoming));
    }
    return data ? say(cat(data->position.to_text(), "\n", data->last_piece))
                : Result<>(data.error());
}

Result<> places(const Call& call)
{
    const auto places = places_of(call.server);
    return places ? say(cat(places->incoming, "\n", places->outgoing, "\n", places->inside))
                  : Result<>(places.error());
}

template<typename Change>
Result<> with_places(const Call& call, const Change& change)
{
    const auto places = places_of(call.server);
    return places ? change(*places) : Result<>(places.error());
}

const std::map<std::string_view, std::function<Result<>(const Call&)>> steps{
    {"choose", choose},
    {"take", take},
    {"unpack", unpack},
    {"prepare", prepare},
    {"finish", finish},
    {"try-out", try_out},
    {"clone", clone},
    {"back-up", [](const Call& call) { return with_store(call, back_up); }},
    {"archive", [](const Call& call) { return with_store(call, archive); }},
    {"expire", [](const Call& call) { return with_store(call, expire); }},
    {"verify", [](const Call& call) { return with_store(call, verify); }},
    {"restore", [](const Call& call) { return with_store(call, restore); }},
    {"renew-accounts", [](const Call& call) { return renew_accounts(call, call.directory); }},
    {"can-give", can_give},
    {"places", places},
    {"exchange", [](const Call& call) { return with_places(call, exchange_data); }},
    {"keep-old", [](const Call& call) { return with_places(call, keep_old_data); }},
    {"remove-kept", [](const Call& call) { return with_places(call, remove_kept_data); }},
    {"remove-old", [](const Call& call) { return with_places(call, remove_old_data); }},
};

} // namespace

int main(int count, char** arguments)
{
    const std::vector<std::string> words(arguments + 1, arguments + count);
    const auto word = [&](std::size_t i) { return i < words.size() ? words[i] : std::string(); };
    const auto step = steps.find(word(0));
    if (step == steps.end()) {
        std::cerr << "unknown step\n";
        return 2;
    }
    std::signal(SIGPIPE, SIG_IGN);
    Call call;
    call.server.binary = word(1);
    call.server.config = word(2);
    call.server.datadir = word(3);
    call.server.socket = word(4);
    const char* password = std::getenv("MMM_PASSWORD");
    call.server.account = {word(5), password == nullptr ? "" : password};
    call.directory = word(6);
    call.argument = word(7);
    call.server.effort = {
        parse_number<unsigned>(call.option("parallel")).value_or(0),
        model::parse_memory(call.option("memory")).value_or(0)};
    const auto done = step->second(call);
    if (!done) {
        std::cerr << done.error().message << '\n';
        return 1;
    }
    return 0;
}
