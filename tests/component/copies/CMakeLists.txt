# SPDX-License-Identifier: GPL-2.0-or-later
# What the test makes copies through.
add_executable(copy_probe copy_probe.cpp)
target_link_libraries(copy_probe PRIVATE mmm_build_flags mmm_account_renewal mmm_copies)
