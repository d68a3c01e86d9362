// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "mmm-compat/mmm_config/prepare_host.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/db/connection.h"
#include "lib/db/login_paths.h"
#include "lib/model/server/applier_settings.h"
#include "lib/model/server/local_changes.h"
#include "lib/tools/model/control/restart_changes.h"
#include "lib/tools/model/mmm_files/votes_and_fencing.h"
#include "lib/tools/setup/account_look.h"
#include "lib/tools/setup/host_plan.h"
#include "lib/tools/setup/installation.h"
#include "lib/tools/setup/interim_settings.h"
#include "lib/tools/setup/leave_plan.h"
#include "lib/tools/setup/machine_look.h"
#include "mmm-compat/mmm_config/server_places.h"

#include <algorithm>
#include <iterator>

namespace mmm::config_tool {

namespace {

constexpr std::string_view all_accounts =
    "SELECT CONCAT('''', User, '''@''', Host, '''') FROM mysql.user";

Error bad_host(std::string message)
{
    return Error{Errc::bad_on_this_host, std::move(message)};
}

/// A masked unit is masked again after the start.
Result<> start_unit(ThisHost& host, const std::string& verb, const std::string& unit)
{
    const bool was_masked = is_masked(host, unit);
    auto done = was_masked ? host.run({"systemctl", "unmask", unit}) : std::string();
    done = done ? host.run({"systemctl", verb, unit}) : std::move(done);
    if (done && was_masked) {
        done = host.run({"systemctl", "mask", unit});
    }
    RETURN_IF_ERROR(done);
    return {};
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

    Result<HostSituation> take()
    {
        for (const auto step :
             {&Look::find_name,       &Look::check_address,       &Look::check_programs,
              &Look::find_cluster,    &Look::find_server,         &Look::check_option_file,
              &Look::start_server,    &Look::ask_server,          &Look::survey_server,
              &Look::find_files,      &Look::find_accounts,       &Look::find_privileges,
              &Look::find_expiry,     &Look::read_files,          &Look::find_origins,
              &Look::look_at_machine, &Look::find_running_member, &Look::find_use,
              &Look::find_semi_sync,  &Look::find_taken_users,    &Look::find_certificates}) {
            RETURN_IF_ERROR((this->*step)());
        }
        return std::move(situation_);
    }

    /// The start of a server that take() has found stopped, in words; else empty.
    [[nodiscard]] const std::string& start() const { return start_; }

    /// True if take() has found that the server does not run, and has not started it.
    [[nodiscard]] bool is_stopped() const { return is_stopped_; }

    /// The cluster of this host has the database.
    [[nodiscard]] bool has_database() const { return has_database_; }

    [[nodiscard]] const std::string& survey() const { return survey_; }

    /// A server in use that systemd has started lacks the settings that need a restart.
    [[nodiscard]] bool has_old_settings() const { return has_old_settings_; }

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
        return {};
    }

    Result<> check_option_file()
    {
        return check_family_of_option_file(
            host_, installation_, option_file_of(*config_.host(situation_.name)));
    }

    Result<std::string> ask(const std::string& statement)
    {
        // The server's default for sql_select_limit would cut the answers.
        return host_.run(
            {installation_.client, "--batch", "--skip-column-names"},
            cat("SET sql_select_limit = 1000000, sql_big_selects = 1, sql_mode = '';\n",
                statement));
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
        has_database_ = database && !trim(*database).empty();
        return {};
    }

    /// A server that runs without its unit is the cluster's, and systemd must not start another.
    Result<> start_server()
    {
        if (host_.run({"systemctl", "is-active", "--quiet", installation_.unit})) {
            situation_.unit = installation_.unit;
            return {};
        }
        if (ask("SELECT 1")) {
            return {};
        }
        is_stopped_ = situation_.has_cluster || !may_start_;
        if (situation_.has_cluster) {
            return bad_host(
                cat("the database server is not running. If the cluster manages it already: pcs "
                    "node unstandby ",
                    situation_.name,
                    ". If \"mmm_config apply\" has not been run yet: systemctl unmask ",
                    installation_.unit,
                    "; systemctl start ",
                    installation_.unit));
        }
        situation_.unit = installation_.unit;
        start_ = cat("start ", installation_.unit);
        return may_start_ ? start_unit(host_, "start", installation_.unit)
                          : bad_host("the database server is not running");
    }

