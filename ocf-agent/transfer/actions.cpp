// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/transfer/actions.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/model/copies/transfer_look.h"
#include "lib/tools/replace/journal.h"
#include "ocf-agent/transfer/host_data.h"
#include "ocf-agent/transfer/order.h"
#include "ocf-agent/transfer/receiver.h"
#include "ocf-agent/transfer/restoring.h"
#include "ocf-agent/transfer/sender.h"
#include "ocf-agent/transfer/worker.h"

namespace mmm::transfer {

namespace {

using ocf::Outcome;

Outcome tell_look(const Order& order, Deadline deadline)
{
    const auto look = look_at_host(order);
    const auto told = cluster::PacemakerTools().set_private_attribute(
        model::attribute_name("look", order.to), look.to_text(), deadline);
    mark_done(order.resource);
    return told ? Outcome::success() : Outcome::failure(told.error());
}

} // namespace

Outcome start(const ocf::Call& call)
{
    const auto order = order_of(call);
    if (order.look) {
        return tell_look(order, call.deadline);
    }
    if (!order.restore_step && order.leave_work.empty() && order.self != order.to &&
        order.self != order.from) {
        return Outcome::failure(
            ocf::ExitCode::bad_arguments, cat(order.self, " has no part in this transfer"));
    }
    const auto begun = start_worker(order);
    return begun ? Outcome::success() : Outcome::failure(begun.error());
}

Outcome stop(const ocf::Call& call)
{
    const auto order = order_of(call);
    if (!end_worker(order.resource, call.deadline)) {
        log::warning(
            "the transfer is still being rolled back; the rollback continues in the background");
        return Outcome::success();
    }
    forget_worker(order.resource);
    if (!order.leave_work.empty()) {
        return Outcome::success();
    }
    if (order.restore_step) {
        settle_restore(order);
        return Outcome::success();
    }
    if (!order.look && order.self != order.to) {
        settle_giving(order);
        return Outcome::success();
    }
    // A worker that was killed has left it to us.
    const auto notes = replace::read_journal(order.database.resource);
    const bool unsettled = notes.transfer == order.transfer && notes.step != replace::Step::ended &&
                           notes.step != replace::Step::emptied;
    if (!order.look && unsettled) {
        settle_interrupted(order, [] { return true; });
    }
    return Outcome::success();
}

Outcome monitor(const ocf::Call& call)
{
    return Outcome::of(
        is_active(call.environment.resource) ? ocf::ExitCode::success : ocf::ExitCode::not_running);
}

Outcome validate_all(const ocf::Call& /*call*/)
{
    return Outcome::success();
}

} // namespace mmm::transfer
