// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/host/reported_settings.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/text.h"
#include "lib/base/text_fields.h"
#include "lib/model/server/restart_changes.h"
#include "lib/model/server/variable_table.h"

namespace mmm::model {

std::string ReportedSettings::to_text() const
{
    auto text =
        cat("series=",
            encode_field(series),
            ";recent=",
            join(recent, ","),
            ";in_force=",
            join(in_force, ","),
            ";description=",
            description,
            ";applied=",
            applied);
    for (const auto& [name, value] : variables) {
        text += cat(";@", name, "=", encode_field(value));
    }
    return text;
}

ReportedSettings ReportedSettings::parse(std::string_view text)
{
    const auto fields = fields_in(text);
    ReportedSettings settings{
        .series = decode_field(field(fields, "series")),
        .recent = split(field(fields, "recent"), ","),
        .in_force = split(field(fields, "in_force"), ","),
        .description = field(fields, "description"),
        .applied = parse_number<std::int64_t>(field(fields, "applied")).value_or(0)};
    for (const auto& [name, value] : fields) {
        if (name.starts_with('@')) {
            settings.variables[std::string(name.substr(1))] = decode_field(value);
        }
    }
    return settings;
}

ServerOptions
settings_to_report(const ServerOptions& variables, const std::vector<std::string>& apart)
{
    ServerOptions reported;
    for (const auto& name : compared_variables()) {
        const auto found = variables.find(name);
        const auto option = option_of_variable(name);
        // cluster.conf has a line for skip_name_resolve, and a server in use gets it at a restart.
        if (found != variables.end() && !contains(apart, option) && name != "skip_name_resolve") {
            const bool is_statement = name == "init_connect" && !found->second.empty();
            reported[option] =
                is_statement ? cat("statement ", digest_of(found->second)) : found->second;
        }
    }
    return reported;
}

std::string digest_of_description(std::string_view text)
{
    std::string lines;
    for (const auto& line : split(text, "\r\n")) {
        const auto words = split(line);
        if (!words.empty() && !words.front().starts_with('#') && words.front() != "this") {
            lines += cat(join(words, " "), "\n");
        }
    }
    return lines.empty() ? "" : digest_of(lines);
}

} // namespace mmm::model
