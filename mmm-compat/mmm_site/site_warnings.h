// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Tells the operator what else changes when the writes go to the other site.
#pragma once

#include "lib/tools/model/control/cut_over.h"
#include "mmm-compat/mmm_site/this_site.h"

namespace mmm::site {

void warn_of_cut_over(const ThisSite& site, const model::CutOverSituation& seen);

void warn_of_hand_back(const ThisSite& site, const std::string& writer);

} // namespace mmm::site
