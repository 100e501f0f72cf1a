package org.parasift.cli.command.cleaning;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.parasift.io.internal.output.ProtectedFiles;

/**
 * Finds the words that start this program again from the same folder: {@code ./parasift} in a checkout, {@code parasift}
 * if it is on the search path, {@code python -m parasift}, or {@code java -jar parasift.jar}.
 *
 * @param properties the system properties, which the launch scripts set
 * @param searchPath the value of {@code PATH}
 * @param folder the absolute path of the working directory
 */
record Launcher(Properties properties, String searchPath, Path folder) {
    private static final String NAME = "parasift";

    static Launcher current() {
        String searchPath = Objects.requireNonNullElse(System.getenv("PATH"), "");
        return new Launcher(System.getProperties(), searchPath, Path.of("").toAbsolutePath());
    }

    List<String> words() {
        if (properties.getProperty("os.name", "").startsWith("Windows")) {
            return List.of(NAME); // its shells do not accept a quoted path as a command
        }
        return script().map(this::wordsForScript)
                .or(() -> path("parasift.python").map(this::wordsForModule))
                .or(() -> jar().map(this::wordsForJar))
                .orElse(List.of(NAME));
    }

    /** Returns the launch script of the Python package, the checkout or the distribution. */
    private Optional<Path> script() {
        return path("parasift.script").or(this::shellScript);
    }

    private Optional<Path> path(String property) {
        return Optional.ofNullable(properties.getProperty(property)).map(folder::resolve);
    }

    private Optional<Path> shellScript() {
        String root = properties.getProperty("parasift.root", ".");
        if (!root.equals(".")) {
            return Optional.of(folder.resolve(root).resolve(NAME)).filter(Files::isRegularFile);
        }
        return path("parasift.seeds")
                .map(seeds -> seeds.resolveSibling("bin").resolve(NAME))
                .filter(Files::isRegularFile);
    }

    private Optional<Path> jar() {
        return Optional.of(properties.getProperty("java.class.path", ""))
                .filter(path -> path.endsWith(".jar") && !path.contains(File.pathSeparator))
                .map(folder::resolve);
    }

    private List<String> wordsForScript(Path script) {
        boolean isOnPath =
                onPath(NAME).filter(found -> ProtectedFiles.same(found, script)).isPresent();
        return List.of(isOnPath ? NAME : shown(script));
    }

    /** Links are not followed, because a virtual environment's interpreter is a link to one that lacks the package. */
    private List<String> wordsForModule(Path python) {
        String name = String.valueOf(python.getFileName());
        boolean isOnPath = onPath(name).filter(python::equals).isPresent();
        return List.of(isOnPath ? name : shown(python), "-m", NAME);
    }

    private List<String> wordsForJar(Path jar) {
        Path java = Path.of(properties.getProperty("java.home", ""), "bin", "java");
        boolean isOnPath =
                onPath("java").filter(found -> ProtectedFiles.same(found, java)).isPresent();
        return List.of(isOnPath ? "java" : shown(java), "-jar", shown(jar));
    }

    private Optional<Path> onPath(String program) {
        return Stream.of(searchPath.split(File.pathSeparator))
                .map(entry -> folder.resolve(entry).resolve(program))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    private String shown(Path file) {
        Path normal = file.normalize();
        return normal.startsWith(folder) ? "./" + folder.relativize(normal) : normal.toString();
    }
}