    Result<> ask_server()
    {
        const auto answer = ask("SELECT CONCAT(@@GLOBAL.server_id, ' ', VERSION())");
        if (!answer) {
            return Error(answer.error())
                .during("could not query the server as root (if root has a password, put it into "
                        "/root/.my.cnf; the temporary password of a new MySQL must first be "
                        "changed by ALTER USER)");
        }
        // Distributions say more behind the version: "11.8.9-MariaDB-0+deb13u1 from Debian".
        const auto words = split(*answer);
        const auto series = words.size() >= 2 ? model::series_of_version(words[1]) : std::nullopt;
        if (!series) {
            return bad_host(cat("the server's version \"", trim(*answer), "\" is not known"));
        }
        situation_.series = *series;
        version_ = model::ServerVersion::parse(words[1]).value_or(version_);
        situation_.server_id = parse_number<std::uint64_t>(words[0]).value_or(0);
        if (!model::offers_clone(words[1])) {
            return {};
        }
        const auto plugin = ask("SELECT PLUGIN_STATUS FROM information_schema.PLUGINS WHERE "
                                "PLUGIN_NAME = 'clone'");
        situation_.lacks_clone = plugin && trim(*plugin).empty();
        RETURN_IF_ERROR(plugin);
        return {};
    }

    Result<> survey_server()
    {
        const auto answer = host_.run({installation_.client, "--batch"}, survey_script(version_));
        auto survey = answer ? survey_of(answers_in(*answer)) : answer.error();
        RETURN_IF_ERROR(survey);
        survey_ = *answer;
        situation_.survey = *std::move(survey);
        situation_.replicates = situation_.survey.facts.link.has_value();
        return {};
    }

    Result<> find_files()
    {
        const auto answer = ask("SHOW GLOBAL VARIABLES");
        RETURN_IF_ERROR(answer);
        auto& values = situation_.server.variables;
        for (const auto& line : split(*answer, "\n")) {
            const auto tab = std::min(line.find('\t'), line.size());
            values[line.substr(0, tab)] = trim(std::string_view(line).substr(tab));
        }
        socket_ = values["socket"];
        // 8.0 shows the name that it has made itself as if an option had said so.
        const auto& relay = values["relay_log"];
        const auto host = values["hostname"].substr(0, values["hostname"].find('.'));
        const bool is_named =
            !relay.empty() && !(relay.starts_with(host) && relay.ends_with("-relay-bin"));
        situation_.logs = {
            values["datadir"], values["log_bin_basename"], values["relay_log_basename"], is_named};
        // In a cluster that exists the operator may have set these parameters by hand.
        return situation_.has_cluster
                   ? Result<>()
                   : check_places(
                         host_, *config_.host(situation_.name), socket_, values["datadir"]);
    }

    Result<> find_accounts()
    {
        const auto login = agent_login(config_);
        RETURN_IF_ERROR(login);
        const auto there = ask(std::string(all_accounts));
        RETURN_IF_ERROR(there);
        const auto lines = split(*there, "\n");
        situation_.server.accounts = lines;
        const auto as_root = [this](const std::string& statement) { return ask(statement); };
        auto use = find_account_use(
            {config_, host_, situation_.name, installation_.client, as_root, has_database_}, lines);
        RETURN_IF_ERROR(use);
        situation_.account_use = *std::move(use);
        const auto wanted = wanted_accounts(config_, situation_.account_use);
        RETURN_IF_ERROR(wanted);
        user_of_replicas_ = wanted->back().substr(0, wanted->back().find('@') + 1);
        const auto schemas =
            ask("SELECT SCHEMA_NAME FROM information_schema.SCHEMATA WHERE SCHEMA_NAME NOT IN "
                "('mysql', 'sys', 'information_schema', 'performance_schema', 'test') LIMIT 1");
        RETURN_IF_ERROR(schemas);
        situation_.server.has_own_schemas =
            !trim(*schemas).empty() || situation_.survey.is_in_use();
        std::ranges::copy_if(
            *wanted, std::back_inserter(situation_.accounts), [&](const std::string& account) {
                return std::ranges::find(lines, account) != lines.end();
            });
        situation_.lets_agent_in = bool(host_.run(
            {std::string(db::without_login_paths),
             installation_.client,
             "--defaults-file=/dev/stdin",
             cat("--socket=", socket_),
             "--execute=SELECT 1"},
            *login));
        return {};
    }

