// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/copies/stored_stream.h"

#include "lib/base/cat.h"
#include "lib/tools/adapters/tls/digest.h"
#include "lib/tools/copies/file_moves.h"

#include <unistd.h>

#include <filesystem>
#include <thread>

namespace mmm::copies {

namespace {

using model::StoredFile;

Command compressor(const std::string& compression, bool back)
{
    if (compression.empty()) {
        return {};
    }
    const auto program = cat("/usr/bin/", compression);
    if (back) {
        return {program, "-d", "-c"};
    }
    return compression == "zstd" ? Command{program, "-q", "-T0", "-c"}
                                 : Command{program, "-c", "-1"};
}

/// What went by between the store and the work.
struct Passed {
    Result<> reading;
    Result<> writing;
    std::uint64_t bytes = 0;
    std::string sha256;
};

/// With `to_the_end` also when nobody takes the bytes any more: the file may be why.
Passed
pass_on(int from, int to, bool to_the_end, const Stopped& stopped, const OnBytes& on_bytes = {})
{
    Passed passed;
    tls::Digest digest;
    passed.reading = read_to_end(from, stopped, [&](std::string_view bytes) {
        passed.bytes += bytes.size();
        digest.add(bytes);
        if (on_bytes) {
            on_bytes(bytes.size());
        }
        passed.writing = passed.writing ? write_all(to, bytes) : passed.writing;
        return to_the_end ? Result<>() : passed.writing;
    });
    passed.sha256 = digest.finish();
    return passed;
}

Error damaged_file(const Store& store, const StoredFile& file, std::string_view how)
{
    return Error{Errc::malformed_input, cat(store.where(file.name), " ", how)};
}

Result<> check_size(const Store& store, const StoredFile& file, std::uint64_t bytes)
{
    if (bytes == file.bytes) {
        return {};
    }
    return damaged_file(
        store,
        file,
        cat(bytes < file.bytes ? "is cut short, or was replaced"
                               : "is not the file that was stored",
            ": it has ",
            bytes,
            " bytes, not ",
            file.bytes));
}

Result<> unpack_stored(const Store& store, const StoredFile& file, int input, const FileWork& work)
{
    const auto& stopped = store.stopped();
    const auto decrypt = file.is_encrypted ? store.settings().decrypt : Command();
    return read_through({.argv = decrypt, .input = input}, stopped, [&](int decrypted) {
        return read_through(
            {.argv = compressor(file.compression, true), .input = decrypted}, stopped, work);
    });
}

} // namespace

std::string best_compression()
{
    return ::access("/usr/bin/zstd", X_OK) == 0 ? "zstd" : "gzip";
}

Result<StoredFile> write_stored(
    const Store& store,
    const std::string& path,
    const std::string& compression,
    const FileWork& work)
{
    const auto& stopped = store.stopped();
    const auto& encrypt = store.settings().encrypt;
    Passed passed;
    const auto stored = store.put(path, [&](int output) -> Result<> {
        auto pipe = make_pipe();
        RETURN_IF_ERROR(pipe);
        std::jthread passing([&] {
            passed = pass_on(pipe->out.get(), output, false, stopped);
            pipe->out.reset();
        });
        const auto written =
            write_through({.argv = encrypt, .output = pipe->in.get()}, stopped, [&](int plain) {
                return write_through(
                    {.argv = compressor(compression, false), .output = plain}, stopped, work);
            });
        pipe->in.reset();
        passing.join();
        return passed.reading ? written : Error(passed.reading.error()).during(store.where(path));
    });
    RETURN_IF_ERROR(stored);
    return StoredFile{path, compression, !encrypt.empty(), passed.bytes, passed.sha256};
}

Result<> read_stored(
    const Store& store, const StoredFile& file, const FileWork& work, const OnBytes& on_bytes)
{
    RETURN_IF_ERROR(check_stored(store, file));
    Passed passed;
    Result<> used;
    auto got = store.get(file.name, [&](int input) -> Result<> {
        auto pipe = make_pipe();
        RETURN_IF_ERROR(pipe);
        std::jthread passing([&] {
            passed = pass_on(input, pipe->in.get(), true, store.stopped(), on_bytes);
            pipe->in.reset();
        });
        used = unpack_stored(store, file, pipe->out.get(), work);
        pipe->out.reset();
        passing.join();
        return passed.reading;
    });
    if (passed.bytes == 0 && !store.has(file.name).value_or(true)) {
        return damaged_file(store, file, "is gone");
    }
    if (!got) {
        return std::move(got).error().during(store.where(file.name));
    }
    RETURN_IF_ERROR(check_size(store, file, passed.bytes));
    if (!file.sha256.empty() && passed.sha256 != file.sha256) {
        return damaged_file(store, file, "is not the file that was stored: its checksum differs");
    }
    return used ? used : std::move(used).error().during(store.where(file.name));
}

Result<> check_stored(const Store& store, const StoredFile& file)
{
    if (!file.compression.empty() && file.compression != "zstd" && file.compression != "gzip") {
        return damaged_file(store, file, "is compressed in an unknown way");
    }
    const auto program = compressor(file.compression, true);
    if (!program.empty() && ::access(program.front().c_str(), X_OK) != 0) {
        return Error{
            Errc::missing_software,
            cat("install ", file.compression, " to read ", store.where(file.name))};
    }
    if (file.is_encrypted && store.settings().decrypt.empty()) {
        return Error{
            Errc::refused,
            cat(store.where(file.name),
                " is encrypted; set \"decrypt\" in ",
                usual_backup_settings)};
    }
    if (store.settings().directory.empty()) {
        return {};
    }
    std::error_code failed;
    const auto bytes = std::filesystem::file_size(store.where(file.name), failed);
    if (failed) {
        return damaged_file(
            store,
            file,
            failed == std::errc::no_such_file_or_directory
                ? "is gone"
                : cat("cannot be read: ", failed.message()));
    }
    return check_size(store, file, bytes);
}

} // namespace mmm::copies
