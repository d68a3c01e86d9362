// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Each host but the writer tries what a new client does, at the addresses that clients use. A
// master also checks that the application would get in if it became the writer. Nothing is moved
// or ended for what they find.
#pragma once

#include "lib/db/client_try.h"
#include "lib/node/login_keeper.h"
#include "ocf-agent/mond/checks/role_links.h"

#include <functional>
#include <map>

namespace mmm::mond {

class ClientTries {
public:
    ClientTries(const mysql::Settings& settings, const RoleLinks& links)
        : settings_(settings)
        , links_(links)
    {
    }

    Result<model::Checked> run(const ocf::Call& call);
    [[nodiscard]] model::Checked compare_ways_in(const ocf::Call& call) const;

private:
    [[nodiscard]] model::ClientTry try_at(mysql::Login login, const db::TryWork& work) const;
    [[nodiscard]] db::Endpoint floating(const std::string& address) const;
    bool note(
        const std::string& name,
        model::TryTarget target,
        const std::string& about,
        const std::function<model::JudgedTry()>& make);
    void try_writer(const db::Account& agent, const std::vector<std::string>& addresses);
    void try_application(const std::string& address, const std::string& server_id);
    void try_readers(const db::Account& agent, const std::vector<std::string>& addresses);

    const mysql::Settings& settings_;
    const RoleLinks& links_;
    std::string node_;
    std::string writer_;
    std::map<std::string, model::TryHistory> histories_;
    std::map<std::string, model::TryHistory> earlier_; ///< those of the round before
    std::vector<model::Doubt> doubts_;
    bool needs_tls_ = false; ///< at the writer's own address
    std::size_t reader_turn_ = 0;
};

} // namespace mmm::mond
