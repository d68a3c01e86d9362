// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/client_library.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"

#include <dlfcn.h>
#include <nss.h>

#include <array>
#include <cstdlib>
#include <string>

namespace mmm::db {

namespace {

/// MariaDB's comes first, because it logs in to every server of both families.
constexpr std::array library_names{
    "libmariadb.so.3",
    "libmysqlclient.so.24",
    "libmysqlclient.so.23",
    "libmysqlclient.so.22",
    "libmysqlclient.so.21",
    "libperconaserverclient.so.24",
    "libperconaserverclient.so.22",
    "libperconaserverclient.so.21"};

constexpr TlsOptions tls_of_mariadb{.key = 25, .certificate = 26, .authority = 27};
constexpr TlsOptions tls_of_mysql{.key = 19, .certificate = 20, .authority = 21};

template<typename Function>
bool look_up(void* library, const char* name, Function& function)
{
    // NOLINTNEXTLINE(*-reinterpret-cast): POSIX
    function = reinterpret_cast<Function>(::dlsym(library, name));
    return function != nullptr;
}

/// Before any thread of ours uses it: the library's own initialisation is not thread-safe.
Result<ClientLibrary> prepare(void* library, const char* file)
{
    std::string missing;
    const auto find = [&](const char* name, auto& function) {
        missing = look_up(library, name, function) ? missing : name;
    };
    ClientLibrary functions{};
    functions.is_mariadb = ::dlsym(library, "mariadb_get_infov") != nullptr;
    functions.tls = functions.is_mariadb ? tls_of_mariadb : tls_of_mysql;
    look_up(library, "mysql_binlog_open", functions.binlog_open);
    find("mysql_close", functions.close);
    find("mysql_errno", functions.number_of_error);
    find("mysql_error", functions.error);
    find("mysql_fetch_field_direct", functions.fetch_field_direct);
    find("mysql_fetch_lengths", functions.fetch_lengths);
    find("mysql_fetch_row", functions.fetch_row);
    find("mysql_free_result", functions.free_result);
    find("mysql_get_server_info", functions.get_server_info);
    find("mysql_get_ssl_cipher", functions.get_ssl_cipher);
    find("mysql_init", functions.init);
    find("mysql_num_fields", functions.num_fields);
    find("mysql_options", functions.options);
    find("mysql_real_connect", functions.real_connect);
    find("mysql_real_escape_string", functions.real_escape_string);
    find("mysql_real_query", functions.real_query);
    find("mysql_store_result", functions.store_result);
    find("mysql_thread_id", functions.thread_id);
    find("mysql_use_result", functions.use_result);
    // The library looks its port up by name, which on Debian means to search some forty places
    // for libnss_db in every monitor; the port is never left to it here.
    __nss_configure_lookup("services", "files");
    decltype(&::mysql_server_init) initialise = nullptr; // which mysql_library_init() is a name for
    find("mysql_server_init", initialise);
    if (!missing.empty() || initialise(0, nullptr, nullptr) != 0) {
        return Error{
            Errc::missing_software,
            cat("cannot use ",
                file,
                missing.empty() ? ": it does not initialise" : cat(": it lacks ", missing),
                "; install its package again")};
    }
    return functions;
}

Result<ClientLibrary> load()
{
    std::string faults;
    for (const char* name : library_names) {
        if (void* library = ::dlopen(name, RTLD_NOW)) {
            return prepare(library, name);
        }
        const std::string_view why = ::dlerror();
        faults += why.starts_with(cat(name, ": cannot open")) ? "" : cat(" (", why, ")");
    }
    return Error{
        Errc::missing_software,
        cat("this host has no usable client library",
            faults,
            "; install that of its server: libmariadb3 beside MariaDB, libmysqlclient21 or "
            "libmysqlclient24 beside MySQL")};
}

} // namespace

const Result<ClientLibrary>& find_client_library()
{
    static const auto found = load();
    return found;
}

const ClientLibrary& client_library()
{
    const auto& found = find_client_library();
    if (!found) {
        log::error(found.error().message);
        std::exit(EXIT_FAILURE);
    }
    return *found;
}

} // namespace mmm::db
