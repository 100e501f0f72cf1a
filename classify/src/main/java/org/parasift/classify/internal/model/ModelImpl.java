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
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.classify.internal.parts.settings.DropLabelRequirement;
import org.parasift.classify.internal.parts.template.TemplateIndex;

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
}
