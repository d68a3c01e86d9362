// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/health_file.h"

#include "lib/base/cat.h"
#include "lib/base/field_table.h"
#include "lib/base/state_file.h"
#include "lib/model/stored/stored_state.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <filesystem>
#include <optional>
#include <string_view>
#include <system_error>

namespace mmm::mysql {

namespace {

// In the order of the enumerations. Words, because mmm_health runs on when mmm_mond is upgraded.
constexpr std::array<std::string_view, 3> server_words{"stopped", "silent", "answers"};
constexpr std::array<std::string_view, 4> writing_words{
    "not_promoted", "closed", "without_lease", "open"};

void list_report_fields(auto& table, auto& report)
{
    table.required_field("valid_until_ms", report.valid_until_ms);
    table.field("server", report.server, as_words<model::ServerSign>(server_words));
    table.field("writing", report.writing, as_words<model::Writing>(writing_words));
    table.field(
        "state",
        report.state,
        FieldFormat{
            [](model::HostState state) { return to_text(state); }, model::parse_host_state});
    table.field("read_only", report.is_read_only);
    table.field("lag", report.lag_seconds);
}

} // namespace

Result<> make_health_folder()
{
    namespace fs = std::filesystem;
    const fs::path folder(model::stored_path("health"));
    std::error_code failed;
    fs::create_directories(folder, failed);
    for (const auto& each : {folder.parent_path(), folder}) {
        if (!failed) {
            fs::permissions(
                each,
                fs::perms::group_exec | fs::perms::others_exec,
                fs::perm_options::add,
                failed);
        }
    }
    if (failed) {
        return Error{
            Errc::internal,
            cat("could not make \"", model::stored_path("health"), "\": ", failed.message())};
    }
    return {};
}

Result<> write_health_report(const std::string& resource, const model::HealthReport& report)
{
    FieldWriter writer;
    list_report_fields(writer, report);
    return write_public_state_file(
        cat(model::stored_path("health"), "/", resource), writer.values());
}

Result<model::HealthReport> read_health_report(const std::string& resource)
{
    const auto values = load_state_file(cat(model::stored_path("health"), "/", resource));
    RETURN_IF_ERROR(values);
    if (values->empty()) {
        return Error{
            Errc::unreachable,
            cat("the cluster has not started the resource \"", resource, "\" on this host")};
    }
    model::HealthReport report;
    FieldReader reader(*values);
    list_report_fields(reader, report);
    if (!reader.damaged().empty()) {
        return Error{Errc::malformed_input, "could not parse the health report of mmm_mond"};
    }
    return report;
}

} // namespace mmm::mysql
