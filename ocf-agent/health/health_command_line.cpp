// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/health/health_command_line.h"

#include "lib/base/cat.h"
#include "lib/base/option_words.h"
#include "lib/base/text.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace mmm::health {

namespace {

using Kind = HealthCommand::Kind;

/// The options with their values, and apart from them the words that name checks.
struct SortedWords {
    std::vector<std::string> options;
    std::vector<std::string> checks;
};

SortedWords
sort_words(const std::vector<std::string>& arguments, const std::vector<std::string_view>& flags)
{
    SortedWords words;
    bool is_value = false;
    for (const auto& word : arguments) {
        const bool is_option = !is_value && word.starts_with('-');
        (is_option || is_value ? words.options : words.checks).push_back(word);
        is_value = is_option && word.find('=') == std::string::npos &&
                   std::ranges::find(flags, word) == flags.end();
    }
    return words;
}

/// "replica", or as in a URL: "/replica?lag=10".
Result<model::HealthQuestion> question_of(std::string_view check, model::QueryArguments arguments)
{
    const auto mark = std::min(check.find('?'), check.size());
    for (const auto& pair : split(check.substr(mark), "?&")) {
        const auto equals = pair.find('=');
        arguments.emplace_back(
            pair.substr(0, equals), equals == std::string::npos ? "" : pair.substr(equals + 1));
    }
    auto question = model::parse_health_question(check.substr(0, mark), arguments);
    return question ? question : wrong_usage(cat("\"", check, "\": ", question.error().message));
}

Result<> set_option(HealthCommand& command, const std::string& name, const std::string& value)
{
    if (name == "--resource") {
        command.resource = value;
        const bool is_name = !value.empty() && value.find('/') == std::string::npos;
        return is_name ? Result<>()
                       : wrong_usage(cat("--resource=\"", value, "\" is no name of a resource"));
    }
    if (name != "--listen") {
        return unknown_option(name);
    }
    const auto endpoint = http::parse_endpoint(value);
    if (!endpoint) {
        return wrong_usage(
            cat("--listen=\"", value, "\" is neither a port nor a numeric address with a port"));
    }
    command.kind = Kind::listen;
    command.endpoint = *endpoint;
    return {};
}

} // namespace

Result<HealthCommand> parse_health_command(const std::vector<std::string>& arguments)
{
    const std::vector<std::string_view> flags{"--help", "-h", "--version"};
    const auto words = sort_words(arguments, flags);
    const auto options = split_options(words.options, flags);
    if (!options) {
        return options.error();
    }
    HealthCommand command;
    model::QueryArguments limits;
    for (const auto& [name, value] : *options) {
        if (std::ranges::find(flags, name) != flags.end()) {
            command.kind = name == "--version" ? Kind::version : Kind::help;
            return command;
        }
        if (name == "--lag") {
            limits.emplace_back("lag", value);
        } else if (auto set = set_option(command, name, value); !set) {
            return std::move(set).error();
        }
    }
    if (command.kind == Kind::listen) {
        return words.checks.empty() && limits.empty()
                   ? Result<HealthCommand>(command)
                   : wrong_usage("--listen serves all checks, and takes none");
    }
    if (words.checks.size() != 1 || words.checks.front().empty()) {
        return wrong_usage("name one check: primary, replica, read-only, health or liveness");
    }
    const auto question = question_of(words.checks.front(), std::move(limits));
    if (!question) {
        return question.error();
    }
    command.question = *question;
    return command;
}

} // namespace mmm::health
