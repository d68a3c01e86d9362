// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/transfer/facts.h"

#include "lib/base/cat.h"
#include "lib/base/field_table.h"
#include "lib/base/text.h"
#include "ocf-agent/transfer/frames.h"

#include <utility>

namespace mmm::transfer {

namespace {

void list_copy_fields(auto& table, auto& facts)
{
    table.field(
        "way",
        facts.way,
        FieldFormat{[](model::CopyWay way) { return model::to_text(way); }, model::parse_copy_way});
    table.field("host", facts.source.host);
    table.field("version", facts.source.version);
    table.field("gtid", facts.source.uses_gtid);
    table.field("tables", facts.lists_tables);
    table.field("bytes", facts.source.bytes);
}

} // namespace

std::string CopyFacts::to_text() const
{
    FieldWriter writer;
    list_copy_fields(writer, *this);
    return lines_of(writer.values());
}

Result<CopyFacts> CopyFacts::parse(std::string_view text)
{
    CopyFacts facts;
    const auto values = values_in(text);
    FieldReader reader(values);
    list_copy_fields(reader, facts);
    if (!reader.damaged().empty()) {
        return Error{
            Errc::malformed_input,
            "the other host uses a copy method that this host does not know"};
    }
    return facts;
}

Result<> send_tables(tls::Stream& stream, const model::TableFiles& files)
{
    std::string lines;
    for (const auto& file : files) {
        lines += cat(file, "\n");
        if (lines.size() > largest_frame / 2) {
            RETURN_IF_ERROR(send_text(stream, FrameKind::facts, std::exchange(lines, "")));
        }
    }
    return send_text(stream, FrameKind::end, lines);
}

Result<model::TableFiles> receive_tables(tls::Stream& stream)
{
    model::TableFiles files;
    for (Frame frame; frame.kind != FrameKind::end;) {
        RETURN_IF_ERROR(receive_frame(stream, frame));
        if (frame.kind == FrameKind::failure) {
            return Error{Errc::tool_failed, frame.text()};
        }
        const auto names = split(frame.text(), "\n");
        files.insert(names.begin(), names.end());
    }
    return files;
}

} // namespace mmm::transfer
