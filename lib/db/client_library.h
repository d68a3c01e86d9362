// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The database client library, loaded at the first connection to a server. Loading it and OpenSSL
// takes 5 ms, which is more than all the rest of an action that needs no server. While the writer
// moves, most actions need none.
#pragma once

#include <mysql.h>

namespace mmm::db {

/// The functions that we call, under the library's names without "mysql_".
struct ClientLibrary {
    decltype(&::mysql_close) close;
    decltype(&::mysql_errno) number_of_error; // errno is a macro
    decltype(&::mysql_error) error;
    decltype(&::mysql_fetch_fields) fetch_fields;
    decltype(&::mysql_fetch_lengths) fetch_lengths;
    decltype(&::mysql_fetch_row) fetch_row;
    decltype(&::mysql_free_result) free_result;
    decltype(&::mysql_get_server_info) get_server_info;
    decltype(&::mysql_get_ssl_cipher) get_ssl_cipher;
    decltype(&::mysql_init) init;
    decltype(&::mysql_num_fields) num_fields;
    decltype(&::mysql_options) options;
    decltype(&::mysql_real_connect) real_connect;
    decltype(&::mysql_real_escape_string) real_escape_string;
    decltype(&::mysql_real_query) real_query;
    decltype(&::mysql_store_result) store_result;
    decltype(&::mysql_thread_id) thread_id;
    decltype(&::mysql_use_result) use_result;
};

/// Exits the program if the library is not installed, as the loader does for a linked library.
const ClientLibrary& client_library();

} // namespace mmm::db
