// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The transactions of one file of a binary log, one after the other, in little memory.
#pragma once

#include "lib/base/fd.h"
#include "lib/base/result.h"
#include "lib/tools/model/copies/logged_transaction.h"

#include <cstdint>
#include <limits>
#include <optional>
#include <string>

namespace mmm::copies {

class TransactionReader {
public:
    /// Reads what the file has now. `name` is for errors, which are malformed_input, or unsupported
    /// for a log that is encrypted or has no GTIDs.
    static Result<TransactionReader> open(Fd file, std::string name);
    static Result<TransactionReader> open(const std::string& path);

    /// What the server had logged before this file.
    [[nodiscard]] const model::Transactions& before() const { return before_; }

    /// What a file has to begin with that has transactions of this one.
    [[nodiscard]] const std::string& beginning() const { return beginning_; }

    /// Tells the file from others of the same name.
    [[nodiscard]] std::string mark() const;

    [[nodiscard]] std::uint64_t size() const { return size_; }

    /// Reads no further than `end`, and goes on at `offset` if that is behind the beginning.
    void
    keep_to(std::uint64_t offset, std::uint64_t end = std::numeric_limits<std::uint64_t>::max());

    /// Empty at the end of the file, which may be torn if the server has not closed the file. Other
    /// damage, like a wrong checksum, is an error.
    Result<std::optional<model::LoggedTransaction>> next();

    /// At the end: its server has closed the file, and what the server wrote last is not there.
    [[nodiscard]] bool is_cut_short() const { return !is_in_use_ && !grouper_.is_closed(); }

    /// Writes a part of the file to another one.
    Result<> copy(std::uint64_t begin, std::uint64_t end, int output);

private:
    TransactionReader(Fd file, std::string name, std::uint64_t size);
    Result<> read_beginning();
    Result<bool> has_right_checksum(const model::EventHead& head);
    Result<> check_torn_end();
    /// Fewer at the end of the file. They are there until the next call.
    Result<std::string_view> bytes_at(std::uint64_t offset, std::size_t count);
    [[nodiscard]] Error of_file(Error error) const;

    Fd file_;
    std::string name_;
    std::uint64_t size_;
    std::uint64_t offset_ = 0;
    std::string window_;
    std::uint64_t window_at_ = 0;
    std::string beginning_;
    model::EventHead first_;
    model::Transactions before_;
    bool is_in_use_ = false;
    bool may_be_torn_ = false;
    bool has_checksums_ = false;
    model::EventGrouper grouper_;
};

} // namespace mmm::copies
