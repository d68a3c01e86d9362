// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/promise_watch.h"

#include "lib/base/cat.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/model/writer/writer_lease.h"

#include <algorithm>
#include <filesystem>

namespace mmm::mysql {

Result<std::vector<std::string>> find_tables_without_transactions(const std::string& datadir)
{
    namespace fs = std::filesystem;
    constexpr std::size_t enough = 5;
    std::vector<std::string> tables;
    std::error_code failed;
    for (fs::directory_iterator schema(datadir, failed);
         !failed && schema != fs::directory_iterator();
         schema.increment(failed)) {
        const auto name = schema->path().filename().string();
        if (name == "mysql" || name == "sys" || name.starts_with('.') || name.starts_with('#')) {
            continue;
        }
        std::error_code no_schema; // a file, or a schema that has just been dropped
        for (fs::directory_iterator file(schema->path(), no_schema);
             !no_schema && file != fs::directory_iterator() && tables.size() <= enough;
             file.increment(no_schema)) {
            const auto& path = file->path();
            if ((path.extension() == ".MYI" || path.extension() == ".MAI") &&
                !path.stem().string().starts_with('#')) {
                tables.push_back(cat(name, ".", path.stem().string()));
            }
        }
    }
    if (failed) {
        return Error{
            Errc::no_permission, cat("could not read \"", datadir, "\": ", failed.message())};
    }
    std::ranges::sort(tables);
    if (tables.size() > enough) {
        tables.back() = "further tables";
    }
    return tables;
}

Result<std::optional<model::Fault>> find_lease_fault(const Settings& settings, Deadline deadline)
{
    const auto said =
        run_program({"/usr/sbin/corosync-cmapctl", "-g", "runtime.config.totem.token"}, deadline);
    RETURN_IF_ERROR(said);
    const auto words = split(said->standard_output); // "NAME (u32) = 3000"
    const auto token = words.empty() ? std::nullopt : parse_number<std::int64_t>(words.back());
    if (said->exit_status != 0 || !token) {
        return Error{Errc::unreachable, "Corosync does not report its token time-out"};
    }
    return model::lease_against_token(
        settings.lease, std::chrono::milliseconds(*token), settings.resource);
}

} // namespace mmm::mysql
