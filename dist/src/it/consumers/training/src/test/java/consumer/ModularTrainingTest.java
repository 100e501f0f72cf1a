package consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs a modular program. The third-party libraries stay on the class path, where Maven puts them too. */
class ModularTrainingTest {
    private static final Path PROGRAM = Path.of("src/test/program/consumer/Main.java");

    @TempDir
    Path folder;

    /** The name {@code parasift.train} has come from the jar's name since the first release. */
    @Test
    void trainIsOnTheModulePath() throws Exception {
        String requires = "requires org.parasift.classify; requires org.parasift.io; requires parasift.train;";
        assertEquals(expected("parasift.train"), run("core|features|classify|vectors|io|train", requires));
    }

    @Test
    void trainIsOnTheClassPath() throws Exception {
        assertEquals(
                expected("null"),
                run(
                        "core|features|classify",
                        "requires org.parasift.classify;",
                        "--add-reads",
                        "consumer=ALL-UNNAMED"));
    }

    private static List<String> expected(String trainModule) {
        return List.of(
                "modules consumer " + trainModule,
                "tokens 2",
                "cleaned Negotiators met in Geneva to discuss a ceasefire.",
                "trained [on-topic, spam]",
                "single-label true",
                "multi-label true",
                "evaluated true");
    }

    /** Returns the program's output; {@code modules} is a pattern for the jars on the module path. */
    private List<String> run(String modules, String requires, String... options) throws Exception {
        Map<Boolean, String> paths = Stream.of(
                        System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> entry.endsWith(".jar"))
                .collect(Collectors.partitioningBy(
                        jar -> new File(jar).getName().matches("parasift-(" + modules + ")-.*"),
                        Collectors.joining(File.pathSeparator)));
        List<String> common = new ArrayList<>(List.of(options));
        common.addAll(List.of("-p", paths.get(true) + File.pathSeparator + "classes", "-cp", paths.get(false)));

        Files.writeString(folder.resolve("module-info.java"), "module consumer { " + requires + " }");
        Files.copy(PROGRAM, folder.resolve("Main.java"));
        tool("javac", common, "-proc:none", "-d", "classes", "module-info.java", "Main.java");
        return tool(
                "java",
                common,
                "-XX:TieredStopAtLevel=1",
                "-m",
                "consumer/consumer.Main",
                System.getProperty("parasift.root"));
    }

    private List<String> tool(String name, List<String> common, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", name).toString()));
        command.addAll(common);
        command.addAll(List.of(arguments));
        Path output = folder.resolve("output"); // the time limit cannot interrupt a read from a pipe
        Path errors = folder.resolve("errors");
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            assertEquals(0, process.waitFor(), Files.readString(errors));
        } finally {
            process.destroyForcibly();
        }
        return Files.readAllLines(output);
    }
}
