package org.parasift.train.internal.route;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.parasift.classify.DecisionPolicy;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Decisions;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.eval.CrossValidator.Fold;
import org.parasift.train.internal.eval.PairedComparison;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.ModelSelection;
import org.parasift.train.internal.result.ModelSelection.Candidate;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.LabelAgreement;
import org.parasift.train.internal.tuning.StoryLoss;
import org.parasift.train.internal.tuning.TopicCounts;
import org.parasift.train.internal.tuning.TopicSetting;

/**
 * Selects between a fine-tuned model and one from scratch, by what they and the base model remove from held-out articles.
 *
 * <p>The model from scratch is selected if the base model does not support the language of the articles. Otherwise it
 * must meet all of these conditions:
 *
 * <ul>
 *   <li>Its spam F1 is higher than the base model's, both with that model's topic filter and without it.
 *   <li>It does not {@linkplain StoryLoss clearly lose more story} than the base model without the filter.
 *   <li>It beats the fine-tuned model significantly, or by 0.2 F1, and is no worse on held-out sites.
 *   <li>There are at least 100 articles, or fine-tuning has failed to learn them: it reproduces less than 80% of the spam
 *       labels or of the story labels.
 *   <li>The labels do not ask the topic filter to drop an article that it keeps, and the filter has no earlier
 *       correction.
 * </ul>
 */
final class ArticleComparison {
    private static final List<String> LABELS = CleaningLabels.STANDARD.sorted();

    private static final String ANY_TOPIC = " --any-topic";

    /** A lead in F1 that selects the model from scratch even if there are too few articles for a significance test. */
    private static final double DECISIVE = 0.2;

    /** A smaller difference in F1 may print as a tie. */
    private static final double VISIBLE = 0.001;

    /** Held-out scores on fewer articles do not show whether a model from scratch also works on other sites. */
    private static final int ENOUGH_ARTICLES = 100;

    /** A fine-tuned model has learned its labels if it follows this fraction of each class. */
    private static final double MOST_LABELS = 0.8;

    private final ArticleFit tuned;
    private final HeldOut heldOut;
    private final Optional<HeldOut> bySite;
    private final TrainingOptions options;

    // The base model's decisions on the held-out rows, with its topic filter and without.
    private final Optional<Decisions> ofBase;
    private final Optional<Decisions> ofBaseOnAnyTopic;

    /**
     * Holds both candidates' predictions for the rows that did not train the base model. If there are none, only the model from
     * scratch is scored, on all rows.
     */
    record HeldOut(List<Prediction> scratch, List<Prediction> tuned, DecisionPolicy tunedPolicy) {
        static HeldOut of(ArticleFit fit, List<Prediction> scratch, List<Fold> tunedFolds) {
            List<Prediction> tuned = fit.knowsAllArticles() ? List.of() : fit.predictions(tunedFolds);
            return new HeldOut(fit.scorable(scratch), tuned, fit.model().policy());
        }

        Optional<Decisions> ofScratch() {
            return decisions(scratch, DecisionPolicy.STANDARD);
        }

        Optional<Decisions> ofTuned() {
            return decisions(tuned, tunedPolicy);
        }

        /** Returns by how much the model from scratch leads in spam F1. */
        double lead() {
            return f1(ofScratch()) - f1(ofTuned());
        }
    }

    /** Scores the base model on the held-out rows. {@code bySite} has the predictions on additional folds by site, if any. */
    ArticleComparison(ArticleFit tuned, HeldOut heldOut, Optional<HeldOut> bySite, TrainingOptions options) {
        this.tuned = tuned;
        this.heldOut = heldOut;
        this.bySite = bySite;
        this.options = options;
        DecisionPolicy policy = tuned.base().model().policy();
        List<Example> rows = heldOut.tuned().stream().map(Prediction::example).toList();
        this.ofBase = decisions(tuned.ofBase().of(rows), policy);
        this.ofBaseOnAnyTopic = decisions(tuned.ofBase().onAnyTopic(rows), policy);
    }

