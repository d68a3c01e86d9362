# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""One tab of a headless Chromium, driven by its DevTools protocol over two pipes, so the browser opens no port."""
import base64
import contextlib
import json
import os
import select
import signal
import subprocess
import tempfile
import time

from support.waiting import patient

# The browser resolves no name and uses no proxy, so it cannot call its maker. As root it starts only without its sandbox.
OPTIONS = ("--headless", "--remote-debugging-pipe", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--no-first-run",
           "--hide-scrollbars", "--disable-background-networking", "--disable-component-update", "--no-proxy-server",
           "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1")


class Browser:
    """`errors` has the page's uncaught exceptions and what its Content-Security-Policy refused; `requests`, each URL it asked for."""

    def __init__(self):
        self.errors, self.requests = [], []
        self._profile = tempfile.TemporaryDirectory(prefix="mmm-browser-", ignore_cleanup_errors=True)
        # Chromium reads commands from file 3 and answers on file 4.
        self._process = subprocess.Popen(
            ["sh", "-c", 'exec "$@" 3<&0 4>&1 </dev/null >/dev/null 2>&1', "sh", "chromium", *OPTIONS,
             f"--user-data-dir={self._profile.name}", "about:blank"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0, start_new_session=True,
            env={**os.environ, "HOME": self._profile.name})
        self._unread, self._count, self._session = b"", 0, {}

    def close(self):
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self._process.pid, signal.SIGKILL)
        self._process.wait()
        self._process.stdin.close()
        self._process.stdout.close()
        self._profile.cleanup()

    def open(self, url):
        if not self._session:
            tab = self._call("Target.createTarget", url="about:blank")["targetId"]
            self._session = {"sessionId": self._call("Target.attachToTarget", targetId=tab, flatten=True)["sessionId"]}
            for domain in ("Runtime", "Log", "Network"):
                self._call(f"{domain}.enable")
            self.look_like()
        self._call("Page.navigate", url=url)

    def look_like(self, width=1280, scheme="light"):
        self._call("Emulation.setDeviceMetricsOverride", width=width, height=600, deviceScaleFactor=1, mobile=False)
        self._call("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": scheme}])

    def value(self, expression):
        answer = self._call("Runtime.evaluate", expression=expression, returnByValue=True, awaitPromise=True)
        if "exceptionDetails" in answer:
            raise AssertionError(f"{expression}: {answer['exceptionDetails']}")
        return answer["result"].get("value")

    def texts(self, selector):
        return self.value(f"[...document.querySelectorAll({json.dumps(selector)})].map((each) => each.textContent)")

    def screenshot(self, path):
        """Of the whole page, once the page has been drawn for the present width."""
        width, height = self.value("new Promise(requestAnimationFrame).then(() => new Promise(requestAnimationFrame))"
                                   ".then(() => [innerWidth, document.documentElement.scrollHeight])")
        picture = self._call("Page.captureScreenshot", captureBeyondViewport=True,
                             clip={"x": 0, "y": 0, "width": width, "height": height, "scale": 1})
        with open(path, "wb") as file:
            file.write(base64.b64decode(picture["data"]))

    def _call(self, method, **parameters):
        self._count += 1
        self._process.stdin.write(json.dumps({"id": self._count, "method": method, "params": parameters, **self._session}).encode() + b"\0")
        end = time.monotonic() + patient(90)
        while (message := self._receive(method, end)).get("id") != self._count:
            self._note(message.get("method"), message.get("params"))
        if "error" in message:
            raise AssertionError(f"{method}: {message['error']}")
        return message["result"]

    def _receive(self, method, end):
        while b"\0" not in self._unread:
            ready = select.select([self._process.stdout], [], [], max(end - time.monotonic(), 0))[0]
            data = ready and self._process.stdout.read(1 << 16)
            if not data:
                raise AssertionError(f"Chromium has not answered {method}")
            self._unread += data
        message, self._unread = self._unread.split(b"\0", 1)
        return json.loads(message)

    def _note(self, event, details):
        if event == "Runtime.exceptionThrown":
            self.errors.append(details["exceptionDetails"])
        elif event == "Log.entryAdded" and details["entry"]["level"] == "error" and details["entry"]["source"] != "network":
            self.errors.append(details["entry"]["text"])
        elif event == "Network.requestWillBeSent":
            self.requests.append(details["request"]["url"])
