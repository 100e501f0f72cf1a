"""Runs a command of the jar to its end."""

import contextlib
import re
import subprocess
import tempfile
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from . import _java
from ._errors import warn

_PROGRESS = re.compile(r"^(?: *\d+ %|start  ).*\n", re.MULTILINE)
_FILES = re.compile(r"^(?:wrote|next|use it) .*\n(?: {10}.*\n)*", re.MULTILINE)
_SKIPPED = re.compile(r"^parasift: (.*\bskipped\b.*)", re.MULTILINE)


@dataclass(frozen=True)
class Output:
    """What a command printed."""

    stdout: str
    stderr: str

    @property
    def summary(self) -> str:
        """The scores, without the files written and the commands to run next."""
        return _FILES.sub("", self.stdout).rstrip()

    def warn_about_skipped_texts(self) -> None:
        for message in _SKIPPED.findall(self.stderr):
            warn(message)


def run(arguments: Sequence[str], stdin: bytes | Path = b"", *, quote_stdout: bool = False) -> Output:
    """Runs the program on the given input, or on the contents of a file."""
    size = stdin.stat().st_size if isinstance(stdin, Path) else len(stdin)
    with tempfile.TemporaryDirectory(prefix="parasift-") as folder:
        command = _java.command(_java.portable(arguments, Path(folder)), _java.FOR_TEXTS, input_bytes=size or None)
        return communicate(command, stdin, quote_stdout=quote_stdout)


def communicate(
    command: Sequence[str], stdin: bytes | Path, cwd: str | None = None, *, quote_stdout: bool = False
) -> Output:
    """Runs a command to its end. An exception such as KeyboardInterrupt kills the process.

    The exception for a failure quotes standard error. With quote_stdout, it also quotes standard output.
    """
    with (
        stdin.open("rb") if isinstance(stdin, Path) else contextlib.nullcontext(subprocess.PIPE) as source,
        _java.start(command, stdin=source, stderr=subprocess.PIPE, cwd=cwd) as process,
    ):
        try:
            stdout, stderr = process.communicate(None if isinstance(stdin, Path) else stdin)
        finally:
            process.kill()
            process.wait()
    output = Output(stdout.decode(errors="replace"), _PROGRESS.sub("", stderr.decode(errors="replace")))
    if process.returncode != 0:
        log = output.stderr + output.stdout if quote_stdout else output.stderr or output.stdout
        raise _java.failure(process.returncode, log.strip())
    return output
