"""Tests the site in target/site, and builds with planted faults. Run it with docs-site/check."""

import functools
import re
import shutil
import subprocess
import tempfile
import threading
import unittest
from collections.abc import Iterable
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import urljoin

from playwright.sync_api import expect, sync_playwright

from prepare import CONSOLE, FLAGS, ROOT, commands_in, name_headings, parse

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
# Whole sentences, of which the search may miss two.
SENTENCES = {
    "How do I replace a member whose disk has failed?": "recovery.html",
    "How do I set up a new cluster of three machines?": "clusters.html",
    "How can I restore the data as it was yesterday at noon?": "recovery.html",
    "The server refuses to start after a reboot, what can I do?": "recovery.html",
    "How do I turn on authentication?": "security.html",
    "How do I upgrade to a new release without an outage?": "upgrades.html",
    "Is there a Grafana dashboard that I can import?": "monitoring.html",
    "Can I put the settings in a YAML file?": "configuration.html",
    "How do I protect backups against ransomware?": "backup.html",
    "What should I check before going live?": "production.html",
    "How many watchers can one server handle?": "memory.html",
    "How do I limit the number of requests of a tenant?": "quotas.html",
    "How much data do we lose when we fail over to the other site?": "second-site.html",
    "How do I run it in Docker?": "kubernetes.html",
    "How do I connect from a Python program?": "applications.html",
}


class PageTest(unittest.TestCase):
    def test_each_page_has_the_address_of_its_file(self) -> None:
        for file in (ROOT / "docs").rglob("*.md"):
            name = "index.html" if file.name == "README.md" else f"{file.stem}.html"
            self.assertTrue((SITE / file.relative_to(ROOT).with_name(name)).is_file(), file)

    def test_anchors_are_those_of_github(self) -> None:
        page = parse("# kvd's `--join`\n## From 0.9.0\n## Go back\n## Go back\n## A, or (B)_c")
        name_headings(page)
        self.assertEqual(
            ["kvds---join", "from-090", "go-back", "go-back-1", "a-or-b_c"],
            [heading.attrs["id"] for heading in page.children],
        )

    def test_commands_lose_prompts_and_output(self) -> None:
        for command in (
            "kvd \\\n    --name a \\\n    --join",
            "kvsh get a |\n    wc",
            "kvsh put a 'one\ntwo'",
            "kvsh <<'END'\nput a it's\nEND",
            "kvsh status # the member's state",
        ):
            block = f"before\n$ {command}\n  it's output \\\nmore\n$ ls\nfile\n"
            self.assertEqual(f"{command}\nls", commands_in(block))
        self.assertEqual("", commands_in("echo $ a\n"))


class SearchTest(unittest.TestCase):
    def ask(self, questions: Iterable[str]) -> dict[str, list[str]]:
        """Returns the addresses of the first three results of each question."""
        command = ["node", str(ROOT / "docs-site/search/ask.js")]
        output = subprocess.check_output(command, input="\n".join(questions), text=True)
        answers = (answer.splitlines() for answer in re.split(r"\n(?=\S)", output))
        return {question: [line.split()[0] for line in lines] for question, *lines in answers}

    def test_sentences(self) -> None:
        found = self.ask(SENTENCES)
        missed = {
            question: found[question]
            for question, page in SENTENCES.items()
            if not any(address.startswith(f"docs/{page}") for address in found[question])
        }
        self.assertLessEqual(len(missed), 2, missed)

    def test_each_flag_finds_its_row(self) -> None:
        flags = re.findall(r"(?m)^\| `(--[\w-]+)", (ROOT / FLAGS).read_text("utf-8"))
        self.assertIn("--data-dir", flags)
        found = self.ask(flags)
        missed = {f: found[f] for f in flags if f"docs/reference/flags.html#{f}" not in found[f]}
        self.assertEqual({}, missed)


class BuildTest(unittest.TestCase):
    def setUp(self) -> None:
        self.copy = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for entry in ROOT.iterdir():
            if entry.name in ("docs", "docs-site"):
                ignore = shutil.ignore_patterns("node_modules")
                shutil.copytree(entry, self.copy / entry.name, ignore=ignore)
            elif entry.name != "target":
                (self.copy / entry.name).symlink_to(entry)
        (self.copy / "target").mkdir()
        for tools in ("target/site-tools", "docs-site/node_modules"):
            (self.copy / tools).symlink_to(ROOT / tools)

    def append(self, path: str, text: str) -> None:
        with (self.copy / path).open("a") as file:
            file.write(text)

    def assert_build_fails(self, *messages: str) -> None:
        build = subprocess.run([self.copy / "docs-site/build"], capture_output=True, text=True)
        self.assertNotEqual(0, build.returncode)
        self.assertFalse((self.copy / "target/site").exists())
        for message in messages:
            self.assertIn(message, build.stderr)

    def test_unlisted_page(self) -> None:
        self.append("docs/unlisted.md", "# Unlisted\n")
        self.assert_build_fails("does not list docs/unlisted.md")

    def test_stale_search_terms(self) -> None:
        self.append("docs-site/search-terms.txt", "docs/backup.md#no-section: words\n")
        self.assert_build_fails("no such section: docs/backup.md#no-section")

    def test_bad_links(self) -> None:
        self.append(
            "docs/concepts.md",
            "\n[a](no-page.md) [b](backup.md#no-heading) [c](../kv.api/NoFile.java)\n"
            '<img src="no-picture.webp"> <img src="https://example.org/a.png">\n',
        )
        self.assert_build_fails(
            "broken link: no-page.",
            "broken anchor: backup.html#no-heading",
            "broken link: ../kv.api/NoFile.java",
            "broken link: no-picture.webp",
            "loads from another host: https://example.org/a.png",
        )


