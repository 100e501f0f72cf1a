"""Adapts the result of clean_column to the map methods of Hugging Face datasets.

map merges the result into the batch, replacing columns of the same name, and infers the types from the first batch.
It passes its function no sign of this, and the function passes on only the texts, so the batch is looked up on the
call stack. A fixed choice of other names would break every caller that reads the present ones.
"""

import inspect
from collections.abc import Collection, Iterator, Mapping
from typing import Any

from . import _columns

_PREFIX = "parasift_"
_MAP_MODULES = ("datasets.arrow_dataset", "datasets.iterable_dataset")
# The local variables in which those modules hold the batch while they call the function.
_BATCH_VARIABLES = ("pa_inputs", "pa_table", "inputs")


def adapted(table: Any, columns: _columns.Columns) -> Any:
    """Returns a table of these columns with fixed types and free names inside map, and unchanged elsewhere."""
    taken = _dataset_columns()
    if taken is None:
        return table
    if isinstance(table, dict):
        return _Batch(columns, taken)
    if _columns.library(table) == "pandas":
        return _with_typed_empty_columns(table, columns)
    return table


def _dataset_columns() -> set[str] | None:
    """Returns the names of the columns that the calling map keeps, or None if there is no such call."""
    scopes = list(_map_scopes())
    batch = next((scope[name] for scope in scopes[:1] for name in _BATCH_VARIABLES if name in scope), None)
    names = list(batch) if isinstance(batch, Mapping) else _columns.names(batch)
    if names is None:
        return None
    # An IterableDataset has this argument as an attribute, and a Dataset as a variable further up.
    arguments = [getattr(scopes[0].get("self"), "__dict__", {}), *scopes]
    removed = next((scope["remove_columns"] for scope in arguments if "remove_columns" in scope), None)
    return set(names).difference(removed or ())


def _map_scopes() -> Iterator[Mapping[str, Any]]:
    """Yields the local variables of the calls in the modules that implement map, the innermost first."""
    frame = inspect.currentframe()
    while frame is not None:
        if frame.f_globals.get("__name__") in _MAP_MODULES:
            yield frame.f_locals
        frame = frame.f_back


class _Batch(dict[str, list[Any]]):
    """Typed columns, with a prefix on each name that the dataset has. Lookups also find them without it."""

    def __init__(self, columns: _columns.Columns, taken: Collection[str]) -> None:
        for name, items in columns.items():
            if name == "text" and name in taken:
                self[name] = items  # the dataset's own type can also hold a failed page of bytes
            else:
                self[_PREFIX + name if name in taken else name] = _TypedColumn(name, items)

    def _key(self, name: Any) -> Any:
        prefixed = f"{_PREFIX}{name}"
        return prefixed if super().__contains__(prefixed) and not super().__contains__(name) else name

    def __getitem__(self, name: str) -> list[Any]:
        return super().__getitem__(self._key(name))

    def __delitem__(self, name: str) -> None:
        super().__delitem__(self._key(name))

    def __contains__(self, name: object) -> bool:
        return super().__contains__(self._key(name))

    def get(self, name: str, default: Any = None, /) -> Any:
        return super().get(self._key(name), default)

    def pop(self, name: str, /, *default: Any) -> Any:
        return super().pop(self._key(name), *default)


class _TypedColumn(list[Any]):
    """A list that tells Arrow its type, which cannot be inferred from None or from empty lists."""

    def __init__(self, name: str, items: list[Any]) -> None:
        super().__init__(items)
        self._name = name

    def __arrow_array__(self, type: Any = None) -> Any:
        array = _columns.arrow_array(self._name, list(self))
        return array if type is None else array.cast(type)


def _with_typed_empty_columns(frame: Any, columns: _columns.Columns) -> Any:
    import pandas

    for name, items in columns.items():
        if frame[name].dtype == object and all(item is None or item == [] for item in items):
            frame[name] = pandas.arrays.ArrowExtensionArray(_columns.arrow_array(name, items))
    return frame
