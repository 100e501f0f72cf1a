"""Keeps the jar's classes in a form that Java loads quickly: an AOT cache from Java 25 on, and else a class archive."""

import contextlib
import os
import shutil
import subprocess
import sys
import threading
import time
import zlib
from pathlib import Path

from ._runtime import release_version

_FIRST_AOT_VERSION = 25
_MAX_CACHES = 8  # each virtual environment has its own
_ABANDONED_SECONDS = 300
_OPTION_VARIABLES = ("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
# Before 25.0.5, Java runs cached machine code even on a processor that lacks its instructions (JDK-8388703).
_PORTABLE_AOT = ("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching", "-XX:-AOTStubCaching")


def options(java: str, jar: Path) -> list[str]:
    """Returns the options that load the cache. If there is none, returns nothing and creates it in the background."""
    version = release_version(java)
    if version is None:
        return []
    aot = version >= _FIRST_AOT_VERSION
    try:
        stem, suffix = _folder() / f"{_checksum(java, jar):08x}", ".aot" if aot else ".jsa"
        cache = _find(stem, suffix)
        if cache is None:
            _create(java, jar, stem, suffix, "-XX:AOTCacheOutput" if aot else "-XX:ArchiveClassesAtExit")
            return []
        # An empty file records that this Java cannot create a cache. The separator would divide the path.
        if cache.stat().st_size == 0 or os.pathsep in os.path.splitdrive(cache)[1]:
            return []
    except (OSError, RuntimeError):  # the latter if there is no home folder
        return []
    if aot:
        return [f"-XX:AOTCache={cache}", *_PORTABLE_AOT, "-Xlog:aot*=off,cds*=off:stderr"]
    return [f"-XX:SharedArchiveFile={cache}", "-Xshare:auto", "-Xlog:cds*=off:stderr"]


def _folder() -> Path:
    """Returns a folder outside the package, because pip would not uninstall a file that it has not installed."""
    base = os.getenv("XDG_CACHE_HOME") or os.getenv("LOCALAPPDATA") or Path.home() / ".cache"
    return Path(base, "parasift", "python").absolute()


def _checksum(java: str, jar: Path) -> int:
    """Java accepts a cache only from the same JVM, and for a jar with the same path, size and date."""
    files = (Path(java).resolve(), jar)
    return zlib.crc32(ascii([(file, file.stat().st_size, file.stat().st_mtime_ns) for file in files]).encode())


def _find(stem: Path, suffix: str) -> Path | None:
    """Returns the cache whose name ends with its size and CRC. A damaged file would crash Java."""
    caches = stem.parent.glob(f"{stem.name}-*{suffix}")
    return next((cache for cache in caches if cache.stem == f"{stem.name}-{_size_and_crc(cache)}"), None)


def _size_and_crc(file: Path) -> str:
    crc = 0
    with file.open("rb") as content:
        while block := content.read(1 << 18):
            crc = zlib.crc32(block, crc)
        return f"{content.tell()}.{crc}"


def _create(java: str, jar: Path, stem: Path, suffix: str, option: str) -> None:
    """Starts a process that may outlive this one. Raises FileExistsError if another is at work."""
    work = stem.with_suffix(".new")
    stem.parent.mkdir(parents=True, exist_ok=True)
    _prune(stem.parent)
    work.mkdir()
    program = ["-XX:+UseSerialGC", "-cp", str(jar), "org.parasift.cli.ClassCache"]
    command = [java, *program, option, str(work), stem.name, suffix]
    environment = {name: value for name, value in os.environ.items() if name not in _OPTION_VARIABLES}
    if sys.platform == "win32":
        flags = subprocess.IDLE_PRIORITY_CLASS | subprocess.CREATE_NO_WINDOW
    else:
        flags = 0
        environment["LC_ALL"] = "C.UTF-8"
        command = ["nice", *command] if shutil.which("nice") else command
    process = subprocess.Popen(
        command,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        cwd=stem.parent,
        env=environment,
        start_new_session=True,
        creationflags=flags,
    )
    threading.Thread(target=process.wait, daemon=True).start()


def _prune(folder: Path) -> None:
    """Deletes the work of killed processes, and the oldest caches to make room for one more."""
    for work in folder.glob("*.new"):
        if time.time() - work.stat().st_mtime > _ABANDONED_SECONDS:
            shutil.rmtree(work, ignore_errors=True)
    caches = sorted([*folder.glob("*.jsa"), *folder.glob("*.aot")], key=os.path.getmtime, reverse=True)
    for old in caches[_MAX_CACHES - 1 :]:
        with contextlib.suppress(OSError):  # Windows cannot delete a cache that is in use
            old.chmod(0o600)
            old.unlink()
