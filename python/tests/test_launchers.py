"""The shell, Windows and Python launchers start Java with the same options."""

import os
import re
import subprocess
from pathlib import Path

import pytest

from parasift import _java
from samples import PROJECT

pytestmark = pytest.mark.skipif(os.name == "nt", reason="needs a POSIX shell")

VERBS = (PROJECT / "cli/src/main/java/org/parasift/cli/command/Verbs.java").read_text(encoding="utf-8")
COMMANDS = re.findall(r'case "([\w-]+)" -> new ', VERBS)
VARIABLES = ("PARASIFT_JAVA_OPTS", "JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")

# The intended differences.
# Only the shell launcher detects short runs. It also keeps a class archive, but not for the fake Java below.
SHELL_ONLY = {"-XX:TieredStopAtLevel=1"}
# These protect the Python client's pipes and files, on any JVM.
PYTHON_ONLY = {
    "-XX:+IgnoreUnrecognizedVMOptions",
    "-XX:-UsePerfData",
    "-Dfile.encoding=UTF-8",
    "-Xlog:disable",
    "-Xlog:all=warning:stderr",
    "-XX:+DisplayVMOutputToStderr",
}
LINUX_ONLY = {"-XX:+UseTransparentHugePages"}


@pytest.fixture(autouse=True)
def fake_java(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Installs a Java that prints its arguments, and removes the user's options."""
    java = tmp_path / "bin/java"
    java.parent.mkdir()
    java.write_text('#!/bin/sh\nprintf "%s\\n" "$@"\n')
    java.chmod(0o755)
    monkeypatch.setenv("JAVA_HOME", str(tmp_path))
    for variable in VARIABLES:
        monkeypatch.delenv(variable, raising=False)


def test_the_commands_are_found() -> None:
    assert {"clean", "predict", "templates", "train", "train-topic", "man"} <= set(COMMANDS)


@pytest.mark.parametrize("command", COMMANDS)
def test_every_command_gets_the_same_options(command: str) -> None:
    assert_same_options(command)


@pytest.mark.parametrize("variable", VARIABLES)
@pytest.mark.parametrize(
    ("option", "keeps_default"),
    [
        ("-Xmx1g", True),
        ("-XX:+UseMaximumCompactionOnSystemGC", True),
        ("-XX:+UseG1GC", False),
        ("-XX:+AggressiveHeap", False),
        ("-XX:VMOptionsFile=options", False),
        ("-XX:Flags=options", False),
        ("@options", False),
    ],
)
def test_the_same_user_options_replace_the_default_collector(
    variable: str, option: str, keeps_default: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv(variable, option)
    assert_same_options("train")
    assert ("-XX:+UseSerialGC" in shell_options("train")) == keeps_default


def assert_same_options(command: str) -> None:
    expected = shell_options(command) - SHELL_ONLY
    assert python_options(command) - PYTHON_ONLY == expected
    assert windows_options(command) == expected - LINUX_ONLY


def shell_options(command: str) -> set[str]:
    script = '. "$0" && find_java Java && start parasift.jar root seeds "$1" -'
    start = PROJECT / "dist/src/main/lib/start.sh"
    return jvm_options(subprocess.check_output(["sh", "-c", script, start, command], text=True).splitlines())


def python_options(command: str) -> set[str]:
    # The client sends Java's log to standard error.
    return jvm_options([word.replace("=off:stderr", "=off") for word in _java.command([command, "-"])])


def windows_options(command: str) -> set[str]:
    """Evaluates the batch file, which cannot run here. A statement of another form fails the test."""
    script = (PROJECT / "dist/src/main/bin/parasift.cmd").read_text(encoding="utf-8")
    *statements, launch = script.replace("do (\n", "do (").replace("\n)", ")").splitlines()
    variables = {name: os.environ[name] for name in VARIABLES if name in os.environ}
    for statement in statements:
        if re.match(r"@echo off|rem |setlocal", statement):
            continue
        assignment = re.fullmatch(r'(.*)set "(\w+)=([^"]*)"\)?', statement)
        assert assignment, statement
        condition, name, value = assignment.groups()
        if name not in ("JAVA", "HOME", "PROGRAM") and holds(condition, command, variables):
            variables[name] = value
    return jvm_options(re.sub(r"%(\w+)%", lambda name: variables.get(name[1], ""), launch).replace('"', "").split())


def holds(condition: str, command: str, variables: dict[str, str]) -> bool:
    """Evaluates the part of a batch statement that precedes its assignment."""
    if match := re.fullmatch(r'if defined (\w+) if "%~1"=="(\w+)" ', condition):
        return bool(variables.get(match[1])) and command == match[2]
    if match := re.fullmatch(r'for %%C in \((.*)\) do if "%~1"=="%%C" ', condition):
        return command in match[1].split()
    if match := re.fullmatch(r'for %%V in \((.*)\) do .* findstr /l "(.*)" >nul && ', condition):
        return any(text in variables.get(name, "") for name in match[1].split() for text in match[2].split())
    assert condition == ""
    return True


def jvm_options(words: list[str]) -> set[str]:
    """Selects the JVM options of a command line, without the properties that describe the installation."""
    before_jar = words[: words.index("-jar")]
    return {word for word in before_jar if word.startswith(("-", "@")) and not word.startswith("-Dparasift.")}
