// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "lib/tools/adapters/temporary_resources.h"

#include "lib/base/cat.h"
#include "lib/cluster/constraint_xml.h"

#include <libxml/parser.h>
#include <libxml/tree.h>

#include <algorithm>
#include <array>
#include <memory>

namespace mmm::cluster {

namespace {

struct FreeXmlDocument {
    void operator()(xmlDoc* document) const { xmlFreeDoc(document); }
};

using OwnedDocument = std::unique_ptr<xmlDoc, FreeXmlDocument>;

const xmlChar* xml_chars(const char* text)
{
    return reinterpret_cast<const xmlChar*>(text);
}

OwnedDocument read_document(std::string_view bytes)
{
    return OwnedDocument(xmlReadMemory(
        bytes.data(),
        static_cast<int>(bytes.size()),
        nullptr,
        nullptr,
        XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING | XML_PARSE_NOBLANKS));
}

std::string attribute_of(xmlNode* element, const char* name)
{
    xmlChar* value = xmlGetNoNsProp(element, xml_chars(name));
    std::string text = value == nullptr ? "" : reinterpret_cast<const char*>(value);
    xmlFree(value);
    return text;
}

/// The first element of that name on the way down.
xmlNode* find_element(xmlNode* from, const char* name)
{
    for (auto* node = from == nullptr ? nullptr : from->children; node != nullptr;
         node = node->next) {
        if (node->type == XML_ELEMENT_NODE && xmlStrEqual(node->name, xml_chars(name)) != 0) {
            return node;
        }
    }
    return nullptr;
}

/// The two sections of a CIB that resources stand in.
struct Sections {
    OwnedDocument document;
    xmlNode* resources = nullptr;
    xmlNode* constraints = nullptr;
};

Result<Sections> read_cib_sections(std::string_view cib)
{
    Sections sections{.document = read_document(cib)};
    auto* root = sections.document ? xmlDocGetRootElement(sections.document.get()) : nullptr;
    auto* configuration = find_element(root, "configuration");
    sections.resources = find_element(configuration, "resources");
    sections.constraints = find_element(configuration, "constraints");
    if (sections.resources == nullptr || sections.constraints == nullptr) {
        return Error{Errc::malformed_input, "not the CIB of a cluster"};
    }
    return sections;
}

std::string text_of_sections(const Sections& sections)
{
    xmlChar* bytes = nullptr;
    int size = 0;
    xmlDocDumpFormatMemory(sections.document.get(), &bytes, &size, 1);
    std::string text(reinterpret_cast<const char*>(bytes), static_cast<std::size_t>(size));
    xmlFree(bytes);
    return text;
}

/// Removes the children of which the attribute is that id.
void remove_children(xmlNode* parent, const char* attribute, const std::string& id)
{
    for (auto* node = parent->children; node != nullptr;) {
        auto* next = node->next;
        if (node->type == XML_ELEMENT_NODE && attribute_of(node, attribute) == id) {
            xmlUnlinkNode(node);
            xmlFreeNode(node);
        }
        node = next;
    }
}

void remove_resource(const Sections& sections, const std::string& id)
{
    remove_children(sections.resources, "id", id);
    remove_children(sections.constraints, "rsc", id);
}

void append(xmlNode* parent, const std::string& element)
{
    const auto document = read_document(element);
    xmlAddChild(parent, xmlDocCopyNode(xmlDocGetRootElement(document.get()), parent->doc, 1));
}

std::string name_value(std::string_view id, std::string_view name, std::string_view value)
{
    return cat(
        "<nvpair id=\"",
        id,
        "-",
        name,
        "\" name=\"",
        name,
        "\" value=\"",
        escape_xml(value),
        "\"/>");
}

struct Operation {
    std::string_view name;
    std::string_view interval;
    std::string_view timeout;
    std::string_view on_fail;
};

/// A failed stop would otherwise have the host fenced. What has died is stopped, which cleans up.
constexpr std::array<Operation, 3> operations{{
    {"start", "0", "60s", "ignore"},
    {"stop", "0", "180s", "ignore"},
    {"monitor", "10s", "30s", "stop"},
}};

std::string operation_xml(std::string_view id, const Operation& operation)
{
    return cat(
        "<op id=\"",
        id,
        "-",
        operation.name,
        "\" name=\"",
        operation.name,
        "\" interval=\"",
        operation.interval,
        "\" timeout=\"",
        operation.timeout,
        "\" on-fail=\"",
        operation.on_fail,
        "\"/>");
}

std::string primitive_xml(const TemporaryResource& resource, const std::string& id)
{
    auto xml =
        cat("<primitive id=\"",
            id,
            R"(" class="ocf" provider="mmm" type=")",
            resource.agent,
            "\"><instance_attributes id=\"",
            id,
            "-parameters\">");
    for (const auto& [name, value] : resource.parameters) {
        xml += name_value(cat(id, "-parameter"), name, value);
    }
    xml += "</instance_attributes><operations>";
    for (const auto& operation : operations) {
        xml += operation_xml(id, operation);
    }
    return xml + "</operations></primitive>";
}

std::string resource_xml(const TemporaryResource& resource)
{
    const auto id = escape_xml(resource.id);
    if (resource.nodes.size() == 1) {
        return primitive_xml(resource, id);
    }
    return cat(
        "<clone id=\"",
        id,
        "\">",
        primitive_xml(resource, cat(id, "-each")),
        "<meta_attributes id=\"",
        id,
        "-meta\">",
        name_value(cat(id, "-meta"), "interleave", "true"),
        "</meta_attributes></clone>");
}

/// "exclusive": it runs on none but the nodes that are named so, and is asked for nowhere else.
std::string place_xml(const TemporaryResource& resource, const std::string& node)
{
    const auto id = escape_xml(resource.id);
    return cat(
        "<rsc_location id=\"",
        id,
        "-on-",
        escape_xml(node),
        "\" rsc=\"",
        id,
        "\" node=\"",
        escape_xml(node),
        R"(" score="100" resource-discovery="exclusive"/>)");
}

} // namespace

Result<std::string> add_temporary(
    std::string_view cib,
    const std::vector<TemporaryResource>& resources,
    const std::vector<std::string>& instead_of)
{
    const auto sections = read_cib_sections(cib);
    RETURN_IF_ERROR(sections);
    std::ranges::for_each(instead_of, [&](const auto& id) { remove_resource(*sections, id); });
    for (const auto& resource : resources) {
        remove_resource(*sections, resource.id);
        append(sections->resources, resource_xml(resource));
        for (const auto& node : resource.nodes) {
            append(sections->constraints, place_xml(resource, node));
        }
    }
    return text_of_sections(*sections);
}

Result<std::string> remove_temporary(std::string_view cib, const std::vector<std::string>& ids)
{
    const auto sections = read_cib_sections(cib);
    RETURN_IF_ERROR(sections);
    std::ranges::for_each(ids, [&](const auto& id) { remove_resource(*sections, id); });
    return text_of_sections(*sections);
}

Result<std::string>
remove_parameter_sets(std::string_view cib, const std::string& clone, std::string_view id_prefix)
{
    const auto sections = read_cib_sections(cib);
    RETURN_IF_ERROR(sections);
    for (auto* outer = sections->resources->children; outer != nullptr; outer = outer->next) {
        const bool is_meant = outer->type == XML_ELEMENT_NODE && attribute_of(outer, "id") == clone;
        auto* primitive = is_meant ? find_element(outer, "primitive") : nullptr;
        for (auto* set = primitive == nullptr ? nullptr : primitive->children; set != nullptr;) {
            auto* next = set->next;
            if (set->type == XML_ELEMENT_NODE && attribute_of(set, "id").starts_with(id_prefix)) {
                xmlUnlinkNode(set);
                xmlFreeNode(set);
            }
            set = next;
        }
    }
    return text_of_sections(*sections);
}

Result<> put_temporary_resources(
    const CibTools& cib,
    const std::vector<TemporaryResource>& resources,
    const std::vector<std::string>& instead_of,
    Deadline deadline)
{
    const auto now = cib.read(deadline);
    RETURN_IF_ERROR(now);
    const auto changed = add_temporary(*now, resources, instead_of);
    RETURN_IF_ERROR(changed);
    return cib.change(*now, *changed, deadline);
}

Result<> drop_temporary_resources(
    const CibTools& cib, const std::vector<std::string>& ids, Deadline deadline)
{
    const auto now = cib.read(deadline);
    RETURN_IF_ERROR(now);
    const auto changed = remove_temporary(*now, ids);
    RETURN_IF_ERROR(changed);
    return cib.change(*now, *changed, deadline);
}

} // namespace mmm::cluster
