package org.parasift.train.eval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusOptions;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.eval.HeldOutPredictions.Predicted;

class HeldOutPredictionsTest {
    private static final CorpusOptions OPTIONS =
            CorpusOptions.of(CsvColumns.USUAL).withTextConverter(HtmlText::ofValue);

    @TempDir
    Path folder;

    private Corpus read(String name, String content) throws IOException {
        return read(Files.writeString(folder.resolve(name), content));
    }

    private static Corpus read(Path file) throws IOException {
        return CorpusReader.read(file, OPTIONS);
    }

    /** Gives the first of two labels these probabilities in turn, or else random ones. */
    private static HeldOutPredictions predict(Corpus corpus, double... ofFirst) {
        List<String> labels = corpus.labels();
        Random random = new Random(1);
        List<Prediction> predictions = new ArrayList<>();
        for (Example row : corpus.counted()) {
            double first = ofFirst.length == 0 ? random.nextDouble() : ofFirst[predictions.size()];
            predictions.add(new Prediction(row, labels.get(first >= 0.5 ? 0 : 1), List.of(first, 1 - first)));
        }
        return HeldOutPredictions.of(Evaluation.of(labels, corpus, predictions.reversed()), corpus);
    }

    private Path written(HeldOutPredictions predictions, String name) throws IOException {
        predictions.write(folder.resolve(name));
        return folder.resolve(name);
    }

    @Test
    void theMostConfidentErrorsComeFirstAndTiesKeepTheirOrder() throws IOException {
        Corpus corpus = read("data.csv", "id,text,label\nr1,one,a\nr2,two,a\nr3,three,b\nr4,four,b\nr5,five,a\n");
        HeldOutPredictions predictions = predict(corpus, 0.75, 0.25, 0.875, 0.375, 0.75);
        assertThat(written(predictions, "out.csv")).hasContent("""
                id,text,label,parasift_label,parasift_probability
                r3,three,b,a,0.875000
                r2,two,a,b,0.750000
                r4,four,b,b,0.625000
                r1,one,a,a,0.750000
                r5,five,a,a,0.750000
                """);
        assertThat(predictions.errors()).extracting(HeldOutRow::id).containsExactly("r3", "r2");
        assertThat(predictions).hasToString("5 rows, 2 errors");
        assertThat(Files.readAllLines(written(predictions, "out.jsonl")).getFirst())
                .isEqualTo("{\"id\": \"r3\", \"text\": \"three\", \"label\": \"b\", \"parasift_label\": \"a\","
                        + " \"parasift_probability\": 0.875}");
    }

