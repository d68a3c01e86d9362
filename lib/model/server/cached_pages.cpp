// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/server/cached_pages.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/field_table.h"

#include <algorithm>
#include <array>
#include <limits>

namespace mmm::model {

namespace {

constexpr std::array<std::string_view, 5> warm_words{"list", "load", "working", "done", "failed"};

/// The widest gap that must be bridged so that at most `most` gaps stay open.
std::uint32_t widest_bridged_gap(const std::vector<PageId>& sorted, std::size_t most)
{
    std::vector<std::uint32_t> gaps;
    for (std::size_t next = 1; next < sorted.size(); ++next) {
        const auto& before = sorted[next - 1];
        if (sorted[next].space == before.space && sorted[next].page - before.page > 1) {
            gaps.push_back(sorted[next].page - before.page - 1);
        }
    }
    if (gaps.size() <= most) {
        return 0;
    }
    std::ranges::nth_element(
        gaps, gaps.begin() + static_cast<std::ptrdiff_t>(most), std::greater<>());
    return gaps[most];
}

std::string print_page_runs(const PageRuns& runs)
{
    std::string text;
    for (const auto& [first, length, cached] : runs) {
        text +=
            cat(text.empty() ? "" : ",", first.space, ":", first.page, ":", length, ":", cached);
    }
    return text;
}

std::optional<PageRuns> parse_page_runs(std::string_view text)
{
    PageRuns runs;
    for (const auto& word : split(text, ",")) {
        std::vector<std::uint32_t> numbers;
        for (const auto& part : split(word, ":")) {
            const auto number = parse_number<std::uint32_t>(part);
            if (!number) {
                return std::nullopt;
            }
            numbers.push_back(*number);
        }
        if (numbers.size() != 4 || numbers[2] == 0 ||
            numbers[2] > std::numeric_limits<std::uint32_t>::max() - numbers[1]) {
            return std::nullopt;
        }
        runs.push_back({{numbers[0], numbers[1]}, numbers[2], numbers[3]});
    }
    return runs;
}

void list_warm_fields(auto& table, auto& message)
{
    table.field("kind", message.kind, as_words<WarmMessage::Kind>(warm_words));
    table.required_field("id", message.id);
    table.field_if_set("percent", message.percent);
    table.field_if_set("runs", message.runs, FieldFormat{&print_page_runs, &parse_page_runs});
    table.field_if_set("error", message.error, FieldFormat{&encode_field, &decode_field});
}

} // namespace

std::optional<PageId> parse_page_line(std::string_view line)
{
    const auto comma = line.find(',');
    if (comma == std::string_view::npos) {
        return std::nullopt;
    }
    const auto space = parse_number<std::uint32_t>(line.substr(0, comma));
    const auto page = parse_number<std::uint32_t>(line.substr(comma + 1));
    return space && page ? std::optional(PageId{*space, *page}) : std::nullopt;
}

PageRuns sum_up_pages(std::vector<PageId> pages, std::size_t most)
{
    std::ranges::sort(pages);
    pages.erase(std::ranges::unique(pages).begin(), pages.end());
    const auto bridged = widest_bridged_gap(pages, most / 2);
    PageRuns runs;
    for (const auto& each : pages) {
        if (runs.empty() || runs.back().first.space != each.space ||
            each.page - runs.back().first.page - runs.back().length > bridged) {
            runs.push_back({each, 0, 0});
        }
        runs.back().length = each.page - runs.back().first.page + 1;
        ++runs.back().cached;
    }
    if (runs.size() > most) {
        std::ranges::stable_sort(runs, std::greater<>(), &PageRun::cached);
        runs.resize(most);
    }
    return runs;
}

std::string page_lines(const PageRuns& runs)
{
    std::string text;
    for (const auto& run : runs) {
        for (std::uint32_t offset = 0; offset < run.length; ++offset) {
            text += cat(run.first.space, ",", run.first.page + offset, "\n");
        }
    }
    return text;
}

std::string WarmMessage::to_text() const
{
    FieldWriter writer;
    list_warm_fields(writer, *this);
    return writer.line();
}

std::optional<WarmMessage> WarmMessage::parse(std::string_view text)
{
    FieldReader reader(text);
    WarmMessage message;
    list_warm_fields(reader, message);
    return reader.damaged().empty() ? std::optional(std::move(message)) : std::nullopt;
}

} // namespace mmm::model
