// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/note_store.h"

#include "lib/base/cat.h"
#include "lib/base/field_table.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"

#include <algorithm>
#include <array>

namespace mmm::mysql {

namespace {

constexpr std::chrono::milliseconds notes_lock_budget{10000};
constexpr std::string_view no_transactions_yet = "none";

struct NoteFile {
    model::Stored name;
    StateValues NoteFiles::* values;
};

constexpr std::array note_files{
    NoteFile{"mysql-R.binlog", &NoteFiles::binlog},
    NoteFile{"mysql-R.power", &NoteFiles::power},
    NoteFile{"mysql-R.own", &NoteFiles::own},
    NoteFile{"mysql-R.host", &NoteFiles::host},
    NoteFile{"mysql-R.kept", &NoteFiles::kept}};

// Released versions take any text for a flag that is set. So all fields here are left out unless
// set.

void list_binlog_fields(auto& table, auto& notes)
{
    auto& term = notes.term;
    table.field_if_set("log", term.log);
    table.field_if_set("boot", term.boot);
    table.field_if_set("move", term.move);
    table.field_if_set("record", term.record);
    table.field_if_set("whole_data", term.whole_data);
    table.field_if_set("recovered_data", term.recovered_data);
    table.field_if_set("harmless_recovery", term.was_recovery_harmless);
    table.field_if_set("gap", term.has_left_gap);
    table.field_if_set("successor", term.successor);
    table.field_if_set("crashed_in", term.crashed_in);
    table.field_if_set("seen_term", notes.seen_term);
    table.field_if_set("lost_own", notes.has_lost_own);
    table.field_if_set("crashed", notes.has_crashed);
    table.field_if_set("last_gap", notes.last_gap);
    table.field_if_set("taken_back", notes.rolled_back);
    table.field_if_set("other_data", notes.has_other_data);
    if (table.has("crashed_log_copy", notes.crashed_log)) {
        table.field("crashed_log", notes.crashed_log->original);
        table.field("crashed_log_copy", notes.crashed_log->copy);
    }
}

/// "had" is "unknown" if nobody knows, and "goal" is "none" for a writer without transactions.
void list_power_fields(auto& table, auto& notes)
{
    using Known = std::optional<model::Transactions>;
    const auto with_words = [](std::string_view unknown, std::string_view empty) {
        const auto print = [=](const Known& known) {
            return !known || known->empty() ? std::string(known ? empty : unknown)
                                            : known->to_text();
        };
        const auto parse = [=](std::string_view text) {
            auto set = model::Transactions::parse(text).value_or({});
            const bool is_known = !set.empty() || (!text.empty() && text == empty);
            return std::make_optional(is_known ? Known(std::move(set)) : Known());
        };
        return FieldFormat{print, parse};
    };
    table.field_if_set("boot", notes.running_in_boot);
    table.field_if_set("relay_log", notes.unsynced.relay_log);
    table.field_if_set("unsynced", notes.unsynced.commits);
    table.field_if_set("unwritten", notes.unsynced.is_in_memory);
    table.field_if_set("new_data", notes.is_data_new);
    table.field_if_set("unknown_data", notes.is_data_unknown);
    if (table.has("data_host", notes.data)) {
        table.field("data_host", notes.data->host);
        table.field_if_set("data_files", notes.data->files);
        table.field_if_set("data_executed", notes.data->executed);
        table.field_if_set("data_final", notes.data->is_final);
        table.field_if_set("data_seen_at", notes.data->seen_at);
        table.field_if_set("data_gtids", notes.data->has_gtids);
        table.field_if_set("data_log", notes.data->log_file);
        table.field_if_set("data_log_mark", notes.data->log_mark);
    }
    if (table.has("had", notes.unproven)) {
        table.field("had", notes.unproven->had, with_words("unknown", ""));
        table.field_if_set("goal", notes.unproven->goal, with_words("", no_transactions_yet));
    }
}

void list_own_fields(auto& table, auto& notes)
{
    table.field_if_set("compared", notes.harmless.compared);
    table.field_if_set("harmless", notes.harmless.own);
    table.field_if_set("harmless_after", notes.harmless.own_after);
    table.field_if_set("harmless_fetched", notes.harmless.fetched);
}

void list_host_fields(auto& table, auto& notes)
{
    if (table.has("quarantine", notes.quarantine)) {
        table.field("quarantine", notes.quarantine->reason);
        table.field("quarantine_boot", notes.quarantine->boot);
    }
    table.field_if_set("tls_ca", notes.link_tls.ca);
    table.field_if_set("tls_ca_path", notes.link_tls.ca_path);
    table.field_if_set("tls_cert", notes.link_tls.certificate);
    table.field_if_set("tls_key", notes.link_tls.key);
    table.field_if_set("tls_verifies", notes.link_tls.verifies);
    table.field_if_set("data_place", notes.data_place);
    table.field_if_set("rebuilt_at", notes.rebuilt_at);
}

} // namespace

NoteFiles print_notes(const model::HostNotes& notes)
{
    std::array<FieldWriter, 4> writers;
    auto& [binlog, power, own, host] = writers;
    list_binlog_fields(binlog, notes);
    list_power_fields(power, notes);
    list_own_fields(own, notes);
    list_host_fields(host, notes);
    // This field holds two flags: one by being there, the other by having a value.
    if (notes.term.is_last) {
        binlog.field("log_base", notes.term.can_roll_back ? notes.term.log : std::string());
    }
    return {binlog.values(), power.values(), own.values(), host.values(), notes.attributes};
}

model::HostNotes parse_notes(const NoteFiles& files)
{
    model::HostNotes notes;
    FieldReader binlog(files.binlog);
    FieldReader power(files.power);
    FieldReader own(files.own);
    FieldReader host(files.host);
    list_binlog_fields(binlog, notes);
    list_power_fields(power, notes);
    list_own_fields(own, notes);
    list_host_fields(host, notes);
    notes.attributes = files.kept;
    auto& term = notes.term;
    term.is_last = files.binlog.contains("log_base");
    term.can_roll_back = !binlog.text_of("log_base").empty();
    if (term.can_roll_back) {
        term.log = binlog.text_of("log_base");
    }
    if (power.text_of("had").empty()) {
        notes.unproven.reset(); // the host had no transaction that it could lack
    }
    // Any other damaged field only makes the host prove less. Without this one, GTIDs could be
    // reused.
    if (std::ranges::contains(binlog.damaged(), "taken_back")) {
        notes.has_lost_own = true;
    }
    return notes;
}

Result<model::HostNotes> read_host_notes(const std::string& resource)
{
    NoteFiles files;
    for (const auto& file : note_files) {
        auto values = load_state_file(model::stored_path(file.name, resource));
        RETURN_IF_ERROR(values);
        files.*file.values = *std::move(values);
    }
    return parse_notes(files);
}

Result<>
change_notes(const std::string& resource, const std::function<void(model::HostNotes&)>& change)
{
    const auto lock = lock_notes(resource, Deadline::after(notes_lock_budget));
    RETURN_IF_ERROR(lock);
    auto notes = read_host_notes(resource);
    RETURN_IF_ERROR(notes);
    const auto before = print_notes(*notes);
    change(*notes);
    const auto after = print_notes(*notes);
    for (const auto& file : note_files) {
        const auto& values = after.*file.values;
        if (values != before.*file.values) {
            RETURN_IF_ERROR(write_state_file(
                model::stored_path(file.name, resource), values, Lasting::durable));
        }
    }
    return {};
}

std::uint64_t last_own_move(const std::string& resource)
{
    return read_host_notes(resource).value_or({}).term.move;
}

std::string this_boot()
{
    return std::string(trim(read_whole_file("/proc/sys/kernel/random/boot_id")));
}

Result<> set_quarantine(const std::string& resource, const std::optional<std::string>& reason)
{
    auto known = change_role(resource, [&](model::Role& role) { role.quarantine = reason; });
    auto noted = change_notes(resource, [&](model::HostNotes& notes) {
        notes.quarantine =
            reason ? std::optional(model::Quarantine{*reason, this_boot()}) : std::nullopt;
    });
    RETURN_IF_ERROR(known);
    return noted;
}

Result<> recall_quarantine(const std::string& resource)
{
    const auto notes = read_host_notes(resource);
    RETURN_IF_ERROR(notes);
    return notes->quarantine ? set_quarantine(resource, notes->quarantine->reason) : Result<>();
}

} // namespace mmm::mysql
