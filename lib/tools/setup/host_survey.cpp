// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/host_survey.h"

#include "lib/base/cat.h"
#include "lib/base/format.h"
#include "lib/base/text.h"
#include "lib/db/connection.h"
#include "lib/model/server/applier_settings.h"
#include "lib/model/server/local_changes.h"
#include "lib/model/server/restart_changes.h"
#include "lib/tools/model/mmm_files/mmm_cluster_plan.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"
#include "lib/tools/setup/account_look.h"
#include "lib/tools/setup/described_settings.h"
#include "lib/tools/setup/installation.h"
#include "lib/tools/setup/interim_settings.h"
#include "lib/tools/setup/leave_plan.h"
#include "lib/tools/setup/machine_look.h"
#include "lib/tools/setup/running_server.h"
#include "lib/tools/setup/server_places.h"
#include "lib/tools/setup/settings_files.h"
#include "lib/tools/setup/site_settings.h"

#include <algorithm>
#include <iterator>
#include <ranges>

namespace mmm::config_tool {

namespace {

constexpr std::string_view all_accounts =
    "SELECT CONCAT('''', User, '''@''', Host, '''') FROM mysql.user";

Error bad_host(std::string message)
{
    return Error{Errc::bad_on_this_host, std::move(message)};
}

/// Looks at the host; the server runs, or is started.
class Look {
public:
    Look(const model::MmmConfig& config, ThisHost& host, bool may_start)
        : config_(config)
        , host_(host)
        , may_start_(may_start)
    {
    }

    HostSurvey take() &&
    {
        for (const auto step :
             {&Look::find_name,        &Look::check_address,   &Look::check_programs,
              &Look::find_cluster,     &Look::find_server,     &Look::check_option_file,
              &Look::start_server,     &Look::ask_server,      &Look::survey_server,
              &Look::find_files,       &Look::find_accounts,   &Look::find_privileges,
              &Look::find_expiry,      &Look::read_files,      &Look::find_origins,
              &Look::try_settings,     &Look::look_at_machine, &Look::find_running_member,
              &Look::find_use,         &Look::find_semi_sync,  &Look::find_taken_users,
              &Look::find_certificates}) {
            if (const auto done = (this->*step)(); !done) {
                // The cluster may have stopped the server of a host that joins during the survey.
                found_.is_stopped |=
                    situation_.has_cluster && situation_.server_id != 0 && !is_server_running();
                found_.situation = done.error();
                return std::move(found_);
            }
        }
        found_.situation = std::move(situation_);
        return std::move(found_);
    }

private:
    /// The directive "this", as MMM has it, or what the host calls itself.
    Result<> find_name()
    {
        const auto own = config_.top.given("this") ? config_.top.text("this") : host_.name();
        std::vector<std::string> names;
        for (const auto& host : config_.hosts) {
            names.push_back(host.name());
            if (is_called(own, host.name())) {
                situation_.name = host.name();
            }
        }
        if (const auto vote = model::third_vote_of(config_)) {
            names.push_back(vote->name);
        }
        if (situation_.name.empty()) {
            return bad_host(
                cat("this host calls itself \"",
                    own,
                    "\", but the configuration file has the hosts ",
                    join(names, ", "),
                    "; list each host under its own host name (uname -n)"));
        }
        return {};
    }

    Result<> check_address()
    {
        return check_own_address(host_, situation_.name, config_.host(situation_.name)->text("ip"));
    }

    Result<> check_programs()
    {
        RETURN_IF_ERROR(db::check_client_library());
        return check_cluster_programs(config_, host_);
    }

    Result<> find_server()
    {
        const auto found = find_installation(host_);
        RETURN_IF_ERROR(found);
        installation_ = *found;
        const auto root = find_root_login(host_, installation_);
        RETURN_IF_ERROR(root);
        found_.root = *root;
        return {};
    }

    Result<> check_option_file()
    {
        return check_family_of_option_file(
            host_, installation_, option_file_of(*config_.host(situation_.name)));
    }

    Result<std::vector<std::string>> ask(const std::string& statement)
    {
        return ask_values(host_, found_.root, statement);
    }

    /// A server that refuses root, or has no free connection, is running too.
    bool is_server_running()
    {
        const auto answer = ask("SELECT 1");
        return answer || answer.error().code != Errc::unreachable;
    }

