"""Starts the jar, and describes its failures."""

import os
import subprocess
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from ._errors import JavaNotFoundError, ParasiftError, ProcessError
from ._runtime import INSTALL_JAVA, find_java

_JAR = Path(__file__).with_name("parasift.jar")
_NO_COUNTERS = "-XX:-UsePerfData"  # a killed process would leave its counters in a temporary file
_UTF8 = "-Dfile.encoding=UTF-8"  # for argument files, even if JAVA_TOOL_OPTIONS names another encoding
# A later Java may lack an option. For the program itself, JvmOptions omits such options.
_HELPER_OPTIONS = ("-XX:+IgnoreUnrecognizedVMOptions", _NO_COUNTERS, _UTF8)
_LAUNCHER_VARIABLES = ("JAVA_OPTS", "PARASIFT_JAVA_OPTS")
_JVM_VARIABLES = ("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
# The boot class loader opens a large jar 18 ms faster.
_QUICK_START = ("-Xlog:disable", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", f"-Xbootclasspath/a:{_JAR}")
_TUNED_BELOW = "-Dparasift.tunedBelow="
# Messages name this package's arguments instead of options, and positions in the texts instead of line numbers.
FOR_TEXTS = ("-Dparasift.wording=python-texts",)
# Messages about a request name no position, because the process counts the requests of all calls.
FOR_REQUESTS = ("-Dparasift.wording=python-requests",)


def command(arguments: Sequence[str], properties: Sequence[str] = (), *, input_bytes: int | None = None) -> list[str]:
    """Returns the command line that runs the program with these arguments and system properties.

    By default, the size of the input is that of the files that the arguments name.
    """
    options = [_UTF8, *properties, *_chosen_options(arguments, input_bytes)]
    return [find_java(), *options, *_user_options(_LAUNCHER_VARIABLES), "-jar", str(_JAR), *arguments]


def class_command(name: str, arguments: Sequence[str], options: Sequence[str] = ()) -> list[str]:
    """Returns the command line that runs one of the jar's short helper programs."""
    return [find_java(), *_HELPER_OPTIONS, *options, "-cp", str(_JAR), name, *arguments]


def model_command(name: str) -> list[str]:
    """Returns the command line of a helper program that runs a model, which may need the user's options."""
    options = ["--enable-native-access=ALL-UNNAMED", *_user_options(_LAUNCHER_VARIABLES)]
    return class_command(f"org.parasift.cli.internal.client.{name}", [], options)


def input_limit(command: Sequence[str]) -> int | None:
    """Returns the size of input from which a command needs other options, if there is one."""
    return next((int(word.removeprefix(_TUNED_BELOW)) for word in command if word.startswith(_TUNED_BELOW)), None)


def _chosen_options(arguments: Sequence[str], input_bytes: int | None) -> list[str]:
    """Asks the jar's class JvmOptions. If that cannot run, the program reports the cause."""
    variables = {name: value for name, value in environment().items() if name not in _JVM_VARIABLES}
    variables["PARASIFT_USER_OPTIONS"] = " ".join(_user_options(_LAUNCHER_VARIABLES + _JVM_VARIABLES))
    properties = ["-Dparasift.cache=BY_USER", f"-Dparasift.option={_NO_COUNTERS}"]
    if input_bytes is not None:
        properties.append(f"-Dparasift.inputBytes={input_bytes}")
    program = class_command("org.parasift.cli.launch.JvmOptions", arguments, [*_QUICK_START, *properties])
    try:
        answer = subprocess.run(
            program,
            stdin=None if input_bytes is None else subprocess.DEVNULL,  # it measures a redirected file
            close_fds=os.name == "nt",  # an argument may name a descriptor
            capture_output=True,
            check=True,
            env=variables,
            start_new_session=True,  # Ctrl-C must not end the writing of the class cache
        )
    except OSError, subprocess.CalledProcessError:
        return []
    return os.fsdecode(answer.stdout).splitlines()


def _user_options(variables: Sequence[str]) -> list[str]:
    return [option for name in variables for option in os.getenv(name, "").split()]


def start(command: Sequence[str], **options: Any) -> subprocess.Popen[bytes]:
    """Starts a command with unbuffered pipes for its input and output, unless options of Popen say otherwise."""
    options = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, **options}
    try:
        return subprocess.Popen(command, bufsize=0, env=environment(), **options)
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
