package org.parasift.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.FolderState;
import org.parasift.cli.testing.Samples;

/** Files that share a name get their own ids and results. */
@DisabledOnOs(OS.WINDOWS)
class SameNamesTest {
    private static final String STORY = "The ministers signed the treaty in Geneva after two years of talks.";

    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a/4.txt b/4.txt        | @/in                             | a/4.txt b/4.txt
            a/4.txt b/4.txt        | @/in/a @/in/b                    | a/4.txt b/4.txt
            a/4.txt b/4.txt        | @/in/a/4.txt @/in/b/4.txt        | a/4.txt b/4.txt
            4.html b/4.txt         | @/in                             | 4.txt b/4.txt
            4.html 4.txt           | @/in                             | 4.html.txt 4.txt
            x/a/4.txt y/b/4.txt    | @/in/x @/in/y                    | a/4.txt b/4.txt
            a/news.csv b/news.csv  | @/in --from csv --to text        | a/news_1.txt b/news_1.txt
            a/news.csv b/news.csv  | @/in/a @/in/b --from csv --to text | a/news_1.txt b/news_1.txt
            """)
    void eachGetsAFileWhoseNameDoesNotRepeatTheFolder(String files, String inputs, String results) throws IOException {
        for (String file : files.split(" ", -1)) {
            write("in/" + file, file.endsWith(".csv") ? "text\n" + STORY + "\n" : STORY + "\n");
        }

        run("clean " + inputs + " --out-dir @/out --any-topic").succeeded();

        assertThat(FolderState.of(root.resolve("out")).keySet()).containsExactly(results.split(" ", -1));
    }

    @Test
    void theReportGivesEachItsId() throws IOException {
        write("in/a/4.txt", Samples.FOOTBALL);
        write("in/b/4.txt", Samples.FOOTBALL);

        run("clean @/in --out-dir @/out --report @/report.html").succeeded();

        assertThat(root.resolve("report.html")).content().contains("./a/4", "./b/4");
    }

    @Test
    void anIdDropsOnlyItsArticle() throws IOException {
        write("in/a/4.txt", Samples.TALKS);
        write("in/b/4.txt", Samples.TALKS);
        write("drop.txt", "./a/4\n");

        run("clean @/in --out-dir @/out --drop-ids @/drop.txt").succeeded();

        assertThat(root.resolve("out/a/4.txt")).isEmptyFile();
        assertThat(root.resolve("out/b/4.txt")).hasContent(Samples.TALKS);
    }

    @Test
    void theSharedNameDropsNoArticle() throws IOException {
        write("in/4.txt", Samples.TALKS);
        write("in/b/4.txt", Samples.TALKS);
        write("ids.txt", "4\n");

        Run run = run("clean @/in --out-dir @/out --drop-ids @/ids.txt").succeeded();

        assertThat(run.err()).contains("--drop-ids: 1 id matched no record");
        assertThat(List.of("out/4.txt", "out/b/4.txt"))
                .allSatisfy(file -> assertThat(root.resolve(file)).hasContent(Samples.TALKS));
    }

    @Test
    void theSharedNameStillKeepsItsArticles() throws IOException {
        write("in/a/4.txt", Samples.FOOTBALL);
        write("in/b/4.txt", Samples.FOOTBALL);
        write("ids.txt", "4\n");

        run("clean @/in --out-dir @/out --keep-ids @/ids.txt").succeeded();

        assertThat(List.of("out/a/4.txt", "out/b/4.txt"))
                .allSatisfy(file -> assertThat(root.resolve(file)).hasContent(Samples.FOOTBALL));
    }

    @Test
    void aSecondRunInPlaceRecognizesTheResultOfAPage() throws IOException {
        write("in/4.html", "<html><body><p>" + STORY + "</p></body></html>");

        run("clean @/in --out-dir @/in --any-topic").succeeded();
        run("clean @/in --out-dir @/in --any-topic").succeeded();

        assertThat(FolderState.of(root.resolve("in")).keySet())
                .filteredOn(name -> !name.startsWith("."))
                .containsExactly("4.html", "4.txt");
    }

    private Run run(String command) {
        return Run.in(
                root,
                "",
                Stream.of(command.split(" ", -1))
                        .map(word -> word.replace("@", root.toString()))
                        .toArray());
    }

    private void write(String name, String content) throws IOException {
        Files.createDirectories(root.resolve(name).resolveSibling(""));
        Files.writeString(root.resolve(name), content);
    }
}
