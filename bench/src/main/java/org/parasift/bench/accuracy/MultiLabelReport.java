package org.parasift.bench.accuracy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.internal.html.BarChart;

/** Scores the predictions of all systems with the same code, and lays out the comparison. */
record MultiLabelReport(MultiLabelCorpus train, MultiLabelCorpus test, Result parasift, List<Result> baselines) {
    /** A label with fewer test texts has an unreliable F1. */
    private static final int FEW_TEXTS = 5;

    ScoreReport toReport(int predictionRuns) {
        TreeMap<String, String> hashes = new TreeMap<>(train.texts().sha256ByFile());
        hashes.putAll(test.texts().sha256ByFile());
        String input = String.format(
                Locale.ROOT,
                "%,d training texts and %,d test texts with %,d labels",
                train.size(),
                test.size(),
                test.labels().size());
        List<Table> tables = List.of(accuracy(), cost(predictionRuns), betterBaselines(), settings());
        return new ScoreReport("multi-label", "Multi-label classification", tables, hashes, input, finding());
    }

    private String finding() {
        String finding = String.format(
                Locale.ROOT,
                "Parasift's micro F1 is %.3f and its macro F1 %.3f, after %.0f s of training.",
                microF1(parasift),
                macroF1(parasift),
                parasift.cost().trainingSeconds());
        if (baselines.isEmpty()) {
            return finding;
        }
        Result best = Collections.max(baselines, Comparator.comparingDouble(of -> microF1(of) + macroF1(of)));
        return String.format(
                Locale.ROOT,
                "%s The best baseline (%s) scores %.3f and %.3f.",
                finding,
                best.system(),
                microF1(best),
                macroF1(best));
    }

    private Table accuracy() {
        long rare = scores(parasift).perLabel().values().stream()
                .filter(counts -> counts.actual() > 0 && counts.actual() < FEW_TEXTS)
                .count();
        String text = "Micro F1 pools all decisions, so frequent labels count most. Macro F1 is the mean F1 of the"
                + " labels. It is the noisier measure, because " + rare + " of the "
                + test.labels().size()
                + " labels have fewer than " + FEW_TEXTS + " test texts.";
        List<List<Object>> rows = all().map(result -> List.of(name(result), microF1(result), macroF1(result)))
                .toList();
        List<BarChart.Bar> bars = new ArrayList<>();
        all().forEach(result -> bars.add(bar("Micro F1", result, microF1(result))));
        all().forEach(result -> bars.add(bar("Macro F1", result, macroF1(result))));
        return new Table("Accuracy on the test set", text, "System | Micro F1 | Macro F1", rows)
                .withChart(new BarChart("F1, higher is better", bars));
    }

    private BarChart.Bar bar(String group, Result result, double f1) {
        String text = TableValue.of(f1).text();
        return new BarChart.Bar(group, result.system(), f1, f1, f1, text, result.equals(parasift));
    }

    private Table cost(int predictionRuns) {
        String text = "Times are wall-clock seconds of whole programs, including the start of the JVM or of Python,"
                + " and reading and writing files. Training ran once. Parasift's includes the cross-validation that"
                + " selects its thresholds. A baseline's is one fit with known settings, and tuning is the time of"
                + " the cross-validation of all its candidate settings, which starts two programs per fold"
                + " and excludes the threshold search. Prediction is the median of "
                + predictionRuns + " runs on the test set; Parasift prints labels, and the baselines print every"
                + " label's score. Parasift stores 8-bit weights; the baselines' models are not quantized or compressed.";
        List<List<Object>> rows = all().map(result -> List.of(
                        name(result),
                        TableValue.formatted("%.1f", result.cost().trainingSeconds()),
                        tuning(result),
                        TableValue.formatted("%.2f", result.cost().predictionSeconds()),
                        TableValue.formatted("%.2f", result.cost().modelMegabytes())))
                .toList();
        return new Table("Time and size", text, "System | Training s | Tuning s | Prediction s | Model MB", rows);
    }

    private static Object tuning(Result result) {
        return result.tuningSeconds() == 0 ? "–" : TableValue.formatted("%.0f", result.tuningSeconds());
    }

    private Table betterBaselines() {
        List<List<Object>> rows = List.of(
                lowerThanParasift("Micro F1", result -> -microF1(result)),
                lowerThanParasift("Macro F1", result -> -macroF1(result)),
                lowerThanParasift("Training time", result -> result.cost().trainingSeconds()),
                lowerThanParasift(
                        "Training and tuning time", result -> result.cost().trainingSeconds() + result.tuningSeconds()),
                lowerThanParasift("Prediction time", result -> result.cost().predictionSeconds()),
                lowerThanParasift("Model size", result -> result.cost().modelMegabytes()));
        return new Table(
                "Where a baseline is better",
                "Any difference counts, however small.",
                "Measure | Better than Parasift",
                rows);
    }

    private List<Object> lowerThanParasift(String measure, ToDoubleFunction<Result> loss) {
        String better = baselines.stream()
                .filter(baseline -> loss.applyAsDouble(baseline) < loss.applyAsDouble(parasift))
                .map(Result::system)
                .collect(Collectors.joining("; "));
        return List.of(measure, better.isEmpty() ? "none" : better);
    }

    private Table settings() {
        String text =
                "scikit-learn runs `OneVsRestClassifier(LinearSVC())` on the features of `TfidfVectorizer`. A tuned"
                        + " baseline has the options and thresholds with the highest mean of micro and macro F1 in "
                        + BaselineRun.FOLDS
                        + "-fold cross-validation on the training set. Like Parasift, it may lower the"
                        + " threshold for rare labels and give every text at least one label. Thresholds apply to the SVM's"
                        + " decision function, or to a fifth of fastText's log-odds. fastText's results vary between runs,"
                        + " because it trains on several threads.";
        List<List<Object>> rows = all().map(result -> List.of(name(result), result.settings(), result.thresholds()))
                .toList();
        return new Table("Settings", text, "System | Settings | Threshold", rows);
    }

    private Stream<Result> all() {
        return Stream.concat(Stream.of(parasift), baselines.stream());
    }

    private Object name(Result result) {
        return result.equals(parasift) ? TableValue.strong(result.system()) : result.system();
    }

    private double microF1(Result result) {
        return scores(result).microF1();
    }

    private double macroF1(Result result) {
        return scores(result).macroF1();
    }

    private MultiLabelScores scores(Result result) {
        List<List<String>> actual =
                IntStream.range(0, test.size()).mapToObj(test::labels).toList();
        return MultiLabelScores.of(actual, result.predicted());
    }
}
