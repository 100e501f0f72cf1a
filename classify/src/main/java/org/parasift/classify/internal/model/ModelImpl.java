package org.parasift.classify.internal.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.LanguageIdModel;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.internal.format.SelfCheck;
import org.parasift.classify.internal.legacy.TreeScorer;
import org.parasift.classify.internal.math.tree.RunSmoothing;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.math.weights.WeightChanges;
import org.parasift.classify.internal.parts.language.LanguageIdModelImpl;
import org.parasift.classify.internal.parts.language.LearnedDetector;
import org.parasift.classify.internal.parts.settings.DropLabelRequirement;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.classify.internal.parts.settings.LabelNames;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.parts.template.PageTuning;
import org.parasift.classify.internal.parts.unrelated.SingleTextModel;
import org.parasift.classify.internal.parts.unrelated.UnrelatedModel;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.classify.internal.pipeline.score.LinearScorer;
import org.parasift.classify.internal.pipeline.score.NetworkScorer;
import org.parasift.classify.internal.pipeline.score.Scorer;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.recipe.FeatureRecipe;

/** Implements {@link Model}, and gives Parasift's other modules its parts. Immutable and thread-safe. */
public final class ModelImpl extends Model {
    private final ModelParts parts;
    private final ModelMetadata metadata;
    private final Pipeline pipeline;

    ModelImpl(FeatureRecipe recipe, List<String> labels, Link link, Scorer scorer, Knowledge knowledge) {
        this(ModelParts.of(recipe, labels, link, scorer, knowledge), ModelMetadata.NONE);
    }

    public ModelImpl(ModelParts parts, ModelMetadata metadata) {
        this.parts = parts;
        this.metadata = metadata;
        this.pipeline = new Pipeline(parts, metadata);
    }

    /** Returns the implementation of a model. */
    public static ModelImpl of(Model model) {
        if (Objects.requireNonNull(model, "model") instanceof ModelImpl own) {
            return own;
        }
        throw new IllegalArgumentException("only Parasift may extend Model, not " + model.getClass());
    }

    /**
     * Creates a linear model. Its probabilities are {@code link} applied to {@code bias + sum of value * weight}. Weights are
     * stored in single precision.
     *
     * @param recipe the features to extract
     * @param labels at least two labels, sorted
     * @param link how scores become probabilities
     * @param bias one intercept per label
     * @param keys distinct feature keys, in any order
     * @param weights for each feature, one weight per label
     * @return the model
     * @throws IllegalArgumentException if the sizes do not match, a key is repeated or a weight is not finite
     */
    public static ModelImpl linear(
            FeatureRecipe recipe, List<String> labels, Link link, double[] bias, long[] keys, double[] weights) {
        return linear(recipe, labels, link, bias, keys, weights, Knowledge.NONE);
    }

    /**
     * Creates a linear model whose features use learned tables.
     *
     * @param recipe the features to extract
     * @param labels at least two labels, sorted
     * @param link how scores become probabilities
     * @param bias one intercept per label
     * @param keys distinct feature keys, in any order
     * @param weights for each feature, one weight per label
     * @param knowledge the tables that the recipe requires
     * @return the model
     */
    public static ModelImpl linear(
            FeatureRecipe recipe,
            List<String> labels,
            Link link,
            double[] bias,
            long[] keys,
            double[] weights,
            Knowledge knowledge) {
        int count = labels.size();
        if (bias.length != count || weights.length != (long) keys.length * count) {
            throw new IllegalArgumentException(bias.length + " biases and " + weights.length + " weights for "
                    + keys.length + " features of " + count + " labels");
        }
        LinearWeights sorted =
                count == 2 ? WeightChanges.ofTwo(link, bias, keys, weights) : LinearWeights.sorted(bias, keys, weights);
        return new ModelImpl(recipe, labels, link, new LinearScorer(sorted), knowledge);
    }

    /**
     * Creates a model of boosted trees over the recipe's dense features.
     *
     * @param recipe the features to extract
     * @param labels at least two labels, sorted
     * @param link how scores become probabilities
     * @param trees one output per label; for two labels, alternatively one output (the log-odds of the second label), or with
     *     {@link Link#EITHER} several such outputs
     * @param knowledge the learned tables that the recipe requires
     * @return the model
     */
    public static ModelImpl trees(
            FeatureRecipe recipe, List<String> labels, Link link, Trees trees, Knowledge knowledge) {
        Trees own = labels.size() == 2 && trees.outputs() == 2 && link == Link.SOFTMAX ? trees.difference() : trees;
        return new ModelImpl(
                recipe, labels, link, new TreeScorer(own.ensemble(), Optional.empty(), Optional.empty()), knowledge);
    }

