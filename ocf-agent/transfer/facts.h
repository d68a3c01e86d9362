// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What the host that gives its data says of the copy, before it and after it.
#pragma once

#include "lib/base/result.h"
#include "lib/tools/adapters/tls/stream.h"
#include "lib/tools/model/copies/copy_way.h"

#include <string>
#include <string_view>

namespace mmm::transfer {

struct CopyFacts {
    model::CopyWay way = model::CopyWay::mariadb_backup;
    model::CopySource source;  ///< without its tools
    bool lists_tables = false; ///< send_tables() follows a copy that is complete

    /// "name=value" lines.
    [[nodiscard]] std::string to_text() const;

    /// Errors: malformed_input.
    static Result<CopyFacts> parse(std::string_view text);
};

/// The tables that the source had all the while it was copied. Errors: those of the stream.
Result<> send_tables(tls::Stream& stream, const model::TableFiles& files);

/// Errors: those of the stream; tool_failed with what the other host says of its failure.
Result<model::TableFiles> receive_tables(tls::Stream& stream);

} // namespace mmm::transfer
