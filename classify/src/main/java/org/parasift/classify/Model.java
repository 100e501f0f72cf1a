package org.parasift.classify;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureFamily;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.Idf;
import org.parasift.features.Knowledge;

/**
 * Holds everything needed to classify: feature recipe, labels, weights or trees, calibration, thresholds and provenance.
 * Immutable and thread-safe. Create one with {@link #linear} or {@link #trees}, or read one with {@link ModelFile}.
 */
public final class Model {
    /** The index of the topic score in a model with {@link Link#EITHER}. */
    static final int SUBJECT = Pipeline.SUBJECT;

    private final FeatureRecipe recipe;
    private final List<String> labels;
    private final Link link;
    private final Scorer scorer;
    private final Knowledge knowledge;
    private final Extras extras;
    private final Stages stages;
    private final Pipeline pipeline;

    /** Holds the parts that can be set after training. */
    record Extras(
            Calibration calibration,
            DecisionPolicy policy,
            SortedMap<String, String> manifest,
            SortedMap<Long, String> names,
            List<SelfCheck> selfChecks) {
        static final Extras NONE =
                new Extras(Calibration.NONE, DecisionPolicy.STANDARD, new TreeMap<>(), new TreeMap<>(), List.of());

        Extras {
            manifest = Collections.unmodifiableSortedMap(new TreeMap<>(manifest));
            names = Collections.unmodifiableSortedMap(new TreeMap<>(names));
            selfChecks = List.copyOf(selfChecks);
        }

        /** Drops the self-checks, for a model whose scores have changed. */
        Extras withoutGolden() {
            return new Extras(calibration, policy, manifest, names, List.of());
        }
    }

    /** Holds the optional stages that follow the scorer. */
    record Stages(@Nullable TopicFilter topic, @Nullable FineTuning tuning) {
        static final Stages NONE = new Stages(null, null);

        Stages with(TopicFilter other) {
            return new Stages(other, tuning);
        }

        Stages with(FineTuning other) {
            return new Stages(topic, other);
        }
    }

    Model(FeatureRecipe recipe, List<String> labels, Link link, Scorer scorer, Knowledge knowledge, Extras extras) {
        this(recipe, labels, link, scorer, knowledge, extras, Stages.NONE);
    }

