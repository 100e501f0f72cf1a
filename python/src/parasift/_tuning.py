"""Chooses the JVM options for a command and the size of its input, as dist/src/main/lib/start.sh does."""

import itertools
import os
import re
import stat
from collections.abc import Iterator, Sequence
from pathlib import Path

# Below this many bytes, the optimizing compiler takes more time than it saves.
SMALL_INPUT = 32 << 20
QUICK_COMPILER = "-XX:TieredStopAtLevel=1"

_COMPRESSED = (".gz", ".tgz", ".bz2", ".xz", ".zst", ".br", ".zip", ".xlsx", ".docx", ".parquet")
_COMPRESSION_RATIO = 4
_BYTES_PER_FILE = 2048  # the cost of opening it
_OPTIONS_WITHOUT_INPUT = ("-o", "--output", "--out-dir", "-m", "--model", "--removed", "--report")

_CLASSIFYING_COMMANDS = ("classify", "clean", "explain", "predict", "templates", "tokenize")
_HELP_COMMANDS = ("help", "man", "completion")
_OPTIMIZING_OPTIONS = (
    "-XX:FreqInlineSize=60",
    "-XX:MaxInlineLevel=6",
    "-XX:InlineSmallCode=1000",
    "-XX:-UseProfiledLoopPredicate",
    "-XX:Tier4BackEdgeThreshold=1000000",
)
_SMALL_HEAP_OPTIONS = ("-XX:MaxNewSize=32m", "-Xlog:gc+ergo=off:stderr")
_TRAINING_OPTIONS = (
    "-XX:MaxNewSize=64m",
    "-XX:MinHeapFreeRatio=10",
    "-XX:PretenureSizeThreshold=1m",
    "-Xlog:gc+ergo=off:stderr",
)
_LARGE_PAGES_MODE = Path("/sys/kernel/mm/transparent_hugepage/enabled")

_OPTION_FILE = r"-XX:(VMOptionsFile|Flags)=|(^|\s)@"
# Options that end in SystemGC only tune a collector.
_COLLECTOR_CHOICE = re.compile(r"-XX:\+(Use\w+(?<!System)GC\b|AggressiveHeap)|" + _OPTION_FILE)
_COMPILER_CHOICE = re.compile(r"Tiered|CompilationMode|-Xint|-Xcomp")
_CACHE_CHOICE = re.compile(r"-Xshare|-XX:\S*(Shared|ArchiveClasses|ClassList|AOT)|" + _OPTION_FILE)


def user_options() -> list[str]:
    """Returns the user's options for the command line. The JVM reads further variables itself."""
    return f"{os.getenv('JAVA_OPTS', '')} {os.getenv('PARASIFT_JAVA_OPTS', '')}".split()


def options(command: str, small: bool) -> list[str]:
    """Returns the options for the compiler and the heap, without any that the user has set."""
    chosen = _all_user_options()
    is_help = not command or command.startswith("-") or command in _HELP_COMMANDS
    is_short = is_help or (small and command in _CLASSIFYING_COMMANDS)
    tuning: list[str] = []
    if not _COMPILER_CHOICE.search(chosen):
        if is_short:
            tuning.append(QUICK_COMPILER)
        elif command in _CLASSIFYING_COMMANDS:
            tuning += _OPTIMIZING_OPTIONS
    if not _COLLECTOR_CHOICE.search(chosen):  # Java refuses to start with two
        tuning.append("-XX:+UseSerialGC")
        if "NewRatio" not in chosen:
            tuning += _heap_options(command, is_short)
    return [option for option in tuning if _name(option) not in chosen]


def _heap_options(command: str, is_short: bool) -> Sequence[str]:
    if command == "train":
        return [*_TRAINING_OPTIONS, *(["-XX:+UseTransparentHugePages"] if _large_pages_need_request() else [])]
    return _SMALL_HEAP_OPTIONS if is_short else []


def allows_class_cache() -> bool:
    """Tests whether the user leaves class data sharing to Parasift. Java refuses to start with conflicting options."""
    return _CACHE_CHOICE.search(_all_user_options()) is None


def has_small_input(arguments: Sequence[str]) -> bool:
    """Tests whether a command line names input, and its estimated size is small. A pipe counts as large."""
    total = 0
    for previous, argument in itertools.pairwise(arguments):
        if argument.startswith("@"):  # a file of further arguments
            return False
        if previous not in _OPTIONS_WITHOUT_INPUT:
            for size in _sizes("/dev/stdin" if argument == "-" else argument):
                total += size
                if total >= SMALL_INPUT:
                    return False
    return total > 0


def _sizes(path: str) -> Iterator[int]:
    """Yields the estimated size of a file, or of each file in a folder."""
    if not os.path.isdir(path):
        yield _size(path)
        return
    for folder, _, names in os.walk(path):
        yield from (_size(os.path.join(folder, name)) for name in names)


def _size(path: str) -> int:
    try:
        file = os.stat(path)
    except (OSError, ValueError):  # the argument is not a file
        return SMALL_INPUT if path == "/dev/stdin" else 0
    if not stat.S_ISREG(file.st_mode):
        return SMALL_INPUT
    return _BYTES_PER_FILE + file.st_size * (_COMPRESSION_RATIO if path.lower().endswith(_COMPRESSED) else 1)


def _all_user_options() -> str:
    implicit = (os.getenv(name, "") for name in ("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"))
    return " ".join([*user_options(), *implicit])


def _name(option: str) -> str:
    return option.removeprefix("-XX:").lstrip("+-").partition("=")[0]


def _large_pages_need_request() -> bool:
    """Tests whether Linux provides large pages only on request. They speed up random access to the weights."""
    try:
        return "[madvise]" in _LARGE_PAGES_MODE.read_text(encoding="ascii")
    except OSError:
        return False
