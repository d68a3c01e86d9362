// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/health_file.h"

#include "lib/base/cat.h"
#include "lib/base/state_file.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <filesystem>
#include <optional>
#include <string_view>
#include <system_error>

namespace mmm::mysql {

namespace {

constexpr std::string_view health_folder = "/run/mmm-ha/health";

// In the order of the enumerations. Words, because mmm_health runs on when mmm_mond is upgraded.
constexpr std::array<std::string_view, 3> server_words{"stopped", "silent", "answers"};
constexpr std::array<std::string_view, 4> writing_words{
    "not_promoted", "closed", "without_lease", "open"};

template<typename Enumeration, std::size_t count>
std::optional<Enumeration>
enumerated(const std::array<std::string_view, count>& words, std::string_view word)
{
    const auto* const found = std::ranges::find(words, word);
    return found == words.end() ? std::nullopt
                                : std::optional(static_cast<Enumeration>(found - words.begin()));
}

} // namespace

Result<> make_health_folder()
{
    namespace fs = std::filesystem;
    const fs::path folder(health_folder);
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
            Errc::internal, cat("could not make \"", health_folder, "\": ", failed.message())};
    }
    return {};
}

Result<> write_health_report(const std::string& resource, const model::HealthReport& report)
{
    return write_public_state_file(
        cat(health_folder, "/", resource),
        {{"valid_until_ms", cat(report.valid_until_ms)},
         {"server", std::string(server_words.at(static_cast<std::size_t>(report.server)))},
         {"writing", std::string(writing_words.at(static_cast<std::size_t>(report.writing)))},
         {"state", std::string(to_text(report.state))},
         {"read_only", report.is_read_only ? "1" : "0"},
         {"lag", report.lag_seconds ? cat(*report.lag_seconds) : ""}});
}

Result<model::HealthReport> read_health_report(const std::string& resource)
{
    const auto values = load_state_file(cat(health_folder, "/", resource));
    if (!values) {
        return values.error();
    }
    if (values->empty()) {
        return Error{
            Errc::unreachable,
            cat("the cluster has not started the resource \"", resource, "\" on this host")};
    }
    const auto until = known_number_of(*values, "valid_until_ms");
    const auto server = enumerated<model::ServerSign>(server_words, value_of(*values, "server"));
    const auto writing = enumerated<model::Writing>(writing_words, value_of(*values, "writing"));
    if (!until || !server || !writing) {
        return Error{Errc::malformed_input, "the report of mmm_mond cannot be understood"};
    }
    return model::HealthReport{
        *until,
        *server,
        *writing,
        model::parse_host_state(value_of(*values, "state")),
        number_of(*values, "read_only") != 0,
        known_number_of(*values, "lag")};
}

} // namespace mmm::mysql
