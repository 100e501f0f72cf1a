package org.parasift.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;
import org.parasift.cli.testing.FolderState;
import org.parasift.io.internal.record.JsonObject;

/** Cleaning in place never destroys the only copy of a text, even if the run is interrupted or repeated. */
class InPlaceRecoveryTest {
    private static final String STORY = "The minister told reporters on Tuesday that talks with Iran would go on.\n";
    private static final String PROMPT = "Sign up for our newsletter to get the latest news in your inbox.\n";
    private static final String RECIPE =
            "Whisk the eggs with the sugar until they are pale, and fold in the flour. Pour"
                    + " the batter into a buttered tin and bake the cake for forty minutes. Let it cool on a rack before you"
                    + " spread the chocolate icing over it, and serve it with fresh strawberries and whipped cream.";
    private static final String CLEAN_FOLDER =
            "clean @/in --out-dir @/in --any-topic --lenient --threads 1 --removed @/";

    @TempDir
    Path root;

    private Map<String, String> originals;

    @BeforeEach
    void writeArticles() throws IOException {
        Path folder = root.resolve("in");
        Files.createDirectories(folder.resolve("b"));
        for (String name : new String[] {"a1.txt", "a2.txt", "b/a3.txt", "z.txt"}) {
            Files.writeString(folder.resolve(name), STORY + PROMPT);
        }
        Files.writeString(folder.resolve("m-blank.html"), "<html></html>");
        originals = articles();
    }

    @ParameterizedTest
    @ValueSource(strings = {"log.jsonl --resume", "log.jsonl.gz --resume", "log.jsonl"})
    void anInterruptedRunLeavesTheFolderUnchanged(String log) throws IOException {
        Run.interruptAtMessage(root, "m-blank.html", words(CLEAN_FOLDER + log));
        assertThat(articles()).containsAllEntriesOf(originals);

        assertThat(run(CLEAN_FOLDER + log).code()).isZero();
        assertCleanedAndRestorable(log.replace(" --resume", ""));
    }

    @Test
    void resumeFinishesReplacingTheFiles() throws IOException {
        Files.writeString(root.resolve("log.jsonl"), "an earlier log\n");
        failToReplace(root, root.resolve("in/a2.txt"), words(CLEAN_FOLDER + "log.jsonl"));
        assertThat(articles()).containsEntry("a1.txt", STORY).containsEntry("z.txt", STORY + PROMPT);

        assertThat(run(CLEAN_FOLDER + "log.jsonl").err()).contains("only some of the files (add --resume)");
        assertThat(run(CLEAN_FOLDER + "log.jsonl --resume --keep newsletter").err())
                .contains("partly replaced by a run with other inputs, options or model");
        assertThat(run(CLEAN_FOLDER + "log.jsonl --resume").code()).isZero();
        assertCleanedAndRestorable("log.jsonl");
    }

    /** Runs a command that keeps an earlier log. From that message until the run ends, a file is a link to itself. */
    static void failToReplace(Path root, Path file, String... command) throws IOException {
        Path away = root.resolve("away");
        Run.Action obstacle = () -> {
            Files.move(file, away);
            Files.createSymbolicLink(file, file);
        };
        Run run = Run.atMessage(root, "kept the earlier", obstacle, command);
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains("only some files were replaced (fix this and add --resume)");
        Files.delete(file);
        Files.move(away, file);
    }

    @Test
    void aFileThatIsEditedDuringTheRunIsNotReplaced() throws IOException {
        Run.Action edit = () -> Files.writeString(root.resolve("in/a1.txt"), "edited");
        Run early = Run.atMessage(root, "m-blank.html", edit, words(CLEAN_FOLDER + "log.jsonl"));
        assertThat(early.err()).contains("a1.txt: changed during the run, so no file was replaced");
        assertThat(articles()).containsEntry("a1.txt", "edited").containsEntry("a2.txt", STORY + PROMPT);

        Files.writeString(root.resolve("in/a1.txt"), STORY + PROMPT);
        Files.writeString(root.resolve("log.jsonl"), "an earlier log\n");
        Run late = Run.atMessage(root, "kept the earlier", edit, words(CLEAN_FOLDER + "log.jsonl"));
        assertThat(late.err()).contains("a1.txt: changed during the run, and therefore not replaced");
        assertThat(articles()).containsEntry("a1.txt", "edited").containsEntry("a2.txt", STORY);
    }

