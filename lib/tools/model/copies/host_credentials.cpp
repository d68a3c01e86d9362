// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/copies/host_credentials.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"

namespace mmm::model {

namespace {

Error unfinished_change(const std::string& symptom)
{
    return Error{
        Errc::refused,
        cat(symptom,
            ", so the restored cluster would have no writer. Finish the change with mmm_config "
            "apply, or exclude the outdated host with pcs node standby HOST")};
}

} // namespace

Result<> check_credentials_agree(const std::map<std::string, HostCredentials>& hosts)
{
    for (const auto& [name, host] : hosts) {
        if (host.accounts.empty()) {
            return Error{
                Errc::refused,
                cat(name,
                    " cannot give the restored data the current accounts. Upgrade mmm-ha there, or "
                    "leave it out with pcs node standby ",
                    name)};
        }
    }
    for (const auto& [name, host] : hosts) {
        for (const auto& [other_name, other] : hosts) {
            if (host.accounts != other.accounts) {
                return unfinished_change(
                    cat(name, " and ", other_name, " have different passwords for the cluster"));
            }
            if (!host.trusted.empty() && !other.authority.empty() &&
                !contains(host.trusted, other.authority)) {
                return unfinished_change(
                    cat(name, " does not have the tls_secret of ", other_name));
            }
        }
    }
    return {};
}

} // namespace mmm::model
