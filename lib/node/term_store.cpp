// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/node/term_store.h"

#include "lib/base/cat.h"
#include "lib/base/in_parallel.h"
#include "lib/base/log.h"
#include "lib/base/text.h"
#include "lib/base/wait.h"
#include "lib/config/history_file.h"
#include "lib/model/stored/stored_state.h"
#include "lib/node/agent_state.h"
#include "lib/node/epoch_store.h"

#include <algorithm>

namespace mmm::mysql {

namespace {

/// Nothing for an attribute that is not set.
Result<std::optional<model::WriterRecord>> record_in(const Result<std::string>& text)
{
    if (!text || text->empty()) {
        RETURN_IF_ERROR(text);
        return Result<std::optional<model::WriterRecord>>();
    }
    auto record = model::WriterRecord::parse(*text);
    RETURN_IF_ERROR(record);
    return std::optional(*std::move(record));
}

} // namespace

TermStore::TermStore(const Settings& settings)
    : resource_(settings.resource)
    , masters_(settings.masters)
    , has_source_(!settings.source.empty())
{
}

Result<model::Terms>
TermStore::read(Deadline deadline, const std::vector<std::string>& others) const
{
    auto hosts = masters_;
    std::ranges::copy_if(others, std::back_inserter(hosts), [this](const auto& host) {
        return !contains(masters_, host);
    });
    std::vector<Result<std::optional<model::WriterRecord>>> records(hosts.size());
    Result<std::vector<model::WriterRecord>> openings;
    Result<std::vector<model::WriterRecord>> sources;
    std::vector<std::function<void()>> tasks{
        [&] { openings = read_openings(deadline); }, [&] { sources = read_sources(deadline); }};
    for (std::size_t i = 0; i < hosts.size(); ++i) {
        tasks.emplace_back([&, i] { records[i] = read_record(hosts[i], deadline); });
    }
    for_each_in_parallel(tasks, [](const std::function<void()>& task) { task(); });
    model::Terms terms;
    for (auto& record : records) {
        RETURN_IF_ERROR(record);
        if (*record) {
            terms.recorded.push_back(**std::move(record));
        }
    }
    RETURN_IF_ERROR(openings);
    RETURN_IF_ERROR(sources);
    terms.recorded.append_range(*sources);
    terms.told = *std::move(openings);
    // Of a late record the history may be all that is left. One that cannot be read tells nothing.
    if (const auto last = terms.are_written_first(masters_) ? std::nullopt : terms.last()) {
        if (auto behind =
                model::record_behind(*last, config::HistoryFile(resource_).read().value_or({}))) {
            terms.told.push_back(*std::move(behind));
        }
    }
    return terms;
}

Result<std::optional<model::WriterRecord>> TermStore::read_last(Deadline deadline) const
{
    const auto terms = read(deadline);
    RETURN_IF_ERROR(terms);
    return terms->last();
}

Result<std::optional<model::WriterRecord>>
TermStore::read_record(const std::string& host, Deadline deadline) const
{
    const auto name = model::attribute_name("writer", resource_);
    auto record = record_in(tools_.read_permanent_attribute(name, host, deadline));
    if (record || record.error().code != Errc::malformed_input) {
        return record;
    }
    // No host starts or is promoted meanwhile: without the record old data may pass for the latest.
    return Error{
        Errc::malformed_input,
        cat(record.error().message,
            ": the node attribute ",
            name,
            " of ",
            host,
            " was changed by hand; when you are sure that a host with the latest data is up, "
            "remove the attribute (pcs node attribute ",
            host,
            " ",
            name,
            "=) and clean up the resource's failures")};
}

Result<>
TermStore::record(const model::WriterRecord& term, Deadline deadline, model::EpochStep step) const
{
    constexpr std::chrono::milliseconds pause{100};
    constexpr int most_tries = 5;
    const auto name = model::attribute_name("writer", resource_);
    // Clients wait for this, and each change of the configuration is validated and saved by all
    // nodes.
    if (tools_.set_with_epoch(
            name, term.to_text(), term.writer, step, resource_, term.mark(), deadline)) {
        return {};
    }
    for (int tries = 1;; ++tries) {
        auto written = tools_.set_permanent_attribute(name, term.to_text(), term.writer, deadline);
        if (written) {
            log::failure(raise_epoch(resource_, step, deadline, term.mark().to_text()));
        }
        if (written || tries == most_tries || deadline.passed()) {
            return written;
        }
        pause_for(pause);
    }
}

Result<> TermStore::record_source(
    const model::WriterRecord& term, const std::string& master, Deadline deadline) const
{
    RETURN_IF_ERROR(tools_.set_permanent_attribute(
        model::attribute_name("standby", resource_), term.to_text(), master, deadline));
    log::failure(
        raise_epoch(resource_, model::EpochStep::promotion, deadline, term.mark().to_text()));
    return {};
}

Result<> TermStore::amend(
    const std::string& host,
    const std::function<void(model::WriterRecord&)>& change,
    Deadline deadline) const
{
    const auto lock = lock_term(resource_, deadline);
    RETURN_IF_ERROR(lock);
    const auto before = read_record(host, deadline);
    if (!before || !*before) {
        RETURN_IF_ERROR(before);
        return Error{
            Errc::conflict,
            cat("could not update the cluster's record of the last writer: the node attribute ",
                model::attribute_name("writer", resource_),
                " of ",
                host,
                ", which holds that record, is missing; see mmm_control why")};
    }
    auto term = **before;
    change(term);
    if (term == **before) {
        return {};
    }
    // An old version that somebody has put back must not become the latest one by this change.
    const auto epoch = read_epoch(resource_, deadline);
    RETURN_IF_ERROR(epoch);
    const auto again = model::term_to_record_again(term, {{term}}, {epoch->last_mark()});
    ++term.revision;
    return record(again.value_or(term), deadline);
}

Result<std::optional<model::WriterRecord>>
TermStore::read_opening(const std::string& host, Deadline deadline) const
{
    return record_in(
        tools_.read_node_attribute(model::attribute_name("opened", resource_), host, deadline));
}

Result<> TermStore::tell_opening(const model::WriterRecord& term, Deadline deadline) const
{
    return tools_.set_private_attribute(
        model::attribute_name("opened", resource_), term.to_text(), deadline);
}

Result<> TermStore::forget(const std::string& host, bool is_member, Deadline deadline) const
{
    auto removed = tools_.delete_permanent_attribute(
        model::attribute_name("writer", resource_), host, deadline);
    if (removed && has_source_) {
        removed = tools_.delete_permanent_attribute(
            model::attribute_name("standby", resource_), host, deadline);
    }
    return removed && is_member
               ? tools_.set_private_attribute(
                     model::attribute_name("opened", resource_), "", deadline, host)
               : removed;
}

Result<std::vector<model::WriterRecord>> TermStore::read_sources(Deadline deadline) const
{
    std::vector<model::WriterRecord> terms;
    for (const auto& master : has_source_ ? masters_ : std::vector<std::string>()) {
        auto term = record_in(tools_.read_permanent_attribute(
            model::attribute_name("standby", resource_), master, deadline));
        RETURN_IF_ERROR(term);
        if (*term) {
            terms.push_back(**std::move(term));
        }
    }
    return terms;
}

Result<std::vector<model::WriterRecord>> TermStore::read_openings(Deadline deadline) const
{
    const auto told =
        tools_.read_attribute_of_all(model::attribute_name("opened", resource_), deadline);
    RETURN_IF_ERROR(told);
    std::vector<model::WriterRecord> openings;
    for (const auto& [host, text] : *told) {
        auto opening = record_in(text);
        RETURN_IF_ERROR(opening);
        if (*opening) {
            openings.push_back(**std::move(opening));
        }
    }
    return openings;
}

} // namespace mmm::mysql