    Result<> find_cluster()
    {
        const auto present = present_cluster(host_);
        situation_.has_sample_cluster = present == PresentCluster::sample;
        situation_.has_cluster = present == PresentCluster::real;
        const auto database = situation_.has_cluster
                                  ? host_.run(
                                        {"cibadmin",
                                         "--query",
                                         "--xpath",
                                         "//primitive[@provider='mmm'][@type='mysql']"})
                                  : std::string();
        found_.has_database = database && !trim(*database).empty();
        return {};
    }

    /// A server that runs without its unit is the cluster's, and systemd must not start another.
    Result<> start_server()
    {
        // The cluster stops the server of a host that joins, and the unit notices that only later.
        if (host_.run({"systemctl", "is-active", "--quiet", installation_.unit}) &&
            (!found_.has_database || is_server_running())) {
            situation_.unit = installation_.unit;
            return {};
        }
        if (is_server_running()) {
            return {};
        }
        found_.is_stopped = situation_.has_cluster || !may_start_;
        if (situation_.has_cluster) {
            return bad_host(formatted(
                "the database server is not running. If the cluster already manages it, "
                "mmm_control why {0} names the next step. If \"mmm_config apply\" has not been run "
                "yet: systemctl unmask {1}; systemctl start {1}",
                situation_.name,
                installation_.unit));
        }
        situation_.unit = installation_.unit;
        found_.start = cat("start ", installation_.unit);
        return may_start_ ? start_unit(host_, "start", installation_.unit)
                          : bad_host("the database server is not running");
    }

    Result<> ask_server()
    {
        const auto answer = ask("SELECT CONCAT(@@GLOBAL.server_id, ' ', VERSION())");
        if (!answer && answer.error().code == Errc::access_denied) {
            return bad_host(formatted(
                "the server is running, but refuses the login ({}). Put the current password into "
                "the section [client] of /root/.my.cnf. The temporary password of a new MySQL "
                "server must first be changed with ALTER USER",
                answer.error().message));
        }
        RETURN_IF_ERROR(answer);
        // Distributions say more behind the version: "11.8.9-MariaDB-0+deb13u1 from Debian".
        const auto words = split(join(*answer, ""));
        const auto series = words.size() >= 2 ? model::series_of_version(words[1]) : std::nullopt;
        if (!series) {
            return bad_host(cat("the server's version \"", join(*answer, ""), "\" is not known"));
        }
        situation_.series = *series;
        version_ = model::ServerVersion::parse(words[1]).value_or(version_);
        situation_.server_id = parse_number<std::uint64_t>(words[0]).value_or(0);
        if (!model::offers_clone(words[1])) {
            return {};
        }
        const auto plugin =
            ask("SELECT PLUGIN_STATUS FROM information_schema.PLUGINS WHERE "
                "PLUGIN_NAME = 'clone'");
        situation_.lacks_clone = plugin && plugin->empty();
        RETURN_IF_ERROR(plugin);
        return {};
    }

    Result<> survey_server()
    {
        const auto questions = survey_questions(version_);
        std::vector<std::string> statements;
        std::ranges::transform(
            questions, std::back_inserter(statements), &SurveyQuestion::statement);
        const auto rows = host_.ask_server(found_.root, statements);
        RETURN_IF_ERROR(rows);
        SurveyAnswers answers;
        for (const auto& [question, answer] : std::views::zip(questions, *rows)) {
            answers[question.name] = answer;
            found_.answers += answer_text(question.name, answer);
        }
        auto survey = survey_of(answers);
        RETURN_IF_ERROR(survey);
        situation_.survey = *std::move(survey);
        situation_.replicates = situation_.survey.facts.link.has_value();
        return {};
    }

