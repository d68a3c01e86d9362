// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/monitoring/status_text.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/text.h"
#include "lib/tools/model/control/wrapped_text.h"
#include "lib/tools/model/monitoring/recent_failover.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace mmm::model {

namespace {

std::string_view heading(const Assessment& judged)
{
    constexpr std::array<std::string_view, 4> words{"OK", "UNKNOWN", "WARNING", "CRITICAL"};
    return judged.is_maintenance && judged.level == StatusLevel::ok
               ? "MAINTENANCE"
               : words.at(static_cast<std::size_t>(judged.level));
}

class StatusPrinter {
public:
    explicit StatusPrinter(const StatusStyle& style)
        : style_(style)
    {
    }

    std::string print(const StatusView& view) &&
    {
        const auto& judged = view.seen.assessment;
        const auto warnings = judged.problems();
        add_paragraph(cat(heading(judged), ":"), judged.verdict, colour_of(judged.level), 2);
        if (const auto last = recent_failover(view.seen.moves, view.seen.taken_at); !last.empty()) {
            lines_.push_back(wrap_text(printable(last), style_.width, 2));
        }
        if (!view.rows.empty()) {
            lines_.emplace_back();
            add_table(view.rows);
        }
        if (!view.facts.empty()) {
            lines_.emplace_back();
            add_facts(view.facts);
        }
        if (!warnings.empty()) {
            lines_.emplace_back();
            lines_.push_back(painted("Warnings:", bold));
        }
        for (const auto& warning : warnings) {
            add_paragraph(cat("  ", warning.subject, ":"), warning.cause, bold, indent);
            if (!warning.next.empty()) {
                add_paragraph("    Next:", warning.next.text(), {}, indent + 2);
            }
        }
        return join(lines_, "\n");
    }

private:
    using Cells = std::array<StatusCell, status_columns.size()>;

    static constexpr std::size_t gap = 2;
    static constexpr std::size_t indent = 4;
    static constexpr std::size_t address_column = status_columns.size() - 1;
    static constexpr std::string_view bold = "1";

    /// Green, magenta, yellow and red.
    static std::string_view colour_of(StatusLevel level)
    {
        constexpr std::array<std::string_view, 4> codes{"1;32", "35", "1;33", "1;31"};
        return codes.at(static_cast<std::size_t>(level));
    }

    /// Below the verdict only what needs attention has a colour.
    static std::string_view colour_unless_ok(StatusLevel level)
    {
        return level == StatusLevel::ok ? std::string_view() : colour_of(level);
    }

    [[nodiscard]] std::string painted(const std::string& text, std::string_view code) const
    {
        return style_.colour && !code.empty() ? cat("\033[", code, "m", text, "\033[0m") : text;
    }

    /// Wraps first, because escape sequences take no room on the screen. `label` is coloured.
    void add_paragraph(
        const std::string& label, const std::string& text, std::string_view code, std::size_t hang)
    {
        const auto wrapped = wrap_text(printable(cat(label, " ", text)), style_.width, hang);
        const auto end = std::min(label.size(), wrapped.size());
        lines_.push_back(painted(wrapped.substr(0, end), code) + wrapped.substr(end));
    }

    void add_facts(const std::vector<StatusFact>& facts)
    {
        std::size_t longest = 0;
        for (const auto& fact : facts) {
            longest = std::max(longest, fact.label.size());
        }
        for (const auto& fact : facts) {
            add_paragraph(
                cat(fact.label, ":", std::string(longest - fact.label.size(), ' ')),
                fact.text,
                colour_unless_ok(fact.level),
                longest + 2);
        }
    }

    /// Keeps as many columns as fit. Each address gets a line of its own.
    void measure(const std::vector<Cells>& table)
    {
        std::size_t used = 0;
        for (std::size_t column = 0; column < status_columns.size(); ++column) {
            auto width = status_columns.at(column).size();
            for (const auto& cells : table) {
                const auto& text = cells.at(column).text;
                for (const auto& part :
                     column == address_column ? split(text) : std::vector{text}) {
                    width = std::max(width, part.size());
                }
            }
            if (column > 0 && used + width > style_.width) {
                return;
            }
            widths_.push_back(width);
            used += width + gap;
        }
    }

    /// `code` is for the whole line; if it is empty, each cell has the colour of its level.
    void add_line(const Cells& cells, std::string_view code)
    {
        std::string line;
        for (std::size_t column = 0; column < widths_.size(); ++column) {
            const auto& cell = cells.at(column);
            line +=
                painted(printable(cell.text), code.empty() ? colour_unless_ok(cell.level) : code);
            if (column + 1 < widths_.size()) {
                line.append(widths_[column] + gap - cell.text.size(), ' ');
            }
        }
        lines_.push_back(std::move(line));
    }

    void add_row(Cells cells)
    {
        if (widths_.size() == cells.size()) {
            for (auto& address : split(cells.back().text)) {
                cells.back().text = std::move(address);
                add_line(cells, {});
                cells = {};
            }
            return;
        }
        add_line(cells, {});
        std::vector<std::string> rest;
        for (auto column = widths_.size(); column < cells.size(); ++column) {
            if (cells.at(column).text != "-") {
                rest.push_back(cat(status_columns.at(column), ": ", cells.at(column).text));
            }
        }
        if (!rest.empty()) {
            add_paragraph(std::string(indent - 1, ' '), join(rest, "; "), {}, indent);
        }
    }

    void add_table(const std::vector<StatusRow>& rows)
    {
        std::vector<Cells> table;
        table.reserve(rows.size());
        for (const auto& row : rows) {
            table.push_back(status_cells(row));
        }
        measure(table);
        Cells titles;
        for (std::size_t column = 0; column < titles.size(); ++column) {
            titles.at(column).text = status_columns.at(column);
        }
        add_line(titles, bold);
        for (auto& cells : table) {
            add_row(std::move(cells));
        }
    }

    StatusStyle style_;
    std::vector<std::size_t> widths_; ///< of the columns that fit
    std::vector<std::string> lines_;
};

} // namespace

std::string status_text(const StatusView& view, const StatusStyle& style)
{
    return StatusPrinter(style).print(view);
}

std::pair<std::string, int> check_result(const Assessment& judged)
{
    const auto problems = judged.problems();
    auto line = cat("MMM ", heading(judged), " - ", judged.verdict);
    if (!problems.empty()) {
        line += cat(" ", printable(to_text(problems.front())));
        line += problems.size() > 1 ? cat(" (and ", problems.size() - 1, " more)") : "";
    }
    std::ranges::replace(line, '|', '/'); // performance data follows the first bar
    return {
        cat(line, " | problems=", problems.size()),
        std::array{0, 3, 1, 2}.at(static_cast<std::size_t>(judged.level))};
}

} // namespace mmm::model
