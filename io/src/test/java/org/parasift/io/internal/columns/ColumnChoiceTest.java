package org.parasift.io.internal.columns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.field.Field;

/** In the tables, a row is repeated with its placeholders filled in, and - stands for no change or no note. */
class ColumnChoiceTest {
    private static final int ROWS = 24;
    private static final Map<Field, String> UNLABELLED =
            Map.of(Field.TEXT, "text", Field.ARTICLE, "article", Field.PARAGRAPH, "paragraph");
    private static final Map<Field, String> LABELLED = Map.of(Field.TEXT, "text", Field.LABEL, "label");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            text,title,label,topic    | TEXT,A title ROW,LABEL,tPART | -        | -
            text,note,label           | WORD,A long note ROW,LABEL   | -        | -
            text,note,label           | 会谈恢复WORD,A note ROW,LABEL    | -        | -
            sentence,label            | TEXT,LABEL                   | sentence | read from 'sentence'
            title,body,label          | A short title ROW,TEXT,LABEL | body     | could also be in 'title'
            TITLE,label,STORY         | TEXT,LABEL,dQPARTxWm         | TITLE    | because 'STORY' holds ids
            story,line,label          | a-new-WORD,TEXT,LABEL        | line     | because 'story' holds ids
            story,line,label          | PART,TEXT,LABEL              | line     | because 'story' holds numbers
            story,line,label          | PART,การเจรจากลับมาอีกครั้งROW,LABEL | line     | because 'story' holds numbers
            story,sentence,label      | docPART,WORD,LABEL           | sentence | because 'story' holds ids
            text,quote,label          | ROW,TEXT,LABEL               | quote    | because 'text' holds numbers
            text,maintext,label       | ,TEXT,LABEL                  | maintext | because 'text' is empty
            text,title,label          | A-ROW,TEXT,LABEL             | -        | holds ids, which are read as texts; the text may be in 'title'
            text,label                | ROW,LABEL                    | -        | 'text' holds numbers, which are read as texts
            sentence,label,article    | TEXT,LABEL,CONTEXT           | sentence | because 'article' repeats its values
            quote,label,body          | TEXT,LABEL,CONTEXT           | quote    | because 'body' repeats its values
            body,label,why            | The same in PART,LABEL,TEXT  | body     | could also be in 'why'
            content,message,label     | news,TEXT,LABEL              | message  | 'content' has only a word or two
            text,target,stance        | TEXT,tPART,LABEL             | -        | label could also be in 'stance'
            text,category,source,year | TEXT,LABEL,sPART,200PART     | -        | -
            text,label,class          | TEXT,WORD,LABEL              | -        | label could also be in 'class'
            ``                        | {"story": "sPART", "q": "TEXT", "label": LABEL}     | q        | 'story' holds ids
            ``                        | {"text": null, "maintext": "TEXT", "label": LABEL}  | maintext | 'text' is empty
            ``                        | {"text": "TEXT", "tag": "tPART", "mood": LABEL}     | -        | could also be in 'mood'
            """)
    void labelledData(String header, String row, String text, String note) {
        assertChoice(table(header, row, ROWS), new ColumnRequest(LABELLED, Set.of(), Map.of(), false), text, note);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            24 | title,body       | A new title ROW,TEXT | -        | -
            24 | article,sentence | docPART,TEXT         | sentence | 'article' holds ids
            1  | article,sentence | Reuters,TEXT         | sentence | 'article' has only a word or two
            24 | article,sentence | TEXT,A few words ROW | -        | could also be in 'sentence'
            24 | title,story      | TEXT,PART            | title    | 'story' holds numbers
            1  | title,body       | TEXT,2024            | -        | the text may be in 'title'
            24 | title,text       | TEXT,                | -        | 'text' is empty; the text may be in 'title'
            1  | ``               | {"text": "42"}       | -        | -
            1  | ``               | {"text": null, "title": "A short title", "maintext": "TEXT"} | maintext | 'text' is empty
            1  | ``               | {"text": null, "maintext": "TEXT", "images": [{"alt": "A"}]} | maintext | 'text' is empty
            1  | ``               | {"text": "", "html": "<p>TEXT</p>"}                          | -        | may be in 'html'
            1  | ``               | {"html": "", "markdown": "TEXT"}                             | -        | -
            """)
    void unlabelledData(int rows, String header, String row, String text, String note) {
        assertChoice(table(header, row, rows), new ColumnRequest(UNLABELLED, Set.of(), Map.of(), true), text, note);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            sentence  | article,sentence       | A few words ROW,TEXT | sentence | -
            sentence  | id,sentence            | ROW,TEXT            | -        | -
            body      | text,body              | A few words ROW,TEXT | body     | could also be in 'text'
            paragraph | article,paragraph,text | nPART,ROW,TEXT      | text     | 'paragraph' holds numbers
            quote     | quote,text             | ,TEXT               | text     | 'quote' is empty
            sku       | sku,text               | A-ROW,TEXT          | sku      | 'sku' holds ids
            """)
    void aTrainingColumn(String recorded, String header, String row, String text, String note) {
        ColumnRequest request = new ColumnRequest(UNLABELLED, Set.of(), Map.of(Field.TEXT, recorded), true);
        assertChoice(table(header, row, ROWS), request, text, note);
    }

    @Test
    void aColumnThatTheUserNamedIsNeverReplaced() {
        ColumnRequest request = new ColumnRequest(UNLABELLED, Set.of(Field.TEXT), Map.of(), true);
        assertChoice(table("text,body", "ROW,TEXT", ROWS), request, "-", "'text' holds numbers");
    }

    @Test
    void aFewEmptyCellsDoNotReplaceAColumn() {
        TableSource file = table("text,body\n,The first has no text", "TEXT,Some other words ROW", ROWS);
        assertChoice(file, new ColumnRequest(UNLABELLED, Set.of(), Map.of(), true), "-", "-");
    }

    @Test
    void aTableInsideAnArticleIsNotExamined() {
        TableSource page = source("a.md", "# Results\n\nstory|title\n1|Talks resume today\n");
        assertChoice(page, new ColumnRequest(UNLABELLED, Set.of(), Map.of(), true), "-", "-");
    }

    @Test
    void aTrainingColumnStillIdentifiesATableWithoutASuffix() {
        ColumnRequest request = new ColumnRequest(UNLABELLED, Set.of(), Map.of(Field.TEXT, "sentence"), true);
        assertChoice(source("standard input", "n,sentence\n1,Talks resume today\n"), request, "sentence", "-");
    }

    @Test
    void filesThatDisagreeShareNoChoice() {
        List<TableSource> files =
                List.of(source("a.csv", "text,body\n,Talks resume today"), source("b.csv", "text\nAll is well"));
        assertThat(chooser(files).forFiles().text()).isEqualTo("text");
        assertThat(chooser(files).isShared()).isFalse();
    }

    @Test
    void aFileWithoutAnyTextAgreesWithTheOthers() {
        List<TableSource> files =
                List.of(source("a.csv", "id,text,body\n1,,"), source("b.csv", "id,text,body\n2,,Talks resume today"));
        assertThat(chooser(files).forFiles().text()).isEqualTo("body");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            article,text           | aPART,TEXT     | true
            article,sentence       | Story PART,TEXT | true
            article,paragraph,text | aPART,ROW,TEXT | false
            """)
    void aNamedArticleColumnWithoutNumbersMeansFileOrder(String header, String row, boolean inOrder) {
        ColumnRequest request = new ColumnRequest(UNLABELLED, Set.of(Field.ARTICLE), Map.of(), true);
        assertThat(ColumnChoice.of(table(header, row, ROWS), request).changes().containsKey(Field.PARAGRAPH))
                .isEqualTo(inOrder);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Paragraph copied from the article,Is it an advert?  | true
            Paragraph copied from the article,Verdict           | true
            Please paste the paragraph here.,Is it an advert?   | true
            The first row has a label of its own.,maybe         | false
            The first row is spelled otherwise,NO               | false
            Is this row data or a question?,no                  | false
            """)
    void aHeaderMayDescribeItsColumns(String first, boolean isHeader) {
        assertThat(ColumnSurvey.ofAnyColumns(table(first, "TEXT,ANSWER", ROWS), _ -> false)
                        .hasHeader())
                .isEqualTo(isHeader);
    }

    private static ColumnChooser chooser(List<TableSource> files) {
        ColumnRequest request = new ColumnRequest(UNLABELLED, Set.of(), Map.of(), true);
        return new ColumnChooser(request, ReadSettings.DEFAULT, same -> same, _ -> {}).examine(files);
    }

    private static void assertChoice(TableSource file, ColumnRequest request, String text, String note) {
        ColumnChoice choice = ColumnChoice.of(file, request);
        assertThat(choice.changes().getOrDefault(Field.TEXT, "-")).isEqualTo(text);
        if (note.equals("-")) {
            assertThat(choice.notes()).allMatch(other -> other.toString().startsWith("read like the model"));
        } else {
            assertThat(choice.notes().toString()).contains(note);
        }
    }

    private static TableSource table(String header, String row, int rows) {
        StringBuilder table = new StringBuilder(header.isEmpty() ? "" : header + "\n");
        for (int i = 0; i < rows; i++) {
            int first = 100 + i / 2 * 2;
            table.append(row.replace("CONTEXT", "Talks resume on day " + first + ". Talks resume on day " + (first + 1))
                            .replace("TEXT", "Talks resume on day ROW")
                            .replace("WORD", "word" + (char) ('a' + i))
                            .replace("LABEL", Integer.toString(i % 2))
                            .replace("ANSWER", i % 2 == 0 ? "no" : "yes")
                            .replace("PART", Integer.toString(1 + i / 6))
                            .replace("ROW", Integer.toString(100 + i)))
                    .append('\n');
        }
        return source(header.isEmpty() ? "a.jsonl" : "a.csv", table.toString());
    }

    private static TableSource source(String name, String content) {
        byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
        return new TableSource(
                name, () -> new ByteArrayInputStream(bytes), Optional.empty(), Optional.empty(), 1 << 20);
    }
}
