// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What all programs with a command line do alike: parse, complete, print, and set the exit status.
#pragma once

#include "lib/base/result.h"
#include "lib/command/declaration.h"

#include <chrono>
#include <string>
#include <string_view>

namespace mmm::command {

constexpr int exit_done = 0;
constexpr int exit_failed = 1;
constexpr int exit_usage = 2;

/// The arguments of main() without the program's name.
Words arguments_of(int argc, char** argv);

/// Stores the arguments in the options' variables, and calls `chosen` of the program and of the
/// typed command. Returns a text if only that text is to be printed: the help, the version or a
/// completion. Errors: bad_parameter, in one line; those of `chosen`.
Result<std::string> parse(Program& program, const Words& arguments);

/// parse() for a program whose variables are members of `parsed`. The text goes into `parsed.text`.
template<typename Parsed>
Result<Parsed> parse_into(Parsed& parsed, Program& program, const Words& arguments)
{
    auto text = parse(program, arguments);
    RETURN_IF_ERROR(text);
    parsed.text = *std::move(text);
    return std::move(parsed);
}

/// True for the call of completion.bash: --complete, the words before the cursor, and the word at
/// the cursor.
bool asks_for_completion(const Words& arguments);

/// Answers that call. The first line is "words", "files" or "directories"; each further line is a
/// word that fits.
std::string complete(const Program& program, const Words& arguments);

/// An error of the command line that points to --help.
Error wrong_usage(std::string_view why);

/// A whole number of seconds from `least` up to an hour. `option` is for the error.
Result<std::chrono::seconds>
parse_seconds(std::string_view option, std::string_view value, int least);

struct Outcome {
    std::string text = {}; ///< for standard output
    Words messages = {};   ///< for standard error
    int exit_status = exit_done;
};

Outcome failed(const Error& error);

/// failed(), but with exit_usage for a bad parameter.
Outcome outcome_of(const Result<>& done);

/// With `json`, a failure that has no text gets {"event":"failed","text":...}.
Outcome with_json_failure(Outcome outcome, bool json);

/// Prints "PROGRAM: MESSAGE" on standard error.
void print_message(std::string_view program, std::string_view message);

enum class Messages { first, last };

/// Prints the outcome, and returns the exit status. That is exit_failed if the text cannot be
/// written.
int finish(std::string_view program, const Outcome& outcome, Messages messages = Messages::first);

/// The body of main(). `parsed` comes from parse_into(); `run` gets the parsed command and returns
/// an Outcome.
template<typename Parsed, typename Run>
int run_main(std::string_view program, const Result<Parsed>& parsed, const Run& run)
{
    if (!parsed) {
        return finish(program, {.messages = {parsed.error().message}, .exit_status = exit_usage});
    }
    return finish(program, parsed->text.empty() ? run(*parsed) : Outcome{parsed->text});
}

} // namespace mmm::command
