// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/this_host.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/replace_file.h"
#include "lib/base/subprocess.h"
#include "lib/base/surroundings.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"

#include <cstdio>
#include <filesystem>

namespace mmm::config_tool {

namespace fs = std::filesystem;

namespace {

constexpr std::chrono::minutes patience{15};

/// The end says what went wrong, the beginning what was tried. pcs adds a line that says
/// nothing more.
std::string last_line(std::string_view text)
{
    const auto trimmed = trim(text.substr(0, text.rfind("\nError: Errors have occurred")));
    return std::string(trimmed.substr(trimmed.rfind('\n') + 1));
}

} // namespace

std::string RealHost::name()
{
    return host_name();
}

bool RealHost::exists(const std::string& path)
{
    std::error_code ignored;
    return fs::exists(path, ignored);
}

std::optional<std::string> RealHost::read(const std::string& path)
{
    std::error_code ignored;
    return fs::is_regular_file(path, ignored) ? std::optional(read_whole_file(path)) : std::nullopt;
}

Result<> RealHost::write(const std::string& path, std::string_view text, bool is_secret)
{
    constexpr mode_t for_owner = 0600;
    constexpr mode_t for_all = 0644;
    const auto mode = is_secret ? for_owner : for_all;
    if (const auto replaced = read(path)) {
        RETURN_IF_ERROR(replace_file(cat(path, ".old"), *replaced, for_owner, Lasting::durable));
    }
    make_directory_of(path);
    return replace_file(path, text, mode, Lasting::durable);
}

Result<std::string> RealHost::run(const std::vector<std::string>& argv, std::string_view input)
{
    return run_labelled(cat("\"", join(argv, " "), "\""), argv, input);
}

Result<std::string> RealHost::run_labelled(
    std::string_view label, const std::vector<std::string>& argv, std::string_view input)
{
    constexpr int not_found = 127;
    std::vector<std::string> words{"/usr/bin/env"};
    words.append_range(argv);
    const auto done = run_program(words, Deadline::after(patience), input);
    RETURN_IF_ERROR(done);
    if (done->exit_status == not_found) {
        return Error{
            Errc::missing_software, cat("\"", argv.front(), "\" is not installed on this host")};
    }
    if (done->exit_status != 0) {
        const auto& said =
            done->standard_error.empty() ? done->standard_output : done->standard_error;
        return Error{Errc::tool_failed, cat(label, " failed: ", last_line(said))};
    }
    return done->standard_output;
}

Result<std::vector<db::Rows>>
RealHost::ask_server(const ServerLogin& login, const std::vector<std::string>& statements)
{
    RETURN_IF_ERROR(db::check_client_library());
    auto session = db::Connection::open(login.endpoint, login.account, Deadline::after(patience));
    RETURN_IF_ERROR(session);
    std::vector<db::Rows> answers;
    for (const auto& statement : statements) {
        auto rows = session->query(statement);
        RETURN_IF_ERROR(rows);
        answers.push_back(*std::move(rows));
    }
    return answers;
}

Result<> RealHost::run_to_its_end(const std::vector<std::string>& argv)
{
    constexpr std::chrono::hours two_weeks{14 * 24};
    std::vector<std::string> words{"/usr/bin/env"};
    words.append_range(argv);
    const auto done = run_program(words, Deadline::after(two_weeks));
    RETURN_IF_ERROR(done);
    std::fputs(printable_lines(done->standard_output).c_str(), stderr);
    if (done->exit_status != 0) {
        const auto said = last_line(cat(done->standard_output, done->standard_error));
        return Error{Errc::tool_failed, cat("\"", join(argv, " "), "\" says: ", said)};
    }
    return {};
}

void RealHost::tell(std::string_view step)
{
    std::fputs(cat("mmm_config: ", step, "\n").c_str(), stderr);
}

} // namespace mmm::config_tool
