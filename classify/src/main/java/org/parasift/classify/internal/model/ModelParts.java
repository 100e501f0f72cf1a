package org.parasift.classify.internal.model;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.internal.legacy.TreeModels;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.math.weights.WeightChanges;
import org.parasift.classify.internal.parts.language.LearnedDetector;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.classify.internal.parts.settings.PassSetting;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.parts.template.PageTuning;
import org.parasift.classify.internal.parts.unrelated.SingleTextModel;
import org.parasift.classify.internal.parts.unrelated.UnrelatedModel;
import org.parasift.classify.internal.pipeline.score.Generation;
import org.parasift.classify.internal.pipeline.score.LinearScorer;
import org.parasift.classify.internal.pipeline.score.NetworkScorer;
import org.parasift.classify.internal.pipeline.score.Scorer;
import org.parasift.classify.internal.pipeline.score.UnitScorer;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.recipe.FeatureRecipe;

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
 * @param unrelated null if advertisements and unrelated paragraphs are left to the scorer
 * @param singleTexts null unless the model was fine-tuned on texts without an article
 * @param pageTuning null unless fine-tuning also corrects the markup model
 * @param passSettings the hand-set numbers of the passes after a network
 */
public record ModelParts(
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
        @Nullable LearnedDetector languageId,
        @Nullable SegmentModel segments,
        @Nullable UnrelatedModel unrelated,
        @Nullable SingleTextModel singleTexts,
        @Nullable PageTuning pageTuning,
        PassSettings passSettings) {
    public ModelParts {
        Generation generation = generation(link, scorer);
        if (otherLanguages != null && !generation.hasLayout() && !generation.isNetwork()) {
            throw new IllegalArgumentException(
                    "a model for other languages requires a news model with layout features");
        }
        if (languageId != null && generation == Generation.GENERAL) {
            throw new IllegalArgumentException("a language identifier requires a news model");
        }
        if (segments != null && generation == Generation.GENERAL) {
            throw new IllegalArgumentException("a segment model requires a news model");
        }
        boolean isNetwork = generation.isNetwork();
        if (isNetwork && (segments == null || labels.size() != 2)) {
            throw new IllegalArgumentException("a network requires two labels and a segment model");
        }
        if (!isNetwork && segments != null) {
            TreeModels.requireSegmentColumns(segments.segmenter());
        }
        if (unrelated != null
                && !(scorer instanceof NetworkScorer own
                        && unrelated.matches(own.network().vectors()))) {
            throw new IllegalArgumentException(
                    "a model for unrelated paragraphs requires a network with the same vocabulary");
        }
        if (singleTexts != null
                && !(scorer instanceof NetworkScorer own
                        && singleTexts.subwords().matches(own.network().vectors()))) {
            throw new IllegalArgumentException("a model for single texts requires a network with the same vocabulary");
        }
        if (pageTuning != null && !isNetwork) {
            throw new IllegalArgumentException("fine-tuning for web pages requires a network");
        }
        if (!passSettings.isDefault() && !isNetwork) {
            throw new IllegalArgumentException("settings for the passes require a network");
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
        if (link == Link.EITHER && !isNetwork && (labels.size() != 2 || scorer.outputs() < 2)) {
            throw new IllegalArgumentException("link EITHER requires two labels and at least two scores, not "
                    + scorer.outputs() + " of " + labels);
        }
        if (topic != null && (generation == Generation.GENERAL || scorer.outputs() > UnitScorer.TOPIC)) {
            throw new IllegalArgumentException("a topic model requires a news model with two scores");
        }
        if (tuning != null && !scorer.acceptsCorrection(link)) {
            throw new IllegalArgumentException("fine-tuning requires trees or a network, with two labels");
        }
        if (scorer instanceof LinearScorer linear && knowledge.idf().isPresent()) {
            scorer = new LinearScorer(linear.weights().sharing(knowledge.idf().get()));
        }
    }

    /** Returns the parts of a model that has no optional ones. */
    static ModelParts of(FeatureRecipe recipe, List<String> labels, Link link, Scorer scorer, Knowledge knowledge) {
        return new ModelParts(
                recipe,
                labels,
                link,
                scorer,
                knowledge,
                null,
                null,
                null,
                Set.of(),
                SiteTemplates.NONE,
                null,
                null,
                null,
                null,
                null,
                PassSettings.DEFAULT);
    }

    Generation generation() {
        return generation(link, scorer);
    }

    private static Generation generation(Link link, Scorer scorer) {
        return scorer instanceof NetworkScorer network ? network.generation() : TreeModels.generation(link, scorer);
    }

    /** Returns the weights of a linear model or of the fine-tuning stage. */
    Optional<LinearWeights> linearWeights() {
        return scorer instanceof LinearScorer linear
                ? Optional.of(linear.weights())
                : Optional.ofNullable(tuning).map(FineTuning::weights);
    }

    /** Returns the number of rows of {@link #linearWeights}. */
    int size() {
        return linearWeights().map(LinearWeights::rows).orElse(0);
    }

    long key(int row) {
        return weightsWith(row).key(row);
    }

    /** Returns a weight. One column serves two labels, with opposite signs. */
    double weight(int row, int label) {
        LinearWeights weights = weightsWith(row);
        Objects.checkIndex(label, labels.size());
        if (weights.outputs() == 1) {
            double weight = weights.weight(row, 0);
            return label == 0 ? -weight : weight;
        }
        return weights.weight(row, label);
    }

    private LinearWeights weightsWith(int row) {
        Objects.checkIndex(row, size());
        return linearWeights().orElseThrow();
    }

    /** Keeps the highest of the {@link #linearWeights}, which must be present. */
    ModelParts compact(int mostFeatures) {
        if (tuning != null) {
            return withTuning(tuning.compact(mostFeatures));
        }
        LinearWeights small = WeightChanges.compact(linearWeights().orElseThrow(), mostFeatures);
        return changed(copy -> {
            copy.scorer = new LinearScorer(small);
            copy.knowledge = WeightChanges.only(small, knowledge);
        });
    }

    ModelParts withScorer(Scorer other) {
        return changed(copy -> copy.scorer = other);
    }

    ModelParts withKnowledge(Knowledge other) {
        return changed(copy -> copy.knowledge = other);
    }

    /** Sets the topic filter, which replaces any topic score of the trees. */
    ModelParts withTopic(@Nullable TopicFilter other) {
        return changed(copy -> {
            copy.scorer = scorer.withoutTopicOutput();
            copy.topic = other;
        });
    }

    ModelParts withTuning(FineTuning other) {
        return changed(copy -> copy.tuning = other);
    }

    ModelParts withOtherLanguages(@Nullable Supplier<MarkupModel> other) {
        return changed(copy -> copy.otherLanguages = other);
    }

    ModelParts without(FixedRule rule) {
        return changed(copy -> copy.omitted = rule.addedTo(omitted));
    }

    ModelParts withTemplates(SiteTemplates other) {
        return changed(copy -> copy.templates = other);
    }

    ModelParts withLanguageId(LearnedDetector other) {
        return changed(copy -> copy.languageId = other);
    }

    ModelParts withSegments(SegmentModel other) {
        return changed(copy -> copy.segments = other);
    }

    ModelParts withUnrelated(@Nullable UnrelatedModel other) {
        return changed(copy -> copy.unrelated = other);
    }

    ModelParts withSingleTexts(SingleTextModel other) {
        return changed(copy -> copy.singleTexts = other);
    }

    ModelParts withPageTuning(PageTuning other) {
        return changed(copy -> copy.pageTuning = other);
    }

    ModelParts withPassSettings(PassSettings other) {
        return changed(copy -> copy.passSettings = other);
    }

    /** Switches the pass for unrelated paragraphs off. Its weights stay if they keep the topic filter from reading spam. */
    ModelParts keepingUnrelated() {
        return passSettings.rereadsTopic()
                ? withPassSettings(passSettings.with(PassSetting.REMOVES_UNRELATED, 0))
                : withUnrelated(null);
    }

    /** Enables another topic model, and discards what depends on the present one. */
    ModelParts withTopicModel(TopicModel other) {
        boolean isSameTopic = topic == null || topic.model().name().equals(other.name());
        return withTopic(new TopicFilter(other, true))
                .withoutSingleTopic()
                .withPassSettings(passSettings.forTopicModel(isSameTopic));
    }

    /** Leaves the topic of single paragraphs to the topic filter alone. */
    ModelParts withoutSingleTopic() {
        return unrelated == null ? this : withUnrelated(unrelated.withoutSingleTopic());
    }

    private ModelParts changed(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return new ModelParts(
                recipe,
                labels,
                link,
                copy.scorer,
                copy.knowledge,
                copy.topic,
                copy.tuning,
                copy.otherLanguages,
                copy.omitted,
                copy.templates,
                copy.languageId,
                copy.segments,
                copy.unrelated,
                copy.singleTexts,
                copy.pageTuning,
                copy.passSettings);
    }

    /** A mutable copy of the parts that can be replaced. */
    private final class Copy {
        private Scorer scorer = scorer();
        private Knowledge knowledge = knowledge();
        private Set<FixedRule> omitted = omitted();
        private SiteTemplates templates = templates();
        private @Nullable TopicFilter topic = topic();
        private @Nullable FineTuning tuning = tuning();
        private @Nullable Supplier<MarkupModel> otherLanguages = otherLanguages();
        private @Nullable LearnedDetector languageId = languageId();
        private @Nullable SegmentModel segments = segments();
        private @Nullable UnrelatedModel unrelated = unrelated();
        private @Nullable SingleTextModel singleTexts = singleTexts();
        private @Nullable PageTuning pageTuning = pageTuning();
        private PassSettings passSettings = passSettings();
    }
}
