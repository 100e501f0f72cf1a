package org.parasift.cli.command.training;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.parasift.cli.output.Figures;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.result.ConstantLabels;
import org.parasift.train.internal.summary.BaseComparison;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.GuessingCheck;
import org.parasift.train.internal.tuning.TopicCounts;

/** Formats the entry {@code gain}, which says whether training was worthwhile. */
final class GainText {
    private static final String GUESSING = "none: the model does no better than guessing; see the warning";

    private GainText() {}

    /** Compares a model from scratch with the built-in model if that has the same labels, and otherwise with a rule. */
    static List<String> fromScratch(Corpus corpus, Evaluation evaluation) {
        if (GuessingCheck.warning(evaluation.scores()).isPresent()) {
            return List.of(GUESSING);
        }
        Scores scores = evaluation
                .decided()
                .filter(any -> !corpus.standalone())
                .map(Evaluation.Decided::scores)
                .orElse(evaluation.scores());
        return BaseComparison.withBuiltIn(corpus, scores)
                .map(comparison -> corpus.standalone()
                        ? lines(List.of(labelF1(comparison)), comparison, "texts")
                        : overBase(comparison, CleaningLabels.STANDARD))
                .orElseGet(() -> overRule(evaluation));
    }

    /** Compares what two models remove from articles. */
    static List<String> overBase(BaseComparison removals, CleaningLabels labels) {
        return lines(inCleaning(removals, labels), removals, "articles");
    }

    /** Compares the labels that two models give single texts, and what they remove of them. */
    static List<String> overBase(BaseComparison predicted, Optional<BaseComparison> removals, CleaningLabels labels) {
        List<Gain> gains = new ArrayList<>(List.of(labelF1(predicted)));
        removals.ifPresent(removed -> gains.addAll(inCleaning(removed, labels)));
        List<String> lines = new ArrayList<>(lines(gains, predicted, "texts"));
        lines.add("Single texts do not show the gain inside articles; run compare on labelled articles.");
        return lines;
    }

    /** Compares a multi-label model with giving every text the same labels. */
    static String ofMultiLabel(MultiLabelScores scores) {
        ConstantLabels baseline = ConstantLabels.of(scores);
        return GuessingCheck.warning(scores).isPresent()
                ? GUESSING
                : overRule(new Gain("micro F1", scores.microF1(), baseline.microF1()), baseline.name());
    }

    /** Compares the errors of a corrected topic filter with those of the model that it started from. */
    static String ofCorrection(TopicCounts counts, String base) {
        int before = counts.lostBefore() + counts.keptBefore();
        int after = counts.lostAfter() + counts.keptAfter();
        return (after < before ? "" : "none: ") + NumberFormats.count(after, "error")
                + " on held-out articles, compared with " + NumberFormats.grouped(before) + " for " + base;
    }

    private record Gain(String metric, double value) {
        Gain(String metric, double trained, double base) {
            this(metric, shown(trained) - shown(base));
        }
    }

    private static Gain labelF1(BaseComparison labels) {
        return new Gain("label F1", labels.trained().f1(), labels.base().f1());
    }

    private static List<Gain> inCleaning(BaseComparison removals, CleaningLabels labels) {
        BaseComparison.SpamScores trained = removals.trained();
        return List.of(
                new Gain(labels.spam() + " F1", trained.f1(), removals.base().f1()),
                new Gain(
                        labels.story() + " recall",
                        trained.kept(),
                        removals.base().kept()));
    }

    private static List<String> lines(List<Gain> gains, BaseComparison comparison, String units) {
        String line = gains.stream().allMatch(gain -> gain.value == 0)
                ? "none: " + comparison.name() + " scores the same on held-out " + units
                : describe(gains) + " on held-out " + units + ", compared with " + comparison.name();
        return comparison.knownArticles() == 0
                ? List.of(line)
                : List.of(
                        line,
                        "That model was trained on " + NumberFormats.grouped(comparison.knownArticles())
                                + " of them, so its score is optimistically biased.");
    }

    /** Uses macro F1, because accuracy hides errors on a rare label. */
    private static List<String> overRule(Evaluation evaluation) {
        double own = evaluation.scores().macroF1();
        return evaluation.baselines().entrySet().stream()
                .max(Comparator.comparingDouble(rule -> rule.getValue().macroF1()))
                .map(rule -> overRule(new Gain("macro F1", own, rule.getValue().macroF1()), rule.getKey()))
                .stream()
                .toList();
    }

    private static String overRule(Gain gain, String rule) {
        return describe(List.of(gain)) + " on held-out rows, compared with the best baseline (" + rule + ")";
    }

    private static String describe(List<Gain> gains) {
        return (gains.stream().anyMatch(gain -> gain.value > 0) ? "" : "none: ")
                + gains.stream()
                        .map(gain -> gain.metric + " " + Figures.signed(gain.value))
                        .collect(Collectors.joining(", "));
    }

    private static double shown(double score) {
        return Double.parseDouble(NumberFormats.score(score));
    }
}
