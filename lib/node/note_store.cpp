// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/note_store.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/base/whole_file.h"
#include "lib/node/agent_state.h"

#include <array>

namespace mmm::mysql {

namespace {

constexpr std::chrono::milliseconds notes_lock_budget{10000};
constexpr std::string_view no_transactions_yet = "none";

struct NoteFile {
    std::string_view suffix;
    StateValues NoteFiles::*values;
};

constexpr std::array note_files{
    NoteFile{".binlog", &NoteFiles::binlog},
    NoteFile{".power", &NoteFiles::power},
    NoteFile{".own", &NoteFiles::own},
    NoteFile{".host", &NoteFiles::host}};

std::string path_of_notes(const std::string& resource, const NoteFile& file)
{
    return cat("/var/lib/mmm-ha/mysql-", resource, file.suffix);
}

void put_text(StateValues& values, const char* name, const std::string& text)
{
    if (!text.empty()) {
        values[name] = text;
    }
}

void put_flag(StateValues& values, const char* name, bool is_set)
{
    put_text(values, name, is_set ? "1" : "");
}

model::Transactions transactions_in(const StateValues& values, const char* name)
{
    return model::Transactions::parse(value_of(values, name)).value_or({});
}

StateValues print_term(const model::HostNotes& notes)
{
    const auto& term = notes.term;
    StateValues values;
    if (term.is_last) { // the key says so, even without a value
        values["log_base"] = term.can_roll_back ? term.log : "";
    }
    put_text(values, "log", term.log);
    put_text(values, "boot", term.boot);
    put_text(values, "move", term.move == 0 ? "" : std::to_string(term.move));
    put_text(values, "record", term.record ? term.record->to_text() : "");
    put_text(values, "whole_data", term.whole_data);
    put_text(values, "recovered_data", term.recovered_data);
    put_flag(values, "harmless_recovery", term.was_recovery_harmless);
    put_flag(values, "gap", term.has_left_gap);
    put_text(values, "successor", term.successor);
    put_flag(values, "lost_own", notes.has_lost_own);
    put_text(values, "taken_back", notes.rolled_back.to_text());
    put_flag(values, "other_data", notes.has_other_data);
    if (notes.crashed_log) {
        values["crashed_log"] = notes.crashed_log->original;
        values["crashed_log_copy"] = notes.crashed_log->copy;
    }
    return values;
}

void parse_term(const StateValues& values, model::HostNotes& notes)
{
    auto& term = notes.term;
    term.is_last = values.contains("log_base");
    term.log = value_of(values, "log_base");
    term.can_roll_back = !term.log.empty();
    term.log = term.can_roll_back ? term.log : value_of(values, "log");
    term.boot = value_of(values, "boot");
    term.move = parse_number<std::uint64_t>(value_of(values, "move")).value_or(0);
    if (values.contains("record")) {
        auto record = model::WriterRecord::parse(value_of(values, "record"));
        term.record = record ? std::optional(*std::move(record)) : std::nullopt;
    }
    term.whole_data = value_of(values, "whole_data");
    term.recovered_data = value_of(values, "recovered_data");
    term.was_recovery_harmless = !value_of(values, "harmless_recovery").empty();
    term.has_left_gap = !value_of(values, "gap").empty();
    term.successor = value_of(values, "successor");
    notes.has_lost_own = !value_of(values, "lost_own").empty();
    notes.rolled_back = transactions_in(values, "taken_back");
    notes.has_other_data = !value_of(values, "other_data").empty();
    if (values.contains("crashed_log") && values.contains("crashed_log_copy")) {
        notes.crashed_log = {value_of(values, "crashed_log"), value_of(values, "crashed_log_copy")};
    }
}

std::optional<model::Unproven> parse_unproven_note(const StateValues& values)
{
    if (value_of(values, "had").empty()) {
        return std::nullopt;
    }
    const auto known = [&](const char* name) {
        auto transactions = transactions_in(values, name);
        return transactions.empty() ? std::nullopt : std::optional(std::move(transactions));
    };
    const bool has_empty_goal = value_of(values, "goal") == no_transactions_yet;
    return model::Unproven{known("had"), has_empty_goal ? model::Transactions() : known("goal")};
}

} // namespace

NoteFiles print_notes(const model::HostNotes& notes)
{
    NoteFiles files{print_term(notes), {}, {}, {}};
    put_text(files.power, "boot", notes.running_in_boot);
    put_text(files.power, "relay_log", notes.unsynced_relay_log);
    if (notes.unproven) {
        const auto& goal = notes.unproven->goal;
        files.power["had"] = notes.unproven->to_text();
        put_text(
            files.power,
            "goal",
            goal && goal->empty() ? std::string(no_transactions_yet)
                                  : goal.value_or(model::Transactions()).to_text());
    }
    put_text(files.own, "compared", notes.harmless.compared);
    put_text(files.own, "harmless", notes.harmless.own.to_text());
    put_text(files.own, "harmless_after", notes.harmless.own_after.to_text());
    put_text(files.own, "harmless_fetched", notes.harmless.fetched.to_text());
    if (notes.quarantine) {
        files.host["quarantine"] = notes.quarantine->reason;
        files.host["quarantine_boot"] = notes.quarantine->boot;
    }
    put_text(files.host, "tls_ca", notes.link_tls.ca);
    put_text(files.host, "tls_ca_path", notes.link_tls.ca_path);
    put_text(files.host, "tls_cert", notes.link_tls.certificate);
    put_text(files.host, "tls_key", notes.link_tls.key);
    put_flag(files.host, "tls_verifies", notes.link_tls.verifies);
    return files;
}

model::HostNotes parse_notes(const NoteFiles& files)
{
    model::HostNotes notes;
    parse_term(files.binlog, notes);
    notes.running_in_boot = value_of(files.power, "boot");
    notes.unsynced_relay_log = value_of(files.power, "relay_log");
    notes.unproven = parse_unproven_note(files.power);
    notes.harmless = {
        value_of(files.own, "compared"),
        transactions_in(files.own, "harmless"),
        transactions_in(files.own, "harmless_after"),
        transactions_in(files.own, "harmless_fetched")};
    if (files.host.contains("quarantine")) {
        notes.quarantine = {
            value_of(files.host, "quarantine"), value_of(files.host, "quarantine_boot")};
    }
    notes.link_tls = {
        value_of(files.host, "tls_ca"),
        value_of(files.host, "tls_ca_path"),
        value_of(files.host, "tls_cert"),
        value_of(files.host, "tls_key"),
        files.host.contains("tls_verifies")};
    return notes;
}

Result<model::HostNotes> read_host_notes(const std::string& resource)
{
    NoteFiles files;
    for (const auto& file : note_files) {
        auto values = load_state_file(path_of_notes(resource, file));
        if (!values) {
            return std::move(values).error();
        }
        files.*file.values = *std::move(values);
    }
    return parse_notes(files);
}

Result<>
change_notes(const std::string& resource, const std::function<void(model::HostNotes&)>& change)
{
    const auto lock = lock_notes(resource, Deadline::after(notes_lock_budget));
    auto notes = lock ? read_host_notes(resource) : lock.error();
    if (!notes) {
        return std::move(notes).error();
    }
    const auto before = print_notes(*notes);
    change(*notes);
    const auto after = print_notes(*notes);
    for (const auto& file : note_files) {
        const auto& values = after.*file.values;
        auto written =
            values == before.*file.values
                ? Result<>()
                : write_state_file(path_of_notes(resource, file), values, Lasting::durable);
        if (!written) {
            return written;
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
    return known ? std::move(noted) : std::move(known);
}

Result<> recall_quarantine(const std::string& resource)
{
    const auto notes = read_host_notes(resource);
    if (!notes) {
        return notes.error();
    }
    // Within one boot the role counts: older versions end a quarantine without a word to the notes.
    const auto& quarantine = notes->quarantine;
    return quarantine && quarantine->boot != this_boot()
               ? set_quarantine(resource, quarantine->reason)
               : Result<>();
}

} // namespace mmm::mysql
