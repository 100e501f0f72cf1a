"""Adds the program's jar to the package."""

import os
import shutil
import subprocess
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class JarHook(BuildHookInterface):  # type: ignore[type-arg]
    """Builds the jar with Maven, unless PARASIFT_JAR names one or a source distribution has it."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        packaged = Path(self.root, "src/parasift/parasift.jar")
        if not Path(self.root, "PKG-INFO").is_file():
            jar = os.environ.get("PARASIFT_JAR") or build_jar(Path(self.root).parent)
            shutil.copyfile(jar, packaged)


def build_jar(project: Path) -> Path:
    maven = project / ("mvnw.cmd" if os.name == "nt" else "mvnw")
    if not maven.is_file():
        raise RuntimeError(f"{maven} is missing; install from a complete checkout of Parasift")
    home = os.environ.get("JAVA_HOME")
    if not shutil.which("javac", path=os.path.join(home, "bin") if home else None):
        raise RuntimeError("building Parasift requires JDK 17 or newer; install it or set JAVA_HOME")
    goals = ["-B", "-ntp", "-q", "-pl", "cli", "-am", "package", "-Dmaven.test.skip=true"]
    subprocess.run([maven, *goals], cwd=project, stdin=subprocess.DEVNULL, check=True)
    return project / "cli/target/parasift.jar"
