// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/runtime/open_server.h"

#include "lib/base/cat.h"
#include "lib/base/fd.h"
#include "lib/base/log.h"
#include "lib/model/stored/stored_state.h"

#include <fcntl.h>
#include <unistd.h>

#include <string_view>

namespace mmm::ocf {

namespace {

bool exists(const std::string& path)
{
    return ::access(path.c_str(), F_OK) == 0;
}

} // namespace

void note_open_server(const std::string& resource)
{
    const auto path = model::stored_path("mysql-R.open", resource);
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
    ::unlink(model::stored_path("mysql-R.open", resource).c_str());
}

bool is_server_open(const std::string& resource)
{
    return exists(model::stored_path("mysql-R.open", resource));
}

std::string open_mark_path(const std::string& resource)
{
    return model::stored_path("mysql-R.open", resource);
}

bool is_server_known(const std::string& resource)
{
    return exists(model::stored_path("mysql-R.state", resource));
}

} // namespace mmm::ocf
