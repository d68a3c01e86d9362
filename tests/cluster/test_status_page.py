# SPDX-FileCopyrightText: mmm-ha contributors
# SPDX-License-Identifier: GPL-2.0-or-later
"""The status page in headless Chromium, through a failover and a stop of mmm_metrics. Saves build/logs/status-page-*.png."""
import os
import shutil
import subprocess
import unittest

from support.browser import Browser
from support.cluster import LOGS, REPOSITORY, WRITER_IP, ClusterTest, lab
from support.restores import in_the_long_run
from support.waiting import patient, wait_until

MARKUP = "<img src=x onerror=alert(1)>"


@in_the_long_run
class TheStatusPage(ClusterTest):
    lab_arguments = ("--durability", "lossless", "--timing", "product", "--fencing", "both")

    @classmethod
    def setUpClass(cls):
        # Chromium is large, so it is not among the packages that each run installs.
        if not shutil.which("chromium"):
            subprocess.run([os.path.join(REPOSITORY, "tests", "runner", "install-packages"), "debian/tests/extra-packages:Browser"],
                           stdin=subprocess.DEVNULL, check=False)
        if not shutil.which("chromium"):
            raise unittest.SkipTest("Debian's package chromium is not installed")
        super().setUpClass()

    def serve(self, port=0):
        """mmm_metrics on slave1, as the demo serves it. Returns the address of the page."""
        self.server = subprocess.Popen([os.path.join(REPOSITORY, "tests", "status-page"), "--port", str(port)],
                                       stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True)
        self.addCleanup(self.end, self.server)
        line = self.server.stdout.readline()
        self.assertIn("http://127.0.0.1:", line)
        return line.split()[-1]

    @staticmethod
    def end(process):
        process.terminate()
        process.wait(patient(30))
        process.stdout.close()

    def see(self, *wanted):
        """Until the page has, for each (selector, text), an element with that text."""
        def missing():
            return [(selector, text) for selector, text in wanted if not any(text in each for each in self.browser.texts(selector))]
        wait_until(lambda: not missing(), lambda: f"{missing()} on the page:\n{self.browser.value('document.body.innerText')}",
                   within=90, interval=0.5)

    def photograph(self, name, **looks):
        os.makedirs(LOGS, exist_ok=True)
        self.browser.look_like(**looks)
        self.browser.screenshot(os.path.join(LOGS, f"status-page-{name}.png"))
        self.assertTrue(self.browser.value("document.documentElement.scrollWidth <= innerWidth"), f"{name}: the page is too wide")
        self.browser.look_like()

    def see_all_well(self, writer, other):
        self.see(("[data-state=live] #verdict", f"{writer} is the writer. A failover to {other} would work now."),
                 (f".host.writer[data-host={writer}]", "ONLINE"),
                 (f".link[data-from={writer}][data-to={other}]", "0 s"),
                 (f".link[data-from={writer}][data-to=slave1]", "0 s"),
                 (f"#forecasts [data-host={writer}][data-outcome=survives]", f"{other} would take over"),
                 ("#forecasts [data-host=slave1]", f"{writer} would stay the writer"),
                 ("#hosts td", f"writer({WRITER_IP})"),
                 ("#stale[hidden]", ""))

    def open_page(self):
        self.wait_until_whole()
        address = self.serve()
        self.browser = Browser()
        self.addCleanup(self.browser.close)
        self.browser.open(address)
        return address

    def test_after_a_fencing_test_a_backup_and_a_comparison(self):
        """Its picture is docs/status-page.png."""
        self.open_page()
        self.see(("#facts dd", "would be fenced by"), ("#facts dd", "never (mmm_control compare)"))
        writer, other = self.masters()
        lab("power", writer, "off")
        self.wait(f"writer={other}")
        lab("power", writer, "on")
        self.wait_until_whole()
        self.run_on("slave1", "mmm_backup", "--dest-dir", "/var/lib/backups")
        self.run_on(other, "mmm_control", "--strict", "compare")
        self.see(("#facts dd", "was fenced by"), ("#facts dd", " ago"),
                 ("#facts dd", f"{writer}, slave1 equal to {other}"),
                 (f".link[data-from={writer}][data-to={other}]", "0 s"))
        self.see_all_well(other, writer)
        self.photograph("tried")

    def test_follows_a_failover_and_says_when_it_is_stale(self):
        address = self.open_page()
        writer, other = self.masters()
        self.see_all_well(writer, other)
        self.assertEqual(self.browser.texts("#hosts td:first-child"), list(self.nodes))
        self.photograph("healthy")

        lab("mysqld", writer, "stop")
        self.wait(f"writer={other}")
        self.see((f".host.writer[data-host={other}]", "writer"),
                 (f".host[data-host={writer}]", "HARD_OFFLINE"),
                 (f".link[data-from={other}][data-to=slave1]", "0 s"),
                 ("#warnings li", writer),
                 ("#warnings .next", "Next: "),
                 (f"#forecasts [data-host={other}][data-outcome=stops]", "writes stop"),
                 ("#history tbody tr:first-child", f"failover{writer} \u2192 {other}"))
        self.photograph("failover")
        self.photograph("narrow", width=390)

        lab("mysqld", writer, "start")
        self.wait_until_whole()
        self.see_all_well(other, writer)
        self.photograph("recovered")
        self.photograph("dark", scheme="dark")

        self.run_on("slave1", "sh", "-c", 'echo "$1" >>/var/lib/mmm-ha/mysql-mysql.history', "sh",
                    f"move number=99 time=1763719200000 kind=planned who={MARKUP.replace(' ', '%20').replace('=', '%3D')} "
                    f"from={writer} to={other} closed= opened=")
        self.see(("#history td", MARKUP))
        self.assertEqual(self.browser.texts("img"), [])

        self.end(self.server)
        self.see(("[data-state=stale] #stale:not([hidden])", "mmm_metrics does not answer"), ("title", "STALE"),
                 ("#verdict", f"{other} is the writer"))
        self.photograph("stale")
        self.serve(address.rstrip("/").rsplit(":", 1)[1])
        self.see_all_well(other, writer)

        self.assertEqual(self.browser.errors, [])
        self.assertEqual([url for url in self.browser.requests if not url.startswith((address, "data:"))], [])
        self.assertEqual(self.browser.requests.count(address), 1, "the page was loaded again")


if __name__ == "__main__":
    unittest.main()
