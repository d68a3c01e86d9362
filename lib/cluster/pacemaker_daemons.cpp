// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// When its configuration daemon dies, Pacemaker 2.1.5 sometimes does not restart pacemaker-attrd
// ("Not respawning"). Writes continue, but the host reports nothing until it is rebooted.
#include "lib/cluster/pacemaker_daemons.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/text.h"
#include "lib/cluster/constraint_xml.h"
#include "lib/cluster/role_preference.h"
#include "lib/cluster/xml_document.h"

// Pacemaker 2.1.2 includes these inside extern "C", where the C++ headers of ICU do not compile.
// clang-format off
#include <libxml/parser.h>
#include <libxml/tree.h>
// clang-format on

#include <crm/cib.h>
#include <crm/common/ipc.h>
#include <crm/common/ipc_controld.h>
#if __has_include(<crm/common/ipc_client_compat.h>)
#include <crm/common/ipc_client_compat.h> // of Pacemaker 3, for crm_ipc_connect()
#endif

#include <string>
#include <utility>

namespace mmm::cluster {

namespace {

constexpr int answer_ms = 1000;
constexpr const char* our_name = "mmm_broker";
/// The tool whose work the broker does. Since Pacemaker 2.1.7, a change of a node's attribute by a
/// client with an unknown name starts an election, after which all nodes have to join again.
constexpr const char* cib_client_name = "crm_attribute";
constexpr const char* constraints_section = "constraints";

/// "The request has arrived", which is all that the attribute daemon says of an update.
constexpr std::string_view received = "112";

/// With its document, when it is the root of one.
struct FreeNode {
    void operator()(xmlNode* node) const
    {
        if (node->doc != nullptr && xmlDocGetRootElement(node->doc) == node) {
            xmlFreeDoc(node->doc);
        } else {
            xmlUnlinkNode(node);
            xmlFreeNode(node);
        }
    }
};

using Node = std::unique_ptr<xmlNode, FreeNode>;

const xmlChar* as_xml(const char* text)
{
    return reinterpret_cast<const xmlChar*>(text); // NOLINT(*-reinterpret-cast): libxml2's bytes
}

void set(const Node& node, const char* name, const std::string& value)
{
    xmlNewProp(node.get(), as_xml(name), as_xml(value.c_str()));
}

/// The words of these messages are the same in all versions: Pacemaker's hosts, and the remote
/// nodes that are their clients, are upgraded one by one.
Node attribute_message(const std::string& task, const BrokerRequest& request)
{
    auto* document = xmlNewDoc(as_xml("1.0"));
    Node message(xmlNewDocNode(document, nullptr, as_xml(our_name), nullptr));
    xmlDocSetRootElement(document, message.get());
    set(message, "t", "attrd");
    set(message, "src", our_name);
    set(message, "task", task);
    set(message, "attr_name", request.name);
    return message;
}

Node update_message(const BrokerRequest& request)
{
    auto message = attribute_message(request.dampening ? "update-both" : "update", request);
    if (request.value) {
        set(message, "attr_value", *request.value);
    }
    if (request.dampening) {
        set(message, "attr_dampening", cat(request.dampening->count(), "ms"));
    }
    if (!request.node.empty()) {
        set(message, "attr_host", request.node);
    }
    set(message, "attr_is_remote", "0");
    set(message, "attr_is_private", request.is_private ? "1" : "0");
    return message;
}

class AttributeDaemon {
public:
    /// Not set when it cannot be reached.
    Node ask(const Node& message)
    {
        if (!is_connected() && !connect()) {
            return {};
        }
        xmlNode* reply = nullptr;
        const auto sent =
            crm_ipc_send(ipc_.get(), message.get(), crm_ipc_client_response, answer_ms, &reply);
        if (sent <= 0) {
            ipc_.reset(); // a late answer would be taken for that to the next question
        }
        return Node(reply);
    }

private:
    struct Free {
        void operator()(crm_ipc_t* ipc) const
        {
            crm_ipc_close(ipc);
            crm_ipc_destroy(ipc);
        }
    };

