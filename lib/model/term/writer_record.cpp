// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/term/writer_record.h"

#include "lib/base/cat.h"
#include "lib/base/percent_text.h"
#include "lib/base/text.h"
#include "lib/base/text_fields.h"

#include <algorithm>
#include <utility>

namespace mmm::model {

namespace {

Error unreadable(std::string_view name, const Fields& fields)
{
    return Error{
        Errc::malformed_input,
        cat("the record of the last writer has no usable \"",
            name,
            "\" (\"",
            field(fields, name),
            "\")")};
}

/// A place that is not known is an empty text.
Result<LogPlace> place_in(const Fields& fields, std::string_view name)
{
    const auto text = field(fields, name);
    auto place = text.empty() ? Result<LogPlace>(LogPlace{}) : LogPlace::parse(text);
    return place ? place : Result<LogPlace>(unreadable(name, fields));
}

std::string text_of(const LogPlace& place)
{
    return place.known() ? place.to_text() : "";
}

/// Names may hold any character; those that mean something here or to Pacemaker's tools are written
/// as %XX.
std::string text_of(const std::vector<std::string>& names)
{
    const auto is_special = [](char letter) {
        constexpr std::string_view special = "%,;=\"\\&<>";
        return static_cast<unsigned char>(letter) <= ' ' ||
               special.find(letter) != std::string_view::npos;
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

/// Empty when there is nothing to say.
std::string sentences_field(std::string_view name, const std::vector<std::string>& sentences)
{
    const auto text = text_of(sentences);
    return text.empty() ? text : cat(";", name, "=", text);
}

} // namespace

std::string WriterRecord::to_text() const
{
    return cat(
        "move=",
        move,
        ";writer=",
        writer,
        ";durability=",
        // Older versions pass over the field "alone", and must not trust the replicas either.
        model::to_text(is_alone() ? Durability::available : durability),
        ";opened=",
        opened.to_text(),
        ";opened_place=",
        text_of(opened_place),
        ";former=",
        former,
        ";former_place=",
        text_of(former_place),
        ";opened_at=",
        opened_at_ms,
        ";absent=",
        join(absent, ","),
        identity.server_id == 0 ? ""
                                : cat(";server_id=", identity.server_id, ";uuid=", identity.uuid),
        events ? cat(";events=", text_of(*events)) : "",
        is_written_first ? ";first=1" : "",
        sentences_field("loss", possible_loss),
        sentences_field("override", accepted_loss),
        sentences_field("strangers", {strangers}),
        sentences_field("broken_log", {broken_log}),
        unreplicated.empty() ? "" : cat(";unreplicated=", unreplicated.to_text()),
        site == 0 ? "" : cat(";site=", site),
        is_alone() ? cat(";alone=", alone_since) : "");
}

Result<WriterRecord> WriterRecord::parse(std::string_view text)
{
    const auto fields = fields_in(text);
    WriterRecord record;
    const auto move = parse_number<std::uint64_t>(field(fields, "move"));
    if (!move) {
        return unreadable("move", fields);
    }
    record.move = *move;
    record.writer = field(fields, "writer");
    if (record.writer.empty()) {
        return unreadable("writer", fields);
    }
    const auto durability = parse_durability(field(fields, "durability"));
    if (!durability) {
        return unreadable("durability", fields);
    }
    record.alone_since = parse_number<std::int64_t>(field(fields, "alone")).value_or(0);
    record.durability = record.is_alone() ? Durability::lossless : *durability;
    auto opened = Transactions::parse(field(fields, "opened"));
    if (!opened) {
        return unreadable("opened", fields);
    }
    record.opened = std::move(*opened);
    auto opened_place = place_in(fields, "opened_place");
    auto former_place = place_in(fields, "former_place");
    if (!opened_place || !former_place) {
        return opened_place ? std::move(former_place).error() : std::move(opened_place).error();
    }
    record.opened_place = std::move(*opened_place);
    record.former_place = std::move(*former_place);
    record.former = field(fields, "former");
    record.opened_at_ms = parse_number<std::int64_t>(field(fields, "opened_at")).value_or(0);
    if (const auto events = find_field(fields, "events")) {
        record.events = names_in(*events);
    }
    record.is_written_first = field(fields, "first") == "1";
    record.possible_loss = names_in(field(fields, "loss"));
    record.accepted_loss = names_in(field(fields, "override"));
    record.strangers = percent_decode(field(fields, "strangers"));
    record.broken_log = percent_decode(field(fields, "broken_log"));
    auto unreplicated = Transactions::parse(field(fields, "unreplicated"));
    if (!unreplicated) {
        return unreadable("unreplicated", fields);
    }
    record.unreplicated = std::move(*unreplicated);
    record.site = parse_number<std::uint64_t>(field(fields, "site")).value_or(0);
    record.absent = split(field(fields, "absent"), ",");
    record.identity = {
        parse_number<std::uint32_t>(field(fields, "server_id")).value_or(0), field(fields, "uuid")};
    return record;
}

} // namespace mmm::model
