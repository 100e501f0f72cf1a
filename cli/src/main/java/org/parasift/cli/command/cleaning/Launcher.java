package org.parasift.cli.command.cleaning;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.parasift.cli.command.options.OverwriteGuard;

/**
 * Finds the words that start this program again from the same folder: {@code ./parasift} in a checkout, {@code parasift}
 * if it is on the search path, or {@code java -jar parasift.jar}.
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
                .or(() -> jar().map(this::wordsForJar))
                .orElse(List.of(NAME));
    }

    /** Returns the launch script of the checkout or the distribution. */
    private Optional<Path> script() {
        String root = properties.getProperty("parasift.root", ".");
        if (!root.equals(".")) {
            return Optional.of(folder.resolve(root).resolve(NAME)).filter(Files::isRegularFile);
        }
        return Optional.ofNullable(properties.getProperty("parasift.seeds"))
                .map(seeds -> folder.resolve(seeds).resolveSibling("bin").resolve(NAME))
                .filter(Files::isRegularFile);
    }

    private Optional<Path> jar() {
        return Optional.of(properties.getProperty("java.class.path", ""))
                .filter(path -> path.endsWith(".jar") && !path.contains(File.pathSeparator))
                .map(folder::resolve);
    }

    private List<String> wordsForScript(Path script) {
        boolean isOnPath =
                onPath(NAME).filter(found -> OverwriteGuard.same(found, script)).isPresent();
        return List.of(isOnPath ? NAME : shown(script));
    }

    private List<String> wordsForJar(Path jar) {
        boolean isPythonPackage = Files.exists(jar.resolveSibling("__main__.py"));
        if (isPythonPackage && onPath(NAME).isPresent()) {
            return List.of(NAME);
        }
        Path java = Path.of(properties.getProperty("java.home", ""), "bin", "java");
        boolean isOnPath =
                onPath("java").filter(found -> OverwriteGuard.same(found, java)).isPresent();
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
