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
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
                *-XshowSettings*) echo "    java.specification.version = ${FAKE_VERSION:-17}" >&2; exit 0 ;;
                --list-modules) echo "${FAKE_MODULE:-jdk.compiler@17}"; exit 0 ;;
            esac
            for arg; do
                case $arg in
                    -XX:ArchiveClassesAtExit=* | -XX:AOTCacheOutput=*)
                        [ -z "${FAKE_GATE:-}" ] || cat "$FAKE_GATE"
                        echo "$*" >"$0.stored"; echo x >"${arg#*=}"; exit 0 ;;
                    -XX:SharedArchiveFile=* | -XX:AOTCache=*) echo "${arg#*=}" >>"$0.log" ;;
                esac
            done
            echo "$*" >"$0.args"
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
                *bench*) mkdir -p bench/target; echo x >bench/target/benchmarks.jar
                    [ ! -d cli/target ] || echo x >cli/target/parasift.jar ;;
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

    @Test
    void javaStoresLoadedClassesOnceForEachVersion() throws Exception {
        Path release = Files.writeString(root.resolve("jdk/release"), "JAVA_RUNTIME_VERSION=\"17.0.1+2-x\"\n");
        assertThat(launch(Map.of(), "classify").code()).isZero();
        Path first = storedClasses();
        assertThat(first.toString()).endsWith("-17.0.1+2-x.jsa");
        Path log = root.resolve("jdk/bin/java.log");
        assertThat(log).as("there were no classes yet").doesNotExist();
        assertThat(launch(Map.of(), "classify").out()).endsWith("parasift.jar][classify]\n");
        assertThat(log).hasContent(first + "\n");

        Files.writeString(release, "JAVA_RUNTIME_VERSION=\"21\"\n");
        launch(Map.of(), "classify");
        assertThat(storedClasses(first).toString()).endsWith("-21.jsa");
        assertThat(first).exists();
        assertThat(log).as("those of another Java are of no use").hasContent(first + "\n");
    }

    @Test
    void aJarThatChangedOrMovedGetsNewClassesInPlaceOfTheOld() throws Exception {
        Files.writeString(root.resolve("jdk/release"), "JAVA_RUNTIME_VERSION=\"17\"\n");
        launch(Map.of(), "classify");
        Path first = storedClasses();

        Path jar = root.resolve("cli/target/parasift.jar");
        FileTime date = Files.getLastModifiedTime(jar);
        Files.writeString(jar, "another, as old as the first");
        Files.setLastModifiedTime(jar, date);
        launch(Map.of(), "classify");
        Path second = storedClasses(first);
        assertThat(first).doesNotExist();

        root = Files.move(root, folder.resolve("moved"));
        launcher = root.resolve("parasift");
        launch(Map.of(), "classify");
        Path third = storedClasses(second);
        assertThat(third.resolveSibling(second.getFileName())).doesNotExist();
        assertThat(root.resolve("jdk/bin/java.log")).as("none fitted").doesNotExist();
        launch(Map.of(), "classify");
        assertThat(root.resolve("jdk/bin/java.log")).hasContent(third + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "\0\0"})
    void aTruncatedOrZeroedArchiveIsReplaced(String damaged) throws Exception {
        Files.writeString(root.resolve("jdk/release"), "JAVA_RUNTIME_VERSION=\"17\"\n");
        launch(Map.of(), "classify");
        Path archive = storedClasses();
        Files.writeString(archive, damaged);
        long damagedAt = archive.toFile().lastModified();
        assertThat(launch(Map.of(), "classify").code()).isZero();
        assertThat(root.resolve("jdk/bin/java.log")).doesNotExist();
        for (int i = 0; i < 600 && archive.toFile().lastModified() <= damagedAt; i++) {
            Thread.sleep(50);
        }
        assertThat(storedClasses()).hasContent("x\n").hasSize(2);
    }

    /** Java 17 would never compile a method that is queued for compilation in the archive. */
    @ParameterizedTest
    @ValueSource(strings = {"classify", "spark"})
    void anArchiveIsWrittenWithoutBackgroundCompilation(String command) throws Exception {
        Files.writeString(root.resolve("jdk/release"), "JAVA_RUNTIME_VERSION=\"17\"\n");
        launch(Map.of(), command);
        Path arguments = root.resolve("jdk/bin/java.stored");
        storedClassesIn(command.equals("spark") ? "spark" : "cli");
        assertThat(arguments).content().contains("-XX:ArchiveClassesAtExit", "-Xbatch");
        assertThat(root.resolve("jdk/bin/java.args")).content().doesNotContain("-Xbatch");
    }

    @Test
    void java25GetsAnAotCacheUnlessTheUserControlsClassSharing() throws Exception {
        Files.writeString(root.resolve("jdk/release"), "JAVA_RUNTIME_VERSION=\"25.0.3+9\"\n");
        launch(Map.of(), "classify");
        Path cache = storedClasses();
        assertThat(cache.toString()).endsWith("-25.0.3+9.aot");
        Path arguments = root.resolve("jdk/bin/java.args");
        launch(Map.of(), "classify");
        assertThat(arguments)
                .content()
                .contains("-XX:AOTCache=" + cache, "-XX:-AOTAdapterCaching")
                .doesNotContain("-Xshare");
        assertThat(root.resolve("jdk/bin/java.stored")).content().contains("-XX:-AOTAdapterCaching");
        for (String option : List.of("-Xshare:off", "-XX:SharedArchiveFile=own.jsa", "-XX:AOTMode=off", "@options")) {
            launch(Map.of("JDK_JAVA_OPTIONS", option), "classify");
            assertThat(arguments).content().doesNotContain("AOTCache");
        }
    }

    /** The archive is written only once the pipe has ended, so the test hangs if its writer holds the pipe open. */
    @ParameterizedTest
    @ValueSource(strings = {"classify", "spark"})
    void aPipeEndsWithoutWaitingForTheArchive(String command) throws Exception {
        Files.writeString(root.resolve("jdk/release"), "JAVA_RUNTIME_VERSION=\"17\"\n");
        Path pipeline = folder.resolve("pipeline");
        script(pipeline, """
                mkfifo gate
                FAKE_GATE=$PWD/gate sh "$@" 2>&1 3>&1 | cat
                : >gate
                while [ -n "$(find . -name '*.new' 2>&1)" ]; do sleep 0.05; done
                """);
        assertThat(launch(pipeline, folder, Map.of(), launcher.toString(), command)
                        .out())
                .contains(".jar");
        assertThat(root.resolve("jdk/bin/java.stored")).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"clean", "bench", "spark"})
    void javaWarnsOnStandardErrorUnlessTheUserSaysOtherwise(String command) throws Exception {
        launch(Map.of("PARASIFT_JAVA_OPTS", "-Xlog:gc"), command);
        assertThat(root.resolve("jdk/bin/java.args"))
                .content()
                .containsSubsequence("-Xlog:all=off:stdout -Xlog:all=warning:stderr", " -Xlog:gc ");
    }

    /** The archive beside the jar that is not among the known ones. It is made in the background. */
    private Path storedClasses(Path... known) throws Exception {
        return storedClassesIn("cli", known);
    }

    private Path storedClassesIn(String module, Path... known) throws Exception {
        Set<Path> names = Stream.of(known).map(Path::getFileName).collect(Collectors.toSet());
        List<Path> found = List.of();
        for (int i = 0; i < 600 && (found.size() != 1 || found.get(0).toString().endsWith(".new")); i++) {
            Thread.sleep(50);
            try (var files = Files.list(root.toRealPath().resolve(module + "/target"))) {
                found = files.filter(file -> file.toString().contains(".jar-") && !names.contains(file.getFileName()))
                        .toList();
            }
        }
        assertThat(found).hasSize(1);
        return found.get(0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"PARASIFT_JAVA_OPTS", "JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    @Tag("slow")
    void defaultCollectorAppliesUnlessTheUserChoosesOne(String variable) throws Exception {
        for (String command : List.of("train", "spark")) {
            String collector = command.equals("spark") ? "-XX:+UseParallelGC" : "-XX:+UseSerialGC";
            launch(Map.of(variable, "-XX:+UseCompressedOops -XX:+DisableExplicitGC"), command);
            assertThat(root.resolve("jdk/bin/java.args")).content().contains(collector);
            for (String choice : List.of("-Xmx1g -XX:+UseG1GC -ea", "'-XX:+UseZGC'", "-XX:VMOptionsFile=options")) {
                launch(Map.of(variable, choice), command);
                assertThat(root.resolve("jdk/bin/java.args")).content().doesNotContain(collector);
            }
        }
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
        String options = "[@" + root.toRealPath() + "/spark/java.options]";
        assertThat(launch(Map.of(), "spark", "in", "out").out())
                .isEqualTo(options + "[-cp][" + jar + ":a:b][org.parasift.spark.ClassifyCorpus][in][out]\n");
        assertThat(builds()).containsExactly("built -B -ntp -Pspark -pl spark -am package -Dmaven.test.skip=true");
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
        assertThat(launch(Map.of("FAKE_VERSION", "11"), "train").err()).contains("is Java 11; JDK 17 or newer");
        assertThat(launch(Map.of("FAKE_VERSION", "1.8"), "train").err()).contains("is Java 1; JDK 17 or newer");
        assertThat(launch(Map.of("FAKE_MODULE", "java.base@17"), "train").err()).contains("not a JRE");
        assertThat(launch(Map.of("JAVA_HOME", "/none"), "train").err()).contains("JAVA_HOME is /none");
        assertThat(launch(
                                Map.of("JAVA_HOME", "", "PATH", Files.createDirectories(folder.resolve("empty")) + ""),
                                "train")
                        .code())
                .isNotZero();
        assertThat(launch(Map.of("FAKE_VERSION", "25"), "train").code()).isZero();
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
