package org.parasift.classify.internal.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.parasift.classify.internal.legacy.LineFormWeights;
import org.parasift.classify.internal.legacy.OtherLanguageTreePasses;
import org.parasift.classify.internal.legacy.RecurringLines;
import org.parasift.classify.internal.legacy.TreeModels;
import org.parasift.classify.internal.legacy.TreePasses;
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.parts.language.LanguageCheck;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.classify.internal.parts.language.RuleBasedDetector;
import org.parasift.classify.internal.parts.markup.BlockModel;
import org.parasift.classify.internal.parts.template.TemplateIndex;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.classify.internal.pipeline.CompiledModel;
import org.parasift.classify.internal.pipeline.GeneralPasses;
import org.parasift.classify.internal.pipeline.NetworkPasses;
import org.parasift.classify.internal.pipeline.PassFactory;
import org.parasift.classify.internal.pipeline.score.Generation;
import org.parasift.classify.internal.pipeline.score.MarkupScorer;
import org.parasift.classify.internal.pipeline.score.OutputLayer;
import org.parasift.classify.internal.pipeline.score.ScoreAdjustment;
import org.parasift.classify.internal.pipeline.score.TextModel;
import org.parasift.classify.internal.pipeline.score.UnitScorer;
import org.parasift.features.internal.family.MemoryColumns;
import org.parasift.features.internal.recipe.FeatureExtractor;

/** Compiles the parts of a model for prediction, and creates the analyzers that use them. Immutable and thread-safe. */
public final class Pipeline {
    private final Generation generation;
    private final PassFactory passes;
    private final CompiledModel compiled;
    private final boolean usesSite;

    /** Compiles the parts, and throws {@link IllegalArgumentException} if they do not match. */
    Pipeline(ModelParts parts, ModelMetadata metadata) {
        int labels = metadata.calibration().labels();
        if (labels != 0 && labels != parts.labels().size()) {
            throw new IllegalArgumentException("calibration is for " + labels + " labels, not " + parts.labels());
        }
        if (!metadata.labelNames().isStandard() && !parts.labels().equals(MarkupScorer.LABELS)) {
            throw new IllegalArgumentException(
                    "label names require " + MarkupScorer.LABELS + ", not " + parts.labels());
        }
        LabelRules rules = metadata.labelRules();
        rules.requireMatch(parts.labels(), metadata.policy());
        FeatureExtractor extractor = parts.recipe().compile(parts.knowledge());
        parts.scorer().requireColumns(extractor.columns());
        generation = parts.generation();
        passes = passes(parts);
        usesSite = hasSiteMemory(parts) || !parts.templates().isEmpty();
        if (!parts.templates().isEmpty() && parts.labels().size() != 2) {
            throw new IllegalArgumentException("site templates require two labels, not " + parts.labels());
        }

        boolean news = generation != Generation.GENERAL;
        int outputs = parts.scorer().outputs();
        boolean binary = outputs == 1 || parts.link() == Link.EITHER;
        TextModel text = new TextModel(
                extractor,
                generation.isNetwork() ? parts.scorer() : TreeModels.withRules(parts.scorer(), parts.omitted()),
                adjustments(parts),
                news ? Math.min(outputs, UnitScorer.TOPIC) : outputs,
                new OutputLayer(
                        parts.labels(),
                        binary,
                        parts.link(),
                        metadata.calibration(),
                        news ? LabelThresholds.NONE : rules.thresholds()));
        Optional<TopicFilter> topic = Optional.ofNullable(parts.topic());
        compiled = new CompiledModel(
                text,
                news ? Optional.of(languageDetector(parts, extractor)) : Optional.empty(),
                Optional.ofNullable(parts.otherLanguages()).map(Pipeline::blocks),
                topic.map(filter -> filter.model().classifier()),
                topic.map(TopicFilter::enabled).orElse(news && outputs > UnitScorer.TOPIC),
                metadata.policy(),
                metadata.options().topicPolicy(metadata.policy()),
                parts.omitted(),
                new TemplateIndex(parts.templates().list()),
                Optional.ofNullable(parts.segments()).map(SegmentModel::segmenter),
                Optional.ofNullable(parts.unrelated()),
                Optional.ofNullable(parts.singleTexts()),
                Optional.ofNullable(parts.pageTuning()),
                parts.passSettings(),
                rules.thresholds(),
                rules.furtherDropLabels().stream().map(parts.labels()::indexOf).toList());
    }

    private static PassFactory passes(ModelParts parts) {
        Generation generation = parts.generation();
        if (generation == Generation.GENERAL) {
            return new GeneralPasses();
        }
        if (!generation.isNetwork()) {
            return new TreePasses(generation);
        }
        if (parts.otherLanguages() != null) {
            return new OtherLanguageTreePasses(new NetworkPasses());
        }
        return new NetworkPasses();
    }

    private static Supplier<BlockModel> blocks(Supplier<MarkupModel> model) {
        return () -> model.get().blocks();
    }

    private static LanguageDetector languageDetector(ModelParts parts, FeatureExtractor extractor) {
        LanguageDetector learned = parts.languageId();
        if (learned != null) {
            return learned;
        }
        return new RuleBasedDetector(
                new LanguageCheck(extractor.tokenizer(), parts.knowledge().lexicon()));
    }

    /** Returns the adjustments in order; a model may have site memory and fine-tuning in any generation. */
    private static List<ScoreAdjustment> adjustments(ModelParts parts) {
        List<ScoreAdjustment> adjustments = new ArrayList<>();
        if (hasSiteMemory(parts)) {
            adjustments.add(new RecurringLines(parts.knowledge().memory().orElseThrow()));
        }
        if (parts.generation() == Generation.NEWS_2) {
            adjustments.add(new LineFormWeights());
        }
        FineTuning tuning = parts.tuning();
        if (tuning != null) {
            adjustments.add(tuning.correction());
        }
        return adjustments;
    }

    /** Tests for counts of recurring lines that the model has not learned to read as features. */
    private static boolean hasSiteMemory(ModelParts parts) {
        return parts.link() == Link.EITHER
                && parts.knowledge().memory().isPresent()
                && parts.recipe().families().stream().noneMatch(MemoryColumns.class::isInstance);
    }

    /** Creates the passes and buffers for one thread. */
    public Analyzer analyzer() {
        return new Analyzer(passes, compiled);
    }

    /** Returns whether the model has learned that a headline on its own is a story, but only as an article. */
    public boolean readsOneLineAsArticle() {
        return generation.readsOneLineAsArticle();
    }

    public Generation generation() {
        return generation;
    }

    public FeatureExtractor extractor() {
        return compiled.text().extractor();
    }

    /** Returns the language detector; empty unless the model is a news model. */
    public Optional<LanguageDetector> languageDetector() {
        return compiled.language();
    }

    /** Returns whether predictions depend on the article's site. */
    public boolean usesSite() {
        return usesSite;
    }

    /** Returns whether the model drops off-topic articles. */
    boolean filtersTopic() {
        return compiled.filtersTopic();
    }
}
