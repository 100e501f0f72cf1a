package org.parasift.classify.internal.model;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.LanguageIdModel;
import org.parasift.classify.Model;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.WordEffect;
import org.parasift.classify.internal.format.SelfCheck;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.settings.DropLabelRequirement;
import org.parasift.classify.internal.parts.singletext.SingleTextModel;
import org.parasift.classify.internal.parts.template.TemplateIndex;
import org.parasift.classify.internal.parts.words.ContrastWeights;
import org.parasift.classify.internal.parts.words.StrongestTerms;
import org.parasift.classify.internal.parts.words.WeightRanking;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.recipe.Recipe;

/**
 * Implements {@link Model}. The {@link Engine} holds all that depends on the kind of model; this class adds the site templates
 * and the {@link ModelMetadata}. Immutable and thread-safe.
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

    static ModelImpl of(Engine engine, SiteTemplates templates, ModelMetadata metadata) {
        return new ModelImpl(engine, templates, new TemplateIndex(templates.list()), metadata);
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
    public String recipeText() {
        return engine.recipe().toString();
    }

    @Override
    public String toString() {
        return ModelDescription.of(engine, this, decisions().isCleaner());
    }

    // Labels and decisions

    @Override
    public List<String> labels() {
        return metadata.labelNames().named(engine.common().labels());
    }

    ModelDecisions decisions() {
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
        String dropLabel = metadata.labelNames().standard(policy.dropLabel());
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

    @Override
    public ModelImpl withDropLabels(Collection<String> labels) {
        List<String> sorted = labels.stream().distinct().sorted().toList();
        LabelRules.requireSomeOf(labels(), sorted);
        if (metadata.options().requiresDropLabel()) {
            return withManifest(DropLabelRequirement.metIn(manifest())).withDropLabels(sorted);
        }
        if (sorted.equals(dropLabels())) {
            return this;
        }
        if (engine instanceof NewsEngine) {
            throw new IllegalArgumentException("a news model can drop only the label " + policy().dropLabel());
        }
        return with(decisions().withDropLabels(sorted));
    }

    @Override
    public List<Double> labelThresholds() {
        return metadata.labelNames()
                .reordered(metadata.labelRules().thresholds().values());
    }

    @Override
    public ModelImpl withLabelThresholds(List<Double> thresholds) {
        return with(decisions().with(new LabelThresholds(metadata.labelNames().reordered(thresholds))));
    }

    // Site templates

    @Override
    public SiteTemplates templates() {
        return templates;
    }

    @Override
    public ModelImpl withTemplates(SiteTemplates other) {
        if (other.isEmpty() && templates.isEmpty()) {
            return this;
        }
        decisions().requireTemplateSupport();
        return of(engine, other, metadata);
    }

    // The parts of news models

    @Override
    public boolean judgesSubject() {
        return engine instanceof NewsEngine news && news.filtersTopic();
    }

    @Override
    public ModelImpl anySubject() {
        if (!(engine instanceof NewsEngine news && news.filtersTopic())) {
            return this;
        }
        SortedMap<String, String> manifest = new TreeMap<>(manifest());
        manifest.put("subject", "any");
        return rescoredBy(news.withoutTopicFilter()).withManifest(manifest);
    }

    @Override
    public Optional<LanguageIdModel> languageIdModel() {
        return engine instanceof NewsEngine news ? news.newsParts().languageIdModel() : Optional.empty();
    }

    @Override
    public ModelImpl keepOtherLanguages() {
        return rescoredBy(engine instanceof NewsEngine news ? news.keepingOtherLanguages() : engine);
    }

    @Override
    public ModelImpl keepUnrelated() {
        return engine instanceof NetworkEngine network
                        && network.networkParts().removingUnrelated().isPresent()
                ? with(network.with(network.networkParts().keepingUnrelated()))
                : this;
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

    @Override
    public ModelImpl withBuiltInMarkup() {
        return with(metadata.withOptions(metadata.options().withBuiltInMarkup()));
    }

    // Copies

    ModelImpl with(ModelMetadata other) {
        return new ModelImpl(engine, templates, index, other);
    }

    /** Replaces the engine. The self-checks keep their texts. */
    ModelImpl with(Engine other) {
        return new ModelImpl(other, templates, index, metadata);
    }

    /** Replaces the engine by one that gives other probabilities, and drops the self-checks. */
    ModelImpl rescoredBy(Engine other) {
        return new ModelImpl(other, templates, index, metadata.withSelfChecks(List.of()));
    }

    // What the command line and Spark read

    public List<String> featureColumns() {
        return recipe().columnNames();
    }

    public Recipe recipe() {
        return engine.recipe();
    }

    public Link link() {
        return engine.common().link();
    }

    public Optional<Trees> trees() {
        return engine.trees().map(TreeStages::first);
    }

    public int size() {
        return engine.featureWeights().map(LinearWeights::rows).orElse(0);
    }

    public List<WordEffect> strongestWords(String label) {
        return StrongestTerms.words(strongestTerms(label));
    }

    public List<StrongestTerms.Term> strongestTerms(String label) {
        int position = decisions().index(label);
        return metadata.strongest()
                .map(stored -> stored.byLabel().get(position))
                .or(() -> engine.featureWeights()
                        .map(weights -> new WeightRanking(
                                        engine.extractor(), new ContrastWeights(weights), metadata.names())
                                .of(position)))
                .orElse(List.of());
    }

    public Optional<FineTuning> fineTuning() {
        return engine.fineTuning();
    }

    public Calibration calibration() {
        return metadata.calibration();
    }

    public boolean isCleaner() {
        return decisions().isCleaner();
    }

    public SortedMap<String, Double> thresholds() {
        return metadata.labelRules()
                .thresholds()
                .fixed()
                .byName(metadata.labelNames().reordered(labels())::get);
    }

    public ModelImpl withThreshold(String label, double probability) {
        return with(decisions().withThreshold(label, probability));
    }

    public boolean supportsTemplates() {
        return decisions().supportsTemplates();
    }

    public boolean isNews() {
        return engine instanceof NewsEngine;
    }

    public Optional<TopicModel> topicModel() {
        return engine instanceof NewsEngine news ? news.newsParts().topicModel() : Optional.empty();
    }

    public ModelImpl withSubjectThreshold(double probability) {
        if (engine instanceof NewsEngine news && topicModel().isPresent()) {
            return rescoredBy(news.withTopicThreshold(probability));
        }
        throw new IllegalArgumentException("the model has no topic filter with a threshold");
    }

    public boolean cleansOtherLanguages() {
        return engine instanceof NewsEngine news && news.cleansOtherLanguages();
    }

    public Optional<Network> network() {
        return engine instanceof NetworkEngine network ? Optional.of(network.network()) : Optional.empty();
    }

    public Optional<SingleTextModel> singleTexts() {
        return engine instanceof NetworkEngine network
                ? Optional.ofNullable(network.networkParts().singleTexts())
                : Optional.empty();
    }

    public boolean removesUnrelated() {
        return engine instanceof NetworkEngine network
                && network.networkParts().removingUnrelated().isPresent();
    }

    public static ModelImpl linear(
            Recipe recipe, List<String> labels, Link link, double[] bias, long[] keys, double[] weights) {
        return linear(recipe, labels, link, bias, keys, weights, Knowledge.NONE);
    }

    public static ModelImpl linear(
            Recipe recipe,
            List<String> labels,
            Link link,
            double[] bias,
            long[] keys,
            double[] weights,
            Knowledge knowledge) {
        return of(LinearEngine.of(recipe, labels, link, bias, keys, weights, knowledge));
    }

    public Knowledge knowledge() {
        return engine.common().knowledge();
    }

    public boolean canBeFineTuned() {
        return engine.canBeFineTuned();
    }

    public Optional<ModelImpl> fineTuned(FineTuning tuning) {
        return canBeFineTuned()
                ? Optional.of(rescoredBy(engine.with(engine.common().plus(tuning))))
                : Optional.empty();
    }

    public ModelImpl withNewsTopic(TopicModel topic) {
        SortedMap<String, String> manifest = new TreeMap<>(manifest());
        manifest.remove("subject", "any");
        return rescoredBy(((NewsEngine) engine).withTopicModel(topic)).withManifest(manifest);
    }

    public ModelImpl withGolden(List<String> texts) {
        Analyzer analyzer = pipeline.analyzer();
        return with(metadata.withSelfChecks(texts.stream()
                .map(text -> SelfCheck.of(text, analyzer.selfCheck(text)))
                .toList()));
    }

    public boolean usesMarkup() {
        return metadata.options().usesMarkup();
    }
}
