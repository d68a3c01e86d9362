// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/transfer/order.h"

#include "lib/base/text.h"
#include "lib/node/settings.h"
#include "lib/tools/setup/host_hand_over.h"
#include "lib/tools/setup/leave_plan.h"

namespace mmm::transfer {

namespace {

Result<copies::RestoreOrder> restore_order_of(const ocf::Parameters& given)
{
    copies::RestoreOrder order{
        .wish = {.backup = given.text("backup")},
        .logs = given.text("logs"),
        .allows_empty_tables = given.boolean("allow_empty_tables"),
        .checks_space = !given.boolean("skip_space_check")};
    const auto& time = given.text("to_time");
    const auto last = model::Transactions::parse(given.text("to_gtid"));
    order.wish.end.time = parse_number<std::int64_t>(time);
    const auto before = model::Transactions::parse(given.text("before_gtid"));
    if (!last || !before || (!time.empty() && !order.wish.end.time)) {
        return Error{Errc::bad_parameter, "to_time, to_gtid or before_gtid cannot be read"};
    }
    if (!last->empty()) {
        order.wish.end.transactions = *last;
    }
    if (!before->empty()) {
        order.wish.end.before = *before;
    }
    return order;
}

} // namespace

Order order_of(const ocf::Call& call)
{
    const auto& given = call.parameters;
    Order order{
        .resource = call.environment.resource,
        .self = call.environment.node,
        .look = given.text("work") == "look",
        .transfer = given.text("transfer"),
        .to = given.text("to"),
        .from = given.text("from"),
        .database_clone = given.text("database_clone"),
        .discard = given.boolean("discard"),
        .from_standby = given.boolean("from_standby"),
        .limit_rate = static_cast<std::uint64_t>(given.number("limit_rate")) * 1024,
        .port = static_cast<std::uint16_t>(given.number("port")),
        .packed = given.boolean("packed"),
        .cause = given.text("cause"),
        .keeps_old = given.boolean("keep_old"),
        .resumes = given.boolean("resume"),
        .effort =
            {static_cast<unsigned>(given.number("parallel")),
             static_cast<std::uint64_t>(given.number("memory")) << 20U},
        .restore = restore_order_of(given),
        .backups = given.text("backups"),
        .backup_settings = given.text("backup_settings"),
        .database = mysql::settings_of(
            ocf::Parameters::read(mysql::parameter_table(), ocf::process_variables()))};
    order.database.resource = given.text("database");
    if (const auto& work = given.text("work");
        work == config_tool::leave_check || work == config_tool::leave_hand_over ||
        work == config_tool::take_over_check || work == config_tool::take_over_host) {
        order.leave_work = work;
        order.addresses = split(given.text("addresses"));
        order.writer_addresses = split(given.text("writer_addresses"));
        order.writer = given.text("writer");
    }
    if (given.text("work") == "restore" || given.text("work") == "exchange") {
        order.restore_step = given.text("work") == "restore" ? model::RestoreStep::prepare
                                                             : model::RestoreStep::exchange;
    }
    return order;
}

} // namespace mmm::transfer
