"""Tests the site in target/site, and a build with planted faults. Run it with docs-site/check."""

import functools
import shutil
import subprocess
import tempfile
import threading
import unittest
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import urljoin

from playwright.sync_api import expect, sync_playwright

ROOT = Path(__file__).resolve().parent.parent
SITE = ROOT / "target/site"

# A question, and a page that answers it.
QUESTIONS = {
    "certificate expired": "recovery.html",
    "how do I add a member": "clusters.html",
    "how do I add a node": "clusters.html",
    "database space exceeded": "recovery.html",
    "--admin-read-only": "reference/flags.html",
    "--quota-backend-bytes": "reference/flags.html",
    "How can I restore a snapshot?": "recovery.html",
    "lost quorum": "recovery.html",
    "rolling upgrade": "upgrades.html",
    "migrate from etcd": "moving.html",
    "how much memory do I need": "memory.html",
    "KvdNoLeader": "alerts.html",
    "leader keeps changing": "alerts.html",
    "does etcdctl work": "../index.html",
    "kubead": "reference/kubeadm.html",
}


class BuildTest(unittest.TestCase):
    def test_planted_faults_fail_the_build(self) -> None:
        copy = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for entry in ROOT.iterdir():
            if entry.name in ("docs", "docs-site"):
                shutil.copytree(entry, copy / entry.name)
            else:
                (copy / entry.name).symlink_to(entry)
        (copy / "docs/unlisted.md").write_text("# Unlisted\n")
        with (copy / "docs/concepts.md").open("a") as page:
            page.write(
                "\n[a](no-page.md) [b](backup.md#no-heading) [c](../kv.api/NoFile.java)\n"
                '<img src="no-picture.webp"> <img src="https://example.org/a.png">\n'
            )
        with (copy / "docs-site/search-terms.txt").open("a") as terms:
            terms.write("docs/backup.md#no-section: words\n")
        command = [str(copy / "docs-site/build"), "--site-dir", str(copy / "out")]
        build = subprocess.run(command, capture_output=True, text=True)
        self.assertNotEqual(0, build.returncode)
        for message in (
            "broken link: no-page.md",
            "broken anchor: backup.html#no-heading",
            "broken link: ../kv.api/NoFile.java",
            "broken link: no-picture.webp",
            "loads from another host: https://example.org/a.png",
            "docs/unlisted.md",
            "no such section: docs/backup.md#no-section",
        ):
            self.assertIn(message, build.stderr)


class QuietHandler(SimpleHTTPRequestHandler):
    def log_message(self, format: str, *args: object) -> None:
        pass


class BrowserTest(unittest.TestCase):
    def test_unpacked(self) -> None:
        self.browse(SITE.as_uri())

    def test_served_below_a_path(self) -> None:
        handler = functools.partial(QuietHandler, directory=str(SITE.parent))
        server = self.enterContext(ThreadingHTTPServer(("127.0.0.1", 0), handler))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        self.browse(f"http://127.0.0.1:{server.server_port}/{SITE.name}")

    def browse(self, base: str) -> None:
        chromium = shutil.which("chromium") or self.fail("install chromium")
        browser = self.enterContext(sync_playwright()).chromium.launch(executable_path=chromium)
        page = browser.new_page()
        requests: list[str] = []
        errors: list[str] = []
        page.context.on("request", lambda request: requests.append(request.url))
        page.on("pageerror", lambda error: errors.append(error.message))

        page.goto(f"{base}/docs/recovery.html")
        expect(page.locator("article ol > li pre").first).to_be_visible()
        page.goto(f"{base}/index.html")
        field = page.locator(".md-search__input")
        results = page.locator(".md-search-result__item > a:first-child")
        field.click()
        for question, answer in QUESTIONS.items():
            with self.subTest(question):
                field.fill("")
                expect(results).to_have_count(0)
                field.fill(question)
                results.first.wait_for()
                found = results.evaluate_all("links => links.map(link => link.href)")
                self.assertIn(urljoin(f"{base}/docs/", answer), found[:3])

        self.assertEqual([], errors)
        self.assertEqual([], [url for url in requests if not url.startswith((base, "blob:"))])
