// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The files that the agent keeps on a host, in the host's memory: state files, locks, the history,
// the files of the binary log, and those of /proc.
#include "lib/base/cat.h"
#include "lib/base/file_lock.h"
#include "lib/base/log.h"
#include "lib/base/process_lock.h"
#include "lib/base/state_file.h"
#include "lib/base/whole_file.h"
#include "lib/config/history_file.h"
#include "lib/config/option_file.h"
#include "lib/node/agent_state_file.h"
#include "lib/node/half_exchange.h"
#include "lib/node/host_memory.h"
#include "lib/node/log_files.h"
#include "ocf-agent/runtime/open_server.h"
#include "tests/simulation/log_bytes.h"
#include "tests/simulation/mysql_database.h"
#include "tests/simulation/open_files.h"
#include "tests/simulation/world.h"

#include <poll.h>

#include <algorithm>
#include <filesystem>
#include <utility>

namespace simulation {

namespace {

constexpr int first_file = 1 << 24;

} // namespace

int open_locked(const std::string& path)
{
    auto& locks = world().here().locks;
    if (locks.contains(path)) {
        return -1;
    }
    const auto file = first_file + ++world().opened_files;
    locks[path] = {file, world().scheduler.current()->number};
    return file;
}

bool close_simulated(int file)
{
    if (file <= first_file) {
        return false;
    }
    if (is_simulating()) {
        for (const auto& host : world().hosts) {
            std::erase_if(host->locks, [&](const auto& lock) { return lock.second.file == file; });
        }
    }
    return true;
}

} // namespace simulation

