// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A replica opens a new connection to the writer, as a client does, and measures its own lag
// against the answer.
#pragma once

#include "lib/db/server.h"
#include "lib/model/host/replica_lag.h"
#include "lib/node/settings.h"
#include "ocf-agent/runtime/agent.h"

#include <optional>
#include <string>

namespace mmm::mond {

class WriterProbe {
public:
    explicit WriterProbe(const mysql::Settings& settings)
        : settings_(settings)
    {
    }

    /// One round. Does nothing on the writer itself, and without a writer in this cluster.
    void run(const ocf::Call& call, db::Server& local);

    [[nodiscard]] bool misses_writer() const { return misses_writer_; }

    /// True if the writer agrees that nobody reaches it.
    [[nodiscard]] bool is_writer_shut_out(const ocf::Call& call) const;

private:
    void ask_writer(const ocf::Call& call);
    void tell_lag(const ocf::Call& call, const std::string& lag);

    const mysql::Settings& settings_;
    std::string writer_;
    model::WritersTrail trail_{0};
    bool misses_writer_ = false;
    bool is_kept_out_ = false;
    int late_answers_ = 0;
    Deadline next_login_ = Deadline::after({});
    std::optional<std::string> told_lag_;
};

} // namespace mmm::mond
