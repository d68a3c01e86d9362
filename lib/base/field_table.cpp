// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/base/field_table.h"

#include "lib/base/cat.h"
#include "lib/base/text_fields.h"

namespace mmm {

std::string FieldWriter::line() const
{
    std::string text;
    for (const auto& [name, value] : fields_) {
        text += cat(text.empty() ? "" : ";", name, "=", value);
    }
    return text;
}

void FieldWriter::add(std::string_view name, std::string text)
{
    fields_.emplace_back(name, std::move(text));
}

FieldReader::FieldReader(const FieldValues& values)
    : fields_(values.begin(), values.end())
{
}

FieldReader::FieldReader(std::string_view line)
{
    for (const auto& [name, value] : fields_in(line)) {
        fields_[name] = value;
    }
}

std::string_view FieldReader::text_of(std::string_view name) const
{
    const auto found = fields_.find(name);
    return found == fields_.end() ? std::string_view() : found->second;
}

} // namespace mmm