    Result<> find_files()
    {
        const auto& described = *config_.host(situation_.name);
        const auto running = ask_running_server(host_, found_.root);
        RETURN_IF_ERROR(running);
        // A member's server may still run in its unit, with options that are in our file by now.
        if (!situation_.unit.empty() && !found_.has_database) {
            auto options = lines_of_command_line(running->command_line, option_file_of(described));
            RETURN_IF_ERROR(options);
            situation_.unit_options = *std::move(options);
        }
        auto& values = situation_.server.variables;
        values = {running->variables.begin(), running->variables.end()};
        // 8.0 shows the name that it has made itself as if an option had said so.
        const auto& relay = values["relay_log"];
        const auto host = values["hostname"].substr(0, values["hostname"].find('.'));
        const bool is_named =
            !relay.empty() && !(relay.starts_with(host) && relay.ends_with("-relay-bin"));
        situation_.logs = {
            values["datadir"], values["log_bin_basename"], values["relay_log_basename"], is_named};
        // In a cluster that exists the operator may have set these parameters by hand.
        return situation_.has_cluster ? Result<>()
                                      : check_places(host_, described, running->variables);
    }

    Result<> find_accounts()
    {
        const auto agent = agent_account(config_);
        RETURN_IF_ERROR(agent);
        const auto there = ask(std::string(all_accounts));
        RETURN_IF_ERROR(there);
        const auto& lines = *there;
        situation_.server.accounts = lines;
        auto use = find_account_use(
            {config_, host_, situation_.name, found_.root, found_.has_database}, lines);
        RETURN_IF_ERROR(use);
        situation_.account_use = *std::move(use);
        const auto wanted = wanted_accounts(config_, situation_.account_use);
        RETURN_IF_ERROR(wanted);
        user_of_replicas_ = wanted->back().substr(0, wanted->back().find('@') + 1);
        const auto schemas =
            ask("SELECT SCHEMA_NAME FROM information_schema.SCHEMATA WHERE SCHEMA_NAME NOT IN "
                "('mysql', 'sys', 'information_schema', 'performance_schema', 'test') LIMIT 1");
        RETURN_IF_ERROR(schemas);
        situation_.server.has_own_schemas = !schemas->empty() || situation_.survey.is_in_use();
        std::ranges::copy_if(
            *wanted, std::back_inserter(situation_.accounts), [&](const std::string& account) {
                return std::ranges::contains(lines, account);
            });
        // A failed login is logged, and may count towards a delay or a lock.
        const bool has_agent = std::ranges::any_of(lines, [&](const std::string& account) {
            return account.starts_with(cat("'", agent->user, "'@"));
        });
        situation_.lets_agent_in =
            has_agent &&
            ask_rows(host_, {found_.root.endpoint, {agent->user, agent->password}}, "SELECT 1")
                .has_value();
        return {};
    }

    /// An upgrade of the server leaves the accounts as the older series had them.
    Result<> find_privileges()
    {
        const auto& series = situation_.series;
        const bool dislikes_native = series.has(model::Capability::native_password_off);
        const auto native = dislikes_native
                                ? ask(cat(all_accounts, " WHERE plugin = 'mysql_native_password'"))
                                : std::vector<std::string>();
        RETURN_IF_ERROR(native);
        for (const auto& account : situation_.accounts) {
            const auto grants = ask(cat("SHOW GRANTS FOR ", account));
            RETURN_IF_ERROR(grants);
            std::vector<std::string> granted;
            for (const auto& line : *grants) {
                std::ranges::move(model::privileges_in_grant(line), std::back_inserter(granted));
            }
            const auto needed = account.starts_with(user_of_replicas_)
                                    ? model::replication_privileges(series)
                                    : model::agent_privileges(series);
            situation_.lacks_privileges |= !model::not_granted(needed, granted).empty();
            situation_.has_outdated_login |= contains(*native, account);
        }
        return {};
    }

    /// An account with a lifetime of its own has that on purpose.
    Result<> find_expiry()
    {
        if (parse_number<int>(situation_.server.variables["default_password_lifetime"])
                .value_or(0) == 0) {
            return {};
        }
        const auto by_default =
            ask(situation_.series.family == model::ServerFamily::mysql
                    ? cat(all_accounts, " WHERE password_lifetime IS NULL")
                    : std::string(
                          "SELECT CONCAT(QUOTE(User), '@', QUOTE(Host)) FROM mysql.global_priv "
                          "WHERE IFNULL(JSON_VALUE(Priv, '$.password_lifetime'), -1) = -1"));
        RETURN_IF_ERROR(by_default);
        const auto& lines = *by_default;
        std::ranges::copy_if(
            situation_.accounts,
            std::back_inserter(situation_.expiring_accounts),
            [&](const std::string& account) { return contains(lines, account); });
        return {};
    }

