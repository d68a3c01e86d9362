// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/replica.h"

#include "lib/base/cat.h"
#include "tests/simulation/database.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <utility>

namespace simulation {

using mmm::cat;

namespace {

constexpr int cannot_connect = 2003;

constexpr Time retry_interval = 1 * second; // MASTER_CONNECT_RETRY
constexpr Time net_timeout = 4 * second;    // slave_net_timeout

} // namespace

std::string relay_file_name(unsigned number)
{
    auto digits = std::to_string(number);
    return cat("relay.", std::string(6 - std::min<std::size_t>(digits.size(), 6), '0'), digits);
}

void Replica::drop_relay_log()
{
    relay_.clear();
    relay_times_.clear();
    applied_ = 0;
    dropped_relay_log();
}

void Replica::keep(const Transaction& transaction)
{
    relay_.push_back(transaction);
    relay_times_.push_back(world().scheduler.now());
}

void Replica::point_at(const std::string& address)
{
    forget_source();
    address_ = address;
}

void Replica::move_receiver(const std::string& address)
{
    address_ = address;
    source_ = nullptr;
    source_id_ = 0;
    receiver_error_ = {};
}

void Replica::apply_from(const std::string& file, std::uint64_t position)
{
    by_gtid_ = false;
    applied_ = index_of(file, position);
}

void Replica::forget_source()
{
    drop_relay_log();
    address_.clear();
    source_ = nullptr;
    source_id_ = 0;
    by_gtid_ = true;
    receiver_error_ = {};
    applier_error_ = {};
}

void Replica::start_receiver()
{
    if (receiver_ != Receiver::stopped || address_.empty()) {
        return;
    }
    before_start();
    ++receiver_runs_;
    receiver_ = Receiver::connecting;
    receiver_error_ = {};
    connect_soon(World::delay(database().host().luck, 1 * millisecond, 5 * millisecond));
}

void Replica::start_applier()
{
    if (applier_runs() || address_.empty()) {
        return;
    }
    before_start();
    applier_runs_ = true;
    applier_error_ = {};
    apply_next();
}

void Replica::start_by_hand()
{
    if (is_stopping()) {
        start_when_stopped();
    } else {
        start_receiver();
        start_applier();
    }
}

void Replica::stop_receiver()
{
    ++receiver_runs_;
    receiver_ = Receiver::stopped;
    fetches_ = false;
    if (auto* source = std::exchange(source_, nullptr)) {
        source->look_at_semi_sync();
    }
}

void Replica::stop_applier()
{
    applier_runs_ = false;
    starts_again_ = false;
}

void Replica::server_ended()
{
    stop_receiver();
    stop_applier();
    applying_ = false;
    ++server_runs_;
    receiver_error_ = {};
    applier_error_ = {};
}

void Replica::lose_unsynced()
{
    auto& now = world();
    if (now.rules.syncs_relay_log) {
        return;
    }
    const auto young = std::ranges::count_if(
        relay_times_, [&](Time came) { return now.scheduler.now() - came < written_back_after; });
    const auto lost = static_cast<std::size_t>(database().host().luck.between(0, young));
    relay_.resize(relay_.size() - lost);
    relay_times_.resize(relay_.size());
    applied_ = std::min(applied_, relay_.size());
}

void Replica::lose_applied(const Gtid& gtid)
{
    const auto found = std::ranges::find(relay_, gtid, &Transaction::gtid);
    applied_ = std::min(applied_, static_cast<std::size_t>(found - relay_.begin()));
}

void Replica::written_back()
{
    std::ranges::fill(relay_times_, -written_back_after);
}

void Replica::connect_soon(Time delay)
{
    world().scheduler.after(delay, [this, runs = receiver_runs_] {
        if (runs == receiver_runs_ && receiver_ == Receiver::connecting) {
            connect();
        }
    });
}

void Replica::connect()
{
    auto* host = world().host_at(address_);
    if (host == nullptr || !world().reaches_server(database().host(), *host) ||
        !host->database.listens()) {
        receiver_error_ = {cannot_connect, cat("error connecting to master at ", address_)};
        connect_soon(retry_interval);
        return;
    }
    auto& source = host->database;
    if (auto refusal = ask(source); refusal.number != 0) {
        refuse(std::move(refusal));
        return;
    }
    receiver_ = Receiver::running;
    receiver_error_ = {};
    source_ = &source;
    source_id_ = source.host().server_id;
    source_life_ = source.life();
    acknowledges_ = database().semi_sync.replica_enabled;
    sent_ = 0;
    source.look_at_semi_sync();
    fetch_soon();
}

void Replica::refuse(ReplicationError why)
{
    stop_receiver();
    receiver_error_ = std::move(why);
}

void Replica::source_has_more(const Database& source)
{
    if (source_ == &source && receiver_ == Receiver::running) {
        fetch_soon();
    }
}

void Replica::source_log_grew(const Database& source, std::size_t at, std::size_t count)
{
    if (source_ == &source && sent_ >= at) {
        sent_ += count;
    }
}

void Replica::source_ended(const Database& source)
{
    if (source_ != &source || receiver_ != Receiver::running) {
        return;
    }
    if (!world().reaches_server(database().host(), source.host())) {
        fetch_soon(); // nobody tells it: it waits in silence
        return;
    }
    receiver_ = Receiver::connecting;
    fetches_ = false;
    ++receiver_runs_;
    connect_soon(World::delay(database().host().luck, 1 * millisecond, 10 * millisecond));
}

void Replica::fetch_soon()
{
    if (std::exchange(fetches_, true)) {
        return;
    }
    world().scheduler.after(
        World::delay(database().host().luck, 100, 2 * millisecond), [this, runs = receiver_runs_] {
            if (runs == receiver_runs_ && receiver_ == Receiver::running) {
                fetches_ = false;
                fetch();
            }
        });
}

void Replica::fetch()
{
    if (!world().reaches_server(database().host(), source_->host())) {
        fetches_ = true;
        world().scheduler.after(net_timeout, [this, runs = receiver_runs_] {
            if (runs != receiver_runs_ || receiver_ != Receiver::running) {
                return;
            }
            fetches_ = false;
            if (world().reaches_server(database().host(), source_->host())) {
                fetch_soon();
            } else {
                receiver_ = Receiver::connecting;
                receiver_error_ = {cannot_connect, "the source is silent"};
                source_->look_at_semi_sync();
                connect_soon(retry_interval);
            }
        });
        return;
    }
    if (source_->life() != source_life_) {
        source_ended(*source_);
        return;
    }
    const auto& log = source_->log.transactions();
    for (; sent_ < log.size(); ++sent_) {
        if (auto refusal = receive(*source_, log[sent_]); refusal.number != 0) {
            refuse(std::move(refusal));
            return;
        }
    }
    acknowledge();
    apply_next();
}

void Replica::acknowledge()
{
    if (!acknowledges_) {
        return;
    }
    world().scheduler.after(
        World::delay(database().host().luck, 100, 2 * millisecond),
        [source = source_, life = source_life_, end = sent_, this] {
            if (source->life() == life &&
                world().reaches_server(database().host(), source->host())) {
                source->acknowledged_up_to(end);
            }
        });
}

void Replica::apply_next()
{
    if (!applier_runs_ || applying_) {
        return;
    }
    before_applying();
    if (applied_ >= relay_.size()) {
        return;
    }
    applying_ = true;
    const auto duration =
        relay_[applied_].takes + World::delay(database().host().luck, 100, 2 * millisecond);
    world().scheduler.after(duration, [this, runs = server_runs_] {
        if (runs == server_runs_ && applying_) {
            apply(relay_[applied_]);
        }
    });
}

void Replica::apply(const Transaction& transaction)
{
    applier_error_ = why_not_to_apply(transaction);
    if (applier_error_.number != 0) {
        applying_ = false;
        applier_runs_ = false;
        return;
    }
    database().commit(transaction, [this, transaction](Fate fate) {
        if (fate == Fate::unknown) {
            return;
        }
        applied(transaction);
        ++applied_;
        applying_ = false;
        if (std::exchange(starts_again_, false)) {
            start_by_hand();
        }
        apply_next();
    });
}

bool Replica::acknowledges_to(const Database& source) const
{
    return receiver_ == Receiver::running && source_ == &source && acknowledges_;
}

std::string Replica::receiver_state() const
{
    switch (receiver_) {
    case Receiver::running:
        return "Yes";
    case Receiver::stopped:
        return "No";
    case Receiver::connecting:
        break;
    }
    return "Connecting";
}

} // namespace simulation
