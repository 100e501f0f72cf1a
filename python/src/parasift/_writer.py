"""Writes to the pipe of a process while the caller reads its answers."""

import contextlib
import io
import threading


class Writer:
    """Writes in order, and ignores a closed pipe, whose cause the reader reports. Not thread-safe."""

    def __init__(self, pipe: io.FileIO) -> None:
        self._pipe = pipe
        self._threads: list[threading.Thread] = []

    def write(self, data: bytes) -> None:
        self._write_after(self._threads, data)

    def write_in_background(self, data: bytes) -> None:
        earlier = [thread for thread in self._threads if thread.is_alive()]
        thread = threading.Thread(target=self._write_after, args=[earlier, data], daemon=True)
        thread.start()
        self._threads = [*earlier, thread]

    def wait(self) -> None:
        """Waits until everything is written, or the process has ended."""
        if threading.current_thread() not in self._threads:  # garbage collection can end a process on any thread
            self._write_after(self._threads, b"")

    def _write_after(self, earlier: list[threading.Thread], data: bytes) -> None:
        for thread in earlier:
            thread.join()
        rest = memoryview(data)
        with contextlib.suppress(OSError, ValueError):
            while rest:
                rest = rest[self._pipe.write(rest) :]
