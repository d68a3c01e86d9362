-- SPDX-FileCopyrightText: mmm-ha contributors
-- SPDX-License-Identifier: GPL-2.0-or-later
-- sysbench's oltp_write_only, which prints "cut" for each transaction that fails after its first change.
package.path = "/usr/share/sysbench/?.lua;" .. package.path
require("oltp_write_only")

local DEADLOCK = 1213
local has_begun = false
local write_only, first_change = event, execute_index_updates

function execute_index_updates()
   first_change()
   has_begun = true
end

function event()
   has_begun = false
   write_only()
end

function sysbench.hooks.sql_error_ignorable(failure)
   if has_begun and failure.sql_errno ~= DEADLOCK then
      io.stdout:write("cut\n")
      io.stdout:flush()
   end
   has_begun = false
   return true
end
