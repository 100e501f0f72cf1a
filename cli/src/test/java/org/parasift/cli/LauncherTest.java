package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The launcher in a project of its own, whose {@code mvnw} and {@code java} only tell what they were asked. The folder's
 * name has spaces.
 */
class LauncherTest {
    private static final String JAVA = """
            #!/bin/sh
            case "$*" in
                *-XshowSettings*) echo "    java.specification.version = ${FAKE_VERSION:-25}" >&2; exit 0 ;;
                --list-modules) echo "${FAKE_MODULE:-jdk.compiler@25}"; exit 0 ;;
                *JvmOptions*)
                    echo "$* / $PARASIFT_USER_OPTIONS / ${JAVA_TOOL_OPTIONS:-unset}" >"$0.asked"
                    [ ! -f "$0.jsa" ] || echo "-XX:SharedArchiveFile=$0.jsa"
                    printf '%s\\n' '-Xlog:cds*=off' '-Dchosen=two words'
                    exit "${FAKE_CHOICE_CODE:-0}" ;;
            esac
            printf '[%s]' "$@" >"$0.args"
            for arg; do case $arg in -jar) ;; -X* | -D*) ;; *) printf '[%s]' "$arg" ;; esac; done
            echo
            exit "${FAKE_CODE:-0}"
            """;
    private static final String MVNW = """
            #!/bin/sh
            echo "built $*" >>mvnw.log
            echo "[INFO] Building Parasift core 0.1.0                                          [2/6]"
            sleep "${FAKE_SECONDS:-0}"
            echo "maven talks"
            [ -z "${FAKE_BUILD_FAILS:-}" ] || exit 1
            case "$*" in
                *spark*) mkdir -p spark/target; echo x >spark/target/parasift-spark.jar; echo a:b >spark/target/spark.classpath ;;
                *encoder*) mkdir -p encoder/target; echo x >encoder/target/parasift-encoder.jar ;;
                *builder*) mkdir -p builder/target; echo x >builder/target/builder.jar ;;
                *bench*) mkdir -p bench/target; echo x >bench/target/benchmarks.jar
                    mkdir -p cli/target; echo x >cli/target/parasift.jar ;;
                *) mkdir -p cli/target; echo x >cli/target/parasift.jar ;;
            esac
            """;

    @TempDir
    Path folder;

    private Path root;
    private Path launcher;

