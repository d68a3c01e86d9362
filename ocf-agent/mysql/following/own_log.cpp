// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/following/own_log.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/binlog/binlog_file.h"
#include "lib/model/following/ring_limit.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/host_address.h"
#include "lib/node/log_files.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "ocf-agent/mysql/host/data_doubts.h"
#include "ocf-agent/mysql/server/budgets.h"

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <utility>

namespace mmm::mysql {

namespace {

using std::chrono::milliseconds;

constexpr std::size_t events_a_page = 2000;
constexpr std::size_t events_at_beginning = 5;
constexpr std::uint64_t first_event_at = 4;
constexpr milliseconds own_log_reading_limit{10000};
constexpr milliseconds writer_answers_within{2000};

void remember_writes(const std::string& resource, const model::HarmlessWrites& harmless)
{
    log::failure(
        change_notes(resource, [&](model::HostNotes& notes) { notes.harmless = harmless; }));
}

/// What the log files before this one hold, as the server wrote it at the file's beginning.
std::optional<model::Transactions> before_file(db::Server& server, const std::string& file)
{
    const auto events =
        server.read_log_events(model::LogKind::binary, {file, first_event_at}, events_at_beginning);
    if (!events) {
        return std::nullopt;
    }
    for (const auto& event : *events) {
        if (event.type == "Gtid_list" || event.type == "Previous_gtids") {
            auto text = event.info;
            std::erase_if(text, [](char c) { return c == '[' || c == ']' || c == '\n'; });
            auto parsed = model::Transactions::parse(text);
            return parsed ? std::optional(std::move(*parsed)) : std::nullopt;
        }
    }
    return std::nullopt;
}

/// Finds the transactions of `identity` that `known` lacks in the binary log of this server.
class OwnLog {
public:
    OwnLog(
        db::Server& server,
        const model::ServerIdentity& identity,
        const model::Transactions& known,
        model::SystemTables system,
        Deadline deadline)
        : server_(server)
        , identity_(identity)
        , known_(known)
        , deadline_(deadline)
        , scan_(identity, known, system)
    {
    }

    /// `count`: how many there are.
    Result<std::vector<model::OwnWrite>> read(std::uint64_t count)
    {
        const auto log = server_.read_binary_log();
        RETURN_IF_ERROR(log);
        const auto files = files_of(log->base);
        const auto places = last_places(files, count);
        RETURN_IF_ERROR(places ? read_at(*places) : read_all(files));
        return scan_.found();
    }

private:
    /// Where the last of them begin, by the files: the server itself reads a log from its beginning
    /// for each question. Nothing when the files do not tell of so many.
    [[nodiscard]] std::optional<std::vector<model::LogPlace>>
    last_places(const std::vector<std::filesystem::path>& files, std::uint64_t count) const
    {
        std::vector<model::LogPlace> places;
        for (auto file = files.rbegin(); file != files.rend() && places.size() < count; ++file) {
            Result<std::vector<std::uint64_t>> begins;
            look_into(*file, [&](const model::LogBytes& bytes) {
                begins = model::transactions_of(bytes, identity_);
            });
            if (!begins || deadline_.passed()) {
                return std::nullopt;
            }
            for (auto at = begins->rbegin(); at != begins->rend() && places.size() < count; ++at) {
                places.push_back({file->filename(), *at});
            }
        }
        std::ranges::reverse(places);
        return places.size() == count ? std::optional(std::move(places)) : std::nullopt;
    }

    Result<> read_at(const std::vector<model::LogPlace>& places)
    {
        for (std::size_t next = 0; next < places.size();) {
            const auto events = read_page(places[next]);
            RETURN_IF_ERROR(events);
            if (events->empty()) { // it is in the file, and about to be shown
                return Error{
                    Errc::timeout, "the binary log does not show the latest transactions yet"};
            }
            // Of the last transaction of a full page some events may be missing.
            const auto begun = [&](std::size_t at) {
                return at < places.size() && places[at].file == places[next].file &&
                       places[at].position <= events->back().place.position;
            };
            auto behind = next + 1;
            while (begun(behind)) {
                ++behind;
            }
            const bool is_cut = events->size() == events_a_page && behind > next + 1;
            const auto end = is_cut ? places[behind - 1].position : UINT64_MAX;
            for (const auto& event : *events) {
                if (event.place.position < end) {
                    scan_.add(event);
                }
            }
            next = is_cut ? behind - 1 : behind;
        }
        return {};
    }

