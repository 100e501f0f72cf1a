"""Finds near-duplicate texts."""

import contextlib
from collections.abc import Iterable

from . import _batches, _columns, _records
from ._options import arguments
from ._process import Process


def find_duplicates(texts: Iterable[str | None]) -> list[int | None]:
    """Returns, for each text, the position of an earlier one that nearly equals it, or None.

    The texts are compared as by ``parasift clean --mark-duplicates``, but are not cleaned. Clean them first, because
    boilerplate hides copies. Missing and very short texts match nothing.

    Positions count from 0, also for a pandas Series with another index.
    """
    rows = ((text, position) for position, text in enumerate(_columns.values(texts, "texts")))
    # The process remembers the texts, so it is not shared. Without a total, it is never replaced by a faster one.
    with contextlib.closing(Process((*arguments({}), "--mark-duplicates"))) as process:
        answers = _batches.answers(process, rows, _records.comparison, total=0)
        return [answer.read_in_batch(_records.duplicate_of, "text") for answer in answers]
