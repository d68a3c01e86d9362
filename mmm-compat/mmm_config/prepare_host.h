// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Makes the host on which it runs ready for the cluster of a description.
#pragma once

#include "lib/tools/setup/inherited_settings.h"
#include "lib/tools/setup/this_host.h"
#include "mmm-compat/mmm_config/apply.h"
#include "mmm-compat/mmm_config/preflight_look.h"

namespace mmm::config_tool {

/// Shows what it would do, asks unless `yes`, does it, and runs the preflight. Doing it again finds
/// nothing to do. `dry_run` ends after the first.
struct HostWish {
    bool yes = false;
    bool dry_run = false;
    bool keeps_nodes = false; ///< as in MakeCluster
};

Outcome prepare_host(
    const Wanted& wanted,
    const HostWish& wish,
    ThisHost& host,
    Preflight& preflight,
    const Confirm& confirm);

/// What "host" finds and would do. Changes nothing, and starts no server.
struct HostPreview {
    bool is_stopped = false; ///< its server does not run, so nothing else is known
    bool is_member = false;  ///< the cluster has the database already
    std::string survey = {}; ///< the server's answers to survey_questions()
    std::string text = {};   ///< the steps, for the operator
    std::string refusal = {};
    bool has_steps = false;
    ServerLogin root = {};
    std::string summary = {}; ///< the steps that an operator must know of
    bool restarts = false;
    WritersOptions options = {}; ///< for a new host, if this one is the writer
};

HostPreview preview_host(const Wanted& wanted, ThisHost& host);

} // namespace mmm::config_tool
