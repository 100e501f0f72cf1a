"""The ``parasift`` command, which is also ``python -m parasift``."""

import os
import shutil
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

from . import _java
from ._errors import JavaNotFoundError


def main() -> int:
    """Runs the command line in Java and returns its exit code."""
    try:
        if os.name == "nt":
            return _run_as_child(sys.argv[1:])
        # Java replaces this process, so it receives all signals itself.
        command = _java.command(sys.argv[1:], [_launcher_property(), *_terminal_properties()])
        os.execve(command[0], command, _java.environment())
    except (JavaNotFoundError, OSError) as error:
        print(f"parasift: {error}", file=sys.stderr)
        return 1


def _run_as_child(arguments: list[str]) -> int:
    # Ctrl-C reaches Java too, which needs time to end its output at a record boundary.
    signal.signal(signal.SIGINT, lambda number, frame: None)
    with tempfile.TemporaryDirectory(prefix="parasift-") as folder:
        return subprocess.call(_java.command(_java.portable(arguments, Path(folder))))


def _launcher_property() -> str:
    """Tells the program how it was started, for the command that its report shows."""
    if Path(sys.argv[0]).name == "parasift":
        return f"-Dparasift.script={sys.argv[0]}"
    return f"-Dparasift.python={sys.executable}"


def _terminal_properties() -> list[str]:
    """Tells the program which outputs are terminals, for colours and progress bars."""
    terminals = "".join(str(descriptor) for descriptor in (1, 2) if os.isatty(descriptor))
    if not terminals:
        return []
    return [f"-Dparasift.terminal={terminals}", f"-Dparasift.columns={shutil.get_terminal_size().columns}"]


if __name__ == "__main__":
    sys.exit(main())
