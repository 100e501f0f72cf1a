package org.parasift.spark;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.ArticleCleaner;
import org.parasift.io.ArticleIO;
import org.parasift.io.Documents;
import org.parasift.io.document.Document;

/** The same paragraph rows give the same articles in every format, from a file, a pipe, the library and Spark. */
@Tag("slow")
class EveryInterfaceTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Only its context shows that the third line repeats the headline. */
    private static final Map<String, List<String>> ARTICLES = new TreeMap<>(Map.of(
            "a1",
            List.of(
                    "Kenya and Somalia agree to reopen their border",
                    "Kenya and Somalia agreed on Monday to reopen three border crossings after talks in Nairobi.",
                    "Kenya and Somalia agree to reopen their border",
                    "The two presidents said that troops would leave the disputed area by March.",
                    "Sign up for our newsletter"),
            "a2",
            List.of(
                    "Ceasefire talks resume in Geneva",
                    "Share this article",
                    "Negotiators from both governments met on Tuesday to discuss a ceasefire and an exchange of prisoners.",
                    "It took all night.")));

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void paragraphRowsAreCleanedAsTheirArticles(boolean numbered) throws IOException {
        Map<String, String> expected = new TreeMap<>();
        ARTICLES.forEach((id, lines) -> expected.put(
                id,
                ArticleCleaner.builtIn().clean(String.join("\n", lines)).text().strip()));
        List<Path> files = write(numbered);
        String labels =
                Local.parasift("predict", files.get(0), "--to", "labels").out();
        assertThat(labels).hasLineCount(9);
        for (Path file : files) {
            assertThat(fromLibrary(file)).as("library: %s", file).isEqualTo(expected);
            assertThat(fromSpark(file)).as("Spark: %s", file).isEqualTo(expected);
            assertThat(fromCommand(Local.parasift("clean", file, "--to", "jsonl")))
                    .as("file: %s", file)
                    .isEqualTo(expected);
            assertThat(Local.parasift("predict", file, "--to", "labels").out()).isEqualTo(labels);
            if (Files.isRegularFile(file) && !file.toString().endsWith(".parquet")) {
                String content = Files.readString(file);
                assertThat(fromCommand(Local.piped(content, "clean", "-", "--to", "jsonl")))
                        .as("pipe: %s", file)
                        .isEqualTo(expected);
                assertThat(Local.piped(content, "predict", "-", "--to", "labels")
                                .out())
                        .isEqualTo(labels);
            }
        }
    }

    @Test
    void theJobReportsFailedAndEmptiedRecordsAsCleanDoes() throws IOException {
        Path in = Files.writeString(folder.resolve("in.jsonl"), """
                {"text": "Share this article\\nSign up for our newsletter\\nAll rights reserved."}
                {"text": broken}
                """);
        Local.Run clean = Local.parasift("clean", in);
        Local.Run job = Local.spark(in, folder.resolve("out"));
        assertThat(job.code()).isEqualTo(clean.code()).isEqualTo(1);
        assertThat(List.of(job.err(), clean.err())).allMatch(messages -> messages.contains("1 emptied"));
        assertThat(Local.spark(in, folder.resolve("lenient"), "--lenient").code())
                .isZero();
    }

    private List<Path> write(boolean numbered) throws IOException {
        StringBuilder csv = new StringBuilder(numbered ? "article,paragraph,text\n" : "article,text\n");
        List<String> objects = new ArrayList<>();
        ARTICLES.forEach((id, lines) -> {
            for (int i = 0; i < lines.size(); i++) {
                csv.append(id + (numbered ? "," + i : "") + "," + lines.get(i) + "\n");
                objects.add("{\"article\": \"" + id + (numbered ? "\", \"paragraph\": " + i : "\"") + ", \"text\": \""
                        + lines.get(i) + "\"}");
            }
        });
        Path lines = Files.write(folder.resolve("in.jsonl"), objects);
        Path parquet = folder.resolve("parquet");
        Local.SPARK.read().json(lines.toString()).coalesce(1).write().parquet(parquet.toString());
        try (Stream<Path> parts = Files.list(parquet)) {
            return List.of(
                    Files.writeString(folder.resolve("in.csv"), csv),
                    Files.writeString(folder.resolve("in.tsv"), csv.toString().replace(',', '\t')),
                    lines,
                    Files.writeString(folder.resolve("in.json"), objects.toString()),
                    parts.filter(part -> part.toString().endsWith(".parquet"))
                            .findFirst()
                            .orElseThrow());
        }
    }

    private static Map<String, String> fromLibrary(Path file) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        try (Documents documents = ArticleIO.open(file)) {
            documents.forEachRemaining(document -> texts.put(
                    document.id(),
                    ((Document.Text) document)
                            .clean(ArticleCleaner.builtIn())
                            .text()
                            .strip()));
        }
        return texts;
    }

    /** The part size would divide a file of separate texts between tasks. */
    private Map<String, String> fromSpark(Path file) throws IOException {
        Path out = folder.resolve("out-" + file.getFileName());
        Local.Run run = Local.spark(file, out, "--to", "jsonl", "--part-size", "300");
        assertThat(run.code()).as(run.err()).isZero();
        Map<String, String> texts = new TreeMap<>();
        for (String line : Local.lines(out).toList()) {
            JsonNode row = JSON.readTree(line);
            String id = row.path("id").asText();
            texts.put(id, row.path("cleaned").asText().strip());
            assertThat(row.path("rows")).hasSameSizeAs(ARTICLES.get(id));
        }
        return texts;
    }

    /** Joins the texts of each article, which JSON input gets back as rows. */
    private static Map<String, String> fromCommand(Local.Run run) throws IOException {
        assertThat(run.code()).as(run.err()).isZero();
        Map<String, String> texts = new TreeMap<>();
        for (String line : run.out().lines().toList()) {
            JsonNode row = JSON.readTree(line);
            texts.merge(
                    row.path("parasift").path("id").asText(),
                    row.path("text").asText().strip(),
                    (earlier, later) -> (earlier + "\n" + later).strip());
        }
        return texts;
    }
}
