"""Reads the X of a classifier: texts, or a table of texts and feature columns."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from . import _batches, _columns, _records
from ._errors import RecordError

# The fields of a record that the command line would not take for features.
_RESERVED = ("id", "label", "text")


@dataclass(frozen=True)
class Inputs:
    """Texts with their feature columns. The rows can be read once.

    Attributes:
        features: The names of the feature columns.
        rows: For each text, a tuple of it and its cells.
        count: The number of rows, or 0 if it is unknown.
    """

    features: tuple[str, ...]
    rows: Iterable[_batches.Row]
    count: int

    def record(self, text: object, *cells: object) -> dict[str, object]:
        """Returns the fields of a row, with its cells as a CSV file would have them."""
        written = ("" if _columns.is_missing(cell) else str(cell) for cell in cells)
        return _records.fields(text) | dict(zip(self.features, written, strict=True))

    def line(self, *row: object) -> bytes:
        return _records.line(self.record(*row))

    def records(self) -> Iterator[dict[str, object]]:
        """Yields the fields of each row. An error names its position."""
        for position, row in enumerate(self.rows):
            try:
                yield self.record(*row)
            except RecordError as error:
                raise RecordError(f"text at position {position}: {error}") from None


def read(X: Any, feature_columns: str | Iterable[str] | None) -> Inputs:
    """Reads texts or, if there are feature columns, a table or a mapping from names to columns."""
    features = _names(feature_columns)
    if not features:
        texts = _texts(X)
        return Inputs((), zip(texts), _batches.count(texts))
    names = _text_and_features(X, features)
    columns = [list(_columns.values(X[name], f"X[{name!r}]")) for name in names]
    for name, column in zip(names, columns, strict=True):
        if len(column) != len(columns[0]):
            raise ValueError(f"X has {len(columns[0])} texts and {len(column)} values in {name!r} (expected as many)")
    return Inputs(features, zip(*columns, strict=True), len(columns[0]))


def _names(feature_columns: str | Iterable[str] | None) -> tuple[str, ...]:
    if feature_columns is None:
        return ()
    names = (feature_columns,) if isinstance(feature_columns, str) else tuple(feature_columns)
    for name in names:
        if not isinstance(name, str) or name.casefold() in _RESERVED:
            raise ValueError(f"feature_columns has {name!r} (expected a string other than {', '.join(_RESERVED)})")
    return names


def _texts(X: Any) -> Iterator[object]:
    """Iterates over a column, or over a table with one column, as a ColumnTransformer returns it."""
    if not _columns.is_matrix(X):
        return _columns.values(X, "X")
    if X.shape[1] != 1:
        raise ValueError(f"X has {X.shape[1]} columns (expected one column of texts, unless fit had feature_columns)")
    return (text for [text] in _columns.matrix_rows(X))


def _text_and_features(X: Any, features: Sequence[str]) -> list[Any]:
    """Returns the names of the columns to read. The texts are in the column text, or in the only other one."""
    names = list(X) if isinstance(X, Mapping) else _columns.names(X)
    expected = f"the texts and the feature columns {list(features)}"
    if names is None:
        raise ValueError(f"X is a {type(X).__name__} (expected a DataFrame or a dict of columns, with {expected})")
    if missing := [name for name in features if name not in names]:
        raise ValueError(f"X has no column {missing[0]!r} (expected {expected})")
    others = ["text"] if "text" in names else [name for name in names if name not in features]
    if len(others) != 1:
        raise ValueError(f"X has the columns {names} (expected 'text', or only one besides the feature columns)")
    return [*others, *features]
