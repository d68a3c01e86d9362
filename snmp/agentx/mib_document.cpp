// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "snmp/agentx/mib_document.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/text.h"

namespace mmm::monitoring {

namespace {

struct ValueEncoder {
    std::string operator()(std::int32_t number) const { return cat("i", number); }

    std::string operator()(model::Gauge gauge) const { return cat("g", gauge.value); }

    std::string operator()(model::Counter counter) const { return cat("c", counter.value); }

    std::string operator()(model::LongCounter counter) const { return cat("l", counter.value); }

    std::string operator()(const std::string& octets) const
    {
        return cat("s", encode_field(octets));
    }
};

model::MibValue decode_value(char type, std::string_view text)
{
    const auto number = parse_number<std::uint64_t>(text).value_or(0);
    switch (type) {
    case 'i':
        return parse_number<std::int32_t>(text).value_or(0);
    case 'g':
        return model::Gauge{number};
    case 'c':
        return model::Counter{number};
    case 'l':
        return model::LongCounter{number};
    default:
        return decode_field(text);
    }
}

} // namespace

std::string encode_mib(const model::MibValues& values)
{
    std::string document;
    for (const auto& [path, value] : values) {
        for (const auto number : path) {
            document += cat(".", number);
        }
        document += cat(" ", std::visit(ValueEncoder{}, value), "\n");
    }
    return document;
}

model::MibValues decode_mib(std::string_view document)
{
    model::MibValues values;
    for (const auto& line : split(document, "\n")) {
        const auto space = line.find(' ');
        model::Oid path;
        for (const auto& number : split(line.substr(0, space), ".")) {
            path.push_back(parse_number<std::uint32_t>(number).value_or(0));
        }
        values[path] = decode_value(line.at(space + 1), line.substr(space + 2));
    }
    return values;
}

} // namespace mmm::monitoring
