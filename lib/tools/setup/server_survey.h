// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// What mmm_config asks a server that may be in use, before the cluster has it. The same questions
// go to the server as root on its own host, or over the agent's connection. Pure.
#pragma once

#include "lib/base/result.h"
#include "lib/db/rows.h"
#include "lib/model/server/server_facts.h"
#include "lib/model/server/server_version.h"
#include "lib/model/server/variable_table.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::config_tool {

struct ServerSurvey {
    model::ServerFacts facts = {};
    /// Those that the preflight judges, and a few more.
    model::ServerVariables variables = {};
    std::string link_user = {};            ///< with which it logs in to its source
    std::vector<std::string> tables = {};  ///< "schema.table", sorted; not the server's own
    std::vector<std::string> readers = {}; ///< the hosts that read its binary log
    std::vector<std::string> events = {};  ///< "schema.event" of those that are enabled

    /// Empty for a variable that the server lacks.
    [[nodiscard]] std::string variable(std::string_view name) const;
    [[nodiscard]] bool is_on(std::string_view name) const;
    [[nodiscard]] bool logs_replicated_changes() const;

    [[nodiscard]] bool takes_part_in_replication() const { return facts.link || !readers.empty(); }

    /// Somebody may rely on it.
    [[nodiscard]] bool is_in_use() const { return !tables.empty() || takes_part_in_replication(); }
};

struct SurveyQuestion {
    std::string name;
    std::string statement;
};

/// By the names of the questions.
using SurveyAnswers = std::map<std::string, db::Rows, std::less<>>;

/// None of them changes or locks anything. Ask them in this order.
std::vector<SurveyQuestion> survey_questions(const model::ServerVersion& version);

/// One answer, in the form in which a host's report carries it: tabs separate the columns.
std::string answer_text(std::string_view name, const db::Rows& rows);
std::string
answer_text(std::string_view name, std::string_view column, const std::vector<std::string>& values);

SurveyAnswers answers_in(std::string_view output);

/// The values of an answer with one column.
std::vector<std::string> values_of(const SurveyAnswers& answers, std::string_view name);

/// Errors: malformed_input if an answer is missing, or cannot be read.
Result<ServerSurvey> survey_of(const SurveyAnswers& answers);

} // namespace mmm::config_tool
