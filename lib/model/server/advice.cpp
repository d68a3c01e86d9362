// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/advice.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <algorithm>
#include <utility>

namespace mmm::model {

NextStep NextStep::of_command(std::string_view line, bool is_advised)
{
    NextStep step;
    step.parts.push_back({.command = split(line), .is_advised = is_advised});
    return step;
}

NextStep NextStep::reported(std::string text, std::string_view command)
{
    NextStep step;
    step.parts.push_back(
        {.prose = std::move(text),
         .command = split(command),
         .is_advised = !command.empty(),
         .is_reported = true});
    return step;
}

NextStep NextStep::fill(std::string_view text, std::initializer_list<NextStep> steps)
{
    constexpr std::string_view gap = "{}";
    NextStep whole;
    for (const auto& step : steps) {
        const auto end = text.find(gap);
        whole.parts.push_back({.prose = std::string(text.substr(0, end))});
        whole.parts.append_range(step.parts);
        text.remove_prefix(end == std::string_view::npos ? text.size() : end + gap.size());
    }
    whole.parts.push_back({.prose = std::string(text)});
    return whole;
}

NextStep NextStep::on(std::string_view host) &&
{
    for (auto& part : parts) {
        part.host = host;
    }
    return std::move(*this);
}

NextStep NextStep::for_database(std::string_view database) const
{
    const auto with_option = split("mmm_clone mmm_backup mmm_restore mmm_site");
    auto step = *this;
    for (auto& part : step.parts) {
        auto& words = part.command;
        if (part.is_reported && !part.prose.empty()) {
            part.prose += formatted(
                " (give mmm_control @{0}, and the other mmm_ commands --database {0})", database);
        }
        if (words.empty()) {
            continue;
        }
        if (words.front() == "mmm_control") {
            words.insert(words.begin() + 1, cat("@", database));
        } else if (contains(with_option, words.front())) {
            // The options of mmm_site belong to its subcommand.
            const auto place = words.front() == "mmm_site" ? words.end() : words.begin() + 1;
            words.emplace(words.emplace(place, database), "--database");
        }
    }
    return step;
}

std::string NextStep::text() const
{
    std::string text;
    for (const auto& part : parts) {
        text += part.prose + (part.is_reported ? "" : join(part.command, " "));
    }
    return text;
}

const NextStep::Part* NextStep::advised() const
{
    const auto found = std::ranges::find_if(parts, &Part::is_advised);
    return found == parts.end() ? nullptr : &*found;
}

NextStep alternative(std::string_view words, NextStep mentioned)
{
    mentioned.parts.front().prose = words;
    return mentioned;
}

std::string Advice::text() const
{
    return next.empty() ? cause : cat(cause, before_next_step, next.text());
}

} // namespace mmm::model