    /// An upgrade of the server leaves the accounts as the older series had them.
    Result<> find_privileges()
    {
        const auto& series = situation_.series;
        const bool dislikes_native = series.has(model::Capability::native_password_off);
        const auto native = dislikes_native
                                ? ask(cat(all_accounts, " WHERE plugin = 'mysql_native_password'"))
                                : Result(std::string());
        RETURN_IF_ERROR(native);
        for (const auto& account : situation_.accounts) {
            const auto grants = ask(cat("SHOW GRANTS FOR ", account));
            RETURN_IF_ERROR(grants);
            std::vector<std::string> granted;
            for (const auto& line : split(*grants, "\n")) {
                std::ranges::move(model::privileges_in_grant(line), std::back_inserter(granted));
            }
            const auto needed = account.starts_with(user_of_replicas_)
                                    ? model::replication_privileges(series)
                                    : model::agent_privileges(series);
            situation_.lacks_privileges |= !model::not_granted(needed, granted).empty();
            situation_.has_outdated_login |= native->find(account) != std::string::npos;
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
        const auto by_default = ask(
            situation_.series.family == model::ServerFamily::mysql
                ? cat(all_accounts, " WHERE password_lifetime IS NULL")
                : std::string("SELECT CONCAT(QUOTE(User), '@', QUOTE(Host)) FROM mysql.global_priv "
                              "WHERE IFNULL(JSON_VALUE(Priv, '$.password_lifetime'), -1) = -1"));
        RETURN_IF_ERROR(by_default);
        const auto lines = split(*by_default, "\n");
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
        situation_.settings = host_.read(situation_.settings_path).value_or("");
        const auto option_file = option_file_of(*config_.host(situation_.name));
        if (const auto options = host_.read(option_file);
            options && !includes_settings(*options, situation_.settings_path) &&
            !has_read_settings()) {
            situation_.option_file_without_settings = option_file;
        }
        // The preflight tells of a program or an option file that cannot be used.
        situation_.defaults = read_defaults(host_, *config_.host(situation_.name)).value_or("");
        situation_.credentials = host_.read(passwords_path).value_or("");
        situation_.enabled_units = enabled_server_units(host_);
        return {};
    }

    Result<> find_origins()
    {
        const auto statement = model::origins_statement(situation_.series);
        const auto answer = statement.empty() ? Result(std::string()) : ask(statement);
        RETURN_IF_ERROR(answer);
        const auto& variables = situation_.server.variables;
        model::RunningSettings running{{variables.begin(), variables.end()}};
        for (const auto& line : split(*answer, "\n")) {
            if (const auto words = split(line); words.size() == 2) {
                running.origins[words[0]] = words[1];
            }
        }
        const auto command =
            model::defaults_command(situation_.series, program_of(*config_.host(situation_.name)));
        const auto help = command.empty() ? "" : host_.run(command).value_or("");
        situation_.origins = model::without_defaults(std::move(running), help).origins;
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

    /// Logs in over the network. `login` is an option file.
    Result<std::string>
    ask_host(const model::MmmValues& host, const std::string& login, std::string_view statement)
    {
        return ask_over_network(host_, installation_.client, host, login, statement);
    }

    /// The first of the other hosts whose server has an answer, and that answer.
    std::pair<std::string, std::string> ask_other_hosts(std::string_view statement)
    {
        const auto login = agent_login(config_);
        for (const auto& other : config_.hosts) {
            const auto answer = login && other.name() != situation_.name
                                    ? ask_host(other, *login, statement).value_or("")
                                    : "";
            if (!trim(answer).empty()) {
                return {other.name(), answer};
            }
        }
        return {};
    }

    /// On a member of a cluster, mmm_mond keeps a session of the agent's account over the socket.
    Result<> find_running_member()
    {
        if (!situation_.has_cluster) {
            situation_.running_member =
                ask_other_hosts("SELECT ID FROM information_schema.PROCESSLIST WHERE HOST = "
                                "'localhost' AND USER = SUBSTRING_INDEX(USER(), '@', 1)")
                    .first;
        }
        return {};
    }

    /// A server that the cluster has taken over is in its unit until its next restart.
    Result<> find_use()
    {
        const bool gets_other_data =
            !situation_.running_member.empty() || (config_.top.given("source") && !has_database_);
        situation_.is_in_use = situation_.survey.is_in_use() && !gets_other_data;
        has_old_settings_ = situation_.is_in_use && !situation_.unit.empty();
        // Pacemaker may be stopped on a member, whose settings must never open the server again.
        const auto& settings = situation_.settings;
        const bool has_final_settings =
            !settings.empty() && !are_interim(settings) && !is_plain_replication(settings);
        if (situation_.is_in_use && (has_database_ || has_final_settings)) {
            situation_.unit.clear();
        }
        return {};
    }

    Result<> find_semi_sync()
    {
        if (situation_.series.family != model::ServerFamily::mysql) {
            return {};
        }
        constexpr std::string_view installed =
            "SELECT name FROM mysql.plugin WHERE name LIKE 'rpl_semi_sync%'";
        const auto own = ask(std::string(installed));
        RETURN_IF_ERROR(own);
        const bool gets_copy = own->empty() && !situation_.is_in_use;
        situation_.installed_semi_sync =
            split(gets_copy ? ask_other_hosts(installed).second : *own);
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
            const auto login =
                exists ? ask_host(*config_.host(situation_.name), login_of(account), "DO 1")
                       : std::string();
            if (!login && login.error().message.find("ERROR 1045") != std::string::npos) {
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
    std::string start_;
    bool is_stopped_ = false;
    bool has_database_ = false;
    bool has_old_settings_ = false;
    model::ServerVersion version_;
    std::string survey_;
    HostSituation situation_;
    Installation installation_;
    std::string user_of_replicas_; ///< "'mmm_replication'@"
    std::string socket_; ///< a client that reads no option file of the host would not find it
};

/// Carries out one step.
struct Doer {
    ThisHost& host;
    std::string client;
    /// A client that stops at an error leaves super_read_only off.
    bool was_super_read_only = false;
    /// AccountChange::undo, while the accounts have passwords that their file lacks.
    std::string undo = {};

    [[nodiscard]] Result<> run_sql(const std::string& statements) const
    {
        auto done = statements.empty() ? Result<>()
                                       : said_nothing(host.run({client, "--batch"}, statements));
        if (!done && was_super_read_only) {
            static_cast<void>(host.run(
                {client, "--batch"}, "SET GLOBAL super_read_only = @@GLOBAL.read_only;\n"));
        }
        return done;
    }

    [[nodiscard]] Error with_old_passwords(const Error& error) const
    {
        const auto undone = run_sql(undo);
        return {
            error.code,
            cat(error.message,
                undone ? "; the old passwords are still valid"
                       : cat("; the old passwords could not be set again (",
                             undone.error().message,
                             "), so the agent may be locked out: fix the cause, and type "
                             "\"mmm_config host\" again"))};
    }

    Result<> operator()(const MakeAccounts& step)
    {
        if (const auto tried = run_sql(step.change.trial); !tried) {
            return Error{
                tried.error().code,
                cat(tried.error().message,
                    ". Nothing was changed. If the server's password policy is the cause, give "
                    "agent_password and replication_password in cluster.conf values that meet the "
                    "policy, on all hosts")};
        }
        const auto done = run_sql(step.change.statements);
        undo = done || !step.change.is_atomic ? step.change.undo : "";
        return done || step.change.undo.empty() ? done : Result<>(with_old_passwords(done.error()));
    }

    template<typename Step>

    requires requires(Step step) { step.statements; }

    Result<> operator()(const Step& step) const { return run_sql(step.statements); }

    Result<> operator()(const ChangeRunningServer& step) const
    {
        constexpr std::chrono::seconds patience{30};
        constexpr std::chrono::milliseconds pause{500};
        for (const auto& statement : step.statements) {
            RETURN_IF_ERROR(ask_until(
                Deadline::after(patience),
                pause,
                [&] { return run_sql(statement); },
                [](const Result<>& done) { return done.has_value(); }));
        }
        return {};
    }

    Result<> operator()(const WriteSettings& step) const
    {
        return host.write(step.path, step.text, false);
    }

    Result<> operator()(const WriteCertificates& step) const
    {
        return write_certificates(step, host);
    }

    Result<> operator()(const WritePasswords& step) const
    {
        const auto written = host.write(step.path, step.text, true);
        return written || undo.empty() ? written : Result<>(with_old_passwords(written.error()));
    }

    Result<> operator()(const RestartServer& step) const
    {
        RETURN_IF_ERROR(start_unit(host, "restart", step.unit));
        return run_sql(step.afterwards);
    }

    Result<> operator()(const DisableUnits& step) const { return disable_units(host, step.units); }

    Result<> operator()(const MaskUnit& step) const
    {
        return said_nothing(host.run({"systemctl", "mask", step.unit}));
    }

    Result<> operator()(const MachineStep& step) const
    {
        return said_nothing(host.run(step.argv, step.input));
    }

    Result<> operator()(const LeaveSampleCluster&) const
    {
        return said_nothing(host.run({"pcs", "cluster", "destroy"}));
    }

    Result<> operator()(const SetClusterPassword& step) const
    {
        return said_nothing(host.run({"chpasswd"}, cat("hacluster:", step.password, "\n")));
    }

    static Result<> said_nothing(const Result<std::string>& done)
    {
        RETURN_IF_ERROR(done);
        return {};
    }
};

/// Option files that cannot be read are a fault of the preflight.
std::vector<std::string>
foreign_changes(const HostSituation& situation, const std::vector<HostStep>& steps)
{
    if (situation.defaults.empty()) {
        return {};
    }
    auto own = situation.settings;
    for (const auto& step : steps) {
        const auto* const written = std::get_if<WriteSettings>(&step);
        own += written == nullptr ? "" : final_settings(written->text);
    }
    const auto& variables = situation.server.variables;
    return model::changes_at_next_start(
        {{variables.begin(), variables.end()}, situation.origins},
        model::by_name(model::list_options(situation.defaults)),
        own);
}

std::string text_of(const HostSituation& situation, const std::vector<HostStep>& steps)
{
    auto text = cat(situation.name, ", with ", situation.series.to_text(), ":\n");
    for (const auto& step : steps) {
        text += cat("  ", describe(step), "\n");
        const auto* const written = std::get_if<WriteSettings>(&step);
        for (const auto& effect :
             effects_on_application(situation.server, written == nullptr ? "" : written->text)) {
            text += cat("    ", effect, "\n");
        }
        if (written != nullptr && limits_log(written->text) && !limits_log(situation.settings)) {
            text += cat("    ", effect_of_log_limit(), "\n");
        }
    }
    text += steps.empty() ? "  nothing to do\n" : "";
    if (const auto changes = foreign_changes(situation, steps); !changes.empty()) {
        text +=
            cat("  the server's next start also changes these settings, which are not mmm-ha's; to "
                "keep "
                "a value, put it into an option file first\n    ",
                join(changes, "\n    "),
                "\n");
    }
    return situation.waits_for_apply()
               ? cat(text,
                     "  the server is in use: until \"mmm_config apply\" it keeps its role and its "
                     "replication, also after a reboot\n")
               : text;
}

/// A password that may be right already is set without a question.
bool needs_a_question(const std::vector<HostStep>& steps)
{
    return !std::ranges::all_of(steps, [](const HostStep& step) {
        return std::holds_alternative<SetClusterPassword>(step);
    });
}

std::string next_step(const model::MmmConfig& config, const HostSituation& host)
{
    const auto& name = host.name;
    if (host.has_cluster) {
        return cat(
            name,
            " is ready",
            host.waits_for_apply() ? "; once all hosts are, type on one of them: mmm_config apply"
                                   : "",
            "\n");
    }
    if (!host.running_member.empty()) {
        return cat(
            name,
            " is ready to join the running cluster; type on ",
            host.running_member,
            ": mmm_config apply\n");
    }
    std::vector<std::string> others;
    for (const auto& other : config.hosts) {
        if (other.name() != name) {
            others.push_back(other.name());
        }
    }
    if (const auto vote = model::third_vote_of(config)) {
        others.push_back(vote->name);
    }
    return cat(
        name,
        " is ready; once ",
        join(others, " and "),
        " are as well, type on one of them: mmm_config cluster\n");
}

/// `coming`: as Preflight::Outlook::settings.
Outcome judge(
    const Wanted& wanted,
    const HostSituation& host,
    Preflight& preflight,
    const std::string& coming)
{
    const auto found = preflight.look(
        wanted.description,
        host.name,
        {!host.running_member.empty(), coming, host.waits_for_apply()});
    if (!found) {
        return failed(found.error());
    }
    Outcome outcome{.messages = found->faults};
    for (const auto& warning : found->warnings) {
        outcome.messages.push_back(cat("warning: ", warning));
    }
    if (found->faults.empty()) {
        outcome.text = next_step(wanted.config, host);
    } else {
        outcome.exit_status = exit_failed;
    }
    return outcome;
}

} // namespace

Outcome prepare_host(
    const Wanted& wanted,
    const HostWish& wish,
    ThisHost& host,
    Preflight& preflight,
    const Confirm& confirm)
{
    Look look(wanted.config, host, !wish.dry_run);
    const auto situation = look.take();
    if (!look.start().empty()) {
        confirm.note(look.start());
        if (wish.dry_run) {
            return {
                .text = cat(look.start(), "; the further steps depend on the running server\n")};
        }
    }
    if (!situation) {
        return failed(situation.error());
    }
    const auto steps = plan_host(wanted.config, *situation);
    if (!steps) {
        return failed(steps.error());
    }
    const auto text = text_of(*situation, *steps);
    std::ranges::for_each(*steps, [&](const HostStep& step) { confirm.note(describe(step)); });
    if (wish.dry_run) {
        return {.text = text};
    }
    if (needs_a_question(*steps) && !wish.yes && !confirm(text)) {
        return {.messages = {"nothing was changed"}, .exit_status = exit_failed};
    }
    const auto super_read_only = situation->server.variables.find("super_read_only");
    Doer doer{
        host,
        situation->series.family == model::ServerFamily::mariadb ? "mariadb" : "mysql",
        super_read_only != situation->server.variables.end() && super_read_only->second == "ON"};
    const auto carry_out = [&](bool after_preflight) -> Result<> {
        for (const auto& step : *steps) {
            const bool is_due = std::holds_alternative<MaskUnit>(step) == after_preflight;
            if (auto done = is_due ? std::visit(doer, step) : Result<>(); !done) {
                return std::move(done).error().during(cat("could not ", describe(step)));
            }
        }
        return {};
    };
    if (const auto done = carry_out(false); !done) {
        return failed(done.error());
    }
    const auto addresses = member_addresses(wanted.config, situation->account_use);
    auto recorded = record_account_addresses(host, addresses);
    recorded = recorded && !look.has_database() ? forget_verified_servers(host) : recorded;
    if (!recorded) {
        return failed(recorded.error());
    }
    const auto coming =
        look.has_old_settings() ? host.read(situation->settings_path) : std::nullopt;
    auto outcome = judge(wanted, *situation, preflight, coming.value_or(""));
    if (const auto done = outcome.exit_status == exit_done ? carry_out(true) : Result<>(); !done) {
        return failed(done.error());
    }
    std::ranges::move(
        firewall_warnings(wanted.config, host, MachineKind::database),
        std::back_inserter(outcome.messages));
    if (const auto warning = warning_of_endless_log(*situation); !warning.empty()) {
        outcome.messages.push_back(warning);
    }
    add_new(outcome.messages, situation->certificates.warnings);
    add_new(outcome.messages, warnings_of_upgrades(host, situation->series));
    if (wish.yes) {
        outcome.text.insert(0, text);
    }
    return outcome;
}

HostPreview preview_host(const Wanted& wanted, ThisHost& host)
{
    Look look(wanted.config, host, false);
    const auto situation = look.take();
    const auto steps = situation ? plan_host(wanted.config, *situation) : situation.error();
    return {
        .is_stopped = look.is_stopped(),
        .is_member = look.has_database() || (situation && !situation->running_member.empty()),
        .survey = look.survey(),
        .text = steps ? text_of(*situation, *steps) : "",
        .refusal = steps ? "" : steps.error().message};
}

} // namespace mmm::config_tool
