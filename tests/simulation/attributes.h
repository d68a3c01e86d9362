// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Pacemaker's attributes of nodes: what the attribute daemons have, what reaches the status section
// and with it the scheduler, and what stands in the configuration.
#pragma once

#include "tests/simulation/scheduler.h"

#include <functional>
#include <map>
#include <string>
#include <unordered_map>
#include <vector>

namespace simulation {

class Attributes {
public:
    using ByName = std::map<std::string, std::string, std::less<>>;

    /// `changed` is called when the scheduler has something new to look at.
    Attributes(Scheduler& scheduler, std::function<void()> changed)
        : scheduler_(scheduler)
        , changed_(std::move(changed))
    {
    }

    /// An empty value deletes. A dampening is kept for later changes; negative: as it is.
    void update(
        const std::string& node,
        const std::string& name,
        const std::string& value,
        bool is_private,
        Time dampening);

    /// Of every node that has it.
    [[nodiscard]] const ByName& of_all(const std::string& name) const;

    /// As the scheduler sees it; empty when it is not set.
    [[nodiscard]] std::string in_status(const std::string& node, const std::string& name) const;

    /// A node that leaves takes them along.
    void forget(const std::string& node);

    void set_permanent(const std::string& node, const std::string& name, const std::string& value);
    [[nodiscard]] std::string permanent(const std::string& node, const std::string& name) const;

    /// An empty value deletes. Unlike in a real cluster, no transition is broken off.
    void set_property(const std::string& name, const std::string& value);

    [[nodiscard]] const ByName& properties() const { return cib_.properties; }

    void set_admin_epoch(const std::string& number);

    [[nodiscard]] const std::string& admin_epoch() const { return cib_.admin_epoch; }

    // What an administrator does

    /// All permanent attributes and properties; admin_epoch stays.
    void delete_permanent_values();
    void remove_node(const std::string& node);
    /// The whole configuration as it was then, or the oldest saved copy.
    void restore(Time saved_at);
    /// They have other nodes or another resource, which restore() cannot bring back.
    void drop_saved_copies();
    /// When the configuration changed, rounded up to milliseconds.
    [[nodiscard]] std::vector<Time> moments_of_copies() const;

    /// Rises with each change of the configuration.
    [[nodiscard]] unsigned configuration() const { return configuration_; }

private:
    struct Attribute {
        ByName values;
        bool is_private = false;
        Time dampening = 0;
        unsigned changes = 0;
    };

    struct Cib {
        std::map<std::string, ByName, std::less<>> permanent;
        ByName properties;
        std::string admin_epoch = "0";
    };

    void save_copy();
    void reconfigured();
    void write(const std::string& name);

    Scheduler& scheduler_;
    std::function<void()> changed_;
    std::unordered_map<std::string, Attribute> attributes_;
    std::map<std::string, ByName, std::less<>> status_;
    Cib cib_;
    std::map<Time, Cib> copies_{{0, cib_}};
    unsigned configuration_ = 1;
};

} // namespace simulation
