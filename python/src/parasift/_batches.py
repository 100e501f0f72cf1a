"""Sends any number of texts to a process, which works on the next batches while the caller reads one."""

import itertools
import operator
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from . import _columns
from ._errors import RecordError
from ._process import Exchange, Process

type Row = tuple[Any, ...]
type Batch = list[tuple[Any, bytes | RecordError]]

_BATCH_TEXTS = 64
_MAX_BATCH_BYTES = 1 << 20
_BATCHES_AHEAD = 4


@dataclass(slots=True)  # a frozen one takes three times as long to create
class Answer:
    """The line that answers a text, or the reason why the text could not be sent."""

    position: int
    text: Any
    line: bytes | RecordError

    def read[T](self, parse: Callable[[Any, bytes], T]) -> T:
        """Parses the text and its line, or raises RecordError."""
        if isinstance(self.line, RecordError):
            raise self.line
        return parse(self.text, self.line)

    def read_in_batch[T](self, parse: Callable[[Any, bytes], T], noun: str = "article") -> T:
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


def answers(
    process: Process, rows: Iterator[Row], encode: Callable[..., bytes], total: int, batch_texts: int = _BATCH_TEXTS
) -> Iterator[Answer]:
    """Encodes each row as a request and yields its answer. The caller's iterator may use the same process.

    The total is the number of rows, or 0 if it is unknown. If the rows raise an exception, it follows
    the answers to all rows before it, which the caller may be unable to read again.
    """
    positions = itertools.count()
    failures: list[Exception] = []
    batches = _batches(rows, encode, batch_texts, failures.append)
    for batch, sent in _send_ahead(process, batches, total, batch_texts):
        lines = iter(process.receive(sent))
        for text, request in batch:
            yield Answer(next(positions), text, next(lines) if isinstance(request, bytes) else request)
    if failures:
        raise failures.pop()


def _send_ahead(
    process: Process, batches: Iterator[Batch], total: int, batch_texts: int
) -> Iterator[tuple[Batch, Exchange]]:
    """Yields each batch once the following ones are sent too."""
    first = list(itertools.islice(batches, _BATCHES_AHEAD))
    if first:
        process.expect(_total_size(first, total, batch_texts))
    sent = deque((batch, process.send(_requests(batch))) for batch in first)
    del first
    while sent:
        yield sent.popleft()
        batch = next(batches, None)
        if batch is not None:
            sent.append((batch, process.send(_requests(batch))))


def _requests(batch: Batch) -> list[bytes]:
    return [request for _, request in batch if isinstance(request, bytes)]


def _total_size(first: list[Batch], total: int, batch_texts: int) -> int | None:
    """Estimates the size of all requests from the first batches. A batch that is not full is the last."""
    sizes = [sum(map(len, _requests(batch))) for batch in first]
    if len(first) < _BATCHES_AHEAD or not _is_full(len(first[-1]), sizes[-1], batch_texts):
        return sum(sizes)
    return sum(sizes) * total // sum(map(len, first)) if total else None


def _is_full(texts: int, size: int, batch_texts: int) -> bool:
    return texts == batch_texts or size >= _MAX_BATCH_BYTES


def _extend(rows: Iterator[Row], values: Iterator[object], name: str) -> Iterator[Row]:
    end = object()
    for row in rows:
        value = next(values, end)
        if value is end:
            raise ValueError(f"there are fewer {name} than texts")
        yield (*row, value)
    if next(values, end) is not end:
        raise ValueError(f"there are more {name} than texts")


def _batches(
    rows: Iterator[Row], encode: Callable[..., bytes], batch_texts: int, fail: Callable[[Exception], None]
) -> Iterator[Batch]:
    """Groups the requests. An exception is passed to fail, and the rows before it form the last batch."""
    batch: Batch = []
    size = 0
    try:
        for row in rows:
            request = _request(row, encode)
            size += len(request) if isinstance(request, bytes) else 0
            batch.append((row[0], request))
            if _is_full(len(batch), size, batch_texts):
                yield batch
                batch, size = [], 0
    except Exception as error:
        fail(error)
    if batch:
        yield batch


def _request(row: Row, encode: Callable[..., bytes]) -> bytes | RecordError:
    try:
        return encode(*row)
    except RecordError as error:
        return error
