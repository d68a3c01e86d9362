// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/term/writer_record.h"

#include "lib/base/cat.h"
#include "lib/base/field_table.h"
#include "lib/base/percent_text.h"
#include "lib/base/text.h"

#include <algorithm>
#include <utility>

namespace mmm::model {

namespace {

/// An unknown binlog position is an empty text.
std::optional<LogPlace> place_in(std::string_view text)
{
    const auto place = text.empty() ? LogPlace{} : LogPlace::parse(text);
    return place ? std::optional(*place) : std::nullopt;
}

std::string text_of_place(const LogPlace& place)
{
    return place.known() ? place.to_text() : "";
}

/// Names may hold any character; those that mean something here or to Pacemaker's tools are written
/// as %XX.
std::string text_of_names(const std::vector<std::string>& names)
{
    const auto is_special = [](char letter) {
        constexpr std::string_view special = "%,;=\"\\&<>";
        return static_cast<unsigned char>(letter) <= ' ' || special.contains(letter);
    };
    std::vector<std::string> words;
    words.reserve(names.size());
    for (const auto& name : names) {
        words.push_back(percent_encode(name, is_special));
    }
    return join(words, ",");
}

std::vector<std::string> names_in(std::string_view text)
{
    auto names = split(text, ",");
    for (auto& name : names) {
        name = percent_decode(name);
    }
    return names;
}

std::uint64_t number_written(const Transactions& transactions)
{
    return Transactions().missing_up_to(transactions.of_writers());
}

/// "HOST/on/LEFT_AT/SERVER_ID/UUID,..."
std::string text_of_replicas(const std::vector<KnownReplica>& replicas)
{
    std::vector<std::string> words;
    words.reserve(replicas.size());
    for (const auto& [host, identity, may_acknowledge, left_at] : replicas) {
        words.push_back(
            cat(host,
                may_acknowledge ? "/on/" : "/off/",
                left_at,
                "/",
                identity.server_id,
                "/",
                identity.uuid));
    }
    return join(words, ",");
}

std::optional<std::vector<KnownReplica>> replicas_in(std::string_view text)
{
    std::vector<KnownReplica> replicas;
    for (const auto& word : split(text, ",")) {
        auto parts = split(word, "/");
        parts.resize(5);
        const auto left_at = parse_number<std::uint64_t>(parts[2]);
        const auto id = parse_number<std::uint32_t>(parts[3]);
        if (!left_at || !id) {
            return std::nullopt;
        }
        replicas.push_back({parts[0], {*id, parts[4]}, parts[1] != "off", *left_at});
    }
    return replicas;
}

/// `durability` is the stored one, which may differ from the record's.
void list_record_fields(auto& table, auto& record, auto& durability)
{
    const FieldFormat as_place{text_of_place, place_in};
    const FieldFormat as_names{text_of_names, names_in};
    const FieldFormat as_sentence{
        [](const std::string& text) { return text_of_names({text}); }, percent_decode};
    const FieldFormat as_hosts{
        [](const std::vector<std::string>& hosts) { return join(hosts, ","); },
        [](std::string_view text) { return split(text, ","); }};
    table.required_field("move", record.move);
    table.required_field("writer", record.writer);
    table.field(
        "durability",
        durability,
        FieldFormat{[](Durability value) { return to_text(value); }, parse_durability});
    table.field("opened", record.opened);
    table.field("opened_place", record.opened_place, as_place);
    table.field("former", record.former);
    table.field("former_place", record.former_place, as_place);
    table.field("opened_at", record.opened_at_ms);
    table.field("absent", record.absent, as_hosts);
    if (table.has("server_id", record.identity.server_id != 0)) {
        table.field("server_id", record.identity.server_id);
        table.field("uuid", record.identity.uuid);
    }
    if (table.has("events", record.events)) {
        table.field("events", *record.events, as_names);
    }
    table.field_if_set("first", record.is_written_first);
    table.field_if_set("loss", record.possible_loss, as_names);
    table.field_if_set("override", record.accepted_loss, as_names);
    table.field_if_set("strangers", record.strangers, as_sentence);
    table.field_if_set("broken_log", record.broken_log, as_sentence);
    table.field_if_set("unreplicated", record.unreplicated);
    table.field_if_set("site", record.site);
    table.field_if_set("alone", record.alone_since);
    table.field_if_set("data", record.whole_data);
    table.field_if_set("revision", record.revision);
    table.field_if_set("files", record.files);
    table.field_if_set("replicas", record.replicas, FieldFormat{text_of_replicas, replicas_in});
    table.fields_with_prefix("left.", record.left_with);
    table.field_if_set("unsynced", record.has_unsynced_commits);
}

} // namespace

const KnownReplica* WriterRecord::find_replica(const std::string& host) const
{
    const auto found = std::ranges::find(replicas, host, &KnownReplica::host);
    return found == replicas.end() ? nullptr : &*found;
}

KnownReplica& WriterRecord::replica(const std::string& host)
{
    const auto found = std::ranges::find(replicas, host, &KnownReplica::host);
    return found == replicas.end() ? replicas.emplace_back(KnownReplica{host}) : *found;
}

void WriterRecord::note_departure(const std::string& host, const Transactions& had)
{
    auto& known = replica(host);
    known.may_acknowledge = false;
    known.left_at = number_written(had);
    left_with[host] = had.of_writers().ahead_of(opened);
}

void WriterRecord::forget_departure(const std::string& host)
{
    replica(host).left_at = 0;
    left_with.erase(host);
}

bool WriterRecord::agrees_with_departure(const std::string& host, const Transactions& had) const
{
    const auto* known = find_replica(host);
    if (known == nullptr) {
        return true;
    }
    const auto left = left_with.find(host);
    const bool has_left = left != left_with.end();
    const auto noted = (has_left ? opened.merged_with(left->second) : opened).of_writers();
    // A host that is stopped after the writer was lost records its departure itself.
    const auto more = had.of_writers().ahead_of(noted);
    const bool is_later =
        identity.server_id == 0 ? !more.empty() : more.beyond_has_writes_of(identity, {});
    if (known->left_at != 0 && !has_left) { // noted by version 0.5.0
        return known->may_acknowledge ? is_later && number_written(had) > known->left_at
                                      : number_written(had) >= known->left_at;
    }
    return is_later || (!known->may_acknowledge && (!has_left || had.covers(noted)));
}

std::string WriterRecord::to_text() const
{
    // Older versions skip the field "alone", and must not trust the replicas either.
    const auto stored = is_alone() ? Durability::available : durability;
    FieldWriter table;
    list_record_fields(table, *this, stored);
    return table.line();
}

Result<WriterRecord> WriterRecord::parse(std::string_view text)
{
    WriterRecord record;
    FieldReader table(text);
    list_record_fields(table, record, record.durability);
    if (!table.damaged().empty()) {
        const auto name = table.damaged().front();
        return Error{
            Errc::malformed_input,
            cat("the record of the last writer has no usable \"",
                name,
                "\" (\"",
                table.text_of(name),
                "\")")};
    }
    record.durability = record.is_alone() ? Durability::lossless : record.durability;
    return record;
}

} // namespace mmm::model
