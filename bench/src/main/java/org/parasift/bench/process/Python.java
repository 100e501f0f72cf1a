package org.parasift.bench.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.parasift.bench.report.BenchException;

/** A Python interpreter. {@code executable} is the real one, because a version manager's shim would add to every time. */
record Python(String executable) {
    /** Finds the project's virtual environment, or else {@code python3} on the PATH. */
    static Python find(Path project) throws IOException {
        Path own = project.resolve("python/.venv/bin/python");
        String program = Files.isExecutable(own) ? own.toString() : "python3";
        return new Python(Programs.output(program, "-c", "import sys; print(sys.executable)"));
    }

    /** Tests whether {@link #find} has an interpreter to try. */
    static boolean isInstalled(Path project) {
        return Files.isDirectory(project.resolve("python/.venv")) || Programs.isInstalled("python3");
    }

    /**
     * Returns the command that runs a script with the packages in {@code site}. Its first run stores their bytecode, as pip
     * would, and Parasift's class archive in the folder {@code caches}.
     */
    List<String> command(Path site, Path caches, Path script, String... arguments) {
        List<String> start = List.of(
                "env",
                "PYTHONPATH=" + site,
                "PYTHONPYCACHEPREFIX=" + caches.resolve("bytecode"),
                "PYTHONDONTWRITEBYTECODE=",
                "XDG_CACHE_HOME=" + caches,
                executable,
                script.toString());
        return Stream.concat(start.stream(), Stream.of(arguments)).toList();
    }

    /** Returns a name such as {@code Python 3.15.1}. */
    String label() throws IOException {
        return Programs.output(executable, "--version");
    }

    /** Returns a name such as {@code trafilatura 2.4.0}. */
    String trafilaturaLabel() {
        try {
            return "trafilatura "
                    + Programs.output(executable, "-Bc", "import trafilatura; print(trafilatura.__version__)");
        } catch (IOException e) {
            throw new BenchException(
                    "--pages requires trafilatura; install it with '" + executable + " -m pip install trafilatura'", e);
        }
    }
}
