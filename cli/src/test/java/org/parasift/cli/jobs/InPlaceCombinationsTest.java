package org.parasift.cli.jobs;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.parasift.cli.testing.RandomCorpus.pick;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.cli.Run;
import org.parasift.cli.command.cleaning.OutputCombinationsTest;
import org.parasift.cli.testing.FolderState;
import org.parasift.cli.testing.Samples;

/**
 * The part of {@link OutputCombinationsTest} for folders and files that are cleaned in place. Each run suffers a random fault, after which
 * every original must be intact or restorable. Resuming must then give the result of an undisturbed run, and {@code restore} the
 * original bytes, names, links and permissions.
 */
@Tag("slow")
@DisabledOnOs(OS.WINDOWS)
@Tag("ci")
class InPlaceCombinationsTest {
    private static final String EARLIER_LOG = "kept the earlier";

    @TempDir
    Path root;

    private enum Fault {
        NONE,
        /** The run ends while it reads the folder. */
        INTERRUPTED,
        /** The same, and staged content that had not reached the disk is lost. */
        POWER_FAILURE,
        /** The same, and the user edits an article before resuming. */
        EDITED,
        /** New content cannot be stored. */
        STAGING_FAILS,
        /** The run ends after the last record, before the log is complete. */
        INTERRUPTED_AT_END,
        /** The list of files to replace cannot be stored. */
        PLAN_FAILS,
        /** The last file cannot be replaced. */
        REPLACING_FAILS;

        /** Returns whether the fault is timed by the message about an earlier log. */
        boolean isLate() {
            return compareTo(INTERRUPTED_AT_END) >= 0;
        }
    }

    /** A destination of the log that is not a file. */
    private enum LogStream {
        STANDARD_OUTPUT,
        /** Standard output, whose reader leaves before the end. */
        CLOSED_PIPE,
        /** Standard output, on a disk that fills up before the end. */
        FULL_DISK,
        NAMED_PIPE,
        COMPRESSED_NAMED_PIPE,
        /** {@code /dev/full}. */
        FULL_DEVICE
    }

