package org.parasift.classify;

import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.score.RecurringLines;
import org.parasift.classify.internal.score.ScoredParagraph;
import org.parasift.classify.internal.score.Scoring;
import org.parasift.classify.internal.score.TreeScorer;
import org.parasift.classify.internal.text.LanguageCheck;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureFamily;

/**
 * Holds the stages of a model, assembled once from its {@link Generation}: preprocessing, scoring, the topic filter,
 * rescoring and decision rules. {@code Session} runs them in this order. Immutable and thread-safe.
 */
final class Pipeline {
    final Generation generation;
    final Scoring scoring;

    /** Null unless the model is a news model. */
    final @Nullable LanguageCheck language;

    /** Null unless the model has a topic model. */
    final @Nullable TopicFilter topic;

    /** Null if text in other languages is kept. */
    final @Nullable MarkupModel otherLanguages;

    final DecisionPolicy policy;
    private final Set<FixedRule> omitted;

    /** Whether predictions depend on the article's site. */
    final boolean usesSite;

    final DecisionRule decision;

    /** Assembles the stages, and throws {@link IllegalArgumentException} if the parts do not match. */
    Pipeline(ModelParts parts, ModelMetadata metadata) {
        int labels = metadata.calibration().labels();
        if (labels != 0 && labels != parts.labels().size()) {
            throw new IllegalArgumentException("calibration is for " + labels + " labels, not " + parts.labels());
        }
        FeatureExtractor extractor = parts.recipe().compile(parts.knowledge());
        if (parts.scorer() instanceof TreeScorer trees) {
            trees.requireColumns(extractor.columns());
        }
        RecurringLines recurring = recurringLines(parts);
        generation = Generation.of(parts.link(), parts.scorer());
        topic = parts.topic();
        otherLanguages = parts.otherLanguages();
        omitted = parts.omitted();
        scoring = new Scoring(
                extractor,
                omitted.contains(FixedRule.RUN_SMOOTHING) && parts.scorer() instanceof TreeScorer trees
                        ? new TreeScorer(trees.trees(), Optional.empty(), trees.second())
                        : parts.scorer(),
                generation.adjustments(recurring, parts.tuning()),
                parts.scorer().outputs() + (topic != null && topic.enabled() ? 1 : 0),
                parts.link(),
                metadata.calibration(),
                parts.labels());
        language = generation == Generation.GENERAL
                ? null
                : new LanguageCheck(extractor.tokenizer(), parts.knowledge().lexicon());
        policy = metadata.policy();
        usesSite = recurring != null;
        decision = new DecisionRule(policy, generation.hasLayout() && !omitted.contains(FixedRule.SINGLE_LINE));
    }

    /** Creates the rescorers for one thread. */
    Rescorer[] rescorers() {
        return language == null
                ? new Rescorer[0]
                : generation.rescorers(scoring, language, omitted).toArray(Rescorer[]::new);
    }

    private static @Nullable RecurringLines recurringLines(ModelParts parts) {
        boolean learned = parts.recipe().families().stream().anyMatch(FeatureFamily.SiteMemory.class::isInstance);
        return parts.link() == Link.EITHER && !learned
                ? parts.knowledge().memory().map(RecurringLines::new).orElse(null)
                : null;
    }

    /** Returns whether the model drops off-topic articles. */
    boolean filtersTopic() {
        return generation != Generation.GENERAL && scoring.outputs() > ScoredParagraph.TOPIC;
    }
}
