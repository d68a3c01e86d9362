// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/setup/file_commands.h"

namespace mmm::config_tool {

std::vector<std::string>
replacing_file(const std::string& path, const std::string& mode, const std::string& group)
{
    constexpr const char* script =
        R"(umask 022 && mkdir -p "${1%/*}" && umask 077 && cat >"$1.new" && )"
        R"(chgrp "$3" "$1.new" && chmod "$2" "$1.new" && mv -f "$1.new" "$1")";
    return {"sh", "-c", script, "sh", path, mode, group};
}

std::vector<std::string>
making_directory(const std::string& path, const std::string& mode, const std::string& owner)
{
    constexpr const char* script =
        R"(umask 022 && mkdir -p "$1" && chown "$3" "$1" && chmod "$2" "$1")";
    return {"sh", "-c", script, "sh", path, mode, owner};
}

std::vector<std::string> copying_owner(const std::string& model, const std::string& path)
{
    constexpr const char* script =
        R"sh(file=$2 && set -- $(ls -dnL "$1") && chown "$3:$4" "$file")sh";
    return {"sh", "-c", script, "sh", model, path};
}

} // namespace mmm::config_tool
