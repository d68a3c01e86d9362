// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Logs, option files and what a server prints of them: a known secret is in no result, and the last
// hours of a log are its end.
#include "lib/base/cat.h"
#include "lib/model/server/waiting_settings.h"
#include "lib/tools/model/control/restart_plan.h"
#include "lib/tools/model/report/log_hours.h"
#include "lib/tools/model/report/redaction.h"
#include "lib/tools/model/report/report_filter.h"
#include "tests/fuzz/fuzz_input.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    using namespace mmm;
    const auto text = fuzz::text_of({data, size});
    const auto [first, second] = fuzz::halves(text, '\0');
    const std::string secret = "Zq7x";
    fuzz::require(
        model::without_secrets(cat(first, secret, second), {secret}).find(secret) ==
        std::string::npos);
    static_cast<void>(model::without_secrets(second, model::secrets_in(first)));
    model::ReportFilter filter;
    filter.learn(first);
    static_cast<void>(filter.cib(text));
    static_cast<void>(filter.corosync_file(text));
    static_cast<void>(
        model::without_secrets(model::log_without_cib_values(second), filter.secrets()));
    fuzz::require(text.ends_with(model::last_hours_of(text, {1763719300, 3600, 3600})));
    const auto options = model::by_name(model::list_options(first));
    const auto waiting =
        model::find_waiting_settings({{}, options, model::by_name(model::list_options(second))});
    fuzz::require(model::parse_waiting_settings(to_text(waiting)) == waiting);
    static_cast<void>(model::includes_in(text));
    if (const auto mark = model::parse_restart_mark(text)) {
        fuzz::require(model::parse_restart_mark(to_text(*mark)) == mark);
    }
    return 0;
}
