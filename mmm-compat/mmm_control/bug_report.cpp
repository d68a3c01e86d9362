// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_control/bug_report.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/errno_text.h"
#include "lib/base/json.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/tools/copies/file_moves.h"
#include "mmm-compat/mmm_control/report_sources.h"
#include "mmm-compat/mmm_control/watch.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cstdio>
#include <cstdlib>
#include <filesystem>

namespace mmm::control {

namespace {

std::string report_name(ControlCluster& cluster)
{
    const auto now = format_time(cluster.wall_clock_ms() / 1000, "%Y%m%d-%H%M%S");
    return cat("mmm-report-", cluster.requester().node, "-", now);
}

/// Fills `work`/`name`, and makes `work`/archive of it.
Result<>
pack_report(const ReportMaterial& material, const std::string& work, const std::string& name)
{
    constexpr std::chrono::minutes packing_limit{5};
    const auto folder = cat(work, "/", name);
    auto done = copies::make_directory(folder);
    for (const auto& [file, text] : material.parts) {
        if (done && text) {
            done = copies::write_file(
                cat(folder, "/", file), model::without_secrets(*text, material.secrets));
        }
    }
    RETURN_IF_ERROR(done);
    const auto packed = run_program(
        {"/usr/bin/env",
         "tar",
         "--create",
         "--gzip",
         "--force-local",
         cat("--file=", work, "/archive"),
         cat("--directory=", work),
         name},
        Deadline::after(packing_limit));
    if (packed && packed->exit_status != 0) {
        return Error{Errc::tool_failed, cat("tar failed: ", trim(packed->standard_error))};
    }
    RETURN_IF_ERROR(packed);
    return {};
}

/// NFS has no renaming that spares a file of that name, but it has links.
Result<> put_report_in_place(const std::string& archive, const std::string& path)
{
    const bool is_placed =
        ::renameat2(AT_FDCWD, archive.c_str(), AT_FDCWD, path.c_str(), RENAME_NOREPLACE) == 0 ||
        (errno == EINVAL && ::link(archive.c_str(), path.c_str()) == 0);
    return is_placed ? Result<>() : system_error(cat("write \"", path, "\""));
}

Result<> write_archive(
    const ReportMaterial& material,
    const std::string& name,
    const std::string& path,
    ControlCluster& cluster)
{
    auto work = cat(path, ".part-XXXXXX");
    if (::mkdtemp(work.data()) == nullptr) {
        return system_error(cat("create a temporary directory beside \"", path, "\""));
    }
    auto done = cluster.interrupted() == 0 ? pack_report(material, work, name) : Result<>();
    if (cluster.interrupted() != 0) {
        done = Error{Errc::refused, "interrupted"};
    }
    done = done ? put_report_in_place(cat(work, "/archive"), path) : done;
    std::error_code ignored;
    std::filesystem::remove_all(work, ignored);
    return done;
}

} // namespace

Reply write_bug_report(const CommandLine& line, ControlCluster& cluster, const Limits& limits)
{
    if (::geteuid() != 0) {
        return Refused{"ERROR: Can't write a report: run this as root. Only root can read the "
                       "passwords that must be removed from the report."};
    }
    ::umask(S_IRWXG | S_IRWXO);
    const auto name = report_name(cluster);
    const auto& arguments = line.command->arguments;
    const auto path = arguments.empty() ? cat(name, ".tar.gz") : arguments.front();
    auto material = gather_report(line, cluster, limits);
    std::string notes;
    std::vector<std::string> files;
    std::vector<Json> missing;
    for (const auto& [file, text] : material.parts) {
        if (text) {
            files.push_back(file);
            continue;
        }
        const auto why = model::without_secrets(text.error().message, material.secrets);
        notes += cat("# Missing: ", file, ": ", why, "\n");
        missing.push_back(Json::object({{"name", file}, {"reason", why}}));
    }
    material.parts.push_back({"missing.txt", notes});
    if (const auto written = write_archive(material, name, path, cluster); !written) {
        return Refused{
            cat("ERROR: Can't write a report: ", written.error().message, "."),
            exit_status(cluster)};
    }
    if (line.command->json) {
        return Reply{
            Json::object({{"archive", path}, {"files", files}, {"missing", missing}}).compact()};
    }
    return Reply{
        cat(notes,
            "OK: Written ",
            path,
            ". It contains no passwords and no values of rows. It does contain names and "
            "addresses.")};
}

} // namespace mmm::control
