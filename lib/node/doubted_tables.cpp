// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/doubted_tables.h"

#include "lib/base/cat.h"
#include "lib/base/state_file.h"
#include "lib/base/text.h"
#include "lib/model/stored/stored_state.h"

#include <unistd.h>

namespace mmm::mysql {

std::optional<model::TableFileNames> read_doubted_tables(
    const std::string& resource, const std::string& host, const model::UncheckedTables& record)
{
    const auto values = read_state_file(model::stored_path("mysql-R.tables", resource));
    if (value_of(values, "host") != host || known_number_of(values, "at") != record.at) {
        return std::nullopt;
    }
    return model::TableFileNames(std::from_range, split(value_of(values, "tables"), "/"));
}

Result<> write_doubted_tables(
    const std::string& resource,
    const std::string& host,
    const model::UncheckedTables& record,
    const std::optional<model::TableFileNames>& files)
{
    const auto path = model::stored_path("mysql-R.tables", resource);
    ::unlink(path.c_str()); // a failed write must not leave an older list of the same second
    if (!files || files->empty()) {
        return {};
    }
    return write_state_file(
        path,
        {{"host", host}, {"at", cat(record.at)}, {"tables", join(*files, "/")}},
        Lasting::durable);
}

} // namespace mmm::mysql
