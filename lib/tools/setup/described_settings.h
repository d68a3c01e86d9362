// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The servers' settings in cluster.conf: whether a server takes them, and how it gets them at once.
#pragma once

#include "lib/tools/setup/host_plan.h"
#include "lib/tools/setup/this_host.h"

#include <optional>
#include <string>
#include <vector>

namespace mmm::config_tool {

/// For SiteSettings::described. Pure.
std::vector<std::string> described_lines(const model::MmmConfig& config, const std::string& host);

/// The options that cluster.conf gives to single hosts, so that they may differ. Pure.
std::vector<std::string> options_set_apart(const model::MmmConfig& config);

/// Validates the new settings with the server's program and the running server, and changes
/// nothing. Errors: refused, with the file, the line and the cause.
Result<> try_described_settings(
    const model::MmmConfig& config,
    const HostSituation& situation,
    ThisHost& host,
    const ServerLogin& root);

/// Returns those of variables_to_set() that only a restart can change. Changes nothing.
std::vector<std::string> ask_static_variables(
    const model::MmmConfig& config,
    const HostSituation& situation,
    ThisHost& host,
    const ServerLogin& root);

/// Has the server's program say which values the option files give it. Empty if that fails.
model::ServerOptions ask_meaning_of_options(
    const model::OptionList& options, const model::MmmValues& described, ThisHost& host);

/// The same for the host's sections <server> alone.
model::ServerOptions
ask_meaning_of_described(const model::MmmConfig& config, const std::string& name, ThisHost& host);

/// For the new settings, and for those that SET GLOBAL has changed since. Pure.
std::vector<SetVariable>
variables_to_set(const model::MmmConfig& config, const HostSituation& situation);

/// Of the settings that a later option file overrides. Pure.
std::vector<std::string>
warnings_of_described(const model::MmmConfig& config, const HostSituation& situation);

/// A line of the plan for each new setting that only a restart applies, since it has no variable.
std::string
settings_without_variable(const model::MmmConfig& config, const HostSituation& situation);

/// A setting may be the reason why the server does not start, so the sections <server> are written
/// without it. Empty if the option file has them already.
std::optional<WriteSettings> settings_for_stopped_server(
    const model::MmmConfig& config, const std::string& name, ThisHost& host);

} // namespace mmm::config_tool
