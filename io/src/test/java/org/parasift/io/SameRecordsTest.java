package org.parasift.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ArticleCleaner;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.data.DataReaders;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.write.CleanedRecords;
import org.parasift.io.internal.write.OutputTarget;

/** The same records give the same results as CSV, JSONL, xlsx and Parquet. */
class SameRecordsTest {
    private static final int CASE_FACTOR = Integer.getInteger("parasift.caseFactor", 1);

    private static final List<String> WORDS =
            List.of("talks", "Malmö", "\"truce\"", "1,200", "a;b", "R&D", "x|y", "停火", "🕊", "it's", "None", "=", "\\");
    private static final List<String> TEXT_NAMES =
            List.of("text", "Body", "full_text", "post_content", "body.text", "text.value", "data.content");
    private static final List<List<List<String>>> TITLES = List.of(
            List.of(),
            List.of(List.of("Scraped news content")),
            List.of(List.of(""), List.of("Export of Monday"), List.of("")));

    private Random random = new Random(0);

    @Test
    void wholeTexts() throws IOException {
        for (int seed = 0; seed < 6 * CASE_FACTOR; seed++) {
            random = new Random(seed);
            boolean ids = random.nextBoolean();
            List<List<String>> table = new ArrayList<>();
            table.add(List.of(ids ? pick(List.of("id", "Doc ID")) : "note", pick(TEXT_NAMES), "title"));
            List<String> expected = new ArrayList<>();
            for (int row = 1, rows = 1 + random.nextInt(40); row <= rows; row++) {
                List<String> paragraphs = paragraphs();
                String id = random.nextInt(5) == 0 ? "" : "00" + row;
                String title = sentence();
                table.add(List.of(id, stored(paragraphs), title));
                expected.add((ids && !id.isEmpty() ? id : "in:" + row) + "/" + title + paragraphs);
            }
            check(seed, table, ReadSettings.DEFAULT, expected);
        }
    }

    @Test
    void paragraphRowsInAnyOrder() throws IOException {
        for (int seed = 0; seed < 6 * CASE_FACTOR; seed++) {
            random = new Random(seed);
            List<List<String>> table = new ArrayList<>();
            Map<String, List<String>> articles = new LinkedHashMap<>();
            for (int article = random.nextInt(8); article >= 0; article--) {
                List<String> paragraphs = paragraphs();
                articles.put("a" + article, paragraphs);
                for (int i = 0; i < paragraphs.size(); i++) {
                    table.add(List.of("a" + article, Integer.toString(i), paragraphs.get(i)));
                }
            }
            Collections.shuffle(table, random);
            List<String> expected = table.stream()
                    .map(row -> row.get(0))
                    .distinct()
                    .map(id -> id + "/" + articles.get(id))
                    .toList();
            table.add(0, List.of("article", "paragraph", pick(TEXT_NAMES)));
            check(seed, table, ReadSettings.DEFAULT, expected);
        }
    }

    @Test
    void rowsWithoutNumbersAreJoinedInEveryFormat() throws IOException {
        List<List<String>> table = List.of(
                List.of("doc_id", "text"),
                List.of("d1", "Talks resume"),
                List.of("d1", "The envoys met on Monday."),
                List.of("d2", "Talks end"));
        for (Map.Entry<String, byte[]> file : unsplitFiles(table).entrySet()) {
            try (InputDocuments documents = open(file, ReadSettings.DEFAULT)) {
                assertThat(describe(documents))
                        .as(file.getKey())
                        .containsExactly("d1/[Talks resume, The envoys met on Monday.]", "d2/[Talks end]");
            }
        }
    }

    @Test
    void ambiguousRowsFailInEveryFormatUntilAProgramDecides() throws IOException {
        List<List<String>> table = List.of(
                List.of("url", "text"),
                List.of("u", "Talks resume"),
                List.of("u", "Envoys met."),
                List.of("u", "They left."));
        for (Map.Entry<String, byte[]> file : unsplitFiles(table).entrySet()) {
            try (InputDocuments undecided = open(file, ReadSettings.DEFAULT);
                    InputDocuments joined = open(file, ReadSettings.DEFAULT.withArticle("url"));
                    InputDocuments separate = open(file, ReadSettings.DEFAULT.withArticle(""))) {
                assertThat(new Documents(undecided))
                        .toIterable()
                        .singleElement()
                        .asString()
                        .contains("ReadOptions.withArticle(\"url\")", "ReadOptions.withArticle(\"\")");
                assertThat(describe(joined)).containsExactly("u/[Talks resume, Envoys met., They left.]");
                assertThat(describe(separate)).hasSize(3);
            }
        }
    }

