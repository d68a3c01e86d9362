// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Warming overwrites ib_buffer_pool on both servers. It helps little for a table that was rebuilt
// on one host only, and not at all for the system tablespace.
#include "mmm-compat/mmm_control/warm_up.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/tools/model/control/warm_plan.h"

#include <utility>

namespace mmm::control {

namespace {

using model::WarmMessage;

constexpr std::chrono::seconds between_warming_lines{5};

class WarmUp {
public:
    WarmUp(
        const CommandContext& context,
        const Limits& limits,
        const model::MmmView& roles,
        std::string host)
        : context_(context)
        , cluster_(context.cluster)
        , limits_(limits)
        , roles_(roles)
        , writer_{.name = roles.writer()}
        , next_{.name = std::move(host)}
        , attribute_(model::attribute_name("warm", roles.database))
        , deadline_(Deadline::after(limits.warm))
    {
    }

    bool run()
    {
        auto done = open(writer_);
        if (done && !model::is_worth_warming(writer_.at_first)) {
            return false;
        }
        done = done ? open(next_) : done;
        done = done ? pass_pages_on() : done;
        for (auto* side : {&writer_, &next_}) {
            if (side->is_ordered) {
                forget_order(*side);
            }
            side->pool.reset(); // which ends the host's work
        }
        if (!done && cluster_.interrupted() == 0) {
            cluster_.tell_progress(formatted(
                "{} was not {}warmed up, so its first queries may be slow: {}",
                next_.name,
                has_begun_to_load_ ? "fully " : "",
                done.error().message));
        }
        return true;
    }

private:
    struct Side {
        std::string name;
        std::unique_ptr<ServerPool> pool = {};
        model::PoolCounts at_first = {};
        bool is_ordered = false; ///< by this command, which so owns the host's attribute
    };

    template<typename T>
    static Result<T> on(const Side& side, Result<T> result)
    {
        return result ? std::move(result) : std::move(result).error().during(side.name);
    }

    Result<> open(Side& side)
    {
        auto pool = on(side, context_.servers.open_pool(roles_, side.name, limits_.read));
        RETURN_IF_ERROR(pool);
        side.pool = *std::move(pool);
        const auto counts = on(side, side.pool->count());
        RETURN_IF_ERROR(counts);
        side.at_first = *counts;
        return {};
    }

    void forget_order(const Side& side)
    {
        // An ordinary deletion of an attribute that does not exist yet would make it a public one.
        static_cast<void>(cluster_.set_private_attribute(
            attribute_, "", side.name, Deadline::after(limits_.read)));
    }

    Result<> pass_pages_on()
    {
        cluster_.tell_progress(formatted(
            "warming up the buffer pool of {} from {} (clients can still write)",
            next_.name,
            writer_.name));
        for (auto* side : {&writer_, &next_}) {
            RETURN_IF_ERROR(on(*side, side->pool->order_warming()));
            side->is_ordered = true;
            forget_order(*side); // of a command that was killed
        }
        auto listed =
            ask(writer_,
                {.kind = WarmMessage::Kind::list,
                 .percent = model::percent_to_list(writer_.at_first, next_.at_first)});
        RETURN_IF_ERROR(listed);
        const auto of_writer = on(writer_, writer_.pool->read_tablespaces());
        RETURN_IF_ERROR(of_writer);
        const auto of_next = on(next_, next_.pool->read_tablespaces());
        RETURN_IF_ERROR(of_next);
        plan_ = model::plan_load(*std::move(listed), *of_writer, *of_next, next_.at_first);
        if (plan_.runs.empty()) {
            return Error{
                Errc::unsupported,
                cat(writer_.name, " uses no pages of a tablespace that both servers have")};
        }
        RETURN_IF_ERROR(ask(next_, {.kind = WarmMessage::Kind::load, .runs = plan_.runs}));
        cluster_.tell_progress(formatted(
            "{} is warmed up: {} pages read, {}% of the hot pages of {} are cached",
            next_.name,
            pages_read_,
            plan_.covered_percent,
            writer_.name));
        return {};
    }

    /// Gives the order, and waits for the last answer.
    Result<model::PageRuns> ask(const Side& side, WarmMessage order)
    {
        order.id = cluster_.wall_clock_ms();
        RETURN_IF_ERROR(cluster_.set_private_attribute(
            attribute_, order.to_text(), side.name, Deadline::after(limits_.read)));
        const auto answer_by = Deadline::after(limits_.warm_answer);
        for (bool is_taken = false;; cluster_.pause(limits_.poll)) {
            const auto values =
                cluster_.read_private_attribute(attribute_, Deadline::after(limits_.read));
            auto answer = WarmMessage::parse(model::value_of(values, side.name));
            const bool is_answer = answer && answer->id == order.id && !answer->is_order();
            is_taken = is_taken || is_answer;
            has_begun_to_load_ = is_taken && order.kind == WarmMessage::Kind::load;
            RETURN_IF_ERROR(look_at_servers());
            if (is_answer && answer->kind == WarmMessage::Kind::done) {
                return std::move(answer->runs);
            }
            if (is_answer && answer->kind == WarmMessage::Kind::failed) {
                return Error{Errc::tool_failed, cat(side.name, ": ", answer->error)};
            }
            if (!is_taken && answer_by.passed()) {
                return Error{
                    Errc::timeout,
                    cat("mmm_mond on ",
                        side.name,
                        " does not answer; it may be of an older version")};
            }
            RETURN_IF_ERROR(may_go_on());
        }
    }

    /// Keeps both locks alive, and ends the wait when either server is lost.
    Result<> look_at_servers()
    {
        RETURN_IF_ERROR(on(writer_, writer_.pool->count()));
        const auto now = on(next_, next_.pool->count());
        RETURN_IF_ERROR(now);
        pages_read_ = now->read - next_.at_first.read;
        if (has_begun_to_load_ && silence_.passed()) {
            silence_ = Deadline::after(between_warming_lines);
            cluster_.tell_progress(formatted(
                "warming up {}: {} of up to {} pages read", next_.name, pages_read_, plan_.pages));
        }
        return {};
    }

    Result<> may_go_on()
    {
        if (cluster_.interrupted() != 0) {
            return Error{Errc::refused, "interrupted"};
        }
        if (deadline_.passed()) {
            return Error{
                Errc::timeout,
                cat("it takes longer than ",
                    std::chrono::duration_cast<std::chrono::seconds>(limits_.warm).count(),
                    " s (MMM_WARM_TIMEOUT)")};
        }
        return {};
    }

    const CommandContext& context_;
    ControlCluster& cluster_;
    const Limits& limits_;
    const model::MmmView& roles_;
    Side writer_;
    Side next_;
    std::string attribute_;
    Deadline deadline_;
    Deadline silence_ = Deadline::after(2 * between_warming_lines);
    model::LoadPlan plan_;
    std::uint64_t pages_read_ = 0;
    bool has_begun_to_load_ = false;
};

} // namespace

bool warm_next_writer(
    const CommandContext& context,
    const Limits& limits,
    const model::MmmView& roles,
    const std::string& host)
{
    const auto writer = roles.writer();
    return limits.warm.count() > 0 && !writer.empty() && writer != host &&
           WarmUp(context, limits, roles, host).run();
}

} // namespace mmm::control
