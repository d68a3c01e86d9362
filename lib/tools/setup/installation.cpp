// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/installation.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

namespace mmm::config_tool {

Result<Installation> find_installation(ThisHost& host)
{
    const std::vector<Installation> known{
        {"mariadb", "mariadb", {"/etc/mysql/mariadb.conf.d", "/etc/my.cnf.d"}},
        {"mysql", "mysql", {"/etc/mysql/mysql.conf.d", "/etc/mysql/conf.d", "/etc/my.cnf.d"}},
        {"mysqld", "mysql", {"/etc/my.cnf.d"}}};
    for (const auto& each : known) {
        if (host.exists(cat("/etc/systemd/system/", each.unit, ".service")) ||
            host.exists(cat("/lib/systemd/system/", each.unit, ".service"))) {
            return each;
        }
    }
    return Error{
        Errc::bad_on_this_host,
        "there is no systemd unit of a database server on this host; install mariadb-server, or "
        "MySQL's server"};
}

Result<> check_family_of_option_file(
    ThisHost& host, const Installation& installation, const std::string& option_file)
{
    if (installation.client != "mysql" || option_file != "/etc/mysql/my.cnf" ||
        !host.exists("/etc/mysql/mysql.cnf") ||
        trim(host.run({"readlink", "-f", option_file}).value_or("")) != "/etc/mysql/mariadb.cnf") {
        return {};
    }
    return Error{
        Errc::bad_on_this_host,
        "/etc/mysql/my.cnf leads to MariaDB's mariadb.cnf, so MySQL starts without the settings in "
        "/etc/mysql/mysql.conf.d. The package mariadb-common does that, which mmm-ha brought along "
        "up to 0.5.0. Nothing was changed. Type \"update-alternatives --set my.cnf "
        "/etc/mysql/mysql.cnf\", then this command again"};
}

std::string local_unit_file(const std::string& unit)
{
    return cat("/etc/systemd/system/", unit, ".service");
}

/// A masked unit is a link to /dev/null.
bool is_masked(ThisHost& host, const std::string& unit)
{
    const auto file = local_unit_file(unit);
    return host.exists(file) && !host.read(file);
}

/// Other names of a unit count as enabled for ever: the links say what starts at a boot.
std::vector<std::string> enabled_server_units(ThisHost& host)
{
    std::vector<std::string> units;
    for (const auto& [target, unit] :
         {std::pair{"multi-user", "mariadb.service"},
          std::pair{"multi-user", "mysql.service"},
          std::pair{"multi-user", "mysqld.service"},
          std::pair{"sockets", "mariadb.socket"}}) {
        if (host.exists(cat("/etc/systemd/system/", target, ".target.wants/", unit))) {
            units.emplace_back(unit);
        }
    }
    return units;
}

/// A socket that stays open would have systemd start the server when somebody connects.
Result<> disable_units(ThisHost& host, const std::vector<std::string>& units)
{
    for (const auto& unit : units) {
        std::vector<std::string> words{"systemctl", "disable", unit};
        if (unit.ends_with(".socket")) {
            words.insert(words.begin() + 2, "--now");
        }
        RETURN_IF_ERROR(host.run(words));
    }
    return {};
}

Result<std::string> find_settings_path(ThisHost& host, const Installation& installation)
{
    for (const auto& folder : installation.folders) {
        if (host.exists(folder)) {
            // Behind what the distributions put there, whose values would count otherwise.
            return cat(folder, "/zz-mmm.cnf");
        }
    }
    return Error{
        Errc::bad_on_this_host,
        cat("there is no directory for the server's settings: none of ",
            join(installation.folders, ", "),
            " exists")};
}

std::vector<std::string> warnings_of_upgrades(ThisHost& host, const model::ServerSeries& series)
{
    const auto says = [&](const std::vector<std::string>& argv, std::string_view word) {
        return host.run(argv).value_or("").contains(word);
    };
    if (series.family != model::ServerFamily::mysql ||
        !host.exists("/usr/bin/unattended-upgrade") || says({"apt-mark", "showhold"}, "mysql") ||
        says({"apt-config", "dump", "Unattended-Upgrade::Package-Blacklist"}, "mysql")) {
        return {};
    }
    return {"warning: unattended-upgrades would upgrade MySQL outside the cluster, and leave its "
            "package "
            "half configured. Hold the server's packages (apt-mark hold), and upgrade them during "
            "mmm_control restart --pause"};
}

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

} // namespace mmm::config_tool