    @Test
    void aTextColumnOfIdsIsReplacedUnlessItIsNamed(@TempDir Path folder) throws IOException {
        List<List<String>> table =
                List.of(List.of("id", "text", "story"), List.of("a", "1001", "The envoys met again."));
        for (Map.Entry<String, byte[]> file : unsplitFiles(table).entrySet()) {
            Path path = Files.write(folder.resolve(file.getKey()), file.getValue());
            try (InputDocuments stream = open(file, ReadSettings.DEFAULT);
                    InputDocuments stored = InputDocuments.open(path, ReadSettings.DEFAULT);
                    InputDocuments named = InputDocuments.open(path, ReadSettings.DEFAULT.withText("text"))) {
                assertThat(describe(stream)).as(file.getKey()).containsExactly("a/[The envoys met again.]");
                assertThat(describe(stored)).as(file.getKey()).containsExactly("a/[The envoys met again.]");
                assertThat(stored.notices().lines()).anyMatch(line -> line.contains("read from 'story'"));
                assertThat(describe(named)).as(file.getKey()).containsExactly("a/[1001]");
            }
        }
    }

    @Test
    void theSentencesOfARecordAreNotSkippedRecords() throws IOException {
        String sentence =
                "The envoys of both countries met in Geneva on Monday, and agreed to meet again in the spring.";
        String line = "{\"text\": \"Talks resume\\n" + sentence + "\", \"scores\": [{\"sentence\": \"" + sentence
                + "\"}], \"replies\": [{\"text\": \"" + sentence.replace("Geneva", "Vienna") + "\"}]}";
        try (InputDocuments documents =
                open(Map.entry("in.jsonl", line.getBytes(StandardCharsets.UTF_8)), ReadSettings.DEFAULT)) {
            assertThat(describe(documents)).hasSize(1);
            assertThat(documents.notices().skipped()).containsExactly(Map.entry("a text nested in another record", 1L));
        }
    }

    private static Map<String, byte[]> unsplitFiles(List<List<String>> table) throws IOException {
        return Map.of(
                "in.csv", TableFiles.csv(table),
                "in.jsonl", TableFiles.jsonLines(table),
                "in.xlsx", TableFiles.xlsx(List.of(table)),
                "in.parquet", TableFiles.parquet(table));
    }

    @Test
    void paragraphRowsKeepTheirTitleAndSite() throws IOException {
        List<List<String>> table = List.of(
                List.of("story", "paragraph", "title", "site", "text"),
                List.of("a", "0", "Talks resume", "example.org", "The envoys met on Monday."),
                List.of("a", "1", "Talks resume", "example.org", "They will meet again."));
        ReadSettings options = ReadSettings.DEFAULT.withArticle("story");
        for (Map.Entry<String, byte[]> file : files(table, List.of()).entrySet()) {
            try (InputDocuments documents = open(file, options)) {
                InputDocument.Text text = (InputDocument.Text) documents.next();
                assertThat(text.article().paragraphs()).as(file.getKey()).hasSize(2);
                assertThat(text.title()).as(file.getKey()).isEqualTo("Talks resume");
                assertThat(text.site()).as(file.getKey()).isEqualTo("example.org");
                CleanedRecords output = writer(OutputFormat.JSONL);
                assertThat(output.prepare(text, text.clean(ArticleCleaner.builtIn()), "", Optional.empty())
                                .get()
                                .text())
                        .as(file.getKey())
                        .containsIgnoringWhitespaces("\"title\": \"Talks resume\", \"site\": \"example.org\"");
            }
        }
    }

    @Test
    void aMemberOfALaterParagraphRowGetsAColumn() throws IOException {
        byte[] lines = """
                {"article": "a", "paragraph": 0, "text": "The envoys met on Monday."}
                {"article": "a", "paragraph": 1, "text": "They will meet again.", "note": "x"}
                """.getBytes(StandardCharsets.UTF_8);
        try (InputDocuments documents = open(Map.entry("in.jsonl", lines), ReadSettings.DEFAULT)) {
            InputDocument.Text text = (InputDocument.Text) documents.next();
            CleanedRecords output = writer(OutputFormat.CSV);
            output.expect(text);
            assertThat(output.prepare(text, text.clean(ArticleCleaner.builtIn()), "", Optional.empty())
                            .get()
                            .text())
                    .startsWith("article,paragraph,text,note\n")
                    .endsWith(",x\n");
        }
    }

    @Test
    void aSnippetThatIsReadIsReported() throws IOException {
        String story = "The envoys met on Monday. ".repeat(20);
        for (String text : List.of("The envoys met on…", "The envoys met.", story)) {
            List<List<String>> table = List.of(List.of("text", "full_text"), List.of(text, story));
            for (Map.Entry<String, byte[]> file : files(table, List.of()).entrySet()) {
                try (InputDocuments documents = open(file, ReadSettings.DEFAULT.withText("text"))) {
                    assertThat(describe(documents)).containsExactly("in:1/[" + text.strip() + "]");
                    assertThat(documents.notices().lines())
                            .as(file.getKey())
                            .hasSize(text.equals(story) ? 0 : 1)
                            .allMatch(line -> line.contains("--text-column 'full_text'"));
                }
            }
        }
    }

