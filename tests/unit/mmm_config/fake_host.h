// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A host whose files are a map, and whose programs answer as they are told.
#pragma once

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/tools/setup/server_survey.h"
#include "mmm-compat/mmm_config/prepare_host.h"

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace mmm::config_tool {

class FakeHost final : public ThisHost {
public:
    std::string name() override { return host_name; }

    bool exists(const std::string& path) override
    {
        return files.contains(path) || folders.contains(path);
    }

    std::optional<std::string> read(const std::string& path) override
    {
        const auto found = files.find(path);
        return found == files.end() ? std::nullopt : std::optional(found->second);
    }

    Result<> write(const std::string& path, std::string_view text, bool is_secret) override
    {
        files[path] = std::string(text);
        if (is_secret) {
            secrets.insert(path);
        }
        return {};
    }

    Result<std::string> run(const std::vector<std::string>& argv, std::string_view input) override
    {
        const auto words = join(argv, " ");
        ran.emplace_back(words, input);
        for (const auto& [part, answer] : answers) {
            if (cat(words, " < ", input).find(part) != std::string::npos) {
                return answer;
            }
        }
        return std::string();
    }

    Result<std::string> run_labelled(
        std::string_view /*label*/,
        const std::vector<std::string>& argv,
        std::string_view input) override
    {
        return run(argv, input);
    }

    /// Counts as the command "sql USER", whose answer has tabs between its columns. The answer with
    /// the key "survey" is a whole report.
    Result<std::vector<db::Rows>>
    ask_server(const ServerLogin& login, const std::vector<std::string>& statements) override
    {
        const bool is_survey = statements.front().starts_with("SELECT VERSION() AS version");
        const auto answer =
            run({"sql", login.account.user},
                is_survey ? "survey" : cat(join(statements, ";\n"), ";\n"));
        RETURN_IF_ERROR(answer);
        std::vector<db::Rows> rows;
        if (is_survey) {
            for (const auto& question : survey_questions({})) {
                rows.push_back(answers_in(*answer)[question.name]);
            }
            return rows;
        }
        std::vector<db::Rows::Row> lines;
        for (const auto& line : split(*answer, "\n")) {
            lines.emplace_back(std::from_range, split(line, "\t"));
        }
        rows.assign(statements.size(), db::Rows({"first"}, lines));
        return rows;
    }

    Result<> run_to_its_end(const std::vector<std::string>& argv) override
    {
        RETURN_IF_ERROR(run(argv, {}));
        return {};
    }

    void tell(std::string_view step) override { told.emplace_back(step); }

    /// With sbd, and a device that stat and sysfs call a watchdog.
    void add_watchdog(const std::string& device)
    {
        files["/usr/sbin/sbd"] = "";
        files[device] = "";
        files["/sys/dev/char/10:130/uevent"] = "MAJOR=10\nMINOR=130\nDEVNAME=watchdog\n";
        answers.emplace_back("stat --dereference", std::string("crw------- 0xa 0x82\n"));
    }

    [[nodiscard]] std::vector<std::string> commands() const
    {
        std::vector<std::string> words;
        for (const auto& [command, input] : ran) {
            words.push_back(command);
        }
        return words;
    }

    /// What the program read that was run with these words.
    [[nodiscard]] std::string input_of(const std::string& part) const
    {
        for (const auto& [command, input] : ran) {
            if (input.find(part) != std::string::npos) {
                return input;
            }
        }
        return "";
    }

    std::string host_name = "M1";
    std::map<std::string, std::string> files;
    std::set<std::string> folders;
    std::set<std::string> secrets;
    std::vector<std::string> told;
    /// The first whose key is part of a command with what it reads; others print nothing.
    std::vector<std::pair<std::string, Result<std::string>>> answers;
    std::vector<std::pair<std::string, std::string>> ran;
};

class FakePreflight final : public Preflight {
public:
    Result<Findings>
    look(const model::ClusterDescription&, const std::string& name, const Outlook&) override
    {
        asked_as = name;
        return findings;
    }

    Result<ServerSurvey> survey(const model::ClusterDescription&, const std::string& host) override
    {
        return surveys.contains(host) ? Result(surveys.at(host))
                                      : Error{Errc::unreachable, "no route"};
    }

    Result<model::TransferLook> look_at_copy(
        const model::ClusterDescription& /*description*/,
        const std::string& /*name*/,
        const model::ServerFacts& /*facts*/,
        const AskAsRoot& /*ask*/) override
    {
        return Error{Errc::unsupported, "no files"};
    }

    Result<Comparison>
    compare_data(const model::ClusterDescription&, const std::vector<std::string>& hosts) override
    {
        compared = hosts;
        return comparison;
    }

    Result<model::ServerFacts>
    ask_server(const model::ResourceDefinition&, const std::string&) override
    {
        return server;
    }

    model::ServerFacts server;
    std::map<std::string, ServerSurvey> surveys;
    Findings findings;
    Comparison comparison;
    std::string asked_as;
    std::vector<std::string> compared;
};

} // namespace mmm::config_tool