    /// Where the files are encrypted.
    Result<> read_all(const std::vector<std::filesystem::path>& files)
    {
        auto first = files.rbegin();
        while (first != files.rend() && !begins_before(first->filename())) {
            ++first;
        }
        if (first == files.rend()) {
            return Error{Errc::refused, "the binary log with these transactions has been purged"};
        }
        for (auto file = first.base() - 1; file != files.end(); ++file) {
            RETURN_IF_ERROR(read_file(file->filename()));
        }
        return {};
    }

    [[nodiscard]] bool begins_before(const std::string& file) const
    {
        const auto before = before_file(server_, file);
        return before && known_.covers(before->written_by(identity_));
    }

    /// Errors: timeout.
    Result<std::vector<model::LogEvent>> read_page(const model::LogPlace& from)
    {
        if (deadline_.passed()) {
            return Error{
                Errc::timeout,
                "timed out reading the binary log; check the load on the server and its disk"};
        }
        return server_.read_log_events(model::LogKind::binary, from, events_a_page);
    }

    /// Each page begins with the last event of the one before: nothing else is known to be the
    /// beginning of one.
    Result<> read_file(const std::string& file)
    {
        model::LogPlace from{file, first_event_at};
        for (bool again = false;; again = true) {
            const auto events = read_page(from);
            RETURN_IF_ERROR(events);
            for (std::size_t i = again ? 1 : 0; i < events->size(); ++i) {
                scan_.add((*events)[i]);
            }
            if (events->size() < events_a_page) {
                return {};
            }
            from = events->back().place;
        }
    }