class QuietHandler(SimpleHTTPRequestHandler):
    def log_message(self, format: str, *args: object) -> None:
        pass


class UnpackedTest(unittest.TestCase):
    """No test may cause an error in a script, or a request that leaves the site."""

    def open_site(self) -> str:
        return SITE.as_uri()

    def setUp(self) -> None:
        self.base = self.open_site()
        chromium = shutil.which("chromium") or self.fail("install chromium")
        browser = self.enterContext(sync_playwright()).chromium.launch(executable_path=chromium)
        self.page = browser.new_page(permissions=["clipboard-read", "clipboard-write"])
        self.requests: list[str] = []
        self.errors: list[str] = []
        self.page.context.on("request", lambda request: self.requests.append(request.url))
        self.page.on("pageerror", lambda error: self.errors.append(error.message))
        expect.set_options(timeout=30_000)

    def tearDown(self) -> None:
        self.assertEqual([], self.errors)
        self.assertEqual([], [url for url in self.requests if not url.startswith(self.base)])

    def test_search(self) -> None:
        page = self.page
        page.goto(f"{self.base}/docs/reference/flags.html")
        page.keyboard.press("/")
        field = page.get_by_role("textbox", name="Search")
        results = page.locator("#search-dialog a")
        field.fill("qqqq")
        expect(page.locator("#search-dialog")).to_contain_text("Nothing was found.")
        for question, answer in QUESTIONS.items():
            with self.subTest(question):
                field.fill(question)
                found = results.evaluate_all("links => links.map(link => link.href.split('#')[0])")
                self.assertIn(urljoin(f"{self.base}/docs/", answer), found[:3])

        field.fill("")
        page.keyboard.type("/snap --admin-read-only")  # has letters that are the theme's shortcuts
        expect(field).to_have_value("/snap --admin-read-only")
        field.fill("--admin-read-only")
        page.keyboard.press("ArrowDown")
        expect(results.first).to_be_focused()
        page.keyboard.press("ArrowUp")
        page.keyboard.press("Enter")
        expect(page.locator("tr:target")).to_contain_text("--admin-read-only")
        expect(field).to_be_hidden()

    def test_copy_button(self) -> None:
        self.page.goto(f"{self.base}/docs/recovery.html")
        in_list = self.page.locator("article ol > li pre", has_text=re.compile(r"\\\n"))
        block = in_list.filter(has=self.page.locator("[data-copy]")).first
        shown = block.locator("code").text_content() or ""
        block.get_by_role("button").click()
        copied = self.page.evaluate("navigator.clipboard.readText()")
        self.assertEqual(commands_in(shown), copied)
        self.assertNotRegex(copied, r"(?m)^\$ ")

    def test_style_of_the_console_on_a_phone(self) -> None:
        page = self.page
        page.set_viewport_size({"width": 390, "height": 800})
        page.goto(f"{self.base}/docs/recovery.html")
        self.assertLessEqual(page.evaluate("document.documentElement.scrollWidth"), 390)
        expect(page.get_by_role("button", name="Search")).to_be_in_viewport(ratio=1)
        expect(page.locator(".brand img")).not_to_have_js_property("naturalWidth", 0)
        logo = (SITE / "assets/icon.svg").read_bytes()
        self.assertEqual((CONSOLE / "icon.svg").read_bytes(), logo)

        css = (CONSOLE / "console.css").read_text("utf-8")
        for scheme, other in enumerate(("dark", "light")):
            for name, selector, style in (
                ("accent", "article p a", "color"),
                ("card", "body", "background-color"),
            ):
                colour = re.findall(rf"--{name}: light-dark\(#(\w+), #(\w+)", css)[0][scheme]
                rgb = f"rgb{tuple(bytes.fromhex(colour))}"
                expect(page.locator(selector).first).to_have_css(style, rgb)
            page.get_by_title(f"Switch to {other} colours").click()


class ServedBelowAPathTest(UnpackedTest):
    def open_site(self) -> str:
        handler = functools.partial(QuietHandler, directory=str(SITE.parent))
        server = self.enterContext(ThreadingHTTPServer(("127.0.0.1", 0), handler))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        return f"http://127.0.0.1:{server.server_port}/{SITE.name}"
