// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/transfer/receiver.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/log.h"
#include "lib/net/tcp_link.h"
#include "lib/node/host_address.h"
#include "lib/node/login_keeper.h"
#include "lib/node/observe.h"
#include "lib/tools/adapters/tls/stream.h"
#include "lib/tools/copies/backup_tool.h"
#include "lib/tools/copies/copy.h"
#include "lib/tools/copies/data_places.h"
#include "lib/tools/copies/disk_space.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/copies/finish_copy.h"
#include "lib/tools/copies/mysql_clone.h"
#include "lib/tools/copies/packed_clone.h"
#include "lib/tools/copies/table_inventory.h"
#include "lib/tools/model/copies/transfer_look.h"
#include "lib/tools/replace/account_renewal.h"
#include "lib/tools/replace/current_accounts.h"
#include "lib/tools/replace/journal.h"
#include "ocf-agent/transfer/facts.h"
#include "ocf-agent/transfer/frames.h"
#include "ocf-agent/transfer/host_data.h"
#include "ocf-agent/transfer/progress.h"
#include "ocf-agent/transfer/pump.h"
#include "ocf-agent/transfer/replacement.h"
#include "ocf-agent/transfer/writers_settings.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace mmm::transfer {

namespace {

/// That of MMM's agent, so that a firewall can let it through.
constexpr std::uint16_t usual_port = 9989;

using model::TransferPhase;
using std::chrono::milliseconds;

constexpr milliseconds other_host_budget{180000};
constexpr milliseconds server_answer_limit{10000};
/// A copy ends with a wait for statements of clients.
constexpr milliseconds stall_limit{300000};
/// The other host makes a whole copy, or shuts its server down, before it sends anything. It says
/// meanwhile that it lives.
constexpr std::chrono::hours packing_limit{240};

class Receiver {
public:
    Receiver(
        const Order& order,
        Stopped stopped,
        const TransferCluster& cluster,
        Progress& progress,
        Replacement& replacement)
        : order_(order)
        , stopped_(std::move(stopped))
        , cluster_(cluster)
        , progress_(progress)
        , replacement_(replacement)
    {
    }

    /// Until the host replicates with the new data.
    Result<> run()
    {
        RETURN_IF_ERROR(take_writers_settings(order_));
        RETURN_IF_ERROR(replacement_.find_places());
        auto copy = order_.resumes ? replacement_.resume() : receive();
        RETURN_IF_ERROR(copy);
        RETURN_IF_ERROR(finish(std::move(*copy)));
        RETURN_IF_ERROR(order_.resumes ? renew_accounts() : Result<>());
        return replacement_.put_in_place();
    }

private:
    /// The cluster's accounts may have changed while a kept copy was waiting.
    Result<> renew_accounts()
    {
        const auto accounts = replace::read_current_accounts(order_.database.resource, {});
        RETURN_IF_ERROR(accounts);
        return replace::renew_accounts(
            replacement_.server(),
            {.path = replacement_.places().incoming, .catches_up = true},
            *accounts,
            stopped_,
            [](const std::string& line) { log::notice(line); });
    }

    Result<model::KeptCopy> receive()
    {
        RETURN_IF_ERROR(replacement_.begin());
        auto stream = open_connection();
        RETURN_IF_ERROR(stream);
        if (auto copied = copy(*stream); !copied) {
            const auto& error = copied.error();
            const auto cause =
                error.code == Errc::unreachable ? cluster_.failure_of(order_.from) : "";
            return cause.empty() ? error
                                 : Error{error.code, cat(order_.from, " has given up: ", cause)};
        }
        model::KeptCopy received{
            .from = order_.from, .way = way_, .received_at = wall_clock(), .tables = tables_};
        replacement_.keep(received);
        return received;
    }

    /// The first connection from the other host that has the certificate it told the cluster of.
    Result<tls::Stream> open_connection()
    {
        const auto own = address_of(order_, order_.to);
        const auto peer = address_of(order_, order_.from);
        auto identity = tls::Identity::make();
        if (!own || !peer || !identity) {
            RETURN_IF_ERROR(own);
            return (!peer ? peer.error() : identity.error());
        }
        auto listener = net::listen_at(*own, order_.port == 0 ? usual_port : order_.port);
        if (!listener && order_.port == 0) {
            listener = net::listen_at(*own, 0);
        }
        RETURN_IF_ERROR(listener);
        progress_.tell_place(net::to_text(*own), listener->port, identity->fingerprint());
        const auto deadline = Deadline::after(other_host_budget);
        const auto other = cluster_.wait_for_other(order_.from, stopped_, deadline);
        RETURN_IF_ERROR(other);
        // The other host gives up at once if a firewall refuses its connection.
        auto latest = other;
        const auto has_failed = [&] { return !latest && latest.error().code == Errc::tool_failed; };
        const auto is_over = [&] {
            latest = cluster_.wait_for_other(
                order_.from, stopped_, deadline.within(std::chrono::seconds(1)));
            return stopped_() || has_failed();
        };
        for (;;) {
            auto socket = net::accept_from(*listener, *peer, is_over, deadline);
            if (has_failed()) {
                return latest.error();
            }
            RETURN_IF_ERROR(socket);
            auto stream = tls::Stream::open(
                std::move(*socket),
                tls::Side::server,
                *identity,
                other->fingerprint,
                {.stopped = stopped_,
                 .is_peer_lost = [this] { return cluster_.has_lost(order_.from); }},
                deadline.within(std::chrono::seconds(10)));
            if (stream || deadline.passed()) {
                return stream;
            }
            log::warning(stream.error().message);
        }
    }

