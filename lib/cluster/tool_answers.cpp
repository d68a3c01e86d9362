// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/cluster/tool_answers.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/text.h"

#include <algorithm>
#include <cstdint>

namespace mmm::cluster {

namespace {

/// Exit codes of Pacemaker's tools (crm_exit_t), the same in 2.0 to 3.0.
Errc error_code(int exit_status)
{
    switch (exit_status) {
    case 3:  // unimplemented
    case 64: // usage
        return Errc::unsupported;
    case 4:  // insufficient privileges, as an agent reports it
    case 77: // insufficient privileges
        return Errc::no_permission;
    case 5: // not installed
        return Errc::missing_software;
    case 69:  // a daemon is not available
    case 102: // not connected
        return Errc::unreachable;
    case 106: // quorum required
    case 107: // not safe
        return Errc::refused;
    case 108: // exists
        return Errc::conflict;
    case 124:
        return Errc::timeout;
    default:
        return Errc::tool_failed;
    }
}

/// One line of what the tool said: the first one, because later ones only repeat the exit code.
std::string reason(const ProgramOutput& output)
{
    const auto lines = split(output.standard_error, "\n");
    return lines.empty() ? cat("exit code ", output.exit_status) : std::string(trim(lines.front()));
}

model::NodeHistory::LastAction last_action_in(std::string_view element)
{
    using LastAction = model::NodeHistory::LastAction;
    const auto operation = quoted_value(element, " operation");
    const auto code = quoted_value(element, " rc-code");
    const bool has_run = quoted_value(element, " op-status") == "0";
    const bool has_succeeded = has_run && (code == "0" || code == "190"); // 190: degraded
    const bool found_no_server = has_run && operation == "monitor" && code == "7";
    if (operation == "start") {
        return LastAction::started; // whatever its result: a start opens no server
    }
    return found_no_server || (has_succeeded && operation != "promote") ? LastAction::closed
                                                                        : LastAction::other;
}

} // namespace

Error tool_error(std::string_view purpose, std::string_view tool, const ProgramOutput& output)
{
    const Errc code = error_code(output.exit_status);
    if (code == Errc::unreachable) {
        return Error{
            code,
            cat("could not ",
                purpose,
                ": Pacemaker does not answer on this node (",
                tool,
                " exit code ",
                output.exit_status,
                ")")};
    }
    return Error{code, cat("could not ", purpose, ": ", tool, ": ", reason(output))};
}

std::string quoted_value(std::string_view line, std::string_view name)
{
    const auto label = cat(name, "=\"");
    const auto begin = line.find(label);
    if (begin == std::string_view::npos) {
        return {};
    }
    const auto value = line.substr(begin + label.size());
    return std::string(value.substr(0, value.find('"')));
}

std::string quoted_value(std::string_view line)
{
    constexpr std::string_view label = "value=\"";
    const auto begin = line.find(label);
    const auto end = line.rfind('"');
    if (begin == std::string_view::npos || end < begin + label.size()) {
        return {};
    }
    std::string value(line.substr(begin + label.size(), end - begin - label.size()));
    for (auto at = value.find("\\\""); at != std::string::npos; at = value.find("\\\"", at + 1)) {
        value.erase(at, 1);
    }
    return decode_from_pacemaker(value);
}

std::string value_of(const BrokerAnswer& values, std::string_view node)
{
    const auto found = values.find(node);
    return found == values.end() ? "" : found->second;
}

Result<std::string> node_state_xpath(std::string_view node)
{
    if (node.contains('\'')) {
        return Error{
            Errc::bad_parameter,
            cat("the name of the node \"",
                node,
                "\" contains a single quote, which mmm-ha does not support; rename the node")};
    }
    return cat("/cib/status/node_state[@uname='", node, "']");
}

model::NodeHistory parse_node_history(std::string_view elements)
{
    using Presence = model::NodeHistory::Presence;
    model::NodeHistory history;
    for (const auto& element : split(elements, "\n")) {
        if (element.contains("<lrm_rsc_op ")) {
            // A clone can have several instances on record. The least safe one counts.
            history.last_action = std::max(history.last_action, last_action_in(element));
        } else if (element.contains("<node_state ")) {
            // From Pacemaker 2.1.7 on, crmd is the time at which the node came online, or 0.
            const auto controller = quoted_value(element, " crmd");
            const bool is_online =
                controller == "online" || parse_number<std::int64_t>(controller) > 0;
            const bool is_down = quoted_value(element, " join") == "down" &&
                                 quoted_value(element, " expected") == "down";
            history.presence =
                is_down ? Presence::down : (is_online ? Presence::online : Presence::lost);
        }
    }
    return history;
}

void add_node(std::vector<std::string>& options, std::string_view node)
{
    if (!node.empty()) {
        options.push_back(cat("--node=", node));
    }
}

} // namespace mmm::cluster
