// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// How far the host that gets the data has got, as it tells the cluster.
#pragma once

#include "lib/tools/model/copies/transfer_state.h"
#include "ocf-agent/transfer/transfer_cluster.h"

#include <chrono>
#include <cstdint>
#include <string>

namespace mmm::transfer {

/// Over the last while: a transfer that stands shall not look like a slow one.
class Rate {
public:
    std::uint64_t add(std::uint64_t copied)
    {
        const auto now = std::chrono::steady_clock::now();
        const auto passed =
            std::chrono::duration_cast<std::chrono::milliseconds>(now - last_at_).count();
        if (passed > 0) {
            const auto fresh = (copied - last_) * 1000 / static_cast<std::uint64_t>(passed);
            rate_ = rate_ == 0 ? fresh : (rate_ * 4 + fresh) / 5;
            last_ = copied;
            last_at_ = now;
        }
        return rate_;
    }

private:
    std::uint64_t last_ = 0;
    std::uint64_t rate_ = 0;
    std::chrono::steady_clock::time_point last_at_ = std::chrono::steady_clock::now();
};

class Progress {
public:
    explicit Progress(const TransferCluster& cluster)
        : cluster_(cluster)
    {
    }

    /// How the other host reaches this one while it waits for it.
    void tell_place(std::string address, unsigned port, std::string fingerprint);

    void tell(model::TransferPhase phase, std::string message = {});

    /// Bytes that have come until now, and what the copy waits for, if anything.
    void tell_copied(std::uint64_t copied, const std::string& waits_for);

    void expect(std::uint64_t bytes);
    void has_all(std::uint64_t bytes);

private:
    const TransferCluster& cluster_;
    model::TransferState state_;
    Rate rate_;
    std::int64_t told_at_ = 0;
};

} // namespace mmm::transfer
