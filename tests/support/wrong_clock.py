# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Gives Pacemaker and mmm-ha on one node of a lab another time of day. No real clock is set."""
import subprocess

LIBRARY = r"""
#define _GNU_SOURCE
#include <errno.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

int clock_gettime(clockid_t clock, struct timespec *now) {
    static const char *const programs[] = {"pacemaker", "crm_", "mmm", NULL};
    const int result = syscall(SYS_clock_gettime, clock, now);
    for (int i = 0; result == 0 && programs[i] && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE); ++i) {
        if (strstr(program_invocation_name, programs[i])) {
            now->tv_sec += AHEAD;
            break;
        }
    }
    return result;
}

int gettimeofday(struct timeval *now, void *zone) {
    struct timespec exact;
    const int result = clock_gettime(CLOCK_REALTIME, &exact);
    TIMESPEC_TO_TIMEVAL(now, &exact);
    return result;
}

time_t time(time_t *copy) {
    struct timeval now;
    gettimeofday(&now, NULL);
    return *(copy ? copy : &now.tv_sec) = now.tv_sec;
}
"""


def boot_with_wrong_clock(cluster, node, seconds_ahead):
    library = f"{cluster.folder}/clock.so"
    subprocess.run(["cc", "-shared", "-fPIC", f"-DAHEAD={seconds_ahead}", "-o", library, "-xc", "-"],
                   input=LIBRARY, text=True, check=True)
    cluster.run_on(node, "sh", "-ec", f"install {library} /usr/lib; echo /usr/lib/clock.so >/etc/ld.so.preload")
    cluster.lab("power", node, "off")
    cluster.wait(f"node={node}:fenced")
    cluster.lab("power", node, "on")
    cluster.wait_until_whole()
