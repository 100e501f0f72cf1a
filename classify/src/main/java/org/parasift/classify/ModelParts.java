package org.parasift.classify;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.legacy.TreeTopicPass;
import org.parasift.classify.internal.pipeline.Generation;
import org.parasift.classify.internal.score.LinearScorer;
import org.parasift.classify.internal.score.Scorer;
import org.parasift.classify.internal.score.TreeScorer;
import org.parasift.classify.internal.score.UnitScorer;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.Knowledge;

/**
 * Holds the trained parts of a model and checks that they match.
 *
 * @param topic null if the model has no topic model
 * @param tuning null if the model is not fine-tuned
 * @param otherLanguages null if text in other languages is kept; the built-in model reads this part on first use
 * @param omitted the rules of its generation that the model does not use
 * @param templates the site templates that override its decisions
 * @param languageId null if languages are identified by hand-written rules
 * @param segments null if lines are joined by hand-written rules and never divided
 */
record ModelParts(
        FeatureRecipe recipe,
        List<String> labels,
        Link link,
        Scorer scorer,
        Knowledge knowledge,
        @Nullable TopicFilter topic,
        @Nullable FineTuning tuning,
        @Nullable Supplier<MarkupModel> otherLanguages,
        Set<FixedRule> omitted,
        SiteTemplates templates,
        @Nullable LanguageIdModel languageId,
        @Nullable SegmentModel segments) {
    ModelParts {
        if (otherLanguages != null && !Generation.of(link, scorer).hasLayout()) {
            throw new IllegalArgumentException(
                    "a model for other languages requires a news model with layout features");
        }
        if (languageId != null && Generation.of(link, scorer) == Generation.GENERAL) {
            throw new IllegalArgumentException("a language identifier requires a news model");
        }
        if (segments != null && Generation.of(link, scorer) == Generation.GENERAL) {
            throw new IllegalArgumentException("a segment model requires a news model");
        }
        labels = List.copyOf(labels);
        if (!labels.equals(List.copyOf(new TreeSet<>(labels)))) {
            throw new IllegalArgumentException("labels " + labels + " (expected sorted, each once)");
        }
        boolean one = scorer.outputs() == 1 && labels.size() == 2;
        boolean either = link == Link.EITHER && scorer.outputs() >= 2;
        if (labels.size() < 2 || (!one && !either && scorer.outputs() != labels.size())) {
            throw new IllegalArgumentException(scorer.outputs() + " scores for labels " + labels);
        }
        if (recipe.weighting().idf() != knowledge.idf().isPresent()) {
            throw new IllegalArgumentException(
                    recipe.weighting().idf()
                            ? "the recipe requires idf weights"
                            : "the recipe does not use idf weights");
        }
        if (link == Link.EITHER && (labels.size() != 2 || scorer.outputs() < 2)) {
            throw new IllegalArgumentException("link EITHER requires two labels and at least two scores, not "
                    + scorer.outputs() + " of " + labels);
        }
        if (topic != null
                && (link != Link.EITHER || scorer.outputs() != UnitScorer.TOPIC || !(scorer instanceof TreeScorer))) {
            throw new IllegalArgumentException("a topic model requires a news model with two scores");
        }
        if (tuning != null && !canBeFineTuned(link, scorer)) {
            throw new IllegalArgumentException("fine-tuning requires a tree model with two labels");
        }
        if (scorer instanceof LinearScorer linear && knowledge.idf().isPresent()) {
            scorer = new LinearScorer(linear.weights().sharing(knowledge.idf().get()));
        }
    }

    /** Returns the parts of a model that has no optional ones. */
    static ModelParts of(FeatureRecipe recipe, List<String> labels, Link link, Scorer scorer, Knowledge knowledge) {
        return new ModelParts(
                recipe, labels, link, scorer, knowledge, null, null, null, Set.of(), SiteTemplates.NONE, null, null);
    }

    static boolean canBeFineTuned(Link link, Scorer scorer) {
        return scorer instanceof TreeScorer && (link == Link.EITHER || scorer.outputs() == 1);
    }

    ModelParts with(Scorer other, Knowledge otherKnowledge) {
        return new ModelParts(
                recipe,
                labels,
                link,
                other,
                otherKnowledge,
                topic,
                tuning,
                otherLanguages,
                omitted,
                templates,
                languageId,
                segments);
    }

    /** Sets the topic filter, which replaces any topic score of the trees. */
    ModelParts with(@Nullable TopicFilter other) {
        Scorer rest = scorer instanceof TreeScorer trees ? TreeTopicPass.withoutTopicOutput(trees) : scorer;
        return new ModelParts(
                recipe,
                labels,
                link,
                rest,
                knowledge,
                other,
                tuning,
                otherLanguages,
                omitted,
                templates,
                languageId,
                segments);
    }

    ModelParts with(FineTuning other) {
        return new ModelParts(
                recipe,
                labels,
                link,
                scorer,
                knowledge,
                topic,
                other,
                otherLanguages,
                omitted,
                templates,
                languageId,
                segments);
    }

    ModelParts with(@Nullable Supplier<MarkupModel> newOtherLanguages, Set<FixedRule> newOmitted) {
        return new ModelParts(
                recipe,
                labels,
                link,
                scorer,
                knowledge,
                topic,
                tuning,
                newOtherLanguages,
                newOmitted,
                templates,
                languageId,
                segments);
    }

    ModelParts with(SiteTemplates other) {
        return new ModelParts(
                recipe,
                labels,
                link,
                scorer,
                knowledge,
                topic,
                tuning,
                otherLanguages,
                omitted,
                other,
                languageId,
                segments);
    }

    ModelParts with(LanguageIdModel other) {
        return new ModelParts(
                recipe,
                labels,
                link,
                scorer,
                knowledge,
                topic,
                tuning,
                otherLanguages,
                omitted,
                templates,
                other,
                segments);
    }

    ModelParts with(SegmentModel other) {
        return new ModelParts(
                recipe,
                labels,
                link,
                scorer,
                knowledge,
                topic,
                tuning,
                otherLanguages,
                omitted,
                templates,
                languageId,
                other);
    }
}
