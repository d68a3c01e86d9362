// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What "plan lose" and "drill" need of the world besides the cluster. Tests replace it.
#pragma once

#include "lib/base/deadline.h"
#include "lib/base/result.h"
#include "lib/tools/model/forecast/drill_plan.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace mmm::control {

/// Numbered writes, the way that clients go.
class WriteProbe {
public:
    WriteProbe() = default;
    WriteProbe(const WriteProbe&) = delete;
    WriteProbe(WriteProbe&&) = delete;
    WriteProbe& operator=(const WriteProbe&) = delete;
    WriteProbe& operator=(WriteProbe&&) = delete;
    virtual ~WriteProbe() = default;

    /// Address and port.
    [[nodiscard]] virtual std::string way() const = 0;

    /// "app.mmm_drill"
    [[nodiscard]] virtual std::string table() const = 0;

    /// Makes the table, in place of one that a killed drill has left, and writes from then on.
    /// Errors: conflict while another drill writes, and for a table of that name that is no
    /// drill's.
    virtual Result<> start() = 0;

    /// So far, in the order of time.
    virtual std::vector<model::ProbeWrite> acknowledged() = 0;

    /// So far, of a client that connects for each request and never tries again.
    virtual std::uint64_t failed_requests() = 0;

    /// The numbers that the writer has.
    virtual Result<std::vector<std::uint64_t>> read_rows() = 0;

    /// Ends the writes and drops the table. May be called again.
    virtual Result<> remove() = 0;
};

class Rehearsal {
public:
    Rehearsal() = default;
    Rehearsal(const Rehearsal&) = delete;
    Rehearsal(Rehearsal&&) = delete;
    Rehearsal& operator=(const Rehearsal&) = delete;
    Rehearsal& operator=(Rehearsal&&) = delete;
    virtual ~Rehearsal() = default;

    /// Changes nothing. What cannot be looked at is told in the situation.
    virtual model::LossSituation
    observe(const model::ClusterView& cluster, const model::MmmView& roles, Deadline deadline) = 0;

    /// Of the cluster as it was last observed.
    virtual Result<model::Schedule>
    schedule(const model::LossQuestion& question, Deadline deadline) = 0;

    /// What the cluster calls this node.
    virtual Result<std::string> node_name(Deadline deadline) = 0;

    /// Logs in with the account of the option file, and writes nothing yet. Errors: the file or
    /// the account will not do, or the way does not lead to the plan's writer.
    virtual Result<std::unique_ptr<WriteProbe>> prepare_probe(
        const std::string& account_file,
        const model::LossSituation& now,
        const model::DrillPlan& plan) = 0;

    /// True when a person at a terminal says yes.
    virtual bool confirm(const std::string& question) = 0;

    /// SIGKILL to the server of this host, if that is open for writes.
    virtual Result<> kill_server(const model::LossSituation& now, Deadline deadline) = 0;

    /// Has the cluster's fencing reboot the host.
    virtual Result<> fence(const std::string& host, Deadline deadline) = 0;
};

} // namespace mmm::control
