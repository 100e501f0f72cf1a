"""The results, and the JSON records that the command line reads and writes."""

import json
import math
import re
from dataclasses import dataclass
from typing import Any, Literal

from ._errors import RecordError

CLASSIFY_FIELD = "classify"
_PAGE_START = re.compile(r"\ufeff?\s{0,99}(<.{0,3000}?)?<(!doctype html|html[\s>])", re.I | re.S)


@dataclass(frozen=True)
class Cleaned:
    """A cleaned article.

    Attributes:
        text: The text that remains. A failed article keeps its input.
        removed: The number of paragraphs removed.
        outcome: As in JSONL output, or "usual", "no-text" or "error".
        topic: "on-topic", "review", "off-topic" or "not-checked".
        topic_probability: None if the topic was not checked.
        title: The title that a web page declares.
        error: The cause if the outcome is "error".
    """

    text: str
    removed: int = 0
    outcome: str = "usual"
    topic: str = "not-checked"
    topic_probability: float | None = None
    title: str | None = None
    error: str | None = None

    def __str__(self) -> str:
        return self.text


@dataclass(frozen=True)
class Paragraph:
    """The prediction for a paragraph. The probability is that of the label."""

    text: str
    label: str
    probability: float
    decision: Literal["KEEP", "REVIEW", "DROP"]


def is_missing(value: object) -> bool:
    """Tests for None, NaN and the missing values of pandas, without importing it."""
    if isinstance(value, float):
        return math.isnan(value)
    return value is None or type(value).__name__ in ("NAType", "NaTType")


def request(text: object, title: object, site: object, html: bool, classify: bool = False) -> bytes:
    text = "" if is_missing(text) else text
    if not isinstance(text, str):
        raise RecordError(f"the text is of type {type(text).__name__} (expected str)")
    if html and not _PAGE_START.match(text):
        text = "<html>" + text.removeprefix("\ufeff")  # or a fragment would be classified as text
    record: dict[str, object] = {"text": text}
    for name, value in ("title", title), ("site", site):
        if not is_missing(value):
            record[name] = str(value)
    if classify:
        record[CLASSIFY_FIELD] = True
    return json.dumps(record).encode("ascii") + b"\n"  # escapes lone surrogates too


def cleaned(answer: bytes) -> Cleaned:
    text, result = _parse(answer)
    if not result["removed"] and not text.strip():
        return Cleaned(text, outcome="no-text", title=result.get("title"))
    names = ("removed", "outcome", "topic", "topic_probability", "title")
    return Cleaned(text, **{name: result[name] for name in names if name in result})


def paragraphs(answer: bytes) -> list[Paragraph]:
    rows = _parse(answer)[1]["paragraphs"]
    return [Paragraph(row["text"], row["label"], row["probability"], row["decision"]) for row in rows]


def _parse(answer: bytes) -> tuple[str, dict[str, Any]]:
    record = json.loads(answer)
    result = record["parasift"]
    if result["status"] != "ok":
        # The line number counts all requests since the process started.
        raise RecordError(re.sub(r"^(standard input|-):\d+: ", "", result["reason"]))
    return record["text"], result
