// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Empty: CMake needs a source to precompile the common headers (BuildFlags.cmake).
