// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The command lines of mmm_clone, mmm_backup and mmm_restore.
#pragma once

#include "lib/base/cat.h"
#include "lib/base/result.h"

#include <CLI/CLI.hpp>

#include <string>
#include <vector>

namespace mmm::copies {

/// Reads the arguments into what the options were bound to. Gives a text if only that is to be
/// printed: the help, or the version. Errors: bad_parameter, in one line.
inline Result<std::string> parse_options(CLI::App& app, const std::vector<std::string>& arguments)
{
    try {
        std::vector<std::string> reversed(arguments.rbegin(), arguments.rend());
        app.parse(std::move(reversed));
    } catch (const CLI::CallForHelp&) {
        return app.help();
    } catch (const CLI::CallForVersion& asked) {
        return cat(asked.what(), "\n");
    } catch (const CLI::ParseError& wrong) {
        return Error{Errc::bad_parameter, cat(wrong.what(), "; see ", app.get_name(), " --help")};
    }
    return std::string();
}

} // namespace mmm::copies
