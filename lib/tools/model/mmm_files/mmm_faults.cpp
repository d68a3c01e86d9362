// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What MMM took without looking.
#include "lib/base/cat.h"
#include "lib/base/ip_address.h"
#include "lib/base/text.h"
#include "lib/model/server/outside_source.h"
#include "lib/model/writer/writer_lease.h"
#include "lib/tools/model/mmm_files/mmm_config.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"

#include <algorithm>
#include <limits>

namespace mmm::model {

namespace {

/// The cluster's configuration is XML, its commands are lines of a shell.
bool is_printable(std::string_view text)
{
    return std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
}

/// Passwords stand in files of their own, in any alphabet.
bool has_control_characters(std::string_view text)
{
    return std::ranges::any_of(text, [](char c) { return (c >= 0 && c < ' ') || c == '\x7f'; });
}

/// What Pacemaker takes for the id of a resource, as far as the names of sections go.
bool is_resource_id(std::string_view name)
{
    return !name.empty() && (name.front() < '0' || name.front() > '9') && name.front() != '-';
}

/// A name goes into OpenSSL's list of names, where a comma or a colon would have a meaning.
bool is_certificate_name(const std::string& name)
{
    const auto plain = to_lower(name.substr(name.starts_with("*.") ? 2 : 0));
    return net::parse_ip_address(name) ||
           (!plain.empty() && !plain.ends_with('.') &&
            plain.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_.") ==
                std::string::npos);
}

class Faults {
public:
    explicit Faults(const MmmConfig& config)
        : config_(config)
    {
    }

    /// Syntax of each value that counts here, by the table.
    void check_values(const MmmValues& values)
    {
        for (const auto& row : mmm_directives()) {
            if (row.taken_over && row.section == values.section() && values.given(row.name)) {
                check_value(row, values);
            }
        }
    }

    void check_list(const std::vector<MmmValues>& list)
    {
        for (const auto& values : list) {
            check_values(values);
        }
    }

    /// A host's own address, or a role's, belongs to one of them only.
    void check_addresses()
    {
        for (const auto& host : config_.hosts) {
            use(host.text("ip"), host, "ip");
        }
        for (const auto& role : config_.roles) {
            for (const auto& address : role.list("ips")) {
                use(address, role, "ips");
            }
        }
    }

    void check_source()
    {
        const auto text = config_.top.text("source");
        const auto source = parse_outside_source(text);
        if (config_.top.given("source") && !source) {
            wrong_value(
                config_.top,
                "source",
                text,
                cat("is not a valid server address; ", source.error().message));
        } else if (source) {
            use(source->host, config_.top, "source");
        }
    }

    /// The name becomes an argument of pcs, and a line of corosync.conf.
    void check_cluster_name()
    {
        if (!config_.top.given("cluster_name")) {
            return;
        }
        const auto name = config_.top.text("cluster_name");
        const bool has_other_signs =
            to_lower(name).find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_") !=
            std::string::npos;
        if (name.empty() || name.front() == '-' || has_other_signs) {
            wrong_value(
                config_.top,
                "cluster_name",
                name,
                "is not a valid name; use letters, digits, '_' and '-', and do not begin with '-'");
        } else if (name.starts_with("debian")) {
            wrong_value(
                config_.top,
                "cluster_name",
                name,
                "would be taken for Debian's example cluster, which mmm_config host removes; "
                "choose another name");
        }
    }

    void check_tls_names()
    {
        for (const auto& name : config_.top.list("tls_names")) {
            if (!is_certificate_name(name)) {
                wrong_value(
                    config_.top, "tls_names", name, "is neither a DNS name nor an IP address");
            }
        }
    }

    /// A mode that is neither of the two is told once, by mmm_refusals().
    void check_peers()
    {
        for (const auto& host : config_.hosts) {
            const auto* peer = config_.host(host.text("peer"));
            if (peer == nullptr) {
                continue;
            }
            if (peer == &host) {
                wrong(host, "peer", "the host is its own peer");
            } else if (host.text("mode") == "master" && peer->text("mode") == "slave") {
                wrong(host, "peer", cat("host \"", peer->name(), "\" is not a master"));
            } else if (
                host.text("mode") == "master" && config_.host(peer->text("peer")) != nullptr &&
                peer->text("peer") != host.name()) {
                wrong(
                    host,
                    "peer",
                    cat("the peer of host \"",
                        peer->name(),
                        "\" is \"",
                        shown(peer->text("peer")),
                        "\"; two masters must name each other as peer"));
            }
        }
    }

    /// Lines that are right by themselves.
    void check_contradictions()
    {
        const auto& top = config_.top;
        if (top.given("tls_cert") != top.given("tls_key")) {
            wrong(
                top,
                top.given("tls_key") ? "tls_key" : "tls_cert",
                "give both tls_cert and tls_key, or neither");
        }
        for (const auto& name : top.list("bystanders")) {
            if (const auto* host = config_.host(name);
                host != nullptr && host->text("mode") == "master") {
                wrong_value(top, "bystanders", name, "is a master; name slaves only");
            }
        }
        if (top.given("lease") && top.given("max_silence") &&
            lease_against_token(
                std::chrono::seconds(top.number("lease")), timing_of(config_).token)) {
            wrong(
                top,
                "lease",
                cat("it is too short for max_silence, which needs ",
                    timing_of(config_).lease.count(),
                    " seconds; remove this line"));
        }
    }

