// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/brought_files.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"
#include "lib/tools/setup/host_plan.h"

#include <algorithm>

namespace mmm::config_tool {

std::string FileDigests::of(const std::string& name) const
{
    return by_name.contains(name) ? by_name.at(name) : "";
}

std::string FileDigests::to_text() const
{
    auto text = cat("number=", number, "\n");
    for (const auto& [name, digest] : by_name) {
        text += cat("./", encode_field(name), "=", digest, "\n");
    }
    return text;
}

FileDigests FileDigests::parse(std::string_view text)
{
    FileDigests digests;
    for (const auto& line : split(text, "\n")) {
        const auto words = split(line, "=");
        if (words.size() == 2 && words[0] == "number") {
            digests.number = parse_number<std::int64_t>(words[1]).value_or(0);
        } else if (words.size() == 2 && words[0].starts_with("./")) {
            digests.by_name[decode_field(words[0].substr(2))] = words[1];
        }
    }
    return digests;
}

std::vector<std::string> extras_in_use(ThisHost& host)
{
    std::vector<std::string> extras;
    for (const auto& unit : split(units_of_a_host)) {
        const auto file = cat("/etc/systemd/system/", unit, unit.contains('.') ? "" : ".service");
        if (host.exists(file) && !host.read(file)) {
            extras.push_back(cat("masked ", unit));
        } else if (host.run({"systemctl", "is-enabled", "--quiet", unit})) {
            extras.push_back(unit);
        }
    }
    if (host.exists(schedule_of_backups)) {
        extras.emplace_back(schedule_of_backups);
    }
    return extras;
}

HostFiles look_at_files(const model::MmmConfig& config, ThisHost& host)
{
    const std::vector<std::string> own{
        passwords_path(config),
        config.top.given("monitoring_password") ? monitor_path : "",
        config.top.text("tls_cert"),
        config.top.text("tls_key")};
    HostFiles files{
        {}, FileDigests::parse(host.read(model::stored_path("description")).value_or(""))};
    // Editors and packages leave files of these kinds behind.
    const auto listed = host.run(split(
        cat("find ",
            shared_directory,
            " -type f ! -name *.old ! -name *.new ! -name *.pem ! -name *~ ! -name .* ! -name "
            "*.dpkg-* ! -name "
            "*.rpm* -exec sha256sum --zero {} +")));
    files.present = parse_checksums(listed.value_or(""));
    std::erase_if(files.present.by_name, [&](const auto& file) {
        return contains(own, cat(shared_directory, "/", file.first));
    });
    return files;
}

FileDigests parse_checksums(std::string_view listing)
{
    FileDigests digests;
    const auto prefix = cat("  ", shared_directory, "/");
    for (const auto& line : split(listing, {"\0", 1})) {
        if (const auto at = line.find(prefix); at != std::string::npos) {
            digests.by_name[line.substr(at + prefix.size())] = line.substr(0, at);
        }
    }
    return digests;
}

std::vector<std::string> files_to_delete(const FileDigests& own, const FileDigests& removed)
{
    constexpr std::string_view old = ".old";
    std::vector<std::string> names;
    for (const auto& [name, digest] : removed.by_name) {
        const bool has_passwords = std::ranges::any_of(
            split(files_with_passwords), [&](const auto& file) { return name.contains(file); });
        const auto original = name.substr(0, name.size() - (name.ends_with(old) ? old.size() : 0));
        const bool is_shared =
            own.by_name.contains(original) && own.of(original) == removed.of(original);
        if (has_passwords || is_shared) {
            names.push_back(name);
        }
    }
    return names;
}

FilePlan plan_files(const FileDigests& own, const HostFiles& other)
{
    FilePlan plan;
    for (const auto& [name, digest] : own.by_name) {
        const auto theirs = other.present.of(name);
        // A file that somebody has removed there stays away.
        const bool is_untouched = theirs == other.brought.of(name) || name == "cluster.conf";
        if (theirs != digest) {
            (is_untouched ? plan.to_bring : plan.different).push_back(name);
        }
    }
    return plan;
}

} // namespace mmm::config_tool
