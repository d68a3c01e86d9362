// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm_clone's use of replace::DataReplacement on the host that gets the data, and the wait until
// that host replicates again.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/copies/data_places.h"
#include "lib/tools/copies/local_server.h"
#include "lib/tools/model/copies/kept_copy.h"
#include "lib/tools/replace/data_replacement.h"
#include "lib/tools/replace/journal.h"
#include "ocf-agent/transfer/order.h"
#include "ocf-agent/transfer/progress.h"
#include "ocf-agent/transfer/transfer_cluster.h"

#include <cstdint>
#include <optional>
#include <string>

namespace mmm::transfer {

class Replacement {
public:
    Replacement(
        const Order& order, Stopped stopped, const TransferCluster& cluster, Progress& progress);

    /// Where the server's data is, and where the new data is made; before all else. Errors: those
    /// of copies::places_of().
    Result<> find_places();

    [[nodiscard]] const copies::LocalServer& server() const { return server_; }

    [[nodiscard]] const copies::DataPlaces& places() const { return places_; }

    /// Makes the place for new data free.
    Result<> begin();

    /// In place of begin(): goes on with the copy that an earlier transfer has left. Errors: there
    /// is none, or it cannot be used any more.
    Result<model::KeptCopy> resume();

    /// From now on a failure does not cost the copy, unless that cannot be used any more.
    void keep(model::KeptCopy copy) const;

    /// Without room for both: the host has no data until the new data is complete.
    Result<> discard_old_data();

    /// With complete new data, until the host replicates. Errors: refused when the host has become
    /// the writer meanwhile; timeout.
    Result<> put_in_place();

    /// The same after an interruption.
    Result<> go_on(const replace::Journal& journal);

    /// Takes back what is not complete. Gives what became of the host, for people.
    std::string take_back(Step step, bool was_cancelled);

    /// Once the host replicates with the new data.
    void remove_old_data() const;

private:
    [[nodiscard]] replace::ReplacementOrder replacement_order();
    [[nodiscard]] Result<> record_beginning() const;
    [[nodiscard]] Result<model::HostPast> read_past() const;
    [[nodiscard]] Result<model::KeptCopy> usable_copy() const;
    [[nodiscard]] bool may_keep_copy(Step step) const;
    [[nodiscard]] Result<> check_not_writer() const;
    [[nodiscard]] bool keeps_old_data() const;
    [[nodiscard]] Result<> keep_old_data() const;
    void record_rebuild() const;
    Result<> exchange();
    Result<> let_server_join();
    Result<> join();
    [[nodiscard]] Result<bool> is_so(model::HostState state) const;

    const Order& order_;
    Stopped stopped_;
    const TransferCluster& cluster_;
    Progress& progress_;
    copies::LocalServer server_;
    copies::DataPlaces places_;
    std::optional<model::HostPast> past_; ///< when the copy was begun; empty if unknown
    std::optional<replace::DataReplacement> procedure_; ///< from find_places() on
};

} // namespace mmm::transfer
