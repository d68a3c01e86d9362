// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/cluster/broker_message.h"

#include "lib/base/text.h"

#include <array>
#include <utility>
#include <vector>

namespace mmm::cluster {

namespace {

using Kind = BrokerRequest::Kind;

/// Ends each field: no text of an attribute, and no argument of a program, has it.
constexpr char end_of_field = '\0';
constexpr std::string_view has_answered = "answer";

constexpr std::array<std::pair<Kind, std::string_view>, 12> kinds{
    {{Kind::update_attribute, "update"},
     {Kind::read_attribute, "read"},
     {Kind::read_configuration, "configuration"},
     {Kind::write_configuration, "configure"},
     {Kind::draft_configuration, "draft"},
     {Kind::read_status, "status"},
     {Kind::read_document, "document"},
     {Kind::read_elements, "elements"},
     {Kind::modify_document, "modify"},
     {Kind::read_controller, "controller"},
     {Kind::prefer_role, "prefer"},
     {Kind::forget_role, "forget"}}};

void add(std::string& message, std::string_view field)
{
    message += field;
    message += end_of_field;
}

std::vector<std::string> fields_of(std::string_view message)
{
    std::vector<std::string> fields;
    while (!message.empty()) {
        const auto end = message.find(end_of_field);
        if (end == std::string_view::npos) {
            return {}; // not whole
        }
        fields.emplace_back(message.substr(0, end));
        message.remove_prefix(end + 1);
    }
    return fields;
}

} // namespace

std::string to_message(const BrokerRequest& request)
{
    std::string message;
    for (const auto& [kind, word] : kinds) {
        if (kind == request.kind) {
            add(message, word);
        }
    }
    add(message, request.name);
    add(message, request.node);
    add(message, request.is_private ? "private" : "");
    add(message, request.dampening ? std::to_string(request.dampening->count()) : "");
    if (request.value) {
        add(message, *request.value);
    }
    return message;
}

std::optional<BrokerRequest> parse_request(std::string_view message)
{
    constexpr std::size_t without_value = 5;
    const auto fields = fields_of(message);
    if (fields.size() != without_value && fields.size() != without_value + 1) {
        return std::nullopt;
    }
    for (const auto& [kind, word] : kinds) {
        if (word != fields[0]) {
            continue;
        }
        BrokerRequest request{.kind = kind, .name = fields[1], .node = fields[2]};
        request.is_private = !fields[3].empty();
        if (const auto count = parse_number<int>(fields[4])) {
            request.dampening = std::chrono::milliseconds(*count);
        }
        if (fields.size() > without_value) {
            request.value = fields[without_value];
        }
        return request;
    }
    return std::nullopt;
}

std::string to_message(const std::optional<BrokerAnswer>& answer)
{
    std::string message;
    if (answer) {
        add(message, has_answered);
        for (const auto& [node, value] : *answer) {
            add(message, node);
            add(message, value);
        }
    } else {
        add(message, "failed");
    }
    return message;
}

std::optional<BrokerAnswer> parse_answer(std::string_view message)
{
    const auto fields = fields_of(message);
    if (fields.size() % 2 != 1 || fields.front() != has_answered) {
        return std::nullopt;
    }
    BrokerAnswer answer;
    for (std::size_t i = 1; i < fields.size(); i += 2) {
        answer[fields[i]] = fields[i + 1];
    }
    return answer;
}

} // namespace mmm::cluster
