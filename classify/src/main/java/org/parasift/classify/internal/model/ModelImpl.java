package org.parasift.classify.internal.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.LanguageIdModel;
import org.parasift.classify.Model;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.WordEffect;
import org.parasift.classify.internal.format.SelfCheck;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.math.weights.WeightChanges;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.segmenter.Segmenter;
import org.parasift.classify.internal.parts.settings.DropLabelRequirement;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.classify.internal.parts.settings.LabelNames;
import org.parasift.classify.internal.parts.singletext.SingleTextModel;
import org.parasift.classify.internal.parts.template.TemplateIndex;
import org.parasift.classify.internal.parts.topic.TopicCorrection;
import org.parasift.classify.internal.parts.unrelated.UnrelatedModel;
import org.parasift.classify.internal.parts.words.ContrastWeights;
import org.parasift.classify.internal.parts.words.StrongestTerms;
import org.parasift.classify.internal.parts.words.StrongestTerms.Term;
import org.parasift.classify.internal.parts.words.WeightRanking;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.recipe.Recipe;

/**
 * Implements {@link Model}, and gives Parasift's other modules its parts. The {@link Engine} holds all that depends on the
 * kind of model; this class adds the site templates and the {@link ModelMetadata}. Immutable and thread-safe.
 *
 * <p>A change that gives other probabilities drops the self-checks. Only the methods with {@code News} or {@code Network}
 * in their names require a kind of model.
 */
public final class ModelImpl extends Model {
    private final Engine engine;
    private final SiteTemplates templates;
    private final TemplateIndex index;
    private final ModelMetadata metadata;
    private final Pipeline pipeline;

    private ModelImpl(Engine engine, SiteTemplates templates, TemplateIndex index, ModelMetadata metadata) {
        this.engine = engine;
        this.templates = templates;
        this.index = index;
        this.metadata = metadata;
        this.pipeline = new Pipeline(engine, metadata, index);
    }

    /** Returns the implementation of a model. */
    public static ModelImpl of(Model model) {
        if (Objects.requireNonNull(model, "model") instanceof ModelImpl own) {
            return own;
        }
        throw new IllegalArgumentException("only Parasift may extend Model, not " + model.getClass());
    }

    /** Creates a model without calibration, templates and manifest. */
    public static ModelImpl of(Engine engine) {
        return of(engine, SiteTemplates.NONE, ModelMetadata.NONE);
    }

    public static ModelImpl of(Engine engine, SiteTemplates templates, ModelMetadata metadata) {
        return new ModelImpl(engine, templates, new TemplateIndex(templates.list()), metadata);
    }

    /** Creates a linear model whose features use no learned tables. */
    public static ModelImpl linear(
            Recipe recipe, List<String> labels, Link link, double[] bias, long[] keys, double[] weights) {
        return linear(recipe, labels, link, bias, keys, weights, Knowledge.NONE);
    }

    /** Creates a linear model from an array of weights; see {@link LinearEngine#of}. */
    public static ModelImpl linear(
            Recipe recipe,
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
        return of(LinearEngine.of(new CommonParts(recipe, labels, link, knowledge), bias, keys, i -> weights[i]));
    }

    public Engine engine() {
        return engine;
    }

    public ModelMetadata metadata() {
        return metadata;
    }

    public Pipeline pipeline() {
        return pipeline;
    }

    @Override
    public String toString() {
        return ModelDescription.of(engine, this, isCleaner());
    }

    // Features and weights

    public List<String> featureColumns() {
        return recipe().columnNames();
    }

    @Override
    public String recipeText() {
        return recipe().toString();
    }

    public Recipe recipe() {
        return engine.common().recipe();
    }

    public Link link() {
        return engine.common().link();
    }

    /** Returns the learned tables that the features use; the built-in model has none. */
    public Knowledge knowledge() {
        return engine.common().knowledge();
    }

    public Optional<Trees> trees() {
        return engine.trees().map(TreeStages::first);
    }

    /** Returns the number of weighted features of a linear model or of the fine-tuning stage; otherwise 0. */
    public int size() {
        return engine.size();
    }

    /** Returns the key of the feature in a row below {@link #size}. */
    public long key(int row) {
        return engine.key(row);
    }

    /** Returns a feature's weight for a label. With two labels, the two weights differ only in sign. */
    public double weight(int row, int label) {
        return engine.weight(row, labelNames().index(label));
    }

    /** Keeps only the highest-weighted features, with 8-bit weights. A model without such weights stays as it is. */
    public ModelImpl compact(int mostFeatures) {
        if (engine.featureWeights().isEmpty()) {
            return this;
        }
        Engine small = engine.compact(mostFeatures);
        return rescoredBy(small)
                .withNames(WeightChanges.only(small.featureWeights().orElseThrow(), names()));
    }

    public List<WordEffect> strongestWords(String label) {
        return StrongestTerms.words(strongestTerms(label));
    }

