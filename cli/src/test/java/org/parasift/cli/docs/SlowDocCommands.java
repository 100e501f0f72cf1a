package org.parasift.cli.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.cli.Run;

/**
 * Runs the documented commands that build, benchmark or need Spark, shortened and on synthetic data in a copy of the project.
 * Only {@code .ci/release docs} selects this class.
 */
class SlowDocCommands {
    /** Commands that the scripts in {@code .ci} run themselves, and the text that shows it. */
    private static final Map<String, String> IN_CI = Map.of(
            "\\./mvnw (clean )?verify( -P(lint|doclint|slow|spark|,)+)?", "slow_tests verify",
            "spark-submit .*--class org\\.parasift\\.spark\\.ClassifyCorpus .*",
                    "--class org.parasift.spark.ClassifyCorpus");

    /** Patterns and their replacements, all applied in this order. */
    private static final List<Map.Entry<String, String>> SHORTER = List.of(
            Map.entry("^\\./mvnw (?!.*(pitest|-Pfuzz)).*", "$0 -DskipTests"),
            Map.entry(
                    "pitest:.*",
                    "$0 -DtargetClasses=org.parasift.text.WhiteSpace -DtargetTests='org.parasift.text.*' -DfailWhenNoMutations=false && test -s core/target/pit-reports/mutations.csv"),
            Map.entry("fuzz\\.seconds=\\d+", "fuzz.seconds=5"),
            Map.entry("for run in [\\d ]+", "for run in 1"),
            Map.entry("your-program\\.jar", "cli/target/parasift.jar --version"),
            Map.entry("Soak\\.java \\d+", "Soak.java 1"),
            Map.entry("Templates\\.java scale \\d+", "Templates.java scale 1000"),
            Map.entry("(--(mb|train-mb|runs|trainings|forks)) \\d+", "$1 1"),
            Map.entry(" --fasttext '[^']*'", ""),
            Map.entry(",fasttext[\\w-]*", ""), // need not be installed
            Map.entry(
                    "bench endtoend(?!.*--data)",
                    "$0 --data DIR/agnews-train.csv --mb 1 --systems parasift,tribuo-words"),
            Map.entry("bench spark.*", "$0 --mb 1"),
            Map.entry("parasift bench (?!endtoend|spark).*", "$0 --quick"));

    private static final @Nullable String ENCODER = System.getenv("PARASIFT_TEST_ENCODER");

    @TempDir
    static Path folder;

    private static Path copy() {
        return folder.resolve("parasift");
    }

    @BeforeAll
    static void copyTheProject() throws Exception {
        assertThat(new ProcessBuilder("cp", "-pR", Run.PROJECT.toRealPath().toString(), copy().toString())
                        .start()
                        .waitFor())
                .isZero();
        DocFiles.fill(copy());
        if (ENCODER != null) {
            Files.createSymbolicLink(copy().resolve("all-MiniLM-L6-v2"), Path.of(ENCODER));
        }
        DocFiles.data(Files.createDirectory(copy().resolve("DIR")));
    }

    static Stream<String> commands() throws IOException {
        return DocCommand.all()
                .filter(DocCommand::isSlow)
                .map(command -> command.text().replaceFirst(" +#.*", ""))
                .distinct();
    }

    static Stream<String> aCommandSucceeds() throws IOException {
        return commands()
                .filter(command -> IN_CI.keySet().stream().noneMatch(command::matches))
                .map(SlowDocCommands::shorter)
                .distinct();
    }

    @ParameterizedTest
    @MethodSource
    void aCommandSucceeds(String command) throws Exception {
        assumeTrue(ENCODER != null || !command.contains("-encoder"), "needs PARASIFT_TEST_ENCODER");
        run(command);
    }

    @Test
    void whatIsLeftToCiIsInThePagesAndInCi() throws IOException {
        List<String> commands = commands().toList();
        assertThat(IN_CI.keySet()).allMatch(pattern -> commands.stream().anyMatch(command -> command.matches(pattern)));
        assertThat(Files.readString(Run.PROJECT.resolve(".ci/run"))
                        + Files.readString(Run.PROJECT.resolve(".ci/release")))
                .contains(IN_CI.values());
    }

    private static String shorter(String command) {
        String text = command;
        for (Map.Entry<String, String> rule : SHORTER) {
            text = text.replaceAll(rule.getKey(), rule.getValue());
        }
        return text;
    }

    private static void run(String command) throws Exception {
        Path log = folder.resolve("log");
        ProcessBuilder shell =
                DocCommand.shell(command, copy()).redirectErrorStream(true).redirectOutput(log.toFile());
        shell.environment().keySet().removeIf(name -> name.matches("MAVEN_(PROJECT)?BASEDIR"));
        if (command.contains(" install")) { // not into the user's repository
            shell.environment()
                    .put(
                            "MAVEN_ARGS",
                            "-Dmaven.repo.local=" + folder.resolve("repository") + " -Dmaven.repo.local.tail="
                                    + System.getProperty("localRepository")
                                    + " -Dmaven.repo.local.tail.ignoreAvailability=true");
        }
        Process process = shell.start();
        process.getOutputStream().close();
        if (!process.waitFor(20, TimeUnit.MINUTES)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        String said = Files.readString(log, StandardCharsets.ISO_8859_1);
        assertThat(process.waitFor())
                .as("%s%n%s", command, said.substring(Math.max(0, said.length() - 3000)))
                .isZero();
    }
}
