package org.parasift.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.cli.Run;
import org.parasift.train.corpus.MultiLabelCorpus;

/** Trains on tables as users have them, and then evaluates and predicts without naming the columns again. */
class OwnTablesTest {
    private static final int ROWS = 30;

    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a.csv   | Type,Message                 | LABEL,TEXT
            a.csv   | v1,v2,,                      | LABEL,TEXT,,
            a.csv   | Study 3;;␊Nr;Satz;Kode       | ROW;TEXT;LABEL
            a.csv   | n,when,link,year,quote,frame | ROW,2020-01-0PART,https://a.example/ROW,200PART,TEXT,LABEL
            a.csv   | review,category,stars        | TEXT,Books,LABEL
            a.csv   | ,0,1                         | ROW,TEXT,LABEL
            a.csv   | ``                           | LABEL,ROW,Mon Apr 06 22:19:0PART PDT 2009,userROW,TEXT
            a.txt   | ``                           | TEXT␉LABEL
            a.jsonl | ``                           | {"n": ROW, "headline": "TEXT", "is_sport": LABEL}
            a.jsonl | ``                           | {"item": {"q": "TEXT"}, "coding": {"result": LABEL}}
            """)
    void theOnlyColumnsThatFitAreUsed(String name, String header, String row) throws IOException {
        Path file = write(name, header, row);
        assertThat(train(file).succeeded().err()).contains("the only columns that fit");
        assertModelReads(file);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            _unit_state,choose_one,text | sPART,LABEL,TEXT          | text --label-column choose_one
            title,review,stars          | A short title ROW,TEXT,LABEL | review --label-column stars
            text,source                 | TEXT,LABEL                | text --label-column source
            text,frame_id               | TEXT,LABEL                | text --label-column frame_id
            text,label,label            | TEXT,LABEL,PART           | text --label-column 2
            text,is it $(sport)?,other  | TEXT,LABEL,PART           | text --label-column 'is it $(sport)?'
            ``                          | LABEL,TEXT,PART           | 2 --label-column 1
            """)
    void otherwiseThePrintedCommandTrains(String header, String row, String options) throws IOException {
        Path file = write("a.csv", header, row);
        Run refusal = train(file);
        assertThat(refusal.err()).endsWith(" --text-column " + options + "\n");
        assertThat(model()).doesNotExist();
        runSuggestion(refusal);
        assertModelReads(file);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            text,label                | TEXTBYTE,LABEL    | --encoding=windows-1252
            doc_id,sent_id,text,label | PART,0,TEXT,LABEL | --paragraph-column=
            text,label,sure           | TEXT,LABEL,PART   | --sure-column=
            text,label␊one,two,three  | TEXT,LABEL        | --lenient
            """)
    void aRefusalNamesTheOptionThatReadsTheFile(String header, String row, String option) throws IOException {
        Path file = write("a.csv", header, row);
        Run refusal = train(file);
        assertThat(refusal.code()).isOne();
        assertThat(refusal.err()).contains(option.replaceFirst("=.*", ""));
        run("train", file, "--recipe", "words", "-o", model(), option).succeeded();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a.csv   | TITLE,CATEGORY,STORY | TEXT,LABEL,dQROWxWm
            a.tsv   | story␉line␉label     | ROW␉TEXT␉LABEL
            a.jsonl | ``                   | {"text": null, "maintext": "TEXT", "label": LABEL}
            """)
    void valuesOutrankNames(String name, String header, String row) throws IOException {
        Path file = write(name, header, row);
        assertThat(train(file).succeeded().err()).contains("the text is read from", "because");
        assertModelReads(file);
        train(write("b.csv", "text,label", "TEXT,LABEL")).succeeded();
        assertModelReads(file);
        assertThat(run("classify", file, "-m", model(), "--to", "labels").out()).isEqualTo(labels());
    }

    @Test
    void aColumnWithAnAlternativeNameIsRemembered() throws IOException {
        train(write("a.csv", "sentence,label", "TEXT,LABEL")).succeeded();
        assertThat(predict(write("b.csv", "body,sentence", "some other words ROW,TEXT")))
                .isEqualTo(labels());
        assertThat(predict(write("c.csv", "sentence,text", "ROW,TEXT"))).isEqualTo(labels());
    }

    @Test
    void cleanFindsTheTextInStandardInput() {
        String story = "The two governments agreed on Tuesday to reopen the border crossing, their ministers said.";
        String record = "{\"text\": null, \"maintext\": \"" + story + "\"}\n";
        Run result = Run.in(root, record, "clean", "-", "--any-topic", "--to", "text")
                .succeeded();
        assertThat(result.out()).contains(story);
        assertThat(result.err()).contains("read from 'maintext', because 'text' is empty");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"text": "", "body": "The first record of this stream has its words in another field."}
            {"text": "2024", "content": "The first record of this stream has a year as its text."}
            """)
    void theFirstRecordOfAStreamDoesNotReplaceText(String first) {
        String story = "The two governments agreed on Tuesday to reopen the border crossing, their ministers said.";
        // A sequence reports only the bytes of its current part as available, like a pipe whose writer waits.
        InputStream records = new SequenceInputStream(
                new ByteArrayInputStream((first + "\n").getBytes(UTF_8)),
                new ByteArrayInputStream(("{\"text\": \"" + story + "\"}\n").getBytes(UTF_8)));

        Run result = Run.in(root, records, "clean", "-", "--from=jsonl", "--any-topic", "--to=text");

        assertThat(result.out()).contains(story);
        assertThat(result.err()).doesNotContain("is read from");
    }

    @Test
    void aHeaderOfDescriptionsIsNoRow() throws IOException {
        Path file = write("a.csv", "Paragraph copied from the article,Is it about sport?", "TEXT,LABEL");
        assertThat(train(file).succeeded().out()).contains("30 texts");
        assertThat(Run.in(root, Files.readString(file), "predict", "-", "-m", model(), "--to", "labels")
                        .out())
                .isEqualTo(labels());
        assertThat(run("evaluate", file, "-m", model(), "--text-column", "1", "--label-column", "2", "--lenient")
                        .err())
                .contains("the first row looks like a header");
    }

    @Test
    void theArticleColumnAloneGroupsRows() throws IOException {
        Path file = write("a.csv", "article,text,label", "aPART,TEXT,LABEL");
        assertThat(run("train", file, "--article-column", "article", "--recipe", "words", "-o", model())
                        .succeeded()
                        .out())
                .contains("5 articles");
        assertThat(run("classify", file, "--article-column", "article")
                        .succeeded()
                        .out())
                .contains("\na1,5,");
    }

    @Test
    void anEmptyColumnIsNotReportedAsMissing() throws IOException {
        Run refusal = train(write("a.csv", "text,title,label", ",TEXT,LABEL"));
        assertThat(refusal.err()).contains("column 'text' is empty");
        runSuggestion(refusal);
    }

    @Test
    void aRefusalShowsTheCandidatesWithTheirValues() throws IOException {
        Run refusal = train(write("a.csv", "id,quote,first,second", "ROW,TEXT,LABEL,PART"));
        assertThat(refusal.err())
                .contains("'quote'  'The minister signed", "'first'   '0' (15), '1' (15)", "'second'")
                .doesNotContain("'id'", "without a header");
    }

    @Test
    void aMisspeltColumnIsSuggestedButNotReplaced() throws IOException {
        Run refusal = run("train", write("a.csv", "text,topic", "TEXT,LABEL"), "--label-column", "topik");
        assertThat(refusal.code()).isEqualTo(1);
        assertThat(refusal.err()).endsWith("a.csv --text-column text --label-column topic\n");
    }

    @Test
    void columnsAreFoundInStandardInput() throws IOException {
        String table = Files.readString(write("a.csv", "Type,Quote", "LABEL,TEXT"));
        Run.in(root, table, "train", "-", "--recipe", "words", "-o", model()).succeeded();
        assertThat(Run.in(root, table, "predict", "-", "-m", model(), "--to", "labels")
                        .out())
                .isEqualTo(labels());
    }

    @Test
    void aColumnNumberFollowsTheTextWhenTheLabelsAreGone() throws IOException {
        train(write("a.tsv", "", "LABEL␉TEXT")).succeeded();
        assertThat(predict(write("b.tsv", "", "TEXT"))).isEqualTo(labels());
        assertThat(predict(write("c.csv", "text,note", "TEXT,some other words ROW")))
                .isEqualTo(labels());
    }

    @Test
    void evaluateScoresTheTrainingColumnUnlessAnotherIsNamed() throws IOException {
        Path file = write("a.csv", "text,label,agreed", "TEXT,0,LABEL");
        run("train", file, "--label-column", "agreed", "--recipe", "words", "-o", model())
                .succeeded();
        assertModelReads(file);
        assertThat(run("evaluate", file, "-m", model(), "--label-column", "label")
                        .out())
                .contains("accuracy 0.500");
        assertThat(run("evaluate", write("b.csv", "text,label", "TEXT,LABEL"), "-m", model())
                        .succeeded()
                        .err())
                .contains("'agreed', which this file lacks");
    }

    @Test
    void anUnknownLabelCanBeSkipped() throws IOException {
        train(write("a.csv", "text,label", "TEXT,LABEL")).succeeded();
        Path test = write("b.csv", "text,label␊Something else,9", "TEXT,LABEL");
        assertThat(run("evaluate", test, "-m", model()).err()).contains("--lenient skips");
        Run lenient = run("evaluate", test, "-m", model(), "--lenient").succeeded();
        assertThat(lenient.out()).contains("30 texts scored");
        assertThat(lenient.err()).contains("b.csv:2 '9'", "31 records read, 1 skipped");
    }

    @Test
    void averagePrecisionIsShownForEachLabel() throws IOException {
        train(write("a.csv", "text,label", "TEXT,LABEL")).succeeded();
        Path test = Files.writeString(root.resolve("b.csv"), "text,label\n" + "goal,0\n".repeat(3) + "goal,1\n");
        Run result = run("evaluate", test, "-m", model());
        assertThat(result.out()).contains("macro average precision 0.500").containsPattern("\n0 +0.750\n1 +0.250\n");
        assertThat(result.err()).contains("b.csv:5 ('1' but '0' in ", "b.csv:2): conflicting labels");
    }

    @Test
    void aColumnOfMarksTrainsAMultiLabelModel() throws IOException {
        Path file = write("a.csv", "text,sport", "TEXT,MARK");
        assertThat(run("train", file, "--label-column", "sport", "-o", model()).err())
                .contains("--multi-label");
        run("train", file, "--label-column", "sport", "--multi-label", "--recipe", "words", "-o", model())
                .succeeded();
        assertThat(predict(file)).isEqualTo("\nx\n".repeat(ROWS / 2));
    }

    @Test
    void aListWithALabelPerLineIsAnArticle() throws IOException {
        Path file = write(
                "a.jsonl",
                "{\"id\": 1, \"text\": [\"Menu\"], \"labels\": [0]}",
                "{\"id\": ROW, \"text\": [\"TEXT\", \"\", \"Page ROW\"], \"labels\": [1, 0, 0]}");
        assertThat(train(file).succeeded().out()).contains("31 articles", "61 paragraphs");
    }

    @Test
    void aTieOrAnUnannotatedTaskIsNoNegativeExample() throws IOException {
        Path file = Files.writeString(
                root.resolve("a.json"),
                List.of(task("a,b", "b,a"), task("a", "a,b"), task()).toString());
        MultiLabelCorpus corpus = MultiLabelCorpus.read(file);
        assertThat(corpus.size()).isEqualTo(1);
        assertThat(corpus.labels(0)).containsExactly("a", "b");
    }

    private static String task(String... answers) {
        List<String> annotations = Stream.of(answers)
                .map(answer -> "{'result': [{'from_name': 'tags', 'type': 'choices', 'value': {'choices': ['"
                        + answer.replace(",", "','") + "']}}]}")
                .toList();
        return ("{'data': {'text': 'A text'}, 'annotations': " + annotations + "}").replace('\'', '"');
    }

    private void assertModelReads(Path file) {
        assertThat(run("evaluate", file, "-m", model()).succeeded().out()).contains("accuracy 1.000");
        assertThat(predict(file)).isEqualTo(labels());
    }

    private void runSuggestion(Run refusal) {
        assertThat(refusal.code()).isEqualTo(1);
        String command = refusal.err().substring(refusal.err().indexOf("  parasift train "));
        run(Pattern.compile("'[^']*'|\\S+")
                        .matcher(command)
                        .results()
                        .skip(1)
                        .map(word -> word.group().replace("'", ""))
                        .toArray())
                .succeeded();
    }

    private Path write(String name, String header, String row) throws IOException {
        StringBuilder table = new StringBuilder(header.isEmpty() ? "" : header + "\n");
        for (int i = 0; i < ROWS; i++) {
            boolean sport = i % 2 == 1;
            table.append(row.replace("TEXT", sport ? "A striker scored goal ROW" : "The minister signed treaty ROW")
                            .replace("LABEL", sport ? "1" : "0")
                            .replace("MARK", sport ? "x" : "")
                            .replace("BYTE", "\u0081")
                            .replace("PART", Integer.toString(1 + i / 6))
                            .replace("ROW", Integer.toString(100 + i)))
                    .append('\n');
        }
        return Files.writeString(
                root.resolve(name),
                table.toString().replace('␊', '\n').replace('␉', '\t'),
                StandardCharsets.ISO_8859_1);
    }

    private static String labels() {
        return "0\n1\n".repeat(ROWS / 2);
    }

    private Run train(Path file) {
        return run("train", file, "--recipe", "words", "-o", model());
    }

    private String predict(Path file) {
        return run("predict", file, "-m", model(), "--to", "labels").succeeded().out();
    }

    private Path model() {
        return root.resolve("own.psm");
    }

    private Run run(Object... arguments) {
        return Run.in(root, "", arguments);
    }
}
