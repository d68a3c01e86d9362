// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/stranded/row_events.h"

#include "lib/base/cat.h"
#include "lib/model/binlog/binlog_event.h"

#include <algorithm>
#include <array>
#include <map>

namespace mmm::model {

namespace {

constexpr std::string_view damaged_changes = "its binary log events are damaged";

bool has_bit(std::string_view bitmap, std::size_t index)
{
    return index / 8 < bitmap.size() &&
           (unsigned{static_cast<unsigned char>(bitmap[index / 8])} >> index % 8 & 1U) != 0;
}

class ChangeReader {
public:
    /// `event` is without its checksum.
    void add(unsigned type, std::string_view event)
    {
        using namespace event_type;
        // GTIDs, the commit, what accompanies a statement, and a statement as a comment to its
        // rows.
        constexpr std::array without_changes{
            mysql_gtid,
            tagged_gtid,
            mariadb_gtid,
            xid,
            int_variable,
            random_seed,
            user_variable,
            rows_query,
            annotate_rows};
        ByteCursor body(event.substr(event_head_size));
        if (type == query) {
            add_statement(statement_in(event));
        } else if (type == table_map) {
            add_table(body);
        } else if (type >= write_rows_v1 && type < write_rows_v1 + 3) {
            add_rows(static_cast<Rows>(type - write_rows_v1), false, body);
        } else if (type >= write_rows && type < write_rows + 3) {
            add_rows(static_cast<Rows>(type - write_rows), true, body);
        } else if (!std::ranges::contains(without_changes, type)) {
            changes.unread =
                cat("events of type ", type, " are not supported (compressed, partial, XA)");
        }
        if (body.has_failed()) {
            changes.unread = damaged_changes;
        }
    }

    LoggedChanges changes;

private:
    enum class Rows { written, updated, deleted };

    struct Table {
        TableName name;
        std::vector<LoggedColumn> columns;
    };

    void add_statement(std::string_view text)
    {
        if (text.empty()) {
            changes.unread = damaged_changes;
        } else if (text != "BEGIN" && text != "COMMIT" && !text.starts_with("SAVEPOINT ")) {
            changes.statements.emplace_back(text);
        }
    }

    void add_table(ByteCursor& body)
    {
        auto& table = tables_[body.little(6)];
        body.bytes(2);
        for (auto* part : {&table.name.schema, &table.name.name}) {
            *part = body.bytes(body.little(1));
            body.bytes(1);
        }
        const auto types = body.bytes(body.packed());
        ByteCursor details(body.bytes(body.packed()));
        table.columns.clear();
        for (const char byte : types) {
            const unsigned type = static_cast<unsigned char>(byte);
            table.columns.push_back(
                {type, static_cast<unsigned>(details.little(detail_size(type)))});
        }
    }

    void add_rows(Rows kind, bool has_extra, ByteCursor& body)
    {
        const auto table = tables_.find(body.little(6));
        body.bytes(2);
        body.bytes(has_extra ? body.little(2) - 2 : 0);
        const auto count = body.packed();
        if (table == tables_.end() || count != table->second.columns.size() || count == 0) {
            changes.unread = damaged_changes;
            return;
        }
        const auto first = body.bytes((count + 7) / 8);
        const auto second = kind == Rows::updated ? body.bytes((count + 7) / 8) : first;
        while (body.left() > 0 && changes.unread.empty()) {
            const auto left = body.left();
            RowChange change{table->second.name, {}, {}};
            if (kind != Rows::written) {
                change.before = read_image(table->second, first, body);
            }
            if (kind != Rows::deleted) {
                change.after = read_image(table->second, second, body);
            }
            if (body.has_failed() || body.left() == left) {
                changes.unread = damaged_changes;
            } else {
                changes.rows.push_back(std::move(change));
            }
        }
    }

    /// What stands before a value that cannot be read is kept: mostly that is the key.
    RowImage read_image(const Table& table, std::string_view present, ByteCursor& body)
    {
        // A NULL takes a bit in the log, and many bytes here.
        constexpr std::size_t most_cells = 2'000'000;
        RowImage image(table.columns.size());
        cells_ += image.size();
        if (cells_ > most_cells) {
            changes.unread = "it has too many rows";
        }
        std::size_t count = 0;
        for (std::size_t i = 0; i < image.size(); ++i) {
            count += has_bit(present, i) ? 1U : 0U;
        }
        const auto nulls = body.bytes((count + 7) / 8);
        for (std::size_t i = 0, seen = 0; i < image.size() && changes.unread.empty(); ++i) {
            if (!has_bit(present, i)) {
                continue;
            }
            if (has_bit(nulls, seen++)) {
                image[i].kind = Cell::Kind::null;
            } else if (auto cell = read_cell(table.columns[i], body)) {
                image[i] = std::move(*cell);
            } else {
                changes.unread =
                    cat("column ",
                        i + 1,
                        " of ",
                        table.name.name,
                        " has a value that cannot be decoded");
            }
        }
        return image;
    }

    std::map<std::uint64_t, Table> tables_;
    std::size_t cells_ = 0;
};

} // namespace

bool events_have_checksums(std::string_view beginning)
{
    ByteCursor file(beginning);
    file.bytes(log_magic.size());
    const auto events = file.bytes(file.left());
    const auto head = head_of_event(events);
    // The first event names the algorithm in front of its own checksum.
    return head && head->size <= events.size() && events[head->size - event_checksum_size - 1] == 1;
}

LoggedChanges read_changes(std::string_view events, bool have_checksums)
{
    const auto frame = event_head_size + (have_checksums ? event_checksum_size : 0);
    ChangeReader reader;
    while (!events.empty() && reader.changes.unread.empty()) {
        const auto head = head_of_event(events);
        if (!head || head->size > events.size() || head->size < frame) {
            reader.changes.unread = damaged_changes;
            break;
        }
        reader.add(head->type, events.substr(0, event_head_size + head->size - frame));
        events.remove_prefix(head->size);
    }
    return std::move(reader.changes);
}

} // namespace mmm::model