    bool is_connected() { return ipc_ && crm_ipc_connected(ipc_.get()); }

    bool connect()
    {
        ipc_.reset(crm_ipc_new("attrd", 0));
        if (ipc_ && !crm_ipc_connect(ipc_.get())) {
            ipc_.reset();
        }
        return ipc_ != nullptr;
    }

    std::unique_ptr<crm_ipc_t, Free> ipc_;
};

class Configuration {
public:
    /// "configuration", a part of it ("nodes"), or "status"; not set when that cannot be read.
    Node read(const char* section, int options = 0)
    {
        if (!cib_ && !connect()) {
            return {};
        }
        xmlNode* found = nullptr;
        const auto code = cib_->cmds->query(cib_.get(), section, &found, cib_sync_call | options);
        if (code < 0) {
            cib_.reset();
        }
        return Node(found);
    }

    /// Adds what is not there yet, and changes what is: elements are the same whose ids are.
    bool modify(const char* section, const Node& changed)
    {
        const bool done =
            (cib_ || connect()) &&
            cib_->cmds->modify(cib_.get(), section, changed.get(), cib_sync_call) >= 0;
        if (!done) {
            cib_.reset();
        }
        return done;
    }

    bool remove(const char* section, const Node& one)
    {
        const bool done = (cib_ || connect()) &&
                          cib_->cmds->remove(cib_.get(), section, one.get(), cib_sync_call) >= 0;
        if (!done) {
            cib_.reset();
        }
        return done;
    }

private:
    struct Free {
        void operator()(cib_t* cib) const
        {
            cib->cmds->signoff(cib);
            cib_delete(cib);
        }
    };

    bool connect()
    {
        cib_.reset(cib_new());
        if (cib_ && cib_->cmds->signon(cib_.get(), cib_client_name, cib_command) != 0) {
            cib_.reset();
        }
        return cib_ != nullptr;
    }

    std::unique_ptr<cib_t, Free> cib_;
};

class Controller {
public:
    std::optional<BrokerAnswer> ask(const std::string& node)
    {
        if (!is_connected() && !connect()) {
            return std::nullopt;
        }
        state_.reset();
        auto code = pcmk_controld_api_ping(ipc_.get(), node.empty() ? nullptr : node.c_str());
        while (code == 0 && !state_ && pcmk_ipc_is_connected(ipc_.get())) {
            code = pcmk_poll_ipc(ipc_.get(), answer_ms);
            if (code == 0) {
                pcmk_dispatch_ipc(ipc_.get());
            }
        }
        if (!state_) {
            ipc_.reset();
        }
        return state_;
    }

private:
    struct Free {
        void operator()(pcmk_ipc_api_t* ipc) const { pcmk_free_ipc_api(ipc); }
    };

    static void hear(
        pcmk_ipc_api_t* /*ipc*/,
        pcmk_ipc_event event,
        crm_exit_t status,
        void* data,
        void* controller)
    {
        const auto* reply = static_cast<const pcmk_controld_api_reply_t*>(data);
        if (event == pcmk_ipc_event_reply && status == CRM_EX_OK && reply != nullptr &&
            reply->reply_type == pcmk_controld_reply_ping && reply->host_from != nullptr &&
            reply->data.ping.fsa_state != nullptr) {
            BrokerAnswer state;
            state[reply->host_from] = reply->data.ping.fsa_state;
            static_cast<Controller*>(controller)->state_ = std::move(state);
        }
    }

    bool is_connected() { return ipc_ && pcmk_ipc_is_connected(ipc_.get()); }

    bool connect()
    {
        pcmk_ipc_api_t* ipc = nullptr;
        if (pcmk_new_ipc_api(&ipc, pcmk_ipc_controld) != 0) {
            return false;
        }
        ipc_.reset(ipc);
        pcmk_register_ipc_callback(ipc, hear, this);
        if (pcmk_connect_ipc(ipc, pcmk_ipc_dispatch_poll) != 0) {
            ipc_.reset();
        }
        return ipc_ != nullptr;
    }

