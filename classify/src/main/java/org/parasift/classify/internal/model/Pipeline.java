package org.parasift.classify.internal.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.classify.internal.parts.markup.BlockModel;
import org.parasift.classify.internal.parts.template.TemplateIndex;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.classify.internal.pipeline.CompiledModel;
import org.parasift.classify.internal.pipeline.PassFactory;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.RecurringLines;
import org.parasift.classify.internal.score.ScoreAdjustment;
import org.parasift.classify.internal.score.TextModel;
import org.parasift.features.internal.family.MemoryColumns;
import org.parasift.features.internal.recipe.Extractor;

/** Compiles an engine for prediction, and creates the analyzers that use it. Immutable and thread-safe. */
public final class Pipeline {
    private final PassFactory passes;
    private final CompiledModel compiled;
    private final boolean usesSite;
    private final boolean readsOneLineAsArticle;

    /** Throws {@link IllegalArgumentException} if the arguments do not match. */
    Pipeline(Engine engine, ModelMetadata metadata, TemplateIndex templates) {
        CommonParts common = engine.common();
        metadata.requireMatch(common.labels());
        if (!templates.isEmpty() && common.labels().size() != 2) {
            throw new IllegalArgumentException("site templates require two labels, not " + common.labels());
        }
        passes = engine.passes();
        usesSite = hasSiteMemory(common) || !templates.isEmpty();
        readsOneLineAsArticle = engine.readsOneLineAsArticle();

        TextModel text = textModel(engine, metadata);
        NewsParts news = engine.newsParts();
        NetworkParts network = engine.networkParts();
        LabelRules rules = metadata.labelRules();
        compiled = new CompiledModel(
                text,
                engine.languageDetector(text.extractor()),
                Optional.ofNullable(news.otherLanguages()).map(Pipeline::blocks),
                Optional.ofNullable(news.topic()).map(filter -> filter.model().classifier()),
                engine.filtersTopic(),
                metadata.policy(),
                metadata.options().topicPolicy(metadata.policy()),
                common.omitted(),
                templates,
                news.segmenter(),
                Optional.ofNullable(network.unrelated()),
                Optional.ofNullable(network.singleTexts()),
                Optional.ofNullable(network.pageTuning()),
                network.settings(),
                rules.thresholds(),
                rules.furtherDropLabels().stream().map(common.labels()::indexOf).toList());
    }

    private static TextModel textModel(Engine engine, ModelMetadata metadata) {
        CommonParts common = engine.common();
        Extractor extractor = common.recipe().compile(common.knowledge());
        engine.scorer().requireColumns(extractor.columns());
        OutputLayer outputLayer = new OutputLayer(
                common.labels(),
                engine.scorer().outputs() == 1 || common.link() == Link.EITHER,
                common.link(),
                metadata.calibration(),
                engine.paragraphThresholds(metadata.labelRules().thresholds()));
        return new TextModel(
                extractor, engine.scorerWithRules(), adjustments(engine), engine.paragraphOutputs(), outputLayer);
    }

    private static Supplier<BlockModel> blocks(Supplier<MarkupModel> model) {
        return () -> model.get().blocks();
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
        return new Analyzer(passes, compiled);
    }

    public Extractor extractor() {
        return compiled.text().extractor();
    }

    /** Returns the language detector; empty unless the model is a news model. */
    public Optional<LanguageDetector> languageDetector() {
        return compiled.language();
    }

    /** Returns a text with the letters that the model reads. */
    public String readable(String text) {
        return compiled.readable(text);
    }

    /** Returns whether predictions depend on the article's site. */
    public boolean usesSite() {
        return usesSite;
    }

    /** Returns whether the model has learned that a headline on its own is a story, but only as an article. */
    public boolean readsOneLineAsArticle() {
        return readsOneLineAsArticle;
    }
}
