package org.parasift.spark;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.io.FileUtils;
import org.apache.spark.launcher.JavaModuleOptions;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.DataTypes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A corpus from files to files. */
@Tag("slow")
class ClassifyCorpusTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    @TempDir
    Path folder;

    @Test
    @Tag("ci")
    void seedsGetTheSameResultAsOnTheCommandLine() throws Exception {
        assertSameAsCommandLine(Local.PROJECT.resolve("seeds"));
    }

    /** In many parts, cut at lines, so that numbers of lines, which name records without an id, are right too. */
    @Test
    void tenThousandArticlesGetTheSameResultAsOnTheCommandLine() throws Exception {
        assertSameAsCommandLine(new GeneratedArticles(1).write(folder.resolve("articles.jsonl"), 10_000));
    }

    /** Packed tables, a crawl, a page and a text. */
    @Test
    void otherFormatsGetTheSameResultAsOnTheCommandLine() throws Exception {
        String page = "<html><body><p>Troops crossed the border.</p><p>Read more</p></body></html>";
        String fields =
                "WARC/1.0\r\nWARC-Type: %s\r\nWARC-Target-URI: %s\r\nContent-Type: text/%s\r\nContent-Length: %d\r\n\r\n%s\r\n\r\n";
        String crawl = fields.formatted("resource", "https://a.example/1", "html", page.length(), page)
                + fields.formatted("conversion", "https://a.example/2", "plain", 12, "Talks go on.");
        pack("crawl.warc.gz", crawl);
        pack("table.csv.gz", "id,text,n\na,Troops crossed the border.,1\nb,Subscribe now,2\n");
        pack("page.html.gz", page);
        pack("text.txt.gz", "Troops crossed the border.\n\nRead more\n");
        try (Stream<Path> files = Files.list(folder)) {
            assertSameAsCommandLine(files.sorted().toArray(Path[]::new));
        }
    }

    private void pack(String name, String text) throws IOException {
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(folder.resolve(name)))) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    private void assertSameAsCommandLine(Path... inputs) throws IOException {
        Path out = folder.resolve("out");
        Local.Run run =
                Local.spark(Stream.concat(Stream.of(inputs), Stream.of(out, "--to", "jsonl", "--part-size", "1m"))
                        .toArray());
        assertThat(run.code()).as(run.err()).isZero();
        Map<String, JsonNode> judged = byId(Local.lines(out), "");
        Map<String, JsonNode> verdicts = onCommandLine("classify", inputs);
        Map<String, JsonNode> clean = onCommandLine("clean", inputs);
        assertThat(judged.keySet()).isEqualTo(verdicts.keySet()).isEqualTo(clean.keySet());
        verdicts.forEach((id, expected) -> {
            JsonNode row = Objects.requireNonNull(judged.get(id));
            JsonNode paragraphs = expected.path("parasift").path("paragraphs");
            assertThat(row.path("paragraphs").size()).isEqualTo(paragraphs.size());
            for (int i = 0; i < paragraphs.size(); i++) {
                for (String field : List.of("index", "start", "end", "label", "probability", "decision")) {
                    assertThat(row.path("paragraphs").get(i).path(field).asText())
                            .as(id + " " + i + " " + field)
                            .isEqualTo(canonical(paragraphs.get(i).path(field)));
                }
            }
            JsonNode cleaned = Objects.requireNonNull(clean.get(id));
            assertThat(row.path("cleaned").asText())
                    .isEqualTo(cleaned.path("text").asText());
            for (String field : List.of("removed", "outcome", "status")) {
                assertThat(row.path(field)).isEqualTo(cleaned.path("parasift").path(field));
            }
        });
    }

    private static Map<String, JsonNode> onCommandLine(String verb, Path... inputs) throws IOException {
        Object[] arguments = Stream.concat(Stream.of(verb, "--to", "jsonl"), Stream.of(inputs))
                .toArray();
        return byId(Local.parasift(arguments).out().lines(), "parasift");
    }

    private static String canonical(JsonNode value) {
        return value.isDouble() ? Double.toString(value.doubleValue()) : value.asText();
    }

    private static Map<String, JsonNode> byId(Stream<String> lines, String ours) {
        Map<String, JsonNode> byId = new TreeMap<>();
        lines.forEach(line -> {
            JsonNode record = json(line);
            String id = (ours.isEmpty() ? record : record.path(ours)).path("id").asText();
            assertThat(byId.put(id, record)).as("another record " + id).isNull();
        });
        return byId;
    }

    private static JsonNode json(String line) {
        try {
            return MAPPER.readTree(line);
        } catch (IOException e) {
            throw new IllegalArgumentException(line, e);
        }
    }

    @Test
    void otherColumnsComeOutAsTheyWentIn() throws Exception {
        Path json = Files.writeString(folder.resolve("a.jsonl"), """
                {"id": "a", "body": "Troops crossed the border.", "n": 1.5, "tags": ["x", "y"], "status": "new",}
                {"id": "b", "body": "Talks go on.", "author": {"name": "Ö"}}
                """);
        Path out = folder.resolve("json");
        assertThat(Local.spark(json, out).code()).isZero();
        Dataset<Row> rows = Local.SPARK.read().parquet(out.toString()).orderBy("id");
        assertThat(rows.columns())
                .containsExactly(
                        "id",
                        "text",
                        "author",
                        "body",
                        "n",
                        "status",
                        "tags",
                        "paragraphs",
                        "cleaned",
                        "removed",
                        "outcome",
                        "parasift_status",
                        "reason",
                        "topic",
                        "topic_probability",
                        "title",
                        "parasift_author",
                        "published",
                        "language",
                        "url");
        assertThat(rows
                        .selectExpr("to_json(struct(author, body, n, status, tags, text, parasift_status))")
                        .collectAsList()
                        .stream()
                        .map(row -> row.getString(0)))
                .containsExactly(
                        "{\"body\":\"Troops crossed the border.\",\"n\":1.5,\"status\":\"new\",\"tags\":[\"x\",\"y\"],"
                                + "\"text\":\"Troops crossed the border.\",\"parasift_status\":\"ok\"}",
                        "{\"author\":{\"name\":\"Ö\"},\"body\":\"Talks go on.\",\"text\":\"Talks go on.\","
                                + "\"parasift_status\":\"ok\"}");

        Path table = Files.writeString(folder.resolve("a.csv"), "url;text;n\nu1;\"Troops; tanks\";007\nu2;Talks;\n");
        out = folder.resolve("csv");
        assertThat(Local.spark(table, out).code()).isZero();
        assertThat(Local.SPARK
                        .read()
                        .parquet(out.toString())
                        .orderBy("url")
                        .select("id", "text", "url", "n")
                        .collectAsList()
                        .toString())
                .isEqualTo("[[a:1,Troops; tanks,u1,007], [a:2,Talks,u2,]]");
    }

    @Test
    void theOutputOfAPrivateFileIsPrivate() throws Exception {
        Path table = Files.writeString(folder.resolve("a.csv"), "id,text\na,Troops crossed the border.\n");
        Files.setPosixFilePermissions(table, PosixFilePermissions.fromString("rw-------"));
        Path out = folder.resolve("out");
        assertThat(Local.spark(table, out).code()).isZero();
        assertThat(Files.getPosixFilePermissions(out)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void aColumnNumberReadsATableWithoutAHeader() throws Exception {
        Path table = Files.writeString(folder.resolve("a.csv"), "a,Troops crossed the border.\nb,Talks go on.\n");
        Path out = folder.resolve("out");
        Local.Run run = Local.spark(table, out, "--text-column", "2");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(Local.SPARK.read().parquet(out.toString()).select("text").collectAsList())
                .extracting(row -> row.getString(0))
                .containsExactlyInAnyOrder("Troops crossed the border.", "Talks go on.");
    }

    @Test
    void parquetIsReadByTheSameRules() throws Exception {
        Path in = folder.resolve("in");
        Local.SPARK
                .sql("select * from values (7L, 'Troops crossed the border.', timestamp'2026-01-02"
                        + " 03:04:05.678901', 1.10BD), (8L, null, null, 2.20BD), (9L, '<p>One.</p><p>Two.</p>',"
                        + " null, null) as t(doc_id, Body, at, price)")
                .coalesce(1)
                .write()
                .parquet(in.toString());
        Path out = folder.resolve("out");
        Local.Run run = Local.spark(in, out);
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.err()).contains("done      3 records").doesNotContain("failed");
        Dataset<Row> rows = Local.SPARK.read().parquet(out.toString()).orderBy("id");
        assertThat(rows.select("id", "text", "doc_id", "Body", "at", "price", "status")
                        .collectAsList()
                        .toString())
                .isEqualTo("[[7,Troops crossed the border.,7,Troops crossed the border.,2026-01-02"
                        + " 03:04:05.678901,1.10,ok], [8,null,8,null,null,2.20,ok], [9,One.\n\n"
                        + "Two.\n"
                        + ",9,<p>One.</p><p>Two.</p>,null,null,ok]]");
    }

    @Test
    void foldersOfParquetNameRecordsAndColumns() throws Exception {
        Path written = folder.resolve("written");
        Local.SPARK
                .sql("select * from values ('One.', 'cnn'), ('Two.', 'a:b'), ('Three.', null) as t(text, site)")
                .coalesce(1)
                .write()
                .partitionBy("site")
                .parquet(written.toString());
        Path in = folder.resolve("in 100%");
        try (Stream<Path> files = Files.walk(written)) {
            for (Path file :
                    files.filter(name -> name.toString().endsWith(".parquet")).toList()) {
                Path to = in.resolve(written.relativize(file)).resolveSibling("a[1].parquet");
                Files.createDirectories(to.getParent());
                Files.copy(file, to);
            }
        }
        Files.copy(in.resolve("site=cnn/a[1].parquet"), in.resolve("beside.parquet"));
        Path out = folder.resolve("out");
        Local.Run run = Local.spark(in, out);
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(Local.SPARK
                        .read()
                        .parquet(out.toString())
                        .orderBy("id")
                        .select("id", "text", "site")
                        .collectAsList()
                        .toString())
                .isEqualTo("[[beside:1,One.,null], [site=__HIVE_DEFAULT_PARTITION__/a[1]:1,Three.,null],"
                        + " [site=a%3Ab/a[1]:1,Two.,a:b], [site=cnn/a[1]:1,One.,cnn]]");
    }

    @Test
    void namesOfFilesThatAreThereAreNoPatterns() throws Exception {
        Path in = Files.createDirectory(folder.resolve("in"));
        Path file = new GeneratedArticles(4).write(in.resolve("a[1]{b}*?.jsonl"), 20);
        new GeneratedArticles(5).write(in.resolve("a1b.jsonl"), 3);
        assertThat(count(in, "--part-size", "8k")).isEqualTo(23);
        assertThat(count(file)).isEqualTo(20);
        assertThat(count(in.resolve("a[0-9]*.jsonl"))).isEqualTo(3);
    }

    private long count(Object... arguments) throws IOException {
        Path out = folder.resolve("counted");
        List<Object> all = new ArrayList<>(List.of(arguments));
        all.add(1, out);
        Local.Run run = Local.spark(all.toArray());
        assertThat(run.code()).as(run.err()).isZero();
        long count = Local.SPARK.read().parquet(out.toString()).count();
        FileUtils.deleteDirectory(out.toFile());
        return count;
    }

    /** As for Spark, which begins other names of its own with a low line. */
    @Test
    void foldersOfColumnsMayBeginWithALowLine() throws Exception {
        Path in = folder.resolve("in");
        for (String name : List.of("_day=1/part-0", "_temporary/part-0", "_SUCCESS", "b._COPYING_")) {
            Files.createDirectories(in.resolve(name).getParent());
            Files.writeString(in.resolve(name), "Troops crossed the border.");
        }
        assertThat(count(in)).isEqualTo(1);
        assertThat(count(in.resolve("*"))).isEqualTo(1);
        Path table = folder.resolve("table");
        Local.SPARK
                .sql("select 'Troops crossed the border.' as text, 1 as _day")
                .write()
                .partitionBy("_day")
                .parquet(table.toString());
        Path out = folder.resolve("out");
        assertThat(Local.spark(table, out).code()).isZero();
        assertThat(Local.SPARK
                        .read()
                        .parquet(out.toString())
                        .select("_day")
                        .first()
                        .getString(0))
                .isEqualTo("1");
    }

    @Test
    void badRecordsBecomeRowsThatSayWhyAndAreCounted() throws Exception {
        Path file = folder.resolve("bad.jsonl");
        Files.writeString(file, """
                {"id": "null", "text": null, "url": "u1"}
                {"id": "number", "text": 5, "url": "u2"}
                {"id": "half", "text": "Troops \\ud83d crossed."}
                {"id": "large", "text": "%s"}
                {"id": "good", "text": "Troops crossed the border."}
                {"id": "broken", "text": "Troops
                """.formatted("x".repeat(3000)));
        Path out = folder.resolve("out");
        Local.Run run = Local.spark(file, out, "--largest-record", "2k");
        assertThat(run.code()).isOne();
        assertThat(run.err()).contains("done      6 records read, 4 failed (");
        Map<String, String> reasons = new TreeMap<>();
        Dataset<Row> rows = Local.SPARK.read().parquet(out.toString());
        for (Row row : rows.select("id", "status", "reason", "url").collectAsList()) {
            reasons.put(row.getString(0), row.getString(1) + " " + row.getString(2) + " " + row.getString(3));
        }
        assertThat(reasons).hasSize(6).containsEntry("good", "ok null null");
        assertThat(reasons.get("null")).isEqualTo("ok null u1");
        assertThat(reasons.get("number")).startsWith("error ").contains(":2: ").endsWith(" u2");
        assertThat(reasons.get("half")).contains("half of a surrogate pair at char 7");
        assertThat(reasons.get("large")).contains("a record of more than 2048 bytes");
        assertThat(Local.spark(file, folder.resolve("lenient"), "--lenient").code())
                .isZero();
    }

    @Test
    void aTextOf100MegabytesIsAnErrorAmongOthers() throws Exception {
        Path in = Files.createDirectory(folder.resolve("in"));
        byte[] megabyte = "Talks go on. ".repeat(1 << 17).substring(0, 1 << 20).getBytes(StandardCharsets.UTF_8);
        for (String name : List.of("lines.jsonl", "text.txt")) {
            try (OutputStream out = Files.newOutputStream(in.resolve(name))) {
                boolean json = name.endsWith("jsonl");
                out.write((json ? "{\"id\": \"a\", \"text\": \"Talks go on.\"}\n{\"text\": \"" : "")
                        .getBytes(StandardCharsets.UTF_8));
                for (int i = 0; i < 100; i++) {
                    out.write(megabyte);
                }
                out.write((json ? "\"}\n{\"id\": \"b\", \"text\": \"Talks go on.\"}\n" : "")
                        .getBytes(StandardCharsets.UTF_8));
            }
        }
        Path out = folder.resolve("out");
        assertThat(Local.spark(in, out).err()).contains("4 records read, 2 failed (");
        assertThat(
                        Local.SPARK
                                .read()
                                .parquet(out.toString())
                                .selectExpr("concat(id, ' ', status)")
                                .collectAsList()
                                .stream()
                                .map(row -> row.getString(0)))
                .containsExactlyInAnyOrder("a ok", "lines:2 error", "b ok", "text error");
    }

    /** Neither for the types of columns, where it would have to fit into memory. */
    @Test
    void aRecordThatIsTooLargeIsNotReadAtAll() throws Exception {
        String line = "{\"text\": \"%s\", \"n\": %s}\n";
        Path file = Files.writeString(
                folder.resolve("large.jsonl"),
                line.formatted("Talks go on. ".repeat(100), 1).repeat(3) + line.formatted("x".repeat(3000), "\"one\""));
        Path out = folder.resolve("out");
        assertThat(Local.spark(file, out, "--largest-record", "2k", "--part-size", "2k")
                        .err())
                .contains("4 records read, 1 failed (a record of more than 2048 bytes)");
        assertThat(Local.SPARK
                        .read()
                        .parquet(out.toString())
                        .schema()
                        .apply("n")
                        .dataType())
                .isEqualTo(DataTypes.LongType);
    }

    /** As on the command line: an object is a text if the user says that every line is one. */
    @Test
    void theFormatThatIsAskedForCounts() throws Exception {
        Path input = new GeneratedArticles(2).write(folder.resolve("articles.jsonl"), 60);
        Path out = folder.resolve("out");
        assertThat(Local.spark(input, out, "--part-size", "8k", "--from", "lines")
                        .code())
                .isZero();
        assertThat(Local.SPARK.read().parquet(out.toString()).select("text").collectAsList().stream()
                        .map(row -> row.getString(0).strip()))
                .containsExactlyElementsOf(Files.readAllLines(input));
    }

    @Test
    @Tag("ci")
    void optionsOfTheVirtualMachineAreThoseThatSparkAsksFor() throws Exception {
        List<String> wanted = Arrays.stream(JavaModuleOptions.defaultModuleOptionArray())
                .filter(option -> !option.contains("incubator")) // for linear algebra, with a warning at every start
                .filter(option -> !option.contains("sun.security.action")) // absent from JDK 25, which warns
                .toList();
        assertThat(Files.readAllLines(Local.PROJECT.resolve("spark/java.options")))
                .isEqualTo(wanted);
    }
}
