// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/findings/same_error.h"

#include "lib/base/text.h"
#include "lib/model/server/error_causes.h"

#include <algorithm>
#include <set>

namespace mmm::model {

namespace {

bool have_one_cause(const Finding& one, const Finding& other)
{
    const auto& a = *one.error;
    const auto& b = *other.error;
    const auto cause = cause_of_error(a.number);
    if (cause == ErrorCause::unknown) {
        return a.server == b.server && a.number == b.number &&
               (a.number != 0 || (one.code == other.code && one.next == other.next));
    }
    // A wrong password or a firewall may be on the host that tries.
    const bool has_same_witness =
        !is_of_server(cause) &&
        std::ranges::find_first_of(a.witnesses, b.witnesses) != a.witnesses.end();
    return cause == cause_of_error(b.number) && (a.server == b.server || has_same_witness);
}

/// Moves the first of `left`, and all with its cause, into the result.
std::vector<Finding*> take_group(std::vector<Finding*>& left)
{
    std::vector group{left.front()};
    left.erase(left.begin());
    for (std::size_t i = 0; i < group.size(); ++i) {
        const auto same = std::ranges::stable_partition(
            left, [&](const Finding* each) { return !have_one_cause(*group[i], *each); });
        group.append_range(same);
        left.erase(same.begin(), same.end());
    }
    return group;
}

} // namespace

void join_by_error(std::vector<Finding>& findings)
{
    std::vector<Finding*> left;
    for (auto& each : findings) {
        if (each.error) {
            left.push_back(&each);
        }
    }
    // What the hosts report comes before what this program has met, so all hosts say the same.
    std::ranges::stable_sort(left, std::greater<>(), [](const Finding* each) {
        return std::pair{each->level(), !each->error->witnesses.empty()};
    });
    std::set<std::size_t> repeated;
    while (!left.empty()) {
        const auto group = take_group(left);
        auto& head = *group.front();
        std::set<std::string> witnesses;
        std::set effects{head.error->effect};
        for (auto* each : group) {
            witnesses.insert(each->error->witnesses.begin(), each->error->witnesses.end());
            if (each == &head) {
                continue;
            }
            for (auto& other : findings) {
                other.root = other.root == each->id ? head.root : other.root;
            }
            each->is_consequence = true;
            each->cause = each->error->effect;
            each->next = {};
            if (!effects.insert(each->cause).second) {
                repeated.insert(each->id);
            }
        }
        if (!witnesses.empty() && witnesses != std::set{head.subject}) {
            head.cause += cat(
                " (tried from ", join(std::vector(witnesses.begin(), witnesses.end()), ", "), ")");
        }
    }
    std::erase_if(findings, [&](const Finding& each) { return repeated.contains(each.id); });
}

} // namespace mmm::model
