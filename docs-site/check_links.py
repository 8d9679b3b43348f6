"""Checks the finished site in the folder of its argument, with its raw HTML and its theme."""

import re
import sys
from collections.abc import Iterator
from html import unescape
from pathlib import Path
from urllib.parse import unquote, urlsplit

# Code cannot match, because its angle brackets are escaped.
ADDRESS = re.compile(r"""(<(\w+)\s(?:[^<>]*?\s)?(?:href|src|srcset)=["'])([^"']*)""")


def problems_of(site: Path) -> Iterator[str]:
    pages = {f: f.read_text("utf-8") for f in sorted(site.rglob("*.html"))}
    anchors = {f: set(re.findall(r' (?:id|name)="(.*?)"', html)) for f, html in pages.items()}
    for page, html in pages.items():
        for tag, address in sorted({(m[2], unescape(m[3])) for m in ADDRESS.finditer(html)}):
            url = urlsplit(address)
            target = (page.parent / unquote(url.path)).resolve() if url.path else page
            if url.scheme or url.netloc:
                problem = "" if tag == "a" else "loads from another host"
            elif not (target.is_relative_to(site) and target.is_file()):
                problem = "broken link"
            elif url.fragment and unquote(url.fragment) not in anchors.get(target, ()):
                problem = "broken anchor"
            else:
                problem = ""
            if problem:
                yield f"{page.relative_to(site)}: {problem}: {address}"


if __name__ == "__main__":
    sys.exit("\n".join(problems_of(Path(sys.argv[1]).resolve())) or None)
