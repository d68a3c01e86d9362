// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/outline.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <cctype>
#include <utility>

namespace simulation {

using mmm::cat;

namespace {

bool is_digit(char character)
{
    return std::isdigit(static_cast<unsigned char>(character)) != 0;
}

std::string with_masters_exchanged(std::string text)
{
    for (std::size_t i = 0; i + 1 < text.size(); ++i) {
        if (text[i] == 'M' && (text[i + 1] == '1' || text[i + 1] == '2')) {
            text[i + 1] = text[i + 1] == '1' ? '2' : '1';
        }
    }
    return text;
}

std::string state_of(const Host& host)
{
    const auto& states = world().attributes.of_all(world().attribute("state"));
    const auto state = states.find(host.name);
    return state == states.end() ? "UNKNOWN" : state->second;
}

std::string end_of(const Host& host)
{
    if (!host.powered) {
        return cat(host.name, " is off");
    }
    const auto& now = world();
    if (&host == now.pacemaker.writers_address()) {
        return cat(host.name, " is ", state_of(host), ", the writer");
    }
    const auto* source = host.database.replica.source();
    const bool follows = host.database.listens() && source != nullptr &&
                         host.database.replica.receiver() == Replica::Receiver::running;
    const auto followed = std::ranges::find_if(
        now.hosts, [&](const auto& other) { return &other->database == source; });
    return cat(
        host.name, " is ", state_of(host), follows ? cat(", follows ", (*followed)->name) : "");
}

/// Acknowledged writes that the writer does not have.
std::size_t count_lost(const Host& writer)
{
    auto writes = writer.database.writes();
    std::ranges::sort(writes);
    return static_cast<std::size_t>(
        std::ranges::count_if(world().clients.acknowledged(), [&](int number) {
            return !std::ranges::binary_search(writes, number);
        }));
}

} // namespace

std::string without_numbers(std::string_view text)
{
    std::string result;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const bool is_within_word =
            i > 0 && std::isalnum(static_cast<unsigned char>(text[i - 1])) != 0;
        if (!is_digit(text[i]) || is_within_word) {
            result += text[i];
            continue;
        }
        result += 'N';
        while (i + 1 < text.size() &&
               (is_digit(text[i + 1]) ||
                std::string_view(".:-").find(text[i + 1]) != std::string_view::npos)) {
            ++i;
        }
    }
    return result;
}

void Outline::begin()
{
    if (!std::exchange(begun_, true)) {
        began_with_second_ = world().pacemaker.promoted() == world().hosts[1].get();
    }
}

void Outline::add(std::string line)
{
    if (begun_) {
        lines_.push_back(std::move(line));
    }
}

void Outline::ended(const Host& host, std::string_view action, std::string_view failure)
{
    if (begun_ && action != "monitor" && action != "notify") {
        add(cat(host.name, " ", action, failure.empty() ? "" : ": ", without_numbers(failure)));
    }
}

void Outline::fenced(const Host& host)
{
    add(cat(host.name, " is fenced"));
}

void Outline::told(std::string_view sentence)
{
    // Host states pass as the monitors happen to look.
    if (begun_ && !sentence.starts_with("State of host")) {
        add(without_numbers(sentence.substr(0, sentence.find(','))));
    }
}

std::vector<std::string> Outline::finish() const
{
    auto lines = lines_;
    for (const auto& host : world().hosts) {
        lines.push_back(cat("in the end ", end_of(*host)));
    }
    if (began_with_second_) {
        std::ranges::transform(lines, lines.begin(), with_masters_exchanged);
        // The hosts of the end in the order of their names again.
        std::ranges::sort(lines.begin() + static_cast<std::ptrdiff_t>(lines_.size()), lines.end());
    }
    if (const auto* writer = world().pacemaker.writers_address()) {
        lines.push_back(cat("in the end ", count_lost(*writer), " acknowledged writes are lost"));
    }
    return lines;
}

} // namespace simulation
