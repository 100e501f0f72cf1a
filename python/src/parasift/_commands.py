"""Runs a command of the jar to its end."""

import re
import subprocess
import tempfile
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from . import _java
from ._errors import warn

_PROGRESS = re.compile(r"^(?: *\d+ %|start  ).*\n", re.MULTILINE)
_FILES = re.compile(r"^(?:wrote|use it) .*\n(?: {10}.*\n)*", re.MULTILINE)
_SKIPPED = re.compile(r"^parasift: (.*\bskipped)\b", re.MULTILINE)


@dataclass(frozen=True)
class Output:
    """What a command printed."""

    stdout: str
    stderr: str

    @property
    def summary(self) -> str:
        """The scores, without the list of files written."""
        return _FILES.sub("", self.stdout).rstrip()

    def warn_about_skipped_texts(self) -> None:
        for message in _SKIPPED.findall(self.stderr):
            warn(with_positions(message))


def run(arguments: Sequence[str], stdin: bytes = b"") -> Output:
    with tempfile.TemporaryDirectory(prefix="parasift-") as folder:
        command = _java.command(_java.portable(arguments, Path(folder)), input_bytes=len(stdin) or None)
        return communicate(command, stdin)


def communicate(command: Sequence[str], stdin: bytes, cwd: str | None = None) -> Output:
    """Runs a command to its end. An exception such as KeyboardInterrupt kills the process."""
    with _java.start(command, stderr=subprocess.PIPE, cwd=cwd) as process:
        try:
            stdout, stderr = process.communicate(stdin)
        finally:
            process.kill()
            process.wait()
    output = Output(stdout.decode(errors="replace"), _PROGRESS.sub("", stderr.decode(errors="replace")))
    if process.returncode != 0:
        raise _java.failure(process.returncode, with_positions(output.stderr or output.stdout).strip())
    return output


def with_positions(message: str, file: str = "standard input") -> str:
    """Replaces line numbers of the training data, which count from 1, with positions in the caller's texts."""
    return re.sub(re.escape(file) + r":(\d+)", lambda place: f"position {int(place[1]) - 1}", message)