    Result<> copy(tls::Stream& stream)
    {
        Frame frame;
        RETURN_IF_ERROR(receive_frame(stream, frame));
        if (frame.kind == FrameKind::failure) {
            return Error{Errc::tool_failed, cat(order_.from, ": ", frame.text())};
        }
        const auto facts = CopyFacts::parse(frame.text());
        RETURN_IF_ERROR(facts);
        way_ = facts->way;
        lists_tables_ = facts->lists_tables;
        progress_.expect(facts->source.bytes);
        RETURN_IF_ERROR(check_facts(*facts));
        RETURN_IF_ERROR(make_room(facts->source.bytes));
        return take(stream);
    }

    Result<> take(tls::Stream& stream)
    {
        progress_.tell(TransferPhase::copying);
        const bool fetches = way_ == model::CopyWay::mysql_clone;
        if (fetches) {
            stream.close();
        }
        for (int tries = copy_tries;; --tries) {
            auto taken = fetches ? fetch() : take_once(stream);
            const bool hopeless = !taken && taken.error().code != Errc::tool_failed &&
                                  taken.error().code != Errc::query_failed;
            if (taken || hopeless || tries == 1 || stopped_()) {
                stream.close();
                return taken;
            }
            log::warning(cat(taken.error().message, "; beginning again"));
            RETURN_IF_ERROR(copies::remove_new_data(replacement_.places()));
        }
    }

    /// Errors: tool_failed when the other host could not copy its data, and may begin again.
    Result<> take_once(tls::Stream& stream)
    {
        const auto received = receive_copy(
            stream,
            [this](int file, const Stopped& stopped) {
                return copies::unpack_copy(
                    replacement_.server(), way_, file, replacement_.places().incoming, stopped);
            },
            copies::has_tool(way_) ? stall_limit : packing_limit,
            stopped_,
            [this](std::uint64_t copied, const std::string& waits_for) {
                progress_.tell_copied(copied, waits_for);
            });
        if (!received) {
            // What went wrong here would do so again.
            const auto& error = received.error();
            return Error{
                error.code == Errc::tool_failed ? Errc::internal : error.code, error.message};
        }
        progress_.has_all(received->bytes);
        if (!received->failure.empty()) {
            return Error{Errc::tool_failed, received->failure};
        }
        const auto tables = lists_tables_ ? receive_tables(stream) : model::TableFiles();
        tables_ = tables.value_or({});
        return tables ? Result<>() : Error{Errc::internal, tables.error().message};
    }

    /// With a CA file if the agent verifies the other host's server. The login checks the address
    /// in the certificate, which CLONE cannot. It also tells a new host that this server has the
    /// cluster's certificate.
    [[nodiscard]] Result<db::Endpoint> endpoint_of_donor() const
    {
        const auto& database = order_.database;
        RETURN_IF_ERROR(
            mysql::log_in(database, order_.from, Deadline::after(std::chrono::minutes(1))));
        auto endpoint = mysql::endpoint_of(database, order_.from);
        if (endpoint && endpoint->tls != db::Tls::required) {
            endpoint->tls = db::Tls::required;
            endpoint->tls_ca.clear();
        }
        return endpoint;
    }

    /// The other host's server gives its data to one of this host's.
    Result<> fetch()
    {
        const auto address = address_of(order_, order_.from);
        RETURN_IF_ERROR(address);
        // CLONE takes no IPv6 address, but a name for one.
        const auto text = net::to_text(*address);
        const auto endpoint = endpoint_of_donor();
        RETURN_IF_ERROR(endpoint);
        const copies::CloneDonor donor{
            .host = order_.from,
            .address = !text.contains(':') ? text : order_.from,
            .port = order_.database.port,
            .account = replacement_.server().account,
            .limit_rate = order_.limit_rate,
            .endpoint = *endpoint};
        std::uint64_t here = 0;
        auto stall = Deadline::after(stall_limit);
        auto fetched = copies::fetch_clone(
            replacement_.server(),
            donor,
            replacement_.places().incoming,
            [&](std::uint64_t copied, std::uint64_t expected) {
                if (copied != here) {
                    here = copied;
                    stall = Deadline::after(stall_limit);
                }
                progress_.expect(expected);
                progress_.tell_copied(copied, "");
            },
            [&] { return stopped_() || stall.passed(); });
        return !fetched && !stopped_() && stall.passed() ? no_data(stall_limit) : fetched;
    }