    void check_roles()
    {
        for (const auto& role : config_.roles) {
            if (!is_resource_id(role.name())) {
                lines_.push_back(
                    cat("role \"",
                        role.name(),
                        "\": Pacemaker's names begin with a letter or \"_\"; rename it",
                        role.begin().to_text()));
            }
            if (role.given("hosts") && role.list("hosts").empty()) {
                wrong(role, "hosts", "it names no host");
            }
            if (role.given("ips") && role.list("ips").empty()) {
                wrong(role, "ips", "it names no address");
            }
            tell_twice(role);
        }
        check_writer();
    }

    std::vector<std::string> take() && { return std::move(lines_); }

private:
    static std::string name_of(const MmmValues& values, std::string_view directive)
    {
        return mmm_entry_name(values.section(), values.name(), directive);
    }

    void wrong(const MmmValues& values, std::string_view directive, std::string_view why)
    {
        lines_.push_back(
            cat("Config entry '",
                name_of(values, directive),
                "': ",
                why,
                values.place(directive).to_text()));
    }

    void wrong_value(
        const MmmValues& values,
        std::string_view directive,
        std::string_view value,
        std::string_view why)
    {
        wrong(values, directive, cat("'", shown(value), "' ", why));
    }

    void check_value(const MmmDirective& row, const MmmValues& values)
    {
        const auto value = values.text(row.name);
        if (is_mmm_secret(row.name)) {
            if (has_control_characters(value)) {
                wrong(values, row.name, "the password has control characters");
            }
            return;
        }
        if (row.type == MmmType::choice || row.type == MmmType::boolean) {
            return; // mmm_refusals() names the values that are allowed
        }
        if (!is_printable(row.is_list() ? join(values.list(row.name), ",") : value)) {
            wrong(values, row.name, "the value has characters other than printable ASCII");
            return;
        }
        if (row.type == MmmType::number) {
            // What parameters of agents take.
            constexpr auto highest = std::numeric_limits<std::int32_t>::max();
            const auto number = parse_number<std::int64_t>(value);
            if (!number || *number < 0 || *number > highest) {
                wrong_value(values, row.name, value, cat("is not a number from 0 to ", highest));
            }
        } else if (row.type == MmmType::port) {
            const auto number = parse_number<int>(value);
            if (!number || *number < 1 || *number > 65535) {
                wrong_value(values, row.name, value, "is not a port (1 to 65535)");
            }
        } else if (row.type == MmmType::address || row.type == MmmType::addresses) {
            const std::vector<std::string> one{value};
            for (const auto& item : row.is_list() ? values.list(row.name) : one) {
                if (!net::parse_ip_address(item)) {
                    wrong_value(values, row.name, item, "is not an IP address");
                }
            }
        }
    }

    void use(const std::string& text, const MmmValues& values, std::string_view directive)
    {
        const auto address = net::parse_ip_address(text);
        if (!address) {
            return;
        }
        const auto [found, is_new] =
            used_.try_emplace(net::to_text(*address), name_of(values, directive));
        if (!is_new) {
            wrong_value(values, directive, text, cat("is also in '", found->second, "'"));
        }
    }

    void tell_twice(const MmmValues& role)
    {
        auto names = role.list("hosts");
        std::ranges::sort(names);
        const auto twice = std::ranges::adjacent_find(names);
        if (twice != names.end()) {
            wrong(role, "hosts", cat("host \"", shown(*twice), "\" is named twice"));
        }
    }

    void check_writer()
    {
        const auto* writer = config_.role(config_.top.text("active_master_role"));
        if (writer == nullptr) {
            return;
        }
        if (writer->text("mode") == "balanced") {
            wrong(*writer, "mode", "the role of the writer must be exclusive");
        }
        for (const auto& name : writer->list("hosts")) {
            const auto* host = config_.host(name);
            if (host != nullptr && host->text("mode") == "slave") {
                wrong(
                    *writer,
                    "hosts",
                    cat("host \"", name, "\" is a slave and can never be the writer"));
            }
        }
    }

    const MmmConfig& config_;
    std::vector<std::string> lines_;
    std::map<std::string, std::string, std::less<>> used_; ///< address -> entry
};

} // namespace

std::vector<std::string> mmm_faults(const MmmConfig& config)
{
    Faults faults(config);
    faults.check_values(config.top);
    faults.check_values(config.monitor);
    faults.check_list(config.hosts);
    faults.check_list(config.roles);
    faults.check_list(config.checks);
    faults.check_addresses();
    faults.check_source();
    faults.check_cluster_name();
    faults.check_tls_names();
    faults.check_peers();
    faults.check_roles();
    faults.check_contradictions();
    auto lines = std::move(faults).take();
    for (auto& line : vote_and_fencing_faults(config)) {
        lines.push_back(std::move(line));
    }
    return lines;
}

} // namespace mmm::model
