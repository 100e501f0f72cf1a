"""Reads columns and builds tables for pandas, polars, Arrow and Hugging Face, none of which is required."""

import re
from collections.abc import Iterable, Iterator
from typing import Any

from ._results import Cleaned

type Columns = dict[str, list[Any]]

_TYPES = {
    "text": str,
    "removed": int,
    "outcome": str,
    "topic": str,
    "topic_probability": float,
    "title": str,
    "error": str,
    "language": str,
}
_SPAN_TYPES: dict[str, Any] = {"start": int, "end": int, "text": str, "reason": str}
_SURROGATE = re.compile("[\ud800-\udfff]")


def library(value: object) -> str:
    """Returns the library of a column or table, without importing it."""
    packages = (base.__module__.partition(".")[0] for base in type(value).__mro__)
    return next((name for name in packages if name in ("pandas", "polars", "pyarrow", "datasets")), "")


def is_missing(value: object) -> bool:
    """Tests for None, NaN and the missing values of pandas, without importing it."""
    if isinstance(value, float) or type(value).__name__ in ("float16", "float32"):
        return value != value
    return value is None or type(value).__name__ in ("NAType", "NaTType")


def is_table(value: object) -> bool:
    return hasattr(value, "columns") or hasattr(value, "column_names")


def is_matrix(value: object) -> bool:
    return len(getattr(value, "shape", ())) == 2


def matrix_rows(matrix: Any) -> list[list[Any]]:
    """Returns the rows of an array, a sparse matrix or a table."""
    if hasattr(matrix, "toarray"):
        matrix = matrix.toarray()
    if hasattr(matrix, "tolist"):
        return list(matrix.tolist())
    columns = [values(matrix[name], str(name)) for name in names(matrix) or ()]
    return list(map(list, zip(*columns, strict=True)))


def names(table: Any) -> list[Any] | None:
    """Returns the column names of a table, or None for an array."""
    if not is_table(table):
        return None
    return list(table.column_names if hasattr(table, "column_names") else table.columns)


def values(column: Iterable[Any], name: str) -> Iterator[Any]:
    """Iterates over the Python values of a column. The name is that of the argument."""
    if isinstance(column, str | bytes | dict) or is_table(column):
        raise TypeError(f"{name} is a {type(column).__name__} (expected a list or column)")
    if library(column) == "pyarrow":
        return (scalar.as_py() for scalar in column)
    return iter(column)


def aligned(column: Any, texts: Any) -> Any:
    """Aligns a pandas Series with the index of a Series of texts, and leaves other columns unchanged."""
    if _is_series(texts) and _is_series(column):
        return column.reindex(texts.index)
    return column


def _is_series(column: object) -> bool:
    """Tests for a pandas Series. The arrays and indexes of pandas have no index, and count as lists."""
    return library(column) == "pandas" and hasattr(column, "index") and not is_table(column)


def of_results(texts: Iterable[object], results: Iterable[Cleaned], spans: bool) -> Columns:
    """Returns a column for each attribute of the results. Missing texts stay missing."""
    rows = list(results)
    columns: Columns = {name: [getattr(row, name) for row in rows] for name in _TYPES}
    columns["text"] = [None if is_missing(text) else row.text for text, row in zip(texts, rows, strict=True)]
    if spans:
        columns["spans"] = [[span._asdict() for span in row.spans] for row in rows]
    return columns


def table_like(texts: Any, columns: Columns) -> Any:
    """Returns the columns as a table of the library that the texts belong to."""
    match library(texts):
        case "pandas" if _is_series(texts):
            return _pandas_frame(columns, texts.index)
        case "polars":
            return _polars_frame(columns)
        case "pyarrow":
            return _arrow_table(columns)
        case "datasets":
            import datasets

            return datasets.Dataset(_arrow_table(columns))
        case _:
            return columns


def _pandas_frame(columns: Columns, index: Any) -> Any:
    import pandas

    def series(items: list[Any]) -> Any:
        try:
            return pandas.Series(items)
        except UnicodeEncodeError:  # pandas 3 stores strings in Arrow, which rejects lone surrogates
            return pandas.Series(items, dtype=object)

    frame = pandas.DataFrame({name: series(items) for name, items in columns.items()})
    return frame.set_axis(index).astype({"removed": int, "topic_probability": float})


def _polars_frame(columns: Columns) -> Any:
    import polars

    types: dict[str, Any] = {**_TYPES, "spans": polars.List(polars.Struct(_SPAN_TYPES))}
    storable = {name: _storable(name, items) for name, items in columns.items()}
    return polars.DataFrame(storable, schema={name: types[name] for name in columns})


def _arrow_table(columns: Columns) -> Any:
    import pyarrow

    return pyarrow.table({name: arrow_array(name, items) for name, items in columns.items()})


def arrow_array(name: str, items: list[Any]) -> Any:
    """Converts a column of results to Arrow, with a type that depends only on its name."""
    import pyarrow

    arrow = {str: pyarrow.string(), int: pyarrow.int64(), float: pyarrow.float64()}
    span = pyarrow.struct({field: arrow[kind] for field, kind in _SPAN_TYPES.items()})
    return pyarrow.array(_storable(name, items), pyarrow.list_(span) if name == "spans" else arrow[_TYPES[name]])


def _storable(name: str, items: list[Any]) -> Any:
    """Adapts a column to typed UTF-8 storage, which cannot hold a failed input that is not a string."""
    if name == "text":
        items = [text if isinstance(text, str) else None for text in items]
    return _without_surrogates(items)


def _without_surrogates(value: Any) -> Any:
    if isinstance(value, str):
        return _SURROGATE.sub("\ufffd", value)
    if isinstance(value, list):
        return [_without_surrogates(item) for item in value]
    if isinstance(value, dict):
        return {key: _without_surrogates(item) for key, item in value.items()}
    return value
