// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "ocf-agent/mysql/host/promise_watch.h"

#include "lib/base/cat.h"
#include "lib/base/subprocess.h"
#include "lib/base/text.h"
#include "lib/model/writer/writer_lease.h"

namespace mmm::mysql {

Result<std::optional<model::Advice>> find_lease_fault(const Settings& settings, Deadline deadline)
{
    const auto said =
        run_program({"/usr/sbin/corosync-cmapctl", "-g", "runtime.config.totem.token"}, deadline);
    RETURN_IF_ERROR(said);
    const auto words = split(said->standard_output); // "NAME (u32) = 3000"
    const auto token = words.empty() ? std::nullopt : parse_number<std::int64_t>(words.back());
    if (said->exit_status != 0 || !token) {
        return Error{Errc::unreachable, "Corosync does not report its token time-out"};
    }
    return model::lease_against_token(
        settings.lease, std::chrono::milliseconds(*token), settings.resource);
}

} // namespace mmm::mysql
