"""The exceptions of the package."""


class ParasiftError(Exception):
    """The base class of all Parasift exceptions."""


class JavaNotFoundError(ParasiftError):
    """Java 17 or newer is not installed."""


class ProcessError(ParasiftError):
    """The Java process rejected its options or model, or died. The next call starts a new one."""


class RecordError(ParasiftError, ValueError):
    """One article could not be processed. The process remains usable."""
