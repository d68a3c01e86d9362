// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A healthy cluster with durability=lossless whose writer is M1, and a scheduler that promotes
// whom the test names.
#pragma once

#include "lib/model/term/writer_record.h"
#include "lib/tools/model/forecast/loss_forecast.h"
#include "tests/unit/model/cluster/a_cluster.h"
#include "tests/unit/tools/model/control/a_move_situation.h"

#include <string>
#include <vector>

namespace mmm::model {

class ALossSituation {
public:
    ALossSituation()
    {
        cluster.define("power", "", "stonith:fence_lab", {});
        cluster.add_instance("power", std::nullopt, "", "slave1");
        AMoveSituation move;
        servers = {move.other("M1"), move.now.candidate, move.other("slave1")};
        for (auto& host : servers) {
            host.facts->semi_sync.available = host.facts->semi_sync.replica_enabled = true;
            unlisted.current[host.name] = "1";
            votes.members.push_back({host.name, 1, false});
        }
        server("M1").facts->semi_sync.source_active = true;
        server("M1").facts->semi_sync.replicas = 2;
        votes.expected = 3;
        votes.needed = 2;
        term.move = 1;
        term.writer = "M1";
        term.is_written_first = true;
        with(Durability::lossless);
    }

    ALossSituation& with(Durability durability)
    {
        term.durability = durability;
        cluster.view.configuration.resources.front().parameters["durability"] = to_text(durability);
        return *this;
    }

    HostFacts& server(const std::string& name)
    {
        return *std::ranges::find(servers, name, &HostFacts::name);
    }

    ALossSituation& stopped(const std::string& name)
    {
        cluster.database_stopped(name);
        std::erase_if(servers, [&](const HostFacts& host) { return host.name == name; });
        return *this;
    }

    [[nodiscard]] LossSituation now() const
    {
        LossSituation made;
        made.cluster = cluster.view;
        made.cluster.configuration.permanent_attributes["M1"]["mmm-writer-mysql"] = term.to_text();
        made.roles = *view_roles(made.cluster, "");
        made.votes = votes;
        made.unlisted = unlisted;
        made.servers = servers;
        made.times.notice = std::chrono::milliseconds(6600);
        made.times.catch_up["M2"].round = std::chrono::milliseconds(2);
        return made;
    }

    /// `writer` is empty for nobody.
    [[nodiscard]] Schedule
    scheduled(const std::vector<std::string>& lost, const std::string& writer) const
    {
        auto after = cluster;
        if (writer.empty()) {
            after.database("M1").role = InstanceRole::unpromoted;
        } else {
            after.writer_on(writer);
        }
        return {lost, after.view.status.instances};
    }

    [[nodiscard]] LossForecast
    lose(const std::vector<std::string>& lost, const std::string& writer) const
    {
        return forecast_loss(now(), lost, scheduled(lost, writer), no_time);
    }

    static std::string no_time(std::int64_t) { return "then"; }

    ACluster cluster;
    std::vector<HostFacts> servers;
    Votes votes;
    WriterRecord term;
    UnlistedValues unlisted;
};

} // namespace mmm::model
