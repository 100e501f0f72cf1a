package org.parasift.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;

/** The tables stay readable with many labels. */
class ScoreTableTest {
    @Test
    void thirtyLabelsGetTheWholeConfusionMatrix() {
        assertThat(table(30)).contains("actual \\ predicted").doesNotContain("confuses most often");
    }

    @Test
    void moreLabelsGetAListOfTheCommonestErrors() {
        assertThat(table(31))
                .contains("Which labels the model confuses most often")
                .containsPattern("l1001 +l1000 +2\n")
                .doesNotContain("actual \\ predicted", "with at least this F1");
    }

    @Test
    void hundredsOfLabelsAreShortenedToTheWorst() {
        String table = table(300);

        assertThat(table).contains("and 270 labels with at least this F1", "and 120 other pairs");
        assertThat(table.lines()).hasSizeLessThan(80);
    }

    /** Each label has two rows, and every second label is mistaken for the one before it. */
    private static String table(int count) {
        List<String> labels = IntStream.range(0, count)
                .mapToObj(label -> "l" + (1000 + label))
                .toList();
        List<Example> rows = IntStream.range(0, 2 * count)
                .mapToObj(row -> Example.ofText("t" + row, "text", labels.get(row / 2), ""))
                .toList();
        Corpus corpus =
                new Corpus("", "", true, rows.stream().map(Example::article).toList(), rows, new TreeMap<>(), 0);
        List<Prediction> predictions =
                Prediction.ofRule(labels, rows, row -> labels.get(labels.indexOf(row.label()) / 2 * 2));
        return ScoreTable.of(Evaluation.of(labels, corpus, predictions));
    }
}
