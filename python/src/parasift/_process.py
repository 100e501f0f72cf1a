"""Keeps the jar running and exchanges lines of JSON with it."""

import contextlib
import functools
import io
import os
import shutil
import subprocess
import sys
import tempfile
import threading
import time
import weakref
from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import cast

from . import _java
from ._errors import ParasiftError, ProcessError
from ._writer import Writer

_MAX_LOG_BYTES = 4000
_CLOSE_TIMEOUT_SECONDS = 5.0
_MAX_RUNNING_MODELS = 4
_UNKNOWN_SIZE = sys.maxsize


@dataclass(eq=False)
class Exchange:
    """Lines for a process, and one answer for each once they have been read."""

    requests: Sequence[bytes]
    answers: list[bytes] | None = None


class Process:
    """A Java process that starts on first use and restarts after a failure or a fork.

    Threads and generators can share it: a caller that waits for its answers first stores those of earlier exchanges.

    If the first input is known to be small, Java uses only its quick compiler. Should more input follow, the process
    is replaced by one that also has the optimizing compiler.

    Args:
        arguments: The command and its options.
        file_times: The modification times of the files that the options name.
        model: The contents of a model file, to pass as ``--model``.
        templates: The contents of a template file, to pass as ``--templates``.
    """

    def __init__(
        self, arguments: tuple[str, ...], file_times: tuple[float, ...] = (), model: bytes = b"", templates: bytes = b""
    ) -> None:
        self._arguments = arguments
        self._file_times = file_times
        self._model = model
        self._templates = templates
        # Whether a single text with a site (True) or without one (False) has been checked against the templates.
        self.checked_sites: set[bool] = set()
        self._lock = threading.Lock()
        self._calling_thread: int | None = None
        self._last_use = 0.0
        self._sent_bytes = 0
        self._expected_bytes = _UNKNOWN_SIZE
        self._jvm: _Jvm | None = None
        with _fork_lock:
            _processes.add(self)

    def expect(self, size: int | None) -> None:
        """Announces the approximate size of the next requests in bytes, or None for a stream of unknown length."""
        # A process with templates counts the matching sites of each batch, so it cannot be replaced.
        has_templates = self._templates or any(word.startswith("--templates=") for word in self._arguments)
        self._expected_bytes = _UNKNOWN_SIZE if size is None or has_templates else self._sent_bytes + size

    def exchange(self, requests: Sequence[bytes]) -> list[bytes]:
        """Sends lines and returns one answer for each."""
        return self.receive(Exchange(requests))

    def send(self, requests: Sequence[bytes]) -> Exchange:
        """Sends lines without waiting for their answers."""
        exchange = Exchange(requests)
        if requests:
            with self._calling():
                self._send(exchange)
        return exchange

    def receive(self, exchange: Exchange) -> list[bytes]:
        """Returns the answers. It first sends the requests if the current process does not have them."""
        if not exchange.requests:
            return []
        with self._calling():
            if exchange.answers is not None:
                return exchange.answers
            jvm = self._jvm
            if jvm is None or jvm.killed or exchange not in jvm.pending:
                jvm = self._send(exchange)
            try:
                return jvm.receive(exchange)
            except ProcessError:
                if jvm.killed or exchange not in jvm.pending:
                    raise
            # The process ended during an earlier exchange, which is sent again only if its own caller still wants it.
            self._stop()
            return self._send(exchange).receive(exchange)

    def _send(self, exchange: Exchange) -> _Jvm:
        self._sent_bytes += sum(map(len, exchange.requests))
        self._expected_bytes = max(self._expected_bytes, self._sent_bytes)
        jvm = self._running_jvm()
        jvm.send(exchange)
        return jvm

    @contextlib.contextmanager
    def _calling(self) -> Iterator[None]:
        with self._lock:
            try:
                self._calling_thread = threading.get_ident()
                self._last_use = time.monotonic()
                yield
            except BaseException:
                # After a KeyboardInterrupt, unread answers would go to the next caller.
                self._stop()
                raise
            finally:
                self._calling_thread = None

    def close(self) -> None:
        """Ends the process. An exchange that does not finish in time fails, and then releases the process."""
        # A signal handler runs inside the exchange that it interrupts, so it cannot wait for it.
        in_signal_handler = self._calling_thread == threading.get_ident()
        if self._close_when_idle(timeout=0 if in_signal_handler else _CLOSE_TIMEOUT_SECONDS):
            return
        if (jvm := self._jvm) is not None:
            jvm.kill()

    def _close_when_idle(self, timeout: float) -> bool:
        """Ends the process and returns True, unless an exchange is still in progress after the timeout."""
        if not self._lock.acquire(timeout=timeout):
            return False
        try:
            self._stop()
            self._forget_input()
        finally:
            self._lock.release()
        return True

    def __reduce__(self) -> tuple[object, ...]:
        if self._model:
            return Process, (self._arguments, self._file_times, self._model, self._templates)
        # A pool unpickles its function for every task, which must not start a JVM each time.
        return shared, (self._arguments, self._file_times, self._templates)

    def _running_jvm(self) -> _Jvm:
        if self._jvm is not None and (self._jvm.killed or self._has_outgrown(self._jvm)):
            self._stop()
        if self._jvm is None:
            if self._model:
                self._close_least_recent_models()
            files = {name: data for name, data in [("model", self._model), ("templates", self._templates)] if data}
            with _fork_lock:
                self._jvm = _Jvm(self._arguments, files, self._expected_bytes)
        return self._jvm

    def _has_outgrown(self, jvm: _Jvm) -> bool:
        """Tests whether a JVM is too slow for the input, and a new one would read the same files."""
        is_too_slow = jvm.input_limit is not None and self._expected_bytes >= jvm.input_limit
        return is_too_slow and jvm.file_states == _file_states(self._arguments)

    @staticmethod
    def _close_least_recent_models() -> None:
        """Makes room for one more, because an ensemble or a search may keep any number of classifiers."""
        with _fork_lock:
            running = [process for process in _processes if process._model and process._jvm is not None]
        running.sort(key=lambda process: process._last_use, reverse=True)
        for process in running[_MAX_RUNNING_MODELS - 1 :]:
            process._close_when_idle(timeout=0)

    def _stop(self) -> None:
        jvm, self._jvm = self._jvm, None
        if jvm is not None:
            jvm.stop()

    def reset_after_fork(self) -> None:
        """Leaves the running process to the parent. Another of its threads may hold the lock."""
        self._lock = threading.Lock()
        self._calling_thread = None
        if self._jvm is not None:
            self._jvm.disown()
        self._stop()
        self._forget_input()

    def _forget_input(self) -> None:
        self._sent_bytes = 0
        self._expected_bytes = _UNKNOWN_SIZE


