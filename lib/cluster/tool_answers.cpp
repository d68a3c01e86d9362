// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/cluster/tool_answers.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/text.h"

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

void add_node(std::vector<std::string>& options, std::string_view node)
{
    if (!node.empty()) {
        options.push_back(cat("--node=", node));
    }
}

} // namespace mmm::cluster