    std::unique_ptr<pcmk_ipc_api_t, Free> ipc_;
    std::optional<BrokerAnswer> state_;
};

/// Of an answer that names the attribute; one that does not says that nobody has it.
BrokerAnswer values_in(const XmlElement& reply)
{
    BrokerAnswer values;
    for (const auto& node : reply.children("node")) {
        if (const auto value = node.attribute("attr_value")) {
            values[node.text("attr_host")] = *value;
        }
    }
    return values;
}

/// An attribute in the configuration or the status, and the set that it is in.
struct Place {
    XmlElement set;
    XmlElement pair;
};

std::optional<Place> find_attribute(const XmlElement& owner, const std::string& name)
{
    for (const auto& set : owner.children("instance_attributes")) {
        for (const auto& pair : set.children("nvpair")) {
            if (pair.text("name") == name) {
                return Place{set, pair};
            }
        }
    }
    return std::nullopt;
}

BrokerAnswer permanent_values(const XmlElement& nodes, const std::string& name)
{
    BrokerAnswer values;
    for (const auto& node : nodes.children("node")) {
        if (const auto found = find_attribute(node, name)) {
            values.emplace(node.text("uname"), found->pair.text("value"));
        }
    }
    return values;
}

BrokerAnswer transient_values(const XmlElement& status, const std::string& name)
{
    BrokerAnswer values;
    for (const auto& state : status.children("node_state")) {
        const auto attributes = state.child("transient_attributes");
        if (const auto found = attributes ? find_attribute(*attributes, name) : std::nullopt) {
            values.emplace(state.text("uname"), found->pair.text("value"));
        }
    }
    return values;
}

xmlNode* add_child(xmlNode* parent, const char* name, const std::string& id)
{
    auto* child = xmlNewChild(parent, nullptr, as_xml(name), nullptr);
    xmlNewProp(child, as_xml("id"), as_xml(id.c_str()));
    return child;
}

/// With the ids that crm_attribute gives, where the attribute has none yet. Not set for a host that
/// the configuration does not name.
Node permanent_change(Configuration& configuration, const BrokerRequest& request)
{
    const auto nodes = configuration.read("nodes");
    if (!nodes) {
        return {};
    }
    for (const auto& node : XmlElement(nodes.get()).children("node")) {
        if (node.text("uname") != request.node) {
            continue;
        }
        const auto id = node.text("id");
        const auto known = find_attribute(node, request.name);
        const auto set_id = known ? known->set.text("id") : cat("nodes-", id);
        auto* document = xmlNewDoc(as_xml("1.0"));
        Node change(xmlNewDocNode(document, nullptr, as_xml("node"), nullptr));
        xmlDocSetRootElement(document, change.get());
        set(change, "id", id);
        auto* pair = add_child(
            add_child(change.get(), "instance_attributes", set_id),
            "nvpair",
            known ? known->pair.text("id") : cat(set_id, "-", request.name));
        xmlNewProp(pair, as_xml("name"), as_xml(request.name.c_str()));
        xmlNewProp(pair, as_xml("value"), as_xml(request.value.value_or("").c_str()));
        return change;
    }
    return {};
}

Node parsed(const std::string& xml)
{
    auto* document =
        xmlReadMemory(xml.data(), static_cast<int>(xml.size()), nullptr, nullptr, XML_PARSE_NONET);
    return Node(document == nullptr ? nullptr : xmlDocGetRootElement(document));
}

/// Not done where crm_resource has left constraints of the resource: that tool puts them in order.
bool prefer_role(Configuration& configuration, const BrokerRequest& request)
{
    const auto constraints = configuration.read(constraints_section);
    const auto lifetime = parse_number<std::int64_t>(request.value.value_or(""));
    if (!constraints || !lifetime ||
        has_constraint_of_tool(XmlElement(constraints.get()), request.name)) {
        return false;
    }
    const auto added = parsed(
        cat("<constraints>",
            preference_xml({request.name, request.node, wall_clock() + *lifetime}),
            "</constraints>"));
    return added && configuration.modify(constraints_section, added);
}

bool forget_role(Configuration& configuration, const BrokerRequest& request)
{
    const auto constraints = configuration.read(constraints_section);
    if (!constraints ||
        !has_only_preference(XmlElement(constraints.get()), request.name, request.node)) {
        return false;
    }
    const auto removed =
        parsed(cat("<rsc_location id=\"", escape_xml(preference_id(request.name)), "\"/>"));
    return removed && configuration.remove(constraints_section, removed);
}

BrokerAnswer whole_text(const Node& root)
{
    const std::unique_ptr<xmlBuffer, decltype(&xmlBufferFree)> text(
        xmlBufferCreate(), xmlBufferFree);
    xmlNodeDump(text.get(), root->doc, root.get(), 0, 0);
    return {
        {"",
         reinterpret_cast<const char*>( // NOLINT(*-reinterpret-cast): libxml2's bytes
             xmlBufferContent(text.get()))}};
}

} // namespace

struct PacemakerDaemons::Connections {
    AttributeDaemon attributes;
    Configuration configuration;
    Controller controller;
};

PacemakerDaemons::PacemakerDaemons()
    : connections_(std::make_unique<Connections>())
{
}

PacemakerDaemons::~PacemakerDaemons() = default;

std::optional<BrokerAnswer> PacemakerDaemons::answer(const BrokerRequest& request)
{
    switch (request.kind) {
    case BrokerRequest::Kind::update_attribute: {
        const auto reply = connections_->attributes.ask(update_message(request));
        return reply && XmlElement(reply.get()).text("status", received) == received
                   ? std::optional(BrokerAnswer())
                   : std::nullopt;
    }
    case BrokerRequest::Kind::read_attribute: {
        const auto reply = connections_->attributes.ask(attribute_message("query", request));
        return reply ? std::optional(values_in(XmlElement(reply.get()))) : std::nullopt;
    }
    case BrokerRequest::Kind::read_configuration: {
        const auto nodes = connections_->configuration.read("nodes");
        return nodes ? std::optional(permanent_values(XmlElement(nodes.get()), request.name))
                     : std::nullopt;
    }
    case BrokerRequest::Kind::draft_configuration: {
        const auto change = permanent_change(connections_->configuration, request);
        return change ? std::optional(whole_text(change)) : std::nullopt;
    }
    case BrokerRequest::Kind::write_configuration: {
        const auto change = permanent_change(connections_->configuration, request);
        return change && connections_->configuration.modify("nodes", change)
                   ? std::optional(BrokerAnswer())
                   : std::nullopt;
    }
    case BrokerRequest::Kind::read_status: {
        const auto status = connections_->configuration.read("status");
        return status ? std::optional(transient_values(XmlElement(status.get()), request.name))
                      : std::nullopt;
    }
    case BrokerRequest::Kind::read_document: {
        const auto root = connections_->configuration.read("configuration");
        return root ? std::optional(whole_text(root)) : std::nullopt;
    }
    case BrokerRequest::Kind::read_elements: {
        const auto found =
            connections_->configuration.read(request.name.c_str(), cib_xpath | cib_no_children);
        return found ? std::optional(whole_text(found)) : std::nullopt;
    }
    case BrokerRequest::Kind::modify_document: {
        const auto change = parsed(request.value.value_or(""));
        return change && connections_->configuration.modify(nullptr, change)
                   ? std::optional(BrokerAnswer())
                   : std::nullopt;
    }
    case BrokerRequest::Kind::read_controller:
        return connections_->controller.ask(request.node);
    case BrokerRequest::Kind::prefer_role:
        return prefer_role(connections_->configuration, request) ? std::optional(BrokerAnswer())
                                                                 : std::nullopt;
    case BrokerRequest::Kind::forget_role:
        return forget_role(connections_->configuration, request) ? std::optional(BrokerAnswer())
                                                                 : std::nullopt;
    }
    return std::nullopt;
}

} // namespace mmm::cluster
