# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The lab's nodes run no sshd. A stand-in for ssh hands each command to the test, which runs it in the other node."""
import multiprocessing.connection
import os
import subprocess
import threading

from support.cluster import ADDRESSES, PROGRAM

CLIENT = """#!/usr/bin/python3
import multiprocessing.connection, sys
target, command = sys.argv[sys.argv.index("--") + 1:]
with multiprocessing.connection.Client({socket!r}) as test:
    test.send((target, command, sys.stdin.buffer.read()))
    status, output = test.recv()
sys.stdout.buffer.write(output)
if status:
    print(f"ssh: connect to host {{target}} port 22: No route to host", file=sys.stderr)
sys.exit(255 if status else 0)
"""


def _answer(connection):
    with connection:
        target, command, text = connection.recv()
        node = {address: name for name, address in ADDRESSES.items()}.get(target, target)  # else ssh tries the name
        done = subprocess.run([PROGRAM, "exec", node, "--", "sh", "-c", command], input=text, capture_output=True,
                              check=False)
        try:
            connection.send((done.returncode, done.stdout))
        except BrokenPipeError:
            pass  # the test has killed the command


def _serve(listener):
    while True:
        threading.Thread(target=_answer, args=(listener.accept(),), daemon=True).start()


def give_ssh(test, *nodes):
    """Until the test ends, root on these nodes reaches all nodes that have power."""
    socket = os.path.join(test.folder, f"ssh-{len(os.listdir(test.folder))}")
    listener = multiprocessing.connection.Listener(socket)
    test.addCleanup(listener.close)
    threading.Thread(target=_serve, args=(listener,), daemon=True).start()
    for node in nodes:
        test.run_on(node, "sh", "-ec", 'printf %s "$1" >/usr/local/bin/ssh; chmod 755 /usr/local/bin/ssh', "sh",
                    CLIENT.format(socket=socket))
