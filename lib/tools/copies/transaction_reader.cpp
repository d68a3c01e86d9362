// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/transaction_reader.h"

#include "lib/base/byte_cursor.h"
#include "lib/base/cat.h"
#include "lib/base/errno_text.h"
#include "lib/base/guarded_path.h"
#include "lib/tools/copies/file_moves.h"
#include "lib/tools/model/stranded/row_events.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <utility>

namespace mmm::copies {

namespace {

constexpr std::size_t window_size = 128U << 10U;
constexpr std::size_t largest_beginning = 16U << 20U;
constexpr std::string_view encrypted_magic{"\xfd\x62\x69\x6e", 4}; ///< of MySQL

} // namespace

TransactionReader::TransactionReader(Fd file, std::string name, std::uint64_t size)
    : file_(std::move(file))
    , name_(std::move(name))
    , size_(size)
{
}

Result<TransactionReader> TransactionReader::open(const std::string& path)
{
    return open(open_guarded(path, O_RDONLY), path);
}

Result<TransactionReader> TransactionReader::open(Fd file, std::string name)
{
    struct stat status{};

    if (!file.valid() || ::fstat(file.get(), &status) != 0) {
        return system_error(cat("read \"", name, "\""));
    }
    TransactionReader reader(
        std::move(file), std::move(name), static_cast<std::uint64_t>(status.st_size));
    auto begun = reader.read_beginning();
    return begun ? Result<TransactionReader>(std::move(reader))
                 : reader.of_file(std::move(begun).error());
}

Result<> TransactionReader::read_beginning()
{
    beginning_ = bytes_at(0, model::log_magic.size()).value_or({});
    if (beginning_ != model::log_magic) {
        return beginning_ == encrypted_magic
                   ? Error{Errc::unsupported, "it is encrypted by its server"}
                   : Error{Errc::malformed_input, "it is not a binary log"};
    }
    std::string event;
    for (const bool is_first : {true, false}) {
        const auto head =
            model::head_of_event(bytes_at(beginning_.size(), model::event_head_size).value_or({}));
        if (head && head->size <= largest_beginning) {
            event = bytes_at(beginning_.size(), head->size).value_or({});
        }
        if (!head || event.size() != head->size) {
            return Error{Errc::malformed_input, "it is cut short"};
        }
        first_ = is_first ? *head : first_;
        beginning_ += event;
    }
    auto& flags = beginning_.at(model::log_magic.size() + model::in_use_flag_at);
    is_in_use_ = (flags & 1) != 0;
    may_be_torn_ = is_in_use_;
    has_checksums_ = model::events_have_checksums(beginning_);
    flags = static_cast<char>(flags & ~1); // the event's checksum is that without the flag
    offset_ = beginning_.size();
    auto before = model::logged_before(event);
    before_ = before.value_or({});
    RETURN_IF_ERROR(before);
    return {};
}

std::string TransactionReader::mark() const
{
    return cat(
        std::filesystem::path(name_).filename().string(),
        " of server ",
        first_.server_id,
        " at ",
        first_.time);
}

void TransactionReader::keep_to(std::uint64_t offset, std::uint64_t end)
{
    offset_ = std::max(offset_, offset);
    may_be_torn_ = may_be_torn_ && end > size_; // a server names an end only behind a whole event
    size_ = std::min(size_, end);
}

Result<std::optional<model::LoggedTransaction>> TransactionReader::next()
{
    while (offset_ + model::event_head_size <= size_) {
        const auto head =
            model::head_of_event(bytes_at(offset_, model::event_head_size).value_or({}));
        const auto is_whole =
            head && head->size <= size_ - offset_ ? has_right_checksum(*head) : false;
        const auto bytes =
            is_whole ? bytes_at(offset_, model::EventGrouper::enough) : is_whole.error();
        if (!bytes) {
            return of_file(bytes.error());
        }
        if (!*is_whole) {
            if (auto torn = check_torn_end(); !torn) {
                return of_file(std::move(torn).error());
            }
            break;
        }
        auto found = grouper_.add(*head, bytes->substr(0, head->size), offset_);
        offset_ += head->size;
        if (!found || *found) {
            return found ? std::move(found) : of_file(std::move(found).error());
        }
    }
    return std::optional<model::LoggedTransaction>();
}

Result<bool> TransactionReader::has_right_checksum(const model::EventHead& head)
{
    if (!has_checksums_ || head.type == model::event_type::ignorable) { // see model::filler_of()
        return true;
    }
    const auto end = offset_ + head.size - model::event_checksum_size;
    std::uint32_t sum = 0;
    for (auto at = offset_; at < end; at += window_size) {
        const auto bytes = bytes_at(at, std::min<std::uint64_t>(end - at, window_size));
        RETURN_IF_ERROR(bytes);
        sum = model::extend_checksum(sum, *bytes);
    }
    const auto stored = bytes_at(end, model::event_checksum_size);
    RETURN_IF_ERROR(stored);
    return ByteCursor(*stored).little(model::event_checksum_size) == sum;
}

/// A crash leaves any bytes at the end of a file. Whole events behind unreadable bytes mean damage.
Result<> TransactionReader::check_torn_end()
{
    if (!may_be_torn_) {
        return model::damaged_event_at(offset_);
    }
    for (auto at = offset_ + 1; at < size_; at += window_size - model::event_head_size) {
        const auto bytes = bytes_at(at, window_size);
        RETURN_IF_ERROR(bytes);
        if (model::contains_event(*bytes, at, size_)) {
            return model::damaged_event_at(offset_);
        }
    }
    return {};
}

Result<> TransactionReader::copy(std::uint64_t begin, std::uint64_t end, int output)
{
    while (begin < end) {
        const auto bytes = bytes_at(begin, std::min<std::uint64_t>(end - begin, window_size));
        if (!bytes || bytes->empty()) {
            return of_file(
                bytes ? Error{Errc::malformed_input, "it has become shorter"} : bytes.error());
        }
        RETURN_IF_ERROR(write_all(output, *bytes));
        begin += bytes->size();
    }
    return {};
}

Result<std::string_view> TransactionReader::bytes_at(std::uint64_t offset, std::size_t count)
{
    count = std::min<std::uint64_t>(count, size_ - std::min(offset, size_));
    if (offset < window_at_ || offset + count > window_at_ + window_.size()) {
        window_.resize(std::max(count, window_size));
        const auto got =
            ::pread(file_.get(), window_.data(), window_.size(), static_cast<off_t>(offset));
        window_.resize(static_cast<std::size_t>(std::max<ssize_t>(got, 0)));
        window_at_ = offset;
        if (got < 0) {
            return system_error("read it");
        }
    }
    return std::string_view(window_).substr(offset - window_at_, count);
}

Error TransactionReader::of_file(Error error) const
{
    return std::move(error).during(name_);
}

} // namespace mmm::copies