    [[nodiscard]] Result<> check_facts(const CopyFacts& facts) const
    {
        const auto version = copies::installed_version(replacement_.server().binary);
        RETURN_IF_ERROR(version);
        const auto obstacle = model::copy_obstacle(facts.source, facts.way, *version);
        return obstacle.empty() ? Result<>() : Result<>(Error{Errc::refused, obstacle});
    }

    Result<> make_room(std::uint64_t expected)
    {
        if (order_.discard) {
            RETURN_IF_ERROR(replacement_.discard_old_data());
        }
        const auto needed = model::room_for_copy(expected);
        const auto free = copies::free_bytes(order_.database.datadir);
        if (free >= needed) {
            return {};
        }
        return Error{
            Errc::refused,
            cat("not enough disk space on ",
                order_.to,
                ": the new data needs ",
                model::size_text(needed),
                ", and ",
                model::size_text(free),
                " are free",
                order_.discard ? "" : "; --discard removes the old data first")};
    }

    /// Makes of what came a data directory that the host's server can start on.
    Result<> finish(model::KeptCopy copy)
    {
        const auto& places = replacement_.places();
        // Another try with a copy that lacks tables would end in the same way.
        const auto forget_if_bad = [&](const Result<>& whole) {
            log::failure(whole ? whole : copies::remove_tree(copies::note_of_new_data(places)));
            return whole;
        };
        progress_.tell(TransferPhase::preparing);
        if (!std::exchange(copy.is_prepared, true)) {
            RETURN_IF_ERROR(
                copies::prepare_copy(replacement_.server(), copy.way, places.incoming, stopped_));
            RETURN_IF_ERROR(
                forget_if_bad(copies::compare_with_source(copy.tables, places.incoming)));
            replacement_.keep(copy);
        }
        const auto position = copies::finish_copy(
            replacement_.server(),
            copy.way,
            places.incoming,
            mysql::transactions_of_writer(order_.database, Deadline::after(server_answer_limit)),
            stopped_);
        RETURN_IF_ERROR(position);
        log::notice(cat(
            "the data of ", order_.from, " was copied to this host, up to ", position->to_text()));
        return copy.way == model::CopyWay::mysql_clone
                   ? forget_if_bad(copies::check_clone_is_whole(places.incoming))
                   : Result<>();
    }

    const Order& order_;
    Stopped stopped_;
    const TransferCluster& cluster_;
    Progress& progress_;
    Replacement& replacement_;
    model::CopyWay way_ = model::CopyWay::mariadb_backup;
    bool lists_tables_ = false;
    model::TableFiles tables_; ///< of the other host
};

bool is_complete(Step step)
{
    return step == Step::replacing || step == Step::joining;
}

void end_transfer(
    const Order& order, const TransferCluster& cluster, const model::TransferState& last)
{
    const auto& database = order.database.resource;
    if (replace::read_journal(database).step != Step::emptied) {
        if (auto noted = replace::write_journal(database, {order.transfer, Step::ended}); !noted) {
            log::error(noted.error().message);
        }
    }
    cluster.tell(last);
    if (auto removed = cluster.remove_resources(Deadline::after(cluster_budget)); !removed) {
        log::error(
            cat(removed.error().message,
                "; run mmm_clone ",
                order.to,
                " again, or remove the transfer's Pacemaker resources by hand"));
    }
}

/// Takes back what is not complete, and tells how it ended.
void conclude(
    const Order& order,
    const TransferCluster& cluster,
    Replacement& replacement,
    const Result<>& done,
    bool was_cancelled)
{
    model::TransferState last{.phase = TransferPhase::done, .since = wall_clock()};
    if (done) {
        log::notice(cat("this host was rebuilt from ", order.from, ", and replicates"));
        cluster.tell(last); // nobody has to wait until the old data is gone
        replacement.remove_old_data();
    } else {
        const auto step = replace::read_journal(order.database.resource).step;
        last.phase = TransferPhase::failed;
        last.message =
            cat(done.error().message,
                is_complete(step) ? "" : cat(". ", replacement.take_back(step, was_cancelled)));
        log::error(last.message);
    }
    end_transfer(order, cluster, last);
}

} // namespace

void receive_data(const Order& order, const Stopped& stopped)
{
    const TransferCluster cluster(order);
    Progress progress(cluster);
    Replacement replacement(order, stopped, cluster, progress);
    const auto done = Receiver(order, stopped, cluster, progress, replacement).run();
    conclude(order, cluster, replacement, done, stopped());
}

void settle_interrupted(const Order& order, const Stopped& stopped)
{
    const TransferCluster cluster(order);
    const auto notes = replace::read_journal(order.database.resource);
    if (notes.step == Step::ended || notes.step == Step::none) {
        static_cast<void>(cluster.remove_resources(Deadline::after(cluster_budget)));
        return;
    }
    Progress progress(cluster);
    Replacement replacement(order, stopped, cluster, progress);
    auto done = replacement.find_places();
    if (done) {
        done = is_complete(notes.step)
                   ? replacement.go_on(notes)
                   : Result<>(
                         Error{Errc::conflict, cat("the transfer was interrupted on ", order.to)});
    }
    conclude(order, cluster, replacement, done, false);
}

} // namespace mmm::transfer
