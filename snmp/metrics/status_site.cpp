// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// A reverse proxy in front of the status page must authenticate users itself, and send `Host:
// localhost` or an IP address.
#include "snmp/metrics/status_site.h"

#include "lib/base/cat.h"
#include "lib/base/clock.h"
#include "lib/base/json.h"
#include "lib/base/surroundings.h"
#include "lib/base/text.h"
#include "snmp/metrics/status_page_files.h"

#include <algorithm>
#include <span>
#include <utility>

namespace mmm::monitoring {

namespace {

constexpr std::size_t moves_on_page = 20;

/// The page loads its own three files and nothing else, and the browser refuses to make markup of
/// any text. The one image is the empty icon.
constexpr std::string_view page_policy =
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; "
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
    "require-trusted-types-for 'script'";

http::Response page_response(unsigned status, std::string_view type, std::string_view body)
{
    return {
        status,
        cat(type, "; charset=utf-8"),
        std::string(body),
        {{"Content-Security-Policy", std::string(page_policy)},
         {"X-Content-Type-Options", "nosniff"},
         {"Referrer-Policy", "no-referrer"}}};
}

/// Any web site can point a name of its own at this host (DNS rebinding), and a browser would then
/// let that site read the status. `host` is the header Host, which only old clients leave out.
bool is_safe_host_header(std::string_view host)
{
    const auto name =
        host.starts_with('[') ? host.substr(1, host.find(']') - 1) : host.substr(0, host.find(':'));
    const auto address = net::parse_ip_address(name);
    return host.empty() || to_lower(name) == "localhost" || address.has_value();
}

Json page_table(const model::StatusView& view)
{
    const auto cell = [](const model::StatusCell& each) {
        return Json::object({{"text", each.text}, {"level", to_text(each.level)}});
    };
    const auto row = [&](const model::StatusRow& each) {
        return Json::array(model::status_cells(each), cell);
    };
    return Json::object(
        {{"columns",
          Json::array(model::status_columns, [](std::string_view name) { return name; })},
         {"rows", Json::array(view.rows, row)}});
}

Json page_fact(const model::StatusFact& fact)
{
    return Json::object(
        {{"label", fact.label}, {"text", fact.text}, {"level", to_text(fact.level)}});
}

/// Without the time that writes would pause: that needs measurements which only "plan lose" takes.
Json page_loss(const model::LossForecast& loss)
{
    auto findings = loss.objections;
    findings.append_range(loss.warnings);
    return Json::object(
        {{"lost", join(loss.lost, ", ")},
         {"outcome", to_text(loss.outcome)},
         {"writer_before", Json::text_or_null(loss.writer_before)},
         {"writer", Json::text_or_null(loss.writer)},
         {"could_be_lost", loss.at_risk},
         {"findings", Json::array(findings, model::remark_json)}});
}

Json page_forecast(const std::optional<Outlook>& outlook)
{
    if (!outlook) {
        return {};
    }
    return Json::object(
        {{"taken_at", outlook->taken_at}, {"losses", Json::array(outlook->losses, page_loss)}});
}

Json page_move(const model::MoveEntry& move)
{
    return Json::object(
        {{"time_ms", move.time_ms},
         {"kind", to_text(move.kind)},
         {"from", Json::text_or_null(move.from)},
         {"to", move.to},
         {"who", move.who},
         {"interruption_ms", move.interruption_ms},
         {"possible_loss", move.possible_loss},
         {"settled", Json::text_or_null(move.settled)},
         {"overrides", move.overrides}});
}

Json page_history(const model::ClusterSnapshot& snapshot)
{
    const std::span<const model::MoveEntry> moves(snapshot.moves);
    return Json::object(
        {{"moves", Json::array(moves.last(std::min(moves.size(), moves_on_page)), page_move)},
         {"total", snapshot.totals.moves},
         {"rolled_back", snapshot.totals.rolled_back},
         {"quarantined", snapshot.totals.quarantined}});
}

} // namespace

StatusSite::StatusSite(SnapshotReader& cache, std::string version)
    : cache_(cache)

    , version_(std::move(version))

{
}

http::Response answer_for_page(const http::Request& request, const Documents& ask)
{
    const auto& path = request.path;
    if (path != "/" && path != "/status.css" && path != "/status.js" && path != "/status.json") {
        return page_response(
            404, "text/plain", "the status page is at /, and the metrics are at /metrics\n");
    }
    if (!is_safe_host_header(request.host)) {
        return page_response(
            403, "text/plain", "open the status page by an IP address, or at localhost\n");
    }
    if (path == "/status.json") {
        return page_response(200, "application/json", ask(Document::status));
    }
    if (path == "/status.js") {
        return page_response(200, "text/javascript", status_page_js());
    }
    return path == "/" ? page_response(200, "text/html", status_page_html())
                       : page_response(200, "text/css", status_page_css());
}

std::string StatusSite::json()
{
    const auto& snapshot = cache_.get();
    const auto view = model::make_status_view(snapshot, local_time_and_zone);
    // A standby has no writer to lose.
    const bool has_forecast = snapshot.reachable && snapshot.roles.standby_of().empty();
    const auto rest =
        Json::object(
            {{"node", host_name()},
             {"version", version_},
             {"age_seconds", std::max<std::int64_t>(wall_clock() - snapshot.taken_at, 0)},
             {"table", page_table(view)},
             {"facts", Json::array(view.facts, page_fact)},
             {"forecast",
              has_forecast ? page_forecast(outlook_.get(snapshot, cache_.observer())) : Json()},
             {"history", page_history(snapshot)}})
            .line();
    // status_json() is finished text, so it is put in as the first member.
    return cat("{\"status\":", model::status_json(view), ",", std::string_view(rest).substr(1));
}

} // namespace mmm::monitoring