    /**
     * Selects a model. The base model is listed under the given name, and cannot be selected.
     *
     * @param removed the user's name for the label that cleaning removes
     */
    ModelSelection select(String baseName, String removed) {
        Optional<String> forScratch = reasonForScratch(removed);
        boolean isTuned = forScratch.isEmpty();
        List<Candidate> candidates = new ArrayList<>();
        candidates.add(
                new Candidate(ModelSelection.FINE_TUNED, isTuned, heldOut.ofTuned(), bySite.flatMap(HeldOut::ofTuned)));
        candidates.add(new Candidate(
                ModelSelection.FROM_SCRATCH, !isTuned, heldOut.ofScratch(), bySite.flatMap(HeldOut::ofScratch)));
        Map<String, Optional<Decisions>> bases = new LinkedHashMap<>(Map.of(baseName, ofBase));
        // The row is shown if the selected model has no filter either, or if the reason refers to it.
        boolean keepsFilter = isTuned && tuned.model().judgesSubject();
        if (tuned.base().model().judgesSubject() && (!keepsFilter || (heldOut.lead() > 0 && losesOnlyOnAnyTopic()))) {
            bases.put(tuned.base().name() + ANY_TOPIC, ofBaseOnAnyTopic);
        }
        bases.forEach(
                (name, counts) -> candidates.add(new Candidate(name, false, counts, bySite.flatMap(any -> counts))));
        return new ModelSelection(candidates, forScratch.orElseGet(() -> reasonForFineTuning(removed)));
    }

    private Optional<String> reasonForScratch(String removed) {
        if (!tuned.supportsLanguage()) {
            return Optional.of("the base model does not support the language of these articles");
        }
        if (tuned.knowsAllArticles()
                || heldOut.lead() <= 0
                || bySite.filter(sites -> sites.lead() < 0).isPresent()
                || objectionToScratch().isPresent()) {
            return Optional.empty();
        }
        SamplingUnits units = SamplingUnits.of(tuned.corpus(), options.bySite());
        boolean clear = heldOut.lead() >= DECISIVE
                || PairedComparison.of(LABELS, heldOut.tuned(), heldOut.scratch(), units, options.seed())
                        .isClear();
        return clear ? Optional.of("its " + removed + " F1 is clearly higher") : Optional.empty();
    }

    /**
     * A model from scratch must beat the base model with either topic setting, and keep about as much of the story. On a
     * few articles, it replaces only a fine-tuned model that cannot learn them.
     */
    private Optional<String> objectionToScratch() {
        if (f1(heldOut.ofScratch()) <= Math.max(f1(ofBase), f1(ofBaseOnAnyTopic))) {
            boolean onAnyTopic = losesOnlyOnAnyTopic();
            double behind = f1(onAnyTopic ? ofBaseOnAnyTopic : ofBase) - f1(heldOut.ofScratch());
            return Optional.of("training from scratch is " + (behind >= VISIBLE ? "worse" : "no better") + " than the "
                    + tuned.base().name() + " model" + (onAnyTopic ? " with" + ANY_TOPIC : ""));
        }
        if (needsFilter()) {
            return Optional.of("a model from scratch has no topic filter to correct");
        }
        if (scratchLosesStory()) {
            return Optional.of("training from scratch loses more story text");
        }
        boolean isRisky = tuned.corpus().articles().size() < ENOUGH_ARTICLES
                && new LabelAgreement(tuned.model(), tuned.corpus().counted()).followsAtLeast(MOST_LABELS);
        return isRisky
                ? Optional.of("it follows your labels, and there are too few articles to train from scratch")
                : Optional.empty();
    }

    /** Returns whether the model from scratch beats the base model with its topic filter, but not without it. */
    private boolean losesOnlyOnAnyTopic() {
        double scratch = f1(heldOut.ofScratch());
        return scratch > f1(ofBase) && scratch <= f1(ofBaseOnAnyTopic);
    }

    /** Returns whether the user has corrected the filter before, or now asks it to drop articles. */
    private boolean needsFilter() {
        return tuned.model().judgesSubject()
                && (!TopicSetting.correction(tuned.base().model()).isEmpty()
                        || TopicCounts.of(tuned.model().manifest())
                                .filter(counts -> counts.keptBefore() > 0)
                                .isPresent());
    }

    /** The model from scratch has no topic filter, so it is compared with the base model without one. */
    private boolean scratchLosesStory() {
        return ofBaseOnAnyTopic
                .flatMap(before -> heldOut.ofScratch().map(after -> StoryLoss.of(before, after)))
                .filter(StoryLoss::isClear)
                .isPresent();
    }

    private String reasonForFineTuning(String removed) {
        if (tuned.knowsAllArticles()) {
            return "it is the default when no article can be held out";
        }
        if (heldOut.lead() > 0) {
            return objectionToScratch().orElse("training from scratch is not clearly better");
        }
        return heldOut.lead() <= -VISIBLE
                ? "its " + removed + " F1 is higher than from scratch"
                : "training from scratch is not clearly better";
    }

    private static Optional<Decisions> decisions(List<Prediction> rows, DecisionPolicy policy) {
        return rows.isEmpty() ? Optional.empty() : Decisions.of(LABELS, rows, policy);
    }

    private static double f1(Optional<Decisions> decisions) {
        return decisions.map(Decisions::f1).orElse(0.0);
    }
}