    db::Server& server_;
    const model::ServerIdentity& identity_;
    const model::Transactions& known_;
    Deadline deadline_;
    model::OwnWriteScan scan_;
};

/// A ring without a limit: the writer gets whatever the other master wrote.
bool is_source_of(const Settings& settings, const std::string& host, const model::HostFacts& writer)
{
    const auto& link = writer.facts->link;
    const auto address = host_address(settings, host);
    return link && link->running() && !link->has_limit && address && link->source_host == *address;
}

/// All hosts shall have them, so that nobody is asked for them once the log is purged. MariaDB's
/// stay where they are, or go round the ring: each closed server has a domain of its own. False if
/// another try is worthwhile.
bool tell_writer(
    const ocf::Call& call,
    const Settings& settings,
    const model::HostFacts& writer,
    const model::Transactions& harmless)
{
    if (writer.facts->family == model::ServerFamily::mariadb) {
        return true;
    }
    auto server = connect_host(settings, writer.name, call.deadline.within(writer_answers_within));
    auto accepted =
        server ? (*server)->accept_as_empty(harmless) : Result<>(std::move(server).error());
    if (!accepted) {
        log::warning(accepted.error().message);
    }
    return accepted || accepted.error().code == Errc::access_denied;
}

/// Those of that server that `known` lacks.
Result<std::vector<model::OwnWrite>> read_writes_of(
    const model::ServerIdentity& identity,
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self,
    const model::Transactions& known)
{
    const auto deadline =
        call.deadline.within(std::min(own_log_reading_limit, call.environment.timeout / 3));
    // A ring with a limit brings a master's new accounts to all hosts, like its other harmless
    // writes.
    const bool would_differ = contains(settings.masters, self.name) &&
                              !model::needs_ring_limit(*self.facts, settings.durability);
    return OwnLog(
               server,
               identity,
               known,
               would_differ ? model::SystemTables::matter : model::SystemTables::are_its_own_affair,
               deadline)
        .read(self.facts->executed.written_by(identity).count_beyond(known));
}

/// For this host's writes since the last look, which the writer has or is about to get. False if
/// they have to be looked at again.
bool warn_of_ring_writes(
    const ocf::Call& call,
    db::Server& server,
    const model::HostFacts& self,
    const model::HostNotes& notes)
{
    const auto& facts = *self.facts;
    const auto seen = model::Transactions::parse(notes.harmless.compared)
                          .value_or({})
                          .merged_with(notes.rolled_back);
    const auto count = facts.executed.written_by(facts.identity).count_beyond(seen);
    const bool was_following = !read_agent_state(call.environment.resource).role.followed.empty();
    // MySQL's GTIDs do not tell what a host wrote as the writer, perhaps before there was a
    // cluster.
    if (!self.is_master || count == 0 || notes.term.is_last ||
        (facts.family == model::ServerFamily::mysql && !was_following)) {
        return true;
    }
    const auto deadline =
        call.deadline.within(std::min(own_log_reading_limit, call.environment.timeout / 3));
    const auto writes =
        OwnLog(server, facts.identity, seen, model::SystemTables::are_its_own_affair, deadline)
            .read(count);
    if (!writes && writes.error().code == Errc::timeout && !deadline.passed()) {
        return false;
    }
    std::vector<std::string> tables;
    for (const auto& write : writes.value_or({})) {
        tables.append_range(write.changed);
    }
    // The log of a clone lacks them for a good reason.
    if (!writes && was_following) {
        tables.push_back(cat("unknown tables: ", writes.error().message));
    }
    const auto noted = tables.empty() ? Result<>() : note_ring_write(call, tables);
    log::failure(noted);
    return noted.has_value();
}

/// Such writes set the host apart all the same. The writer itself will use the numbers again of
/// what it has lost. A writer of MariaDB that knows a part of a closed domain refuses a replica
/// that is further in it.
bool is_in_the_way(
    const model::ServerIdentity& host,
    const model::ServerFacts& self,
    const model::ServerFacts& writer)
{
    const auto is_of = [&](const model::ServerIdentity& server) {
        return host.uuid.empty() ? host.server_id == server.server_id : host.uuid == server.uuid;
    };
    const bool knows_a_part =
        writer.family == model::ServerFamily::mariadb && !writer.executed.written_by(host).empty();
    return is_of(self.identity) || is_of(writer.identity) || knows_a_part;
}

} // namespace

bool pass_over_harmless_writes(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self,
    std::vector<model::HostFacts>& peers)
{
    if (self.facts->family != model::ServerFamily::mysql || !self.facts->uses_gtid) {
        return false;
    }
    const auto own = self.facts->executed.written_by(self.facts->identity);
    model::Transactions harmless;
    for (auto& peer : peers) {
        if (!peer.facts || peer.facts->executed.covers(own)) {
            continue;
        }
        const auto known = peer.facts->executed.merged_with(harmless);
        const auto writes =
            known.covers(own)
                ? Result<std::vector<model::OwnWrite>>()
                : read_writes_of(self.facts->identity, call, settings, server, self, known);
        if (!writes) {
            break; // each further try may take as long
        }
        if (std::ranges::any_of(*writes, &model::OwnWrite::changes_data)) {
            continue; // a host that lags lacks writes of clients as well; another host may not
        }
        if (!writes->empty()) {
            log::notice(
                cat(self.name,
                    " wrote to its binary log while it was read-only, but changed no data: ",
                    model::to_text(*writes),
                    "; no action is needed"));
        }
        harmless = harmless.merged_with(own.ahead_of(known));
        peer.facts->executed = peer.facts->executed.merged_with(own);
    }
    return !harmless.empty();
}

Result<std::vector<model::OwnWrite>> settle_own_writes(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self,
    model::HostFacts& writer)
{
    using Writes = std::vector<model::OwnWrite>;
    if (!self.facts->uses_gtid || !writer.can_be_followed()) {
        return Writes();
    }
    const auto& resource = call.environment.resource;
    const auto own = self.facts->executed.written_by(self.facts->identity);
    const auto notes = read_host_notes(resource).value_or({});
    auto now = notes.harmless;
    now.compared = own.to_text();
    auto known = writer.facts->executed;
    if (known.covers(own)) {
        if (warn_of_ring_writes(call, server, self, notes)) {
            remember_writes(resource, now);
        }
        return Writes();
    }
    if (is_source_of(settings, self.name, writer)) {
        static_cast<void>(warn_of_ring_writes(call, server, self, notes));
        // They are on their way. The next monitor looks whether they have got there.
        writer.facts->executed = writer.facts->executed.merged_with(own);
        return Writes();
    }
    if (known.covers(now.own_after)) {
        known = known.merged_with(now.own);
    }
    if (!known.covers(own)) {
        auto writes = read_writes_of(self.facts->identity, call, settings, server, self, known);
        if (!writes) {
            return std::move(writes).error().during(
                "checking the transactions that originated on this host");
        }
        if (std::ranges::any_of(*writes, &model::OwnWrite::changes_data)) {
            return writes;
        }
        log::notice(
            cat(self.name,
                " wrote to its binary log while it was read-only, but changed no replicated data: ",
                model::to_text(*writes),
                "; no action is needed"));
        now.own_after = writer.facts->executed.written_by(self.facts->identity);
        now.own = own;
    }
    if (!tell_writer(call, settings, writer, own.ahead_of(writer.facts->executed))) {
        now.compared = notes.harmless.compared; // so that the next monitor tries again
    }
    writer.facts->executed = writer.facts->executed.merged_with(own);
    remember_writes(resource, now);
    return Writes();
}

void settle_fetched_writes(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::HostFacts& self,
    model::HostFacts& writer)
{
    if (!self.facts->uses_gtid || !writer.can_be_followed()) {
        return;
    }
    const auto& resource = call.environment.resource;
    const auto executed = self.facts->executed.without(self.facts->fed_in);
    auto now = read_host_notes(resource).value_or({}).harmless;
    auto harmless = now.fetched;
    for (const auto& host : executed.writers_beyond(writer.facts->executed)) {
        const auto theirs = executed.written_by(host);
        if (is_in_the_way(host, *self.facts, *writer.facts)) {
            continue;
        }
        if (!harmless.covers(theirs)) {
            const auto& known = writer.facts->executed;
            const auto writes = read_writes_of(host, call, settings, server, self, known);
            if (!writes || std::ranges::any_of(*writes, &model::OwnWrite::changes_data)) {
                continue;
            }
            log::notice(
                cat(self.name,
                    " has replicated transactions from a read-only host; they changed no data: ",
                    model::to_text(*writes),
                    "; no action is needed"));
            harmless = harmless.merged_with(theirs);
        }
        tell_writer(call, settings, writer, theirs.ahead_of(writer.facts->executed));
        writer.facts->executed = writer.facts->executed.merged_with(theirs);
    }
    if (self.facts->family == model::ServerFamily::mariadb && harmless != now.fetched) {
        now.fetched = harmless;
        remember_writes(resource, now);
    }
}

std::string find_local_writes(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::PromotionInputs& inputs,
    const model::ServerFacts& facts)
{
    const auto& term = inputs.rules.record;
    if (!model::needs_ring_limit(facts, settings.durability) || !facts.read_only || !term ||
        term->writer == inputs.self.name) {
        return {};
    }
    const auto notes = read_host_notes(settings.resource).value_or({});
    auto known = term->opened.merged_with(notes.rolled_back)
                     .merged_with(model::Transactions::parse(notes.harmless.compared).value_or({}));
    for (const auto& peer : inputs.peers) {
        known = peer.facts ? known.merged_with(peer.facts->executed) : known;
    }
    if (known.covers(facts.executed.written_by(facts.identity))) {
        return {};
    }
    auto self = inputs.self;
    self.facts = facts;
    auto writes = read_writes_of(facts.identity, call, settings, server, self, known);
    if (!writes) {
        return cat("unknown statements (", writes.error().message, ")");
    }
    // One that follows the writer's last transaction has the same place in the order on all hosts.
    std::erase_if(*writes, [](const model::OwnWrite& write) {
        return !write.changes_data || !write.is_overtaken;
    });
    return model::to_text(*writes);
}

void offer_to_ring(const ocf::Call& call, const Settings& settings, const model::HostFacts& self)
{
    const auto& resource = settings.resource;
    if (!self.is_master || !call.environment.promotable || !self.facts->read_only ||
        !model::needs_ring_limit(*self.facts, settings.durability)) {
        return;
    }
    const auto offer =
        model::ring_offer(*self.facts, read_host_notes(resource).value_or({}).harmless.own);
    if (read_agent_state(resource).ring_offer == offer) {
        return;
    }
    const auto told = cluster::PacemakerTools().set_private_attribute(
        model::attribute_name("ring", resource),
        offer.empty() ? "none" : offer,
        call.deadline.within(hearsay_budget));
    if (told) {
        update_agent_state(resource, [&](AgentState& state) { state.ring_offer = offer; });
    } else {
        log::info(told.error().message);
    }
}

model::Transactions unshared_harmless_writes(
    const ocf::Call& call,
    const Settings& settings,
    db::Server& server,
    const model::PromotionInputs& inputs)
{
    // More are hardly FLUSHes, and clients wait while the log is read.
    constexpr std::uint64_t most_read = 100;
    const auto& facts = *inputs.self.facts;
    if (facts.family != model::ServerFamily::mysql) {
        return {};
    }
    auto known = inputs.rules.record ? inputs.rules.record->opened : model::Transactions();
    for (const auto& peer : inputs.peers) {
        known = peer.facts ? known.merged_with(peer.facts->executed) : known;
    }
    const auto own = facts.executed.written_by(facts.identity);
    const auto count = own.count_beyond(known);
    if (count == 0 || count > most_read) {
        return {};
    }
    const auto writes = read_writes_of(facts.identity, call, settings, server, inputs.self, known);
    model::Transactions harmless;
    for (const auto& write : writes.value_or({})) {
        harmless = write.changes_data ? harmless : harmless.merged_with(write.transaction);
    }
    return harmless;
}

} // namespace mmm::mysql
