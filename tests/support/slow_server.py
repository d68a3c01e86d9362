# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""Makes a host's server start or shut down as slowly as one with a large buffer pool, until the test lets it go."""
import subprocess

START, SHUTDOWN = "/etc/slow-start", "/etc/slow-shutdown"
# The server works for as long as such a file exists. If the file is not empty, it stands still instead.
LIBRARY = r"""
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
static int is_server;
static void work_while(const char* path) {
    static const char pages[65536];
    int nowhere = open("/dev/null", O_WRONLY);
    for (struct stat file; is_server && stat(path, &file) == 0; usleep(50000))
        write(nowhere, pages, file.st_size == 0 ? sizeof pages : 0);
    close(nowhere);
}
__attribute__((constructor)) static void start(int count, char** words) {
    for (int i = 1; i < count; ++i) is_server |= strcmp(words[i], "--read-only=1") == 0;
    work_while(START);
}
__attribute__((destructor)) static void shut_down(void) { work_while(SHUTDOWN); }
"""


def prepare(cluster, node):
    """For the servers that start on this host from now on."""
    library = f"{cluster.folder}/slow_server.so"
    subprocess.run(["cc", "-shared", "-fPIC", "-w", f'-DSTART="{START}"', f'-DSHUTDOWN="{SHUTDOWN}"', "-o", library,
                    "-xc", "-"], input=LIBRARY, text=True, check=True)
    cluster.run_on(node, "sh", "-ec", f"install {library} /usr/lib; echo /usr/lib/slow_server.so >/etc/ld.so.preload")
