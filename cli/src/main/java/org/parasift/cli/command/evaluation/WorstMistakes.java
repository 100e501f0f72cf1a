package org.parasift.cli.command.evaluation;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.MultiLabelPrediction;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.CommandLineWording;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.summary.RowPlace;

/** Lists the rows that a model gets wrong with the most confidence, with their place in the data. */
final class WorstMistakes {
    private static final int SHOWN = 5;
    private static final int SHOWN_BRIEFLY = 3;

    private record Mistake(Example row, String problem, double confidence) {}

    private WorstMistakes() {}

    /** Formats the mistakes among predictions, whose probabilities are in the order of the labels. */
    static String of(Corpus corpus, List<String> labels, List<Prediction> predictions, boolean isBrief) {
        return text(
                corpus,
                isBrief,
                predictions.stream().filter(Prediction::isWrong).map(row -> {
                    double probability = row.probabilities().get(labels.indexOf(row.label()));
                    String problem = "is " + row.example().label() + ", predicted " + row.label();
                    return new Mistake(
                            row.example(), problem + " (" + NumberFormats.score(probability) + ")", probability);
                }));
    }

    /** Formats the texts with a missing or extra label, given the prediction for each. */
    static String of(MultiLabelCorpus corpus, List<MultiLabelPrediction> predictions, boolean isBrief) {
        List<Example> rows = corpus.texts().counted();
        return text(
                corpus.texts(),
                isBrief,
                IntStream.range(0, rows.size())
                        .mapToObj(i -> worstLabel(rows.get(i), corpus.labels(i), predictions.get(i)))
                        .flatMap(Optional::stream));
    }

    private static Optional<Mistake> worstLabel(Example row, List<String> actual, MultiLabelPrediction predicted) {
        return Stream.concat(actual.stream(), predicted.labels().stream())
                .filter(label -> actual.contains(label) != predicted.labels().contains(label))
                .map(label -> {
                    double probability = predicted.probability(label);
                    String named = label + " (" + NumberFormats.score(probability) + ")";
                    return actual.contains(label)
                            ? new Mistake(row, "missed " + named, 1 - probability)
                            : new Mistake(row, "wrongly predicted " + named, probability);
                })
                .max(Comparator.comparingDouble(Mistake::confidence));
    }

    private static String text(Corpus corpus, boolean isBrief, Stream<Mistake> mistakes) {
        List<Mistake> all = mistakes.sorted(
                        Comparator.comparingDouble(Mistake::confidence).reversed())
                .toList();
        if (all.isEmpty()) {
            return "";
        }
        int shown = isBrief ? SHOWN_BRIEFLY : SHOWN;
        StringBuilder text = new StringBuilder("\nThe worst mistakes (" + Math.min(shown, all.size()) + " of "
                + NumberFormats.grouped(all.size()) + "), with the model's probabilities\n");
        all.stream()
                .limit(shown)
                .forEach(one -> text.append(RowPlace.of(corpus, one.row).text(CommandLineWording.OPTIONS) + ": "
                        + one.problem + "\n    " + RowPlace.text(one.row) + "\n"));
        return text.toString();
    }
}
