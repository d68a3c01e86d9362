// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// MySQL's binary form of a JSON document. Pure. Layout: MySQL's source documentation,
// json_binary.h.
#pragma once

#include "lib/tools/model/stranded/cell_values.h"

#include <optional>
#include <string_view>

namespace mmm::model {

/// The document as text, if MySQL's parser gives the same types and bits again. Otherwise a literal
/// of JSON_OBJECT and JSON_ARRAY. Nothing for damaged bytes, and for a value that SQL cannot write.
std::optional<Cell> json_cell(std::string_view bytes);

} // namespace mmm::model
