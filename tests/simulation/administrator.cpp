// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/simulation/administrator.h"

#include "lib/base/cat.h"
#include "lib/base/encoded_field.h"
#include "lib/base/text.h"
#include "lib/model/host/operator_request.h"
#include "tests/simulation/stored_values.h"
#include "tests/simulation/world.h"

#include <algorithm>
#include <functional>

namespace simulation {

using mmm::cat;

namespace {

using Act = Fault::Kind;

/// Each condition comes true once the faults have ended, or an action meets its time-out.
void await(const std::function<bool()>& is_done)
{
    while (!is_done()) {
        world().scheduler.wait(100 * millisecond);
    }
}

/// Cuts the power of the hosts, and makes the change once the cluster has noticed that.
void while_off(const std::vector<Host*>& hosts, const std::function<void()>& change)
{
    auto& now = world();
    for (auto* host : hosts) {
        host->is_being_serviced = true;
        now.judge.hit(*host, Act::cut_power);
        now.power_off(*host);
    }
    for (auto* host : hosts) {
        await([&] { return !now.pacemaker.is_member(*host); });
    }
    change();
    for (auto* host : hosts) {
        host->is_being_serviced = false;
        now.boot_soon(*host);
    }
}

/// "pcs resource disable --wait", the change, "pcs resource enable".
void while_stopped(const std::function<void()>& change)
{
    auto& now = world();
    now.judge.allow_moves();
    now.pacemaker.set_disabled(true);
    await([&] { return now.pacemaker.has_stopped_all(); });
    change();
    now.configuration = configuration_of(now.rules);
    now.pacemaker.set_disabled(false);
}

void while_shut_down(const std::function<void()>& change)
{
    while_stopped([&] {
        world().scheduler.wait(5 * second); // the kernel writes all files back
        while_off(hosts_of(Target::all), change);
    });
}

/// An empty `successor` only takes the name out. The resource is stopped for that, since no reload
/// is simulated.
void replace_in_parameters(const std::string& name, const std::string& successor)
{
    auto parameters = world().rules.parameters;
    for (auto& [parameter, value] : parameters) {
        auto words = mmm::split(value);
        std::ranges::replace(words, name, successor);
        std::erase(words, "");
        value = mmm::join(words, " ");
    }
    if (parameters != world().rules.parameters) {
        while_stopped([&] { world().rules.parameters = parameters; });
    }
}

void remove_node(Host& host, bool changes_parameters)
{
    auto& now = world();
    if (std::ranges::any_of(now.hosts, &Host::is_removed)) {
        return; // one node is no cluster
    }
    while_off({&host}, [&] {
        host.is_lost = host.is_removed = true;
        now.attributes.remove_node(host.name);
        now.pacemaker.forget_node(host);
    });
    if (changes_parameters) {
        replace_in_parameters(host.name, "");
    }
}

void empty_notes(Host& host)
{
    std::erase_if(host.files, [](const auto& file) {
        return file.first.starts_with(mmm::model::lasting_directory);
    });
    host.histories.clear();
    host.history_texts.clear();
    host.copied_logs.clear();
}

void reinstall(Host& host, const std::vector<std::string>& options)
{
    auto& now = world();
    while_off({&host}, [&] {
        host.database.erase();
        host.data_mark += "1";
        std::erase_if(host.files, [](const auto& file) {
            return !file.first.starts_with(mmm::model::lasting_directory);
        });
        if (!mmm::contains(options, "with_notes")) {
            empty_notes(host);
        }
        if (mmm::contains(options, "new_id")) {
            host.server_id = (host.server_id + 2) % 9 + 1; // one digit, and no other host's
        }
        if (mmm::contains(options, "new_node")) {
            now.attributes.remove_node(host.name);
            now.pacemaker.forget_node(host);
        }
        host.is_lost = host.is_removed = false;
        host.off_until = 0;
        now.pacemaker.stand_by(host, 0);
    });
}

/// The host keeps its data, its notes and its address. One that is away stays away.
void rename_host(Host& host)
{
    while_off({&host}, [&] {
        const auto before = host.name;
        world().attributes.remove_node(before);
        host.name += "b";
        world().pacemaker.forget_node(host);
        replace_in_parameters(before, host.name);
    });
}

void rename_resource()
{
    while_stopped([] {
        auto& now = world();
        now.rules.resource += "2";
        now.attributes.drop_saved_copies();
        for (const auto& host : now.hosts) {
            host->agent_state.reset();
        }
    });
}

Time moment_of(const Fault& act)
{
    return mmm::parse_number<Time>(act.details.back()).value() * millisecond;
}

void act_on_host(const Fault& act, Host& host)
{
    auto& now = world();
    now.judge.hit(host, act.kind);
    if (act.kind == Act::switch_off) {
        host.off_until = now.scheduler.now() + act.lasts;
        now.judge.hit(host, Act::cut_power);
        now.power_off(host);
    } else if (act.kind == Act::remove_node) {
        remove_node(host, !act.details.empty());
    } else if (act.kind == Act::reinstall) {
        reinstall(host, act.details);
    } else if (act.kind == Act::rename_host) {
        rename_host(host);
    } else if (act.kind == Act::restore_cib) {
        while_shut_down([&] {
            now.attributes.restore(moment_of(act));
            host.off_until = std::max(host.off_until, now.scheduler.now() + act.lasts);
        });
    } else if (act.kind == Act::empty_notes) {
        empty_notes(host);
    } else if (act.kind == Act::fill_disk) {
        host.notes_fail_until = host.full_until = now.scheduler.now() + act.lasts;
    } else if (act.kind == Act::delete_row) {
        put_stored(*find_row(act.details.front()), host, {});
    } else if (act.kind == Act::set_back) {
        const auto& row = *find_row(act.details.front());
        put_stored(row, host, now.earlier_values.at(moment_of(act), row, host));
    } else {
        now.give_up(cat("nobody has simulated the act ", act.to_text()));
    }
}

void carry_out_act(const Fault& act, const std::vector<Host*>& hosts)
{
    auto& now = world();
    if (act.kind == Act::restart_cluster) {
        while_shut_down([] {});
    } else if (act.kind == Act::delete_attributes) {
        now.attributes.delete_permanent_values();
    } else if (act.kind == Act::rename_resource) {
        rename_resource();
    } else if (act.kind == Act::accept_loss) {
        accept_loss(hosts);
    } else if (act.kind == Act::expect_writer) {
        if (!Judge::has_writer()) {
            now.judge.blame("there is no writer, though this history must need no operator");
        }
    } else {
        for (auto* host : hosts) {
            act_on_host(act, *host);
        }
    }
}

} // namespace

void Administrator::begin(const Fault& act, std::string_view sentence)
{
    world().scheduler.start("administrator", nullptr, [this, act, sentence, turn = begun_++] {
        await([&] { return ended_ == turn; });
        auto& now = world();
        const auto hosts = hosts_of(act.target);
        now.story.tell(
            hosts.size() == 1 ? hosts.front()->name : "cluster",
            cat("*** ", sentence, act.details.empty() ? "" : ": ", mmm::join(act.details, " ")));
        const auto before = now.attributes.configuration();
        carry_out_act(act, hosts);
        if (now.attributes.configuration() != before) {
            now.configuration_changed();
        }
        ++ended_;
    });
}

std::vector<std::string> options_of(Fault::Kind kind)
{
    if (kind == Act::reinstall) {
        return {"with_notes", "new_id", "new_node"};
    }
    if (kind == Act::remove_node) {
        return {"from_parameters"};
    }
    if (kind == Act::start_by_hand) {
        return {"keeps_running"};
    }
    return {};
}

bool is_well_formed(const Fault& fault)
{
    const auto& details = fault.details;
    const bool has_row = !details.empty() && find_row(details.front()) != nullptr;
    const bool has_moment = !details.empty() && mmm::parse_number<Time>(details.back());
    if (fault.kind == Act::delete_row) {
        return details.size() == 1 && has_row;
    }
    if (fault.kind == Act::set_back) {
        return details.size() == 2 && has_row && has_moment;
    }
    if (fault.kind == Act::restore_cib) {
        return details.size() == 1 && has_moment && fault.target != Target::all;
    }
    return (fault.is_act() || fault.target != Target::all) &&
           std::ranges::all_of(details, [&](const std::string& word) {
               return mmm::contains(options_of(fault.kind), word);
           });
}

std::vector<Host*> hosts_of(Target target)
{
    const auto& hosts = world().hosts;
    if (target == Target::all) {
        return {hosts[0].get(), hosts[1].get(), hosts[2].get()};
    }
    if (target == Target::slave) {
        return {hosts[2].get()};
    }
    const bool is_second = world().judge.last_opened() == hosts[1].get();
    return {hosts[is_second == (target == Target::writer) ? 1 : 0].get()};
}

std::string told_refusal(const Host& host)
{
    return mmm::decode_field(world().attributes.in_status(host.name, world().attribute("refusal")));
}

bool accept_loss(const std::vector<Host*>& hosts)
{
    auto& now = world();
    const auto refused = std::ranges::find_if(hosts, [](const Host* host) {
        // mmm_control knows only the refusals of hosts whose servers run.
        return host->database.listens() && told_refusal(*host).contains("--accept-loss");
    });
    if (refused == hosts.end()) {
        return false;
    }
    const auto& host = **refused;
    const mmm::model::LossAcceptance acceptance{
        cat("by root on ", host.name),
        (calendar_at_start + now.scheduler.now() + host.clock_ahead) / second};
    now.story.tell(host.name, "*** mmm_control promote --accept-loss");
    now.attributes.update(
        host.name, now.attribute("accept-loss"), mmm::model::to_text(acceptance), true, -1);
    now.judge.accept_loss(host);
    return true;
}

} // namespace simulation
