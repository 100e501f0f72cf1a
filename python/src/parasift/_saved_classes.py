"""Keeps the order and types of a classifier's classes in its model file, whose own labels are sorted strings.

They are one entry of the manifest, which other readers ignore:

    python.classes = {"form": "single", "names": ["2", "10"], "classes": [2, 10]}

A class that JSON has no type for is a list that starts with the name of its type, such as ["bytes", "6f6b"].
Reading builds only the types that are named here, and imports nothing that the file names.
"""

import datetime
import decimal
import enum
import fractions
import json
import re
import sys
import uuid
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

from . import _columns
from ._errors import warn
from ._labels import Form
from ._training import Model, with_manifest_entry

_KEY = "python.classes"
_JSON_TYPES = (bool, int, float, str)
# The inverse of str for each type.
_PARSERS: dict[str, Callable[[str], Any]] = {
    "complex": complex,
    "Decimal": decimal.Decimal,
    "Fraction": fractions.Fraction,
    "UUID": uuid.UUID,
    "date": datetime.date.fromisoformat,
    "time": datetime.time.fromisoformat,
    "datetime": datetime.datetime.fromisoformat,
}
_NUMPY_SCALAR = re.compile(r"[biufcmM]\d\d?(\[\w+\])?|[SU]")
_UNREADABLE = (ArithmeticError, AttributeError, ImportError, LookupError, RecursionError, TypeError, ValueError)


class Classes(NamedTuple):
    """The form of the labels in fit, the classes in the order of their columns, and their names in the model."""

    form: Form
    classes: list[Any]
    names: list[str]


def add(content: bytes, own_labels: Sequence[str], given: Classes) -> bytes:
    """Returns a model file that records the classes, unless its own labels say it all."""
    entry = describe(own_labels, given)
    return content if entry is None else with_manifest_entry(content, _KEY, entry)


def describe(own_labels: Sequence[str], given: Classes) -> str | None:
    """Returns the entry of the manifest, if a model with these labels needs one."""
    encoded = [_encode(label) for label in given.classes]
    if given.form != "indicator" and encoded == given.names == list(own_labels):
        return None
    restored = map(_decode_or_name, encoded, given.names, strict=True)
    if lost := [label for label, copy in zip(given.classes, restored, strict=True) if label != copy]:
        warn(f"load will return the labels {lost} as strings, because a model file cannot store their type")
    return json.dumps({"form": given.form, "names": given.names, "classes": encoded})


def read(model: Model) -> Classes:
    """Returns the classes that a model records, or else its own labels."""
    own = Classes("lists" if model.multi_label else "single", model.labels, model.labels)
    entry = model.manifest.get(_KEY)
    if entry is None:
        return own
    try:
        return _parse(json.loads(entry), model)
    except _UNREADABLE:
        warn(f"the manifest entry {_KEY} does not describe this model, so its classes are sorted strings")
        return own


def _parse(entry: Any, model: Model) -> Classes:
    form, names, encoded = entry["form"], entry["names"], entry["classes"]
    forms = ("lists", "indicator") if model.multi_label else ("single",)
    if form not in forms or not set(model.labels) <= set(names):
        raise ValueError(entry)
    classes = list(map(_decode_or_name, encoded, names, strict=True))
    if not len(set(classes)) == len(set(names)) == len(names):
        raise ValueError(entry)
    pairs = zip(classes, encoded, strict=True)
    if lost := [label for label, source in pairs if type(label) is str and label != source]:
        warn(f"the labels {lost} are loaded as strings, because their type is unsupported or not imported")
    return Classes(form, classes, names)


def _encode(label: Any) -> Any:
    kind = type(label)
    if label is None or kind in _JSON_TYPES:
        return label
    if isinstance(label, enum.Enum):
        return ["enum", kind.__module__, kind.__qualname__, label.name]
    if kind.__module__ == "numpy" and type(label.item()) is not kind:
        dtype = label.dtype.kind if label.dtype.kind in "SU" else label.dtype.str[1:]
        return ["numpy", dtype, _encode(label.item())]
    if _columns.library(label) == "pandas":
        return _encode_pandas(label)
    if isinstance(label, bytes):
        return ["bytes", label.hex()]
    # Any other subclass, such as a named tuple, becomes an equal value of its base class.
    if isinstance(label, tuple):
        return ["tuple", *map(_encode, label)]
    if isinstance(label, frozenset):
        return ["frozenset", *sorted(map(_encode, label), key=repr)]
    return label if isinstance(label, _JSON_TYPES) else [kind.__name__, str(label)]


def _encode_pandas(label: Any) -> list[Any]:
    match name := type(label).__name__:
        case "Interval":
            return [name, _encode(label.left), _encode(label.right), label.closed]
        case "Period":
            return [name, str(label), label.freqstr]
        case _:
            return [name, str(label)]


def _decode_or_name(encoded: Any, name: str) -> Any:
    try:
        return _decode(encoded)
    except _UNREADABLE:
        return name


def _decode(encoded: Any) -> Any:
    match encoded:
        case None | bool() | int() | float() | str():
            return encoded
        case ["bytes", digits]:
            return bytes.fromhex(digits)
        case ["enum", module, path, member]:
            return _enum_member(module, path, member)
        case ["numpy", dtype, item] if _NUMPY_SCALAR.fullmatch(dtype):
            return _numpy_scalar(dtype, _decode(item))
        case [("Interval" | "Period" | "Timedelta" | "Timestamp") as name, *arguments]:
            import pandas

            return getattr(pandas, name)(*map(_decode, arguments))
        case ["tuple", *items]:
            return tuple(map(_decode, items))
        case ["frozenset", *items]:
            return frozenset(map(_decode, items))
        case [name, str(text)]:
            return _PARSERS[name](text)
    raise ValueError(encoded)


def _enum_member(module: str, path: str, member: str) -> enum.Enum:
    """Finds a member of a class that is imported already. Unlike getattr, vars triggers no lazy imports."""
    found: Any = sys.modules[module]
    for name in path.split("."):
        found = vars(found)[name]
    if not issubclass(found, enum.Enum):
        raise TypeError(path)
    members: dict[str, enum.Enum] = found.__members__
    return members[member]


def _numpy_scalar(dtype: str, item: Any) -> Any:
    try:
        import numpy
    except ImportError:
        return item
    return numpy.array(item, dtype=dtype)[()]
