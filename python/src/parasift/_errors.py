"""The exceptions and warnings of the package."""

import functools
import os
import sys
import warnings


class ParasiftError(Exception):
    """The base class of all Parasift exceptions."""


class JavaNotFoundError(ParasiftError):
    """Java 25 or newer is not installed. The extra parasift[java] provides it."""


class ProcessError(ParasiftError):
    """The Java process rejected its options, data or model, or died. The next call starts a new one."""


class RecordError(ParasiftError, ValueError):
    """One text could not be processed. The process remains usable."""


class NotFittedError(ParasiftError, ValueError, AttributeError):
    """A TextClassifier was used before fit. If scikit-learn is in use, its NotFittedError catches this too."""

    def __reduce__(self) -> tuple[object, ...]:
        return not_fitted, self.args


class ParasiftWarning(UserWarning):
    """The base class of all Parasift warnings."""


class OffTopicWarning(ParasiftWarning):
    """The topic filter emptied an article, and the caller passed no topic option."""


def not_fitted(message: str) -> NotFittedError:
    """Creates the error without importing scikit-learn."""
    exceptions = sys.modules.get("sklearn.exceptions")
    return NotFittedError(message) if exceptions is None else _also(exceptions.NotFittedError)(message)


@functools.cache
def _also(base: type) -> type[NotFittedError]:
    return type("NotFittedError", (NotFittedError, base), {})


def warn(message: str, category: type[ParasiftWarning] = ParasiftWarning) -> None:
    """Issues a warning that points to the code that called this package."""
    warnings.warn(message, category, skip_file_prefixes=(os.path.dirname(__file__) + os.sep,))
