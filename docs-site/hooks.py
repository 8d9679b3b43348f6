"""Lets MkDocs build the site from the repository's Markdown, which is written for GitHub.

The pages keep their paths. They are rendered as CommonMark, because the parser of MkDocs breaks
lists that are indented by less than four spaces.
"""

import json
import logging
import posixpath
import re
from collections import Counter
from html import escape, unescape
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urlsplit

import pygments
from markdown_it import MarkdownIt
from markdown_it.token import Token
from markdown_it.tree import SyntaxTreeNode
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page
from mkdocs.structure.toc import AnchorLink, TableOfContents
from pygments.formatters import HtmlFormatter
from pygments.lexers import get_lexer_by_name
from pygments.util import ClassNotFound

ROOT = Path(__file__).parent.parent
INDEX = "docs/README.md"
FLAGS = "docs/reference/flags.md"
SEARCH_TERMS = ROOT / "docs-site/search-terms.txt"
PROJECT_PAGES = {
    "Changelog": "CHANGELOG.md",
    "Security policy": "SECURITY.md",
    "Contributing": "CONTRIBUTING.md",
}
# The first matching start of a path counts. Most who search want to know what to do.
SEARCH_WEIGHTS = {
    "CHANGELOG.md": 0.2,
    "docs/reference/old-releases.md": 0.3,
    "docs/internals/": 0.4,
    "bench/": 0.3,
    "CONTRIBUTING.md": 0.4,
    "docs/README.md": 0.4,
    "README.md": 0.7,
    "docs/reference/kvd-commands.md": 0.6,
    "docs/reference/kvsh-commands.md": 0.6,
    "docs/reference/": 0.8,
}
# Code cannot match, because its angle brackets are escaped.
ADDRESS = re.compile(r"""(<(\w+)\s(?:[^<>]*?\s)?(?:href|src|srcset)=["'])([^"']*)""")

# With "strict", a warning fails the build.
log = logging.getLogger("mkdocs.hooks")
# What the index says of a page, which often has the words that a newcomer searches for.
subjects: dict[str, str] = {}


def highlight(code: str, language: str, _attributes: str) -> str:
    try:
        lexer = get_lexer_by_name(language)
    except ClassNotFound:
        return escape(code)
    return str(pygments.highlight(code, lexer, HtmlFormatter(nowrap=True)))


parser = MarkdownIt("commonmark", {"highlight": highlight}).enable(["table", "strikethrough"])


def plain_text(node: SyntaxTreeNode) -> str:
    return "".join(part.content for part in node.walk() if part.type in ("text", "code_inline"))


def repository_path(page: str, link: str) -> str:
    return posixpath.normpath(posixpath.join(posixpath.dirname(page), unquote(link)))


def on_config(config: MkDocsConfig) -> None:
    """Makes a tab of each section of the index, with the pages in its tables and lists."""
    home: list[dict[str, Any]] = [{"Overview": "README.md"}, {"The manual": INDEX}]
    tabs = {"Home": home}
    tab = home
    listed = {"README.md", INDEX}
    for node in SyntaxTreeNode(parser.parse((ROOT / INDEX).read_text("utf-8"))).walk():
        if node.type == "heading" and node.tag == "h2":
            tab = tabs.setdefault(plain_text(node), [])
        if node.type not in ("tr", "list_item"):
            continue
        entries = []
        for link in (part for part in node.walk() if part.type == "link"):
            path = repository_path(INDEX, urlsplit(str(link.attrs["href"])).path)
            if path.endswith(".md") and path not in listed and (ROOT / path).exists():
                listed.add(path)
                entries.append({plain_text(link): path})
                if node.type == "tr" and link in node[0].walk():
                    subjects[path] = plain_text(node[-1])
        if entries and node.type == "tr" and all(n.type != "link" for n in node[0].walk()):
            tab.append({plain_text(node[0]): entries})
        else:
            tab += entries
    home += [{title: path} for title, path in PROJECT_PAGES.items() if path not in listed]
    config.nav = [{title: entries} for title, entries in tabs.items() if entries]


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


def source_name(path: str) -> str:
    return f"source/{path.removesuffix('.md')}.md"


def on_files(files: Files, config: MkDocsConfig) -> None:
    """Adds the manual, and a page for each part of the source that it links to."""
    paths = ["README.md", "bench/README.md", *PROJECT_PAGES.values()]
    paths += [f.relative_to(ROOT).as_posix() for f in (ROOT / "docs").rglob("*") if f.is_file()]
    linked = set()
    for path in sorted(paths):
        files.append(File(path, str(ROOT), config.site_dir, use_directory_urls=False))
        if path.endswith(".md"):
            html = parser.render((ROOT / path).read_text("utf-8"))
            urls = [urlsplit(unescape(m[3])) for m in ADDRESS.finditer(html) if m[2] == "a"]
            linked |= {repository_path(path, u.path) for u in urls if u.path and not u.netloc}
    for path in sorted(linked - set(paths)):
        if not path.startswith(("..", "/")) and (ROOT / path).exists():
            file = File(source_name(path), None, config.site_dir, use_directory_urls=False)
            file.content_string = source_page(path)
            files.append(file)


def on_page_markdown(_markdown: str, page: Page, **_: object) -> str:
    """Leaves nothing for the parser of MkDocs."""
    path = page.file.src_uri
    weight = next((w for start, w in SEARCH_WEIGHTS.items() if path.startswith(start)), 1)
    page.meta["search"] = {"boost": weight, "exclude": path.startswith("source/")}
    return ""