    @Override
    public FeatureRecipe recipe() {
        return parts.recipe();
    }

    @Override
    public List<String> labels() {
        return labelNames().named(parts.labels());
    }

    /** {@return how scores become probabilities} */
    public Link link() {
        return parts.link();
    }

    /**
     * Keeps only the highest-weighted features, with 8-bit weights. In a fine-tuned model this applies to the fine-tuning
     * weights. Trees are not affected.
     *
     * @param mostFeatures the maximum number of features
     * @return a copy without self-checks, or this model if it has no linear weights
     */
    public ModelImpl compact(int mostFeatures) {
        if (parts.linearWeights().isEmpty()) {
            return this;
        }
        ModelParts small = parts.compact(mostFeatures);
        return rescored(small)
                .withNames(WeightChanges.only(small.linearWeights().orElseThrow(), names()));
    }

    /** {@return the number of weighted features of a linear model or of the fine-tuning stage; otherwise 0} */
    public int size() {
        return parts.size();
    }

    /**
     * Returns the key of a weighted feature.
     *
     * @param row the feature's index, below {@link #size}
     * @return its key
     * @throws IndexOutOfBoundsException if there is no such row; see {@link Trees#asked} for the features of trees
     */
    public long key(int row) {
        return parts.key(row);
    }

    /**
     * Returns a feature's weight for a label. With two labels, the two weights differ only in sign.
     *
     * @param row the feature's index, below {@link #size}
     * @param label the label's index
     * @return the weight
     * @throws IndexOutOfBoundsException if there is no such row or label
     */
    public double weight(int row, int label) {
        return parts.weight(row, labelNames().index(label));
    }

    /** {@return whether {@link #fineTuned} accepts this model: a network, or the trees of a Tribuo trainer for two labels} */
    public boolean canBeFineTuned() {
        return scorer().acceptsCorrection(link()) && !isOldTreeModel();
    }

    /** The trees of a Tribuo trainer have neither this link nor learned tables. */
    private boolean isOldTreeModel() {
        return scorer() instanceof TreeScorer
                && (link() == Link.EITHER || !knowledge().equals(Knowledge.NONE));
    }

    /** {@return the correction applied to the model's score, if the model is fine-tuned} */
    public Optional<FineTuning> fineTuning() {
        return Optional.ofNullable(parts.tuning());
    }

    /**
     * Applies a correction to this model's score. If the model is already fine-tuned, both corrections are merged into one.
     *
     * @param tuning a correction fitted to this model's scores
     * @return a copy without self-checks, because its probabilities differ
     * @throws IllegalArgumentException if the model {@linkplain #canBeFineTuned cannot be fine-tuned}
     */
    public ModelImpl fineTuned(FineTuning tuning) {
        if (isOldTreeModel()) {
            throw new IllegalArgumentException(
                    "an old tree model cannot be fine-tuned (start from the built-in model instead)");
        }
        return withCorrection(tuning);
    }

    public ModelImpl withCorrection(FineTuning tuning) {
        FineTuning merged = fineTuning().map(first -> first.then(tuning)).orElse(tuning);
        return rescored(parts.withTuning(merged));
    }

    /** {@return the trees, if this is a tree model} */
    public Optional<Trees> trees() {
        return scorer() instanceof TreeScorer tree ? Optional.of(new Trees(tree.trees())) : Optional.empty();
    }

    @Override
    public ModelImpl anySubject() {
        if (!judgesSubject()) {
            return this;
        }
        SortedMap<String, String> manifest = new TreeMap<>(manifest());
        manifest.put("subject", "any");
        TopicFilter disabled =
                topicModel().map(model -> new TopicFilter(model, false)).orElse(null);
        return rescored(parts.withTopic(disabled)).withManifest(manifest);
    }

    /** {@return the article-level topic model; empty for models from before format version 3} */
    public Optional<TopicModel> topicModel() {
        return topicFilter()
                .map(TopicFilter::model)
                .map(topic -> languageDetector().map(topic::with).orElse(topic));
    }

