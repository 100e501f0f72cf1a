package org.parasift.classify.internal.model;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.legacy.EnglishParagraphPass;
import org.parasift.classify.internal.legacy.Generation;
import org.parasift.classify.internal.legacy.LayoutPass;
import org.parasift.classify.internal.legacy.LegacyLayout;
import org.parasift.classify.internal.legacy.LineFormWeights;
import org.parasift.classify.internal.legacy.LongParagraphPass;
import org.parasift.classify.internal.legacy.PieceFeatures;
import org.parasift.classify.internal.legacy.PiecePass;
import org.parasift.classify.internal.legacy.ScoringPass;
import org.parasift.classify.internal.legacy.SegmentAnalyzer;
import org.parasift.classify.internal.legacy.StorySentencePass;
import org.parasift.classify.internal.legacy.TreeScorer;
import org.parasift.classify.internal.legacy.TreeTopicPass;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.parts.language.ForeignParagraphPass;
import org.parasift.classify.internal.parts.language.LanguagePass;
import org.parasift.classify.internal.parts.language.LearnedDetector;
import org.parasift.classify.internal.parts.layout.UnitLayoutPass;
import org.parasift.classify.internal.parts.layout.UnitReader;
import org.parasift.classify.internal.parts.rules.ErrorPagePass;
import org.parasift.classify.internal.parts.rules.RepeatPass;
import org.parasift.classify.internal.parts.segmenter.LearnedJoiner;
import org.parasift.classify.internal.parts.segmenter.SegmentTreeColumns;
import org.parasift.classify.internal.parts.segmenter.Segmenter;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.parts.topic.TopicFilter;
import org.parasift.classify.internal.parts.topic.TopicPass;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.classify.internal.pipeline.DecisionPass;
import org.parasift.classify.internal.pipeline.DecisionRules;
import org.parasift.classify.internal.pipeline.LineResultPass;
import org.parasift.classify.internal.pipeline.PageReading;
import org.parasift.classify.internal.pipeline.Passes;
import org.parasift.classify.internal.pipeline.UnitSegments;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.ScoreAdjustment;
import org.parasift.classify.internal.score.Scorer;
import org.parasift.classify.internal.score.TextModel;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.UnitScorer;
import org.parasift.classify.internal.text.lines.JoiningRules;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.text.lines.LineJoiner;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.SegmentFinder;

/** An old news model whose trees score boilerplate, unrelated text and, up to format version 2, the topic. */
final class NewsTreeEngine extends NewsEngine {
    private static final int MIN_DISTANT_REPEAT = 120;

    private final TreeScorer scorer;
    private final Generation generation;

    NewsTreeEngine(CommonParts common, TreeScorer scorer, NewsParts news) {
        super(common, scorer, news);
        this.scorer = scorer;
        this.generation = Generation.of(scorer);
        common.requireScoresToChoose(scorer);
        if (news.otherLanguages() != null && !generation.hasLayout()) {
            throw new IllegalArgumentException(
                    "a model for other languages requires a news model with layout features");
        }
        if (news.topic() != null && scorer.outputs() > UnitScorer.TOPIC) {
            throw new IllegalArgumentException("a topic model requires a news model with two scores");
        }
        news.segmenter().ifPresent(NewsTreeEngine::requireKnownColumns);
    }

    private static void requireKnownColumns(Segmenter segmenter) {
        Segmenter.requireColumns(
                segmenter.segmentTrees(), dividesFirst(segmenter) ? SegmentTreeColumns.NAMES : PieceFeatures.NAMES);
    }

    /** Returns whether lines are divided before they are scored. The models of format version 5 divide them afterwards. */
    private static boolean dividesFirst(Segmenter segmenter) {
        return segmenter.segmentTrees().columns().equals(SegmentTreeColumns.NAMES);
    }

    private Optional<Segmenter> firstDivider() {
        return newsParts().segmenter().filter(NewsTreeEngine::dividesFirst);
    }

    @Override
    void writeScorer(ModelWriter out) throws IOException {
        scorer.write(common().link(), out);
    }

    @Override
    public int formatVersion() {
        int ofTrees = generation == Generation.NEWS_4 ? 4 : scorer.formatVersion();
        return Math.max(super.formatVersion(), firstDivider().isPresent() ? 6 : ofTrees);
    }

    @Override
    Analyzer analyzer(TextModel text, DecisionRules rules) {
        TextModelScorer units = new TextModelScorer(text);
        Optional<SegmentFinder> segments =
                newsParts().segmenter().map(segmenter -> segmentFinder(segmenter, units, rules));
        PageReading pages = new PageReading(rules.policy(), englishTest(), this::readable, hasTreeTopic(), Pass.SKIP);
        return new Analyzer(units, passes(units, rules), filtersTopic(), segments, Optional.empty(), pages);
    }

