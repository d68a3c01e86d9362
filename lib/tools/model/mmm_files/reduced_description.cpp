// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/mmm_files/reduced_description.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/secret_settings.h"

#include <algorithm>
#include <vector>

namespace mmm::model {

bool is_harmless(const MmmAssignment& line)
{
    if (line.section == MmmSection::server) {
        return is_harmless_setting(line.directive, line.value);
    }
    const bool is_free_text = std::ranges::any_of(
        split("_parameters _command _cmd _opts"),
        [&](const std::string& ending) { return line.directive.ends_with(ending); });
    return !is_mmm_secret(line.directive) && !is_free_text;
}

std::string file_with(const MmmAssignments& lines)
{
    std::string text;
    std::string closing_tag;
    for (const auto& line : lines) {
        if (line.directive.empty() || line.section == MmmSection::top) {
            text += closing_tag;
            closing_tag.clear();
        }
        if (line.directive.empty()) {
            const auto word = mmm_entry_name(line.section, "", "");
            text += cat("<", word, line.section_name.empty() ? "" : " ", line.section_name, ">\n");
            closing_tag = cat("</", word, ">\n");
        } else {
            text += cat(closing_tag.empty() ? "" : "    ", line.directive, " ", line.value, "\n");
        }
    }
    return text + closing_tag;
}

std::string description_for_vote(MmmAssignments lines, VoteNeeds needs)
{
    std::erase_if(lines, [needs](const MmmAssignment& line) {
        const bool is_needed =
            (line.directive == "cluster_password" && needs != VoteNeeds::nothing) ||
            (line.directive == "additional_parameters" && needs == VoteNeeds::all_of_a_node);
        return line.section == MmmSection::server || !(is_needed || is_harmless(line));
    });
    return cat(
        "# For the third vote only: secrets and server settings are left out. Never copy it to a "
        "host.\n",
        file_with(lines));
}

} // namespace mmm::model
