// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/transfer/restoring.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/cluster/read_cluster_view.h"
#include "lib/node/log_files.h"
#include "lib/node/note_store.h"
#include "lib/tools/copies/cluster_marks.h"
#include "lib/tools/copies/data_places.h"
#include "lib/tools/copies/own_database.h"
#include "lib/tools/copies/restored_data.h"
#include "lib/tools/copies/steps.h"
#include "lib/tools/replace/account_renewal.h"
#include "lib/tools/replace/current_accounts.h"
#include "lib/tools/replace/data_replacement.h"
#include "lib/tools/replace/journal.h"
#include "ocf-agent/transfer/host_data.h"

#include <chrono>
#include <utility>

namespace mmm::transfer {

namespace {

using model::RestoreStep;

/// Apart from those of mmm_clone, which may say that the host has no data.
std::string restore_notes(const Order& order)
{
    return cat(order.database.resource, "-restore");
}

void tell_of_restore(
    const Order& order,
    model::TransferPhase phase,
    const std::string& message,
    const model::HostCredentials& credentials = {})
{
    const model::TransferState state{
        .transfer = order.transfer,
        .phase = phase,
        .since = wall_clock(),
        .message = message,
        .credentials = credentials};
    log::failure(
        cluster::PacemakerTools().set_private_attribute(
            model::restore_resource(*order.restore_step, order.database.resource),
            state.to_text(),
            Deadline::after(cluster_budget)));
}

/// Gives a model::RestoreNote as text. Reports the `credentials` first, so that mmm_restore can
/// refuse before the long work.
Result<std::string> make_restored_data(
    const Order& order,
    const copies::LocalServer& server,
    const copies::DataPlaces& places,
    const Stopped& stopped,
    model::HostCredentials& credentials)
{
    const auto tell = [&](const std::string& line) {
        tell_of_restore(order, model::TransferPhase::preparing, line, credentials);
    };
    const auto settings = copies::read_backup_settings(order.backup_settings, order.backups, "");
    RETURN_IF_ERROR(settings);
    RETURN_IF_ERROR(order.restore);
    const auto host =
        copies::read_this_host(order.database.resource, Deadline::after(std::chrono::seconds(30)));
    auto own = host ? replace::read_host_credentials(*host, order.transfer) : host.error();
    RETURN_IF_ERROR(own);
    credentials = *std::move(own);
    tell("reading the logs");
    auto wanted = *order.restore;
    wanted.marks = copies::marks_of_cluster(*host);
    auto restoration =
        copies::Restoration::plan(server, copies::Store(*settings, stopped), std::move(wanted));
    RETURN_IF_ERROR(restoration);
    RETURN_IF_ERROR(copies::check_no_old_data(places));
    const auto place = restoration->place_among(places, false);
    RETURN_IF_ERROR(place);
    RETURN_IF_ERROR(
        copies::run_steps(
            {[&] {
                 return replace::write_journal(
                     restore_notes(order), {order.transfer, Step::copying});
             },
             [&] { return copies::remove_new_data(places); },
             [&] { return restoration->gather_logs(*place, tell); }}));
    const auto data = restoration->make_data(places.incoming, {}, tell);
    RETURN_IF_ERROR(data);
    const auto accounts =
        replace::read_current_accounts(order.database.resource, restoration->backup().users);
    RETURN_IF_ERROR(accounts);
    RETURN_IF_ERROR(replace::renew_accounts(server, {places.incoming}, *accounts, stopped, tell));
    RETURN_IF_ERROR(
        copies::run_steps(
            {[&] { return mysql::write_back(places.incoming); },
             [&] {
                 return replace::write_journal(
                     restore_notes(order), {order.transfer, Step::replacing});
             }}));
    return model::RestoreNote{0, data->position.transactions, data->last_piece}.to_text();
}

Result<> exchange_restored_data(
    const Order& order,
    const copies::LocalServer& server,
    const copies::DataPlaces& places,
    const Stopped& stopped)
{
    const auto& database = order.database.resource;
    const auto notes = replace::read_journal(restore_notes(order));
    if (notes.transfer != order.transfer || notes.step == Step::copying) {
        return Error{
            Errc::conflict,
            "the host has no restored data; put it into standby, and rebuild it with mmm_clone "
            "after the restore"};
    }
    if (notes.step == Step::ended) {
        return {};
    }
    // mmm_restore has stopped all servers.
    const auto check_stopped = [&]() -> Result<> {
        const auto there =
            TransferCluster(order).ban().read_server(Deadline::after(cluster_budget));
        RETURN_IF_ERROR(there);
        return there->active ? Error{Errc::conflict, "its server is still running"} : Result<>();
    };
    bool has_told = false;
    const auto meanwhile = [&]() -> Result<> {
        if (!std::exchange(has_told, true)) {
            tell_of_restore(
                order, model::TransferPhase::replacing, "its server is still shutting down");
        }
        return stopped() ? copies::was_stopped() : Result<>();
    };
    const auto wait_for_process = [&]() -> Result<> {
        RETURN_IF_ERROR(replace::wait_until_server_is_gone(server, meanwhile));
        return check_stopped();
    };
    replace::DataReplacement replacement(
        {.database = database,
         .host = order.self,
         .server = server,
         .check = check_stopped,
         .stop = wait_for_process,
         .new_data = replace::NewData::goes_back_on_all_hosts,
         .old_data_directory = places.outgoing});
    const auto state = copies::exchange_state(places);
    const auto exchange = [&] {
        return state == copies::Exchange::done ? Result<>() : copies::exchange_data(places);
    };
    RETURN_IF_ERROR(
        state == copies::Exchange::incoming ? replacement.install(exchange)
                                            : replacement.resume(exchange));
    return replace::write_journal(restore_notes(order), {order.transfer, Step::ended});
}

} // namespace

void take_part_in_restore(const Order& order, const Stopped& stopped)
{
    const auto notes = replace::read_journal(restore_notes(order));
    const bool prepares = order.restore_step == RestoreStep::prepare;
    if (prepares && notes.transfer == order.transfer && notes.step != Step::copying) {
        return; // started again after a boot
    }
    const auto server = local_server(order);
    const auto places = server ? copies::places_of(*server) : server.error();
    Result<std::string> done = places ? Result<std::string>() : places.error();
    model::HostCredentials credentials;
    if (done && prepares) {
        done = make_restored_data(order, *server, *places, stopped, credentials);
    } else if (done) {
        const auto exchanged = exchange_restored_data(order, *server, *places, stopped);
        done = exchanged ? done : exchanged.error();
    }
    tell_of_restore(
        order,
        done ? model::TransferPhase::done : model::TransferPhase::failed,
        done ? *done : done.error().message,
        credentials);
}

void settle_restore(const Order& order)
{
    const auto notes = replace::read_journal(restore_notes(order));
    if (order.restore_step != RestoreStep::prepare || notes.transfer != order.transfer ||
        notes.step == Step::ended) {
        return;
    }
    const auto configuration = cluster::read_cluster_configuration(
        cluster::PacemakerTools(), Deadline::after(cluster_budget));
    if (!configuration ||
        model::find_restore(*configuration, RestoreStep::exchange, order.database.resource) !=
            nullptr) {
        return;
    }
    const auto server = local_server(order);
    const auto places = server ? copies::places_of(*server) : server.error();
    log::failure(
        copies::run_steps(
            {[&] {
                 return places ? replace::write_journal(
                                     restore_notes(order), {order.transfer, Step::copying})
                               : places.error();
             },
             [&] { return copies::remove_new_data(*places); }}));
}

} // namespace mmm::transfer
