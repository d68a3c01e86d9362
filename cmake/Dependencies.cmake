# SPDX-License-Identifier: GPL-2.0-or-later
# Each C library is linked by the one internal library that wraps it.
find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)
find_package(LibXml2 REQUIRED)
find_package(ZLIB 1.2.9 REQUIRED)
# Parses the command lines (lib/command); headers only.
find_package(CLI11 2.1 REQUIRED)
pkg_check_modules(NL REQUIRED IMPORTED_TARGET libnl-3.0)
# EVP_EC_gen() came with version 3.
pkg_check_modules(OPENSSL REQUIRED IMPORTED_TARGET openssl>=3)
# Its callbacks return enum MHD_Result since this version.
pkg_check_modules(MICROHTTPD REQUIRED IMPORTED_TARGET libmicrohttpd>=0.9.71)
pkg_check_modules(SECCOMP REQUIRED IMPORTED_TARGET libseccomp>=2.5)
pkg_check_modules(CRYPT REQUIRED IMPORTED_TARGET libcrypt)
pkg_check_modules(QB REQUIRED IMPORTED_TARGET libqb)
pkg_check_modules(QUORUM REQUIRED IMPORTED_TARGET libquorum)
pkg_check_modules(CPG REQUIRED IMPORTED_TARGET libcpg)
pkg_check_modules(PACEMAKER REQUIRED IMPORTED_TARGET pacemaker-cib)

# Without netsnmpmibs, which has snmpd's own modules, and what netsnmp-agent.pc names with it.
pkg_check_modules(NETSNMP REQUIRED IMPORTED_TARGET netsnmp)
find_library(MMM_NETSNMP_AGENT netsnmpagent REQUIRED)
add_library(mmm_netsnmp_agent INTERFACE)
target_link_libraries(mmm_netsnmp_agent INTERFACE ${MMM_NETSNMP_AGENT} PkgConfig::NETSNMP)

# Only the header is used: at run time the programs take either family's library (lib/db/client_library.h).
set(MMM_MYSQL_CLIENT libmariadb mysqlclient CACHE STRING "pkg-config modules of the client library; the first that is there counts")
pkg_search_module(MYSQL_CLIENT REQUIRED ${MMM_MYSQL_CLIENT})