    /**
     * Sets the topic model and enables the topic filter. It replaces any topic score of the trees.
     *
     * @param model the topic model
     * @return a copy without self-checks, because its probabilities differ
     * @throws IllegalArgumentException if this is not a news model
     */
    public ModelImpl withTopicModel(TopicModel model) {
        SortedMap<String, String> manifest = new TreeMap<>(manifest());
        manifest.remove("subject", "any");
        return rescored(parts.withTopicModel(model)).withManifest(manifest);
    }

    /**
     * Moves the threshold of the topic model. Lower values keep more articles.
     *
     * @param probability the probability of geopolitics below which an article is off-topic
     * @return a copy without self-checks, because its probabilities differ
     * @throws IllegalArgumentException if the probability is not between 0 and 1, or there is no topic model
     */
    public ModelImpl withSubjectThreshold(double probability) {
        TopicFilter topic = parts.topic();
        if (topic == null) {
            throw new IllegalArgumentException("the model has no topic model");
        }
        // Whoever lowers the threshold expects to get single paragraphs back too.
        ModelParts own = probability < topic.model().threshold() ? parts.withoutSingleTopic() : parts;
        return rescored(own.withTopic(new TopicFilter(topic.model().withThreshold(probability), topic.enabled())));
    }

    @Override
    public ModelImpl withBuiltInMarkup() {
        return with(metadata.withOptions(options().withBuiltInMarkup()));
    }

    /** {@return whether web pages are classified by the {@linkplain #withBuiltInMarkup built-in markup model}} */
    public boolean usesMarkup() {
        return options().usesMarkup();
    }

    @Override
    public boolean judgesSubject() {
        return pipeline.filtersTopic();
    }

    /** {@return the learned tables that the features use; the built-in model has none} */
    public Knowledge knowledge() {
        return parts.knowledge();
    }

    /** {@return the calibration applied to probabilities} */
    public Calibration calibration() {
        return metadata.calibration();
    }

    @Override
    public DecisionPolicy policy() {
        DecisionPolicy own = metadata.policy();
        return labelNames().isStandard()
                ? own
                : new DecisionPolicy(labelNames().named(own.dropLabel()), own.review(), own.drop());
    }

    @Override
    public SortedMap<String, String> manifest() {
        return metadata.manifest();
    }

    /** {@return readable names of the highest-weighted features, by key} */
    public SortedMap<Long, String> names() {
        return metadata.names();
    }

    /**
     * Replaces the calibration.
     *
     * @param calibration the new calibration
     * @return a copy
     */
    public ModelImpl with(Calibration calibration) {
        return with(metadata.withCalibration(calibration));
    }

    /** Replaces the learned tables, and drops the self-checks. */
    public ModelImpl with(Knowledge other) {
        return rescored(parts.withKnowledge(other));
    }

    /** {@return the smoothing of one score across neighbouring paragraphs, if any; a network has none} */
    public Optional<RunSmoothing> smoothing() {
        return scorer() instanceof TreeScorer tree ? tree.smoothing() : Optional.empty();
    }

    /** {@return the second-stage trees, which rescore each paragraph in its context, if any; a network has none} */
    public Optional<Trees> secondTrees() {
        return scorer() instanceof TreeScorer tree ? tree.second().map(Trees::new) : Optional.empty();
    }

    @Override
    public ModelImpl withPolicy(DecisionPolicy policy) {
        String dropLabel = labelNames().standard(policy.dropLabel());
        return with(metadata.withPolicy(new DecisionPolicy(dropLabel, policy.review(), policy.drop())));
    }

    @Override
    public ModelImpl withDropThreshold(double probability) {
        if (!(probability >= 0 && probability <= 1)) {
            throw new IllegalArgumentException("drop threshold " + probability + " (expected 0 to 1)");
        }
        DecisionPolicy old = policy();
        if (!labels().contains(old.dropLabel())) {
            throw new IllegalArgumentException("the model has no label '" + old.dropLabel() + "' to drop");
        }
        DecisionPolicy policy =
                new DecisionPolicy(metadata.policy().dropLabel(), Math.min(old.review(), probability), probability);
        return with(metadata.withPolicy(policy).withOptions(options().keepingTopicDropThreshold(old.drop())));
    }

    @Override
    public List<String> dropLabels() {
        return labels().contains(policy().dropLabel()) ? labelRules().dropLabels(policy()) : List.of();
    }

