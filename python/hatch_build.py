"""Adds the program's jar and its licence texts to the package."""

import os
import re
import shutil
import subprocess
import zipfile
from pathlib import Path
from typing import Any

from hatchling.metadata.plugin.interface import MetadataHookInterface

LICENCE_ENTRY = re.compile(r"META-INF/(LICENSE|NOTICE|licences/.*[^/])")


class JarHook(MetadataHookInterface):
    """Builds the jar with Maven, unless PARASIFT_JAR names one or a source distribution has it.

    It is a metadata hook because the licence files are listed before any build hook runs.
    """

    def update(self, metadata: dict[str, Any]) -> None:
        root = Path(self.root)
        packaged = root / "src/parasift/parasift.jar"
        if not (root / "PKG-INFO").is_file():
            shutil.copyfile(os.environ.get("PARASIFT_JAR") or build_jar(root.parent), packaged)
        files = extract_licences(packaged, root / "licences")
        metadata["license-files"] = [file.relative_to(root).as_posix() for file in files]


def build_jar(project: Path) -> Path:
    maven = project / ("mvnw.cmd" if os.name == "nt" else "mvnw")
    if not maven.is_file():
        raise RuntimeError(f"{maven} is missing; install from a complete checkout of Parasift")
    home = os.environ.get("JAVA_HOME")
    if not shutil.which("javac", path=os.path.join(home, "bin") if home else None):
        raise RuntimeError("building Parasift requires JDK 25 or newer; install it or set JAVA_HOME")
    goals = ["-B", "-ntp", "-q", "-pl", "cli", "-am", "package", "-Dmaven.test.skip=true"]
    subprocess.run([maven, *goals], cwd=project, stdin=subprocess.DEVNULL, check=True)
    return project / "cli/target/parasift.jar"


def extract_licences(jar: Path, folder: Path) -> list[Path]:
    """Copies the licence texts of Parasift and of the jar's libraries and data into an emptied folder."""
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(exist_ok=True)
    files = []
    with zipfile.ZipFile(jar) as archive:
        for entry in filter(LICENCE_ENTRY.fullmatch, archive.namelist()):
            file = folder / entry.removeprefix("META-INF/").removeprefix("licences/").replace("/", "-")
            file.write_bytes(archive.read(entry))
            files.append(file)
    return files
