"""Prepares the pages, the navigation and the data of the search in the folder of its argument.

The repository's Markdown is written for GitHub, and is rendered here as CommonMark. The generator's
own parser would break lists that are indented by less than four spaces.
"""

import json
import posixpath
import re
import shlex
import shutil
import sys
from collections import Counter
from dataclasses import asdict, dataclass
from html import escape
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urlsplit

import pygments
from markdown_it import MarkdownIt
from markdown_it.tree import SyntaxTreeNode
from pygments.formatters import HtmlFormatter
from pygments.lexers import get_lexer_by_name
from pygments.util import ClassNotFound

from check_links import ADDRESS

ROOT = Path(__file__).resolve().parent.parent
CONSOLE = ROOT / "kv.admin/src/main/resources/kv/admin"
SEARCH_TERMS = ROOT / "docs-site/search-terms.txt"
INDEX = "docs/README.md"
FLAGS = "docs/reference/flags.md"
PROJECT_PAGES = {
    "Changelog": "CHANGELOG.md",
    "Security policy": "SECURITY.md",
    "Contributing": "CONTRIBUTING.md",
}


@dataclass
class Section:
    """What the search can find. The introduction of a page has no anchor in its address."""

    address: str
    page: str
    title: str
    text: str = ""
    terms: str = ""


def is_unfinished(command: str) -> bool:
    """Tells whether a shell would read the next line as a part of this command."""
    if here_document := re.search(r"(?<!<)<<-? ?['\"]?([A-Z]+)", command):
        return command.splitlines()[-1].strip() != here_document[1]
    try:
        words = shlex.split(command, comments=True)
    except ValueError:  # an open quote, or a backslash at the end
        return True
    return bool(words) and words[-1] in ("|", "||", "&&")


def commands_in(code: str) -> str:
    """Returns the lines with a prompt and their continuations, without prompts and output."""
    commands: list[str] = []
    for line in code.splitlines():
        if commands and is_unfinished(commands[-1]):
            commands[-1] += f"\n{line}"
        elif line.startswith("$ "):
            commands.append(line.removeprefix("$ "))
    return "\n".join(commands)


def code_block(code: str, language: str, _attributes: str) -> str:
    try:
        html = pygments.highlight(code, get_lexer_by_name(language), HtmlFormatter(nowrap=True))
    except ClassNotFound:
        html = escape(code)
    # The theme's button copies data-copy, or else the whole block.
    commands = escape(commands_in(code)).replace("\n", "&#10;")
    copy = f' data-copy="{commands}"' if commands else ""
    return f"<pre><code{copy}>{html}</code></pre>"


parser = MarkdownIt("commonmark", {"highlight": code_block}).enable(["table", "strikethrough"])


def parse(markdown: str) -> SyntaxTreeNode:
    return SyntaxTreeNode(parser.parse(markdown))


def plain_text(node: SyntaxTreeNode) -> str:
    """Gives each paragraph, row and line of code its own line, which a result can quote."""
    if node.type in ("text", "code_inline", "fence"):
        return node.content
    if node.type in ("softbreak", "hardbreak"):
        return " "
    parts = [text for child in node.children if (text := plain_text(child))]
    if node.type == "tr":
        return " – ".join(parts)
    return ("" if node.type in ("inline", "link", "em", "strong") else "\n").join(parts)


def repository_path(page: str, link: str) -> str:
    return posixpath.normpath(posixpath.join(posixpath.dirname(page), unquote(link)))


def html_name(name: str) -> str:
    return re.sub(r"\.md$", ".html", re.sub(r"(^|/)README\.md$", r"\1index.md", name))


def read_index() -> tuple[list[dict[str, Any]], dict[str, str]]:
    """Makes a tab of each section of the index, with the pages in its tables and lists.

    Also returns each listed page with its subject, which often has a newcomer's words.
    """
    home: list[dict[str, Any]] = [{"Overview": "README.md"}, {"The manual": INDEX}]
    tabs = {"Home": home}
    tab = home
    subjects = {"README.md": "", INDEX: ""}
    for node in parse((ROOT / INDEX).read_text("utf-8")).walk():
        if node.type == "heading" and node.tag == "h2":
            tab = tabs.setdefault(plain_text(node), [])
        if node.type not in ("tr", "list_item"):
            continue
        entries = []
        for link in (part for part in node.walk() if part.type == "link"):
            path = repository_path(INDEX, urlsplit(str(link.attrs["href"])).path)
            if path.endswith(".md") and path not in subjects and (ROOT / path).exists():
                entries.append({plain_text(link): path})
                has_subject = node.type == "tr" and link in node[0].walk()
                subjects[path] = plain_text(node[-1]) if has_subject else ""
        if entries and node.type == "tr" and all(n.type != "link" for n in node[0].walk()):
            tab.append({plain_text(node[0]): entries})
        else:
            tab += entries
    for title, path in PROJECT_PAGES.items():
        if path not in subjects:
            home.append({title: path})
            subjects[path] = ""
    return [{title: entries} for title, entries in tabs.items() if entries], subjects


def source_page(path: str) -> str:
    """Shows a linked file or folder, because the site knows no address of the repository."""
    source = ROOT / path
    if source.is_dir():
        names = (file.relative_to(source) for file in source.rglob("*") if file.is_file())
        text = "\n".join(sorted(str(name) for name in names if "target" not in name.parts))
        return f"# `{path}`\n\nThis folder of kvd's source has these files:\n\n```\n{text}\n```"
    text = source.read_text("utf-8")
    if source.suffix == ".md":
        return text
    return f"# `{path}`\n\n~~~~~~~~{source.suffix[1:]}\n{text.rstrip()}\n~~~~~~~~"