    /** Returns the {@link #strongestWords} among the other terms that speak for a label, such as those of its layout. */
    public List<Term> strongestTerms(String label) {
        int index = decisions().index(label);
        return metadata.strongest()
                .map(stored -> stored.byLabel().get(index))
                .or(() -> engine.featureWeights()
                        .map(weights -> new WeightRanking(pipeline.extractor(), new ContrastWeights(weights), names())
                                .of(index)))
                .orElse(List.of());
    }

    /** Stores a ranking whose labels are in the order of {@link #labels}. */
    public ModelImpl withStrongestTerms(StrongestTerms terms) {
        return with(metadata.withStrongest(new StrongestTerms(labelNames().reordered(terms.byLabel()))));
    }

    /** Returns the names that a model of an earlier release has for its highest-weighted features, by key. */
    public SortedMap<Long, String> names() {
        return metadata.names();
    }

    public ModelImpl withNames(Map<Long, String> names) {
        return with(metadata.withNames(names));
    }

    public boolean canBeFineTuned() {
        return engine.canBeFineTuned();
    }

    public Optional<FineTuning> fineTuning() {
        return Optional.ofNullable(engine.common().tuning());
    }

    /** Corrects the score, merging with any earlier correction. Empty unless the model {@link #canBeFineTuned}. */
    public Optional<ModelImpl> fineTuned(FineTuning tuning) {
        return canBeFineTuned()
                ? Optional.of(rescoredBy(engine.with(engine.common().plus(tuning))))
                : Optional.empty();
    }

    // Labels and decisions

    @Override
    public List<String> labels() {
        return labelNames().named(engine.common().labels());
    }

    public LabelNames labelNames() {
        return metadata.labelNames();
    }

    /** Renames the labels {@code on-topic} and {@code spam} in results. */
    public ModelImpl withLabelNames(LabelNames other) {
        return other.equals(labelNames()) ? this : with(metadata.withLabelNames(other));
    }

    public LabelRules labelRules() {
        return metadata.labelRules();
    }

    public Calibration calibration() {
        return metadata.calibration();
    }

    public ModelImpl with(Calibration calibration) {
        return with(metadata.withCalibration(calibration));
    }

    private ModelDecisions decisions() {
        return new ModelDecisions(labels(), metadata);
    }

    @Override
    public DecisionPolicy policy() {
        return metadata.namedPolicy();
    }

    @Override
    public ModelImpl withPolicy(DecisionPolicy policy) {
        if (!policy.dropLabel().equals(policy().dropLabel())) {
            return withDropLabels(List.of(policy.dropLabel())).withPolicy(policy);
        }
        String dropLabel = labelNames().standard(policy.dropLabel());
        return with(metadata.withPolicy(new DecisionPolicy(dropLabel, policy.review(), policy.drop())));
    }

    @Override
    public ModelImpl withDropThreshold(double probability) {
        return with(decisions().withDropThreshold(probability));
    }

    @Override
    public List<String> dropLabels() {
        return decisions().dropLabels();
    }

    /**
     * Returns whether the model is meant to remove text, so that messages may speak of spam and of decisions. A label that
     * happens to be called {@code spam} is not enough.
     */
    public boolean isCleaner() {
        return !dropLabels().isEmpty()
                && (!options().requiresDropLabel() || labels().contains(LabelNames.STANDARD.story()));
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
        if (isNews()) {
            throw new IllegalArgumentException("a news model can drop only the label " + policy().dropLabel());
        }
        return with(decisions().withDropLabels(sorted));
    }

    /** Returns the thresholds that the user has set, by label. */
    public SortedMap<String, Double> thresholds() {
        return decisions().thresholds();
    }

    /** Sets the probability from which a label is predicted, and any drop threshold that follows from it. */
    public ModelImpl withThreshold(String label, double probability) {
        return with(decisions().withThreshold(label, probability));
    }

    @Override
    public List<Double> labelThresholds() {
        return labelNames().reordered(labelRules().thresholds().values());
    }

    @Override
    public ModelImpl withLabelThresholds(List<Double> thresholds) {
        return with(decisions().with(new LabelThresholds(labelNames().reordered(thresholds))));
    }

    // Site templates

    @Override
    public SiteTemplates templates() {
        return templates;
    }

    /** Returns whether the model has two labels, one of which it drops, as site templates require. */
    public boolean supportsTemplates() {
        return labels().size() == 2 && labels().contains(policy().dropLabel());
    }

    public void requireTemplateSupport() {
        if (!supportsTemplates()) {
            throw new IllegalArgumentException(
                    "site templates require a model with two labels, one of which it drops, not " + labels());
        }
    }

    @Override
    public ModelImpl withTemplates(SiteTemplates other) {
        if (other.isEmpty() && templates.isEmpty()) {
            return this;
        }
        requireTemplateSupport();
        return of(engine, other, metadata);
    }

    // The parts of news models

    /** Returns whether the model reads each paragraph in the context of its article. */
    public boolean isNews() {
        return engine instanceof NewsEngine;
    }

    @Override
    public boolean judgesSubject() {
        return engine.filtersTopic();
    }

    @Override
    public ModelImpl anySubject() {
        if (!judgesSubject()) {
            return this;
        }
        SortedMap<String, String> manifest = new TreeMap<>(manifest());
        manifest.put("subject", "any");
        return rescoredBy(engine.withoutTopicFilter()).withManifest(manifest);
    }

