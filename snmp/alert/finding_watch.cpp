// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// In a split cluster each partition sends its own notifications, and the end of a finding of the
// smaller partition may never be reported.
#include "snmp/alert/finding_watch.h"

#include "lib/base/log.h"
#include "lib/base/surroundings.h"
#include "lib/base/text.h"
#include "lib/base/text_fields.h"
#include "lib/base/wait.h"
#include "lib/cluster/read_cluster_view.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/observe/snapshot_reader.h"

#include <csignal>

namespace mmm::monitoring {

namespace {

/// A change is told when two looks in a row agree, so a switchover's moment raises no alarm.
constexpr std::chrono::seconds between_looks{5};

volatile std::sig_atomic_t is_watch_ending = 0;

class FindingWatch {
public:
    Result<> take_turn(const Notify& notify)
    {
        auto lists = tools_.read_attribute_of_all(attribute_, soon());
        RETURN_IF_ERROR(lists);
        std::erase_if(*lists, [](const auto& each) { return each.second.empty(); });
        const auto first = lists->empty() ? "" : lists->begin()->second;
        // Pacemaker forgets the attribute when it restarts.
        if (!first.empty()) {
            told_.clear();
        }
        for (const auto& [key, count] : fields_in(first)) {
            told_[std::string(key)] = parse_number<std::size_t>(count).value_or(0);
        }
        auto own = cat(host_name(), ";");
        if (first.starts_with(own)) {
            RETURN_IF_ERROR(look(notify));
        } else {
            last_looks_.clear();
        }
        for (const auto& [key, count] : told_) {
            own += cat(key, "=", count, ";");
        }
        const bool is_there =
            std::ranges::any_of(*lists, [&](const auto& each) { return each.second == own; });
        return is_there ? Result<>() : publish(own);
    }

    Result<> publish(const std::string& list)
    {
        return tools_.set_private_attribute(attribute_, list, soon());
    }

private:
    static Deadline soon() { return Deadline::after(between_looks); }

    Result<> look(const Notify& notify)
    {
        const auto configuration = cluster::read_cluster_configuration(tools_, soon());
        RETURN_IF_ERROR(configuration);
        for (const auto& name : model::databases_in(*configuration)) {
            auto& reader = readers_.try_emplace(name, name, std::chrono::seconds(0)).first->second;
            const auto news = model::finding_notifications(reader.get(), last_looks_[name], told_);
            for (const auto& alert : configuration->alerts) {
                if (!news.empty()) {
                    notify(alert, news);
                }
            }
        }
        return {};
    }

    cluster::PacemakerTools tools_{environment_value("MMM_PACEMAKER_TOOLS", "/usr/sbin")};
    std::string attribute_ = model::attribute_name("mmm-told");
    model::FindingCounts told_;
    std::map<std::string, SnapshotReader> readers_;
    std::map<std::string, model::FindingCounts> last_looks_;
};

} // namespace

void watch_findings(const Notify& notify)
{
    for (const int number : {SIGTERM, SIGINT}) {
        std::signal(number, [](int) { is_watch_ending = 1; });
    }
    FindingWatch watch;
    for (bool has_worked = true; is_watch_ending == 0;) {
        const auto done = watch.take_turn(notify);
        if (std::exchange(has_worked, done.has_value())) {
            log::failure(done);
        }
        pause_for(is_watch_ending == 0 ? between_looks : std::chrono::seconds(0));
    }
    static_cast<void>(watch.publish("")); // without Pacemaker there is nothing to take back
}

} // namespace mmm::monitoring
