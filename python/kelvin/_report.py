"""Replaces the verdicts in a report of the program, which cannot know that its energy differs from the user's function."""

from __future__ import annotations

import html
import html.parser
import pathlib

_MARK = "data-verdict"  # the attribute by which pkg/plots/report.html marks its verdicts


def overrule(folder: str, verdict: str) -> None:
    """Puts a disagreement below the title of the report in a folder, if there is one, and removes all other verdicts."""
    path = pathlib.Path(folder, "report.html")
    if not path.exists():
        return
    page = _Copy(f'<p class="verdict" {_MARK}="">Kelvin {html.escape(verdict)}</p>')
    page.feed(path.read_text(encoding="utf-8"))
    page.close()
    path.write_text("".join(page.parts), encoding="utf-8")


class _Copy(html.parser.HTMLParser):
    """Copies a page without its marked paragraphs, and with another one after the title."""

    def __init__(self, paragraph: str) -> None:
        super().__init__(convert_charrefs=False)
        self.parts: list[str] = []
        self._paragraph = paragraph
        self._in_verdict = False

    def handle_data(self, data: str) -> None:
        if not self._in_verdict:
            self.parts.append(data)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self._in_verdict |= _MARK in dict(attrs)
        self.handle_data(self.get_starttag_text() or "")

    handle_startendtag = handle_starttag

    def handle_endtag(self, tag: str) -> None:
        self.handle_data(f"</{tag}>")
        if tag == "p":
            self._in_verdict = False
        elif tag == "h1":
            self.handle_data(self._paragraph)

    def handle_decl(self, decl: str) -> None:
        self.handle_data(f"<!{decl}>")

    def handle_entityref(self, name: str) -> None:
        self.handle_data(f"&{name};")

    def handle_charref(self, name: str) -> None:
        self.handle_data(f"&#{name};")