    public Optional<TopicModel> topicModel() {
        return engine.newsParts().topicModel();
    }

    public Optional<TopicFilter> topicFilter() {
        return Optional.ofNullable(engine.newsParts().topic());
    }

    /** Sets the topic model of a news model, and enables the topic filter. */
    public ModelImpl withNewsTopic(TopicModel topic) {
        SortedMap<String, String> manifest = new TreeMap<>(manifest());
        manifest.remove("subject", "any");
        return rescoredBy(requireNews().withTopicModel(topic)).withManifest(manifest);
    }

    /** Replaces the correction of the topic model, which must be present. */
    public ModelImpl withTopicCorrection(TopicCorrection correction) {
        TopicFilter corrected = topicFilter().orElseThrow().withCorrection(correction);
        return rescoredBy(requireNews().with(engine.newsParts().withTopic(corrected)));
    }

    public ModelImpl withSubjectThreshold(double probability) {
        if (topicFilter().isEmpty()) {
            throw new IllegalArgumentException("the model has no topic filter with a threshold");
        }
        return rescoredBy(requireNews().withTopicThreshold(probability));
    }

    @Override
    public Optional<LanguageIdModel> languageIdModel() {
        return engine.newsParts().languageIdModel();
    }

    /** Returns the model for missing and misplaced line breaks; if it is empty, only whole lines are removed. */
    public Optional<Segmenter> segmentModel() {
        return Optional.ofNullable(engine.newsParts().segments());
    }

    public boolean cleansOtherLanguages() {
        return engine.cleansOtherLanguages();
    }

    @Override
    public ModelImpl keepOtherLanguages() {
        return rescoredBy(engine.keepingOtherLanguages());
    }

    /** Switches off a hand-set rule. */
    public ModelImpl without(FixedRule rule) {
        return with(engine.with(engine.common().without(rule)));
    }

    /** Changes the optional parts of a news model. */
    public ModelImpl withNewsParts(UnaryOperator<NewsParts> change) {
        return with(requireNews().with(change.apply(engine.newsParts())));
    }

    private NewsEngine requireNews() {
        if (engine instanceof NewsEngine news) {
            return news;
        }
        throw new IllegalArgumentException("this requires a news model, not " + this);
    }

    // The parts of networks

    public Optional<Network> network() {
        return engine.network();
    }

    /** Changes the parts of the passes that follow a network. */
    public ModelImpl withNetworkParts(UnaryOperator<NetworkParts> change) {
        if (engine instanceof NetworkEngine network) {
            return with(network.with(change.apply(network.networkParts())));
        }
        throw new IllegalArgumentException("this requires a network, not " + this);
    }

    public Optional<SingleTextModel> singleTexts() {
        return Optional.ofNullable(engine.networkParts().singleTexts());
    }

    public Optional<UnrelatedModel> unrelated() {
        return Optional.ofNullable(engine.networkParts().unrelated());
    }

    /** Returns whether the model has the pass that {@link #keepUnrelated} switches off. */
    public boolean removesUnrelated() {
        return engine.networkParts().removesUnrelated();
    }

    @Override
    public ModelImpl keepUnrelated() {
        return removesUnrelated() ? withNetworkParts(NetworkParts::keepingUnrelated) : this;
    }

    /** Also removes a table's spam rows from articles, but not variants of its other rows. This needs word pairs to have an effect. */
    public ModelImpl withTaughtSpam(List<String> spam, List<String> story) {
        return unrelated()
                .flatMap(own -> own.wording().map(wording -> own.withWording(wording.taught(spam, story))))
                .map(taught -> withNetworkParts(parts -> parts.withUnrelated(taught)))
                .orElse(this);
    }

    // Provenance and options

    @Override
    public SortedMap<String, String> manifest() {
        return metadata.manifest();
    }

    @Override
    public ModelImpl withManifest(Map<String, String> manifest) {
        return with(metadata.withManifest(manifest));
    }

    public ModelOptions options() {
        return metadata.options();
    }

    /** Returns whether a built-in markup model classifies web pages. */
    public boolean usesMarkup() {
        return options().usesMarkup();
    }

    @Override
    public ModelImpl withBuiltInMarkup() {
        return with(metadata.withOptions(options().withBuiltInMarkup()));
    }

    public List<SelfCheck> selfChecks() {
        return metadata.selfChecks();
    }

    /**
     * Sets the texts of the self-checks, whose probabilities are stored in the file and verified when it is read. A model
     * with a sentence encoder stores none, because its probabilities vary slightly by processor.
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

    /** Replaces the engine. The self-checks keep their texts. */
    public ModelImpl with(Engine other) {
        return new ModelImpl(other, templates, index, metadata);
    }

    private ModelImpl with(ModelMetadata other) {
        return new ModelImpl(engine, templates, index, other);
    }

    private ModelImpl rescoredBy(Engine other) {
        return new ModelImpl(other, templates, index, metadata.withSelfChecks(List.of()));
    }
}