    Result<> read_files()
    {
        const auto path = find_settings_path(host_, installation_);
        RETURN_IF_ERROR(path);
        situation_.settings_path = *path;
        situation_.settings = read_settings(host_, *path);
        situation_.exposes_secret = exposes_secret(host_, *path);
        if (const auto copy = cat(*path, ".old"); exposes_secret(host_, copy)) {
            situation_.machine_steps.push_back(
                {cat("make ", copy, " readable by root only"), {"chmod", "600", copy}});
        }
        const auto option_file = option_file_of(*config_.host(situation_.name));
        if (const auto options = host_.read(option_file);
            options && !includes_settings(*options, situation_.settings_path) &&
            !has_read_settings()) {
            situation_.option_file_without_settings = option_file;
        }
        // The preflight tells of a program or an option file that cannot be used.
        situation_.defaults = read_defaults(host_, *config_.host(situation_.name)).value_or("");
        situation_.credentials = host_.read(passwords_path(config_)).value_or("");
        situation_.monitor_file = host_.read(monitor_path).value_or("");
        find_running_users();
        situation_.enabled_units = enabled_server_units(host_);
        return {};
    }

    void find_running_users()
    {
        if (!found_.has_database) {
            return;
        }
        for (const std::string kind : {"agent", "replication"}) {
            const auto user = host_.run(
                {"crm_resource",
                 "--resource",
                 std::string(model::database_id),
                 "--get-parameter",
                 kind + "_user"});
            const auto words = split(user.value_or(""));
            situation_.running_users.push_back(words.empty() ? "mmm_" + kind : words.front());
        }
    }

    Result<> try_settings()
    {
        RETURN_IF_ERROR(try_described_settings(config_, situation_, host_, found_.root));
        situation_.static_variables = ask_static_variables(config_, situation_, host_, found_.root);
        return {};
    }

    Result<> find_origins()
    {
        const auto statement = model::origins_statement(situation_.series);
        const auto rows = statement.empty() ? db::Rows() : ask_rows(host_, found_.root, statement);
        RETURN_IF_ERROR(rows);
        const auto& variables = situation_.server.variables;
        model::RunningSettings running{{variables.begin(), variables.end()}};
        for (std::size_t row = 0; row < rows->size(); ++row) {
            running.origins[rows->first_text(row)] = rows->at(row).back().value_or("");
        }
        const auto command =
            model::defaults_command(situation_.series, program_of(*config_.host(situation_.name)));
        const auto help = command.empty() ? "" : host_.run(command).value_or("");
        running = model::without_defaults(std::move(running), help);
        situation_.origins = running.origins;
        const auto in_files = model::by_name(model::list_options(situation_.defaults));
        if (!situation_.defaults.empty() &&
            !model::changes_at_next_start(running, in_files, situation_.settings).empty()) {
            situation_.values_after_start = ask_meaning_of_options(
                model::list_options(situation_.defaults), *config_.host(situation_.name), host_);
        }
        situation_.meaning_of_described = ask_meaning_of_described(config_, situation_.name, host_);
        return {};
    }

    /// A server that the cluster runs has passed the preflight, however it finds its settings.
    [[nodiscard]] bool has_read_settings() const
    {
        return situation_.unit.empty() && !situation_.settings.empty();
    }

    Result<> look_at_machine()
    {
        if (!host_.exists(local_unit_file(installation_.unit))) {
            situation_.unit_to_mask = installation_.unit;
        }
        add_watchdog_step(config_, host_, situation_.machine_steps);
        const auto shadow = split(host_.read("/etc/shadow").value_or(""), "\n");
        situation_.has_cluster_password = has_cluster_password(config_, host_);
        // A site that uses crmsh needs no password there.
        situation_.is_hacluster_locked = host_.exists("/usr/sbin/pcs") &&
                                         std::ranges::any_of(shadow, [](const std::string& line) {
                                             return line.starts_with("hacluster:!") ||
                                                    line.starts_with("hacluster:*") ||
                                                    line.starts_with("hacluster::");
                                         });
        if (config_.top.given("cluster_password") &&
            (!situation_.has_cluster || situation_.is_hacluster_locked)) {
            add_pcsd_step(host_, situation_.machine_steps);
        }
        return {};
    }

