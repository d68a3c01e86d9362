// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Simulated connections have no TCP: a writer's replicas are silent while its network is cut.
#include "ocf-agent/mond/link_watch.h"

#include "lib/base/wait.h"
#include "lib/model/writer/replica_silence.h"
#include "tests/simulation/world.h"

#include <utility>

namespace mmm::mond {

class LinkWatch::Sampler {
public:
    OnSilence on_silence;
    State state = {};
    bool is_ignored = false;
};

LinkWatch::LinkWatch(OnSilence on_silence)
    : sampler_(std::make_unique<Sampler>(std::move(on_silence)))
{
}

LinkWatch::~LinkWatch() = default;

Result<std::size_t> LinkWatch::watch(
    std::uint16_t /*port*/,
    const std::vector<net::IpAddress>& hosts,
    const std::vector<std::uint16_t>& client_ports)
{
    if (!client_ports.empty()) {
        sampler_->state.addresses = hosts;
        sampler_->state.open = hosts.size();
    }
    return client_ports.size();
}

void LinkWatch::clear()
{
    sampler_->state = {};
}

void LinkWatch::ignore_this_silence()
{
    sampler_->is_ignored = std::exchange(sampler_->state.is_silent, false);
}

LinkWatch::State LinkWatch::state() const
{
    return sampler_->state;
}

void LinkWatch::wait(Deadline deadline)
{
    auto& state = sampler_->state;
    const bool was_silent = state.is_silent;
    wait_for(deadline, model::silence_limit({}), [&] {
        const bool is_cut = state.open > 0 && !simulation::world().here().connected;
        sampler_->is_ignored = sampler_->is_ignored && is_cut;
        state.is_silent = is_cut && !sampler_->is_ignored;
        return state.is_silent != was_silent;
    });
    if (state.is_silent && !was_silent) {
        sampler_->on_silence(state.addresses);
    }
}

} // namespace mmm::mond