    @Test
    void anIdFindsItsRowAmongSeveralFiles() throws IOException {
        Corpus corpus = CorpusReader.join(List.of(
                read("a.csv", "id,text,label\n1,one,a\n2,two,b\n"),
                read("b.csv", "id,text,label\n1,three,a\n"),
                read("c.csv", "text,label\nfour,a\n")));
        assertThat(predict(corpus, 1, 0, 1, 1).rows())
                .extracting(HeldOutRow::id)
                .containsExactly(
                        folder.resolve("a.csv") + "#1",
                        "2",
                        folder.resolve("b.csv") + "#1",
                        folder.resolve("c.csv") + ":2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"out.csv", "out.tsv", "out.jsonl", "out.json", "out.csv.gz", "new/out"})
    void theFileIsReadAgainWithTheOriginalTexts(String name) throws IOException {
        List<String> texts = List.of(
                "=1+1",
                "'=quoted",
                "@user, \"hello\"",
                "two\nlines\tand a tab",
                " padded ",
                "a backslash \\n Here",
                "<p>Write &amp;lt;b&amp;gt; for <b>bold</b></p><p>text</p>",
                "Grüße 😀");
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < texts.size(); i++) {
            lines.append("{\"text\": " + JsonObject.quote(texts.get(i)) + ", \"label\": \"-x" + i % 2 + "\"}\n");
        }
        Corpus corpus = read("data.jsonl", lines.toString());
        Corpus again = read(written(predict(corpus), name));
        assertThat(again.examples())
                .extracting(row -> List.of(row.text(), row.label()))
                .containsExactlyInAnyOrderElementsOf(corpus.examples().stream()
                        .map(row -> List.of(row.text(), row.label()))
                        .toList());
        assertThat(predict(again).rows()).extracting(HeldOutRow::text).containsExactlyInAnyOrderElementsOf(texts);
    }

    @Test
    void formulasAreEscaped() throws IOException {
        Corpus corpus = read("data.csv", "id,text,label\n@a,=1+1,+x\n2,two,y\n");
        assertThat(written(predict(corpus, 0.5, 0), "out.csv")).content().contains("\n'@a,'=1+1,'+x,'+x,0.500000\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"out.csv", "out.jsonl"})
    void articlesKeepTheirOrderAndTheirUnscoredParagraphs(String name) throws IOException {
        Corpus corpus = read("data.csv", """
                article,paragraph,label,text,sure,site,kind
                a1,0,on-topic,Talks resume,,x.example,
                a1,1,,By a reporter,,x.example,
                a1,2,spam,Sign up,mixed,x.example,newsletter
                a2,0,spam,Share this,no,y.example,
                a2,1,on-topic,The border reopened,,y.example,
                a2,2,on-topic,Trade has resumed,,y.example,
                """);
        Corpus again = read(written(predict(corpus, 0.9, 0.9, 0.8, 0.2), name));
        assertThat(again.articles()).containsExactlyInAnyOrderElementsOf(corpus.articles());
        assertThat(again.examples())
                .usingRecursiveFieldByFieldElementComparatorOnFields("paragraph", "label", "kind", "sure", "site")
                .containsExactlyInAnyOrderElementsOf(corpus.examples());
    }

    @ParameterizedTest
    @ValueSource(strings = {"good bad", "on-topic spam"})
    void textsOfOneArticleStayInOneGroup(String labels) throws IOException {
        StringBuilder table = new StringBuilder("article,paragraph,label,text\n");
        for (int i = 0; i < 40; i++) {
            table.append(
                    "doc" + i / 4 + "," + i % 4 * 3 + "," + labels.split(" ", -1)[i % 2] + ",Sentence " + i + "\n");
        }
        Corpus again = read(written(predict(read("data.csv", table.toString())), "out.csv"));
        assertThat(again.standalone()).isTrue();
        assertThat(again.examples())
                .hasSize(40)
                .allSatisfy(row -> assertThat(row.metadata().group())
                        .isEqualTo("doc" + Integer.parseInt(row.text().substring("Sentence ".length())) / 4));
    }

    @Test
    void severalLabelsAreRankedByTheLeastProbableOneAndReadAgain() throws IOException {
        Path data = Files.writeString(folder.resolve("data.jsonl"), """
                {"id": "right", "text": "one", "label": ["a", "b"]}
                {"id": "missed", "text": "two", "label": ["a", "c|d"]}
                {"id": "extra", "text": "three", "label": []}
                """);
        MultiLabelCorpus corpus = MultiLabelCorpus.read(data, OPTIONS, "|");
        Map<String, Double> probabilities = Map.of("a", 0.625, "b", 0.875, "c|d", 0.0625);
        HeldOutPredictions predictions = HeldOutPredictions.of(
                corpus.labels(), corpus, _ -> new Predicted(List.of("b", "a"), probabilities::get));
        Path file = written(predictions, "out.csv");
        assertThat(file).hasContent("""
                id,text,label,parasift_label,parasift_probability
                missed,two,"[""a"", ""c|d""]",b|a,0.875000|0.625000
                extra,three,,b|a,0.875000|0.625000
                right,one,a|b,b|a,0.875000|0.625000
                """);
        for (Path written : List.of(file, written(predictions, "out.jsonl"))) {
            MultiLabelCorpus again = MultiLabelCorpus.read(written, OPTIONS, "|");
            assertThat(List.of(again.labels(0), again.labels(1), again.labels(2)))
                    .containsExactly(List.of("a", "c|d"), List.of(), List.of("a", "b"));
        }
    }

    @Test
    void neitherTheDataNorAWorkbookIsWritten() throws IOException {
        String table = "text,label\none,a\ntwo,b\n";
        HeldOutPredictions predictions = predict(read("data.csv", table));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> written(predictions, "./data.csv"))
                .withMessageContaining("would overwrite the input");
        assertThat(folder.resolve("data.csv")).hasContent(table);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> written(predictions, "out.xlsx"))
                .withMessageContaining("cannot write this format");
    }

    @Test
    void privateDataGivesAPrivateFile() throws IOException {
        assumeTrue(folder.getFileSystem().supportedFileAttributeViews().contains("posix"));
        Corpus corpus = read("data.csv", "text,label\none,a\ntwo,b\n");
        Files.setPosixFilePermissions(folder.resolve("data.csv"), PosixFilePermissions.fromString("rw-------"));
        assertThat(Files.getPosixFilePermissions(written(predict(corpus), "out.csv")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
}
