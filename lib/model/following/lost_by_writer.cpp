// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/model/following/lost_by_writer.h"

#include <string_view>

namespace mmm::model {

std::string lost_by_source(const ReplicationLink& link)
{
    constexpr int source_has_refused = 1236;
    constexpr std::string_view before = "is missing the GTID ";
    const auto begin = link.receiver_error.find(before);
    if (link.receiver != Receiver::stopped || link.receiver_errno != source_has_refused ||
        begin == std::string::npos) {
        return {};
    }
    const auto gtid = link.receiver_error.substr(begin + before.size());
    return gtid.substr(0, gtid.find(' '));
}

std::optional<Transactions>
before_lost_numbers(const ServerFacts& replica, const std::optional<WriterRecord>& term)
{
    const bool is_refused = replica.link && !lost_by_source(*replica.link).empty();
    return is_refused && term && !term->opened.covers(replica.executed.of_writers())
               ? std::optional(term->opened)
               : std::nullopt;
}

} // namespace mmm::model
