// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/user_tables.h"

#include <filesystem>

namespace mmm::mysql {

namespace {

bool is_name_of_user_schema(const std::string& name)
{
    return !name.starts_with('.') && !name.starts_with('#') && name != "lost+found" &&
           name != "mysql" && name != "sys" && name != "performance_schema" && name != "mmm";
}

/// MySQL 8 has no db.opt, and no file for a table in a shared tablespace. So there even an empty
/// directory may stand for tables.
bool is_schema_without_tables(const std::filesystem::path& schema)
{
    std::error_code failed;
    std::filesystem::directory_iterator file(schema, failed);
    const std::filesystem::directory_iterator end;
    return file != end && file->path().filename() == "db.opt" && file.increment(failed) == end &&
           !failed;
}

} // namespace

bool may_have_user_tables(const std::string& datadir)
{
    std::error_code failed;
    for (std::filesystem::directory_iterator entry(datadir, failed), end; !failed && entry != end;
         entry.increment(failed)) {
        std::error_code unknown;
        if (is_name_of_user_schema(entry->path().filename()) &&
            (entry->is_directory(unknown) || unknown) && !is_schema_without_tables(entry->path())) {
            return true;
        }
    }
    return static_cast<bool>(failed);
}

} // namespace mmm::mysql
