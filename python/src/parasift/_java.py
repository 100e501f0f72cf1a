"""Starts the jar, and describes its failures."""

import os
import subprocess
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from . import _class_cache, _tuning
from ._errors import JavaNotFoundError, ParasiftError, ProcessError
from ._runtime import INSTALL_JAVA, find_java

_JAR = Path(__file__).with_name("parasift.jar")
_COMMON_OPTIONS = (
    "-XX:+IgnoreUnrecognizedVMOptions",
    "-XX:-UsePerfData",  # a killed process would leave its counters in a temporary file
    "-Dfile.encoding=UTF-8",  # for argument files
    "-Dsun.misc.unsafe.memory.access=allow",
    # By default, Java warns on standard output.
    "-Xlog:all=off:stdout",
    "-Xlog:all=warning:stderr",
    "-XX:+DisplayVMOutputToStderr",
)


def command(arguments: Sequence[str], properties: Sequence[str] = (), *, small: bool | None = None) -> list[str]:
    """Returns the command line that runs the program with these arguments and system properties.

    ``small`` tells whether the input is small. By default, that depends on the files that the arguments name.
    """
    java = find_java()
    name = arguments[0] if arguments else ""
    tuning = _tuning.options(name, _tuning.has_small_input(arguments) if small is None else small)
    cache = _class_cache.options(java, _JAR) if _tuning.allows_class_cache() else []
    return [
        java,
        *_COMMON_OPTIONS,
        *properties,
        *tuning,
        *cache,
        *_tuning.user_options(),
        "-jar",
        str(_JAR),
        *arguments,
    ]


def start(command: Sequence[str], **options: Any) -> "subprocess.Popen[bytes]":
    """Starts a command with unbuffered pipes for its input and output, and with further options of Popen."""
    pipe = subprocess.PIPE
    try:
        return subprocess.Popen(command, bufsize=0, stdin=pipe, stdout=pipe, env=environment(), **options)
    except OSError as error:
        raise ProcessError(f"cannot start {command[0]}: {error}") from error


def environment() -> dict[str, str]:
    """Returns the environment with a UTF-8 locale, which Java needs for non-ASCII paths."""
    return {**os.environ, "LC_ALL": "C.UTF-8"}


def is_portable(arguments: Sequence[str]) -> bool:
    """Tests whether arguments reach Java intact. On Windows, it loses characters outside the ANSI code page."""
    return all(argument.isascii() for argument in arguments)


def portable(arguments: Sequence[str], folder: Path) -> list[str]:
    """Returns equivalent portable arguments, moving all but the command to a file in the folder if necessary."""
    if is_portable(arguments):
        return list(arguments)
    escapes = str.maketrans({"\\": r"\\", '"': r"\"", "\n": r"\n", "\r": r"\r"})
    lines = "".join(f'"{argument.translate(escapes)}"\n' for argument in arguments[1:])
    file = folder / "arguments.txt"
    file.write_text(lines, encoding="utf-8", errors="surrogateescape")
    return [arguments[0], f"@{file}"]


def failure(exit_code: int | None, log: str) -> ParasiftError:
    """Returns the exception for a process that failed. The exit code is None if it is still running."""
    if "UnsupportedClassVersionError" in log:
        return JavaNotFoundError(f"{find_java()} is too old; {INSTALL_JAVA}")
    if exit_code is None:
        cause = "wrote unexpected output"
    elif exit_code < 0:
        cause = f"was killed by signal {-exit_code}"
    else:
        cause = f"exited with code {exit_code}"
    return ProcessError(f"the Java process {cause}" + (f":\n{log}" if log else ""))
