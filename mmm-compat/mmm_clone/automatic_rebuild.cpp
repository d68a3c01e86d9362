// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_clone/automatic_rebuild.h"

#include "lib/base/log.h"
#include "lib/base/process_lock.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/configured_settings.h"
#include "lib/node/defect_file.h"
#include "lib/tools/model/copies/transfer_state.h"
#include "lib/tools/replace/rebuild_look.h"
#include "mmm-compat/mmm_clone/run_clone.h"

#include <algorithm>
#include <utility>

namespace mmm::clone {

namespace {

constexpr std::chrono::seconds cluster_answer_limit{30};
constexpr std::chrono::seconds defect_look_pause{1};
constexpr std::chrono::seconds obstacle_pause{3};
constexpr std::chrono::seconds longest_obstacle_pause{60};
constexpr std::chrono::seconds first_failure_pause{10};

class Rebuilder {
public:
    Rebuilder(CloneCommand command, CloneCluster& cluster, mysql::Settings settings)
        : command_(std::move(command))
        , cluster_(cluster)
        , settings_(std::move(settings))
    {
    }

    Result<> run()
    {
        auto done = try_until_mended();
        log::failure(
            tools_.delete_node_attribute(attribute(), Deadline::after(cluster_answer_limit)));
        return done;
    }

private:
    Result<> try_until_mended()
    {
        for (; !cluster_.interrupted(); cluster_.pause(defect_look_pause)) {
            const auto defect = mysql::read_defect(settings_);
            if (!defect) {
                return {};
            }
            if (!next_look_.passed()) {
                continue;
            }
            const auto host =
                copies::read_this_host(settings_.resource, Deadline::after(cluster_answer_limit));
            RETURN_IF_ERROR(host);
            settings_ = mysql::configured_settings(host->roles.definition);
            if (!settings_.rebuilds || host->roles.writer() == host->name ||
                try_once(*host, *defect)) {
                return {};
            }
            // Hosts that break together must not get in each other's way again and again.
            const auto rank = host->roles.find_host(host->name) - host->roles.hosts.data();
            next_look_ = Deadline::after(
                std::min(
                    obstacle_pause * (rank + 1) + std::chrono::seconds(looks_++),
                    longest_obstacle_pause));
        }
        return {};
    }

    /// True if the host has new data.
    bool try_once(const copies::ThisHost& host, const model::Defect& defect)
    {
        // An operator's clone, or one that a power cut has interrupted.
        const bool has_transfer = std::ranges::contains(
            host.view.configuration.resources,
            model::TransferResources(host.name).to,
            &model::ResourceDefinition::id);
        if (has_transfer || !next_copy_.passed()) {
            return false;
        }
        const auto at = replace::look_for_rebuild(host);
        if (at && is_repaired(defect, *at)) {
            return false;
        }
        auto obstacle = at ? obstacle_to_rebuild(*at) : after_failure(at.error());
        obstacle = obstacle ? obstacle : other_rebuild(host.view, host.name);
        if (!obstacle && is_only_logged(defect, *at)) {
            obstacle = doubt_about_damage(host);
        }
        if (!obstacle) {
            const auto* more = has_more_than_writer(*at)
                                   ? ", with unconfirmed transactions that are saved first"
                                   : "";
            // No GTID shows the rows that were written here, or lost elsewhere, without the binary
            // log.
            command_.wish.keeps_old = !at->is_empty;
            obstacle = copy({defect.kind, cat(defect.cause, more)});
        }
        if (obstacle) {
            const bool is_one_of_many = model::databases_in(host.view.configuration).size() > 1;
            const auto next =
                is_one_of_many ? obstacle->next.for_database(host.roles.database) : obstacle->next;
            tell({defect.cause, obstacle->cause, next.text()});
        }
        return !obstacle;
    }

    std::optional<model::Advice> doubt_about_damage(const copies::ThisHost& host)
    {
        const auto table =
            suspected_table(mysql::read_agent_state(host.roles.database).clients.damaged_file);
        if (table != checked_table_ || next_check_.passed()) {
            const auto confirmed = replace::confirms_damage(host);
            if (!confirmed) {
                return after_failure(confirmed.error());
            }
            if (*confirmed) {
                return std::nullopt;
            }
            checked_table_ = table;
            next_check_ = Deadline::after(std::chrono::days(1)); // it reads the whole table
        }
        return model::Advice{
            "only its error log says so, and no CHECK TABLE confirms it",
            model::advise(
                "read that log and check the tables; if they are sound: {}",
                model::to_run("mmm_control restart {}", host.name))};
    }

    std::optional<model::Advice> copy(const model::Defect& defect)
    {
        command_.wish.cause = defect.cause;
        std::optional<model::Advice> rival;
        std::optional<model::Advice> obstacle;
        const auto done = run_clone(command_, cluster_, [&](const ClonePlan& plan) -> Result<> {
            // Each of two hosts has put its look into the configuration by now, so one sees the
            // other.
            const auto view = cluster_.read_view();
            RETURN_IF_ERROR(view);
            rival = other_rebuild(*view, plan.to);
            obstacle = rival ? rival : obstacle_in_plan(plan);
            if (obstacle) {
                return Error{Errc::refused, obstacle->cause};
            }
            tell({defect.cause});
            return {};
        });
        if (done || rival) {
            return rival;
        }
        // Each try loads a healthy host.
        next_copy_ = Deadline::after(failure_pause_);
        failure_pause_ = std::min<std::chrono::seconds>(failure_pause_ * 6, std::chrono::days(1));
        return obstacle ? obstacle : after_failure(done.error());
    }

    [[nodiscard]] model::Advice after_failure(const Error& error) const
    {
        return {
            error.message,
            model::advise(
                "the cluster tries again later; to try now: {}",
                model::to_run("mmm_clone {}", command_.wish.to))};
    }

    void tell(const model::RebuildReport& report)
    {
        if (std::exchange(told_, report) != report) {
            log::warning(
                cat("this host needs new data, because ",
                    report.cause,
                    report.obstacle.empty() ? ": rebuilding it"
                                            : cat("; it is not rebuilt: ", report.obstacle)));
        }
        log::failure(tools_.set_node_attribute(
            attribute(), report.to_text(), Deadline::after(cluster_answer_limit)));
    }

    [[nodiscard]] std::string attribute() const
    {
        return model::attribute_name("rebuild", settings_.resource);
    }

    CloneCommand command_;
    CloneCluster& cluster_;
    mysql::Settings settings_;
    cluster::PacemakerTools tools_;
    model::RebuildReport told_;
    int looks_ = 0;
    std::vector<std::string> checked_table_;
    Deadline next_check_ = Deadline::after({});
    Deadline next_look_ = Deadline::after({});
    Deadline next_copy_ = Deadline::after({});
    std::chrono::seconds failure_pause_ = first_failure_pause;
};

} // namespace

Result<> rebuild_when_safe(const CloneCommand& command, CloneCluster& cluster)
{
    log::open_for_agent("mmm_clone");
    const auto host =
        copies::read_this_host(command.database, Deadline::after(cluster_answer_limit));
    RETURN_IF_ERROR(host);
    if (host->name != command.wish.to) {
        return Error{Errc::bad_parameter, cat("--auto works only on ", command.wish.to, " itself")};
    }
    const auto lock =
        ProcessLock::take(mysql::rebuild_lock_path(host->roles.database), Deadline::after({}));
    RETURN_IF_ERROR(lock);
    return Rebuilder(command, cluster, mysql::configured_settings(host->roles.definition)).run();
}

} // namespace mmm::clone
