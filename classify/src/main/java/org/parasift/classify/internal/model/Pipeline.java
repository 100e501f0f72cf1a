package org.parasift.classify.internal.model;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.parts.template.TemplateIndex;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.classify.internal.pipeline.DecisionRules;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.RecurringLines;
import org.parasift.classify.internal.score.ScoreAdjustment;
import org.parasift.classify.internal.score.TextModel;
import org.parasift.features.internal.family.MemoryColumns;

/** Joins an engine with the calibration, thresholds and templates of its model, and creates the analyzers. Immutable and thread-safe. */
public final class Pipeline {
    private final Engine engine;
    private final TextModel text;
    private final DecisionRules rules;

    /** Throws {@link IllegalArgumentException} if the arguments do not match. */
    Pipeline(Engine engine, ModelMetadata metadata, TemplateIndex templates) {
        CommonParts common = engine.common();
        metadata.requireMatch(common.labels());
        if (!templates.isEmpty() && common.labels().size() != 2) {
            throw new IllegalArgumentException("site templates require two labels, not " + common.labels());
        }
        LabelRules labels = metadata.labelRules();
        this.engine = engine;
        this.text = textModel(engine, metadata);
        this.rules = new DecisionRules(
                metadata.policy(),
                metadata.options().topicPolicy(metadata.policy()),
                labels.thresholds(),
                labels.furtherDropLabels().stream()
                        .map(common.labels()::indexOf)
                        .toList(),
                templates);
    }

    private static TextModel textModel(Engine engine, ModelMetadata metadata) {
        CommonParts common = engine.common();

        OutputLayer outputLayer = new OutputLayer(
                common.labels(),
                engine.scorer().outputs() == 1 || common.link() == Link.EITHER,
                common.link(),
                metadata.calibration(),
                engine.paragraphThresholds(metadata.labelRules().thresholds()));
        return new TextModel(
                engine.extractor(),
                engine.scorerWithRules(),
                adjustments(engine),
                engine.paragraphOutputs(),
                outputLayer);
    }

    /** Returns the adjustments of the scores, in order. */
    private static List<ScoreAdjustment> adjustments(Engine engine) {
        CommonParts common = engine.common();
        List<ScoreAdjustment> adjustments = new ArrayList<>();
        if (hasSiteMemory(common)) {
            adjustments.add(new RecurringLines(common.knowledge().memory().orElseThrow()));
        }
        adjustments.addAll(engine.adjustments());
        FineTuning tuning = common.tuning();
        if (tuning != null) {
            adjustments.add(tuning.correction());
        }
        return adjustments;
    }

    /** Tests for counts of recurring lines that the model has not learned to read as features. */
    private static boolean hasSiteMemory(CommonParts common) {
        return common.link() == Link.EITHER
                && common.knowledge().memory().isPresent()
                && common.recipe().families().stream().noneMatch(MemoryColumns.class::isInstance);
    }

    /** Creates the passes and buffers for one thread. */
    public Analyzer analyzer() {
        return engine.analyzer(text, rules);
    }

    /** Returns whether predictions depend on the article's site. */
    public boolean usesSite() {
        return hasSiteMemory(engine.common()) || !rules.templates().isEmpty();
    }
}