    @Test
    void resumeContinuesWhereTheRunEnded() throws IOException {
        String command = "clean @/in --out-dir @/in --any-topic --lenient --threads 1 --resume";
        Run.interruptAtMessage(root, "m-blank.html", words(command));
        Path staging = root.resolve("in/.parasift.pending");
        assertThat(Files.getPosixFilePermissions(staging)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
        Path staged = Files.createLink(root.resolve("staged"), staging.resolve("0"));

        assertThat(run(command).code()).isZero();

        assertThat(Files.isSameFile(staged, root.resolve("in/a1.txt"))).isTrue();
        Files.move(root.resolve("in.parasift.removed"), root.resolve("log.jsonl"));
        assertCleanedAndRestorable("log.jsonl");
    }

    @Test
    void resumeWithOtherOptionsIsRefused() throws IOException {
        String command = "clean @/in --out-dir @/in --any-topic --lenient --threads 1";
        Run.interruptAtMessage(root, "m-blank.html", words(command + " --drop minister"));
        assertThat(run(command + " --resume").err()).contains("other inputs, options or model");
        assertThat(run(command).code()).isZero();
        assertThat(articles()).containsEntry("a1.txt", STORY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"@/in --out-dir @/in", "@/in/a1.txt --out-dir @/in"})
    void aFirstRunWithResumeCleans(String arguments) throws IOException {
        run("clean " + arguments + " --any-topic --resume");
        assertThat(articles()).containsEntry("a1.txt", STORY);
    }

    @Test
    void filesThatCannotBeCleanedInPlaceAreReported() throws IOException {
        Path page = Files.writeString(root.resolve("in/page.html"), "<html><body><p>" + STORY + "</p></body></html>");
        assertThat(run(CLEAN_FOLDER + "log.jsonl").err())
                .contains(page + ": not cleaned in place, because the output has another format");
        assertThat(articles()).containsEntry("page.txt", STORY).containsKey("page.html");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"id\": 7, \"text\": %s}\n\n\n", "\n{\n  \"text\": %s\n}"})
    void aJsonFileIsRestoredWithItsWhitespace(String layout) throws IOException {
        Path folder = Files.createDirectory(root.resolve("json"));
        Files.writeString(folder.resolve("a.json"), layout.replace("%s", JsonObject.quote(STORY + PROMPT)));
        Files.copy(folder.resolve("a.json"), folder.resolve("b.json"));
        Map<String, FolderState.File> before = FolderState.of(folder);

        run("clean @/json --out-dir @/json --any-topic --to json --removed @/log.jsonl");
        assertThat(FolderState.of(folder)).containsOnlyKeys("a.json", "b.json");
        assertThat(folder.resolve("b.json")).content().doesNotContain("newsletter");
        String restore = "restore @/json --out-dir @/json --removed @/log.jsonl";
        String cleaned = Files.readString(folder.resolve("a.json"));
        Files.writeString(folder.resolve("a.json"), cleaned.replace("Iran", "Iraq"));
        assertThat(run(restore).err()).contains("a.json does not match");
        Files.writeString(folder.resolve("a.json"), cleaned);
        for (int repeats = 0; repeats < 2; repeats++) {
            assertThat(run(restore).code()).isZero();
            assertThat(FolderState.of(folder)).isEqualTo(before);
        }
    }

    @Test
    void aConversionKeepsItsSource() throws IOException {
        String json = "{\"text\": " + JsonObject.quote(STORY + PROMPT) + "}\n";
        Path file =
                Files.writeString(Files.createDirectory(root.resolve("json")).resolve("a.json"), json);
        assertThat(run("clean @/json --out-dir @/json --any-topic --to jsonl").err())
                .contains("not cleaned in place");
        assertThat(file).hasContent(json);
    }

    @Test
    void restoreNeverFinishesAnInterruptedClean() throws IOException {
        Files.writeString(root.resolve("log.jsonl"), "an earlier log\n");
        failToReplace(root, root.resolve("in/a2.txt"), words(CLEAN_FOLDER + "log.jsonl"));
        assertThat(run("restore @/in --out-dir @/in --removed @/log-2.jsonl").err())
                .contains("cancelled an interrupted run", "a line that clean did not write");
        assertThat(articles()).containsEntry("a1.txt", STORY).containsEntry("z.txt", STORY + PROMPT);
    }