    @Override
    public ModelImpl withDropLabels(Collection<String> labels) {
        List<String> sorted = labels.stream().distinct().sorted().toList();
        LabelRules.requireSomeOf(labels(), sorted);
        if (options().requiresDropLabel()) {
            return withManifest(DropLabelRequirement.metIn(manifest())).withDropLabels(sorted);
        }
        if (sorted.equals(dropLabels())) {
            return this;
        }
        if (link() == Link.EITHER) {
            throw new IllegalArgumentException("a news model can drop only the label " + policy().dropLabel());
        }
        String first = labelNames().standard(sorted.get(0));
        double drop = labelRules().thresholds().dropThreshold(parts.labels().indexOf(first));
        return with(metadata.withPolicy(new DecisionPolicy(first, DecisionPolicy.STANDARD.review(), drop))
                .withLabelRules(labelRules().withFurtherDropLabels(sorted.subList(1, sorted.size()))));
    }

    @Override
    public List<Double> labelThresholds() {
        return labelNames().reordered(labelRules().thresholds().values());
    }

    @Override
    public ModelImpl withLabelThresholds(List<Double> thresholds) {
        return with(
                metadata.withLabelRules(labelRules().withThresholds(labelNames().reordered(thresholds))));
    }

    @Override
    public SiteTemplates templates() {
        return parts.templates();
    }

    /** {@return whether the model has two labels, one of which it drops, as site templates require} */
    public boolean supportsTemplates() {
        return labels().size() == 2 && labels().contains(policy().dropLabel());
    }

    @Override
    public ModelImpl withTemplates(SiteTemplates templates) {
        if (templates.isEmpty() && templates().isEmpty()) {
            return this;
        }
        requireTemplateSupport();
        return new ModelImpl(parts.withTemplates(templates), metadata);
    }

    public void requireTemplateSupport() {
        if (!supportsTemplates()) {
            throw new IllegalArgumentException("site templates require a model with two labels, one of them '"
                    + policy().dropLabel() + "', not " + labels());
        }
    }

    @Override
    public ModelImpl withManifest(Map<String, String> manifest) {
        return with(metadata.withManifest(manifest));
    }

    /**
     * Replaces the readable feature names.
     *
     * @param names names by feature key
     * @return a copy
     */
    public ModelImpl withNames(Map<Long, String> names) {
        return with(metadata.withNames(names));
    }

    /**
     * Sets the texts of the self-checks. {@link ModelFile} stores their probabilities when it writes the model, and verifies
     * them when it reads it. A model with a sentence encoder stores none, because its probabilities vary slightly by processor.
     *
     * @param texts the texts to store in the model
     * @return a copy
     */
    public ModelImpl withGolden(List<String> texts) {
        if (recipe().encoder().isPresent()) {
            return with(metadata.withSelfChecks(List.of()));
        }
        Analyzer analyzer = pipeline.analyzer();
        List<SelfCheck> checks = texts.stream()
                .map(text -> new String(text.getBytes(UTF_8), UTF_8)) // a file cannot hold an unpaired surrogate
                .map(text -> SelfCheck.of(text, analyzer.selfCheck(text)))
                .toList();
        return with(metadata.withSelfChecks(checks));
    }

    /** {@return the separate model for plain text and Markdown in languages other than English; a network needs none} */
    public Optional<MarkupModel> otherLanguages() {
        return Optional.ofNullable(parts.otherLanguages()).map(Supplier::get);
    }

    /** {@return whether a network or a model for {@linkplain #otherLanguages other languages} cleans text that is not English} */
    public boolean cleansOtherLanguages() {
        return parts.otherLanguages() != null
                || (scorer() instanceof NetworkScorer network && network.cleansOtherLanguages());
    }

    /** Adds the trees for other languages, which only stored models have. */
    public ModelImpl withOtherLanguages(MarkupModel lines) {
        return new ModelImpl(parts.withOtherLanguages(() -> lines), metadata);
    }

    @Override
    public Optional<LanguageIdModel> languageIdModel() {
        return Optional.ofNullable(parts.languageId()).map(LanguageIdModelImpl::new);
    }

    /**
     * Replaces the hand-written language rules with a trained identifier. This also turns on the rules {@link
     * FixedRule#REPEATED_PARAGRAPH} and {@link FixedRule#ENGLISH_PARAGRAPH}, unless they are {@linkplain #without switched off}.
     *
     * @param identifier the identifier
     * @return a copy
     * @throws IllegalArgumentException if this is not a news model
     */
    public ModelImpl withLanguageIdModel(LanguageIdModel identifier) {
        return new ModelImpl(parts.withLanguageId(LanguageIdModelImpl.detectorOf(identifier)), metadata);
    }