    static IntStream seeds() {
        return OutputCombinationsTest.seeds();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyOriginalIsIntactOrRestorable(int seed) throws IOException {
        Random random = new Random(new Random(seed).nextLong());
        Fault fault = Fault.values()[seed % Fault.values().length];
        List<String> flags = new ArrayList<>(Stream.of("--skip-off-topic", "--learn-templates", "--rejects=@/rejects/")
                .filter(flag -> random.nextInt(3) == 0)
                .toList());
        flags.add(pick(random, List.of("--threads=1", "--threads=3")));
        if (fault.isLate() || random.nextBoolean()) {
            flags.add("--removed=@/log.jsonl");
        }
        try {
            check(fault, flags, random.nextLong(), random.nextBoolean());
        } catch (AssertionError | IOException | RuntimeException e) {
            throw new AssertionError("seed " + seed + ", " + fault + ", " + flags + ": " + e.getMessage(), e);
        }
    }

    private void check(Fault fault, List<String> flags, long seed, boolean restoresAtOnce) throws IOException {
        RandomFolder folder = RandomFolder.write(root.resolve("disturbed"), new Random(seed));
        RandomFolder twin = RandomFolder.write(root.resolve("undisturbed"), new Random(seed));
        Map<String, FolderState.File> originals = FolderState.of(folder.path());
        if (fault.isLate()) {
            Files.writeString(folder.path().resolveSibling("log.jsonl"), "an earlier log\n");
        }

        disturb(fault, folder.path(), clean(folder, flags));
        if (fault == Fault.REPLACING_FAILS && restoresAtOnce) {
            assertRestores(folder, originals);
            return;
        }
        if (fault != Fault.NONE && fault != Fault.REPLACING_FAILS) {
            assertThat(FolderState.of(folder.path())).as("intact").containsAllEntriesOf(originals);
        }
        if (fault == Fault.EDITED) {
            edit(folder);
            edit(twin);
            originals = FolderState.of(twin.path());
        }

        succeed(clean(twin, flags));
        assertCleaned(twin, originals, flags);
        if (fault != Fault.NONE) {
            resume(folder, flags, fault == Fault.POWER_FAILURE || fault == Fault.EDITED);
        }
        assertThat(FolderState.of(folder.path())).as("resumed").isEqualTo(FolderState.of(twin.path()));
        assertRestores(folder, originals);
    }

    /** Covers each kind of input with each kind of stream twice. */
    static IntStream streamSeeds() {
        return IntStream.range(0, 2 * 3 * LogStream.values().length);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("streamSeeds")
    void nothingIsReplacedUnlessAStreamHasTakenTheWholeLog(int seed) throws Exception {
        Random random = new Random(new Random(seed).nextLong());
        LogStream stream = LogStream.values()[seed / 3 % LogStream.values().length];
        assumeTrue(stream != LogStream.FULL_DEVICE || Files.exists(Path.of("/dev/full")), "needs /dev/full");
        Path news = RandomFolder.write(root, random).path();
        Files.delete(news.resolve(RandomFolder.BLANK));
        Files.deleteIfExists(news.resolve("b-page.html"));
        Path input = switch (seed % 3) {
            case 0 -> news;
            case 1 -> news.resolve(RandomFolder.LAST);
            default -> Files.writeString(news.resolve("records.jsonl"), Samples.jsonl());
        };
        String output = (input.equals(news) ? "--out-dir=" : "--output=") + input;
        List<String> command = new ArrayList<>(List.of("clean", input.toString(), output));
        Stream.of("--skip-off-topic", "--threads=3", "--rejects=" + root.resolve("rejects.jsonl"))
                .filter(flag -> random.nextBoolean())
                .forEach(command::add);
        Map<String, FolderState.File> originals = FolderState.of(news);
        Path log = root.resolve("log");

        Run run = cleanInto(stream, command, log, random.nextInt(50));

        if (Files.exists(log)) {
            run.succeeded();
            Files.delete(ownLog(input));
            assertThat(FolderState.of(news)).as("cleaned").isNotEqualTo(originals);
            Run.in(root, "", "restore", input, output, "--removed", log).succeeded();
            assertThat(FolderState.of(news)).as("restored").isEqualTo(originals);
        } else {
            assertThat(run.code()).as("%s, %s", stream, command).isOne();
            assertThat(run.err()).containsPattern("parasift: (standard output|/dev/full): ");
            assertThat(FolderState.of(news)).as("intact").containsAllEntriesOf(originals);
        }
    }

    /** Runs a command, and stores its log if the stream takes all of it. Standard output may fail after so many bytes. */
    private Run cleanInto(LogStream stream, List<String> command, Path log, int bytes) throws Exception {
        Function<Object, String[]> logTo = name ->
                Stream.concat(command.stream(), Stream.of("--removed=" + name)).toArray(String[]::new);
        return switch (stream) {
            case STANDARD_OUTPUT -> {
                Run run = Run.in(root, "", (Object[]) logTo.apply("-"));
                Files.writeString(log, run.out());
                yield run;
            }
            case CLOSED_PIPE -> Run.failingAfter(bytes, "Broken pipe", root, logTo.apply("-"));
            case FULL_DISK -> Run.failingAfter(bytes, "No space left on device", root, logTo.apply("-"));
            case FULL_DEVICE -> Run.in(root, "", (Object[]) logTo.apply("/dev/full"));
            case NAMED_PIPE, COMPRESSED_NAMED_PIPE -> {
                String pipe = root + (stream == LogStream.NAMED_PIPE ? "/pipe" : "/pipe.gz");
                assertThat(new ProcessBuilder("mkfifo", pipe).start().waitFor()).isZero();
                Process reader = new ProcessBuilder("cat", pipe)
                        .redirectOutput(log.toFile())
                        .start();
                try {
                    Run run = Run.in(root, "", (Object[]) logTo.apply(pipe)).succeeded();
                    assertThat(reader.waitFor()).isZero();
                    yield run;
                } finally {
                    reader.destroy();
                }
            }
        };
    }

    private void disturb(Fault fault, Path folder, String[] command) throws IOException {
        Path staging = folder.resolve(".parasift.pending");
        switch (fault) {
            case NONE -> succeed(command);
            case INTERRUPTED, EDITED -> Run.interruptAtMessage(root, RandomFolder.BLANK, command);
            case POWER_FAILURE -> {
                Run.interruptAtMessage(root, RandomFolder.BLANK, command);
                try (Stream<Path> files = Files.list(staging)) {
                    for (Path file :
                            files.filter(path -> !path.endsWith("index")).toList()) {
                        Files.write(file, new byte[(int) Files.size(file)]);
                    }
                }
            }
            case STAGING_FAILS -> {
                Path away = folder.resolveSibling("away");
                fail(
                        RandomFolder.BLANK,
                        () -> Files.createFile(Files.move(staging, away).resolveSibling(staging)),
                        command);
                Files.delete(staging);
                Files.move(away, staging);
            }
            case INTERRUPTED_AT_END -> Run.interruptAtMessage(root, EARLIER_LOG, command);
            case PLAN_FAILS ->
                fail(EARLIER_LOG, () -> Files.createDirectory(staging.resolve("plan.parasift.partial")), command);
            case REPLACING_FAILS -> InPlaceRecoveryTest.failToReplace(root, folder.resolve(RandomFolder.LAST), command);
        }
    }

    private void fail(String message, Run.Action obstacle, String[] command) {
        Run run = Run.atMessage(root, message, obstacle, command);
        assertThat(run.code()).as(run.err()).isOne();
    }

    /** Replaces the first article in the order of reading, which the interrupted run has usually staged. */
    private static void edit(RandomFolder folder) throws IOException {
        Path file = folder.path()
                .resolve(folder.articles().stream().sorted().findFirst().orElseThrow())
                .toRealPath();
        Files.delete(file);
        Files.writeString(file, "Talks on a ceasefire resume in Istanbul\n" + Samples.TALKS + "\n" + Samples.TEASER);
    }

    /** Resumes a run. If its log no longer matches the files, it may refuse and must then succeed from the start. */
    private void resume(RandomFolder folder, List<String> flags, boolean mayRefuse) {
        List<String> resuming = new ArrayList<>(flags);
        resuming.add("--resume");
        Run run = Run.in(root, "", (Object[]) clean(folder, resuming));
        if (mayRefuse && run.err().contains("start again without --resume")) {
            succeed(clean(folder, flags));
        } else {
            assertThat(run.code()).as(run.err()).isZero();
        }
    }

    private static Path ownLog(Path cleaned) {
        return Path.of(cleaned + ".parasift.removed");
    }

    private static void assertCleaned(RandomFolder folder, Map<String, FolderState.File> originals, List<String> flags)
            throws IOException {
        Map<String, FolderState.File> cleaned = FolderState.of(folder.path());
        cleaned.remove("b-page.txt");
        assertThat(cleaned).containsOnlyKeys(originals.keySet());
        for (String name : folder.articles()) {
            FolderState.File before = requireNonNull(originals.get(name));
            FolderState.File after = requireNonNull(cleaned.get(name));
            assertThat(after.permissions()).as(name).isEqualTo(before.permissions());
            assertThat(after.link()).as(name).isEqualTo(before.link());
            if (!before.content().replace("\0", "").contains("striker")) {
                assertThat(after.content())
                        .as(name)
                        .contains("prisoners of war")
                        .doesNotContain(Samples.TEASER);
            } else if (flags.contains("--skip-off-topic")) {
                assertThat(after).as(name).isEqualTo(before);
            } else {
                assertThat(after.content()).as(name).doesNotContain("striker");
            }
        }
    }

    private void assertRestores(RandomFolder folder, Map<String, FolderState.File> originals) throws IOException {
        Path own = ownLog(folder.path());
        Path log = folder.path().resolveSibling("log.jsonl");
        if (Files.exists(own)) {
            Files.move(own, log);
        }
        for (int repeats = 0; repeats < 2; repeats++) {
            Run.in(root, "", "restore", folder.path(), "--out-dir", folder.path(), "--removed", log)
                    .succeeded();
            Map<String, FolderState.File> restored = FolderState.of(folder.path());
            restored.remove("b-page.txt");
            assertThat(restored).as("restored").isEqualTo(originals);
        }
    }

    private void succeed(String[] command) {
        Run run = Run.in(root, "", (Object[]) command);
        assertThat(run.code()).as(run.err()).isZero();
    }

    /** Returns the command, with the folder's parent in place of {@code @}. The blank file is not an error. */
    private static String[] clean(RandomFolder folder, List<String> flags) {
        return Stream.concat(Stream.of("clean", "@/news", "--out-dir", "@/news", "--lenient"), flags.stream())
                .map(word -> word.replace("@", String.valueOf(folder.path().getParent())))
                .toArray(String[]::new);
    }
}