def name_headings(tokens: list[Token]) -> TableOfContents:
    """Gives the headings the anchors that they have on GitHub."""
    seen: Counter[str] = Counter()
    parents = [AnchorLink("", "", 0)]
    for node in SyntaxTreeNode(tokens).walk():
        if node.type == "heading":
            title = plain_text(node)
            slug = re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-")
            anchor = f"{slug}-{seen[slug]}" if seen[slug] else slug
            seen[slug] += 1
            node.attrs["id"] = anchor
            entry = AnchorLink(escape(title), anchor, int(node.tag[1]))
            while parents[-1].level >= entry.level:
                parents.pop()
            parents[-1].children.append(entry)
            parents.append(entry)
    return TableOfContents(parents[0].children)


def site_address(address: str, page: File, files: Files) -> str:
    """Translates an address in the repository, and leaves a broken one to check_links."""
    url = urlsplit(address)
    if url.scheme or url.netloc or not url.path:
        return address
    path = repository_path(page.src_uri.removeprefix("source/"), url.path)
    target = files.get_file_from_path(path) or files.get_file_from_path(source_name(path))
    if target is None:
        return address
    return target.url_relative_to(page) + (f"#{url.fragment}" if url.fragment else "")


def searchable(html: str, subject: str) -> str:
    """Makes a section of each flag, and paragraphs of rows and items, which a result can quote."""
    html = html.replace("</h1>", f"</h1><p>{escape(subject)}</p>", 1).replace("<td></td>\n", "")
    html = re.sub(r'<tr( id=".*?")>\n<td>(.*?)</td>', r"<h3\1>\2</h3><tr>", html)
    html = re.sub(r"</?(?:table|thead|tbody|ol|ul)\b.*?>", "", html)
    html = re.sub(r"</td>\n<td|</th>\n<th", lambda cells: cells[0].replace("\n", " – "), html)
    return re.sub(r"(</?)(?:tr|li)>", r"\1p>", html)


def on_page_content(_html: str, page: Page, files: Files, **_: object) -> str:
    """Renders the page, and returns a version of it for the search index."""
    tokens = parser.parse(page.file.content_string)
    page.toc = name_headings(tokens)
    html = parser.renderer.render(tokens, parser.options, {})
    html = ADDRESS.sub(lambda m: m[1] + site_address(m[3], page.file, files), html)
    html = re.sub(r"<pre>.*?</pre>", r'<div class="highlight">\g<0></div>', html, flags=re.DOTALL)
    if page.file.src_uri == FLAGS:
        html = re.sub(r"<tr>(\n<td><code>(--[\w-]+))", r'<tr id="\2">\1', html)
    page.meta["html"] = re.sub(
        r'(<h[2-6] id="(.*?)">.*)(</h)',
        r'\1<a class="headerlink" href="#\2" title="Link to this section">¶</a>\3',
        html,
    )
    return searchable(html, subjects.get(page.file.src_uri, ""))


def on_page_context(_context: object, page: Page, **_: object) -> None:
    """Runs after the search plugin has read the page."""
    page.content = page.meta["html"]


def check_links(site: Path) -> None:
    """Reads the finished pages, so that raw HTML and the theme are checked too."""
    pages = {f: f.read_text("utf-8") for f in site.rglob("*.html")}
    anchors = {f: set(re.findall(r' (?:id|name)="(.*?)"', html)) for f, html in pages.items()}
    for page, html in pages.items():
        for tag, address in sorted({(m[2], unescape(m[3])) for m in ADDRESS.finditer(html)}):
            url = urlsplit(address)
            target = (page.parent / unquote(url.path)).resolve() if url.path else page
            if url.scheme or url.netloc:
                problem = "" if tag == "a" else "loads from another host"
            elif not (target.is_relative_to(site) and target.exists()):
                problem = "broken link"
            elif url.fragment and unquote(url.fragment) not in anchors.get(target, ()):
                problem = "broken anchor"
            else:
                problem = ""
            if problem:
                log.warning("%s: %s: %s", page.relative_to(site), problem, address)


def add_search_terms(sections: list[dict[str, str]]) -> None:
    """Lets the search find a section by words that the section itself does not use."""
    by_location = {section["location"]: section for section in sections}
    for line in SEARCH_TERMS.read_text("utf-8").splitlines():
        if line and not line.startswith("#"):
            link, terms = line.split(": ", 1)
            location = link.replace("README.md", "index.md").replace(".md", ".html")
            if location in by_location:
                by_location[location]["terms"] = escape(terms, quote=False)
            else:
                log.warning("%s: no such section: %s", SEARCH_TERMS.name, link)


def on_post_build(config: MkDocsConfig) -> None:
    site = Path(config.site_dir).resolve()
    index_file = site / "search/search_index.json"
    index = json.loads(index_file.read_text("utf-8"))
    add_search_terms(index["docs"])
    index_file.write_text(json.dumps(index), "utf-8")
    # Under file://, a page can load scripts but no other data. The theme's plugin "offline" would
    # take a script from another host for that.
    (site / "search/search_index.js").write_text(f"var __index = {json.dumps(index)}", "utf-8")
    (worker,) = site.glob("assets/javascripts/workers/search.*.min.js")
    source = json.dumps(worker.read_text("utf-8"))
    (site / "search/worker.js").write_text(f"var themeSearchWorker = {source}", "utf-8")
    # With no address for the site, its links would start at the root of the host.
    (site / "404.html").unlink()
    check_links(site)
