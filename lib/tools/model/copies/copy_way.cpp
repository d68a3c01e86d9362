// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/copy_way.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/server/server_version.h"

#include <algorithm>
#include <array>
#include <utility>

namespace mmm::model {

namespace {

constexpr std::array<std::pair<CopyWay, std::string_view>, 5> names{{
    {CopyWay::mariadb_backup, "mariadb-backup"},
    {CopyWay::mysql_clone, "clone"},
    {CopyWay::packed_clone, "packed-clone"},
    {CopyWay::xtrabackup, "xtrabackup"},
    {CopyWay::files, "files"},
}};

ServerVersion release_of(std::string_view version)
{
    return ServerVersion::parse(version).value_or(ServerVersion{});
}

/// Without the family, which the version of a copying tool may not name.
std::pair<int, int> series(std::string_view version)
{
    const auto release = release_of(version);
    return {release.major, release.minor};
}

std::string series_text(std::string_view version)
{
    const auto [major, minor] = series(version);
    return cat(major, ".", minor);
}

/// XtraBackup 2.4 is for MySQL 5.6 and 5.7, later ones for the server's own series.
bool xtrabackup_fits(std::string_view tool, std::string_view server)
{
    return !version_has(server, Capability::data_dictionary) ? series(tool) == std::pair{2, 4}
                                                             : series(tool) == series(server);
}

Result<CopyChoice> choose_for_mariadb(const CopySource& source)
{
    if (!source.mariadb_backup) {
        return Error{
            Errc::missing_software,
            cat("mariadb-backup is not installed on ",
                source.host,
                "; install it (apt-get install mariadb-backup)")};
    }
    if (series(*source.mariadb_backup) != series(source.version)) {
        return Error{
            Errc::unsupported,
            cat("mariadb-backup ",
                series_text(*source.mariadb_backup),
                " cannot copy the server of ",
                source.host,
                ", which is MariaDB ",
                series_text(source.version),
                "; install the mariadb-backup of the server's major version")};
    }
    return CopyChoice{
        CopyWay::mariadb_backup,
        {cat(
            "mariadb-backup copies the data while the server of ", source.host, " keeps running")}};
}

CopyChoice choose_for_mysql(const CopySource& source)
{
    if (version_has(source.version, Capability::clone) && !source.not_innodb.empty()) {
        return {
            .way = CopyWay::packed_clone,
            .reasons = {cat(
                "MySQL's CLONE leaves out tables that are not InnoDB (",
                tables_text(source.not_innodb),
                "), so ",
                source.host,
                " first makes a full copy on its own disk, and blocks commits meanwhile")},
            .holds_commits = true};
    }
    if (version_has(source.version, Capability::clone)) {
        return {
            CopyWay::mysql_clone,
            {cat(
                "MySQL's CLONE fetches the data while the server of ",
                source.host,
                " keeps running")}};
    }
    if (source.xtrabackup && xtrabackup_fits(*source.xtrabackup, source.version)) {
        return {
            CopyWay::xtrabackup,
            {cat(
                "xtrabackup copies the data while the server of ", source.host, " keeps running")}};
    }
    return {
        CopyWay::files,
        {cat(
            "MySQL ",
            series_text(source.version),
            " has no CLONE, and ",
            source.host,
            source.xtrabackup ? cat(" has XtraBackup ",
                                    *source.xtrabackup,
                                    ", which does not support that version")
                              : " has no XtraBackup",
            ": its server is stopped while its files are copied")},
        true};
}

Result<> check_engines(const CopySource& source, CopyWay way)
{
    for (const auto& [engine, table] : source.other_engines) {
        if (way != CopyWay::files &&
            (way != CopyWay::mariadb_backup || to_lower(engine) != "rocksdb")) {
            return Error{
                Errc::refused,
                cat(source.host,
                    " has tables of the engine ",
                    engine,
                    " (",
                    table,
                    "), whose rows a copy by ",
                    to_text(way),
                    " would leave out; convert them (ALTER TABLE ... ENGINE=InnoDB), or copy the "
                    "server with that engine's own tool")};
        }
    }
    return {};
}

} // namespace

std::string_view to_text(CopyWay way)
{
    return std::ranges::find(names, way, &std::pair<CopyWay, std::string_view>::first)->second;
}

std::optional<CopyWay> parse_copy_way(std::string_view name)
{
    const auto found =
        std::ranges::find(names, name, &std::pair<CopyWay, std::string_view>::second);
    return found == names.end() ? std::nullopt : std::optional(found->first);
}

bool is_common_engine(std::string_view engine)
{
    constexpr std::string_view copied = "innodb myisam mrg_myisam aria csv archive";
    constexpr std::string_view without_own_rows =
        "memory blackhole performance_schema sequence ndbinfo federated spider connect s3 sphinx "
        "oqgraph";
    return contains(split(cat(copied, " ", without_own_rows)), to_lower(engine));
}

std::vector<std::string> xtrabackup_options(std::string_view version)
{
    // The version check puts the password into the environment of a Perl program.
    std::vector<std::string> options{"--no-version-check"};
    // On Percona Server, 2.4 otherwise leaves the binlog position out. 8.0 has no such option.
    if (!version_has(version, Capability::data_dictionary)) {
        options.emplace_back("--binlog-info=ON");
    }
    return options;
}

Result<CopyChoice> choose_copy_way(const CopySource& source)
{
    if (is_mariadb(source.version)) {
        RETURN_IF_ERROR(check_engines(source, CopyWay::mariadb_backup));
        return choose_for_mariadb(source);
    }
    auto choice = choose_for_mysql(source);
    RETURN_IF_ERROR(check_engines(source, choice.way));
    if (choice.way != CopyWay::xtrabackup && !source.elsewhere.empty()) {
        return Error{
            Errc::refused,
            cat(source.host,
                " has tables outside of its data directory (",
                tables_text(source.elsewhere),
                "), which MySQL's copy would not bring along; first move the rows of each into a "
                "new table inside the data directory: CREATE TABLE ... LIKE, INSERT ... SELECT, "
                "RENAME TABLE")};
    }
    return choice;
}

bool can_fetch_clone(std::string_view donor, std::string_view recipient)
{
    return release_of(donor) == release_of(recipient) ||
           (series(donor) == series(recipient) && std::min(release_of(donor), release_of(recipient))
                                                      .has(Capability::clone_between_patches));
}

std::string copy_obstacle(const CopySource& source, CopyWay way, std::string_view version)
{
    if (is_mariadb(source.version) != is_mariadb(version)) {
        return cat(
            "the data of ", source.version, " cannot be used by a server of version ", version);
    }
    // A newer server upgrades the data when it starts on it, but CLONE wants its own series.
    const bool same = series(source.version) == series(version);
    const bool is_too_new = version_has(version, Capability::clone) &&
                            !version_has(version, Capability::data_of_later_patches) &&
                            release_of(version) < release_of(source.version);
    const bool fits = way == CopyWay::mysql_clone
                          ? can_fetch_clone(source.version, version)
                          : !is_too_new && series(source.version) <= series(version);
    if (fits) {
        return {};
    }
    return cat(
        source.host,
        " has a server of version ",
        source.version,
        ", and this host has version ",
        version,
        way != CopyWay::mysql_clone ? "; data cannot go to an older server"
        : same ? "; before 8.0.37 CLONE works between servers of one release only"
               : "; CLONE works within one major version only");
}

} // namespace mmm::model