    @Test
    void bytesThatLenientReplacedAreRestored() throws IOException {
        byte[] damaged = ("\0" + STORY + PROMPT).getBytes(StandardCharsets.UTF_8);
        Path file = Files.write(root.resolve("in/a1.txt"), damaged);
        run(CLEAN_FOLDER + "log.jsonl");
        assertThat(file).hasContent("\uFFFD" + STORY);
        run("restore @/in --out-dir @/in --removed @/log.jsonl");
        assertThat(file).hasBinaryContent(damaged);
    }

    @ParameterizedTest
    @ValueSource(strings = {"b/a3.txt", "recipe.txt"})
    void restoreChangesNothingIfAFileWasEdited(String name) throws IOException {
        Files.writeString(root.resolve("in/recipe.txt"), RECIPE);
        run("clean @/in --out-dir @/in --skip-off-topic --keep-articles-with minister --removed @/log.jsonl");
        Files.writeString(root.resolve("in").resolve(name), "Checked.\n", StandardOpenOption.APPEND);
        Map<String, String> edited = articles();

        Run run = run("restore @/in --out-dir @/in --removed @/log.jsonl");

        assertThat(run.err()).contains(name + " does not match");
        assertThat(articles()).isEqualTo(edited).containsEntry("a1.txt", STORY);
    }

    /** The logs of release 0.4.0 have no checksums. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void restoreAcceptsFilesThatAreAlreadyRestored(boolean checksums) throws IOException {
        run(CLEAN_FOLDER + "log.jsonl");
        Path log = root.resolve("log.jsonl");
        Files.writeString(log, Files.readString(log).replace("crc32c", checksums ? "crc32c" : "unknown"));
        Files.writeString(root.resolve("in/a1.txt"), STORY + PROMPT);
        assertThat(run("restore @/in/b/.. --out-dir @/in --removed @/log.jsonl").code())
                .isZero();
        assertThat(articles()).isEqualTo(originals);
    }

    @Test
    void aSecondRunThatCleansNothingKeepsTheEarlierLog() throws IOException {
        Files.writeString(Files.createDirectory(root.resolve("food")).resolve("cake.txt"), RECIPE);
        String command = "clean @/food --out-dir @/food --removed @/log.jsonl";
        run(command);
        assertThat(run(command).code()).isZero();
        assertThat(root.resolve("log-2.jsonl")).content().contains(RECIPE);
    }

    @Test
    void aSecondRunOverAFolderKeepsTheEarlierLog() throws IOException {
        run(CLEAN_FOLDER + "log.jsonl.gz");
        assertThat(run(CLEAN_FOLDER + "log.jsonl.gz").err()).contains("kept the earlier", "log-2.jsonl.gz");
        assertCleanedAndRestorable("log-2.jsonl.gz");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --resume"})
    void aSecondRunOverATableKeepsTheEarlierRejects(String option) throws IOException {
        String table = "id,text\n1,\"" + STORY.strip() + "\"\n2,\"" + RECIPE + "\"\n";
        Path file = Files.writeString(root.resolve("t.csv"), table);
        String command = "clean @/t.csv -o @/t.csv --skip-off-topic --rejects @/r.csv --removed @/log.jsonl" + option;
        assertThat(run(command).succeeded().err()).doesNotContain("kept the earlier");
        assertThat(file).content().doesNotContain(RECIPE);

        assertThat(run(command).err()).contains("r-2.csv", "log-2.jsonl");
        assertThat(root.resolve("r-2.csv")).content().contains(RECIPE);
        run("restore @/t.csv --removed @/log.jsonl -o @/t.csv");
        run("restore @/t.csv --removed @/log-2.jsonl -o @/t.csv");
        assertThat(Files.readString(file)).isEqualTo(table);
    }

    private void assertCleanedAndRestorable(String log) throws IOException {
        assertThat(articles()).containsOnlyKeys(originals.keySet());
        assertThat(articles().values()).containsOnly(STORY, "<html></html>");
        run("restore @/in --out-dir @/in --removed @/" + log);
        assertThat(articles()).isEqualTo(originals);
    }

    private Run run(String command) {
        return Run.in(root, "", (Object[]) words(command));
    }

    private String[] words(String command) {
        return Stream.of(command.split(" ", -1))
                .map(word -> word.replace("@", root.toString()))
                .toArray(String[]::new);
    }

    /** Returns all files of the input folder by name, including hidden ones. */
    private Map<String, String> articles() throws IOException {
        Path folder = root.resolve("in");
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(folder.relativize(file).toString(), Files.readString(file));
            }
        }
        return contents;
    }
}
