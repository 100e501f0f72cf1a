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
 * All that is needed to classify: recipe, labels, weights or trees, calibration, policy; and where it comes from. Immutable
 * and thread-safe. Made by {@link #linear} or {@link #trees}, or read by {@link ModelFile}.
 */
public final class Model {
    /** Of a model with {@link Link#EITHER} the number of the score for articles on other subjects. */
    static final int SUBJECT = 2;

    private final FeatureRecipe recipe;
    private final List<String> labels;
    private final Link link;
    private final Scorer scorer;
    private final Knowledge knowledge;
    private final Extras extras;
    private final @Nullable TopicFilter topic;
    private final Pipeline pipeline;

    /** What can be set after the weights are known. */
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

        /** The same for a model with other scores, which the golden texts would not have. */
        Extras withoutGolden() {
            return new Extras(calibration, policy, manifest, names, List.of());
        }
    }

    Model(FeatureRecipe recipe, List<String> labels, Link link, Scorer scorer, Knowledge knowledge, Extras extras) {
        this(recipe, labels, link, scorer, knowledge, extras, null);
    }

    Model(
            FeatureRecipe recipe,
            List<String> labels,
            Link link,
            Scorer scorer,
            Knowledge knowledge,
            Extras extras,
            @Nullable TopicFilter topic) {
        this.topic = topic;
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
                    recipe.weighting().idf() ? "the recipe wants idf" : "the recipe has no use for idf");
        }
        if (link == Link.EITHER && (labels.size() != 2 || scorer.outputs() < 2)) {
            throw new IllegalArgumentException(
                    "link EITHER is for two scores or more of two labels, not " + scorer.outputs() + " of " + labels);
        }
        if (topic != null && (link != Link.EITHER || scorer.outputs() != SUBJECT || !(scorer instanceof TreeScorer))) {
            throw new IllegalArgumentException("a topic model requires a news model with two scores");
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
                topic);
    }

    private static @Nullable RecurringLines recurring(FeatureRecipe recipe, Link link, Knowledge knowledge) {
        boolean learned = recipe.families().stream().anyMatch(FeatureFamily.SiteMemory.class::isInstance);
        return link == Link.EITHER && !learned
                ? knowledge.memory().map(RecurringLines::new).orElse(null)
                : null;
    }

    /**
     * A linear model. It gives the probabilities of {@code link} applied to {@code bias + sum of value * weight}; weights
     * are kept in single precision.
     *
     * @param labels sorted, at least two
     * @param bias for each label
     * @param keys of the features, each once, in any order
     * @param weights feature by feature, for each label
     * @throws IllegalArgumentException if sizes do not fit, a key comes twice or a weight is not finite
     */
    public static Model linear(
            FeatureRecipe recipe, List<String> labels, Link link, double[] bias, long[] keys, double[] weights) {
        return linear(recipe, labels, link, bias, keys, weights, Knowledge.NONE);
    }

    /** A linear model whose recipe wants idf. */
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

    /** A linear model whose families want knowledge. */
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
     * Boosted trees over the recipe's columns.
     *
     * @param labels sorted, at least two
     * @param trees with an output for each label; or of two labels with one output, the log-odds of the second; or with
     *     {@link Link#EITHER} two such or more
     */
    public static Model trees(FeatureRecipe recipe, List<String> labels, Link link, Trees trees, Knowledge knowledge) {
        Trees own = labels.size() == 2 && trees.outputs() == 2 && link == Link.SOFTMAX ? trees.difference() : trees;
        return new Model(
                recipe, labels, link, new TreeScorer(own, Optional.empty(), Optional.empty()), knowledge, Extras.NONE);
    }

    /** What is extracted. */
    public FeatureRecipe recipe() {
        return recipe;
    }

    /** The labels, sorted. */
    public List<String> labels() {
        return labels;
    }

    /** How scores become probabilities. */
    public Link link() {
        return link;
    }

    /**
     * A smaller model: only the features with the greatest weights, in 8 bits each. Golden texts are dropped, since the
     * scores change a little. A model of trees stays as it is.
     *
     * @param mostFeatures how many features may stay
     */
    public Model compact(int mostFeatures) {
        if (!(scorer instanceof LinearWeights weights)) {
            return this;
        }
        LinearWeights small = WeightChanges.compact(weights, mostFeatures);
        Extras others = new Extras(calibration(), policy(), manifest(), WeightChanges.only(small, names()), List.of());
        return new Model(recipe, labels, link, small, WeightChanges.only(small, knowledge), others);
    }

    /** The number of features that have weights; 0 if the model is not linear. */
    public int size() {
        return scorer instanceof LinearWeights weights ? weights.rows() : 0;
    }

    /**
     * The key of feature {@code row}.
     *
     * @throws IndexOutOfBoundsException if {@code row} is not below {@link #size}; so it is for every row of a model of trees,
     *     whose columns have no weights (see {@link Trees#asked})
     */
    public long key(int row) {
        return weights(row).key(row);
    }

    /**
     * The weight of feature {@code row} in favour of a label. A model with two labels keeps only their difference: the
     * weight of the second is it, that of the first is its opposite.
     *
     * @throws IndexOutOfBoundsException if there is no such label, or no such row, see {@link #key}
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
        return (LinearWeights) scorer;
    }

    /** The trees, if the model is made of trees. */
    public Optional<Trees> trees() {
        return scorer instanceof TreeScorer tree ? Optional.of(tree.trees()) : Optional.empty();
    }

    /**
     * The same for articles on any subject: without the score by which a news model tells articles that are not
     * geopolitics. A model without such a score is returned as it is; the
     * manifest of another one says {@code subject = any}. Golden texts are dropped, since the scores change.
     */
    public Model anySubject() {
        if (!judgesSubject() || !(scorer instanceof TreeScorer tree)) {
            return this;
        }
        SortedMap<String, String> manifest = new TreeMap<>(manifest());
        manifest.put("subject", "any");
        Extras others = new Extras(calibration(), policy(), manifest, names(), List.of());
        return topic == null
                ? with(withoutTopicTrees(tree), others)
                : with(scorer, others, new TopicFilter(topic.model(), false));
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
                new TopicFilter(model, true));
    }

    /**
     * Moves the threshold of the topic model. Lower values keep more articles.
     *
     * @param probability the probability of geopolitics below which an article is off-topic
     * @return a copy without self-checks, because its probabilities differ
     * @throws IllegalArgumentException if the probability is not between 0 and 1, or there is no topic model
     */
    public Model withSubjectThreshold(double probability) {
        if (topic == null) {
            throw new IllegalArgumentException("the model has no topic model");
        }
        return with(
                scorer,
                extras.withoutGolden(),
                new TopicFilter(topic.model().withThreshold(probability), topic.enabled()));
    }

    /** Whether it tells articles that are not about its subject, so that {@link #anySubject} is another model. */
    public boolean judgesSubject() {
        return link == Link.EITHER && pipeline.outputs() > SUBJECT && scorer instanceof TreeScorer;
    }

    /** What the families have learned. */
    public Knowledge knowledge() {
        return knowledge;
    }

    /** What corrects the probabilities. */
    public Calibration calibration() {
        return extras.calibration();
    }

    /** What follows from a probability. */
    public DecisionPolicy policy() {
        return extras.policy();
    }

    /** Where the model comes from: data, settings, versions, scores. */
    public SortedMap<String, String> manifest() {
        return extras.manifest();
    }

    /** Readable names of some keys. */
    public SortedMap<Long, String> names() {
        return extras.names();
    }

    /** The same with another calibration. */
    public Model with(Calibration calibration) {
        return with(new Extras(calibration, policy(), manifest(), names(), selfChecks()));
    }

    /** The same with other knowledge. Golden texts are dropped, since the scores change. */
    public Model with(Knowledge other) {
        return new Model(recipe, labels, link, scorer, other, extras.withoutGolden(), topic);
    }

    /** Which of its scores neighbouring paragraphs share, if one is. */
    public Optional<RunSmoothing> smoothing() {
        return scorer instanceof TreeScorer tree ? tree.smoothing() : Optional.empty();
    }

    /**
     * The same with one of its scores smoothed. Texts that stand alone keep their probabilities.
     *
     * @throws IllegalArgumentException if it is not a model of trees, or has no such score
     */
    public Model with(RunSmoothing smoothing) {
        if (!(scorer instanceof TreeScorer tree)) {
            throw new IllegalArgumentException("scores of neighbours are for models of trees");
        }
        return with(new TreeScorer(tree.trees(), Optional.of(smoothing), tree.second()), extras);
    }

    /** The trees that judge the paragraphs of a text a second time, by what surrounds them, if there are any. */
    public Optional<Trees> secondTrees() {
        return scorer instanceof TreeScorer tree ? tree.second() : Optional.empty();
    }

    /**
     * The same with trees that judge the paragraphs of a text a second time, by what surrounds them. Texts that stand alone
     * keep their probabilities.
     *
     * @param second trees over {@link #secondColumns} of one score, for site spam, or of two, for prose of other stories too
     * @throws IllegalArgumentException if they do not fit, or it is not a news model of trees
     */
    public Model withSecondTrees(Trees second) {
        if (!(scorer instanceof TreeScorer tree) || link != Link.EITHER) {
            throw new IllegalArgumentException("second trees are for news models of trees");
        }
        return with(new TreeScorer(tree.trees(), tree.smoothing(), Optional.of(second)), extras);
    }

    /** The columns that {@link #withSecondTrees second trees} see: those of the recipe, and others on what surrounds a paragraph. */
    public List<String> secondColumns() {
        return ContextScorer.names(pipeline.extractor().columns());
    }

    /** The same with another policy. */
    public Model with(DecisionPolicy policy) {
        return with(new Extras(calibration(), policy, manifest(), names(), selfChecks()));
    }

    /** The same with another manifest. */
    public Model withManifest(Map<String, String> manifest) {
        return with(new Extras(calibration(), policy(), new TreeMap<>(manifest), names(), selfChecks()));
    }

    /** The same with readable names of some keys, those a person may want to see. */
    public Model withNames(Map<Long, String> names) {
        return with(new Extras(calibration(), policy(), manifest(), new TreeMap<>(names), selfChecks()));
    }

    /** The same with texts whose probabilities, as this model gives them now, are checked whenever it is loaded. */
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
        return Optional.ofNullable(topic);
    }

    Pipeline pipeline() {
        return pipeline;
    }

    Model with(Extras others) {
        return with(scorer, others);
    }

    private Model with(Scorer other, Extras others) {
        return with(other, others, topic);
    }

    private Model with(Scorer other, Extras others, @Nullable TopicFilter filter) {
        return new Model(recipe, labels, link, other, knowledge, others, filter);
    }
}
