package org.parasift.io;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.record.JsonObject;

/** A column of teasers yields to that of their articles, in every format and in files and streams alike. */
class TeaserColumnsTest {
    private static final String LEAD = "The envoys of both countries met in Geneva on day ROW to discuss a ceasefire.";
    private static final String MIDDLE = "They agreed to reopen the northern crossing for aid convoys and traders. ";
    private static final String LAST = "The talks resume in week ROW.";
    private static final String STORY = LEAD + "\n" + MIDDLE.repeat(3).strip() + "\n" + LAST;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # Teasers
        text    | The envoys of both count...          | body         | STORY                  | true
        text    | LEAD They agr… [+240 chars]          | fulldoc_text | STORY                  | true
        content | The envoys of both countries […]     | article      | STORY                  | true
        text    | The envoys of both count…            | html         | <p>STORY</p>           | true
        text    | LEAD␊They agreed to reopen the north | raw_text     | STORY                  | true
        text    | LEAD                                 | full_text    | Talks resume␊STORY     | true
        text    | Hopes rise for a truce on day ROW.   | content      | <p>STORY</p>           | true
        # A sentence beside its article
        text    | LAST                                 | body         | STORY                  | false
        text    | LEAD                                 | article      | STORY                  | false
        # A copy in markup
        text    | STORY                                | html         | <p>STORY STORY</p>     | false
        text    | LEAD                                 | content      | <html>STORY</html>     | false
        text    | LEAD                                 | markdown     | STORY                  | false
        # A cleaned text beside its original
        text    | LEAD                                 | raw_text     | STORY                  | false
        text    | STORY                                | content      | STORY␊STORY            | false
        text    | LEAD And so on...                    | raw_text     | LEAD And so on...␊STORY | false
        # Another text
        text    | A reader wonders on day ROW...       | reply_text   | STORY                  | false
        """)
    void onlyATeaserYields(String name, String text, String otherName, String other, boolean yields)
            throws IOException {
        List<List<String>> table = new ArrayList<>(List.of(List.of(name, otherName)));
        IntStream.range(0, 6).forEach(row -> table.add(List.of(filled(text, row), filled(other, row))));
        Map<String, byte[]> files = Map.of(
                "a.csv", TableFiles.csv(table),
                "a.jsonl", TableFiles.jsonLines(table),
                "a.xlsx", TableFiles.xlsx(List.of(table)),
                "a.parquet", TableFiles.parquet(table));

        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Path path = Files.write(folder.resolve(file.getKey()), file.getValue());
            List<String> expected =
                    texts(InputDocuments.open(path, ReadSettings.DEFAULT.withText(yields ? otherName : name)));

            assertThat(texts(InputDocuments.open(path, ReadSettings.DEFAULT)))
                    .as(file.getKey())
                    .isEqualTo(expected);
            assertThat(texts(InputDocuments.open(
                            new ByteArrayInputStream(file.getValue()), file.getKey(), ReadSettings.DEFAULT)))
                    .as(file.getKey())
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        [ALL]                                         => {"text": TEASER, "body": STORY}
        {"message": "ok", "data": {"items": [ALL]}}   => {"text": TEASER, "body": STORY}
        [ALL]                                         => {"data": {"text": TEASER, "body": STORY}}
        [ALL]                                         => {"text": TEASER, "article": {"body": STORY}}
        [ALL]                                         => {"text": TEASER, "paragraphs": [STORY]}
        """)
    void aTeaserYieldsInAnyLayoutOfJson(String layout, String record) throws IOException {
        // Together the records are longer than the sample.
        String all = IntStream.range(0, 3000)
                .mapToObj(row -> record.replace("TEASER", JsonObject.quote(filled(LEAD, row) + " They…"))
                        .replace("STORY", JsonObject.quote(filled(STORY, row))))
                .collect(Collectors.joining(", "));
        Path file =
                Files.write(folder.resolve("a.json"), layout.replace("ALL", all).getBytes(UTF_8));

        assertThat(texts(InputDocuments.open(file, ReadSettings.DEFAULT)))
                .hasSize(3000)
                .allMatch(text -> text.contains("week"));
    }

    @Test
    void aTextThatIsNamedOrLabelledOrAParagraphStays() throws IOException {
        assertThat(read("text,body", "The envoys of both…,\"STORY\"", ReadSettings.DEFAULT.withText("text")))
                .noneMatch(text -> text.contains("week"));
        assertThat(read("text,body", "The envoys of both…,\"STORY\"", ReadSettings.DEFAULT.withWhole(true)))
                .noneMatch(text -> text.contains("week"));
        assertThat(read("text,label,body", "LEAD,1,\"STORY\"", ReadSettings.DEFAULT))
                .noneMatch(text -> text.contains("week"));
        assertThat(read("text,body", "Line ROW of the page,\"" + filled(STORY, 0) + "\"", ReadSettings.DEFAULT))
                .noneMatch(text -> text.contains("week"));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        a.csv   => text,body␊ => TEASER,STORY␊                     => "Only here.",␊
        a.jsonl => ``         => {"text": TEASER, "body": STORY}␊  => {"text": "Only here."}␊
        a.jsonl => ``         => {"text": TEASER, "body": STORY}␊  => {"text": "Only here.", "body": null}␊
        """)
    void aRecordWithoutTheArticleKeepsItsOwnText(String name, String header, String row, String last)
            throws IOException {
        String rows = IntStream.range(0, 6)
                .mapToObj(i -> row.replace("TEASER", '"' + filled(LEAD, i) + " They…\"")
                        .replace("STORY", '"' + filled(STORY, i).replace('\n', ' ') + '"'))
                .collect(Collectors.joining());
        Path file = Files.writeString(folder.resolve(name), (header + rows + last).replace('␊', '\n'));

        List<String> texts = texts(InputDocuments.open(file, ReadSettings.DEFAULT));
        assertThat(texts.getFirst()).contains("week");
        assertThat(texts.getLast()).isEqualTo("Only here.");
    }

    private List<String> read(String header, String row, ReadSettings options) throws IOException {
        String rows = IntStream.range(0, 6).mapToObj(i -> filled(row, i) + "\n").collect(Collectors.joining());
        return texts(InputDocuments.open(Files.writeString(folder.resolve("a.csv"), header + "\n" + rows), options));
    }

    private static String filled(String cell, int row) {
        return cell.replace("STORY", STORY)
                .replace("LEAD", LEAD)
                .replace("LAST", LAST)
                .replace('␊', '\n')
                .replace("ROW", Integer.toString(row));
    }

    private static List<String> texts(InputDocuments documents) throws IOException {
        try (documents) {
            List<String> texts = new ArrayList<>();
            documents.forEachRemaining(document ->
                    texts.add(((InputDocument.Text) document).article().text()));
            return texts;
        }
    }
}
