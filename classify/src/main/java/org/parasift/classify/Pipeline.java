package org.parasift.classify;

import java.util.Optional;
import java.util.function.Supplier;
import org.parasift.classify.internal.columns.StorySentenceRule;
import org.parasift.classify.internal.language.LanguageDetector;
import org.parasift.classify.internal.language.RuleBasedDetector;
import org.parasift.classify.internal.legacy.RecurringLines;
import org.parasift.classify.internal.legacy.StrictStorySentences;
import org.parasift.classify.internal.markup.BlockModel;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.classify.internal.pipeline.CompiledModel;
import org.parasift.classify.internal.pipeline.Generation;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.Scorer;
import org.parasift.classify.internal.score.TextModel;
import org.parasift.classify.internal.score.TreeScorer;
import org.parasift.classify.internal.score.UnitScorer;
import org.parasift.classify.internal.text.LanguageCheck;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureFamily;

/** Compiles the parts of a model for prediction, and creates the analyzers that use them. Immutable and thread-safe. */
final class Pipeline {
    private final Generation generation;
    private final CompiledModel compiled;
    private final boolean usesSite;

    /** Compiles the parts, and throws {@link IllegalArgumentException} if they do not match. */
    Pipeline(ModelParts parts, ModelMetadata metadata) {
        int labels = metadata.calibration().labels();
        if (labels != 0 && labels != parts.labels().size()) {
            throw new IllegalArgumentException("calibration is for " + labels + " labels, not " + parts.labels());
        }
        FeatureExtractor extractor = parts.recipe().compile(parts.knowledge());
        parts.scorer().requireColumns(extractor.columns());
        generation = Generation.of(parts.link(), parts.scorer());
        Optional<RecurringLines> siteMemory = siteMemory(parts);
        usesSite = siteMemory.isPresent() || !parts.templates().isEmpty();
        if (!parts.templates().isEmpty() && parts.labels().size() != 2) {
            throw new IllegalArgumentException("site templates require two labels, not " + parts.labels());
        }

        boolean news = generation != Generation.GENERAL;
        int outputs = parts.scorer().outputs();
        boolean binary = outputs == 1 || parts.link() == Link.EITHER;
        TextModel text = new TextModel(
                extractor,
                scorer(parts),
                generation.adjustments(
                        siteMemory, Optional.ofNullable(parts.tuning()).map(FineTuning::correction)),
                news ? Math.min(outputs, UnitScorer.TOPIC) : outputs,
                new OutputLayer(parts.labels(), binary, parts.link(), metadata.calibration()));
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
                parts.templates().index(),
                Optional.ofNullable(parts.segments()).map(SegmentModel::segmenter));
    }

    private static Supplier<BlockModel> blocks(Supplier<MarkupModel> model) {
        return () -> model.get().blocks();
    }

    private static LanguageDetector languageDetector(ModelParts parts, FeatureExtractor extractor) {
        LanguageIdModel learned = parts.languageId();
        if (learned != null) {
            return learned.detector();
        }
        return new RuleBasedDetector(
                new LanguageCheck(extractor.tokenizer(), parts.knowledge().lexicon()));
    }

    private static Optional<RecurringLines> siteMemory(ModelParts parts) {
        boolean learned = parts.recipe().families().stream().anyMatch(FeatureFamily.SiteMemory.class::isInstance);
        if (parts.link() != Link.EITHER || learned) {
            return Optional.empty();
        }
        return parts.knowledge().memory().map(RecurringLines::new);
    }

    private static Scorer scorer(ModelParts parts) {
        if (!(parts.scorer() instanceof TreeScorer trees)) {
            return parts.scorer();
        }
        return new TreeScorer(
                trees.trees(),
                parts.omitted().contains(FixedRule.RUN_SMOOTHING) ? Optional.empty() : trees.smoothing(),
                trees.second(),
                StrictStorySentences.areRequiredBy(trees) ? new StrictStorySentences() : StorySentenceRule.STANDARD);
    }

    /** Creates the passes and buffers for one thread. */
    Analyzer analyzer() {
        return new Analyzer(generation, compiled);
    }

    Generation generation() {
        return generation;
    }

    FeatureExtractor extractor() {
        return compiled.text().extractor();
    }

    /** Returns the language detector; empty unless the model is a news model. */
    Optional<LanguageDetector> languageDetector() {
        return compiled.language();
    }

    /** Returns whether predictions depend on the article's site. */
    boolean usesSite() {
        return usesSite;
    }

    /** Returns whether the model drops off-topic articles. */
    boolean filtersTopic() {
        return compiled.filtersTopic();
    }
}
