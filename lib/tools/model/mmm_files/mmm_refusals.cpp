// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What MMM's programs refused.
#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/tools/model/mmm_files/mmm_config.h"

#include <algorithm>

namespace mmm::model {

namespace {

using Lines = std::vector<std::string>;

std::string quoted_names(std::vector<std::string> names)
{
    std::ranges::sort(names);
    for (auto& name : names) {
        name = shown(name);
    }
    return names.empty() ? "" : cat("'", join(names, "', '"), "'");
}

std::vector<std::string> names_of(const std::vector<MmmValues>& list)
{
    std::vector<std::string> names;
    for (const auto& values : list) {
        names.push_back(values.name());
    }
    return names;
}

class Validator {
public:
    Validator(const MmmConfig& config, MmmPrograms programs, const std::string& file)
        : config_(config)
        , programs_(programs)
        , file_(file)
    {
    }

    void check_section(const MmmValues& values)
    {
        for (const auto& row : mmm_directives()) {
            if (row.section == values.section()) {
                check_directive(row, values);
            }
        }
    }

    /// At least one, for the programs that cannot do without.
    void check_named(std::string_view word, const std::vector<MmmValues>& list, MmmPrograms needed)
    {
        if (list.empty() && (programs_ & needed) != 0) {
            missing(word, {});
        }
        for (const auto& values : list) {
            check_section(values);
        }
    }

    /// Only MMM needs peers, and its masters come in pairs. Our own description may have any
    /// number.
    void check_peers()
    {
        if (is_description(file_)) {
            return;
        }
        for (const auto& host : config_.hosts) {
            if (host.text("mode") == "master" && !host.given("peer")) {
                found_.errors.push_back(
                    cat("Config entry 'host->",
                        host.name(),
                        "->peer' is required because of 'mode master', but missing",
                        host.begin().to_text()));
            }
        }
    }

    void check_prefer()
    {
        for (const auto& role : config_.roles) {
            const auto hosts = role.list("hosts");
            const auto prefer = role.text("prefer");
            if (role.given("prefer") && role.text("mode") == "exclusive" &&
                config_.host(prefer) != nullptr && !std::ranges::contains(hosts, prefer)) {
                invalid(
                    found_.errors,
                    mmm_entry_name(MmmSection::role, role.name(), "prefer"),
                    prefer,
                    hosts,
                    role.place("prefer"));
            }
        }
    }

    void check_socket()
    {
        check_section(config_.socket);
        for (const auto* name : {"cert_file", "key_file", "ca_file"}) {
            if (config_.socket.text("type") == "ssl" && !config_.socket.given(name)) {
                missing(mmm_entry_name(MmmSection::socket, "", name), config_.socket.begin());
            }
        }
    }

    void check_incremental()
    {
        for (const auto& method : config_.copy_methods) {
            if ((programs_ & mmm_tools) != 0 && method.flag("incremental") &&
                !method.given("incremental_command")) {
                missing(
                    mmm_entry_name(MmmSection::copy_method, method.name(), "incremental_command"),
                    method.begin());
            }
        }
    }

    MmmFindings take() && { return std::move(found_); }

private:
    void missing(std::string_view entry, const MmmPlace& section)
    {
        auto place = section.to_text();
        if (place.empty() && !file_.empty()) {
            place = cat(" (in '", file_, "' and what it includes)");
        }
        found_.errors.push_back(cat("Required config entry '", entry, "' is missing", place));
    }

    static void invalid(
        Lines& into,
        std::string_view entry,
        std::string_view value,
        const Lines& allowed,
        const MmmPlace& place)
    {
        into.push_back(
            cat("Config entry '",
                entry,
                "' has invalid value '",
                shown(value),
                "' allowed values are: ",
                quoted_names(allowed),
                place.to_text()));
    }

    void check_directive(const MmmDirective& row, const MmmValues& values)
    {
        if (!values.given(row.name)) {
            if ((row.required_by & programs_) != 0) {
                missing(mmm_entry_name(row.section, values.name(), row.name), values.begin());
            }
        } else if (row.type == MmmType::choice) {
            check_value(row, values, values.text(row.name), split(row.choices));
        } else if (row.type == MmmType::boolean) {
            check_boolean(row, values);
        } else if (row.refers_to != MmmSection::top) {
            const auto allowed = referred(row.refers_to);
            for (const auto& item :
                 row.is_list() ? values.list(row.name) : Lines{values.text(row.name)}) {
                check_value(row, values, item, allowed);
            }
        }
    }

    /// The sample file of the agents names a host that only its own author has.
    void check_value(
        const MmmDirective& row,
        const MmmValues& values,
        const std::string& value,
        const Lines& allowed)
    {
        if (!std::ranges::contains(allowed, value)) {
            invalid(
                row.name == "this" ? found_.warnings : found_.errors,
                mmm_entry_name(row.section, values.name(), row.name),
                value,
                allowed,
                values.place(row.name));
        }
    }

    /// MMM has no "y" and "n".
    void check_boolean(const MmmDirective& row, const MmmValues& values)
    {
        static const Lines words{"0", "1", "false", "no", "off", "on", "true", "yes"};
        const auto value = values.text(row.name);
        if (!std::ranges::contains(words, to_lower(value))) {
            invalid(
                found_.errors,
                mmm_entry_name(row.section, values.name(), row.name),
                value,
                words,
                values.place(row.name));
        }
    }

    [[nodiscard]] Lines referred(MmmSection section) const
    {
        if (section == MmmSection::host) {
            return names_of(config_.hosts);
        }
        return names_of(section == MmmSection::role ? config_.roles : config_.copy_methods);
    }

    const MmmConfig& config_;
    MmmPrograms programs_;
    const std::string& file_;
    MmmFindings found_;
};

/// Checks that MMM does not have; "default" is none of them, but allowed as a section.
void refuse_unknown_checks(const MmmAssignments& assignments, Lines& lines)
{
    const Lines allowed{"default", "mysql", "ping", "rep_backlog", "rep_threads"};
    Lines told;
    for (const auto& line : assignments) {
        if (line.section != MmmSection::check ||
            std::ranges::contains(allowed, line.section_name) ||
            std::ranges::contains(told, line.section_name)) {
            continue;
        }
        told.push_back(line.section_name);
        lines.push_back(
            cat("Invalid check '",
                line.section_name,
                "' in configuration allowed values are: ",
                quoted_names({"mysql", "ping", "rep_backlog", "rep_threads"}),
                MmmPlace{line.file, line.line}.to_text()));
    }
}

} // namespace

MmmFindings mmm_refusals(
    const MmmAssignments& assignments,
    const MmmConfig& config,
    MmmPrograms programs,
    const std::string& file)
{
    constexpr MmmPrograms all = mmm_agent | mmm_monitor | mmm_control | mmm_tools | mmm_description;
    Validator validator(config, programs, file);
    validator.check_section(config.top);
    validator.check_section(config.monitor);
    validator.check_named("host", config.hosts, all);
    validator.check_peers();
    validator.check_named("role", config.roles, mmm_agent | mmm_monitor);
    validator.check_prefer();
    validator.check_named("check", config.checks, 0);
    validator.check_socket();
    validator.check_named("copy_method", config.copy_methods, mmm_tools);
    validator.check_incremental();
    auto found = std::move(validator).take();
    refuse_unknown_checks(assignments, found.errors);
    for (const auto& server : config.servers) {
        if (server.name() != "default" && config.host(server.name()) == nullptr) {
            found.errors.push_back(
                cat("<server ", server.name(), "> names no host", server.begin().to_text()));
        }
    }
    return found;
}

} // namespace mmm::model
