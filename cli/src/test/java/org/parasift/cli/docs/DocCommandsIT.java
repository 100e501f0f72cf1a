package org.parasift.cli.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.XGBoostAssumption;

/**
 * Runs the commands in the README and {@code docs/}, each page in its own folder of sample files. A command must succeed or print
 * the output shown below it, where {@code …} matches any text. {@link SlowDocCommands} runs those that take minutes.
 */
class DocCommandsIT {
    @TempDir
    static Path folder;

    /** Pages with a skipped command, whose output later commands may need. */
    private static final Set<Path> WITHOUT_XGBOOST = new HashSet<>();

    static Stream<DocCommand> readmeCommandWorks() throws IOException {
        return DocCommand.all()
                .filter(command -> !command.isSlow() && command.page().endsWith("README.md"));
    }

    static Stream<DocCommand> guideCommandWorks() throws IOException {
        return DocCommand.all()
                .filter(command -> !command.isSlow() && !command.page().endsWith("README.md"));
    }

    static Stream<DocCommand> figuresAreThoseOfTheBuiltInModel() throws IOException {
        return DocCommand.all().filter(command -> !command.isSlow() && command.showsBuiltInFigures());
    }

    @BeforeAll
    static void needsAShell() {
        assumeTrue(Files.isExecutable(Path.of("/bin/bash")), "needs bash");
    }

    /** JUnit warns about links that point out of its temporary folder. */
    @AfterAll
    static void deleteLauncherLinks() throws IOException {
        for (Path page : DocsTest.pages().toList()) {
            Files.deleteIfExists(folder.resolve(page.getFileName()).resolve("parasift"));
        }
    }

    @ParameterizedTest
    @MethodSource
    @Tag("slow")
    void readmeCommandWorks(DocCommand command) throws Exception {
        run(command, command.showsBuiltInFigures() ? DocCommandsIT::withAnyFigures : Pattern::quote);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource
    void guideCommandWorks(DocCommand command) throws Exception {
        run(command, command.showsBuiltInFigures() ? DocCommandsIT::withAnyFigures : Pattern::quote);
    }

    @Tag("slow")
    @Tag("model")
    @ParameterizedTest
    @MethodSource
    void figuresAreThoseOfTheBuiltInModel(DocCommand command) throws Exception {
        run(command, Pattern::quote);
    }

    private static String withAnyFigures(String shown) {
        return Stream.of(DocCommand.FIGURE.split(shown, -1))
                .map(Pattern::quote)
                .collect(Collectors.joining(DocCommand.FIGURE.pattern()));
    }

    private static void run(DocCommand command, UnaryOperator<String> toRegex) throws Exception {
        Path here = folder.resolve(command.page().getFileName());
        if (!Files.exists(here)) {
            Files.createSymbolicLink(
                    Files.createDirectory(here).resolve("parasift"),
                    Run.PROJECT.resolve("parasift").toRealPath());
            DocFiles.fill(here);
        }
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        ProcessBuilder builder = DocCommand.shell(command.text(), here)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        Map<String, String> environment = builder.environment();
        environment.put("HOME", here.toString());
        environment.put(
                "PARASIFT_JAVA_OPTS", "-Dparasift.root=. -Dparasift.seeds=seeds"); // as if this were the project
        environment.put("JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Dos.arch=" + System.getProperty("os.arch"));
        Process process = builder.start();
        if (command.text().matches("(\\./)?parasift label .*")) {
            endWhenItWaits(process, err);
            return;
        }
        int code = process.waitFor();
        if (code != 0
                && (WITHOUT_XGBOOST.contains(command.page())
                        || Files.readString(err).contains("cannot load XGBoost"))) {
            WITHOUT_XGBOOST.add(command.page());
            XGBoostAssumption.assumeXGBoost();
        }
        if (command.shown().isEmpty()) {
            assertThat(code).as("%s%n%s", command, Files.readString(err)).isZero();
        } else {
            String[] parts = String.join("\n", command.shown()).strip().split("…", -1);
            assertThat(Files.readString(out).strip())
                    .as("%s%n%s", command, Files.readString(err))
                    .matches(Stream.of(parts).map(toRegex).collect(Collectors.joining("(?s:.*)")));
        }
    }

    /** {@code label} waits for a person, for whom LabelCommandsTest answers. */
    private static void endWhenItWaits(Process process, Path err) throws Exception {
        String waits = "Ctrl-C";
        for (int i = 0; i < 1200 && process.isAlive() && !Files.readString(err).contains(waits); i++) {
            Thread.sleep(100);
        }
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
        process.waitFor();
        assertThat(err).content().contains(waits);
    }

    @Test
    void buildsNameModulesAndProfilesThatExist() throws IOException {
        String pom = Files.readString(Run.PROJECT.resolve("pom.xml"));
        List<String> builds = DocCommand.all()
                .map(DocCommand::text)
                .filter(text -> text.contains("mvnw"))
                .toList();
        assertThat(builds).hasSizeGreaterThan(5).allSatisfy(build -> {
            Matcher profiles = Pattern.compile(" -P([\\w,]+)").matcher(build);
            while (profiles.find()) {
                assertThat(profiles.group(1).split(",")).allMatch(profile -> pom.contains("<id>" + profile + "</id>"));
            }
            Matcher modules = Pattern.compile(" -pl ([\\w,]+)").matcher(build);
            while (modules.find()) {
                assertThat(modules.group(1).split(",")).allMatch(module -> pom.contains("<module>" + module + "<"));
            }
        });
    }

    /** They are started with minutes to run, so here they are only compiled, as {@code java bench/Growth.java} does it. */
    @Test
    @Tag("slow")
    @Tag("ci")
    void programsOfTheBenchFolderCompile() throws IOException {
        try (Stream<Path> files = Files.list(Run.PROJECT.resolve("bench"))) {
            List<String> programs = files.map(Path::toString)
                    .filter(file -> file.endsWith(".java"))
                    .toList();
            assertThat(programs).isNotEmpty();
            List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", folder.toString(), "-cp"));
            arguments.add(Run.PROJECT.resolve("cli/target/parasift.jar").toString());
            arguments.addAll(programs);
            ByteArrayOutputStream messages = new ByteArrayOutputStream();
            int code = ToolProvider.getSystemJavaCompiler()
                    .run(null, messages, messages, arguments.toArray(String[]::new));
            assertThat(code).as(messages.toString(StandardCharsets.UTF_8)).isZero();
        }
    }
}
