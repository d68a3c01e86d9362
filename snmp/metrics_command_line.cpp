// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "snmp/metrics_command_line.h"

#include "lib/base/option_words.h"

#include <string_view>

namespace mmm::monitoring {

namespace {

using Kind = MetricsCommand::Kind;

/// Nobody is asked who they are there, so only this host may connect.
Result<> set_listen(MetricsCommand& command, std::string_view value)
{
    const auto endpoint = http::parse_endpoint(value);
    if (!endpoint || !endpoint->address || !net::is_loopback(*endpoint->address)) {
        return wrong_usage(
            cat("--listen=\"", value, "\" is no address of the loopback interface with a port"));
    }
    command.kind = Kind::listen;
    command.endpoint = *endpoint;
    return {};
}

Result<> set_option(MetricsCommand& command, std::string_view name, const std::string& value)
{
    if (name == "--resource") {
        command.resource = value;
        return {};
    }
    if (name == "--output") {
        command.kind = Kind::write_file;
        command.file = value;
        return {};
    }
    if (name == "--listen") {
        return set_listen(command, value);
    }
    if (name == "--max-age") {
        const auto age = parse_seconds(name, value, 0);
        if (!age) {
            return Error(age.error());
        }
        command.max_age = *age;
        return {};
    }
    return unknown_option(name);
}

} // namespace

Result<MetricsCommand> parse_metrics_command(const std::vector<std::string>& arguments)
{
    MetricsCommand command;
    const auto options = split_options(arguments, {"--help", "-h", "--version", "--table"});
    if (!options) {
        return Error(options.error());
    }
    for (const auto& [name, value] : *options) {
        if (name == "--help" || name == "-h") {
            command.kind = Kind::help;
        } else if (name == "--version") {
            command.kind = Kind::version;
        } else if (name == "--table") {
            command.kind = Kind::table;
        } else if (auto set = set_option(command, name, value); !set) {
            return std::move(set).error();
        }
    }
    return command;
}

} // namespace mmm::monitoring