    private Passes passes(TextModelScorer units, DecisionRules rules) {
        Optional<Segmenter> divider = firstDivider();
        Pass scoring = new ScoringPass(units, otherLanguageTrees(), languageDetector());
        DecisionPass decision = DecisionPass.forTrees(rules, generation.hasLayout() && uses(FixedRule.SINGLE_LINE));
        return new Passes(
                divider.isPresent()
                        ? new UnitLayoutPass(units.text(), unitReader(divider.get()))
                        : layoutPass(units.text()),
                new LanguagePass(units.text(), languageDetector()),
                divider.isPresent() ? Passes.inOrder(scoring, new PiecePass(divider.get(), units)) : scoring,
                hasTreeTopic() ? new TreeTopicPass(units) : topicPass(units, rules),
                rescoringPasses(units, rules),
                decision,
                rules.templatePass(units),
                divider.isPresent() ? new LineResultPass(units, decision) : Pass.SKIP);
    }

    /** The models of format version 5 need a second analyzer. */
    private SegmentFinder segmentFinder(Segmenter segmenter, TextModelScorer units, DecisionRules rules) {
        return dividesFirst(segmenter)
                ? new UnitSegments(unitReader(segmenter))
                : new SegmentAnalyzer(
                        segmenter,
                        languageDetector().englishCheck(),
                        rules.policy(),
                        units,
                        () -> analyzer(units.model(), rules));
    }

    private UnitReader unitReader(Segmenter segmenter) {
        return new UnitReader(segmenter, languageDetector().englishCheck(), false);
    }

    private Pass layoutPass(PreparedText text) {
        return switch (generation) {
            case NEWS_1 -> new LayoutPass(text, LegacyLayout::ofPlainText);
            case NEWS_2 -> new LayoutPass(text, LegacyLayout::ofMarkdown);
            case NEWS_3, NEWS_4 -> {
                LineJoiner joiner = joiner();
                yield new LayoutPass(text, article -> new Layout(article, joiner));
            }
        };
    }

    private LineJoiner joiner() {
        Segmenter segmenter = newsParts().segments();
        return segmenter == null
                ? JoiningRules.INSTANCE
                : new LearnedJoiner(
                        segmenter.gaps(),
                        segmenter.joins()::score,
                        languageDetector().englishCheck());
    }

    /** Returns whether the paragraph trees score the topic, as in format versions 1 and 2. */
    private boolean hasTreeTopic() {
        return scorer.outputs() > UnitScorer.TOPIC;
    }

    private Pass topicPass(TextModelScorer units, DecisionRules rules) {
        return topicClassifier()
                .<Pass>map(topic -> new TopicPass(
                        units,
                        topic,
                        languageDetector(),
                        rules.topicPolicy(),
                        false,
                        PassSettings.DEFAULT,
                        Optional.empty()))
                .orElse(Pass.SKIP);
    }

    private List<Pass> rescoringPasses(TextModelScorer units, DecisionRules rules) {
        List<Pass> passes = new ArrayList<>();
        if (uses(FixedRule.FOREIGN_PARAGRAPH)) {
            passes.add(new ForeignParagraphPass(units, languageDetector(), generation != Generation.NEWS_4));
        }
        if (generation.hasLayout()) {
            passes.add(new ErrorPagePass(units, false));
        }
        if (generation.hasLayout() && uses(FixedRule.STORY_SENTENCE)) {
            passes.add(new StorySentencePass(units));
        }
        if (uses(FixedRule.LONG_PARAGRAPH)) {
            passes.add(new LongParagraphPass(units, generation.hasLayout()));
        }
        // Models with a learned identifier, of format version 5, have two more passes. These come last because the
        // others assume that the text model has scored the whole article.
        if (languageDetector() instanceof LearnedDetector learned) {
            if (cleansOtherLanguages() && uses(FixedRule.ENGLISH_PARAGRAPH)) {
                passes.add(new EnglishParagraphPass(units, learned.englishCheck()));
            }
            if (uses(FixedRule.REPEATED_PARAGRAPH)) {
                passes.add(new RepeatPass(
                        units, cleansOtherLanguages(), MIN_DISTANT_REPEAT, rules.policy(), PassSettings.DEFAULT));
            }
        }
        return passes;
    }

    @Override
    Scorer scorerWithRules() {
        return scorer.withRules(common().omitted());
    }

    @Override
    int paragraphOutputs() {
        return Math.min(scorer.outputs(), UnitScorer.TOPIC);
    }

    @Override
    List<ScoreAdjustment> adjustments() {
        return generation == Generation.NEWS_2 ? List.of(new LineFormWeights()) : List.of();
    }

    @Override
    public boolean readsOneLineAsArticle() {
        return generation == Generation.NEWS_4;
    }

    TreeStages stages() {
        return new TreeStages(
                new Trees(scorer.trees()), scorer.smoothing(), scorer.second().map(Trees::new));
    }

    @Override
    public boolean isObsolete() {
        return true;
    }

    @Override
    boolean filtersTopic() {
        return hasTreeTopic() || super.filtersTopic();
    }

    @Override
    Engine with(CommonParts other) {
        return new NewsTreeEngine(other, scorer, newsParts());
    }

    @Override
    NewsEngine with(NewsParts other) {
        return new NewsTreeEngine(common(), scorer, other);
    }

    @Override
    NewsEngine withTopic(@Nullable TopicFilter other) {
        return new NewsTreeEngine(
                common(), scorer.withoutTopicOutput(), newsParts().withTopic(other));
    }
}
