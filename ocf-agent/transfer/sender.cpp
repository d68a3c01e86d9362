// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/transfer/sender.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/base/wait.h"
#include "lib/net/tcp_link.h"
#include "lib/node/agent_state.h"
#include "lib/node/note_store.h"
#include "lib/node/observe.h"
#include "lib/tools/adapters/tls/stream.h"
#include "lib/tools/copies/copy.h"
#include "lib/tools/copies/table_inventory.h"
#include "lib/tools/model/copies/copy_way.h"
#include "lib/tools/replace/journal.h"
#include "ocf-agent/transfer/facts.h"
#include "ocf-agent/transfer/frames.h"
#include "ocf-agent/transfer/host_data.h"
#include "ocf-agent/transfer/pump.h"

#include <utility>

namespace mmm::transfer {

namespace {

constexpr std::chrono::milliseconds receiver_budget{180000};
constexpr std::chrono::milliseconds server_answer_budget{10000};
constexpr std::chrono::milliseconds own_writes_budget{60000};
/// Less than the other host waits for this one.
constexpr std::chrono::milliseconds catch_up_budget{120000};
constexpr std::chrono::milliseconds own_writes_look{300};

Result<tls::Stream>
connect_to_receiver(const Order& order, const TransferCluster& cluster, const Stopped& stopped)
{
    const auto own = address_of(order, order.from);
    auto identity = tls::Identity::make();
    RETURN_IF_ERROR(own);
    RETURN_IF_ERROR(identity);
    cluster.tell(
        {.phase = model::TransferPhase::waiting,
         .since = wall_clock(),
         .fingerprint = identity->fingerprint()});
    const auto deadline = Deadline::after(receiver_budget);
    const auto other = cluster.wait_for_other(order.to, stopped, deadline);
    RETURN_IF_ERROR(other);
    const auto address = net::parse_ip_address(other->address);
    if (!address) {
        return Error{Errc::malformed_input, cat(order.to, " reported no valid address")};
    }
    auto socket =
        net::connect_to(*address, static_cast<std::uint16_t>(other->port), *own, deadline);
    if (!socket) {
        return Error{
            socket.error().code,
            cat(socket.error().message,
                "; open TCP port ",
                other->port,
                " in the firewall of ",
                order.to)};
    }
    return tls::Stream::open(
        std::move(*socket),
        tls::Side::client,
        *identity,
        other->fingerprint,
        {.stopped = stopped,
         .is_peer_lost = [&order, &cluster] { return cluster.has_lost(order.to); }},
        deadline);
}

/// What is copied, and by which way.
Result<CopyFacts> choose_copy(const Order& order, const copies::LocalServer& server)
{
    auto source = copies::observe_source(server, order.self, Deadline::after(server_answer_budget));
    RETURN_IF_ERROR(source);
    const auto facts = read_local_facts(server);
    RETURN_IF_ERROR(facts ? check_applier(*facts) : facts.error());
    const auto choice = copies::choose_way(server, *source, Deadline::after(server_answer_budget));
    RETURN_IF_ERROR(choice);
    const bool is_fetched = choice->way == model::CopyWay::mysql_clone;
    const auto way = is_fetched && order.packed ? model::CopyWay::packed_clone : choice->way;
    return CopyFacts{way, std::move(*source), way != model::CopyWay::mysql_clone};
}

/// A master may have been the writer, and no replica fetches what its own server has written: the
/// copy has to have all of that.
Result<>
catch_up_for_master(const Order& order, const copies::LocalServer& server, const Stopped& stopped)
{
    const auto wanted =
        order.database.is_master(order.to)
            ? mysql::transactions_of_writer(order.database, Deadline::after(server_answer_budget))
            : std::nullopt;
    const auto deadline = Deadline::after(catch_up_budget);
    while (wanted) {
        const auto facts = read_local_facts(server);
        if (facts && facts->executed.covers(wanted->of_writers())) {
            break;
        }
        if (deadline.passed() || stopped()) {
            return Error{
                Errc::timeout,
                cat("the source of the copy lags behind the writer, and may lack what ",
                    order.to,
                    " has written itself; type the command again later, or name the writer with "
                    "--from")};
        }
        pause_for(own_writes_look);
    }
    return {};
}

/// A server that has no tool for a copy beside its work stands still meanwhile.
Result<> copy_stopped_server(
    const Order& order,
    const TransferCluster& cluster,
    const copies::LocalServer& server,
    int file,
    const Stopped& stopped)
{
    auto noted = replace::write_journal(order.database.resource, {order.transfer, Step::giving});
    auto away = noted ? cluster.ban().stop_server(server, stopped) : noted;
    auto taken = away ? copies::take_copy(server, model::CopyWay::files, file, stopped) : away;
    settle_giving(order);
    return taken;
}

/// An administrator may have written to this server by hand just now: then the copy has that, too.
/// The agent looks at such writes with its next monitor, and sets this host apart if they matter.
Result<>
check_own_writes(const Order& order, const copies::LocalServer& server, const Stopped& stopped)
{
    const auto& database = order.database.resource;
    const auto deadline = Deadline::after(own_writes_budget);
    for (;;) {
        if (const auto reason = mysql::read_agent_state(database).role.quarantine) {
            return Error{Errc::refused, *reason};
        }
        const auto facts = read_local_facts(server);
        const auto notes = mysql::read_host_notes(database);
        if (facts && notes && !notes->has_new_own_writes(*facts)) {
            return {};
        }
        if (deadline.passed() || stopped()) {
            log::warning(
                "the agent has not yet checked this server's local writes for errant "
                "transactions; copying anyway");
            return {};
        }
        pause_for(own_writes_look);
    }
}

Result<> give_data(const Order& order, const TransferCluster& cluster, const Stopped& stopped)
{
    const auto server = local_server(order);
    RETURN_IF_ERROR(server);
    const auto caught_up = catch_up_for_master(order, *server, stopped);
    RETURN_IF_ERROR(caught_up);
    auto stream = connect_to_receiver(order, cluster, stopped);
    RETURN_IF_ERROR(stream);
    const auto facts = choose_copy(order, *server);
    if (!facts) {
        static_cast<void>(send_text(*stream, FrameKind::failure, facts.error().message));
        return facts.error();
    }
    RETURN_IF_ERROR(send_text(*stream, FrameKind::facts, facts->to_text()));
    if (facts->way == model::CopyWay::mysql_clone) {
        return {}; // the other host fetches it from this one's server
    }
    const auto before = copies::read_inventory(server->datadir);
    auto sent = send_copy(
        *stream,
        [&](int file, const Stopped& ended) {
            if (facts->way == model::CopyWay::files) {
                return copy_stopped_server(order, cluster, *server, file, ended);
            }
            auto taken = copies::take_copy(*server, facts->way, file, ended);
            return taken ? check_own_writes(order, *server, ended) : taken;
        },
        [&] {
            return copies::observe_source(
                       *server, order.self, Deadline::after(server_answer_budget))
                .has_value();
        },
        order.limit_rate,
        stopped);
    if (sent) { // the receiver fails without this list
        const auto after = before ? copies::read_inventory(server->datadir) : before;
        static_cast<void>(
            after ? send_tables(*stream, before->lasting_until(*after))
                  : send_text(*stream, FrameKind::failure, after.error().message));
    }
    stream->close();
    return sent;
}

} // namespace

void settle_giving(const Order& order)
{
    const auto& database = order.database.resource;
    if (replace::read_journal(database).step != Step::giving) {
        return;
    }
    const TransferCluster cluster(order);
    auto back = cluster.ban().let_server_start(Deadline::after(cluster_budget));
    auto done = back ? replace::write_journal(database, {order.transfer, Step::ended}) : back;
    if (!done) {
        log::error(done.error().message);
    }
}

void send_data(const Order& order, const Stopped& stopped)
{
    settle_giving(order);
    const TransferCluster cluster(order);
    const auto sent = give_data(order, cluster, stopped);
    if (sent) {
        log::notice(cat("the data of this host was sent to ", order.to));
        cluster.forget();
        return;
    }
    log::error(cat("the data of this host was not sent to ", order.to, ": ", sent.error().message));
    cluster.tell(
        {.phase = model::TransferPhase::failed,
         .since = wall_clock(),
         .message = sent.error().message});
}

} // namespace mmm::transfer
