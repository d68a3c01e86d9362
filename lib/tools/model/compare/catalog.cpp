// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/compare/catalog.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

#include <set>

namespace mmm::model {
namespace {

using DefinitionParts = std::map<std::string, std::string>;

void add_differing_parts(
    const DefinitionParts& one, const DefinitionParts& other, std::set<std::string>& names)
{
    for (const auto& [name, text] : one) {
        if (const auto found = other.find(name); found == other.end() || found->second != text) {
            names.insert(name);
        }
    }
}

} // namespace

std::string SchemaObject::to_text() const
{
    return cat(
        kind == "table" ? "" : cat(kind, " "),
        name.schema,
        name.name.empty() ? "" : ".",
        name.name);
}

bool StoredTable::has_own_rows() const
{
    return !contains(
        {"blackhole", "federated", "spider", "connect", "s3", "mrg_myisam"}, to_lower(engine));
}

std::string comparable_text(std::string_view text)
{
    constexpr std::string_view new_name = "utf8mb3";
    auto words = join(split(trim(text, "; \t\r\n")), " ");
    for (auto at = words.find(new_name); at != std::string::npos; at = words.find(new_name, at)) {
        words.replace(at, new_name.size(), "utf8");
    }
    return words;
}

std::map<SchemaObject, std::string>
compare_definitions(const Catalog& reference, const Catalog& host, bool is_same_version)
{
    std::map<SchemaObject, std::string> differences;
    for (const auto& [object, wanted] : reference.objects) {
        const auto found = host.objects.find(object);
        if (found == host.objects.end()) {
            differences[object] = "is missing";
            continue;
        }
        std::set<std::string> names;
        add_differing_parts(wanted.parts, found->second.parts, names);
        add_differing_parts(found->second.parts, wanted.parts, names);
        if (is_same_version) {
            add_differing_parts(wanted.printed_parts, found->second.printed_parts, names);
            add_differing_parts(found->second.printed_parts, wanted.printed_parts, names);
        }
        if (!names.empty()) {
            differences[object] = cat("has another definition (", join(names, ", "), ")");
        }
    }
    for (const auto& [object, definition] : host.objects) {
        if (!reference.objects.contains(object)) {
            differences[object] = "exists only on this host";
        }
    }
    return differences;
}

} // namespace mmm::model
