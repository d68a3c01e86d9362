// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A replica opens a new connection to the writer, as a client does, and measures its own lag
// against the answer. A master also measures how long it would need to catch up.
#pragma once

#include "lib/db/server.h"
#include "lib/model/host/backlog_watch.h"
#include "lib/model/host/replica_lag.h"
#include "lib/model/server/applier_settings.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/settings.h"
#include "ocf-agent/mond/checks/session_watch.h"
#include "ocf-agent/runtime/agent.h"

#include <map>
#include <optional>
#include <string>

namespace mmm::mond {

class WriterProbe {
public:
    WriterProbe(const mysql::Settings& settings, LocalServer& local, mysql::ClientView& view)
        : settings_(settings)
        , local_(local)
        , view_(view)
    {
    }

    /// Asks nobody on the writer itself, and without a writer in this cluster.
    model::Checked run(const ocf::Call& call);

private:
    void measure(const ocf::Call& call);
    /// True if the writer agrees that nobody reaches it.
    [[nodiscard]] bool is_writer_shut_out(const ocf::Call& call) const;
    void ask_writer(const ocf::Call& call);
    void tell_backlog(const ocf::Call& call, db::Server& local, const model::ServerFacts& facts);
    void tell_report(const ocf::Call& call, model::BacklogReport report);
    void tell(const ocf::Call& call, model::Stored what, const std::string& value);

    const mysql::Settings& settings_;
    LocalServer& local_;
    mysql::ClientView& view_;
    std::string writer_;
    model::WritersTrail trail_{0};
    bool misses_writer_ = false;
    bool is_kept_out_ = false;
    int late_answers_ = 0;
    Deadline next_login_ = Deadline::after({});
    std::optional<model::WritersPosition> position_; ///< at the writer's last answer
    model::BacklogWatch backlog_;
    std::chrono::milliseconds notice_{0};
    Deadline next_notice_ = Deadline::after({});
    std::optional<model::Advice> advice_;     ///< while the backlog lasts
    std::map<std::size_t, std::string> told_; ///< by model::Stored::row
};

} // namespace mmm::mond
