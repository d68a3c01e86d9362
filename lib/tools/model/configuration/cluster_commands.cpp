// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A description as the commands of pcs and of crmsh.
#include "lib/tools/model/configuration/cluster_commands.h"

#include "lib/base/cat.h"
#include "lib/base/text.h"
#include "lib/model/cluster/setting_advice.h"

#include <algorithm>

namespace mmm::model {

namespace {

bool is_plain(std::string_view text)
{
    constexpr std::string_view letters =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-+./:,@%";
    return !text.empty() && text.find_first_not_of(letters) == std::string_view::npos;
}

/// For a shell, and for crmsh, which reads quotes as a shell does.
std::string shell_quoted(std::string_view text)
{
    if (is_plain(text)) {
        return std::string(text);
    }
    if (text.find_first_of("\"\\$`!") == std::string_view::npos) {
        return cat("\"", text, "\"");
    }
    std::string out = "'";
    for (const char c : text) {
        out += c == '\'' ? std::string("'\\''") : std::string(1, c);
    }
    return out + "'";
}

std::string words(const OrderedPairs& pairs)
{
    std::string text;
    for (const auto& [name, value] : pairs) {
        text += cat(" ", name, "=", shell_quoted(value));
    }
    return text;
}

std::string pcs_resource(const ResourceSpec& plan, PcsForms forms)
{
    auto text = cat("pcs resource create ", plan.id, " ", plan.agent, words(plan.parameters));
    if (!plan.meta.empty()) {
        text += cat(" meta", words(plan.meta));
    }
    if (plan.clone.empty()) {
        return text + "\n";
    }
    // "promotable" is a word of its own in pcs, and makes a clone.
    auto meta = plan.clone_meta;
    const auto* promotable = find_pair(meta, "promotable");
    text += promotable != nullptr && *promotable == "true" ? " promotable" : " clone";
    std::erase_if(meta, [](const auto& pair) { return pair.first == "promotable"; });
    const bool is_new = forms == PcsForms::of_0_12 && !meta.empty();
    return cat(text, is_new ? " meta" : "", words(meta), is_new ? " --future" : "", "\n");
}

std::string words_of(const ExpressionSpec& expression)
{
    return expression.value.empty()
               ? cat(expression.operation, " ", expression.attribute)
               : cat(expression.attribute, " ", expression.operation, " ", expression.value);
}

/// The rule as one text, in which quotes would be part of a name.
std::string joined(const LocationSpec& plan)
{
    std::vector<std::string> parts;
    for (const auto& expression : plan.expressions) {
        parts.push_back(words_of(expression));
    }
    return join(parts, plan.all ? " and " : " or ");
}

/// The rule as words of a shell.
std::string joined_words(const LocationSpec& plan)
{
    auto parts = split(joined(plan), " ");
    std::ranges::transform(parts, parts.begin(), shell_quoted);
    return join(parts, " ");
}

/// pcs makes up ids; only those that programs look for are told to it.
bool has_id_of_ours(const LocationSpec& plan)
{
    return plan.id.starts_with("mmm-");
}

struct Pcs {
    PcsForms forms;

    [[nodiscard]] bool is_new() const { return forms == PcsForms::of_0_12; }

    std::string operator()(const ColocationSpec& plan) const
    {
        return cat(
            "pcs constraint colocation add ",
            plan.resource,
            " with ",
            plan.with_role == "Promoted" ? "promoted " : "",
            plan.with,
            is_new() ? " score=" : " ",
            plan.score,
            "\n");
    }

    std::string operator()(const TicketSpec& plan) const
    {
        return cat(
            "pcs constraint ticket add ",
            plan.ticket,
            " ",
            plan.role,
            " ",
            plan.resource,
            " loss-policy=",
            plan.loss_policy,
            " id=",
            plan.id,
            "\n");
    }

    std::string operator()(const OrderingSpec& plan) const
    {
        return cat(
            "pcs constraint order ",
            plan.first_action,
            " ",
            plan.first,
            " then ",
            plan.then_action,
            " ",
            plan.then,
            plan.optional ? " kind=Optional" : "",
            " symmetrical=",
            plan.symmetrical ? "true" : "false",
            "\n");
    }

