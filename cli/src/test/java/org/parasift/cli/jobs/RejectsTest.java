package org.parasift.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.cli.testing.Samples.FOOTBALL;
import static org.parasift.cli.testing.Samples.TALKS;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Samples;

/** The files that {@code clean --rejects} writes. */
class RejectsTest {
    private static final String HEADER = "id,topic,text\r\n";
    private static final String REMATCH = FOOTBALL.replace("Saturday", "Sunday");

    @TempDir
    Path root;

    @Test
    void repeatedIdsAreNumbered() throws IOException {
        List<String> rows = List.of(
                Samples.row("7", FOOTBALL),
                Samples.row("7", REMATCH),
                Samples.row("7-2", FOOTBALL),
                Samples.row("7", FOOTBALL));
        String input = HEADER + String.join("", rows) + Samples.row("8", TALKS);
        for (int run = 0; run < 2; run++) {
            assertThat(clean(input, "-", "--rejects", root + "/rejects/")).contains(TALKS);
            assertThat(files("rejects"))
                    .isEqualTo(Map.of(
                            "7.csv", HEADER + rows.get(0),
                            "7-2.csv", HEADER + rows.get(1),
                            "7-2-2.csv", HEADER + rows.get(2),
                            "7-3.csv", HEADER + rows.get(3)));
        }
    }

    @Test
    void aFileWithSeveralArticlesIsCopiedOnce() throws IOException {
        String one = article(FOOTBALL) + article(REMATCH);
        String other = article(TALKS) + article(REMATCH);
        Path first = Files.writeString(Files.createDirectory(root.resolve("a")).resolve("page.html"), one);
        Path second = Files.writeString(Files.createDirectory(root.resolve("b")).resolve("page.html"), other);
        clean("", first, second, "--rejects", root + "/rejects/");
        assertThat(files("rejects")).isEqualTo(Map.of("page.html", one, "page-2.html", other));
    }

    private static String article(String story) {
        return "<article><p>" + story.replace("\n", "</p><p>") + "</p></article>\n";
    }

    @Test
    void aResumedRunWritesTheSameRejects() throws IOException {
        String input = Samples.line("7", FOOTBALL)
                + Samples.line("7", TALKS)
                + Samples.line("7", REMATCH)
                + Samples.line("7", FOOTBALL)
                + Samples.line("8", TALKS);
        clean(input, "-", "--rejects", root + "/whole/");
        assertThat(files("whole")).hasSize(3);
        for (int after = 1; after < input.length(); after += 200) {
            Path out = root.resolve(after + ".jsonl");
            String rejects = root + "/" + after + "/";
            Run first =
                    Run.interrupted(root, input, after, "clean", "-", "--from=jsonl", "-o", out, "--rejects", rejects);
            assertThat(first.code()).isNotZero();
            clean(input, "-", "--from=jsonl", "-o", out, "--rejects", rejects, "--resume");
            assertThat(files(Integer.toString(after))).isEqualTo(files("whole"));
        }
    }

    @Test
    void theRejectsOfAnEarlierRunAreNotReplaced() throws IOException {
        Path in = root.resolve("in.csv");
        for (String story : List.of(FOOTBALL, REMATCH)) {
            Files.writeString(in, HEADER + Samples.row("7", story));
            clean("", in, "-o", in, "--skip-off-topic", "--rejects", root + "/rejects/");
        }
        assertThat(files("rejects").values())
                .containsExactlyInAnyOrder(HEADER + Samples.row("7", FOOTBALL), HEADER + Samples.row("7", REMATCH));
    }

    @Test
    void eachParagraphRowIsAnElementOfAJsonArray() throws IOException {
        List<String> paragraphs = FOOTBALL.lines().toList();
        StringBuilder rows = new StringBuilder("article,paragraph,text\n");
        for (String id : List.of("a", "b")) {
            for (int i = 0; i < paragraphs.size(); i++) {
                rows.append(id + "," + i + ",\"" + paragraphs.get(i) + "\"\n");
            }
        }
        Path rejects = root.resolve("rejects.json");
        clean(rows.toString(), "-", "--rejects", rejects);
        assertThat(new ObjectMapper().readTree(rejects.toFile()))
                .extracting(row -> row.path("text").asText())
                .isEqualTo((FOOTBALL + "\n" + FOOTBALL).lines().toList());
    }

    @ParameterizedTest
    @CsvSource({"rejects.csv, rejects.csv", "rejects/, rejects/7.csv"})
    void csvSafeEscapesFormulas(String option, String file) {
        String table = "id,=sum,longitude,text\n7,=1+1,-3.5,\"" + FOOTBALL + "\"\n";
        clean(table, "-", "--csv-safe", "--rejects", root + "/safe-" + option);
        assertThat(root.resolve("safe-" + file)).content().isEqualTo(table.replace("=", "'="));
        clean(table, "-", "--rejects", root + "/" + option);
        assertThat(root.resolve(file)).content().isEqualTo(table);
    }

    private String clean(String input, Object... arguments) {
        Run run = Run.in(
                root,
                input,
                Stream.concat(Stream.of("clean"), Stream.of(arguments)).toArray());
        assertThat(run.code()).as(run.err()).isZero();
        return run.out();
    }

    private Map<String, String> files(String folder) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.list(root.resolve(folder))) {
            for (Path file : files.toList()) {
                contents.put(String.valueOf(file.getFileName()), Files.readString(file));
            }
        }
        return contents;
    }
}