    /// The first of the other hosts whose server has an answer, and that answer.
    std::pair<std::string, std::vector<std::string>> ask_other_hosts(const std::string& statement)
    {
        const auto agent = agent_account(config_);
        for (const auto& other : config_.hosts) {
            if (!agent || other.name() == situation_.name) {
                continue;
            }
            if (auto values = ask_values(host_, network_login(host_, other, *agent), statement);
                values && !values->empty()) {
                return {other.name(), *std::move(values)};
            }
        }
        return {};
    }

    /// On a member of a cluster, mmm_mond keeps a session of the agent's account over the socket.
    Result<> find_running_member()
    {
        if (!situation_.has_cluster) {
            situation_.running_member =
                ask_other_hosts(
                    "SELECT ID FROM information_schema.PROCESSLIST WHERE HOST = "
                    "'localhost' AND USER = SUBSTRING_INDEX(USER(), '@', 1)")
                    .first;
        }
        return {};
    }

    /// A server that the cluster has taken over is in its unit until its next restart.
    Result<> find_use()
    {
        const bool gets_other_data = !situation_.running_member.empty() ||
                                     (config_.top.given("source") && !found_.has_database);
        situation_.is_in_use = situation_.survey.is_in_use() && !gets_other_data;
        found_.has_old_settings = situation_.is_in_use && !situation_.unit.empty();
        // Pacemaker may be stopped on a member, whose settings must never open the server again.
        const auto& settings = situation_.settings;
        const bool has_final_settings =
            !settings.empty() && !are_interim(settings) && !is_plain_replication(settings);
        if (situation_.is_in_use && (found_.has_database || has_final_settings)) {
            situation_.unit.clear();
        }
        return {};
    }

    Result<> find_semi_sync()
    {
        if (situation_.series.family != model::ServerFamily::mysql) {
            return {};
        }
        const std::string installed =
            "SELECT name FROM mysql.plugin WHERE name LIKE 'rpl_semi_sync%'";
        const auto own = ask(installed);
        RETURN_IF_ERROR(own);
        const bool gets_copy = own->empty() && !situation_.is_in_use;
        situation_.installed_semi_sync = gets_copy ? ask_other_hosts(installed).second : *own;
        const auto folder = situation_.server.variables["plugin_dir"];
        situation_.can_load_semi_sync = host_.exists(cat(folder, "/semisync_master.so")) ||
                                        host_.exists(cat(folder, "/semisync_source.so"));
        return {};
    }

    /// Until the host has a file of passwords, an account of such a name is the site's.
    Result<> find_taken_users()
    {
        if (!situation_.is_in_use || !situation_.credentials.empty()) {
            return {};
        }
        for (const auto& account : model::mmm_accounts(config_).accounts) {
            const bool exists =
                std::ranges::any_of(situation_.server.accounts, [&](const std::string& name) {
                    return name.starts_with(cat("'", account.user, "'@"));
                });
            constexpr unsigned wrong_password = 1045;
            const auto login =
                exists ? ask_rows(
                             host_,
                             network_login(host_, *config_.host(situation_.name), account),
                             "DO 1")
                       : db::Rows();
            if (!login && login.error().number == wrong_password) {
                situation_.taken_users.push_back(account.user);
            }
        }
        return {};
    }

    Result<> find_certificates()
    {
        const auto& variables = situation_.server.variables;
        auto plan = plan_certificates(
            config_,
            {situation_.name,
             situation_.series,
             {variables.begin(), variables.end()},
             model::options_of_site(situation_.defaults, situation_.settings)},
            host_);
        RETURN_IF_ERROR(plan);
        situation_.certificates = *std::move(plan);
        return {};
    }

    const model::MmmConfig& config_;
    ThisHost& host_;
    bool may_start_;
    HostSurvey found_;
    model::ServerVersion version_;
    HostSituation situation_;
    Installation installation_;
    std::string user_of_replicas_; ///< "'mmm_replication'@"
};

} // namespace

HostSurvey survey_this_host(const model::MmmConfig& config, ThisHost& host, bool may_start)
{
    return Look(config, host, may_start).take();
}

} // namespace mmm::config_tool