namespace mmm {

using simulation::world;

namespace {

Result<> check_room_for(const std::string& path)
{
    if (world().here().full_until > world().scheduler.now() &&
        path.starts_with(model::lasting_directory)) {
        return Error{
            Errc::no_permission, cat("could not write \"", path, "\": No space left on device")};
    }
    return {};
}

} // namespace

// lib/base/state_file.h

// Only certificates are asked for, and the simulated hosts have none.
std::optional<FileVersion> version_of(const std::string& /*path*/)
{
    return std::nullopt;
}

StateValues read_state_file(const std::string& path)
{
    const auto& files = world().here().files;
    const auto found = files.find(path);
    return found == files.end() ? StateValues() : found->second.values;
}

Result<StateValues> load_state_file(const std::string& path)
{
    return read_state_file(path);
}

Result<> write_state_file(const std::string& path, const StateValues& values, Lasting lasting)
{
    if (lasting == Lasting::durable && world().here().notes_fail_until > world().scheduler.now()) {
        world().here().database.has_opened_unnoted |= path.ends_with(".binlog");
        return Error{
            Errc::no_permission, cat("could not write \"", path, "\": No space left on device")};
    }
    RETURN_IF_ERROR(check_room_for(path));
    world().earlier_values.note(world().here().name, path, values);
    auto& file = world().here().files[path];
    file.written = world().scheduler.now();
    file.is_durable = lasting == Lasting::durable;
    file.values = values;
    if (file.is_durable) {
        file.on_disk = values;
    }
    return {};
}

// lib/base/whole_file.h

std::string read_whole_file(const std::string& path)
{
    const auto& here = world().here();
    const auto& database = here.database;
    if (path == "/proc/sys/kernel/random/boot_id") {
        return cat(here.name, "-boot-", here.boot);
    }
    if (path == cat("/proc/", database.pid(), "/stat")) {
        // A server that starts computes all the time; in hundredths of a second.
        const auto busy = (world().scheduler.now() - database.launched_at()) / 10000;
        return cat(database.pid(), " (mariadbd) S 1 1 1 0 -1 0 0 0 0 0 ", busy, " 0 0 0 20 0");
    }
    return {};
}

// lib/base/file_lock.h, process_lock.h

namespace {

Result<Fd> lock_file(const std::string& path, Deadline deadline)
{
    constexpr int retry_ms = 5;
    for (;;) {
        if (Fd file(simulation::open_locked(path)); file.valid()) {
            return file;
        }
        if (deadline.passed()) {
            return Error{Errc::timeout, cat("another action holds the lock \"", path, "\"")};
        }
        ::poll(nullptr, 0, retry_ms);
    }
}

} // namespace

Result<FileLock> FileLock::take(const std::string& path, Deadline deadline)
{
    auto file = lock_file(path, deadline);
    return file ? Result<FileLock>(FileLock(std::move(*file)))
                : Result<FileLock>(std::move(file).error());
}

ProcessLock::ProcessLock(Fd file, std::string path)
    : file_(std::move(file))
    , path_(std::move(path))
{
}

Result<ProcessLock> ProcessLock::take(const std::string& path, Deadline deadline)
{
    auto file = lock_file(path, deadline);
    return file ? Result<ProcessLock>(ProcessLock(std::move(*file), path))
                : Result<ProcessLock>(Error{Errc::conflict, file.error().message});
}

std::optional<pid_t> ProcessLock::holder(const std::string& path)
{
    const auto& locks = world().here().locks;
    const auto found = locks.find(path);
    return found == locks.end() ? std::nullopt : std::optional<pid_t>(found->second.process);
}

Result<> ProcessLock::end_holder(const std::string& path, Deadline /*deadline*/)
{
    const auto pid = holder(path);
    if (auto* process = pid ? world().scheduler.find(*pid) : nullptr) {
        world().scheduler.kill(*process);
    }
    return {};
}

namespace config {

// lib/config/option_file.h

Result<OptionGroups> read_secret_option_file(const std::string& /*path*/, SecretFor /*readers*/)
{
    return OptionGroups{
        {"mmm_agent", {{"password", "agent"}}}, {"mmm_replication", {{"password", "replica"}}}};
}

// lib/config/history_file.h

HistoryFile::HistoryFile(const std::string& resource, const std::string& directory)
    : path_(cat(directory, "/mysql-", resource, ".history"))
{
}

Result<> HistoryFile::append(const model::HistoryEntry& entry, Deadline deadline) const
{
    const auto lock = FileLock::take(cat(path_, ".lock"), deadline);
    if (!lock) {
        return lock.error();
    }
    world().judge.read_history(entry);
    RETURN_IF_ERROR(check_room_for(path_));
    auto& here = world().here();
    auto& text = here.history_texts[path_];
    auto changed = model::add_to_history(text, entry, history_limit);
    auto& entries = here.histories[path_];
    const bool is_longer = changed.starts_with(text);
    if (!is_longer) {
        entries.clear();
    }
    for (auto& read : model::parse_history(changed.substr(is_longer ? text.size() : 0))) {
        entries.push_back(std::move(read));
    }
    text = std::move(changed);
    world().earlier_values.note_text(here.name, path_, text);
    return {};
}

Result<std::vector<model::HistoryEntry>> HistoryFile::read() const
{
    const auto& histories = world().here().histories;
    const auto found = histories.find(path_);
    return found == histories.end() ? std::vector<model::HistoryEntry>() : found->second;
}

} // namespace config

namespace ocf {

// ocf-agent/runtime/open_server.h

void note_open_server(const std::string& /*resource*/)
{
    world().pacemaker.server_opened(world().here());
}

void note_closed_server(const std::string& /*resource*/)
{
}

bool is_server_open(const std::string& /*resource*/)
{
    return true;
}

} // namespace ocf

namespace copies {

bool is_half_exchanged(const std::string& /*datadir*/)
{
    return false;
}

} // namespace copies

namespace mysql {

// lib/node/agent_state_file.h

namespace {

AgentState& state_of_host(const std::string& resource)
{
    auto& saved = world().here().agent_state;
    auto& state = saved ? *saved : saved.emplace();
    if (state.host.state == model::HostState::unknown) {
        state.host = {};
        state.host.flaps = read_flap_window(resource);
    }
    return state;
}

} // namespace

const AgentState& read_agent_state(const std::string& resource)
{
    return state_of_host(resource);
}

/// As the real file has it: by way of its text.
Result<> save_agent_state(const std::string& resource, const AgentState& state)
{
    world().here().agent_state = parse_agent_state(resource, print_agent_state(state));
    return {};
}

/// The agent's own, in agent_state.cpp.
Result<> change_copied_agent_state(
    const std::string& resource, const std::function<void(AgentState&)>& change);

/// Nobody waits while it changes, so that it needs neither a lock nor a copy: but now and then.
Result<>
change_agent_state(const std::string& resource, const std::function<void(AgentState&)>& change)
{
    constexpr unsigned seldom = 100;
    if (++world().changed_states % seldom == 0) {
        return change_copied_agent_state(resource, change);
    }
    auto& state = state_of_host(resource);
    const auto flaps = state.host.flaps;
    change(state);
    if (world().rules.keeps_earlier_values) {
        world().earlier_values.note(
            world().here().name,
            model::stored_path("mysql-R.state", resource),
            print_agent_state(state));
    }
    if (state.host.flaps != flaps) {
        log::failure(write_flap_window(resource, state.host.flaps));
    }
    return {};
}

// lib/node/log_files.h

namespace {

namespace fs = std::filesystem;

bool is_mysql()
{
    return world().rules.server == model::ServerFamily::mysql;
}

} // namespace

std::string mark_of_data(const std::string& /*datadir*/)
{
    return world().here().data_mark;
}

std::string identity_of_files(const std::string& datadir)
{
    return mark_of_data(datadir);
}

Result<> remove_server_uuid(const std::string& /*datadir*/)
{
    if (is_mysql()) {
        simulation::as_mysql(world().here().database).take_new_uuid();
    }
    return {};
}

Result<> write_back(const std::string& /*directory*/)
{
    world().scheduler.wait(world().delay(simulation::millisecond, simulation::second));
    world().here().database.replica.written_back();
    return {};
}

// A simulated server always reads its master.info, so it has no relay log that it does not show.
bool has_relay_files(const std::string& /*relay_base*/, const std::string& /*datadir*/)
{
    return false;
}

std::vector<fs::path> files_of(const std::string& log_base)
{
    const auto& log = world().here().database.log;
    std::vector<fs::path> files;
    for (const auto& file : log.files()) {
        files.push_back(fs::path(log_base).parent_path() / log.name_of(file));
    }
    return files;
}

std::optional<std::uintmax_t> size_of(const fs::path& file)
{
    const auto& here = world().here();
    if (const auto copy = here.copied_logs.find(file); copy != here.copied_logs.end()) {
        return copy->second.size;
    }
    const auto& log = here.database.log;
    const auto* original = log.find(file.filename().string());
    return original == nullptr ? std::nullopt : std::optional(log.size_of(*original));
}

std::string beginning_of(const fs::path& file)
{
    const auto& here = world().here();
    const auto* original = here.database.log.find(file.filename().string());
    return original == nullptr ? std::string()
                               : simulation::first_log_event(here.server_id, original->in_use);
}

/// Those of MariaDB itself are never cut, so that only copies are read.
static std::string bytes_of(const fs::path& file)
{
    const auto& here = world().here();
    const auto& log = here.database.log;
    const auto copy = here.copied_logs.find(file);
    const auto* original = log.find(file.filename().string());
    if (copy != here.copied_logs.end()) {
        const auto& transactions = copy->second.transactions;
        return is_mysql() ? simulation::mysql_log_bytes(here.server_id, transactions)
                          : simulation::mariadb_log_bytes(here.server_id, transactions);
    }
    return is_mysql() && original != nullptr
               ? simulation::mysql_log_bytes(here.server_id, log.part_of(*original))
               : std::string();
}

void look_into(const fs::path& file, const std::function<void(const model::LogBytes&)>& look)
{
    look(bytes_of(file));
}

Result<fs::path> make_archive(const std::string& name)
{
    return fs::path("/var/lib/mmm-ha/archive") / name;
}

void remove_archive(const fs::path& directory)
{
    std::erase_if(world().here().copied_logs, [&](const auto& copy) {
        return fs::path(copy.first).parent_path() == directory;
    });
}

// No simulated log is large or old enough for these.
Fd open_relay_file(
    const std::string& /*relay_base*/, const std::string& /*datadir*/, const std::string& /*file*/)
{
    return {};
}

std::vector<std::string> remove_archives_older_than(std::chrono::hours /*age*/)
{
    return {};
}

Result<> close_gap(const fs::path& /*copy*/, const model::LogGap& /*gap*/)
{
    return {};
}

Result<>
copy_log(const fs::path& from, const fs::path& to, const std::optional<model::LogGap>& /*left_out*/)
{
    auto& here = world().here();
    const auto& log = here.database.log;
    const auto* original = log.find(from.filename().string());
    if (original == nullptr) {
        return Error{Errc::no_permission, cat("could not read \"", from.string(), "\"")};
    }
    RETURN_IF_ERROR(check_room_for(to));
    const auto part = log.part_of(*original);
    here.copied_logs[to] = {{part.begin(), part.end()}, log.size_of(*original)};
    return {};
}

Result<> link_log(const fs::path& from, const fs::path& to)
{
    return world().here().copied_logs.contains(to) ? Result<>() : copy_log(from, to);
}

Result<> change_end(
    const fs::path& file, std::uintmax_t size, std::string_view bytes, const std::string& /*owner*/)
{
    auto& database = world().here().database;
    const auto* original = database.log.find(file.filename().string());
    const auto in_file = (size - simulation::first_transaction_at) / simulation::transaction_size;
    const bool is_changed =
        original != nullptr && database.change_end(
                                   *original,
                                   original->first + static_cast<std::size_t>(in_file),
                                   bytes.size() / simulation::transaction_size);
    return is_changed ? Result<>()
                      : Result<>(Error{
                            Errc::unsupported,
                            cat("could not change the end of \"", file.string(), "\"")});
}

Result<> remove_files_behind(
    const fs::path& file, const std::string& /*named_index*/, const std::string& /*owner*/)
{
    world().here().database.log.end_with(file.filename().string());
    return {};
}

} // namespace mysql

} // namespace mmm
