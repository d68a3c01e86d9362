// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The database client library, loaded at the first connection to a server. Loading it and OpenSSL
// takes 5 ms, which is more than all the rest of an action that needs no server. While the writer
// moves, most actions need none.
//
// It is MariaDB's or MySQL's, whichever the host has: one family's packages can damage the other's.
// The header may be of the other family. Both agree on these functions, on the time-outs' options,
// and on the places of MYSQL::net.fd and MYSQL_FIELD::name, but not on the size of any structure.
#pragma once

#include "lib/base/result.h"

#include <mysql.h>

#include <cstddef>
#include <cstdint>

namespace mmm::db {

/// MySQL's MYSQL_RPL.
struct BinlogRequest {
    std::size_t file_name_length = 0;
    const char* file_name = nullptr;
    std::uint64_t start_position = 0;
    unsigned server_id = 0;
    unsigned flags = 0;
    std::size_t gtid_set_size = 0;
    void* fill_gtid_set = nullptr;
    void* gtid_set = nullptr;
    unsigned long size = 0;
    const unsigned char* buffer = nullptr;
};

/// The numbers of the options on which the families disagree.
struct TlsOptions {
    int key;
    int certificate;
    int authority;
};

/// The functions that we call, under the library's names without "mysql_".
struct ClientLibrary {
    bool is_mariadb;
    TlsOptions tls;
    /// Null in MariaDB's library, and in those of MySQL that do not export it (seen in 8.0.33).
    int (*binlog_open)(MYSQL*, BinlogRequest*);
    decltype(&::mysql_close) close;
    decltype(&::mysql_errno) number_of_error; // errno is a macro
    decltype(&::mysql_error) error;
    decltype(&::mysql_fetch_field_direct) fetch_field_direct;
    decltype(&::mysql_fetch_lengths) fetch_lengths;
    decltype(&::mysql_fetch_row) fetch_row;
    decltype(&::mysql_free_result) free_result;
    decltype(&::mysql_get_server_info) get_server_info;
    decltype(&::mysql_get_ssl_cipher) get_ssl_cipher;
    decltype(&::mysql_init) init;
    decltype(&::mysql_num_fields) num_fields;
    int (*options)(MYSQL*, int, const void*);
    decltype(&::mysql_real_connect) real_connect;
    decltype(&::mysql_real_escape_string) real_escape_string;
    decltype(&::mysql_real_query) real_query;
    decltype(&::mysql_store_result) store_result;
    decltype(&::mysql_thread_id) thread_id;
    decltype(&::mysql_use_result) use_result;
};

/// Errors: missing_software, with the package to install.
const Result<ClientLibrary>& find_client_library();

/// Exits the program if no library is installed, as the loader does for a linked library.
const ClientLibrary& client_library();

} // namespace mmm::db
