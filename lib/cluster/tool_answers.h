// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the parts of PacemakerTools share: the tools' exit codes, lines and options. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/base/subprocess.h"
#include "lib/cluster/broker_message.h"
#include "lib/model/host/node_history.h"

#include <string>
#include <string_view>
#include <vector>

namespace mmm::cluster {

/// CRM_EX_NOSUCH, of crm_attribute for an attribute that is not set.
constexpr int no_such_object = 105;

/// `purpose` continues "could not".
Error tool_error(std::string_view purpose, std::string_view tool, const ProgramOutput& output);

/// The text of NAME="TEXT" in a line of attrd_updater; empty when it is not there.
std::string quoted_value(std::string_view line, std::string_view name);

/// The value, which ends a line of attrd_updater. Pacemaker 3 writes a quote in it as \", older
/// ones as it is.
std::string quoted_value(std::string_view line);

/// Empty when the broker's answer has no value for that node.
std::string value_of(const BrokerAnswer& values, std::string_view node);

/// Returns the XPath of the node's element in the status section. Errors: bad_parameter for a name
/// that XPath cannot quote.
Result<std::string> node_state_xpath(std::string_view node);

/// Parses a node_state element and the lrm_rsc_op elements of last actions, one element per line.
model::NodeHistory parse_node_history(std::string_view elements);

/// Does nothing for an empty name, which means this node.
void add_node(std::vector<std::string>& options, std::string_view node);

} // namespace mmm::cluster
