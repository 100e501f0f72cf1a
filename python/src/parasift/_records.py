"""The JSON records that the command line reads and writes.

Pickles of version 0.3 look for Cleaned and Paragraph in this module.
"""

import base64
import bisect
import json
import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from ._columns import is_missing
from ._errors import RecordError
from ._results import Cleaned, Paragraph, Span

# A site's name, a URL, or a document's metadata with fields such as "url" and "source".
type Site = str | Mapping[str, Any]

REQUEST_FIELD = "request"
# Selects the entries that may name a site. The Java class Site decides among them.
_SITE_KEY = re.compile("site|domain|host|url|uri|link|source", re.IGNORECASE)
_ASTRAL = re.compile("[\U00010000-\U0010ffff]")
_CLEANED_FIELDS = ("removed", "outcome", "topic", "topic_probability", "title")
_ENCODER = json.JSONEncoder()
# For a short answer, json.loads takes 60% longer.
_DECODER = json.JSONDecoder()


@dataclass(frozen=True)
class Request:
    """What to do with an article; ClientRequest is the Java counterpart."""

    html: bool = False
    classify: bool = False
    details: bool = True
    batch: str = ""

    def encode(self, text: object, title: object, site: object) -> bytes:
        flags: dict[str, object] = {"classify": self.classify, "details": self.details}
        if self.batch:
            flags["batch"] = self.batch
        if self.html and not is_missing(text):
            flags.update(page=True, utf8=isinstance(text, str))
            text = base64.b64encode(_page_bytes(text)).decode("ascii")
        return line({**fields(text, title=title, site=site), REQUEST_FIELD: flags})


def end_of_batch(batch: str) -> bytes:
    """Returns the request for the warnings on a batch, all of whose articles have been answered."""
    return line({"text": "", REQUEST_FIELD: {"batch": batch, "ends_batch": True}})


def warnings(answer: bytes) -> list[str]:
    """Returns the messages in the answer to end_of_batch."""
    return [warning["message"] for warning in json.loads(answer)["warnings"]]


def comparison(text: object, position: int) -> bytes:
    """Returns the request to compare a text with the earlier ones."""
    return line({"id": str(position), **fields(text), REQUEST_FIELD: {"compare": True}})


def duplicate_of(_sent: object, answer: bytes) -> int | None:
    """Returns the earlier position in the answer to a comparison."""
    position = parse(answer)[1].get("duplicate_of")
    return None if position is None else int(position)


def fields(text: object, *, title: object = None, site: object = None) -> dict[str, object]:
    """Returns the fields of a record: the text, which is empty if it is missing, and the metadata that exists."""
    record: dict[str, object] = {"text": _text(text)}
    if isinstance(site, Mapping):
        record["metadata"], site = _site_entries(site), None
    return record | {name: str(value) for name, value in [("title", title), ("site", site)] if not is_missing(value)}


def _text(text: object) -> str:
    if isinstance(text, str):
        return text
    if is_missing(text):
        return ""
    raise RecordError(f"the text is of type {type(text).__name__} (expected str)")


def _site_entries(entries: Mapping[Any, object]) -> dict[str, str]:
    """Returns the strings that may name a site, including those under the key "metadata"."""
    nested = entries.get("metadata")
    own = {
        key: value
        for key, value in entries.items()
        if isinstance(key, str) and _SITE_KEY.search(key) and isinstance(value, str) and value.strip()
    }
    return (_site_entries(nested) if isinstance(nested, Mapping) else {}) | own


def line(record: dict[str, object]) -> bytes:
    return json.dumps(record).encode("ascii") + b"\n"  # escapes lone surrogates too


def text_line(text: object) -> bytes:
    """Returns the line of a record that has only a text. Encoding a dict would take three times as long."""
    return f'{{"text": {_ENCODER.encode(_text(text))}}}\n'.encode("ascii")


def parse(answer: bytes) -> tuple[str, dict[str, Any]]:
    """Returns the text and the result in an answer, or raises the error that it reports."""
    record = _DECODER.raw_decode(answer.decode(errors="surrogatepass"))[0]
    result = record["parasift"]
    if result["status"] != "ok":
        raise RecordError(result["reason"])
    return record["text"], result


def cleaned(sent: Any, answer: bytes) -> Cleaned:
    text, result = parse(answer)
    attributes = {name: result[name] for name in _CLEANED_FIELDS if name in result}
    attributes["language"] = result.get("detected_language", "und")
    if not result["removed"] and not text.strip():
        attributes = {"outcome": "no-text", "title": result.get("title")}
    if "spans" not in result:
        return Cleaned(text, **attributes)
    original, index = _original(sent, result)
    ranges = ((index(row["start"]), index(row["end"]), row["reason"]) for row in result["spans"])
    spans = tuple(Span(start, end, original[start:end], reason) for start, end, reason in ranges)
    article = Cleaned(text, **attributes, spans=spans)
    if "extracted" in result and len(spans) == article.removed and article.original != original:
        vars(article)["_extracted"] = original  # spans cannot rebuild it from Markdown
    return article


def paragraphs(sent: Any, answer: bytes) -> list[Paragraph]:
    result = parse(answer)[1]
    index = _original(sent, result)[1]
    return [
        Paragraph(
            row["text"],
            row["label"],
            row["probability"],
            row["decision"],
            start=index(row["start"]),
            end=index(row["end"]),
            reason=row["reason"],
            probabilities=row["probabilities"],
        )
        for row in result["paragraphs"]
    ]


def _page_bytes(page: object) -> bytes | bytearray:
    if isinstance(page, str):
        return page.removeprefix("\ufeff").encode(errors="surrogatepass")
    if isinstance(page, bytes | bytearray):
        return page
    raise RecordError(f"the text is of type {type(page).__name__} (expected str or bytes)")


def _original(sent: object, result: dict[str, Any]) -> tuple[str, Callable[[int], int]]:
    """Returns the text before cleaning, and a function that converts Java's offsets to indices into it."""
    given = sent if isinstance(sent, str) else ""
    analyzed = result.get("extracted", given)
    # A model that was trained on whole texts ignores the whitespace around them.
    if analyzed == given.strip():
        return given, _indexer(analyzed, shift=given.find(analyzed[:1]))
    return analyzed, _indexer(analyzed, shift=0)


def _indexer(text: str, shift: int) -> Callable[[int], int]:
    """Converts UTF-16 offsets, in which a character above U+FFFF counts twice, to string indices."""
    # Encoding is many times faster than the search.
    if text.isascii() or len(text.encode("utf-16-le", "surrogatepass")) == 2 * len(text):
        return shift.__add__
    offsets = [character.start() + earlier for earlier, character in enumerate(_ASTRAL.finditer(text))]
    return lambda offset: shift + offset - bisect.bisect_left(offsets, offset)
