// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/read_options.h"

#include "lib/base/cat.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"

namespace mmm::mysql {

Result<model::OptionList> read_server_options(
    const std::string& program,
    const std::string& option_file,
    const std::vector<std::string>& further)
{
    constexpr std::chrono::seconds limit{10};
    const auto printed = run_program(
        {program, cat("--defaults-file=", option_file), "--print-defaults"},
        Deadline::after(limit));
    RETURN_IF_ERROR(printed);
    if (printed->exit_status != 0) {
        return Error{
            Errc::tool_failed,
            cat("could not read \"", option_file, "\": ", trim(printed->standard_error))};
    }
    return model::list_options(printed->standard_output, further);
}

Result<model::ServerOptions> read_global_variables(db::Connection& connection)
{
    const auto rows = connection.query("SHOW GLOBAL VARIABLES");
    RETURN_IF_ERROR(rows);
    model::ServerOptions variables;
    for (std::size_t row = 0; row < rows->size(); ++row) {
        variables[rows->text(row, "Variable_name")] = rows->text(row, "Value");
    }
    return variables;
}

} // namespace mmm::mysql
