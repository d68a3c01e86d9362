// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// mmm_metrics: what Prometheus asks of a cluster, and the status page.
#include "lib/base/cat.h"
#include "lib/base/log.h"
#include "lib/base/replace_file.h"
#include "lib/command/command_frame.h"
#include "lib/db/system_certificates.h"
#include "lib/http/http_server.h"
#include "lib/tools/model/monitoring/metric_text.h"
#include "lib/tools/observe/snapshot_reader.h"
#include "snmp/listener/listener_process.h"
#include "snmp/listener/seal.h"
#include "snmp/metrics/metrics_command_line.h"
#include "snmp/metrics/status_site.h"

namespace {

using mmm::command::Outcome;
using mmm::monitoring::Document;
using mmm::monitoring::Documents;
using mmm::monitoring::MetricsCommand;
using Kind = MetricsCommand::Kind;

constexpr const char* metrics_type = "text/plain; version=0.0.4; charset=utf-8";

Outcome told(const mmm::Result<>& done)
{
    return done ? Outcome() : mmm::command::failed(done.error());
}

Outcome serve_documents(const mmm::http::Endpoint& endpoint, const Documents& read)
{
    const auto listen = [&](const Documents& ask) {
        const auto answer = [&](const mmm::http::Request& request) {
            return request.path == "/metrics"
                       ? mmm::http::Response{200, metrics_type, ask(Document::metrics)}
                       : mmm::monitoring::answer_for_page(request, ask);
        };
        return mmm::command::finish(
            "mmm_metrics", told(mmm::http::serve(endpoint, answer, mmm::monitoring::seal_process)));
    };
    const auto status = mmm::monitoring::run_listener(listen, read);
    return status ? Outcome{.exit_status = *status} : mmm::command::failed(status.error());
}

Outcome run(const MetricsCommand& command)
{
    mmm::log::open_for_agent("mmm_metrics");
    const auto memo_file = command.kind == Kind::write_file ? command.file + ".schedule" : "";
    mmm::db::skip_system_certificates();
    mmm::monitoring::SnapshotReader cache(command.resource, command.max_age, memo_file);
    mmm::monitoring::StatusSite site(cache, MMM_VERSION);
    const auto page = [&cache] { return mmm::model::render_metrics(cache.get(), MMM_VERSION); };
    switch (command.kind) {
    case Kind::print:
        return {page()};
    case Kind::write_file:
        return told(
            mmm::replace_file(
                command.file, page(), mmm::readable_by_all, mmm::Lasting::until_reboot));
    case Kind::listen:
        return serve_documents(command.endpoint, [&](Document document) {
            return document == Document::status ? site.json() : page();
        });
    case Kind::table:
        break;
    }
    return {mmm::model::metric_table()};
}

} // namespace

int main(int argc, char** argv)
{
    using namespace mmm::command;
    return run_main(
        "mmm_metrics",
        mmm::monitoring::parse_metrics_command(arguments_of(argc, argv), MMM_VERSION),
        run);
}
