package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the report names the program in each kind of installation. */
class LauncherWordsTest {
    @TempDir
    Path root;

    @Test
    void aCheckoutIsStartedByItsScript() throws IOException {
        Path script = program("checkout/parasift");
        Map<String, String> checkout =
                Map.of("parasift.root", root.resolve("checkout").toString());
        program("path/parasift"); // another installation

        assertThat(words(checkout, "checkout")).containsExactly("./parasift");
        assertThat(words(checkout, "data")).containsExactly(script.toString());
    }

    @Test
    void aDistributionIsStartedByNameOnceItIsOnThePath() throws IOException {
        Path script = program("dist/bin/parasift");
        Map<String, String> distribution = Map.of(
                "parasift.root",
                ".",
                "parasift.seeds",
                root.resolve("dist/seeds").toString());
        assertThat(words(distribution, "")).containsExactly("./dist/bin/parasift");

        Files.createSymbolicLink(Files.createDirectory(root.resolve("path")).resolve("parasift"), script);
        assertThat(words(distribution, "")).containsExactly("parasift");
    }

    @Test
    void aJarIsStartedByJava() throws IOException {
        program("jdk/bin/java");
        program("path/parasift");
        Map<String, String> jar = Map.of(
                "java.class.path",
                "lib/parasift.jar",
                "java.home",
                root.resolve("jdk").toString());
        assertThat(words(jar, "")).containsExactly("./jdk/bin/java", "-jar", "./lib/parasift.jar");
    }

    @Test
    void thePythonPackageIsStartedByItsScript() throws IOException {
        program("venv/bin/parasift");
        program("path/parasift"); // another installation

        assertThat(words(Map.of("parasift.script", "venv/bin/parasift"), "")).containsExactly("./venv/bin/parasift");
        assertThat(words(Map.of("parasift.script", "path/parasift"), "")).containsExactly("parasift");
    }

    @Test
    void thePythonModuleIsStartedByItsOwnInterpreter() throws IOException {
        Path system = program("path/python");
        Files.createSymbolicLink(Files.createDirectory(root.resolve("venv")).resolve("python"), system);

        assertThat(words(Map.of("parasift.python", "venv/python"), ""))
                .containsExactly("./venv/python", "-m", "parasift");
        assertThat(words(Map.of("parasift.python", "path/python"), "")).containsExactly("python", "-m", "parasift");
    }

    private Path program(String name) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        assertThat(Files.createFile(file).toFile().setExecutable(true)).isTrue();
        return file;
    }

    private List<String> words(Map<String, String> values, String folder) {
        Properties properties = new Properties();
        properties.putAll(values);
        return new Launcher(properties, root.resolve("path").toString(), root.resolve(folder)).words();
    }
}
