// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// PacemakerTools: the CIB's admin_epoch, and the properties that repeat it.
#include "lib/base/cat.h"
#include "lib/base/foreign_text.h"
#include "lib/base/text.h"
#include "lib/cluster/pacemaker_tools.h"
#include "lib/cluster/tool_answers.h"
#include "lib/model/stored/stored_state.h"

#include <algorithm>

namespace mmm::cluster {

namespace {

std::string property_xml(std::string_view name, std::string_view value)
{
    return cat("<nvpair id=\"", name, "\" name=\"", name, "\" value=\"", value, "\"/>");
}

/// The value of the property `name` in a list of elements; empty if it is not there.
std::string property_in(std::string_view xml, std::string_view name)
{
    const auto at = xml.find(cat(" name=\"", name, "\""));
    if (at == std::string_view::npos) {
        return {};
    }
    const auto begin = std::min(xml.rfind('<', at), at);
    return quoted_value(xml.substr(begin, xml.find('>', at) - begin), " value");
}

std::string epoch_change(
    const model::RecordEpoch& epoch, std::string_view resource, const std::string& further_sections)
{
    const auto term = model::attribute_name("mmm-term-R", resource);
    return cat(
        "<cib admin_epoch=\"",
        epoch.admin_epoch,
        R"("><configuration><crm_config><cluster_property_set id="mmm-records">)",
        property_xml("mmm-epoch", epoch.stamp),
        epoch.last_term.empty() ? "" : property_xml(term, epoch.last_term),
        "</cluster_property_set></crm_config>",
        further_sections,
        "</configuration></cib>");
}

} // namespace

Result<model::RecordEpoch>
PacemakerTools::read_epoch(std::string_view resource, Deadline deadline) const
{
    const auto term = model::attribute_name("mmm-term-R", resource);
    const auto path =
        cat("/cib|/cib/configuration/crm_config/*/nvpair[@id='mmm-epoch' or @id='", term, "']");
    const auto known =
        ask_first({.kind = BrokerRequest::Kind::read_elements, .name = path}, deadline);
    const Call call{
        .tool = "cibadmin",
        .options = {"--query", "--no-children", cat("--xpath=", path)},
        .purpose = "read the configuration's admin_epoch"};
    const auto xml = known ? value_of(*known, "") : run(call, deadline);
    RETURN_IF_ERROR(xml);
    const auto number = parse_number<std::int64_t>(quoted_value(*xml, " admin_epoch"));
    if (!number) {
        return Error{Errc::tool_failed, "the cluster's configuration has no admin_epoch"};
    }
    // The stamp stays escaped, as write_epoch() needs it. Names of resources and hosts have nothing
    // to escape.
    return model::RecordEpoch{*number, property_in(*xml, "mmm-epoch"), property_in(*xml, term)};
}

// NOLINTNEXTLINE(readability-function-size): all its parameters go into one change of the CIB
bool PacemakerTools::set_with_epoch(
    std::string_view name,
    std::string_view value,
    std::string_view node,
    model::EpochStep step,
    std::string_view resource,
    const model::TermMark& last_term,
    Deadline deadline) const
{
    const auto draft = ask_first(
        {.kind = BrokerRequest::Kind::draft_configuration,
         .name = std::string(name),
         .node = std::string(node),
         .value = encode_for_pacemaker(value)},
        deadline);
    if (!draft) {
        return false;
    }
    const auto epoch = read_epoch(resource, deadline.within(deadline.remaining() / 2));
    if (!epoch) {
        return false;
    }
    const auto xml = epoch_change(
        raised(*epoch, step, resource, last_term.to_text()),
        resource,
        cat("<nodes>", value_of(*draft, ""), "</nodes>"));
    return ask_first({.kind = BrokerRequest::Kind::modify_document, .value = xml}, deadline)
        .has_value();
}

Result<> PacemakerTools::write_epoch(
    const model::RecordEpoch& epoch, std::string_view resource, Deadline deadline) const
{
    const auto xml = epoch_change(epoch, resource, "");
    if (!ask_first({.kind = BrokerRequest::Kind::modify_document, .value = xml}, deadline)) {
        const Call call{
            .tool = "cibadmin",
            .options = {"--modify", cat("--xml-text=", xml)},
            .purpose = "raise the configuration's admin_epoch"};
        RETURN_IF_ERROR(run(call, deadline));
    }
    return {};
}

} // namespace mmm::cluster
