// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Reads what Pacemaker's status lacks: the votes, the servers, and the scheduler's answers.
#pragma once

#include "lib/base/deadline.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/tools/model/findings/finding.h"

#include <functional>
#include <map>
#include <string>

namespace mmm::monitoring {

/// With the progress of transfers, which changes each second and so is a private attribute.
Result<model::ClusterStatus>
read_status_with_transfers(const cluster::PacemakerTools& tools, Deadline deadline);

/// `configuration` is the one that the caller has read before. Errors: those of Pacemaker's tools.
Result<model::UnlistedValues> read_unlisted_values(
    const cluster::PacemakerTools& tools,
    const model::ClusterConfiguration& configuration,
    const model::MmmView& roles,
    Deadline deadline);

/// Completes a host that has only its name and address. It runs in a thread that may outlive the
/// caller, so it must own all that it uses.
using AskServer = std::function<model::HostFacts(model::HostFacts, Deadline)>;

class Observer {
public:
    /// `tools` is the directory of Pacemaker's and Corosync's programs. The scheduler is by far the
    /// dearest part, so its answers are kept while the CIB stays the same; the last one also in
    /// `memo_file` for the next process, unless that is empty.
    explicit Observer(std::string tools, std::string memo_file = {})
        : tools_(std::move(tools))
        , memo_file_(std::move(memo_file))
    {
    }

    /// Adds the votes, the servers, the unlisted values and the forecast for the loss of the writer
    /// to what Pacemaker has said. Asks no server if `seen.not_asked` is set, and waits only
    /// `patience` for one that hangs.
    void complete(
        model::Observation& seen,
        const AskServer& ask,
        std::chrono::milliseconds patience,
        Deadline deadline);

    /// Asks Pacemaker's fencer about the devices that name no hosts. The fencer asks the devices,
    /// so a whole answer is kept for some minutes.
    void add_fence_targets(model::ClusterView& view, Deadline deadline);

    /// What the time of a failover depends on, as far as the cluster knows it.
    model::LossTimes read_times(const model::MmmView& roles, Deadline deadline);

    /// Also reads the CIB that schedule() goes by.
    Result<model::Votes> read_votes(Deadline deadline);
    Result<model::Schedule> schedule(const model::LossQuestion& question, Deadline deadline);

    /// Goes by the other's CIB from now on, and keeps its own answers.
    void take_cib_of(const Observer& other) { cib_ = other.cib_; }

private:
    std::string tools_;
    std::optional<std::chrono::milliseconds> notice_;
    Deadline notice_end_ = Deadline::after({});
    std::string memo_file_;
    Result<std::string> cib_;
    /// By question: a line with that question and the CIB's version, and then the answer.
    std::map<std::string, std::string> memos_;
    std::map<std::string, std::vector<std::string>> fence_targets_;
    Deadline fence_targets_end_ = Deadline::after({});
};

} // namespace mmm::monitoring
