"""Builds NumPy arrays if NumPy is installed, and lists otherwise."""

from collections.abc import Sequence
from typing import Any


def labels(values: Sequence[Any]) -> Any:
    """Returns a vector whose elements equal the values. Only numbers of one type get a numeric dtype."""
    numpy = _numpy()
    if numpy is None:
        return list(values)
    types = set(map(type, values))
    if len(types) == 1 and (types <= {bool, int, float} or isinstance(values[0], numpy.generic)):
        array = numpy.array(values)
        if array.tolist() == list(values):  # very large integers may have become floats
            return array
    return numpy.fromiter(values, dtype=object, count=len(values))


def select(vector: Any, indices: list[int]) -> Any:
    if isinstance(vector, list):
        return [vector[index] for index in indices]
    return vector[indices]


def matrix(rows: list[list[Any]], width: int, dtype: type) -> Any:
    numpy = _numpy()
    return rows if numpy is None else numpy.array(rows, dtype=dtype).reshape(len(rows), width)


def indicator(rows: list[list[int]], width: int) -> Any:
    """Returns a 0/1 matrix with ones in the given columns of each row."""
    return matrix([[int(column in row) for column in range(width)] for row in rows], width, int)


def _numpy() -> Any:
    try:
        import numpy
    except ImportError:
        return None
    return numpy