def shared(arguments: tuple[str, ...], file_times: tuple[float, ...], templates: bytes = b"") -> Process:
    """Returns a recently used process with these arguments and templates, unless a file has changed."""
    # Pickles of version 0.3 call this with an option that no longer exists.
    arguments = tuple("--request-field=request" if word == "--classify-field=classify" else word for word in arguments)
    with _fork_lock:
        return _recent(arguments, file_times, templates=templates)


_recent = functools.lru_cache(maxsize=3)(Process)


def _file_states(arguments: Sequence[str]) -> dict[str, tuple[int, int]]:
    """Returns the size and modification time of each file that an option names."""
    states = {}
    for path in filter(os.path.isabs, (argument.partition("=")[2] for argument in arguments)):
        with contextlib.suppress(OSError, ValueError):
            file = os.stat(path)
            states[path] = (file.st_size, file.st_mtime_ns)
    return states


class _Jvm:
    def __init__(self, arguments: Sequence[str], files: Mapping[str, bytes], input_bytes: int) -> None:
        self.killed = False
        self.pending: deque[Exchange] = deque()
        self.file_states = _file_states(arguments)
        # These files are deleted at the first answer, because pool workers exit without cleaning up.
        self._startup_files = contextlib.ExitStack()
        with contextlib.ExitStack() as resources:
            resources.enter_context(self._startup_files)
            words = self._write_startup_files(arguments, files)
            command = _java.command(words, _java.FOR_REQUESTS, input_bytes=input_bytes)
            self.input_limit = _java.input_limit(command)
            # Unlike a pipe, a file cannot fill up and block the process.
            self._log = resources.enter_context(tempfile.TemporaryFile(buffering=0))
            # In its own session, a warm process survives Ctrl-C at a prompt.
            self.popen = _java.start(command, stderr=self._log, start_new_session=True)
            resources.enter_context(self.popen)
            self._input = Writer(cast(io.FileIO, self.popen.stdin))
            resources.callback(self._input.wait)
            resources.callback(self.popen.kill)
            self.stop = weakref.finalize(self, resources.pop_all().close)
        self._output = io.BufferedReader(cast(io.FileIO, self.popen.stdout), 1 << 16)

    def send(self, exchange: Exchange) -> None:
        if len(exchange.requests) == 1 and not self.pending:
            self._input.write(exchange.requests[0])  # the process reads a whole record before it answers
        else:
            # Reading and writing must overlap, or both pipes fill up.
            self._input.write_in_background(b"".join(exchange.requests))
        self.pending.append(exchange)

    def receive(self, exchange: Exchange) -> list[bytes]:
        while exchange.answers is None:
            oldest = self.pending.popleft()
            oldest.answers = [self._read() for _ in oldest.requests]
        if not self.pending:
            self._input.wait()
        self._startup_files.close()
        return exchange.answers

    def kill(self) -> None:
        """Kills the process without waiting for a lock, which is safe in a signal handler."""
        self.killed = True
        self.popen.kill()

    def disown(self) -> None:
        """Makes stop() close only this process's ends of the pipes."""
        self.popen.returncode = 0  # prevents the kill
        self._startup_files.pop_all()

    def _write_startup_files(self, arguments: Sequence[str], files: Mapping[str, bytes]) -> Sequence[str]:
        """Stores the file of each option and any arguments that are not portable, and returns the arguments to pass."""
        if not files and _java.is_portable(arguments):
            return arguments
        folder = Path(tempfile.mkdtemp(prefix="parasift-"))
        self._startup_files.callback(shutil.rmtree, folder, ignore_errors=True)
        for option, content in files.items():
            file = folder / option
            file.write_bytes(content)
            arguments = [*arguments, f"--{option}={file}"]
        return _java.portable(arguments, folder)

    def _read(self) -> bytes:
        line = self._output.readline()
        if line.startswith(b"{") and line.endswith(b"}\n"):
            return line
        raise self._failure(b"" if line.startswith(b"{") else line)

    def _failure(self, output: bytes) -> ParasiftError:
        if self.killed:
            return ProcessError("the Java process was closed during the call")
        with contextlib.suppress(subprocess.TimeoutExpired):
            self.popen.wait(timeout=5)
        self._log.seek(max(0, self._log.seek(0, os.SEEK_END) - _MAX_LOG_BYTES))
        log = (self._log.read() + output).decode(errors="replace").strip()
        return _java.failure(self.popen.returncode, log)


def _after_fork_in_child() -> None:
    _fork_lock.release()
    for process in _processes:
        process.reset_after_fork()


_processes: weakref.WeakSet[Process] = weakref.WeakSet()
# Delays forks. One during Popen would copy pipes that the child cannot find and close.
_fork_lock = threading.RLock()
if hasattr(os, "register_at_fork"):
    os.register_at_fork(
        before=_fork_lock.acquire,
        after_in_parent=_fork_lock.release,
        after_in_child=_after_fork_in_child,
    )
