// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The definitions of a schema's tables, views, routines, triggers and events, in a form that two
// servers can be compared by. Pure.
#pragma once

#include "lib/tools/model/stranded/row_statements.h"

#include <compare>
#include <map>
#include <string>
#include <vector>

namespace mmm::model {

struct SchemaObject {
    TableName name;
    std::string kind = "table"; ///< also for a view or sequence; else "function", "trigger", ...

    /// "shop.orders", or "trigger shop.audit"
    [[nodiscard]] std::string to_text() const;
    bool operator==(const SchemaObject&) const = default;
    std::strong_ordering operator<=>(const SchemaObject&) const = default;
};

/// The parts of a definition by their names, like "column price" and "index PRIMARY".
struct ObjectDefinition {
    std::map<std::string, std::string> parts = {};
    /// Defaults and expressions, which each major version prints in its own way.
    std::map<std::string, std::string> printed_parts = {};

    bool operator==(const ObjectDefinition&) const = default;
};

/// MariaDB's WITH SYSTEM VERSIONING.
enum class Versioning {
    none,
    by_time,
    by_transaction ///< the history has transaction ids, which are each server's own
};

/// What is needed to read all rows of a table.
struct StoredTable {
    TableName name;
    std::string engine;
    std::vector<TableColumn> columns = {};
    /// The columns of a unique key without NULL in whose order the rows can be read; else empty.
    std::vector<TableColumn> key = {};
    bool is_key_primary = false;
    Versioning versioning = Versioning::none;
    bool is_sequence = false;

    /// False if the rows are nowhere, in other tables, or on other servers.
    [[nodiscard]] bool has_own_rows() const;

    /// True for the engines whose rows a crash can leave half changed.
    [[nodiscard]] bool lacks_transactions() const { return engine == "MyISAM" || engine == "Aria"; }

    bool operator==(const StoredTable&) const = default;
};

struct Catalog {
    std::map<SchemaObject, ObjectDefinition> objects = {};
    std::map<TableName, StoredTable> tables = {};

    bool operator==(const Catalog&) const = default;
};

/// A text of information_schema without what a dump, or a minor version, changes in that text.
std::string comparable_text(std::string_view text);

/// How the definitions of `host` differ from those of `reference`: a phrase for each such object.
/// Printed parts count only if both servers have the same major version.
std::map<SchemaObject, std::string>
compare_definitions(const Catalog& reference, const Catalog& host, bool is_same_version);

} // namespace mmm::model
