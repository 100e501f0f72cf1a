package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.command.ExitCode;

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
        Files.writeString(folder.resolve("m-blank.txt"), "");
        originals = articles();
    }

    @ParameterizedTest
    @ValueSource(strings = {"log.jsonl --resume", "log.jsonl.gz --resume", "log.jsonl"})
    void anInterruptedRunLeavesTheFolderUnchanged(String log) throws IOException {
        Run.interruptAtMessage(root, "m-blank.txt", words(CLEAN_FOLDER + log));
        assertThat(articles()).containsAllEntriesOf(originals);

        assertThat(run(CLEAN_FOLDER + log).code()).isZero();
        assertCleanedAndRestorable(log.replace(" --resume", ""));
    }

    @Test
    void resumeFinishesReplacingTheFiles() throws IOException {
        // A folder in the way of the temporary file stops the run after it has replaced z.txt.
        Path obstacle = Files.createDirectory(root.resolve("in/a2.txt.partial"));
        assertThat(run(CLEAN_FOLDER + "log.jsonl").code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(articles()).containsEntry("z.txt", STORY).containsEntry("a1.txt", STORY + PROMPT);
        Files.delete(obstacle);

        assertThat(run(CLEAN_FOLDER + "log.jsonl").err()).contains("only some of the files (add --resume)");
        assertThat(run(CLEAN_FOLDER + "log.jsonl --resume").code()).isZero();
        assertCleanedAndRestorable("log.jsonl");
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
        assertThat(run(command).err()).doesNotContain("kept the earlier");
        assertThat(file).content().doesNotContain(RECIPE);

        assertThat(run(command).err()).contains("r-2.csv", "log-2.jsonl");
        assertThat(root.resolve("r-2.csv")).content().contains(RECIPE);
        run("restore @/t.csv --removed @/log.jsonl -o @/t.csv");
        run("restore @/t.csv --removed @/log-2.jsonl -o @/t.csv");
        assertThat(Files.readString(file)).isEqualTo(table);
    }

    private void assertCleanedAndRestorable(String log) throws IOException {
        assertThat(articles()).containsOnlyKeys(originals.keySet());
        assertThat(articles().values()).containsOnly(STORY, "");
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
