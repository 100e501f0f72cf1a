"""A pytest plugin that kills the processes of a test that times out. pytest-timeout leaves them running."""

import contextlib
import signal
from collections.abc import Generator
from types import FrameType

import psutil
import pytest


@pytest.hookimpl(wrapper=True)
def pytest_timeout_set_timer() -> Generator[None, object, object]:
    """Kills them before the failure is raised, because the test may wait for them as it unwinds."""
    result = yield
    fail = signal.getsignal(signal.SIGALRM) if hasattr(signal, "SIGALRM") else None
    if callable(fail):

        def kill_and_fail(number: int, frame: FrameType | None) -> None:
            kill_descendants()
            fail(number, frame)

        signal.signal(signal.SIGALRM, kill_and_fail)
    return result


def kill_descendants() -> None:
    for process in psutil.Process().children(recursive=True):
        with contextlib.suppress(psutil.NoSuchProcess):
            process.kill()
