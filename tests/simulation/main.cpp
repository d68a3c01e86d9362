// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Runs histories, and tells those that must not happen; run says which options there are.
#include "lib/base/cat.h"
#include "lib/base/result.h"
#include "lib/base/text.h"
#include "tests/simulation/course.h"
#include "tests/simulation/coverage.h"
#include "tests/simulation/forgetting.h"
#include "tests/simulation/frequency.h"
#include "tests/simulation/history.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <ctime>
#include <fstream>
#include <functional>
#include <iterator>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace {

using mmm::cat;
using simulation::History;
using simulation::Telling;

/// So many stories are told; of the others the seed is enough.
constexpr int most_stories = 3;

void print(const std::string& line)
{
    std::puts(line.c_str());
}

void tell(const History& history)
{
    const auto course = simulation::run(history, Telling::story);
    if (!history.beginning) {
        print(cat("luck=", history.luck));
    }
    print(history.to_text());
    for (const auto& line : course.story) {
        print(line.to_text());
    }
    print("");
}

std::size_t digest(const std::vector<simulation::Story::Line>& story)
{
    std::vector<std::string> lines;
    for (const auto& line : story) {
        lines.push_back(line.to_text());
    }
    return std::hash<std::string>()(mmm::join(lines, "\n"));
}

using Options = std::map<std::string, std::string, std::less<>>;

constexpr auto known_options = std::to_array<std::string_view>(
    {"--acts", "--cancel", "--continue", "--coverage", "--digests", "--failures", "--first",
     "--for",  "--forget", "--history",  "--lease",    "--luck",    "--only",     "--outlines",
     "--seed", "--seeds",  "--server",   "--times",    "--unseen",  "--vary",     "--whole"});

/// Each has a value.
mmm::Result<Options> read_options(const std::vector<std::string>& arguments)
{
    Options options;
    for (std::size_t i = 0; i < arguments.size(); i += 2) {
        if (std::ranges::count(known_options, arguments[i]) == 0) {
            return mmm::Error{mmm::Errc::malformed_input, cat("unknown option ", arguments[i])};
        }
        if (i + 1 == arguments.size()) {
            return mmm::Error{mmm::Errc::malformed_input, cat(arguments[i], " needs a value")};
        }
        options[arguments[i]] = arguments[i + 1];
    }
    return options;
}

std::string text_of(const Options& options, std::string_view name)
{
    const auto found = options.find(name);
    return found == options.end() ? std::string() : found->second;
}

std::uint64_t number_of(const Options& options, std::string_view name, std::uint64_t otherwise)
{
    return mmm::parse_number<std::uint64_t>(text_of(options, name)).value_or(otherwise);
}

/// Of "60", "60s", "10m" or "8h".
std::chrono::seconds duration(std::string_view text)
{
    const auto unit = text.empty() ? 's' : text.back();
    const auto seconds = unit == 'h' ? 3600 : unit == 'm' ? 60 : 1;
    return std::chrono::seconds(
        mmm::parse_number<int>(mmm::trim(text, "smh")).value_or(0) * seconds);
}

/// Goes through histories until there are no more, or the time is over. Counts those that failed.
class Round {
public:
    explicit Round(const Options& options)
        : limit_(duration(text_of(options, "--for")))
        , most_failures_(number_of(options, "--failures", UINT64_MAX))
        , prints_digests_(options.contains("--digests"))
        , prints_coverage_(options.contains("--coverage"))
        , begun_(Clock::now())
    {
    }

    [[nodiscard]] bool is_over() const
    {
        return failed_ >= most_failures_ || (limit_.count() > 0 && Clock::now() - begun_ >= limit_);
    }

    void run(const History& history, const std::string& name)
    {
        ++done_;
        const auto [verdict, story, outline] = simulation::run(
            history, prints_digests_ || prints_coverage_ ? Telling::story : Telling::nothing);
        coverage_.add(story);
        if (prints_digests_) {
            print(cat(name, ": ", digest(story)));
            return;
        }
        if (verdict.empty()) {
            return;
        }
        print(cat(name, ": ", verdict));
        if (++failed_ <= most_stories) {
            tell(made_smaller(history));
        }
        std::fflush(stdout);
    }