    Model(
            FeatureRecipe recipe,
            List<String> labels,
            Link link,
            Scorer scorer,
            Knowledge knowledge,
            Extras extras,
            Stages stages) {
        TopicFilter topic = stages.topic();
        this.stages = stages;
        this.recipe = recipe;
        this.labels = List.copyOf(labels);
        this.link = link;
        this.scorer = scorer instanceof LinearWeights weights && knowledge.idf().isPresent()
                ? weights.sharing(knowledge.idf().get())
                : scorer;
        this.knowledge = knowledge;
        this.extras = extras;
        for (int i = 1; i < labels.size(); i++) {
            if (labels.get(i - 1).compareTo(labels.get(i)) >= 0) {
                throw new IllegalArgumentException("labels " + labels + " (expected sorted, each once)");
            }
        }
        boolean one = scorer.outputs() == 1 && labels.size() == 2;
        boolean either = link == Link.EITHER && scorer.outputs() >= 2;
        if (labels.size() < 2 || (!one && !either && scorer.outputs() != labels.size())) {
            throw new IllegalArgumentException(scorer.outputs() + " scores for labels " + labels);
        }
        int calibrated = extras.calibration().labels();
        if (calibrated != 0 && calibrated != labels.size()) {
            throw new IllegalArgumentException("calibration is for " + calibrated + " labels, not " + labels);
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
        if (topic != null && (link != Link.EITHER || scorer.outputs() != SUBJECT || !(scorer instanceof TreeScorer))) {
            throw new IllegalArgumentException("a topic model requires a news model with two scores");
        }
        if (stages.tuning() != null && !canBeFineTuned()) {
            throw new IllegalArgumentException("fine-tuning requires a tree model with two labels");
        }
        FeatureExtractor extractor = recipe.compile(knowledge);
        if (scorer instanceof TreeScorer tree) {
            tree.requireColumns(extractor.columns());
        }
        this.pipeline = new Pipeline(
                extractor,
                this.scorer,
                recurring(recipe, link, knowledge),
                link,
                extras.calibration(),
                labels.size(),
                topic,
                stages.tuning());
    }

    private static @Nullable RecurringLines recurring(FeatureRecipe recipe, Link link, Knowledge knowledge) {
        boolean learned = recipe.families().stream().anyMatch(FeatureFamily.SiteMemory.class::isInstance);
        return link == Link.EITHER && !learned
                ? knowledge.memory().map(RecurringLines::new).orElse(null)
                : null;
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
    public static Model linear(
            FeatureRecipe recipe, List<String> labels, Link link, double[] bias, long[] keys, double[] weights) {
        return linear(recipe, labels, link, bias, keys, weights, Knowledge.NONE);
    }

    /**
     * Creates a linear model whose recipe uses idf weighting.
     *
     * @param recipe the features to extract
     * @param labels at least two labels, sorted
     * @param link how scores become probabilities
     * @param bias one intercept per label
     * @param keys distinct feature keys, in any order
     * @param weights for each feature, one weight per label
     * @param idf the inverse document frequencies
     * @return the model
     */
    public static Model linear(
            FeatureRecipe recipe,
            List<String> labels,
            Link link,
            double[] bias,
            long[] keys,
            double[] weights,
            Idf idf) {
        return linear(recipe, labels, link, bias, keys, weights, Knowledge.NONE.with(idf));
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
    public static Model linear(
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
        return new Model(recipe, labels, link, sorted, knowledge, Extras.NONE);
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
    public static Model trees(FeatureRecipe recipe, List<String> labels, Link link, Trees trees, Knowledge knowledge) {
        Trees own = labels.size() == 2 && trees.outputs() == 2 && link == Link.SOFTMAX ? trees.difference() : trees;
        return new Model(
                recipe, labels, link, new TreeScorer(own, Optional.empty(), Optional.empty()), knowledge, Extras.NONE);
    }

    /** {@return the features that the model extracts} */
    public FeatureRecipe recipe() {
        return recipe;
    }

    /** {@return the labels, sorted} */
    public List<String> labels() {
        return labels;
    }

    /** {@return how scores become probabilities} */
    public Link link() {
        return link;
    }

    /**
     * Keeps only the highest-weighted features, with 8-bit weights. In a fine-tuned model this applies to the fine-tuning
     * weights. Trees are not affected.
     *
     * @param mostFeatures the maximum number of features
     * @return a copy without self-checks, or this model if it has no linear weights
     */
    public Model compact(int mostFeatures) {
        if (stages.tuning() != null) {
            FineTuning small = stages.tuning().compact(mostFeatures);
            SortedMap<Long, String> names = WeightChanges.only(small.weights(), names());
            return with(scorer, new Extras(calibration(), policy(), manifest(), names, List.of()), stages.with(small));
        }
        if (!(scorer instanceof LinearWeights weights)) {
            return this;
        }
        LinearWeights small = WeightChanges.compact(weights, mostFeatures);
        Extras others = new Extras(calibration(), policy(), manifest(), WeightChanges.only(small, names()), List.of());
        return new Model(recipe, labels, link, small, WeightChanges.only(small, knowledge), others);
    }

    /** {@return the number of weighted features of a linear model or of the fine-tuning stage; otherwise 0} */
    public int size() {
        return stages.tuning() != null
                ? stages.tuning().weights().rows()
                : scorer instanceof LinearWeights weights ? weights.rows() : 0;
    }

    /**
     * Returns the key of a weighted feature.
     *
     * @param row the feature's index, below {@link #size}
     * @return its key
     * @throws IndexOutOfBoundsException if there is no such row; see {@link Trees#asked} for the features of trees
     */
    public long key(int row) {
        return weights(row).key(row);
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
        LinearWeights weights = weights(row);
        Objects.checkIndex(label, labels.size());
        if (weights.outputs() == 1) {
            double weight = weights.weight(row, 0);
            return label == 0 ? -weight : weight;
        }
        return weights.weight(row, label);
    }

    private LinearWeights weights(int row) {
        Objects.checkIndex(row, size());
        return stages.tuning() != null ? stages.tuning().weights() : (LinearWeights) scorer;
    }

    /** {@return whether this is a tree model with two labels, which {@link #fineTuned} requires} */
    public boolean canBeFineTuned() {
        return scorer instanceof TreeScorer && (link == Link.EITHER || scorer.outputs() == 1);
    }

    /** {@return the correction applied to the trees' score, if the model is fine-tuned} */
    public Optional<FineTuning> fineTuning() {
        return Optional.ofNullable(stages.tuning());
    }

    /**
     * Applies a correction to this model's score. If the model is already fine-tuned, both corrections are merged into one.
     *
     * @param tuning a correction fitted to this model's scores
     * @return a copy without self-checks, because its probabilities differ
     * @throws IllegalArgumentException if the model {@linkplain #canBeFineTuned cannot be fine-tuned}
     */
    public Model fineTuned(FineTuning tuning) {
        FineTuning merged = fineTuning().map(first -> first.then(tuning)).orElse(tuning);
        return with(scorer, extras.withoutGolden(), stages.with(merged));
    }

    /** {@return the trees, if this is a tree model} */
    public Optional<Trees> trees() {
        return scorer instanceof TreeScorer tree ? Optional.of(tree.trees()) : Optional.empty();
    }

    /**
     * Disables the topic filter, so that only boilerplate is removed. The copy's manifest has {@code subject = any}.
     *
     * @return a copy without self-checks, or this model if it has no topic filter
     */
    public Model anySubject() {
        if (!judgesSubject() || !(scorer instanceof TreeScorer tree)) {
            return this;
        }
        SortedMap<String, String> manifest = new TreeMap<>(manifest());
        manifest.put("subject", "any");
        Extras others = new Extras(calibration(), policy(), manifest, names(), List.of());
        TopicFilter topic = stages.topic();
        return topic == null
                ? with(withoutTopicTrees(tree), others)
                : with(scorer, others, stages.with(new TopicFilter(topic.model(), false)));
    }

    private static TreeScorer withoutTopicTrees(TreeScorer tree) {
        return tree.outputs() <= SUBJECT
                ? tree
                : new TreeScorer(
                        tree.trees().outputs(SUBJECT),
                        tree.smoothing().filter(how -> how.output() < SUBJECT),
                        tree.second());
    }

    /** {@return the article-level topic model; empty for models from before format version 3} */
    public Optional<TopicModel> topicModel() {
        return topicFilter().map(TopicFilter::model);
    }

    /**
     * Sets the topic model and enables the topic filter. It replaces any topic score of the trees.
     *
     * @param model the topic model
     * @return a copy without self-checks, because its probabilities differ
     * @throws IllegalArgumentException if this is not a news model
     */
    public Model withTopicModel(TopicModel model) {
        SortedMap<String, String> manifest = new TreeMap<>(manifest());
        manifest.remove("subject", "any");
        return with(
                scorer instanceof TreeScorer tree ? withoutTopicTrees(tree) : scorer,
                new Extras(calibration(), policy(), manifest, names(), List.of()),
                stages.with(new TopicFilter(model, true)));
    }

    /**
     * Moves the threshold of the topic model. Lower values keep more articles.
     *
     * @param probability the probability of geopolitics below which an article is off-topic
     * @return a copy without self-checks, because its probabilities differ
     * @throws IllegalArgumentException if the probability is not between 0 and 1, or there is no topic model
     */
    public Model withSubjectThreshold(double probability) {
        TopicFilter topic = stages.topic();
        if (topic == null) {
            throw new IllegalArgumentException("the model has no topic model");
        }
        return with(
                scorer,
                extras.withoutGolden(),
                stages.with(new TopicFilter(topic.model().withThreshold(probability), topic.enabled())));
    }

    /** {@return whether the model drops off-topic articles} */
    public boolean judgesSubject() {
        return link == Link.EITHER && pipeline.outputs() > SUBJECT && scorer instanceof TreeScorer;
    }

    /** {@return the learned tables that the features use} */
    public Knowledge knowledge() {
        return knowledge;
    }

    /** {@return the calibration applied to probabilities} */
    public Calibration calibration() {
        return extras.calibration();
    }

    /** {@return the review and drop thresholds} */
    public DecisionPolicy policy() {
        return extras.policy();
    }

    /** {@return the provenance: data, settings, versions and metrics} */
    public SortedMap<String, String> manifest() {
        return extras.manifest();
    }

    /** {@return readable names of the highest-weighted features, by key} */
    public SortedMap<Long, String> names() {
        return extras.names();
    }

    /**
     * Replaces the calibration.
     *
     * @param calibration the new calibration
     * @return a copy
     */
    public Model with(Calibration calibration) {
        return with(new Extras(calibration, policy(), manifest(), names(), selfChecks()));
    }

    /**
     * Replaces the learned tables.
     *
     * @param other the new tables
     * @return a copy without self-checks, because its probabilities differ
     */
    public Model with(Knowledge other) {
        return new Model(recipe, labels, link, scorer, other, extras.withoutGolden(), stages);
    }

    /** {@return the smoothing of one score across neighbouring paragraphs, if any} */
    public Optional<RunSmoothing> smoothing() {
        return scorer instanceof TreeScorer tree ? tree.smoothing() : Optional.empty();
    }

    /**
     * Smooths one score across neighbouring paragraphs. Single texts keep their probabilities.
     *
     * @param smoothing the score and step
     * @return a copy
     * @throws IllegalArgumentException if this is not a tree model, or it has no such score
     */
    public Model with(RunSmoothing smoothing) {
        if (!(scorer instanceof TreeScorer tree)) {
            throw new IllegalArgumentException("run smoothing requires a tree model");
        }
        return with(new TreeScorer(tree.trees(), Optional.of(smoothing), tree.second()), extras);
    }

    /** {@return the second-stage trees, which rescore each paragraph in its context, if any} */
    public Optional<Trees> secondTrees() {
        return scorer instanceof TreeScorer tree ? tree.second() : Optional.empty();
    }

    /**
     * Adds second-stage trees. Single texts keep their probabilities.
     *
     * @param second trees over {@link #secondColumns} with a boilerplate score and optionally a score for unrelated text
     * @return a copy
     * @throws IllegalArgumentException if the trees do not match, or this is not a news model
     */
    public Model withSecondTrees(Trees second) {
        if (!(scorer instanceof TreeScorer tree) || link != Link.EITHER) {
            throw new IllegalArgumentException("a second stage requires a tree-based news model");
        }
        return with(new TreeScorer(tree.trees(), tree.smoothing(), Optional.of(second)), extras);
    }

    /** {@return the inputs of second-stage trees: the recipe's dense features followed by context features} */
    public List<String> secondColumns() {
        return ContextScorer.names(pipeline.extractor().columns());
    }

    /**
     * Replaces the thresholds.
     *
     * @param policy the new thresholds
     * @return a copy
     */
    public Model with(DecisionPolicy policy) {
        return with(new Extras(calibration(), policy, manifest(), names(), selfChecks()));
    }

    /**
     * Replaces the manifest.
     *
     * @param manifest the new entries
     * @return a copy
     */
    public Model withManifest(Map<String, String> manifest) {
        return with(new Extras(calibration(), policy(), new TreeMap<>(manifest), names(), selfChecks()));
    }

    /**
     * Replaces the readable feature names.
     *
     * @param names names by feature key
     * @return a copy
     */
    public Model withNames(Map<Long, String> names) {
        return with(new Extras(calibration(), policy(), manifest(), new TreeMap<>(names), selfChecks()));
    }

    /**
     * Records the current probabilities of some texts as self-checks, which are verified whenever the model is loaded.
     *
     * @param texts the texts to store in the model
     * @return a copy
     */
    public Model withGolden(List<String> texts) {
        ParagraphPredictor predictor = new ParagraphPredictor(pipeline);
        List<SelfCheck> checks =
                texts.stream().map(text -> SelfCheck.of(text, predictor)).toList();
        return with(new Extras(calibration(), policy(), manifest(), names(), checks));
    }

    Scorer scorer() {
        return scorer;
    }

    List<SelfCheck> selfChecks() {
        return extras.selfChecks();
    }

    Optional<TopicFilter> topicFilter() {
        return Optional.ofNullable(stages.topic());
    }

    Pipeline pipeline() {
        return pipeline;
    }

    Model with(Extras others) {
        return with(scorer, others);
    }

    private Model with(Scorer other, Extras others) {
        return with(other, others, stages);
    }

    private Model with(Scorer other, Extras others, Stages later) {
        return new Model(recipe, labels, link, other, knowledge, others, later);
    }
}
