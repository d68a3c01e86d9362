// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// One step of a copy, as mmm_clone and mmm_backup call it:
//   copy_probe STEP BINARY CONFIG DATADIR SOCKET ACCOUNT [DIRECTORY [ARGUMENT]]
// MMM_PASSWORD is the account's password. What a step gives is printed; a failure is a line on
// standard error and exit status 1. A stream goes through standard output and input.
#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/copies/copy.h"
#include "lib/copies/data_places.h"
#include "lib/copies/mysql_clone.h"
#include "lib/copies/replay.h"
#include "lib/copies/scratch_server.h"
#include "lib/copies/take_backup.h"

#include <unistd.h>

#include <algorithm>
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
    return server ? server->end(Deadline::after(patience)) : Result<>(std::move(server).error());
}

/// The argument is the donor's port on this machine.
Result<> clone(const Call& call)
{
    const CloneDonor donor{
        "the donor",
        "127.0.0.1",
        parse_number<unsigned>(call.argument).value_or(0),
        call.server.account};
    return fetch_clone(call.server, donor, call.directory, {}, {});
}

Result<> can_give(const Call& call)
{
    return check_clone_donor(call.server, Deadline::after(patience));
}

/// The argument has "incremental" and a compression, if wanted.
Result<> back_up(const Call& call)
{
    const auto words = split(call.argument, ",");
    const bool incremental = std::ranges::find(words, "incremental") != words.end();
    const BackupWish wish{
        .host = "slave1",
        .compression = words.empty() || words.back() == "incremental" ? "" : words.back(),
        .incremental = incremental};
    const BackupFolder folder(call.directory);
    const auto plan = plan_backup(call.server, folder, wish);
    const auto backup = plan ? take_backup(call.server, folder, wish, *plan, {})
                             : Result<model::Backup>(plan.error());
    return backup ? say(cat(backup->name, "\n", backup->base, "\n", backup->position.to_text()))
                  : Result<>(backup.error());
}

Result<std::vector<model::Backup>> chain_in(const BackupFolder& folder)
{
    const auto backups = folder.list();
    return backups ? model::chain_of(*backups, "")
                   : Result<std::vector<model::Backup>>(backups.error());
}

Result<> verify(const Call& call)
{
    const BackupFolder folder(call.directory);
    const auto chain = chain_in(folder);
    const auto proof = chain ? prove_backup(call.server, folder, *chain, "", {})
                             : Result<BackupProof>(chain.error());
    return proof ? say(cat(proof->tables, "\n", join(proof->faults, "; ")))
                 : Result<>(proof.error());
}

/// Into the place for new data. The argument is a directory of logs, and a last transaction.
Result<> restore(const Call& call)
{
    const BackupFolder folder(call.directory);
    const auto chain = chain_in(folder);
    const auto places = places_of(call.server);
    if (!chain || !places) {
        return chain ? places.error() : chain.error();
    }
    auto unpacked = unpack_backup(call.server, folder, *chain, places->incoming, {});
    if (!unpacked) {
        return unpacked;
    }
    const auto words = split(call.argument, ",");
    if (!words.empty()) {
        const auto logs = logs_in(words[0]);
        const auto replayed = logs ? replay_logs(
                                         call.server,
                                         places->incoming,
                                         chain->back().position,
                                         *logs,
                                         {.gtid = words.size() > 1 ? words[1] : ""},
                                         {})
                                   : Result<model::CopyPosition>(logs.error());
        if (!replayed) {
            return replayed.error();
        }
    }
    const auto position = finish_copy(call.server, chain->front().way, places->incoming, {}, {});
    return position ? say(position->to_text()) : Result<>(position.error());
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
    {"back-up", back_up},
    {"verify", verify},
    {"restore", restore},
    {"can-give", can_give},
    {"places", places},
    {"exchange", [](const Call& call) { return with_places(call, exchange_data); }},
    {"back", [](const Call& call) { return with_places(call, exchange_back); }},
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
    Call call;
    call.server.binary = word(1);
    call.server.config = word(2);
    call.server.datadir = word(3);
    call.server.socket = word(4);
    const char* password = std::getenv("MMM_PASSWORD");
    call.server.account = {word(5), password == nullptr ? "" : password};
    call.directory = word(6);
    call.argument = word(7);
    const auto done = step->second(call);
    if (!done) {
        std::cerr << done.error().message << '\n';
        return 1;
    }
    return 0;
}
