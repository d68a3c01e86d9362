// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Requests to mmm_broker, and its answers.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace mmm::cluster {

struct BrokerRequest {
    enum class Kind {
        update_attribute,    ///< in the attribute daemon: transient or private
        read_attribute,      ///< from the attribute daemon, for all nodes
        read_configuration,  ///< a permanent node attribute, for all nodes
        write_configuration, ///< a permanent node attribute of `node`
        draft_configuration, ///< the XML that would write it, the answer's only value
        read_status,         ///< a transient attribute as the scheduler sees it, for all nodes
        read_document,       ///< the whole configuration as XML, the answer's only value
        read_elements,       ///< the same for the elements at the XPath `name`, without children
        modify_document,     ///< merges the XML `value` into the CIB
        read_controller,     ///< the controller's state on `node`, by default on the coordinator
        prefer_role,         ///< prefers to promote resource `name` on `node`, for `value` seconds
        forget_role          ///< removes that preference
    };

    Kind kind = Kind::read_attribute;
    std::string name = {};                                   ///< of the attribute or resource
    std::string node = {};                                   ///< empty for the local node
    std::optional<std::string> value = {};                   ///< nullopt deletes the attribute
    std::optional<std::chrono::milliseconds> dampening = {}; ///< nullopt leaves it unchanged
    bool is_private = false;

    bool operator==(const BrokerRequest&) const = default;
};

/// Values by node name. Nodes without a value are left out.
using BrokerAnswer = std::map<std::string, std::string, std::less<>>;

std::string to_message(const BrokerRequest& request);
std::optional<BrokerRequest> parse_request(std::string_view message);

/// An empty `answer` means that the broker could not fulfil the request.
std::string to_message(const std::optional<BrokerAnswer>& answer);
std::optional<BrokerAnswer> parse_answer(std::string_view message);

} // namespace mmm::cluster
