// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// The files of snmp/metrics/status_page, which the build puts into the program.
#pragma once

#include <string_view>

namespace mmm::monitoring {

std::string_view status_page_html();
std::string_view status_page_css();
std::string_view status_page_js();

} // namespace mmm::monitoring
