"""Runs the jar and exchanges lines of JSON with it."""

import contextlib
import functools
import io
import os
import re
import shutil
import subprocess
import tempfile
import threading
import weakref
from collections.abc import Sequence
from pathlib import Path
from typing import cast

from ._errors import JavaNotFoundError, ParasiftError, ProcessError

_JAR = Path(__file__).with_name("parasift.jar")
_INSTALL_JAVA = "install Java 17 or newer, or set JAVA_HOME"
_MAX_LOG_BYTES = 4000
# As in the launcher: less inlining halves the time spent in the JIT compiler.
_JIT_OPTIONS = (
    "-XX:+IgnoreUnrecognizedVMOptions",
    "-XX:FreqInlineSize=60",
    "-XX:MaxInlineLevel=6",
    "-XX:InlineSmallCode=1000",
)


class Process:
    """A Java process that starts on first use and restarts after a failure or a fork.

    No request is pending between two exchanges, so threads and generators can share it.
    """

    def __init__(self, arguments: tuple[str, ...], model_times: tuple[float, ...]) -> None:
        self._arguments = arguments
        self._model_times = model_times
        self._lock = threading.Lock()
        self._jvm: _Jvm | None = None
        with _fork_lock:
            _processes.add(self)

    def exchange(self, requests: Sequence[bytes]) -> list[bytes]:
        """Sends lines and returns one answer for each."""
        with self._lock:
            try:
                if self._jvm is None:
                    with _fork_lock:
                        self._jvm = _Jvm(self._arguments)
                return self._jvm.exchange(requests)
            except BaseException:
                # After a KeyboardInterrupt, unread answers would go to the next caller.
                self._stop()
                raise

    def close(self) -> None:
        with self._lock:
            self._stop()

    def __reduce__(self) -> tuple[object, ...]:
        # A pool unpickles its function for every task, which must not start a JVM each time.
        return shared, (self._arguments, self._model_times)

    def _stop(self) -> None:
        jvm, self._jvm = self._jvm, None
        if jvm is not None:
            jvm.stop()

    def reset_after_fork(self) -> None:
        """Leaves the running process to the parent. Another of its threads may hold the lock."""
        self._lock = threading.Lock()
        if self._jvm is not None:
            self._jvm.popen.returncode = 0  # prevents the kill, so only our pipe ends are closed
        self._stop()


def shared(arguments: tuple[str, ...], model_times: tuple[float, ...]) -> Process:
    """Returns a recently used process with these arguments, unless a model file has changed."""
    with _fork_lock:
        return _recent(arguments, model_times)


_recent = functools.lru_cache(maxsize=3)(Process)


class _Jvm:
    def __init__(self, arguments: Sequence[str]) -> None:
        command = [_find_java(), *_java_options(), "-jar", str(_JAR), *arguments]
        with contextlib.ExitStack() as resources:
            # Unlike a pipe, a file cannot fill up and block the process.
            self._log = resources.enter_context(tempfile.TemporaryFile(buffering=0))
            try:
                self.popen = subprocess.Popen(
                    command,
                    bufsize=0,
                    stdin=subprocess.PIPE,
                    stdout=subprocess.PIPE,
                    stderr=self._log,
                    env={**os.environ, "LC_ALL": "C.UTF-8"},  # for non-ASCII paths and phrases
                    start_new_session=True,  # Ctrl-C at a prompt must not end a warm process
                )
            except OSError as error:
                raise ProcessError(f"cannot start {command[0]}: {error}") from error
            resources.enter_context(self.popen)
            resources.callback(self.popen.kill)
            self.stop = weakref.finalize(self, resources.pop_all().close)
        self._input = cast(io.FileIO, self.popen.stdin)
        self._output = io.BufferedReader(cast(io.FileIO, self.popen.stdout), 1 << 16)

    def exchange(self, requests: Sequence[bytes]) -> list[bytes]:
        if len(requests) == 1:
            self._write(requests[0])  # the process reads a whole record before it answers
            return [self._read()]
        # Reading and writing must overlap, or both pipes fill up.
        writer = threading.Thread(target=self._write, args=[b"".join(requests)], daemon=True)
        writer.start()
        try:
            return [self._read() for _ in requests]
        except BaseException:
            self.popen.kill()
            raise
        finally:
            writer.join()

    def _write(self, data: bytes) -> None:
        rest = memoryview(data)
        with contextlib.suppress(OSError):  # _read reports why the process ended
            while rest:
                rest = rest[self._input.write(rest) :]

    def _read(self) -> bytes:
        line = self._output.readline()
        if line.startswith(b"{") and line.endswith(b"}\n"):
            return line
        raise self._failure(b"" if line.startswith(b"{") else line)

    def _failure(self, output: bytes) -> ParasiftError:
        with contextlib.suppress(subprocess.TimeoutExpired):
            self.popen.wait(timeout=5)
        self._log.seek(max(0, self._log.seek(0, os.SEEK_END) - _MAX_LOG_BYTES))
        log = (self._log.read() + output).decode(errors="replace").strip()
        if "UnsupportedClassVersionError" in log:
            return JavaNotFoundError(f"{_find_java()} is too old; {_INSTALL_JAVA}")
        code = self.popen.returncode
        if code is None:
            cause = "wrote unexpected output"
        else:
            cause = f"was killed by signal {-code}" if code < 0 else f"exited with code {code}"
        return ProcessError(f"the Java process {cause}" + (f":\n{log}" if log else ""))


def _find_java() -> str:
    home = os.environ.get("JAVA_HOME")
    java = shutil.which("java", path=os.path.join(home, "bin") if home else None)
    if java is None:
        cause = f"JAVA_HOME is {home}, which has no bin/java" if home else "no java on the PATH"
        raise JavaNotFoundError(f"{cause}; {_INSTALL_JAVA}")
    return java


def _java_options() -> list[str]:
    own = f"{os.getenv('JAVA_OPTS', '')} {os.getenv('PARASIFT_JAVA_OPTS', '')}"
    implicit = map(os.getenv, ("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"))
    # Java refuses to start with two collectors, and by default warns on standard output.
    has_collector = re.search(r"-XX:\+Use\w+GC\b", " ".join([own, *filter(None, implicit)]))
    logging = ["-Xlog:disable", "-Xlog:all=warning:stderr", "-XX:+DisplayVMOutputToStderr"]
    return [*([] if has_collector else ["-XX:+UseSerialGC"]), *logging, *_JIT_OPTIONS, *own.split()]


def _after_fork_in_child() -> None:
    _fork_lock.release()
    for process in _processes:
        process.reset_after_fork()


_processes: "weakref.WeakSet[Process]" = weakref.WeakSet()
# Delays forks. One during Popen would copy pipes that the child cannot find and close.
_fork_lock = threading.RLock()
if hasattr(os, "register_at_fork"):
    os.register_at_fork(
        before=_fork_lock.acquire,
        after_in_parent=_fork_lock.release,
        after_in_child=_after_fork_in_child,
    )
