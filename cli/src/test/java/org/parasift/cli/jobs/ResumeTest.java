package org.parasift.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.LinearModel;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;

/** Runs that are interrupted and continued: no record is lost, none comes twice, whatever is written. */
class ResumeTest {
    private static final String PROSE = "The minister told reporters in the capital on Tuesday that talks with"
            + " Iran would go on, and that American troops would leave Iraq by the end of the month.";
    private static final String SPAM = "Walmart says higher tariffs will push prices higher -";

    @TempDir
    static Path root;

    @TempDir
    Path folder;

    @BeforeAll
    static void train() throws IOException {
        LinearModel.install(root);
    }

    /** Twenty records, one of which is broken. */
    private static String records() {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < 20; i++) {
            lines.append(
                    i == 2 ? "broken" : "{\"id\":\"" + i + "\",\"text\":\"" + PROSE + " " + i + "\\n" + SPAM + "\"}");
            lines.append('\n');
        }
        return lines.toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "classify - --from jsonl --to jsonl -o OUT",
                "classify - --from jsonl --to csv -o OUT",
                "classify - --from jsonl --to text -o OUT --threads 3",
                "clean - --from jsonl --to jsonl -o OUT",
                "clean - --from jsonl --to jsonl -o OUT --removed REMOVED",
                "clean - --from jsonl --to text -o OUT",
                "clean - --from jsonl --to text -o OUT --removed REMOVED",
                "clean - --from jsonl --to text --out-dir DIR --removed REMOVED",
            })
    @Tag("slow")
    @Tag("ci")
    void aContinuedRunWritesWhatAnUninterruptedOneDoes(String command) throws IOException {
        Path whole = Files.createDirectory(folder.resolve("whole"));
        assertThat(Run.in(root, records(), words(command, whole)).code()).isEqualTo(1);
        for (int after = 1; after < records().length(); after += 300) {
            Path here = Files.createDirectory(folder.resolve("after " + after));
            Run first = Run.interrupted(root, records(), after, words(command, here));
            assertThat(first.code()).as(first.err()).isEqualTo(1);
            assertThat(here.resolve("out")).doesNotExist();
            Run second = Run.in(root, records(), words(command + " --resume", here));
            assertThat(second.code()).as("the broken record still counts").isEqualTo(1);
            assertThat(second.err()).contains("20 records read, 1 failed");
            same(whole, here);
        }
    }

    @Test
    void theContinuedRunDoesNotDoAgainWhatIsDone() throws IOException {
        Object[] args = words("clean - --from jsonl --to jsonl -o OUT", folder);
        Run.interrupted(root, records(), 1000, args);
        String note = Files.readString(folder.resolve("out.resume"));
        assertThat(note).startsWith("parasift 1\n");
        int done =
                Integer.parseInt(note.lines().skip(2).findFirst().orElseThrow().split(" ", -1)[0]);
        assertThat(done).isBetween(3, 19);
        Path partial = folder.resolve("out.parasift.partial");
        String marked = Files.readString(partial).replaceFirst("Tuesday", "TUESDAY");
        Files.writeString(partial, marked + "torn rec");
        Run.in(root, records(), words("clean - --from jsonl --to jsonl -o OUT --resume", folder));
        assertThat(Files.readString(folder.resolve("out"))).startsWith(marked).doesNotContain("torn");
        assertThat(folder.resolve("out.resume")).doesNotExist();
        assertThat(partial).doesNotExist();
    }

    @Test
    void anotherCommandCannotContinueIt() throws IOException {
        Run.interrupted(root, records(), 1000, words("clean - --from jsonl --to jsonl -o OUT", folder));
        Run other = Run.in(root, records(), words("clean - --from jsonl --to text -o OUT --resume", folder));
        assertThat(other.code()).isEqualTo(1);
        assertThat(other.err()).contains("out.resume: left by a run with other inputs, options or model");
        Run fresh = Run.in(root, records(), words("clean - --from jsonl --to text -o OUT", folder));
        assertThat(fresh.err()).contains("20 records");
        assertThat(folder.resolve("out.resume")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "clean - --from jsonl --to csv -o OUT, out",
        "predict - --from jsonl --to csv -o OUT, out",
        "clean - --from jsonl --to jsonl -o OUT --rejects REJECTS, rejects.csv"
    })
    void aTableWithAnotherHeaderIsNotContinued(String command, String table) throws IOException {
        Object[] args = words(command.replace("REJECTS", folder.resolve(table).toString()) + " --resume", folder);
        Run.interrupted(root, records(), 1000, args);
        Path partial = folder.resolve(table + ".parasift.partial");
        String earlier = Files.readString(partial).replaceFirst("id,text", "text,id");
        Files.writeString(partial, earlier);

        Run resumed = Run.in(root, records(), args);

        assertThat(resumed.code()).isOne();
        assertThat(resumed.err()).contains("the interrupted run wrote the header 'text,id", "omit --resume");
        assertThat(partial).hasContent(earlier);
        assertThat(folder.resolve(table)).doesNotExist();
    }

    /** The default record limit depends on the heap size. */
    @ParameterizedTest
    @ValueSource(strings = {"classify", "clean", "clean --learn-templates"})
    void anotherRecordLimitCanContinueIt(String verb) throws IOException {
        Path input = Files.writeString(folder.resolve("in.jsonl"), records());
        String command = verb + " " + input + " --to jsonl -o OUT";
        Path whole = Files.createDirectory(folder.resolve("whole"));
        Path here = Files.createDirectory(folder.resolve("resumed"));
        Run.in(root, "", words(command, whole));

        Run.in(root, "", words(command + " --strict --largest-record 8m", here));
        assertThat(here.resolve("out.resume")).exists();
        Run resumed = Run.in(root, "", words(command + " --resume --largest-record 64m", here));

        assertThat(resumed.err()).contains("20 records read, 1 failed");
        same(whole, here);
    }

    @Test
    void inputThatIsSplitDifferentlyCannotContinueIt() throws IOException {
        String command = "clean - --from jsonl --to jsonl -o OUT";
        Run.interrupted(root, records(), 1000, words(command, folder));
        String withoutFirst = records().substring(records().indexOf('\n') + 1);

        Run shifted = Run.in(root, withoutFirst, words(command + " --resume", folder));

        assertThat(shifted.code()).isEqualTo(1);
        assertThat(shifted.err()).contains("cannot resume");
        assertThat(folder.resolve("out")).doesNotExist();
        assertThat(Run.in(root, records(), words(command + " --resume", folder)).err())
                .contains("20 records read");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "clean - --from jsonl --to jsonl -o OUT",
                "clean - --from jsonl --out-dir DIR --removed REMOVED",
                "classify - --from jsonl -o OUT",
                "predict - --from jsonl -o OUT",
                "predict - --from lines --to labels -o OUT"
            })
    void aChangeInTheFinishedRecordsIsRefused(String command) {
        Run.interrupted(root, records(), 2000, words(command, folder));
        Object[] resume = words(command + " --resume", folder);

        assertThat(Run.in(root, records().replaceFirst("Iran", "Iraq"), resume).err())
                .contains("cannot resume");
        assertThat(Run.in(root, records().lines().findFirst().orElseThrow() + "\n", resume)
                        .err())
                .contains("cannot resume");
        assertThat(Run.in(root, records().replace(" 19", " 99"), resume).err())
                .contains("20 records")
                .doesNotContain("cannot resume");
    }

    @Test
    void whatCannotBeContinuedIsSaid() {
        String[] wrong = {
            "classify - --resume",
            "clean - --resume",
            "clean - --removed -",
            "clean - --removed - --resume -o OUT",
            "clean - -o OUT --out-dir DIR"
        };
        for (String command : wrong) {
            assertThat(Run.in(root, PROSE, words(command, folder)).code())
                    .as(command)
                    .isEqualTo(ExitCode.WRONG_USAGE);
        }
    }

    @Test
    void filesOfAFolderThatAreThereAreLeftAlone() throws IOException {
        Object[] args = words("clean - --from jsonl --to text --out-dir DIR", folder);
        Run.in(root, records(), args);
        Path dir = folder.resolve("dir");
        Files.writeString(dir.resolve("3.txt"), "already done");
        Files.delete(dir.resolve("4.txt"));
        Run.in(root, records(), words("clean - --from jsonl --to text --out-dir DIR --resume", folder));
        assertThat(dir.resolve("3.txt")).hasContent("already done");
        assertThat(dir.resolve("4.txt")).hasContent(PROSE + " 4");
        try (var files = Files.list(dir)) {
            assertThat(files)
                    .filteredOn(file -> file.toString().endsWith(".txt"))
                    .hasSize(19);
        }
    }

    /** Returns the arguments for a command that uses the linear model and writes into a folder. */
    private static Object[] words(String command, Path here) {
        String[] words = command.split(" ", -1);
        for (int i = 0; i < words.length; i++) {
            words[i] = switch (words[i]) {
                case "OUT" -> here.resolve("out").toString();
                case "REMOVED" -> here.resolve("removed").toString();
                case "DIR" -> here.resolve("dir").toString();
                default -> words[i];
            };
        }
        return LinearModel.addOption(root, (Object[]) words);
    }

    private static void same(Path expected, Path actual) throws IOException {
        try (var files = Files.walk(expected)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path other = actual.resolve(expected.relativize(file).toString());
                assertThat(other).as(actual + ", " + file.getFileName()).hasSameBinaryContentAs(file);
            }
        }
        try (var one = Files.walk(expected);
                var two = Files.walk(actual)) {
            assertThat(two.count()).as("nothing else is left in " + actual).isEqualTo(one.count());
        }
    }
}
