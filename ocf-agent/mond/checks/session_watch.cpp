// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mond/checks/session_watch.h"

#include <utility>

namespace mmm::mond {

Result<db::Server*> LocalServer::open(const ocf::Call& call)
{
    if (!server_) {
        server_ = mysql::connect_local(
            settings_, call.deadline.within(settings_.login_timeout()), std::chrono::seconds(1));
    }
    RETURN_IF_ERROR(*server_);
    return (**server_).get();
}

std::unique_ptr<db::Server> LocalServer::close()
{
    auto server = std::exchange(server_, std::nullopt);
    return server && *server ? std::move(**server) : nullptr;
}

Result<model::Checked> SessionWatch::run(const ocf::Call& call)
{
    const auto server = local_.open(call);
    const auto look = server ? (*server)->read_client_look() : server.error();
    const bool is_late = !look && look.error().code == Errc::timeout;
    // A switchover ends this connection too, so one late answer proves nothing.
    if (std::exchange(was_late_, is_late) && is_late) {
        return model::Checked{{model::doubt_of_slow_login()}, true};
    }
    if (look) {
        spare_.keep(settings_, **server, *look);
        return model::Checked{troubles_.judge(*look), troubles_.is_suspicious()};
    }
    if (look.error().code == Errc::conflict) {
        spare_.make_room();
        return model::Checked{{troubles_.of_full_server()}, true};
    }
    // The monitor reports a server that is gone, or that keeps the agent out.
    return server && !is_late ? Result<model::Checked>(look.error()) : model::Checked{{}, is_late};
}

} // namespace mmm::mond