    std::string operator()(const LocationSpec& plan) const
    {
        if (plan.expressions.empty()) {
            return cat(
                "pcs constraint location add ",
                plan.id,
                " ",
                plan.resource,
                " ",
                plan.node,
                is_new() ? " score=" : " -- ",
                plan.score,
                "\n");
        }
        return cat(
            "pcs constraint location ",
            plan.resource,
            " rule",
            has_id_of_ours(plan) ? cat(" constraint-id=", plan.id) : "",
            plan.role.empty() ? "" : cat(" role=", plan.role),
            " score=",
            plan.score,
            " ",
            is_new() ? shell_quoted(joined(plan)) : joined_words(plan),
            "\n");
    }
};

constexpr std::string_view continued = " \\\n    ";

std::string crmsh_resource(const ResourceSpec& plan)
{
    auto text = cat("primitive ", plan.id, " ", plan.agent);
    if (!plan.parameters.empty()) {
        text += cat(" params", words(plan.parameters));
    }
    if (!plan.meta.empty()) {
        text += cat(continued, "meta", words(plan.meta));
    }
    for (const auto& operation : plan.operations) {
        text +=
            cat(continued,
                "op ",
                operation.name,
                " timeout=",
                operation.timeout,
                " interval=",
                operation.interval,
                operation.role.empty() ? "" : cat(" role=", operation.role));
    }
    if (!plan.clone.empty()) {
        text += cat("\nclone ", plan.clone, " ", plan.id, " meta", words(plan.clone_meta));
    }
    return text + "\n";
}

std::string crmsh_score(std::string_view score)
{
    if (score == "INFINITY") {
        return "inf";
    }
    return score == "-INFINITY" ? "-inf" : std::string(score);
}

struct Crmsh {
    std::string operator()(const ColocationSpec& plan) const
    {
        return cat(
            "colocation ",
            plan.id,
            " ",
            crmsh_score(plan.score),
            ": ",
            plan.resource,
            " ",
            plan.with,
            plan.with_role.empty() ? "" : cat(":", plan.with_role),
            "\n");
    }

    std::string operator()(const TicketSpec& plan) const
    {
        return cat(
            "rsc_ticket ",
            plan.id,
            " ",
            plan.ticket,
            ": ",
            plan.resource,
            ":",
            plan.role,
            " loss-policy=",
            plan.loss_policy,
            "\n");
    }

    std::string operator()(const OrderingSpec& plan) const
    {
        return cat(
            "order ",
            plan.id,
            plan.optional ? " Optional: " : " Mandatory: ",
            plan.first,
            ":",
            plan.first_action,
            " ",
            plan.then,
            ":",
            plan.then_action,
            " symmetrical=",
            plan.symmetrical ? "true" : "false",
            "\n");
    }

    std::string operator()(const LocationSpec& plan) const
    {
        const auto score = crmsh_score(plan.score);
        if (plan.expressions.empty()) {
            return cat("location ", plan.id, " ", plan.resource, " ", score, ": ", plan.node, "\n");
        }
        return cat(
            "location ",
            plan.id,
            " ",
            plan.resource,
            " rule",
            plan.role.empty() ? "" : cat(" $role=", plan.role),
            " ",
            score,
            ": ",
            joined_words(plan),
            "\n");
    }
};

} // namespace

PcsForms pcs_forms(std::string_view version)
{
    const auto numbers = split(version, ".\n");
    const auto major = numbers.empty() ? std::nullopt : parse_number<int>(numbers[0]);
    const auto minor = numbers.size() < 2 ? std::nullopt : parse_number<int>(numbers[1]);
    return major && minor && std::pair(*major, *minor) >= std::pair(0, 12) ? PcsForms::of_0_12
                                                                           : PcsForms::of_0_11;
}

std::string pcs_commands(const ClusterDescription& description, PcsForms forms)
{
    std::string text;
    for (const auto& [name, value] : description.properties) {
        text += cat(property_command(name, shell_quoted(value)), "\n");
    }
    for (const auto& resource : description.resources) {
        text += pcs_resource(resource, forms);
    }
    for (const auto& constraint : description.constraints) {
        text += std::visit(Pcs{forms}, constraint);
    }
    return text;
}

std::string crmsh_commands(const ClusterDescription& description)
{
    // In one line: "crm configure load" refuses a second one.
    std::string text = description.properties.empty() ? "" : "property";
    for (const auto& [name, value] : description.properties) {
        text += cat(" ", name, "=", shell_quoted(value));
    }
    text += description.properties.empty() ? "" : "\n";
    for (const auto& resource : description.resources) {
        text += crmsh_resource(resource);
    }
    for (const auto& constraint : description.constraints) {
        text += std::visit(Crmsh{}, constraint);
    }
    return text;
}

} // namespace mmm::model
