// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/replace/data_replacement.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/log.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/host/data_standing.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/binlog_archive.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/own_database.h"
#include "lib/tools/copies/server_files.h"
#include "lib/tools/copies/transaction_reader.h"
#include "lib/tools/model/copies/transfer_state.h"
#include "lib/tools/replace/foreign_data.h"

#include <algorithm>
#include <filesystem>
#include <utility>

namespace mmm::replace {

namespace {

/// `tail` is the directory with the last binary logs. Without GTIDs or a writer nobody can tell.
bool may_have_own_transactions_before(const std::string& database, const std::string& tail)
{
    const auto deadline = Deadline::after(std::chrono::seconds(30));
    const auto notes = mysql::read_host_notes(database).value_or({});
    const auto host = copies::read_this_host(database, deadline);
    if (!notes.has_gtids() || (host && host->roles.writer().empty())) {
        return false;
    }
    const auto writers = host ? copies::transactions_of_writer(*host, deadline) : std::nullopt;
    const auto files = copies::names_in(tail).value_or({});
    if (!writers || files.empty()) {
        return true;
    }
    const auto first = copies::TransactionReader::open(cat(tail, "/", std::ranges::min(files)));
    return !first ||
           !first->before().within(
               writers->merged_with(notes.harmless.own).merged_with(notes.harmless.fetched));
}

} // namespace

Result<> keep_and_report_old_data(
    const std::string& database, const std::string& host, const copies::DataPlaces& places)
{
    RETURN_IF_ERROR(copies::keep_old_data(places));
    if (const auto bytes = copies::bytes_of_kept_data(places); bytes > 0) {
        log::failure(
            cluster::PacemakerTools().set_permanent_attribute(
                model::attribute_name("old-data", database),
                encode_field(
                    cat(model::size_text(bytes), " in ", copies::place_of_kept_data(places))),
                host,
                Deadline::after(std::chrono::seconds(30))));
    }
    return {};
}

DataReplacement::DataReplacement(ReplacementOrder order)
    : order_(std::move(order))
    , last_term_(mysql::last_own_move(order_.database))
{
}

Result<> DataReplacement::discard_old_data(const Action& remove)
{
    RETURN_IF_ERROR(give_up_old_data());
    RETURN_IF_ERROR(record(Step::emptied));
    return remove();
}

Result<> DataReplacement::install(const Action& exchange)
{
    const bool is_there = !is_given_up_;
    const bool is_foreign =
        is_there && has_foreign_data(order_.database, order_.host, order_.server);
    RETURN_IF_ERROR(give_up_old_data());
    keeps_old_data_ = is_there && (keeps_old_data_ || is_foreign || is_tail_too_short_);
    return exchange_and_finish(exchange);
}

Result<> DataReplacement::resume(const Action& exchange, bool keeps_old_data)
{
    keeps_old_data_ = keeps_old_data;
    RETURN_IF_ERROR(order_.stop());
    return exchange_and_finish(exchange);
}

Result<> DataReplacement::give_up_old_data()
{
    if (is_given_up_) {
        return {};
    }
    RETURN_IF_ERROR(order_.check());
    const bool is_quarantined =
        mysql::read_agent_state(order_.database).role.quarantine.has_value();
    const bool is_unchecked =
        order_.new_data == NewData::follows_writer && mysql::has_log_of_last_term(order_.database);
    has_own_transactions_ = order_.has_data && (is_quarantined || is_unchecked);
    if (auto kept = has_own_transactions_ ? keep_own_transactions() : Result<>(); !kept) {
        if (order_.old_data_directory.empty()) {
            return kept;
        }
        log::warning(
            cat(kept.error().message, "; the old data is kept in ", order_.old_data_directory));
        keeps_old_data_ = true;
    }
    RETURN_IF_ERROR(order_.stop());
    if (mysql::last_own_move(order_.database) != last_term_) {
        return has_become_writer();
    }
    RETURN_IF_ERROR(drop_old_notes());
    is_given_up_ = true;
    return {};
}

Result<> DataReplacement::exchange_and_finish(const Action& exchange) const
{
    const auto& database = order_.database;
    RETURN_IF_ERROR(record(Step::replacing));
    RETURN_IF_ERROR(exchange());
    // These were about the old data. One that stays only warns, until the next comparison.
    for (const auto& name :
         {model::attribute_name("compared", database),
          model::attribute_name("crashed", database),
          model::attribute_name("written", database)}) {
        log::failure(
            cluster::PacemakerTools().delete_permanent_attribute(
                name, order_.host, Deadline::after(std::chrono::seconds(30))));
        log::failure(mysql::change_notes(database, [&](model::HostNotes& notes) {
            notes.attributes.erase(name);
        }));
    }
    RETURN_IF_ERROR(
        cluster::PacemakerTools().delete_permanent_attribute(
            model::attribute_name("mmm-joining"),
            order_.host,
            Deadline::after(std::chrono::seconds(30))));
    if (order_.new_data == NewData::goes_back_on_all_hosts) {
        RETURN_IF_ERROR(mysql::change_notes(database, &model::HostNotes::cluster_restored));
    }
    RETURN_IF_ERROR(mysql::set_quarantine(database, std::nullopt));
    // A failed clone may have left the entry that this host has no data.
    if (order_.transfer.empty() && read_journal(database).step == Step::emptied) {
        return write_journal(database, {"", Step::ended});
    }
    return record(Step::joining);
}

/// They are in the end of the binary log.
Result<> DataReplacement::keep_own_transactions()
{
    const auto files = copies::read_server_files(order_.server);
    RETURN_IF_ERROR(files);
    if (files->binary_log.empty()) {
        return Error{
            Errc::refused,
            "this host may have transactions that nobody else has, but its "
            "option file names no binary log from which to save them"};
    }
    const auto log = std::filesystem::path(order_.server.datadir) / files->binary_log;
    const auto kept = mysql::keep_binlog_tail(log.string());
    RETURN_IF_ERROR(kept);
    log::notice(cat("the end of this host's own binary log is kept in ", *kept));
    is_tail_too_short_ = may_have_own_transactions_before(order_.database, *kept);
    if (is_tail_too_short_) {
        log::warning("earlier binary logs may have more transactions that only this host has");
    }
    return {};
}

Result<> DataReplacement::drop_old_notes() const
{
    const bool loses_transactions =
        has_own_transactions_ || order_.new_data != NewData::follows_writer;
    return mysql::change_notes(order_.database, [&](model::HostNotes& notes) {
        notes.gives_up_data(loses_transactions);
        // Who goes back in time gives up what the host has acknowledged since.
        notes.is_data_new = order_.new_data == NewData::follows_writer;
    });
}

Result<> DataReplacement::record(Step step) const
{
    return order_.transfer.empty()
               ? Result<>()
               : write_journal(order_.database, {order_.transfer, step, keeps_old_data_});
}

Error DataReplacement::has_become_writer() const
{
    return Error{
        Errc::refused,
        cat(order_.host,
            " has become the writer meanwhile, and its own data is the latest, so it was left "
            "unchanged; to replace that data all the same, type the command again when another "
            "host is the writer (mmm_control move_role writer HOST)")};
}

} // namespace mmm::replace
