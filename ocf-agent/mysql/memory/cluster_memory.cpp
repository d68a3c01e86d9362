// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/memory/cluster_memory.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/model/host/host_report.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/epoch_store.h"

#include <utility>

namespace mmm::mysql {

namespace {

/// Between lines of the history in one attribute, which holds no line breaks.
constexpr std::string_view loss_separator = ";";

} // namespace

ClusterMemory::ClusterMemory(std::string resource)
    : resource_(std::move(resource))
{
}

std::string ClusterMemory::name(model::Stored what) const
{
    return model::attribute_name(what, resource_);
}

Result<std::optional<model::Transactions>>
ClusterMemory::read_departure(const std::string& host, Deadline deadline) const
{
    const auto text = tools_.read_permanent_attribute(name("gone"), host, deadline);
    return text ? model::parse_stored_transactions(*text) : text.error();
}

Result<> ClusterMemory::write_departure(
    const std::string& host, const model::Transactions& had, Deadline deadline) const
{
    return tools_.set_permanent_attribute(name("gone"), model::to_stored_text(had), host, deadline);
}

Result<> ClusterMemory::forget_departure(const std::string& host, Deadline deadline) const
{
    auto there = tools_.read_permanent_attribute(name("gone"), host, deadline);
    RETURN_IF_ERROR(there);
    if (!there->empty()) {
        RETURN_IF_ERROR(tools_.delete_permanent_attribute(name("gone"), host, deadline));
        log::failure(raise_epoch(resource_, model::EpochStep::amendment, deadline));
    }
    return {};
}

Result<>
ClusterMemory::write_return(const std::string& host, std::uint64_t move, Deadline deadline) const
{
    RETURN_IF_ERROR(tools_.set_permanent_attribute(name("back"), cat(move), host, deadline));
    log::failure(raise_epoch(resource_, model::EpochStep::amendment, deadline));
    return {};
}

Result<std::optional<Closing>>
ClusterMemory::read_closing(const std::string& host, Deadline deadline) const
{
    const auto text = tools_.read_node_attribute(name("closed"), host, deadline);
    RETURN_IF_ERROR(text);
    if (text->empty()) {
        return std::optional<Closing>();
    }
    auto closing = Closing::parse(*text);
    RETURN_IF_ERROR(closing);
    return std::optional(*std::move(closing));
}

Result<> ClusterMemory::write_closing(const Closing& closing, Deadline deadline) const
{
    return tools_.set_private_attribute(name("closed"), closing.to_text(), deadline);
}

Result<> ClusterMemory::forget_closing(Deadline deadline) const
{
    return tools_.set_private_attribute(name("closed"), "", deadline);
}

bool ClusterMemory::reports_failure(const std::string& host, Deadline deadline) const
{
    return tools_.read_node_attribute(name("state"), host, deadline).value_or("") ==
           to_text(model::HostState::hard_offline);
}

std::string ClusterMemory::read_move(const std::string& host, Deadline deadline) const
{
    auto text = tools_.read_node_attribute(name("move"), host, deadline);
    return text ? std::move(*text) : "";
}

Result<> ClusterMemory::write_move(const std::string& line, Deadline deadline) const
{
    return tools_.set_private_attribute(name("move"), line, deadline);
}

std::vector<std::string> ClusterMemory::read_losses(Deadline deadline) const
{
    std::vector<std::string> lines;
    const auto told = tools_.read_attribute_of_all(name("loss"), deadline);
    if (told) {
        for (const auto& [host, text] : *told) {
            for (auto& line : split(text, loss_separator)) {
                lines.push_back(std::move(line));
            }
        }
    }
    return lines;
}

Result<> ClusterMemory::write_losses(const std::vector<std::string>& lines, Deadline deadline) const
{
    return tools_.set_private_attribute(name("loss"), join(lines, loss_separator), deadline);
}

std::optional<model::MoveRequest>
ClusterMemory::read_request(const std::string& host, Deadline deadline) const
{
    const auto text = tools_.read_node_attribute(name("request"), host, deadline);
    return text ? model::parse_move_request(*text) : std::nullopt;
}

void ClusterMemory::forget_wishes(const std::string& host, Deadline deadline) const
{
    for (const auto wish : std::to_array<model::Stored>({"accept-loss", "request"})) {
        // What is left over is too old to count at the next move.
        static_cast<void>(tools_.set_private_attribute(name(wish), "", deadline, host));
    }
}

Result<bool> is_cluster_idle(Deadline deadline)
{
    const cluster::PacemakerTools tools;
    auto coordinator = tools.read_coordinator(deadline);
    RETURN_IF_ERROR(coordinator);
    return tools.is_idle(*coordinator, deadline);
}

} // namespace mmm::mysql
