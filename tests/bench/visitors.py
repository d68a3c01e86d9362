# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""visitors.py URL: installs the WordPress there, then reads and comments. Prints "took MILLISECONDS ok|failed"."""
import http.client
import itertools
import os
import sys
import threading
import time
import urllib.parse

PAUSE = 0.2


def status_of(path, **form):
    connection = http.client.HTTPConnection(urllib.parse.urlsplit(sys.argv[1]).netloc, timeout=60)
    try:
        connection.request("POST" if form else "GET", path, urllib.parse.urlencode(form),
                           {"Content-Type": "application/x-www-form-urlencoded"})
        answer = connection.getresponse()
        return 500 if b"database error" in answer.read() else answer.status
    except OSError:
        return None


def reads(_number):
    return status_of("/?feed=rss2") == 200


def comments(number):
    return status_of("/wp-comments-post.php", comment_post_ID=1, author="visitor", email="visitor@example.com",
                     comment=f"comment {number}") == 302


def repeat(request):
    for number in itertools.count(time.time_ns()):
        began = time.monotonic()
        outcome = "ok" if request(number) else "failed"
        os.write(1, f"took {(time.monotonic() - began) * 1000:.0f} {outcome}\n".encode())
        time.sleep(PAUSE)


if __name__ == "__main__":
    while not status_of("/wp-admin/install.php?step=2", weblog_title="bench", user_name="admin",
                        admin_email="admin@example.com"):
        time.sleep(PAUSE)
    for each in (reads, comments):
        threading.Thread(target=repeat, args=(each,)).start()
