// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/early_flush.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/tools/model/control/restart_plan.h"

namespace mmm::control {

namespace {

constexpr std::chrono::seconds between_flush_lines{10};

Result<> wait_for_flush(
    ControlCluster& cluster, const Limits& limits, ServerPool& pool, const std::string& host)
{
    model::FlushHeadway headway;
    auto patience = Deadline::after(limits.flush);
    auto silence = Deadline::after(between_flush_lines);
    for (; cluster.interrupted() == 0; cluster.pause(limits.poll)) {
        const auto counts = pool.count();
        RETURN_IF_ERROR(counts);
        if (!model::is_worth_flushing(*counts)) {
            break;
        }
        if (headway.is_made(*counts)) {
            patience = Deadline::after(limits.flush);
        } else if (patience.passed()) {
            cluster.tell_progress(formatted(
                "{}: leaving {} dirty pages for the shutdown to flush", host, counts->dirty));
            break;
        }
        if (silence.passed()) {
            silence = Deadline::after(between_flush_lines);
            cluster.tell_progress(
                formatted("{}: still flushing, {} dirty pages left", host, counts->dirty));
        }
    }
    return {};
}

} // namespace

void flush_before_stop(
    const CommandContext& context,
    const Limits& limits,
    const model::MmmView& roles,
    const std::string& host)
{
    auto& cluster = context.cluster;
    const auto tell_failure = [&](const Error& error) {
        cluster.tell_progress(formatted(
            "{}: could not flush dirty pages, so the shutdown may be slow: {}",
            host,
            error.message));
    };
    const auto pool = context.servers.open_pool(roles, host, limits.read);
    const auto counts = pool ? (*pool)->count() : pool.error();
    if (!counts) {
        tell_failure(counts.error());
        return;
    }
    if (!model::is_worth_flushing(*counts)) {
        return;
    }
    auto done = (*pool)->hurry_writing();
    if (done) {
        cluster.tell_progress(
            formatted("{}: flushing {} dirty pages before the shutdown", host, counts->dirty));
        done = wait_for_flush(cluster, limits, **pool, host);
    }
    const auto restored = (*pool)->put_back();
    if (!done) {
        tell_failure(done.error());
    }
    if (!restored) {
        cluster.tell_progress(cat(host, ": ", restored.error().message));
    }
}

} // namespace mmm::control