def name_headings(page: SyntaxTreeNode) -> None:
    """Gives the headings the anchors that they have on GitHub."""
    seen: Counter[str] = Counter()
    for node in page.walk():
        if node.type == "heading":
            slug = re.sub(r"[^\w -]", "", plain_text(node).lower()).replace(" ", "-")
            node.attrs["id"] = f"{slug}-{seen[slug]}" if seen[slug] else slug
            seen[slug] += 1


def name_flags(page: SyntaxTreeNode) -> None:
    for node in page.walk():
        if node.type == "tr" and (flag := re.match(r"--[\w-]+", plain_text(node))):
            node.attrs["id"] = flag[0]


def sections_of(page: SyntaxTreeNode, path: str, subject: str) -> list[Section]:
    """Makes a section of each heading, and of each row that has an anchor."""
    address, title = html_name(path), plain_text(page[0])
    sections = [Section(address, title, title, subject)]
    rows = []
    for node in page.children[1:]:
        named = [row for row in node.walk() if row.type == "tr" and "id" in row.attrs]
        if node.type == "heading":
            sections.append(Section(f"{address}#{node.attrs['id']}", title, plain_text(node)))
        elif not named:
            sections[-1].text += f"\n{plain_text(node)}"
        for row in named:
            name, _, text = plain_text(row).partition(" – ")
            rows.append(Section(f"{address}#{row.attrs['id']}", title, name, text))
    return sections + rows


class Site:
    """Writes files of the repository to the generator's folder of pages."""

    def __init__(self, folder: Path, paths: list[str]) -> None:
        self.folder = folder
        self.names = {path: path for path in paths}

    def target(self, path: str) -> Path:
        file = self.folder / self.names[path]
        file.parent.mkdir(parents=True, exist_ok=True)
        return file

    def translate(self, address: str, page: str) -> str:
        """Returns the address in the site, and leaves a broken one to check_links.py."""
        url = urlsplit(address)
        if url.scheme or url.netloc or not url.path:
            return address
        path = repository_path(page, url.path)
        if path not in self.names:
            if path.startswith(("..", "/")) or not (ROOT / path).exists():
                return address
            self.names[path] = f"source/{path.removesuffix('.md')}.md"
            self.write(path, source_page(path))
        folder = posixpath.dirname(self.names[page]) or "."
        relative = posixpath.relpath(html_name(self.names[path]), folder)
        return relative + (f"#{url.fragment}" if url.fragment else "")

    def write(self, path: str, markdown: str) -> SyntaxTreeNode:
        """Writes HTML between Markdown headings, from which the generator lists the contents."""
        page = parse(markdown)
        name_headings(page)
        if path == FLAGS:
            name_flags(page)
        blocks = []
        for node in page.children:
            if node.type == "heading":
                level = "#" * int(node.tag[1])
                blocks.append(f"{level} {node[0].content} {{#{node.attrs['id']}}}")
                continue
            html = parser.renderer.render(node.to_tokens(), parser.options, {})
            html = ADDRESS.sub(lambda m: m[1] + self.translate(m[3], path), html)
            blocks.append(
                re.sub(r"(?s)<pre>.*?</pre>", r'<div class="highlight">\g<0></div>', html)
            )
        self.target(path).write_text("\n\n".join(blocks), "utf-8")
        return page


def add_search_terms(sections: list[Section]) -> list[str]:
    """Lets the search find a section by words that it does not use. Returns the problems."""
    by_address = {section.address: section for section in sections}
    problems = []
    for line in SEARCH_TERMS.read_text("utf-8").splitlines():
        if line and not line.startswith("#"):
            link, terms = line.split(": ", 1)
            path, mark, anchor = link.partition("#")
            if section := by_address.get(html_name(path) + mark + anchor):
                section.terms += f"{terms};"
            else:
                problems.append(f"{SEARCH_TERMS.name}: no such section: {link}")
    return problems


def copy_console_style(assets: Path) -> None:
    shutil.copy(CONSOLE / "icon.svg", assets)
    css = (CONSOLE / "console.css").read_text("utf-8")
    colours = "".join(re.findall(r"(?m)^  --\w+: light-dark\(.*\n", css))
    (assets / "console-colours.css").write_text(f":root {{\n{colours}}}\n", "utf-8")


def prepare(work: Path) -> list[str]:
    """Returns the problems that must fail the build."""
    navigation, subjects = read_index()
    manual = [f.relative_to(ROOT).as_posix() for f in (ROOT / "docs").rglob("*") if f.is_file()]
    paths = sorted({*manual, *subjects})
    site = Site(work / "pages", paths)
    sections = []
    for path in paths:
        if path.endswith(".md"):
            page = site.write(path, (ROOT / path).read_text("utf-8"))
            sections += sections_of(page, path, subjects.get(path, ""))
        else:
            shutil.copy(ROOT / path, site.target(path))
    unlisted = [path for path in paths if path.endswith(".md") and path not in subjects]
    problems = [f"{INDEX} does not list {path}" for path in unlisted] + add_search_terms(sections)

    copy_console_style(shutil.copytree(ROOT / "docs-site/static", site.folder / "assets"))
    (work / "navigation.yml").write_text(json.dumps({"nav": navigation}), "utf-8")  # JSON is YAML
    # Under file://, a page can load scripts but no other data.
    data = json.dumps([asdict(section) for section in sections])
    (site.folder / "assets/sections.js").write_text(f"globalThis.manualSections = {data};", "utf-8")
    return problems


if __name__ == "__main__":
    sys.exit("\n".join(prepare(Path(sys.argv[1]))) or None)
