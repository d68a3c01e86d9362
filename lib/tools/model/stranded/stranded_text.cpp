// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/model/stranded/stranded_text.h"

#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/json.h"
#include "lib/base/text.h"

#include <algorithm>

namespace mmm::model {

namespace {

/// Names and statements are clients' text: it must neither end a comment nor steer a terminal.
std::string on_one_line(std::string_view text)
{
    constexpr std::size_t longest = 300;
    return cat(printable(whole_characters(text, longest)), text.size() > longest ? "..." : "");
}

/// Cut behind the first word that may announce a password, because a password can contain what
/// looks like its own end.
std::string shown_statement(const StrandedReview& review, const std::string& statement)
{
    const auto lower = to_lower(statement);
    auto cut = std::string::npos;
    for (const std::string_view word :
         {"identified",
          "password",
          "passwd",
          "passphrase",
          "pwd",
          "secret",
          "authentication_string",
          "://"}) {
        if (const auto at = lower.find(word); at != std::string::npos) {
            cut = std::min(cut, at + word.size());
        }
    }
    return review.shows_passwords || cut == std::string::npos
               ? statement
               : cat(statement.substr(0, cut), " [removed]");
}

std::string_view verb_of(const RowChange& change)
{
    return change.before.empty() ? "insert" : (change.after.empty() ? "delete" : "update");
}

std::string headline_of(const StrandedReview& review, std::size_t index, TimeText time_text)
{
    const auto& transaction = review.transactions[index];
    const auto& verdict = review.verdicts.at(index);
    return cat(
        transaction.gtid,
        "  ",
        time_text(transaction.time),
        "  ",
        to_text(verdict.fit),
        verdict.reason.empty() ? "" : ": ",
        on_one_line(verdict.reason),
        transaction.kept_in.empty() ? ""
                                    : cat(" (kept in ", on_one_line(transaction.kept_in), ")"));
}

auto count_of(const StrandedReview& review, RowFit fit)
{
    return std::ranges::count(review.verdicts, fit, &FitVerdict::fit);
}

std::string summary_of(const StrandedReview& review)
{
    std::vector<std::string> counts;
    for (const auto fit : {RowFit::free, RowFit::same, RowFit::conflict, RowFit::unknown}) {
        counts.push_back(cat(count_of(review, fit), " ", to_text(fit)));
    }
    return cat(
        "Transactions of ",
        review.host,
        " that the writer ",
        review.writer,
        " lacks: ",
        join(counts, ", "));
}

/// A statement may be in any character set, and JSON is UTF-8.
std::string ascii_of(std::string text)
{
    std::ranges::replace_if(text, [](char c) { return static_cast<unsigned char>(c) > 0x7f; }, '?');
    return text;
}

} // namespace

std::string stranded_listing(const StrandedReview& review, TimeText time_text)
{
    constexpr std::size_t most_rows = 20;
    bool has_cut = false;
    std::string text;
    for (std::size_t i = 0; i < review.transactions.size(); ++i) {
        const auto& changes = review.transactions[i].changes;
        text += cat(headline_of(review, i, time_text), "\n");
        for (std::size_t row = 0; row < std::min(changes.rows.size(), most_rows); ++row) {
            const auto& change = changes.rows[row];
            const auto& [schema, name] = change.table;
            text +=
                cat("    ",
                    verb_of(change),
                    " ",
                    on_one_line(cat(schema, ".", name, " ", key_text(review.tables, change))),
                    "\n");
        }
        if (changes.rows.size() > most_rows) {
            text +=
                cat("    and ", changes.rows.size() - most_rows, " more rows; --json has all\n");
        }
        for (const auto& statement : changes.statements) {
            const auto shown = shown_statement(review, statement);
            has_cut = has_cut || shown != statement;
            text += cat("    ", on_one_line(shown), "\n");
        }
    }
    if (has_cut) {
        text +=
            "# Statements are cut where a password may follow; --show-passwords prints the rest.\n";
    }
    for (const auto& gap : review.gaps) {
        text += cat("# Warning: ", on_one_line(gap), "\n");
    }
    return cat(
        text,
        summary_of(review),
        "\nNext: apply on the writer the transactions that you need",
        count_of(review, RowFit::free) == 0
            ? ""
            : " (--sql prints SQL for those marked free, which have no conflict)",
        review.gaps.empty() ? cat(", then mmm_clone ", review.host)
                            : ". This list is incomplete: do not rebuild the host before you have "
                              "dealt with the warnings above");
}

std::string stranded_json(const StrandedReview& review)
{
    auto verdict = review.verdicts.begin();
    const auto statement_json = [&](const std::string& statement) {
        return ascii_of(shown_statement(review, statement));
    };
    const auto transaction_json = [&](const StrandedTransaction& each) {
        const auto& [fit, reason] = *verdict++;
        const auto row_json = [&, is_free = fit == RowFit::free](const RowChange& row) {
            return Json::object(
                {{"change", verb_of(row)},
                 {"schema", row.table.schema},
                 {"table", row.table.name},
                 {"key", key_text(review.tables, row)},
                 {"sql", is_free ? change_statement(review.tables.at(row.table), row) : Json()},
                 {"session",
                  is_free && needs_lax_session(review.tables.at(row.table), row) ? lax_row_session
                                                                                 : Json()}});
        };
        return Json::object(
            {{"gtid", each.gtid},
             {"time", each.time},
             {"kept_in", Json::text_or_null(each.kept_in)},
             {"verdict", to_text(fit)},
             {"reason", Json::text_or_null(reason)},
             {"rows", Json::array(each.changes.rows, row_json)},
             {"statements", Json::array(each.changes.statements, statement_json)}});
    };
    return Json::object({{"host", review.host},
                         {"writer", review.writer},
                         {"session", row_session},
                         {"warnings", review.gaps},
                         {"transactions", Json::array(review.transactions, transaction_json)}})
        .compact();
}

std::string stranded_sql(const StrandedReview& review, TimeText time_text)
{
    auto text =
        cat("-- ",
            summary_of(review),
            "\n-- Run this on the writer, in a client that stops at the first error. \"Subquery "
            "returns more than 1 row\"\n-- means that a row has changed since this was printed.\n");
    for (const auto& gap : review.gaps) {
        text += cat("-- Warning: ", on_one_line(gap), "\n");
    }
    text += cat(row_session, ";");
    for (std::size_t i = 0; i < review.transactions.size(); ++i) {
        text += cat("\n\n-- ", headline_of(review, i, time_text));
        if (review.verdicts[i].fit != RowFit::free) {
            continue;
        }
        text += "\nBEGIN;\n";
        for (const auto& change : review.transactions[i].changes.rows) {
            const auto& table = review.tables.at(change.table);
            const bool is_lax = needs_lax_session(table, change);
            text += cat(
                is_lax ? cat(lax_row_session, ";\n") : "", change_statement(table, change), ";\n");
            if (!change.before.empty() && change.before != change.after) {
                text += cat(one_row_guard, ";\n");
            }
            text += is_lax ? cat(row_session, ";\n") : "";
        }
        text += "COMMIT;";
    }
    return text;
}

} // namespace mmm::model
