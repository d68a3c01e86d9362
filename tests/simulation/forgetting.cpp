// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/forgetting.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "tests/simulation/course.h"
#include "tests/simulation/world.h"

#include <fnmatch.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <set>

namespace simulation {

using mmm::cat;

namespace {

namespace stored = mmm::model::stored;

/// When the act happens. A host reads some values only while it starts, and keeps copies of others
/// until it boots.
struct Occasion {
    std::string_view name;
    Time after_last_fault;
    bool restarts_cluster;
};

constexpr Time time_to_refuse = 60 * second;
constexpr Time time_to_restart = 50 * second;
constexpr Time time_to_reconsider = 15 * second;

constexpr std::array occasions{
    Occasion{"early", 100 * millisecond, false},
    Occasion{"late", time_to_refuse, false},
    Occasion{"restart", time_to_refuse, true}};

constexpr std::array each_host{Target::writer, Target::other_master, Target::slave};

struct Exception {
    std::string pattern;
    std::string reason;
    int uses = 0;
};

void print_line(const std::string& line)
{
    std::puts(line.c_str());
    std::fflush(stdout);
}

std::string text_of_file(const std::filesystem::path& path)
{
    std::ifstream file(path);
    return {std::istreambuf_iterator<char>(file), {}};
}

bool fits(const std::string& pattern, const std::string& name)
{
    return ::fnmatch(pattern.c_str(), name.c_str(), FNM_EXTMATCH) == 0;
}

Fault act_of(Target target, Fault::Kind kind, std::vector<std::string> details = {})
{
    return {.kind = kind, .target = target, .details = std::move(details)};
}

/// The acts that have nothing to do with a single row, with each choice of their options.
std::vector<Fault> acts_on_cluster()
{
    using enum Fault::Kind;
    std::vector acts{
        act_of(Target::all, delete_attributes),
        act_of(Target::all, rename_resource),
        act_of(Target::all, empty_notes)};
    for (const auto target : each_host) {
        for (const auto kind : {remove_node, reinstall, rename_host, empty_notes}) {
            const auto first = acts.size();
            acts.push_back(act_of(target, kind));
            for (const auto& option : options_of(kind)) {
                for (auto i = first, end = acts.size(); i < end; ++i) {
                    acts.push_back(acts[i]);
                    acts.back().details.push_back(option);
                }
            }
        }
    }
    for (const auto moment : world().attributes.moments_of_copies()) {
        acts.push_back(act_of(Target::writer, restore_cib, {cat(moment / millisecond)}));
        acts.back().lasts = millisecond; // who is away stays away
    }
    return acts;
}

bool ends_with_boot(const StoredRow& row)
{
    return row.kind == stored::transient || row.kind == stored::unlisted ||
           row.kind == stored::runtime;
}

/// The moments of the row's values on these hosts. None for all hosts if only one has had a value.
std::vector<Time> moments_of(const StoredRow& row, Target target)
{
    const auto& earlier = world().earlier_values;
    std::set<Time> moments;
    int holders = 0;
    for (const auto* host : hosts_of(target)) {
        if (host->powered || !ends_with_boot(row)) {
            const auto own = earlier.moments(row, *host);
            moments.insert(own.begin(), own.end());
            holders += own.empty() ? 0 : 1;
        }
    }
    const bool is_repetition = target == Target::all ? holders < 2 : earlier.is_property(row);
    return is_repetition ? std::vector<Time>() : std::vector(moments.begin(), moments.end());
}

std::vector<Fault> acts_on_row(const StoredRow& row)
{
    const std::string name(row.name);
    std::vector<Fault> acts;
    for (const auto target : {Target::writer, Target::other_master, Target::slave, Target::all}) {
        const auto moments = moments_of(row, target);
        if (!moments.empty()) {
            acts.push_back(act_of(target, Fault::Kind::delete_row, {name}));
        }
        for (const auto moment : moments) {
            const bool changes_something =
                std::ranges::any_of(hosts_of(target), [&](const Host* host) {
                    const auto& earlier = world().earlier_values;
                    return moment < host->booted_at ||
                           earlier.at(moment, row, *host) !=
                               earlier.at(world().scheduler.now(), row, *host);
                });
            if (changes_something) {
                acts.push_back(
                    act_of(target, Fault::Kind::set_back, {name, cat(moment / millisecond)}));
            }
        }
    }
    return acts;
}

/// The state goes on with the act, if there is one, until a promotion would have happened.
History trial_of(History state, const Occasion& occasion, std::optional<Fault> act)
{
    using enum Fault::Kind;
    const auto at = state.beginning->lasts;
    const bool stops_servers = !act || (act->kind != delete_row && act->kind != set_back);
    if (act) {
        act->at = at;
        state.faults.push_back(*act);
    }
    if (occasion.restarts_cluster) {
        state.faults.push_back({at, restart_cluster, Target::all});
    }
    state.ends_at = at + std::max(time_to_refuse - occasion.after_last_fault, time_to_reconsider) +
                    (stops_servers ? time_to_restart : 0) +
                    (occasion.restarts_cluster ? time_to_restart : 0);
    return state;
}

/// In the end a host tells of a refusal, and each running server lacks an acknowledged write.
bool is_rightly_refused(const History& history)
{
    return run(history, Telling::nothing).verdict.empty() &&
           std::ranges::any_of(
               world().hosts, [](const auto& host) { return !told_refusal(*host).empty(); }) &&
           std::ranges::all_of(world().hosts, [](const auto& host) {
               return !host->database.listens() || Judge::lacks_writes(*host);
           });
}

class Forgetter {
public:
    explicit Forgetter(const ForgettingSearch& search)
        : search_(search)
    {
    }

