package org.parasift.train.eval;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.classify.DecisionPolicy;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;

/** What the results and data sets print. */
class PrintingTest {
    private static final List<String> LABELS = List.of("business", "sport", "weather");
    private static final Corpus CORPUS = corpus(List.of(
            Example.ofText("1", "Shares fell", "business", ""),
            Example.ofText("2", "A late goal", "sport", ""),
            Example.ofText("3", "The cup final", "sport", ""),
            Example.ofText("4", "The club was sold", "sport", "")));
    private static final List<Prediction> PREDICTIONS =
            List.of(predicted(0, "business"), predicted(1, "sport"), predicted(2, "sport"), predicted(3, "business"));

    @Test
    void scoresAreATableByLabelWhoseAveragesSkipUnusedLabels() {
        assertThat(Scores.of(LABELS, PREDICTIONS, 1)).hasToString("""
                label          precision  recall     F1  support
                business           0.500   1.000  0.667        1
                sport              1.000   0.667  0.800        3
                weather            0.000   0.000  0.000        0

                accuracy                          0.750        4
                macro average      0.750   0.833  0.733        4""");
    }

    @Test
    void multiLabelScoresHaveBothAverages() {
        MultiLabelScores scores = MultiLabelScores.of(
                List.of(List.of("grain", "trade"), List.of("grain")), List.of(List.of("grain"), List.of("grain")));
        assertThat(scores).hasToString("""
                label            precision  recall     F1  support
                grain                1.000   1.000  1.000        2
                trade                0.000   0.000  0.000        1

                subset accuracy                     0.500        2
                micro average        1.000   0.667  0.800        3
                macro average        0.500   0.500  0.500        3""");
    }

    @Test
    void anEvaluationAddsItsBaselinesAndListsItsErrors() {
        Evaluation evaluation = Evaluation.of(LABELS, CORPUS, PREDICTIONS);
        assertThat(evaluation)
                .hasToString(evaluation.scores() + "\n\nbaseline, most frequent label: accuracy 0.750, macro F1 0.429");
        assertThat(evaluation.errors()).hasToString("[predicted business, actual sport: 'The club was sold']");
    }

    @Test
    void anEvaluationSaysWhatTheModelWasTrainedOn() {
        assertThat(Evaluation.of(LABELS, CORPUS, PREDICTIONS.subList(1, 4), List.of("1"), DecisionPolicy.STANDARD)
                        .toString())
                .endsWith("excluded: 1 of 4 articles or texts, which the model was trained on");
        assertThat(Evaluation.of(LABELS, CORPUS, PREDICTIONS, List.of("1", "2", "3", "4"), DecisionPolicy.STANDARD)
                        .toString())
                .endsWith("the scores are optimistically biased");
    }

    @Test
    void aCorpusAndItsFoldsAreSummarized() {
        assertThat(CORPUS).hasToString("news.csv: 4 texts (sport 3, business 1)");
        assertThat(Split.byText(CORPUS, 2, 1)).hasToString("2 folds by text; rows per fold: 2, 2");
        assertThat(CORPUS.examples().get(1)).hasToString("2:0 sport 'A late goal'");
    }

    @Test
    void theSummaryListsOnlyTenLabels() {
        Corpus many = corpus(IntStream.range(0, 12)
                .mapToObj(i -> Example.ofText("id" + i, "text " + i, Character.toString('a' + i), ""))
                .toList());
        assertThat(many.toString()).endsWith("i 1, j 1, and 2 more labels)");
    }

    private static Corpus corpus(List<Example> rows) {
        List<Article> texts = rows.stream().map(Example::article).toList();
        return new Corpus("news.csv", "news.csv", true, texts, rows, new TreeMap<>(), 0);
    }

    private static Prediction predicted(int row, String label) {
        List<Double> certain =
                LABELS.stream().map(each -> each.equals(label) ? 1.0 : 0.0).toList();
        return new Prediction(CORPUS.examples().get(row), label, certain);
    }
}
