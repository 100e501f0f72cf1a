"""The choice of compiler for a running process, and the cache of classes."""

import os
import shutil
import time

import pytest

import parasift
from parasift import _java
from parasift._records import Request
from samples import PROJECT, SCRAPED

ARTICLE = SCRAPED
SIZE = len(Request().encode(ARTICLE, None, None))
CACHE_OPTIONS = "-XX:SharedArchiveFile=", "-XX:AOTCache="


@pytest.fixture(autouse=True)
def started(monkeypatch):
    """Lowers the limit to 400 articles, removes the user's options, and lists the commands that are started."""
    command, input_limit = _java.command, _java.input_limit
    # Each article counts as a 400th of the jar's real limit.
    limit = 32 << 20

    def scaled(arguments, properties, input_bytes):
        return command(arguments, properties, input_bytes=min(limit, input_bytes * limit // (400 * SIZE)))

    monkeypatch.setattr(_java, "command", scaled)
    monkeypatch.setattr(
        _java, "input_limit", lambda words: input_limit(words) and input_limit(words) * 400 * SIZE // limit
    )
    for variable in ("JAVA_OPTS", "PARASIFT_JAVA_OPTS"):
        monkeypatch.delenv(variable, raising=False)
    commands = []
    start = _java.start
    monkeypatch.setattr(
        _java, "start", lambda command, **options: commands.append(command) or start(command, **options)
    )
    return commands


def quick(commands):
    return ["-XX:TieredStopAtLevel=1" in command for command in commands]


@pytest.mark.parametrize(
    ("texts", "is_quick"),
    [([ARTICLE] * 300, True), ([ARTICLE] * 500, False), ((ARTICLE for _ in range(300)), False)],
    ids=["small list", "large list", "stream"],
)
def test_only_an_input_that_is_known_to_be_small_gets_the_quick_compiler(texts, is_quick, started):
    with parasift.Cleaner() as cleaner:
        list(cleaner.clean_many(texts))
    assert quick(started) == [is_quick]


def test_further_input_replaces_a_quick_process_once(started):
    with parasift.Cleaner() as cleaner:
        batches = [list(cleaner.clean_many([ARTICLE] * 150)) for _ in range(4)]
    assert quick(started) == [True, False]
    assert batches[3] == batches[0]


def test_a_process_stays_if_its_files_have_changed(tmp_path, started):
    model = shutil.copy(PROJECT / "classify/src/main/resources/org/parasift/classify/news.psm", tmp_path)
    with parasift.Cleaner(model=model) as cleaner:
        first = next(cleaner.clean_many([ARTICLE]))
        os.unlink(model)
        assert list(cleaner.clean_many([ARTICLE] * 500))[-1] == first
    assert quick(started) == [True]


def cache_in(folder):
    """Waits for the background process, and returns the only file that it leaves."""
    for _ in range(3000):
        if not list(folder.glob("parasift/*.new")):
            break
        time.sleep(0.1)
    (cache,) = folder.glob("parasift/*")
    return cache


def loads_cache(command):
    return any(word.startswith(CACHE_OPTIONS) for word in command)


def clean():
    with parasift.Cleaner() as cleaner:
        return cleaner.clean(ARTICLE)


def test_the_first_use_creates_a_cache_and_damage_to_it_is_harmless(tmp_path, monkeypatch, started):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    expected = clean()
    cache = cache_in(tmp_path)
    assert clean() == expected
    monkeypatch.setenv("PARASIFT_JAVA_OPTS", "-Xshare:off")
    assert clean() == expected
    monkeypatch.delenv("PARASIFT_JAVA_OPTS")
    cache.chmod(0o600)
    size = cache.stat().st_size
    os.truncate(cache, size // 2)
    os.truncate(cache, size)  # appends zeros
    assert clean() == expected
    assert cache_in(tmp_path).stat().st_size > 0
    assert clean() == expected
    assert [loads_cache(command) for command in started] == [False, True, False, False, True]


def test_a_cache_folder_that_cannot_be_written_is_skipped(tmp_path, monkeypatch, started):
    (tmp_path / "file").write_text("")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "file"))
    assert clean().removed > 0
    assert not loads_cache(started[0])


def test_the_users_collector_replaces_the_default(monkeypatch, started):
    monkeypatch.setenv("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC")
    assert clean().removed > 0
    assert "-XX:+UseSerialGC" not in started[0]