    void read_exceptions(const std::string& text)
    {
        for (const auto& line : mmm::split(text, "\n")) {
            if (line.starts_with('#')) {
                continue;
            }
            const auto parts = mmm::split(line, "#");
            if (parts.size() != 2 || mmm::trim(parts[1]).empty()) {
                complain(cat("the exception \"", line, "\" needs one reason, behind a #"));
            } else {
                exceptions_.push_back(
                    {std::string(mmm::trim(parts[0])), std::string(mmm::trim(parts[1]))});
            }
        }
    }

    void try_state(const std::filesystem::path& path)
    {
        auto state = History::parse(text_of_file(path));
        if (!state || state->faults.empty()) {
            complain(cat(path.string(), ": ", state ? "has no faults" : state.error().message));
            return;
        }
        state->rules.server = search_.server;
        state->rules.is_administered = state->rules.keeps_earlier_values = true;
        for (const auto& occasion : occasions) {
            try_occasion(*state, occasion, cat(path.filename().string(), " ", occasion.name));
        }
    }

    /// The exit status.
    [[nodiscard]] int finish() const
    {
        std::vector<std::string> unused;
        for (const auto& row : stored::table) {
            if (!used_rows_.contains(row.name)) {
                unused.emplace_back(row.name);
            }
        }
        print_line(
            cat("rows that no state has a value of, except on a host that is off: ",
                mmm::join(unused, " ")));
        for (const auto& exception : exceptions_) {
            print_line(
                cat(exception.uses, " excused by ", exception.pattern, ": ", exception.reason));
        }
        if (failed_ > 0) {
            print_line(
                cat("for a story: tests/simulation/run --forget ",
                    search_.folder,
                    Family{search_.server}.to_text(),
                    " --only 'NAME'"));
        }
        print_line(cat(done_, " trials, ", failed_, " failed"));
        return failed_ == 0 && done_ > 0 ? 0 : 1;
    }

private:
    void complain(const std::string& what)
    {
        print_line(what);
        ++failed_;
    }

    /// Whether a power cut loses a commit is a matter of luck: this takes the first with which it
    /// does.
    void try_occasion(History state, const Occasion& occasion, const std::string& name)
    {
        constexpr std::uint64_t most_lucks = 20;
        const auto at = state.faults.back().at + occasion.after_last_fault;
        for (state.luck = 1; state.luck <= most_lucks; ++state.luck) {
            state.beginning = {state.luck, at};
            if (is_rightly_refused(trial_of(state, occasion, std::nullopt))) {
                state.ends_at = at;
                run(state, Telling::nothing);
                for (const auto& act : list_acts(occasion)) {
                    const auto text = act.to_text();
                    try_act(trial_of(state, occasion, act), name + text.substr(text.find(' ')));
                }
                return;
            }
            if (const auto& verdict = world().judge.verdict(); !verdict.empty()) {
                complain(cat(name, ", without an act and with luck ", state.luck, ": ", verdict));
                return;
            }
        }
        complain(
            cat(name,
                ": no promotion is refused that would lose a commit, so this state tests nothing"));
    }

    /// For the world as it is.
    std::vector<Fault> list_acts(const Occasion& occasion)
    {
        auto acts = acts_on_cluster();
        for (const auto& row : stored::table) {
            if (occasion.restarts_cluster && ends_with_boot(row)) {
                continue;
            }
            for (auto& act : acts_on_row(row)) {
                used_rows_.insert(row.name);
                acts.push_back(std::move(act));
            }
        }
        return acts;
    }

    void try_act(const History& trial, const std::string& name)
    {
        if (!search_.only.empty() && !fits(search_.only, name)) {
            return;
        }
        ++done_;
        const auto course = run(trial, name == search_.only ? Telling::story : Telling::nothing);
        for (const auto& line : course.story) {
            print_line(line.to_text());
        }
        const auto exception = std::ranges::find_if(
            exceptions_, [&](const Exception& one) { return fits(one.pattern, name); });
        if (course.verdict.empty()) {
            if (world().administrator.is_busy()) {
                complain(cat("'", name, "': the act has not ended, so this trial tests nothing"));
            }
        } else if (exception != exceptions_.end()) {
            ++exception->uses;
        } else {
            complain(cat("'", name, "': ", course.verdict));
        }
    }

    const ForgettingSearch& search_;
    std::vector<Exception> exceptions_;
    std::set<std::string_view> used_rows_;
    int done_ = 0;
    int failed_ = 0;
};

} // namespace

int search_by_forgetting(const ForgettingSearch& search)
{
    std::error_code error;
    const std::filesystem::directory_iterator folder(search.folder, error);
    if (error) {
        print_line(cat(search.folder, ": ", error.message()));
        return 2;
    }
    std::set<std::filesystem::path> states(begin(folder), end(folder));
    const auto exceptions = std::filesystem::path(search.folder) / "exceptions";
    states.erase(exceptions);
    Forgetter forgetter(search);
    forgetter.read_exceptions(text_of_file(exceptions));
    for (const auto& state : states) {
        forgetter.try_state(state);
    }
    return forgetter.finish();
}

} // namespace simulation
