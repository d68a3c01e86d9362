// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/runtime/open_server.h"

#include "lib/base/cat.h"
#include "lib/base/fd.h"
#include "lib/base/log.h"

#include <fcntl.h>
#include <unistd.h>

#include <string_view>

namespace mmm::ocf {

namespace {

std::string path_of(const std::string& resource, std::string_view suffix)
{
    return cat("/run/mmm-ha/mysql-", resource, suffix);
}

bool exists(const std::string& path)
{
    return ::access(path.c_str(), F_OK) == 0;
}

constexpr std::string_view open_mark = ".open";
constexpr std::string_view agents_memory = ".state";

} // namespace

void note_open_server(const std::string& resource)
{
    const auto path = path_of(resource, open_mark);
    const Fd mark(::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600));
    if (!mark.valid()) {
        log::warning(
            cat("could not create \"",
                path,
                "\": the writer's address waits for it, and is not started without that file; free "
                "some space in /run, and the next monitor operation creates the file"));
    }
}

void note_closed_server(const std::string& resource)
{
    ::unlink(path_of(resource, open_mark).c_str());
}

bool is_server_open(const std::string& resource)
{
    return exists(path_of(resource, open_mark));
}

std::string open_mark_path(const std::string& resource)
{
    return path_of(resource, open_mark);
}

bool is_server_known(const std::string& resource)
{
    return exists(path_of(resource, agents_memory));
}

} // namespace mmm::ocf
