import subprocess
import sys
from pathlib import Path

# The second read ends only when both the shell and its child have.
STUCK = """
import signal, subprocess

def test_stuck():
    with subprocess.Popen(["sh", "-c", "sleep 9999 & echo; wait"], stdout=subprocess.PIPE) as shell:
        shell.stdout.readline()
        try:
            signal.raise_signal(signal.SIGALRM)  # as if the time were up
        finally:
            shell.stdout.read()
"""


def test_a_stuck_test_fails_by_name_and_its_processes_end(tmp_path: Path) -> None:
    (tmp_path / "test_stuck.py").write_text(STUCK)
    settings = Path(__file__).parents[1] / "pyproject.toml"
    command = [sys.executable, "-m", "pytest", "-c", str(settings), "--rootdir=.", "--confcutdir=."]
    run = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True)
    assert "FAILED test_stuck.py::test_stuck - Failed: Timeout" in run.stdout
