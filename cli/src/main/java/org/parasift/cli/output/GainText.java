package org.parasift.cli.output;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.summary.BaseComparison;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.GuessingCheck;

/** Formats the line {@code gain}, which says whether training was worthwhile. */
final class GainText {
    private GainText() {}

    /** Compares a model from scratch with the built-in model if that has the same labels, and otherwise with a rule. */
    static String fromScratch(Corpus corpus, Evaluation evaluation) {
        if (GuessingCheck.warning(evaluation.scores()).isPresent()) {
            return "gain      none: the model does no better than guessing; see the warning above\n";
        }
        Scores scores = evaluation
                .decided()
                .filter(any -> !corpus.standalone())
                .map(Evaluation.Decided::scores)
                .orElse(evaluation.scores());
        return overBuiltIn(corpus, scores).orElseGet(() -> overRule(evaluation));
    }

    /** Compares the labels of single texts, or what cleaning removes from articles. */
    static Optional<String> overBuiltIn(Corpus corpus, Scores heldOut) {
        return BaseComparison.withBuiltIn(corpus, heldOut)
                .map(comparison -> corpus.standalone()
                        ? line(List.of(labelF1(comparison)), comparison, "texts")
                        : overBase(comparison, CleaningLabels.STANDARD.story()));
    }

    /** Compares what two models remove from articles. */
    static String overBase(BaseComparison removals, String storyLabel) {
        return line(List.of(spamF1(removals), recall(removals, storyLabel)), removals, "articles");
    }

    /** Compares the labels that two models give single texts, and what they remove of them. */
    static String overBase(BaseComparison labels, Optional<BaseComparison> removals, String storyLabel) {
        List<Gain> gains = new ArrayList<>(List.of(labelF1(labels)));
        removals.ifPresent(removed -> gains.addAll(List.of(spamF1(removed), recall(removed, storyLabel))));
        return line(gains, labels, "texts")
                + "          Single texts do not show the gain inside articles; for that, run compare on labelled articles.\n";
    }

    private record Gain(String metric, double value) {
        Gain(String metric, double trained, double base) {
            this(metric, shown(trained) - shown(base));
        }
    }

    private static Gain labelF1(BaseComparison labels) {
        return new Gain("label F1", labels.trained().f1(), labels.base().f1());
    }

    private static Gain spamF1(BaseComparison removals) {
        return new Gain("spam F1", removals.trained().f1(), removals.base().f1());
    }

    private static Gain recall(BaseComparison removals, String storyLabel) {
        return new Gain(
                storyLabel + " recall",
                removals.trained().kept(),
                removals.base().kept());
    }

    private static String line(List<Gain> gains, BaseComparison comparison, String units) {
        String caveat = comparison.knownArticles() == 0
                ? ""
                : "          That model was trained on " + NumberFormats.grouped(comparison.knownArticles())
                        + " of them, so its score is optimistically biased.\n";
        if (gains.stream().allMatch(gain -> gain.value == 0)) {
            return "gain      none: " + comparison.name() + " scores the same on held-out " + units + "\n" + caveat;
        }
        return "gain      " + (gains.stream().anyMatch(gain -> gain.value > 0) ? "" : "none: ")
                + gains.stream()
                        .map(gain -> gain.metric + " " + Figures.signed(gain.value))
                        .collect(Collectors.joining(", "))
                + " on held-out " + units + ", compared with " + comparison.name() + "\n" + caveat;
    }

    /** Uses macro F1, because accuracy hides errors on a rare label. */
    private static String overRule(Evaluation evaluation) {
        double own = shown(evaluation.scores().macroF1());
        return evaluation.baselines().entrySet().stream()
                .max(Comparator.comparingDouble(rule -> rule.getValue().macroF1()))
                .map(rule -> {
                    double lead = own - shown(rule.getValue().macroF1());
                    return "gain      " + (lead > 0 ? "" : "none: ") + "macro F1 " + Figures.signed(lead)
                            + " on held-out rows, compared with the best baseline (" + rule.getKey() + ")\n";
                })
                .orElse("");
    }

    private static double shown(double score) {
        return Double.parseDouble(NumberFormats.score(score));
    }
}