    @BeforeEach
    void project() throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/bin/sh")), "needs a POSIX shell");
        root = folder.resolve("a project/with spaces");
        launcher = root.resolve("parasift");
        for (String module : List.of("core", "features", "classify", "train", "cli", "bench", "spark")) {
            Files.createDirectories(root.resolve(module + "/src/main/java"));
            Files.createFile(root.resolve(module + "/pom.xml"));
        }
        Files.createFile(root.resolve("pom.xml"));
        Files.copy(Run.PROJECT.resolve("parasift"), launcher);
        launcher.toFile().setExecutable(true);
        Path start = Path.of("dist/src/main/lib/start.sh");
        Files.createDirectories(root.resolve(start).getParent());
        Files.copy(Run.PROJECT.resolve(start), root.resolve(start));
        script(root.resolve("mvnw"), MVNW);
        script(root.resolve("jdk/bin/java"), JAVA);
    }

    @Test
    void buildsOnceThenOnlyRuns() throws Exception {
        Run first = launch(Map.of(), "train", "my data.csv");
        assertThat(first.code()).isZero();
        assertThat(first.out())
                .as("only the program speaks on standard output")
                .isEqualTo("[" + root.toRealPath() + "/cli/target/parasift.jar][train][my data.csv]\n");
        assertThat(first.err()).contains("building").doesNotContain("maven talks");
        assertThat(launch(Map.of(), "train").succeeded().err()).isEmpty();
        assertThat(builds()).containsExactly("built -B -ntp -pl cli -am package -Dmaven.test.skip=true");
    }

    @Test
    @Tag("slow")
    void aBuildSaysHowFarItIs() throws Exception {
        assertThat(launch(Map.of("FAKE_SECONDS", "2"), "train").err())
                .containsPattern("parasift: 2 of 6: Parasift core, [0-9]+ s\n");
    }

    /** Ignoring TERM has the same effect as the race in which dash loses that signal, but on every run. */
    @Test
    void aBuildEndsEvenIfItsProgressDisplayMissesASignal() throws Exception {
        Path ignoring = folder.resolve("ignoring");
        script(ignoring, """
                trap '' TERM
                exec sh "$@"
                """);
        launch(ignoring, folder, Map.of(), launcher.toString(), "train").succeeded();
        assertThat(builds()).hasSize(1);
    }

    @Test
    void aFolderWithAColonIsRefusedWithTheReason() throws Exception {
        launcher = Files.move(root, folder.resolve("9:30")).resolve("parasift");
        Run run = launch(Map.of("JAVA_HOME", launcher.resolveSibling("jdk").toString()), "train");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err())
                .contains("9:30, because the path contains a colon")
                .hasLineCount(1);
    }

    @Test
    void rebuildsWhenASourceOrPomIsNewerOrASourceIsGone() throws Exception {
        Path source = Files.createFile(root.resolve("core/src/main/java/A.java"));
        launch(Map.of(), "train");
        newer(source);
        launch(Map.of(), "train");
        assertThat(builds()).hasSize(2);
        age();
        newer(root.resolve("train/pom.xml"));
        launch(Map.of(), "train");
        assertThat(builds()).hasSize(3);
        age();
        Files.delete(source);
        launch(Map.of(), "train");
        assertThat(builds()).hasSize(4);
        age();
        newer(Files.createDirectories(root.resolve("core/src/test")));
        newer(root.resolve("bench/pom.xml"));
        launch(Map.of(), "train");
        assertThat(builds())
                .as("tests and benchmarks are not part of the program")
                .hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"clean", "bench", "spark"})
    void theChosenOptionsStayWholeAndPrecedeTheUsers(String command) throws Exception {
        Files.createFile(folder.resolve("-Xlog:cds-file=off"));
        launch(Map.of("JAVA_OPTS", "-Xmx1g -Xss2m", "PARASIFT_JAVA_OPTS", "-Xlog:gc"), command);
        assertThat(root.resolve("jdk/bin/java.args"))
                .content()
                .startsWith("[-Xlog:cds*=off][-Dchosen=two words]")
                .containsSubsequence("[-Dparasift.root=", "[-Xmx1g][-Xss2m][-Xlog:gc]");
    }

    @Test
    void theUsersOptionsAreDescribedToTheChoiceButDoNotApplyToIt() throws Exception {
        launch(Map.of("JAVA_OPTS", "-Xmx1g", "JAVA_TOOL_OPTIONS", "-XX:+UseG1GC"), "clean", "in.txt");
        assertThat(root.resolve("jdk/bin/java.asked"))
                .content()
                .containsPattern("JvmOptions clean in.txt / -Xmx1g +-XX:\\+UseG1GC +/ unset")
                .containsOnlyOnce("-Xmx1g");
    }

    @Test
    void theProgramStartsEvenIfTheChoiceFails() throws Exception {
        launch(Map.of("FAKE_CHOICE_CODE", "1"), "clean").succeeded();
        assertThat(root.resolve("jdk/bin/java.args"))
                .content()
                .doesNotContain("chosen")
                .endsWith("[clean]");
    }

    @Test
    void theChoiceIsRememberedForSmallFilesWhileNothingElseChanges() throws Exception {
        Path release = Files.writeString(root.resolve("jdk/release"), "JAVA_VERSION=25\n");
        Files.writeString(folder.resolve("a.txt"), "small");
        Files.writeString(folder.resolve("b.txt"), "small too");
        Files.write(folder.resolve("large.txt"), new byte[300_000]);
        assertThat(asks("clean", "a.txt")).isTrue();
        Path cache = Files.writeString(root.resolve("jdk/bin/java.jsa"), "classes");
        assertThat(asks("clean", "a.txt")).as("there was no class cache yet").isTrue();
        assertThat(asks("clean", "b.txt")).isFalse();
        assertThat(root.resolve("jdk/bin/java.args"))
                .content()
                .contains("java.jsa][-Xlog:cds*=off][-Dchosen=two words]");

        assertThat(asks("train", "a.txt")).isTrue();
        assertThat(asks("clean", "-m", "a.txt")).isTrue();
        for (String input : List.of("large.txt", ".", "@a.txt")) {
            asks("clean", input);
            assertThat(asks("clean", input)).as(input).isTrue();
        }

        for (Path changed : List.of(release, cache, root.resolve("cli/target/parasift.jar"))) {
            asks("clean", "a.txt");
            Files.writeString(changed, "changed");
            assertThat(asks("clean", "a.txt")).as(changed.toString()).isTrue();
        }
        launch(Map.of("JAVA_OPTS", "-XX:+UseG1GC"), "clean", "a.txt");
        assertThat(root.resolve("jdk/bin/java.asked")).content().contains("G1");
    }

    /** Launches, and returns whether Java was asked for its options. */
    private boolean asks(String... args) throws Exception {
        Path asked = root.resolve("jdk/bin/java.asked");
        Files.deleteIfExists(asked);
        launch(Map.of(), args).succeeded();
        return Files.exists(asked);
    }

    @Test
    void passesTheExitCode() throws Exception {
        for (int code = 0; code <= 3; code++) {
            assertThat(launch(Map.of("FAKE_CODE", Integer.toString(code)), "classify")
                            .code())
                    .isEqualTo(code);
        }
    }

    @Test
    void worksThroughSymbolicLinksFromAnyFolder() throws Exception {
        Path bin = Files.createDirectories(folder.resolve("bin dir"));
        Path link = Files.createSymbolicLink(bin.resolve("one"), launcher);
        Path second = Files.createSymbolicLink(bin.resolve("two"), Path.of("one"));
        assertThat(link).exists();
        assertThat(launch(second, bin, Map.of(), "x").out()).endsWith("parasift.jar][x]\n");
    }

    @Test
    void passesBenchToTheBenchmarks() throws Exception {
        Run run = launch(Map.of(), "bench", "tokenizer");
        assertThat(run.out()).isEqualTo("[" + root.toRealPath() + "/bench/target/benchmarks.jar][tokenizer]\n");
        assertThat(builds()).containsExactly("built -B -ntp -pl bench -am package -Dmaven.test.skip=true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"train --shipped data", "compare a.psm b.psm --development=data", "bench quality"})
    void passesCommandsThatNeedTheDataFolderToTheBuilder(String command) throws Exception {
        assertThat(launch(Map.of(), command.split(" ", -1)).out())
                .contains("/builder/target/builder.jar:")
                .endsWith("[org.parasift.builder.Main][" + command.replace(" ", "][") + "]\n");
        assertThat(builds()).containsExactly("built -B -ntp -pl builder -am package -Dmaven.test.skip=true");
    }

    @Test
    void aBuildLeavesTheJarOfARunningCommandIntact() throws Exception {
        launch(Map.of(), "train").succeeded();
        Path jar = Files.writeString(root.resolve("cli/target/parasift.jar"), "in use");
        try (InputStream running = Files.newInputStream(jar)) {
            launch(Map.of(), "bench", "tokenizer").succeeded();
            assertThat(running).hasContent("in use");
        }
        assertThat(jar).hasContent("x");
    }

    @Test
    void startsTheSparkModuleWithTheSparkThatIsThere() throws Exception {
        Path jar = root.toRealPath().resolve("spark/target/parasift-spark.jar");
        assertThat(launch(Map.of(), "spark", "in", "out").out())
                .isEqualTo("[-cp][" + jar + ":a:b][org.parasift.spark.ClassifyCorpus][in][out]\n");
        assertThat(builds()).containsExactly("built -B -ntp -Pspark -pl spark -am package -Dmaven.test.skip=true");
        assertThat(root.resolve("jdk/bin/java.asked"))
                .content()
                .contains("-Dparasift.spark=" + root.toRealPath() + "/spark");
        Path home = folder.resolve("my spark");
        Files.createDirectories(home.resolve("jars"));
        assertThat(launch(Map.of("SPARK_HOME", home.toString()), "spark", "in", "out")
                        .out())
                .contains(":" + home + "/jars/*]");
        assertThat(launch(Map.of("SPARK_HOME", "/none"), "spark").err()).contains("has no jars folder");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "train --encoder tiny",
                "predict -m with.psm",
                "predict --model=with.psm",
                "compare plain.psm with.psm"
            })
    void buildsTheEncoderModuleAtItsFirstUse(String command) throws Exception {
        Files.writeString(folder.resolve("plain.psm"), "\0\nvectors table=multilingual-2\n");
        Files.writeString(folder.resolve("with.psm"), "\0\nvectors table=encoder-0123\n");
        launch(Map.of(), "predict", "-m", "plain.psm");
        launch(Map.of("PARASIFT_ENCODER_JAR", "own.jar"), command.split(" ", -1));
        assertThat(builds()).hasSize(1);

        launch(Map.of(), command.split(" ", -1));
        launch(Map.of(), command.split(" ", -1));
        assertThat(builds())
                .hasSize(2)
                .endsWith("built -B -ntp -Pencoder -pl encoder -am package -Dmaven.test.skip=true");
    }

    @Test
    void saysWhichJdkItNeeds() throws Exception {
        assertThat(launch(Map.of("FAKE_VERSION", "21"), "train").err()).contains("is Java 21; JDK 25 or newer");
        assertThat(launch(Map.of("FAKE_VERSION", "1.8"), "train").err()).contains("is Java 8; JDK 25 or newer");
        assertThat(launch(Map.of("FAKE_MODULE", "java.base@25"), "train").err()).contains("not a JRE");
        assertThat(launch(Map.of("JAVA_HOME", "/none"), "train").err()).contains("JAVA_HOME is /none");
        assertThat(launch(
                                Map.of("JAVA_HOME", "", "PATH", Files.createDirectories(folder.resolve("empty")) + ""),
                                "train")
                        .code())
                .isNotZero();
        assertThat(launch(Map.of("FAKE_VERSION", "26"), "train").code()).isZero();
    }

    @Test
    void anOldJavaIsReportedAlsoIfTheProgramIsBuilt() throws Exception {
        assertThat(launch(Map.of(), "train").code()).isZero();
        var old = launch(Map.of("FAKE_VERSION", "17", "FAKE_CHOICE_CODE", "1"), "train");
        assertThat(old.code()).isEqualTo(1);
        assertThat(old.err()).contains("is Java 17; JDK 25 or newer is required");
    }

    @Test
    void aFailedBuildIsAnError() throws Exception {
        Run run = launch(Map.of("FAKE_BUILD_FAILS", "yes"), "train");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err())
                .endsWith("maven talks\nparasift: the build failed\n")
                .doesNotContain("[INFO]");
        assertThat(root.resolve(".building")).doesNotExist();
        assertThat(launch(Map.of(), "train").code()).isZero();
    }

    @Test
    void aBuildThatDiedDoesNotBlockTheNext() throws Exception {
        Files.writeString(Files.createDirectory(root.resolve(".building")).resolve("pid"), "999999999\n");
        assertThat(launch(Map.of(), "train").code()).isZero();
    }

    @Test
    void aBuildThatDiedWithTheLaunchersOwnPidDoesNotBlockIt() throws Exception {
        Files.createDirectory(root.resolve(".building"));
        Path reusing = folder.resolve("reusing");
        script(reusing, """
                echo $$ >"${1%/*}/.building/pid"
                exec sh "$@"
                """);
        launch(reusing, folder, Map.of(), launcher.toString(), "train").succeeded();
        assertThat(builds()).hasSize(1);
    }

    @Test
    void anOldLockWithThePidOfAnotherProcessIsReported() throws Exception {
        Path lock = Files.createDirectory(root.resolve(".building"));
        long pid = ProcessHandle.current().pid();
        Files.writeString(lock.resolve("pid"), pid + "\n");
        Files.setLastModifiedTime(lock, FileTime.fromMillis(0));
        Run run = launch(Map.of(), "train");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("process " + pid, "delete " + lock.toRealPath());
    }

    @Test
    @Tag("slow")
    void aBuildThatDiedBeforeItSignedItsLockDoesNotBlockTheNext() throws Exception {
        Files.createFile(Files.createDirectory(root.resolve(".building")).resolve("pid"));
        Run run = launch(Map.of(), "train");
        assertThat(run.code()).isZero();
        assertThat(run.err()).contains("waiting for another build", "building (the first time");
        assertThat(root.resolve(".building")).doesNotExist();
    }

    // ---- helpers

    private Run launch(Map<String, String> environment, String... args) throws Exception {
        return launch(launcher, folder, environment, args);
    }

    private Run launch(Path command, Path from, Map<String, String> environment, String... args) throws Exception {
        List<String> words = new ArrayList<>(List.of("/bin/sh", command.toString()));
        words.addAll(List.of(args));
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(from.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().put("JAVA_HOME", root.resolve("jdk").toString());
        builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        builder.environment().remove("PARASIFT_ENCODER_JAR");
        builder.environment().putAll(environment);
        int code = builder.start().waitFor();
        return new Run(
                code, Files.readString(out, StandardCharsets.UTF_8), Files.readString(err, StandardCharsets.UTF_8));
    }

    private List<String> builds() throws IOException {
        return Files.readAllLines(root.resolve("mvnw.log"));
    }

    /** Everything there is, the jar excepted, becomes old. */
    private void age() throws IOException {
        try (var files = Files.walk(root)) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(3600)));
            }
        }
        Files.setLastModifiedTime(
                root.resolve("cli/target/parasift.jar"),
                FileTime.from(Instant.now().minusSeconds(1800)));
    }

    private static void newer(Path file) throws IOException {
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().plusSeconds(5)));
    }

    private static void script(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        file.toFile().setExecutable(true);
    }
}
