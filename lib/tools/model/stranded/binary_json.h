// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// MySQL's binary form of a JSON document. Pure. Layout: MySQL's source documentation,
// json_binary.h.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace mmm::model {

/// The document as text. Nothing for damaged bytes, and for a document with a value that text
/// cannot give back with its type (a decimal number, a date).
std::optional<std::string> binary_json_text(std::string_view bytes);

} // namespace mmm::model
