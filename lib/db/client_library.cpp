// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/db/client_library.h"

#include "lib/base/cat.h"
#include "lib/base/log.h"

#include <dlfcn.h>
#include <nss.h>

#include <cstdlib>

namespace mmm::db {

namespace {

[[noreturn]] void give_up()
{
    const char* why = ::dlerror();
    log::error(
        cat("cannot use ", MMM_CLIENT_LIBRARY, ": ", why == nullptr ? "unknown error" : why));
    std::exit(EXIT_FAILURE);
}

template<typename Function>
void find(void* library, const char* name, Function& function)
{
    void* found = ::dlsym(library, name);
    if (found == nullptr) {
        give_up();
    }
    function = reinterpret_cast<Function>(found); // NOLINT(*-reinterpret-cast): POSIX
}

/// Before any thread of ours uses it: the library's own initialisation is not thread-safe.
ClientLibrary load()
{
    void* library = ::dlopen(MMM_CLIENT_LIBRARY, RTLD_NOW);
    if (library == nullptr) {
        give_up();
    }
    ClientLibrary functions{};
    find(library, "mysql_close", functions.close);
    find(library, "mysql_errno", functions.number_of_error);
    find(library, "mysql_error", functions.error);
    find(library, "mysql_fetch_fields", functions.fetch_fields);
    find(library, "mysql_fetch_lengths", functions.fetch_lengths);
    find(library, "mysql_fetch_row", functions.fetch_row);
    find(library, "mysql_free_result", functions.free_result);
    find(library, "mysql_get_server_info", functions.get_server_info);
    find(library, "mysql_get_ssl_cipher", functions.get_ssl_cipher);
    find(library, "mysql_init", functions.init);
    find(library, "mysql_num_fields", functions.num_fields);
    find(library, "mysql_options", functions.options);
    find(library, "mysql_real_connect", functions.real_connect);
    find(library, "mysql_real_escape_string", functions.real_escape_string);
    find(library, "mysql_real_query", functions.real_query);
    find(library, "mysql_store_result", functions.store_result);
    find(library, "mysql_thread_id", functions.thread_id);
    find(library, "mysql_use_result", functions.use_result);
    // The library looks its port up by name, which on Debian means to search some forty places
    // for libnss_db in every monitor; the port is never left to it here.
    __nss_configure_lookup("services", "files");
    decltype(&::mysql_server_init) initialise = nullptr; // which mysql_library_init() is a name for
    find(library, "mysql_server_init", initialise);
    if (initialise(0, nullptr, nullptr) != 0) {
        give_up();
    }
    return functions;
}

} // namespace

const ClientLibrary& client_library()
{
    static const auto functions = load();
    return functions;
}

} // namespace mmm::db
