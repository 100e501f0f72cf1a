"""The shell, Windows and Python launchers start Java with the same options."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from parasift import _class_cache, _java
from samples import PROJECT

pytestmark = pytest.mark.skipif(os.name == "nt", reason="needs a POSIX shell")

VERBS = (PROJECT / "cli/src/main/java/org/parasift/cli/command/Verbs.java").read_text(encoding="utf-8")
COMMANDS = re.findall(r'case "([\w-]+)" -> new ', VERBS)
VARIABLES = ("PARASIFT_JAVA_OPTS", "JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")

QUICK = "-XX:TieredStopAtLevel=1"

# The intended differences.
# These protect the Python client's pipes and files, on any JVM.
PYTHON_ONLY = {
    "-XX:+IgnoreUnrecognizedVMOptions",
    "-XX:-UsePerfData",
    "-Dfile.encoding=UTF-8",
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


@pytest.mark.parametrize(
    ("arguments", "is_short"),
    [
        (["small.jsonl"], True),
        (["a name with spaces.txt", "--any-topic"], True),
        (["copy(1).txt"], True),
        (["R&D (old)"], True),
        (["link.jsonl"], True),
        (["small.jsonl", "-o", "large.jsonl"], True),
        (["small.jsonl", "-m", "large.jsonl"], True),
        (["few"], True),
        (["small.jsonl.gz"], True),
        (["small.jsonl", "--drop", "Yahoo! News", "--report", "C:R&D report.html"], True),
        (["large.jsonl"], False),
        (["small.jsonl", "few"], False),
        (["medium.JSONL.GZ"], False),
        (["archives"], False),
        (["."], False),
        (["pipe"], False),
        (["small.jsonl", "@arguments.txt"], False),
        (["missing.jsonl"], False),
        (["empty"], False),
        ([], False),
    ],
)
def test_the_size_of_the_input_selects_the_compiler(arguments, is_short, tmp_path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)
    megabytes = {
        "small.jsonl": 31,
        "a name with spaces.txt": 1,
        "copy(1).txt": 1,
        "R&D (old)/a.txt": 1,
        "large.jsonl": 32,
        "small.jsonl.gz": 7,
        "medium.JSONL.GZ": 8,
        "few/a.txt": 1,
        "few/inner/b.txt": 1,
        "archives/a.zst": 4,
        "archives/b.parquet": 4,
    }
    for name, size in megabytes.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        with open(name, "wb") as file:
            file.truncate(size << 20)
    Path("empty").mkdir()
    Path("link.jsonl").symlink_to("small.jsonl")
    os.mkfifo("pipe")
    expected = shell_options("clean", arguments)
    assert (QUICK in expected) == is_short
    assert python_options("clean", arguments) - PYTHON_ONLY == expected
    if os.environ.get("PARASIFT_WINE") and arguments != ["pipe"]:  # a Windows folder cannot hold a pipe
        assert is_small_on_windows(arguments) == is_short


def is_small_on_windows(arguments: list[str]) -> bool:
    """Runs the batch file that measures the input, with the Wine program that PARASIFT_WINE names."""
    script = "Z:" + str(PROJECT / "dist/src/main/lib/small-input.cmd").replace("/", "\\")
    environment = os.environ | {"PARASIFT_ARGUMENTS": subprocess.list2cmdline(["clean", *arguments])}
    run = subprocess.run([os.environ["PARASIFT_WINE"], "cmd", "/c", script], env=environment, capture_output=True)
    assert not run.stdout
    return run.returncode == 0


def test_standard_input_is_small_only_if_it_is_a_small_file(tmp_path) -> None:
    file = tmp_path / "in.txt"
    file.write_text("A short article.")
    in_python = [sys.executable, "-c", "from parasift import _java; print(*_java.command(['clean', '-']))"]
    for command in (shell_command("clean", ["-"]), in_python):
        with file.open() as redirected:
            assert QUICK in subprocess.check_output(command, stdin=redirected, text=True)
        assert QUICK not in subprocess.check_output(command, input="A short article.", text=True)


@pytest.mark.parametrize("variable", VARIABLES)
@pytest.mark.parametrize(
    ("option", "arguments", "omitted"),
    [
        ("-XX:TieredStopAtLevel=4", [__file__], QUICK),
        ("-XX:-TieredCompilation", [__file__], QUICK),
        ("-XX:NewRatio=1", [__file__], "-XX:MaxNewSize=32m"),
        ("-XX:MaxNewSize=1g", [__file__], "-XX:MaxNewSize=32m"),
        ("-XX:MaxInlineLevel=9", ["/dev/null"], "-XX:MaxInlineLevel=6"),
    ],
)
def test_the_users_options_win(variable, option, arguments, omitted, monkeypatch) -> None:
    assert omitted in shell_options("clean", arguments)
    monkeypatch.setenv(variable, option)
    expected = shell_options("clean", arguments)
    assert omitted not in expected
    assert omitted not in windows_options("clean", has_small_input=arguments == [__file__])
    assert python_options("clean", arguments) - PYTHON_ONLY == expected


def test_windows_has_the_same_options_for_small_input() -> None:
    assert windows_options("clean", has_small_input=True) == shell_options("clean", [__file__])


@pytest.mark.parametrize(("version", "suffix"), [(17, ".jsa"), (25, ".aot")])
def test_a_class_cache_is_loaded_with_the_same_options(version, suffix, tmp_path, monkeypatch) -> None:
    cache = tmp_path / f"cache{suffix}"
    cache.write_text("x")
    monkeypatch.setattr(_class_cache, "release_version", lambda java: version)
    monkeypatch.setattr(_class_cache, "_find", lambda stem, suffix: cache)
    expected = _class_cache.options(str(tmp_path / "bin/java"), cache)
    assert ("-XX:-AOTAdapterCaching" in expected) == (suffix == ".aot")

    command = shell_command("inspect", [])
    command[2] = command[2].replace("&& start", f"&& shared_classes() {{ classes='{cache}'; }} && start")
    with_cache = jvm_options(subprocess.check_output(command, text=True).splitlines())
    assert with_cache - shell_options("inspect") == set(expected)

    batch = (PROJECT / "dist/src/main/lib/class-cache.cmd").read_text(encoding="utf-8").replace('"', "")
    batch = batch.replace(" -XX:+VerifySharedSpaces", "")  # the other launchers verify the cache themselves
    assert f"set OPTIONS={' '.join(expected).replace(str(cache), '%CACHE%')}\n" in batch


def assert_same_options(command: str) -> None:
    expected = shell_options(command)
    assert python_options(command) - PYTHON_ONLY == expected
    assert windows_options(command) == expected - LINUX_ONLY


def shell_command(command: str, arguments: list[str]) -> list[str]:
    script = '. "$0" && find_java Java && start parasift.jar root seeds "$@"'
    return ["sh", "-c", script, str(PROJECT / "dist/src/main/lib/start.sh"), command, *arguments]


def shell_options(command: str, arguments=("/dev/null",)) -> set[str]:
    return jvm_options(subprocess.check_output(shell_command(command, arguments), input="", text=True).splitlines())


def python_options(command: str, arguments=("/dev/null",)) -> set[str]:
    return jvm_options(_java.command([command, *arguments]))


def windows_options(command: str, has_small_input: bool = False) -> set[str]:
    """Evaluates the batch file, which cannot run here. A statement of another form fails the test."""
    script = (PROJECT / "dist/src/main/bin/parasift.cmd").read_text(encoding="utf-8")
    *statements, launch = script.replace("do (\n", "do (").replace("\n)", ")").splitlines()
    variables = {name: os.environ[name] for name in VARIABLES if name in os.environ}
    for statement in statements:
        # The fake Java has no version, so no launcher keeps a class cache for it.
        if re.match(r"@echo off|rem |setlocal|.* set PARASIFT_ARGUMENTS=%\*$|.* call ", statement):
            continue
        if "if not errorlevel 1" in statement and not has_small_input:  # the result of small-input.cmd
            continue
        assignment = re.fullmatch(r'(.*)set "(\w+)=([^"]*)"\)?', statement)
        assert assignment, statement
        condition, name, value = assignment.groups()
        if name not in ("JAVA", "HOME", "PROGRAM") and holds(condition, command, variables):
            variables[name] = value
    return jvm_options(re.sub(r"%(\w+)%", lambda name: variables.get(name[1], ""), launch).replace('"', "").split())


def holds(condition: str, command: str, variables: dict[str, str]) -> bool:
    """Evaluates the part of a batch statement that precedes its assignment."""
    if match := re.fullmatch(r"if defined (\w+) (if .*)", condition):
        return bool(variables.get(match[1])) and holds(match[2], command, variables)
    if match := re.fullmatch(r'if "%~1"=="(\w*)" ', condition):
        return command == match[1]
    if match := re.fullmatch(r'if "%RUN%"=="(\w+)" (if not errorlevel 1 )?', condition):
        return variables["RUN"] == match[1]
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


@pytest.mark.parametrize("name", ["portable_aot", "empty_compile_queue"])
def test_a_class_cache_is_written_with_the_same_options(name: str) -> None:
    """Python and Windows leave the writing to ClassCache."""
    shell = (PROJECT / "dist/src/main/lib/start.sh").read_text(encoding="utf-8")
    java = (PROJECT / "cli/src/main/java/org/parasift/cli/ClassCache.java").read_text(encoding="utf-8")
    (in_shell,) = re.findall(rf"^{name}='(.*)'$", shell, re.MULTILINE)
    (in_java,) = re.findall(rf"{name.upper()} =\s+List\.of\((.*?)\);", java, re.DOTALL)
    assert re.findall(r'"(.*?)"', in_java) == in_shell.split()
