// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/net/packet_filter.h"

#include "lib/base/cat.h"

#include <dlfcn.h>

#include <cstdint>
#include <optional>
#include <string_view>

namespace mmm::net {

namespace {

struct Nftables {
    void* context = nullptr;
    int (*run)(void*, const char*) = nullptr;
    const char* (*error_text)(void*) = nullptr;
};

template<typename Function>
bool find_function(void* library, const char* name, Function*& function)
{
    function = reinterpret_cast<Function*>(::dlsym(library, name));
    return function != nullptr;
}

std::optional<Nftables> load_nftables()
{
    Nftables loaded;
    void* (*new_context)(std::uint32_t) = nullptr;
    int (*keep_errors)(void*) = nullptr;
    void* library = ::dlopen("libnftables.so.1", RTLD_LAZY | RTLD_LOCAL);
    if (library == nullptr || !find_function(library, "nft_ctx_new", new_context) ||
        !find_function(library, "nft_ctx_buffer_error", keep_errors) ||
        !find_function(library, "nft_run_cmd_from_buffer", loaded.run) ||
        !find_function(library, "nft_ctx_get_error_buffer", loaded.error_text)) {
        return std::nullopt;
    }
    loaded.context = new_context(0);
    return keep_errors(loaded.context) == 0 ? std::optional(loaded) : std::nullopt;
}

} // namespace

Result<> run_filter_commands(const std::string& commands)
{
    static const auto nftables = load_nftables();
    if (!nftables) {
        return Error{Errc::missing_software, "the package nftables is not installed"};
    }
    if (nftables->run(nftables->context, commands.c_str()) == 0) {
        return {};
    }
    const char* said = nftables->error_text(nftables->context);
    const std::string_view complaint = said == nullptr ? "" : said;
    return Error{Errc::tool_failed, cat("nftables: ", complaint.substr(0, complaint.find('\n')))};
}

} // namespace mmm::net
