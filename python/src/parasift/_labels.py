"""Converts between the caller's labels and the names that a model file stores."""

import re
import unicodedata
from collections.abc import Collection, Hashable, Iterable, Sequence
from dataclasses import dataclass
from typing import Any, Literal

from . import _columns

type Form = Literal["single", "lists", "indicator"]

_WORD = re.compile(r"[^\W_]+")
_PLAIN_NAME = re.compile(r"[^\W_]+([ _-][^\W_]+)*")


@dataclass(frozen=True)
class Targets:
    """The labels of some texts.

    Attributes:
        form: Whether they were given as one label per text, as lists of labels or as a 0/1 matrix.
        classes: The distinct labels, sorted if possible, or the columns of the matrix.
        rows: For each text, the indices of its labels in the classes.
    """

    form: Form
    classes: list[Any]
    rows: list[list[int]]


def read(y: Any, lists_may_be_matrix: bool = True) -> Targets:
    """Reads labels in any of the three forms."""
    if _columns.is_matrix(y):
        matrix = _columns.matrix_rows(y)
        if all(len(row) == 1 for row in matrix):
            return _of_lists("single", matrix)
        return _of_matrix(matrix, _columns.names(y))
    items = list(_columns.values(y, "y"))
    if all(isinstance(item, Hashable) for item in items):
        return _of_lists("single", [[item] for item in items])
    lists = [_label_list(position, item) for position, item in enumerate(items)]
    if lists_may_be_matrix and not any(isinstance(item, set) for item in items) and _is_indicator(lists):
        return _of_matrix(lists, None)
    return _of_lists("lists", lists)


def _label_list(position: int, item: object) -> list[Any]:
    if isinstance(item, str | bytes | dict) or not isinstance(item, Iterable):
        raise ValueError(f"y has {item!r} at position {position} (expected one label for every text, or a list)")
    return list(item)


def _is_indicator(rows: Sequence[Sequence[Any]]) -> bool:
    widths = {len(row) for row in rows}
    cells = (cell for row in rows for cell in row)
    return len(widths) == 1 and min(widths) > 1 and all(not _columns.is_missing(c) and c in (0, 1) for c in cells)


def _of_matrix(rows: Sequence[Sequence[Any]], names: list[Any] | None) -> Targets:
    if not _is_indicator(rows):
        raise ValueError("y is a matrix with values other than 0 and 1 (expected one 0/1 column per label)")
    classes = names or list(range(len(rows[0])))
    return Targets("indicator", classes, [[index for index, cell in enumerate(row) if cell] for row in rows])


def _of_lists(form: Form, rows: Sequence[Sequence[Any]]) -> Targets:
    for position, row in enumerate(rows):
        if any(map(_columns.is_missing, row)):
            raise ValueError(f"y has a missing label at position {position}")
    classes = _sorted_if_possible(list(dict.fromkeys(label for row in rows for label in row)))
    indices = {label: index for index, label in enumerate(classes)}
    return Targets(form, classes, [sorted({indices[label] for label in row}) for row in rows])


def check_lengths(texts: int, labels: int) -> None:
    if texts == 0 or texts != labels:
        raise ValueError(f"X has {texts} texts and y has {labels} rows (expected equally many, and some)")


def combined(labels: Iterable[Any], known: Collection[Any]) -> str | None:
    """Returns the first label that joins known labels with ';', as the cells of a multi-label table do."""
    for label in labels:
        if isinstance(label, str) and ";" in label and all(part.strip() in known for part in label.split(";")):
            return label
    return None


def _sorted_if_possible(labels: list[Any]) -> list[Any]:
    try:
        return sorted(labels)
    except TypeError:
        return labels


class Names:
    """The name of each class in a model file: str(label), or an alias if the command line does not preserve that.

    The command line merges similar spellings and rejects names that look like several labels.
    """

    def __init__(self, classes: Sequence[Any]) -> None:
        self.names = [str(label) for label in classes]
        self._aliased: set[int] = set()
        seen = set()
        # Of 1 and "1", the string keeps the name.
        for index in sorted(range(len(classes)), key=lambda index: not isinstance(classes[index], str)):
            if self.names[index] in seen:
                self.alias([index])
            seen.add(self.names[index])

    def doubtful(self) -> list[int]:
        """Returns the classes whose names have punctuation or resemble an earlier name."""
        keys = [_key(name) for name in self.names]
        return [i for i, name in enumerate(self.names) if not _PLAIN_NAME.fullmatch(name) or keys[i] in keys[:i]]

    def adopt(self, stored: Collection[str]) -> None:
        """Takes over the names that a model merely spells differently, such as spam for Spam."""
        keys = [_key(name) for name in self.names]
        for name in set(stored).difference(self.names):
            similar = [index for index, key in enumerate(keys) if key == _key(name)]
            if len(similar) == 1 and self.names[similar[0]] not in stored:
                self.names[similar[0]] = name

    def alias(self, indices: Iterable[int]) -> bool:
        """Gives classes plain, distinct names. Returns False if all of them have an alias already."""
        new = sorted(set(indices) - self._aliased)
        taken = {_key(name) for name in self.names}
        for index in new:
            # An alias keeps the words, because a label's name serves as a training example.
            words, number = " ".join(_WORD.findall(self.names[index])) or "label", 1
            while _key(f"{words} {number}") in taken:
                number += 1
            self.names[index] = f"{words} {number}"
            taken.add(_key(self.names[index]))
        self._aliased.update(new)
        return bool(new)


def _key(name: str) -> str:
    return "".join(_WORD.findall(unicodedata.normalize("NFKC", name).casefold()))