    /// The exit status.
    [[nodiscard]] int finish() const
    {
        if (prints_coverage_) {
            for (const auto& line : coverage_.to_lines()) {
                print(line);
            }
        }
        // Whatever else the machine does meanwhile.
        const auto took = static_cast<double>(std::clock()) / CLOCKS_PER_SEC;
        const auto rate = static_cast<std::uint64_t>(static_cast<double>(done_) / took);
        print(
            cat(done_, " histories, ", failed_, " failed, ", rate, " a second of processor time"));
        return failed_ == 0 ? 0 : 1;
    }

private:
    using Clock = std::chrono::steady_clock;

    std::chrono::seconds limit_;
    std::uint64_t most_failures_;
    bool prints_digests_; ///< of stories, to compare them with those of another build
    bool prints_coverage_;
    simulation::Coverage coverage_;
    Clock::time_point begun_;
    std::uint64_t done_ = 0;
    std::uint64_t failed_ = 0;
};

/// The histories of seeds are those of MariaDB servers unless somebody wants others.
mmm::model::ServerFamily server_of(const Options& options)
{
    return text_of(options, "--server") == "mysql" ? mmm::model::ServerFamily::mysql
                                                   : mmm::model::ServerFamily::mariadb;
}

simulation::Family family_of(const Options& options)
{
    return {
        server_of(options),
        options.contains("--continue"),
        static_cast<unsigned>(number_of(options, "--acts", 0)),
        options.contains("--cancel"),
        options.contains("--unseen"),
        options.contains("--lease")};
}

int run_seeds(const Options& options)
{
    Round round(options);
    const auto first = number_of(options, "--first", 1);
    const auto family = family_of(options);
    const auto seeds = number_of(options, "--seeds", options.contains("--for") ? UINT64_MAX : 1000);
    for (std::uint64_t i = 0; i < seeds && !round.is_over(); ++i) {
        round.run(History::of_seed(first + i, family), cat("seed ", first + i, family.to_text()));
    }
    return round.finish();
}

/// The same faults, each time with another luck.
int run_file(const Options& options)
{
    const auto path = text_of(options, "--history");
    std::ifstream file(path);
    const std::string text{std::istreambuf_iterator<char>(file), {}};
    auto history = History::parse(text);
    if (!file || !history) {
        print(cat(path, ": ", history ? "cannot be read" : history.error().message));
        return 2;
    }
    if (options.contains("--luck")) {
        history->luck = number_of(options, "--luck", 1);
        tell(*history);
        return 0;
    }
    const auto times = number_of(options, "--times", 200);
    if (options.contains("--outlines")) {
        simulation::print_outlines(std::move(*history), times);
        return 0;
    }
    Round round(options);
    if (const auto seed = history->found_by) {
        const auto& rules = history->rules;
        round.run(
            History::of_seed(
                *seed,
                {rules.server,
                 rules.continues_alone,
                 rules.is_administered ? 1U : 0U,
                 rules.clients_cancel,
                 rules.commits_take_time,
                 rules.fences_by_lease}),
            cat(path, ", luck of seed ", *seed));
    }
    if (const auto luck = history->found_with) {
        history->luck = *luck;
        round.run(*history, cat(path, ", luck ", *luck));
    }
    const bool varies = options.contains("--vary");
    const auto first = number_of(options, "--first", 1);
    for (std::uint64_t i = first; i < first + times && !round.is_over(); ++i) {
        history->luck = i;
        round.run(varies ? history->varied(i) : *history, cat(path, ", luck ", i));
    }
    return round.finish();
}

int run_seed(const Options& options)
{
    const auto history = History::of_seed(number_of(options, "--seed", 1), family_of(options));
    const bool fails = !simulation::run(history, Telling::nothing).verdict.empty();
    tell(fails && !options.contains("--whole") ? made_smaller(history) : history);
    return fails ? 1 : 0;
}

} // namespace

int main(int argc, char** argv)
{
    const auto options = read_options({argv + 1, argv + argc});
    if (!options) {
        print(cat(options.error().message, "; tests/simulation/run --help tells them all"));
        return 2;
    }
    if (options->contains("--forget")) {
        return simulation::search_by_forgetting(
            {text_of(*options, "--forget"), server_of(*options), text_of(*options, "--only")});
    }
    return options->contains("--seed")      ? run_seed(*options)
           : options->contains("--history") ? run_file(*options)
                                            : run_seeds(*options);
}