    /** {@return the model for missing and misplaced line breaks; if it is empty, only whole lines are removed} */
    public Optional<SegmentModel> segmentModel() {
        return Optional.ofNullable(parts.segments());
    }

    /**
     * Sets the model that joins broken lines and finds boilerplate inside a line. With it, a phrase rule of {@link
     * ArticleCleaner} applies to all lines that were joined with the one that contains the phrase.
     *
     * @param segments the segment model
     * @return a copy
     * @throws IllegalArgumentException if this is not a news model
     */
    public ModelImpl withSegmentModel(SegmentModel segments) {
        return new ModelImpl(parts.withSegments(segments), metadata);
    }

    @Override
    public ModelImpl keepOtherLanguages() {
        TopicFilter topic = parts.topic();
        ModelParts english = topic == null
                ? parts
                : parts.withTopic(new TopicFilter(topic.model().inOneLanguage(), topic.enabled()));
        if (scorer() instanceof NetworkScorer network) {
            english = english.withScorer(new NetworkScorer(network.network(), false, network.generation()));
        }
        return rescored(english.withOtherLanguages(null));
    }

    @Override
    public ModelImpl keepUnrelated() {
        return removesUnrelated() ? new ModelImpl(parts.keepingUnrelated(), metadata) : this;
    }

    /** {@return whether the model has the pass that {@link #keepUnrelated} switches off} */
    public boolean removesUnrelated() {
        return parts.unrelated() != null && passSettings().removesUnrelated();
    }

    /**
     * Switches off a hand-set rule. A network applies only {@link FixedRule#FOREIGN_PARAGRAPH} and {@link
     * FixedRule#REPEATED_PARAGRAPH}, so the others are already off.
     *
     * @param rule a rule for text
     * @return the new model
     */
    public ModelImpl without(FixedRule rule) {
        return new ModelImpl(parts.without(rule), metadata);
    }

    /** {@return the hand-set rules that are switched off} */
    public Set<FixedRule> omittedRules() {
        return parts.omitted();
    }

    @Override
    public String toString() {
        return "Model[labels: " + String.join(", ", labels()) + "]";
    }

    public Optional<LearnedDetector> languageDetector() {
        return Optional.ofNullable(parts.languageId());
    }

    public Scorer scorer() {
        return parts.scorer();
    }

    public ModelOptions options() {
        return metadata.options();
    }

    public List<SelfCheck> selfChecks() {
        return metadata.selfChecks();
    }

    public Optional<TopicFilter> topicFilter() {
        return Optional.ofNullable(parts.topic());
    }

    public Optional<UnrelatedModel> unrelated() {
        return Optional.ofNullable(parts.unrelated());
    }

    public ModelImpl withUnrelated(@Nullable UnrelatedModel other) {
        return new ModelImpl(parts.withUnrelated(other), metadata);
    }

    public PassSettings passSettings() {
        return parts.passSettings();
    }

    public ModelImpl withPassSettings(PassSettings other) {
        return new ModelImpl(parts.withPassSettings(other), metadata);
    }

    public LabelRules labelRules() {
        return metadata.labelRules();
    }

    public LabelNames labelNames() {
        return metadata.labelNames();
    }

    public ModelImpl withLabelNames(LabelNames other) {
        return other.equals(labelNames()) ? this : with(metadata.withLabelNames(other));
    }

    public Optional<SingleTextModel> singleTexts() {
        return Optional.ofNullable(parts.singleTexts());
    }

    public ModelImpl withSingleTexts(SingleTextModel other) {
        return new ModelImpl(parts.withSingleTexts(other), metadata);
    }

    public Optional<PageTuning> pageTuning() {
        return Optional.ofNullable(parts.pageTuning());
    }

    public ModelImpl withPageTuning(PageTuning other) {
        return new ModelImpl(parts.withPageTuning(other), metadata);
    }

    public Pipeline pipeline() {
        return pipeline;
    }

    ModelImpl with(ModelMetadata other) {
        return new ModelImpl(parts, other);
    }

    public ModelImpl with(Scorer other) {
        return new ModelImpl(parts.withScorer(other), metadata);
    }

    /** Replaces parts in a way that changes the scores, and therefore drops the self-checks. */
    private ModelImpl rescored(ModelParts other) {
        return new ModelImpl(other, metadata.withSelfChecks(List.of()));
    }
}
