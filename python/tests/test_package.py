import os
import pty
import subprocess
import sys
import sysconfig
from importlib import metadata

import pytest

import parasift
from parasift.__main__ import _run_as_child
from samples import PROJECT, SCRAPED, TALKS

SCRIPT = os.path.join(sysconfig.get_path("scripts"), "parasift")


def run(*command, **arguments):
    return subprocess.run(command, capture_output=True, encoding="utf-8", **arguments)


def test_the_command_cleans_a_file_with_a_non_ascii_name_in_any_locale(tmp_path):
    (tmp_path / "Türkiye.txt").write_text(SCRAPED)
    done = run(SCRIPT, "clean", "Türkiye.txt", cwd=tmp_path, env={**os.environ, "LC_ALL": "C"})
    assert (done.returncode, done.stdout) == (0, TALKS)


def test_the_module_passes_on_standard_input_and_the_exit_code():
    assert run(sys.executable, "-m", "parasift", "clean", "-", input=SCRAPED).stdout == TALKS
    done = run(sys.executable, "-m", "parasift", "clean", "--absent", "-")
    assert (done.returncode, done.stdout) == (2, "")
    assert "--absent" in done.stderr


@pytest.mark.parametrize("launcher", [[SCRIPT], [sys.executable, "-m", "parasift"]])
def test_the_report_shows_the_command_that_was_run(tmp_path, launcher):
    (tmp_path / "a.txt").write_text(SCRAPED)
    run(*launcher, "clean", "a.txt", "-o", "b.txt", "--report", "report.html", cwd=tmp_path, check=True)
    report = (tmp_path / "report.html").read_text(encoding="utf-8")
    assert " ".join([os.path.basename(launcher[0]), *launcher[1:], "clean a.txt"]) in report


def test_the_command_colours_its_output_on_a_terminal():
    reader, terminal = pty.openpty()
    environment = {**os.environ, "NO_COLOR": ""}
    subprocess.run([SCRIPT, "classify", "-", "--to=text"], input=b"Menu", stdout=terminal, env=environment, check=True)
    output = os.read(reader, 1000)
    os.close(reader)
    os.close(terminal)
    assert b"\x1b[3" in output


def test_the_command_reports_missing_java_in_one_line(tmp_path):
    done = run(SCRIPT, "--version", env={**os.environ, "JAVA_HOME": str(tmp_path)})
    assert done.returncode == 1
    assert done.stderr.startswith("parasift: JAVA_HOME is") and done.stderr.count("\n") == 1


@pytest.mark.usefixtures("temporary_folder")
def test_the_windows_launcher_passes_on_non_ascii_arguments(tmp_path, monkeypatch, capfd):
    monkeypatch.setattr("signal.signal", lambda number, handler: None)
    monkeypatch.setenv("LC_ALL", "C.UTF-8")
    (tmp_path / "新闻.txt").write_text(SCRAPED)
    assert _run_as_child(["clean", str(tmp_path / "新闻.txt")]) == 0
    assert capfd.readouterr().out == TALKS


def test_the_licence_texts_are_installed_outside_the_jar():
    package = metadata.distribution("parasift")
    names = package.metadata.get_all("License-File")
    assert {"licences/LICENSE", "licences/NOTICE", "licences/third-party.txt", "licences/jsoup-LICENSE"} <= set(names)
    assert package.read_text("licenses/licences/LICENSE") == (PROJECT / "LICENSE").read_text(encoding="utf-8")


def test_the_datatrove_extra_has_what_the_guide_needs():
    assert "orjson; extra == 'datatrove'" in metadata.requires("parasift")


@pytest.mark.parametrize("name", ["clean", "clean_html", "clean_many", "clean_column", "classify", "classify_many"])
def test_docstrings_state_the_default_topic(name):
    for function in getattr(parasift, name), getattr(parasift.Cleaner, name):
        assert "geopolitics" in function.__doc__ and "any_topic=True" in function.__doc__
