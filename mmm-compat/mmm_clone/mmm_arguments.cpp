// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_clone/mmm_arguments.h"

#include "lib/base/cat.h"

#include <algorithm>
#include <array>
#include <map>
#include <string_view>

namespace mmm::clone {

namespace {

constexpr std::array<std::string_view, 5> with_value{
    "--host", "--clone-mode", "--copy-method", "--dest-dir", "--config"};
constexpr std::array<std::string_view, 3> clone_modes{
    "master-master", "master-slave", "slave-slave"};

using Options = std::map<std::string, std::string, std::less<>>;

/// MMM took "--host=db1" and "--host db1".
Result<Options> read_options(const std::vector<std::string>& arguments)
{
    Options options;
    for (std::size_t i = 0; i < arguments.size(); ++i) {
        const auto equals = arguments[i].find('=');
        auto name = arguments[i].substr(0, equals);
        if (name == "--dry-run") {
            options[name] = "";
            continue;
        }
        if (!std::ranges::contains(with_value, name)) {
            return Error{
                Errc::bad_parameter,
                cat("\"",
                    arguments[i],
                    "\" cannot be combined with MMM's options (--host, --clone-mode, "
                    "--copy-method, --dest-dir, --config); see mmm_clone --help")};
        }
        const bool follows = equals == std::string::npos;
        if (follows && i + 1 == arguments.size()) {
            return Error{Errc::bad_parameter, cat(name, " needs a value")};
        }
        options[name] = follows ? arguments[++i] : arguments[i].substr(equals + 1);
    }
    return options;
}

bool is_mmm(const std::vector<std::string>& arguments)
{
    return std::ranges::any_of(arguments, [](const std::string& argument) {
        return argument.starts_with("--host") || argument.starts_with("--clone-mode");
    });
}

} // namespace

Result<std::optional<TranslatedArguments>>
translate_mmm_arguments(const std::vector<std::string>& arguments, const std::string& this_host)
{
    if (!is_mmm(arguments)) {
        return std::optional<TranslatedArguments>();
    }
    const auto options = read_options(arguments);
    RETURN_IF_ERROR(options);
    const auto value = [&](std::string_view name) {
        const auto found = options->find(name);
        return found == options->end() ? std::string() : found->second;
    };
    const auto mode = value("--clone-mode");
    if (value("--host").empty()) {
        return Error{Errc::bad_parameter, "--host is missing: the host to copy the data from"};
    }
    if (!mode.empty() && !std::ranges::contains(clone_modes, mode)) {
        return Error{
            Errc::bad_parameter,
            cat("unknown clone mode \"", mode, "\"; MMM's are ", join(clone_modes, ", "))};
    }
    TranslatedArguments translated{{this_host, "--from", value("--host")}, {}};
    if (options->contains("--dry-run")) {
        translated.arguments.emplace_back("--dry-run");
    }
    if (!mode.empty()) {
        translated.notes.push_back(
            cat("--clone-mode ",
                mode,
                " is ignored: the cluster knows which hosts are masters, and sets up replication "
                "itself"));
    }
    if (options->contains("--copy-method")) {
        translated.notes.emplace_back(
            "--copy-method is ignored: mmm_clone chooses the method "
            "itself, and needs neither LVM nor ssh");
    }
    if (options->contains("--dest-dir")) {
        translated.notes.emplace_back(
            "--dest-dir is ignored: the data goes into this host's data directory");
    }
    if (options->contains("--config")) {
        translated.notes.emplace_back("--config is ignored: the cluster's configuration is used");
    }
    return std::optional(std::move(translated));
}

} // namespace mmm::clone
