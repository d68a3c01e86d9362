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

    /// What the agents last wrote. Nobody pushes an old configuration here.
    std::string epoch_xml = "<cib admin_epoch=\"0\"/>";

    /// Rises with each change of the configuration.
    [[nodiscard]] unsigned configuration() const { return configuration_; }

private:
    struct Attribute {
        ByName values;
        bool is_private = false;
        Time dampening = 0;
        unsigned changes = 0;
    };

    void write(const std::string& name);

    Scheduler& scheduler_;
    std::function<void()> changed_;
    std::unordered_map<std::string, Attribute> attributes_;
    std::map<std::string, ByName, std::less<>> status_;
    std::map<std::string, ByName, std::less<>> permanent_;
    unsigned configuration_ = 1;
};

} // namespace simulation
