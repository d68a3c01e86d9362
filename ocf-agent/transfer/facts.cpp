// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/transfer/facts.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "ocf-agent/transfer/frames.h"

#include <utility>

namespace mmm::transfer {

std::string CopyFacts::to_text() const
{
    return lines_of(
        {{"way", std::string(model::to_text(way))},
         {"host", source.host},
         {"version", source.version},
         {"gtid", source.uses_gtid ? "1" : "0"},
         {"tables", lists_tables ? "1" : "0"},
         {"bytes", std::to_string(source.bytes)}});
}

Result<CopyFacts> CopyFacts::parse(std::string_view text)
{
    const auto values = values_in(text);
    const auto way = model::parse_copy_way(value_of(values, "way"));
    if (!way) {
        return Error{
            Errc::malformed_input, "the other host copies in a way that this one does not know"};
    }
    return CopyFacts{
        .way = *way,
        .source =
            {.host = value_of(values, "host"),
             .version = value_of(values, "version"),
             .uses_gtid = value_of(values, "gtid") == "1",
             .bytes = parse_number<std::uint64_t>(value_of(values, "bytes")).value_or(0)},
        .lists_tables = value_of(values, "tables") == "1"};
}

Result<> send_tables(tls::Stream& stream, const model::TableFiles& files)
{
    std::string lines;
    for (const auto& file : files) {
        lines += cat(file, "\n");
        if (lines.size() > largest_frame / 2) {
            if (auto sent = send_text(stream, FrameKind::facts, std::exchange(lines, "")); !sent) {
                return sent;
            }
        }
    }
    return send_text(stream, FrameKind::end, lines);
}

Result<model::TableFiles> receive_tables(tls::Stream& stream)
{
    model::TableFiles files;
    for (Frame frame; frame.kind != FrameKind::end;) {
        if (auto got = receive_frame(stream, frame); !got) {
            return std::move(got).error();
        }
        if (frame.kind == FrameKind::failure) {
            return Error{Errc::tool_failed, frame.text()};
        }
        const auto names = split(frame.text(), "\n");
        files.insert(names.begin(), names.end());
    }
    return files;
}

} // namespace mmm::transfer
