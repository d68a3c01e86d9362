// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "snmp/metrics/metrics_command_line.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/command/command_frame.h"

#include <string_view>

namespace mmm::monitoring {

namespace {

using Kind = MetricsCommand::Kind;

/// No password is asked for, so a bare port does not mean all addresses.
Result<> set_listen(MetricsCommand& command, std::string_view value)
{
    const auto endpoint = http::parse_endpoint(value);
    if (!endpoint || !endpoint->address) {
        return command::wrong_usage(formatted(
            "--listen=\"{}\" must be an IP address with a port, such as 127.0.0.1:9867 or "
            "192.168.0.65:9867",
            value));
    }
    command.kind = Kind::listen;
    command.endpoint = *endpoint;
    return {};
}

} // namespace

Result<MetricsCommand>
parse_metrics_command(const std::vector<std::string>& arguments, const std::string& version)
{
    MetricsCommand parsed;
    std::string endpoint;
    auto max_age = cat(parsed.max_age.count());
    bool wants_table = false;
    command::Program program{
        {"mmm_metrics", "Prints the metrics of the cluster for Prometheus; see mmm_metrics(8)."},
        version};
    program.repetition = command::Repetition::last_counts;
    program.add("--resource", &parsed.resource, "the database's resource, if there are several");
    const auto& output =
        program.add("--output", &parsed.file, "replace this file with the metrics");
    const auto& listen = program.add(
        "--listen", &endpoint, "serve the status page and /metrics at this ADDRESS:PORT");
    program.add("--max-age", &max_age, "seconds for which the cluster's state is cached");
    const auto& table =
        program.add("--table", &wants_table, "print what each metric means, in Markdown");
    program.chosen = [&]() -> Result<> {
        const auto age = command::parse_seconds("--max-age", max_age, 0);
        RETURN_IF_ERROR(age);
        parsed.max_age = *age;
        // Of these three the last one counts: a unit's --output can be overridden.
        for (const auto* option : program.typed_options) {
            if (option == &listen) {
                RETURN_IF_ERROR(set_listen(parsed, endpoint));
            } else if (option == &output || option == &table) {
                parsed.kind = option == &output ? Kind::write_file : Kind::table;
            }
        }
        return {};
    };
    return command::parse_into(parsed, program, arguments);
}

} // namespace mmm::monitoring
