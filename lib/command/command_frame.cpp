// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/command/command_frame.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/json.h"
#include "lib/base/text.h"

#include <cstdio>

namespace mmm::command {

Words arguments_of(int argc, char** argv)
{
    return {argv + (argc > 0 ? 1 : 0), argv + argc};
}

Error wrong_usage(std::string_view why)
{
    return Error{Errc::bad_parameter, cat(why, "; --help lists the options")};
}

Result<std::chrono::seconds>
parse_seconds(std::string_view option, std::string_view value, int least)
{
    constexpr int most = 3600;
    const auto number = parse_number<int>(value);
    if (!number || *number < least || *number > most) {
        return wrong_usage(
            cat(option, "=\"", value, "\" is not a number of seconds from ", least, " to ", most));
    }
    return std::chrono::seconds(*number);
}

Outcome failed(const Error& error)
{
    return {.messages = {error.message}, .exit_status = exit_failed};
}

Outcome outcome_of(const Result<>& done)
{
    if (done) {
        return {};
    }
    return {
        .messages = {done.error().message},
        .exit_status = done.error().code == Errc::bad_parameter ? exit_usage : exit_failed};
}

Outcome with_json_failure(Outcome outcome, bool json)
{
    const bool has_failed = outcome.exit_status == exit_failed || outcome.exit_status == exit_usage;
    if (json && has_failed && outcome.text.empty()) {
        outcome.text =
            Json::object({{"event", "failed"}, {"text", join(outcome.messages, "; ")}}).line();
    }
    return outcome;
}

void print_message(std::string_view program, std::string_view message)
{
    std::fputs(cat(program, ": ", printable_lines(message), "\n").c_str(), stderr);
}

int finish(std::string_view program, const Outcome& outcome, Messages messages)
{
    const auto print_messages_if = [&](Messages now) {
        for (const auto& message : messages == now ? outcome.messages : Words()) {
            print_message(program, message);
        }
    };
    print_messages_if(Messages::first);
    const bool is_printed =
        outcome.text.empty() || (std::fputs(printable_lines(outcome.text).c_str(), stdout) >= 0 &&
                                 std::fflush(stdout) == 0);
    print_messages_if(Messages::last);
    return is_printed ? outcome.exit_status : exit_failed;
}

} // namespace mmm::command
