// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/transfer/leaving.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/process_lock.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/cluster/cluster_view.h"
#include "lib/model/server/server_options.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/observe.h"
#include "lib/node/replica_stop.h"
#include "lib/tools/replace/server_ban.h"
#include "lib/tools/setup/host_hand_over.h"
#include "lib/tools/setup/installation.h"
#include "lib/tools/setup/leave_plan.h"
#include "ocf-agent/transfer/host_data.h"

#include <algorithm>
#include <filesystem>

namespace mmm::transfer {

namespace {

constexpr std::chrono::seconds leaving_patience{30};

Result<> check_own_role(const Order& order)
{
    const auto source = order.self == order.writer
                            ? std::string()
                            : mysql::host_address(order.database, order.writer);
    RETURN_IF_ERROR(source);
    const auto server = mysql::connect_local(order.database, Deadline::after(leaving_patience));
    RETURN_IF_ERROR(server);
    const auto facts = (*server)->read_facts();
    RETURN_IF_ERROR(facts);
    return config_tool::check_plain_role(*facts, *source);
}

/// The agent names these places on the server's command line. The unit does not, and might open
/// other data.
Result<> check_default_places(const mysql::Settings& database, config_tool::ThisHost& host)
{
    const auto defaults = host.run({database.binary, "--print-defaults"});
    RETURN_IF_ERROR(defaults);
    model::NameValues places{{"datadir", "/var/lib/mysql"}, {"socket", database.socket}};
    for (const auto& [name, value] : model::by_name(model::list_options(*defaults))) {
        places[name] = value;
    }
    for (const auto& [name, used] :
         {std::pair{"datadir", database.datadir}, std::pair{"socket", database.socket}}) {
        std::error_code missing; // gives an empty path, and the running server's places exist
        if (std::filesystem::canonical(places[name], missing) !=
            std::filesystem::canonical(used, missing)) {
            return Error{
                Errc::bad_on_this_host,
                cat("systemd would start its server with ",
                    name,
                    "=",
                    places[name],
                    "; write ",
                    name,
                    "=",
                    used,
                    " into the server's usual option file")};
        }
    }
    return {};
}

/// Otherwise a write on the other master would still reach the writer.
Result<> end_ring(const mysql::Settings& database)
{
    const auto server = mysql::connect_local(database, Deadline::after(leaving_patience));
    RETURN_IF_ERROR(server);
    const auto facts = (*server)->read_facts();
    RETURN_IF_ERROR(facts);
    if (!facts->link) {
        return {};
    }
    RETURN_IF_ERROR(mysql::stop_replica(**server, mysql::Threads::both));
    return (*server)->forget_source();
}

/// From now on the writer may change without a record. A cluster that is made again must ask the
/// servers, and believe no old term.
Result<> forget_cluster(const Order& order)
{
    namespace stored = model::stored;
    const auto kept =
        split("address backups backups-home restored old-data mysql-R.history mysql-R.backups");
    const cluster::PacemakerTools tools;
    for (const auto& value : stored::table) {
        const auto name = model::whole_name(value, order.database.resource);
        const auto deadline = Deadline::after(leaving_patience);
        if (contains(kept, value.name) || value.name.starts_with("mmm-")) {
            continue;
        }
        std::error_code failed;
        if (value.kind == stored::permanent) {
            RETURN_IF_ERROR(tools.delete_permanent_attribute(name, order.self, deadline));
        } else if (value.kind == stored::transient) {
            RETURN_IF_ERROR(tools.delete_node_attribute(name, deadline));
        } else if (value.kind == stored::unlisted) {
            RETURN_IF_ERROR(tools.set_private_attribute(name, "", deadline));
        } else if (value.name.starts_with("mysql-R.")) {
            std::filesystem::remove(
                cat(value.kind == stored::lasting ? model::lasting_directory
                                                  : model::runtime_directory,
                    "/",
                    name),
                failed);
        }
        if (failed) {
            return Error{
                Errc::no_permission, cat("could not remove ", name, ": ", failed.message())};
        }
    }
    return {};
}

/// The role comes from the option file alone, so this start shows what each boot will bring.
Result<> start_under_systemd(
    const Order& order,
    config_tool::ThisHost& host,
    const std::string& unit,
    const std::string& path)
{
    const bool is_writer = order.self == order.writer;
    // When this runs again, the file may have the operator's own changes.
    if (const auto settings = host.read(path).value_or("");
        !config_tool::is_plain_replication(settings)) {
        const auto server = local_server(order);
        RETURN_IF_ERROR(server);
        RETURN_IF_ERROR(replace::wait_until_server_is_gone(*server, [] { return Result<>(); }));
        RETURN_IF_ERROR(host.write(
            path, config_tool::plain_settings(settings, is_writer, order.database.events), false));
    }
    for (const auto* verb : {"unmask", "enable", "start"}) {
        RETURN_IF_ERROR(host.run({"systemctl", verb, unit}));
    }
    if (host.run({"systemctl", "is-enabled", "--quiet", "mmm-alert"})) {
        RETURN_IF_ERROR(host.run({"systemctl", "disable", "--now", "mmm-alert"}));
    }
    // A replica connects only when the writer has started too.
    RETURN_IF_ERROR(ask_until(
        Deadline::after(3 * leaving_patience),
        std::chrono::milliseconds(500),
        [&] { return check_own_role(order); },
        [](const Result<>& checked) { return checked.has_value(); }));
    RETURN_IF_ERROR(is_writer ? end_ring(order.database) : Result<>());
    return forget_cluster(order);
}

Result<> check_take_over(const Order& order, config_tool::ThisHost& host, const std::string& path)
{
    auto faults = config_tool::other_managers(host, order.addresses);
    const auto held = config_tool::held_addresses(host, order.writer_addresses);
    RETURN_IF_ERROR(held);
    if (!held->empty() && order.self != order.writer) {
        faults.push_back(cat("it has the writer's address, but ", order.writer, " is the primary"));
    }
    if (config_tool::is_plain_replication(host.read(path).value_or(""))) {
        faults.emplace_back("first, on that host: mmm_config host");
    }
    // Pacemaker would start a second server if the agent did not find this one.
    RETURN_IF_ERROR(mysql::connect_local(order.database, Deadline::after(leaving_patience)));
    return faults.empty() ? Result<>() : Error{Errc::refused, join(faults, "; ")};
}

Result<> do_part_of_leaving(const Order& order)
{
    // The worker of an interrupted command may still be starting the server.
    const auto lock = ProcessLock::take(
        model::lock_or_socket(order.database.resource, ".leave"),
        Deadline::after(std::chrono::minutes(15)));
    RETURN_IF_ERROR(lock);
    config_tool::RealHost host;
    const auto installation = config_tool::find_installation(host);
    RETURN_IF_ERROR(installation);
    const auto path = config_tool::find_settings_path(host, *installation);
    RETURN_IF_ERROR(path);
    if (order.leave_work == config_tool::take_over_check) {
        return check_take_over(order, host, *path);
    }
    if (order.leave_work == config_tool::take_over_host) {
        return config_tool::hand_host_to_cluster(host, order.addresses);
    }
    if (order.leave_work == config_tool::leave_hand_over) {
        return start_under_systemd(order, host, installation->unit, *path);
    }
    if (config_tool::is_plain_replication(host.read(*path).value_or(""))) {
        return Error{
            Errc::bad_on_this_host,
            cat(*path, " has a role from an earlier time; first, on that host: mmm_config host")};
    }
    RETURN_IF_ERROR(check_own_role(order));
    return check_default_places(order.database, host);
}

} // namespace

void take_part_in_leaving(const Order& order)
{
    const auto done = do_part_of_leaving(order);
    log::failure(done);
    auto answer = done ? std::string(config_tool::leave_done) : done.error().message;
    std::ranges::replace(answer, '"', '\'');
    std::ranges::replace_if(answer, [](char c) { return c < ' ' || c > '~'; }, '?');
    log::failure(
        cluster::PacemakerTools().set_private_attribute(
            order.transfer, answer, Deadline::after(leaving_patience)));
}

} // namespace mmm::transfer
