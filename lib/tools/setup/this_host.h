// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The host on which mmm_config runs, as far as it looks at it and changes it. Tests have one of
// their own.
#pragma once

#include "lib/base/result.h"
#include "lib/db/connection.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mmm::config_tool {

struct ServerLogin {
    db::Endpoint endpoint;
    db::Account account;
};

class ThisHost {
public:
    ThisHost() = default;
    ThisHost(const ThisHost&) = delete;
    ThisHost& operator=(const ThisHost&) = delete;
    ThisHost(ThisHost&&) = delete;
    ThisHost& operator=(ThisHost&&) = delete;
    virtual ~ThisHost() = default;

    /// As `uname -n` has it.
    [[nodiscard]] virtual std::string name() = 0;

    /// Of a directory, too.
    [[nodiscard]] virtual bool exists(const std::string& path) = 0;

    /// Nothing when there is no such file, or none that can be read.
    [[nodiscard]] virtual std::optional<std::string> read(const std::string& path) = 0;

    /// Replaces the file at once; what it replaces is kept as PATH.old, for root only.
    [[nodiscard]] virtual Result<>
    write(const std::string& path, std::string_view text, bool is_secret) = 0;

    /// Runs a program of the usual directories and gives what it printed. Errors: missing_software;
    /// tool_failed with what it said, when its exit status is not 0; timeout.
    [[nodiscard]] virtual Result<std::string>
    run(const std::vector<std::string>& argv, std::string_view input = {}) = 0;

    /// The same, but an error calls the command `label`, in place of all its arguments.
    [[nodiscard]] virtual Result<std::string> run_labelled(
        std::string_view label, const std::vector<std::string>& argv, std::string_view input) = 0;

    /// Runs the statements in one session, and returns the rows of each. Errors: those of
    /// db::Connection, with the server's error number.
    [[nodiscard]] virtual Result<std::vector<db::Rows>>
    ask_server(const ServerLogin& login, const std::vector<std::string>& statements) = 0;

    /// Like run(), for work that takes as long as the data is large, and shows its output.
    [[nodiscard]] virtual Result<> run_to_its_end(const std::vector<std::string>& argv) = 0;

    /// Shows the operator at once which step of a long work begins.
    virtual void tell(std::string_view step) = 0;
};

/// The real one. A program gets a quarter of an hour: a server with much memory takes long to
/// restart.
class RealHost final : public ThisHost {
public:
    std::string name() override;
    bool exists(const std::string& path) override;
    std::optional<std::string> read(const std::string& path) override;
    Result<> write(const std::string& path, std::string_view text, bool is_secret) override;
    Result<std::string> run(const std::vector<std::string>& argv, std::string_view input) override;
    Result<std::string> run_labelled(
        std::string_view label,
        const std::vector<std::string>& argv,
        std::string_view input) override;
    Result<std::vector<db::Rows>>
    ask_server(const ServerLogin& login, const std::vector<std::string>& statements) override;
    Result<> run_to_its_end(const std::vector<std::string>& argv) override;
    void tell(std::string_view step) override;
};

} // namespace mmm::config_tool