    @Test
    void onlyAcceptedProdigyLabelsCount() throws IOException {
        List<List<String>> table = List.of(
                List.of("text", "label", "answer"),
                List.of("One.", "spam", "accept"),
                List.of("Two.", "spam", "reject"),
                List.of("Three.", "spam", "ignore"));
        FieldNames fields = new FieldNames(Map.of(Field.TEXT, "text", Field.LABEL, "label"));
        RecordOptions options = new RecordOptions("in", fields, Optional.empty(), false, 1 << 20);
        for (byte[] file : files(table, List.of()).values()) {
            try (DataReader reader = DataReaders.open(new ByteArrayInputStream(file), options, Optional.empty())) {
                List<String> labels = new ArrayList<>();
                for (DataRecord record = reader.next(); record != null; record = reader.next()) {
                    labels.add(record.text(Field.LABEL));
                }
                assertThat(labels).containsExactly("spam", "", "");
                assertThat(reader.notices().lines()).hasSize(2).allMatch(line -> line.contains("Prodigy"));
            }
        }
    }

    @Test
    void partitionFoldersBecomeColumnsAndPartOfTheId(@TempDir Path root) throws IOException {
        for (String folder : List.of("title=A%2Fb+c", "title=__HIVE_DEFAULT_PARTITION__")) {
            Files.write(
                    Files.createDirectory(root.resolve(folder)).resolve("part-0.parquet"),
                    TableFiles.parquet(List.of(List.of("text"), List.of("One."))));
        }
        Files.createFile(root.resolve("_SUCCESS"));
        String first = "title=A%2Fb+c/part-0:1/A/b+c[One.]";
        try (InputDocuments all = InputDocuments.open(root, ReadSettings.DEFAULT);
                InputDocuments one =
                        InputDocuments.open(root.resolve("title=A%2Fb+c/part-0.parquet"), ReadSettings.DEFAULT)) {
            assertThat(describe(all)).containsExactly(first, "title=__HIVE_DEFAULT_PARTITION__/part-0:1/[One.]");
            assertThat(describe(one)).containsExactly(first);
        }
    }

    private void check(int seed, List<List<String>> table, ReadSettings options, List<String> expected)
            throws IOException {
        for (Map.Entry<String, byte[]> file : files(table, pick(TITLES)).entrySet()) {
            try (InputDocuments documents = open(file, options)) {
                assertThat(describe(documents))
                        .as("seed %d, %s, columns %s", seed, file.getKey(), table.get(0))
                        .isEqualTo(expected);
                assertThat(documents.notices().skipped()).isEmpty();
            }
        }
    }

    /** Splits the table in two: the workbook gets two sheets, and the CSV file a repeated header. */
    private Map<String, byte[]> files(List<List<String>> table, List<List<String>> title) throws IOException {
        int cut = 1 + random.nextInt(table.size());
        List<List<String>> first = new ArrayList<>(title);
        first.addAll(table.subList(0, cut));
        List<List<String>> second = new ArrayList<>(table.subList(cut, table.size()));
        second.add(0, table.get(0));
        List<List<String>> both = new ArrayList<>(first);
        both.addAll(table.size() > 4 ? second : second.subList(1, second.size()));
        return Map.of(
                "in.csv", TableFiles.csv(both),
                "in.jsonl", TableFiles.jsonLines(table),
                "in.xlsx", TableFiles.xlsx(List.of(first, second)),
                "in.parquet", TableFiles.parquet(table));
    }

    private static InputDocuments open(Map.Entry<String, byte[]> file, ReadSettings options) throws IOException {
        return InputDocuments.open(new ByteArrayInputStream(file.getValue()), file.getKey(), options);
    }

    private static List<String> describe(InputDocuments documents) {
        List<String> described = new ArrayList<>();
        documents.forEachRemaining(document -> described.add(
                document instanceof InputDocument.Text text
                        ? text.id() + "/" + text.title()
                                + text.article().paragraphs().stream()
                                        .map(text.article()::text)
                                        .toList()
                        : document.toString()));
        return described;
    }

    /** Stores paragraphs as lines, as a JSON list or as JSON blocks. */
    private String stored(List<String> paragraphs) {
        String part = pick(List.of("", "%", "{\"type\": \"text\", \"content\": %}"));
        return part.isEmpty()
                ? String.join("\n", paragraphs)
                : paragraphs.stream()
                        .map(text -> part.replace("%", JsonObject.quote(text)))
                        .toList()
                        .toString();
    }

    private List<String> paragraphs() {
        List<String> paragraphs = new ArrayList<>();
        for (int i = random.nextInt(4); i >= 0; i--) {
            paragraphs.add(sentence());
        }
        return paragraphs;
    }

    private String sentence() {
        return pick(WORDS) + " " + pick(WORDS) + " " + pick(WORDS) + ".";
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static CleanedRecords writer(OutputFormat format) {
        OutputTarget target = new OutputTarget(format, OutputTarget.Choice.OPTION, OutputTarget.Scope.SEVERAL_FILES);
        return new CleanedRecords(new CleanedRecords.Options(target, false, false, false, false), false);
    }
}
