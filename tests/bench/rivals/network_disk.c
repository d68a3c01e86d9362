// SPDX-FileCopyrightText: mmm-ha contributors
// SPDX-License-Identifier: GPL-2.0-or-later
// Preloaded into all programs of a lab's hosts. A database server's sync then takes 2 ms, as on a
// cloud's disk, however quick or busy the machine's own disk is.
#define _GNU_SOURCE
#include <errno.h>
#include <string.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static int sync_file(long number, int file)
{
    const struct timespec latency = {0, 2000000};
    const char* program = program_invocation_short_name;
    if (strcmp(program, "mysqld") == 0 || strcmp(program, "mariadbd") == 0) {
        nanosleep(&latency, NULL);
        return 0;
    }
    return (int)syscall(number, file);
}

int fsync(int file)
{
    return sync_file(SYS_fsync, file);
}

int fdatasync(int file)
{
    return sync_file(SYS_fdatasync, file);
}
