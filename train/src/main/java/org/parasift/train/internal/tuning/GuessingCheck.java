package org.parasift.train.internal.tuning;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.eval.Scores;

/**
 * Warns if held-out predictions agree with the labels no more than chance would. The test is that of Cohen's kappa against
 * 0, so a useful model of a rare label passes although it may be less accurate than the most frequent label.
 */
public final class GuessingCheck {
    /** The standard errors by which the agreement must exceed chance. */
    private static final double SIGNIFICANT = 1.96;

    private static final String WARNING = "THIS MODEL DOES NO BETTER THAN GUESSING.";

    private GuessingCheck() {}

    /** Returns the warning for a model that gives each text one label. */
    public static Optional<Problem> warning(Scores scores) {
        long rows = scores.perLabel().values().stream()
                .mapToLong(Scores.PerLabel::support)
                .sum();
        Map<String, Long> predicted = new HashMap<>();
        scores.confusion().values().forEach(row -> row.forEach((label, n) -> predicted.merge(label, n, Long::sum)));
        double chance = 0;
        double third = 0;
        for (String label : scores.labels()) {
            double actualFraction = (double) scores.label(label).support() / rows;
            double predictedFraction = (double) predicted.getOrDefault(label, 0L) / rows;
            chance += actualFraction * predictedFraction;
            third += actualFraction * predictedFraction * (actualFraction + predictedFraction);
        }
        double variance = (chance + chance * chance - third) / rows;
        return exceedsChance(scores.accuracy() - chance, variance)
                ? Optional.empty()
                : Optional.of(causes(scores.labels().size(), rows));
    }

    /** Returns the warning for a model that gives each text any number of labels. */
    public static Optional<Problem> warning(MultiLabelScores scores) {
        double texts = scores.texts();
        double excess = 0;
        double variance = 0;
        for (MultiLabelScores.Counts label : scores.perLabel().values()) {
            double chance = label.actual() * (label.predicted() / texts);
            excess += label.correct() - chance;
            variance += chance * (1 - label.actual() / texts) * (1 - label.predicted() / texts);
        }
        return exceedsChance(excess, variance)
                ? Optional.empty()
                : Optional.of(causes(scores.perLabel().size(), scores.texts()));
    }

    /** A constant prediction has neither an excess nor a variance, apart from rounding. */
    private static boolean exceedsChance(double excess, double variance) {
        return excess > 1e-9 + SIGNIFICANT * Math.sqrt(Math.max(0, variance));
    }

    private static Problem causes(int labels, long rows) {
        Phrase columns = Phrase.list(Setting.TEXT_COLUMN, Setting.LABEL_COLUMN);
        if (labels > 2 && 2L * labels > rows) {
            String cause =
                    "There are " + labels + " labels for " + rows + " rows, so the texts and labels may be swapped.";
            return Problem.of(WARNING + " " + cause)
                    .withRemedy(Phrase.of("See ").plus(columns).plus("."));
        }
        Phrase checks = Phrase.clauses(
                ", ",
                Phrase.of("that ").plus(columns).plus(" name the right columns"),
                Phrase.of("that each label belongs to its text, and that each label has ten or more varied examples"));
        return Problem.of(WARNING).withRemedy(Phrase.of("Check ").plus(checks).plus("."));
    }
}
