// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/replace/journal.h"

#include "lib/base/cat.h"
#include "lib/base/state_file.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace mmm::replace {

namespace {

constexpr std::array<std::pair<Step, std::string_view>, 6> step_words{{
    {Step::copying, "copying"},
    {Step::emptied, "emptied"},
    {Step::replacing, "replacing"},
    {Step::joining, "joining"},
    {Step::giving, "giving"},
    {Step::ended, "ended"},
}};

std::string journal_path(const std::string& name)
{
    return cat("/var/lib/mmm-ha/mysql-", name, ".transfer");
}

} // namespace

Journal read_journal(const std::string& name)
{
    const auto values = read_state_file(journal_path(name));
    const auto word = value_of(values, "step");
    const auto* found =
        std::ranges::find(step_words, word, &decltype(step_words)::value_type::second);
    return {
        .transfer = value_of(values, "transfer"),
        .step = found == step_words.end() ? Step::none : found->first,
        .keeps_old = value_of(values, "keeps_old") == "true"};
}

Result<> write_journal(const std::string& name, const Journal& journal)
{
    const auto* word =
        std::ranges::find(step_words, journal.step, &decltype(step_words)::value_type::first);
    return write_state_file(
        journal_path(name),
        {{"transfer", journal.transfer},
         {"step", word == step_words.end() ? "" : std::string(word->second)},
         {"keeps_old", journal.keeps_old ? "true" : "false"}},
        Lasting::durable);
}

} // namespace mmm::replace
