package org.parasift.train.internal.route;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.eval.PairedComparison;
import org.parasift.train.internal.metrics.Binomial;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.StoryLoss;

/**
 * Finds the reasons not to save the model of a fine-tuning run. All predictions have the standard labels.
 *
 * @param baseName the name of the starting model
 * @param labels the user's names for the labels
 */
record Objections(String baseName, CleaningLabels labels, SamplingUnits units, long seed) {
    private static final String SPAM = "spam";

    /** Labels seem reversed if the fraction that the starting model takes for spam is this much higher in the story. */
    private static final double REVERSED = 0.25;

    /** The standard errors that such a difference must exceed. */
    private static final double STANDARD_ERRORS = 1.96;

    private static final double SIGNIFICANT = 0.05;

    /** The on-topic recall in articles that a clear gain in spam F1 may cost. */
    private static final double PRICE_OF_GAIN = 0.02;

    /** The predictions of the starting model and of the new one, for the same held-out rows in the same order. */
    record Change(List<Prediction> before, List<Prediction> after) {}

    /** Objects if the starting model finds clearly more spam among the story rows than among the spam rows. */
    Optional<String> reversedLabels(List<Prediction> ofBase) {
        long spam = ofBase.stream().filter(Objections::isSpam).count();
        long story = ofBase.size() - spam;
        if (spam == 0 || story == 0) {
            return Optional.empty();
        }
        long inSpam =
                ofBase.stream().filter(row -> isSpam(row) && !row.isWrong()).count();
        long inStory = ofBase.stream().filter(Objections::isLostStory).count();
        double excess = (double) inStory / story - (double) inSpam / spam;
        double pooled = (double) (inStory + inSpam) / ofBase.size();
        double standardError = Math.sqrt(pooled * (1 - pooled) * (1.0 / story + 1.0 / spam));
        if (excess < REVERSED || excess < STANDARD_ERRORS * standardError) {
            return Optional.empty();
        }
        return Optional.of("the labels seem reversed: the " + baseName + " model finds " + labels.spam() + " in "
                + inStory + " of "
                + story + " rows labelled " + labels.story() + ", but in " + inSpam + " of " + spam + " labelled "
                + labels.spam() + ". Label the story " + labels.story() + ", and what should be removed "
                + labels.spam());
    }

    /** Objects if a model removes clearly worse from articles, or loses clearly more story than a gain justifies. */
    Optional<String> worseOnArticles(Change removals) {
        PairedComparison spamF1 = compare(removals);
        StoryLoss story = StoryLoss.of(removals.before, removals.after);
        if (isGain(spamF1) && story.keptBefore() - story.keptAfter() <= PRICE_OF_GAIN) {
            return Optional.empty();
        }
        return storyLoss(removals).or(() -> loss(labels.spam() + " F1", spamF1));
    }

    /**
     * Objects if a score on single texts is clearly worse, and neither F1 is clearly better. A small table has few story rows, so
     * their loss must also be significant.
     */
    Optional<String> worseOnTexts(Change predictedLabels, Change removals) {
        PairedComparison labelF1 = compare(predictedLabels);
        PairedComparison spamF1 = compare(removals);
        if (isGain(labelF1) || isGain(spamF1)) {
            return Optional.empty();
        }
        return storyLoss(removals)
                .filter(any -> isSignificantStoryLoss(removals))
                .or(() -> loss(labels.spam() + " F1", spamF1))
                .or(() -> loss("label F1", labelF1));
    }

    private PairedComparison compare(Change change) {
        return PairedComparison.of(CleaningLabels.STANDARD.sorted(), change.before, change.after, units, seed);
    }

    private static boolean isGain(PairedComparison comparison) {
        return comparison.f1().value() > 0 && isBeyondNoise(comparison);
    }

    /** If too few articles differ for a test by article, the rows are tested instead. */
    private static boolean isBeyondNoise(PairedComparison comparison) {
        return comparison.units().enough() ? comparison.isClear() : comparison.mcNemar() < SIGNIFICANT;
    }

    private Optional<String> loss(String metric, PairedComparison comparison) {
        PairedComparison.Difference f1 = comparison.f1();
        return f1.value() < 0 && isBeyondNoise(comparison)
                ? Optional.of(
                        worse(String.format(Locale.ROOT, "has a %s of %.3f instead of %.3f", metric, f1.b(), f1.a())))
                : Optional.empty();
    }

    private Optional<String> storyLoss(Change removals) {
        return Optional.of(StoryLoss.of(removals.before, removals.after))
                .filter(StoryLoss::isClear)
                .map(loss -> worse(loss.describe()));
    }

    private static boolean isSignificantStoryLoss(Change removals) {
        long regained = 0;
        long lost = 0;
        for (int i = 0; i < removals.before.size(); i++) {
            boolean before = isLostStory(removals.before.get(i));
            boolean after = isLostStory(removals.after.get(i));
            regained += before && !after ? 1 : 0;
            lost += after && !before ? 1 : 0;
        }
        return Binomial.mcNemar(regained, lost) < SIGNIFICANT;
    }

    private String worse(String how) {
        return "the new model is clearly worse than the " + baseName + " model: on held-out rows, it " + how
                + ". Check the labels, or add more rows of both";
    }

    private static boolean isSpam(Prediction row) {
        return row.example().label().equals(SPAM);
    }

    private static boolean isLostStory(Prediction row) {
        return !isSpam(row) && row.isWrong();
    }
}
