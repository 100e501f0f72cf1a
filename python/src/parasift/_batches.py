"""Sends any number of texts to a process, a batch at a time."""

import operator
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, TypeVar

from . import _columns, _records
from ._errors import RecordError
from ._process import Process

T = TypeVar("T")
Row = tuple[Any, ...]

_MAX_BATCH_TEXTS = 256
_MAX_BATCH_BYTES = 4 << 20


@dataclass(frozen=True)
class Answer:
    """The line that answers a text, or the reason why the text could not be sent."""

    position: int
    text: Any
    line: bytes | RecordError

    def read(self, parse: Callable[[Any, bytes], T]) -> T:
        """Parses the text and its line, or raises RecordError."""
        if isinstance(self.line, RecordError):
            raise self.line
        return parse(self.text, self.line)

    def read_in_batch(self, parse: Callable[[Any, bytes], T], noun: str = "article") -> T:
        """Like read, but an error names the position of the text."""
        try:
            return self.read(parse)
        except RecordError as error:
            raise RecordError(f"{noun} at position {self.position}: {error}") from None


def rows(texts: Iterable[object], **columns: Iterable[object] | None) -> Iterator[Row]:
    """Zips texts with columns of the same length. A column that is None gives None in every row."""
    zipped: Iterator[Row] = zip(_columns.values(texts, "texts"))
    for name, column in columns.items():
        if column is None:
            zipped = ((*row, None) for row in zipped)
        else:
            zipped = _extend(zipped, _columns.values(column, name), name)
    return zipped


def count(texts: Iterable[object]) -> int:
    """Returns the number of texts if it is known without reading them, and otherwise 0."""
    try:
        return operator.length_hint(texts)
    except NotImplementedError:  # some lazy collections have a __len__ that refuses
        return 0


def answers(process: Process, rows: Iterator[Row], encode: Callable[..., bytes], total: int) -> Iterator[Answer]:
    """Encodes each row as a request and yields its answer. The caller's iterator never runs during an exchange.

    The total is the number of rows, or 0 if it is unknown.
    """
    position = 0
    while batch := _next_batch(rows, encode):
        requests = [request for _, request in batch if isinstance(request, bytes)]
        if position == 0:
            process.expect(_total_size(len(batch), sum(map(len, requests)), total))
        lines = iter(exchange(process, requests))
        for text, request in batch:
            yield Answer(position, text, next(lines) if isinstance(request, bytes) else request)
            position += 1


def exchange(process: Process, requests: Sequence[bytes]) -> list[bytes]:
    """Returns one answer for each request. Pages in a charset that Java lacks are decoded and sent again."""
    lines = process.exchange(requests)
    decoded = map(_records.with_decoded_page, requests, lines)
    retries = {index: request for index, request in enumerate(decoded) if request is not None}
    for index, line in zip(retries, process.exchange(list(retries.values())), strict=True):
        lines[index] = line
    return lines


def _total_size(texts: int, size: int, total: int) -> int | None:
    """Estimates the size of all requests from the first batch. A batch that is not full is the only one."""
    if not _is_full(texts, size):
        return size
    return size * total // texts if total else None


def _is_full(texts: int, size: int) -> bool:
    return texts == _MAX_BATCH_TEXTS or size >= _MAX_BATCH_BYTES


def _extend(rows: Iterator[Row], values: Iterator[object], name: str) -> Iterator[Row]:
    end = object()
    for row in rows:
        value = next(values, end)
        if value is end:
            raise ValueError(f"there are fewer {name} than texts")
        yield (*row, value)
    if next(values, end) is not end:
        raise ValueError(f"there are more {name} than texts")


def _next_batch(rows: Iterator[Row], encode: Callable[..., bytes]) -> list[tuple[Any, bytes | RecordError]]:
    batch: list[tuple[Any, bytes | RecordError]] = []
    size = 0
    for row in rows:
        try:
            request = encode(*row)
            size += len(request)
            batch.append((row[0], request))
        except RecordError as error:
            batch.append((row[0], error))
        if _is_full(len(batch), size):
            break
    return batch
