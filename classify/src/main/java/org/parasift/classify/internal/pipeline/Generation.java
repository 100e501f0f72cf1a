package org.parasift.classify.internal.pipeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.parasift.classify.FixedRule;
import org.parasift.classify.Link;
import org.parasift.classify.internal.columns.LayoutColumns;
import org.parasift.classify.internal.language.EnglishCheck;
import org.parasift.classify.internal.language.LearnedDetector;
import org.parasift.classify.internal.layout.UnitReader;
import org.parasift.classify.internal.legacy.LegacyLayout;
import org.parasift.classify.internal.legacy.LineFormWeights;
import org.parasift.classify.internal.legacy.RecurringLines;
import org.parasift.classify.internal.legacy.SegmentAnalyzer;
import org.parasift.classify.internal.legacy.TreeTopicPass;
import org.parasift.classify.internal.pass.DecisionPass;
import org.parasift.classify.internal.pass.EnglishParagraphPass;
import org.parasift.classify.internal.pass.ErrorPagePass;
import org.parasift.classify.internal.pass.ForeignParagraphPass;
import org.parasift.classify.internal.pass.LanguagePass;
import org.parasift.classify.internal.pass.LayoutPass;
import org.parasift.classify.internal.pass.LinePass;
import org.parasift.classify.internal.pass.LineResultPass;
import org.parasift.classify.internal.pass.LongParagraphPass;
import org.parasift.classify.internal.pass.PiecePass;
import org.parasift.classify.internal.pass.RepeatPass;
import org.parasift.classify.internal.pass.ScoringPass;
import org.parasift.classify.internal.pass.StorySentencePass;
import org.parasift.classify.internal.pass.TemplatePass;
import org.parasift.classify.internal.pass.TopicPass;
import org.parasift.classify.internal.pass.UnitLayoutPass;
import org.parasift.classify.internal.score.ContextScorer;
import org.parasift.classify.internal.score.Correction;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.ScoreAdjustment;
import org.parasift.classify.internal.score.Scorer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.TreeScorer;
import org.parasift.classify.internal.segmenter.LearnedJoiner;
import org.parasift.classify.internal.segmenter.Segmenter;
import org.parasift.classify.internal.text.JoiningRules;
import org.parasift.classify.internal.text.Layout;
import org.parasift.classify.internal.text.LineJoiner;
import org.parasift.classify.internal.text.PlaceColumns;
import org.parasift.classify.internal.unit.ArticleAnalyzer;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.SegmentFinder;

/**
 * Selects the passes and score adjustments for each kind of model. A stored model must keep its predictions, so add a
 * generation to change a pass.
 */
public enum Generation {
    /** Any model other than a news model: linear models, and trees that score labels directly. */
    GENERAL,

    /** News models of format version 1, which have one stage of trees. */
    NEWS_1,

    /** News models of format version 2, which add a second stage and read Markdown. */
    NEWS_2,

    /** News models of format version 3, which add layout features. */
    NEWS_3,

    /** News models of format version 4, whose second stage has {@link PlaceColumns} and also scores articles of one line. */
    NEWS_4;

    /** Infers the generation from the structure of a model. */
    public static Generation of(Link link, Scorer scorer) {
        if (link != Link.EITHER || !(scorer instanceof TreeScorer trees)) {
            return GENERAL;
        }
        if (LayoutColumns.applyTo(trees.trees().columns())) {
            return trees.second().filter(ContextScorer::readsPlaces).isPresent() ? NEWS_4 : NEWS_3;
        }
        return trees.second().isPresent() ? NEWS_2 : NEWS_1;
    }

    /** Returns whether the model has {@link LayoutColumns}. */
    public boolean hasLayout() {
        return this == NEWS_3 || this == NEWS_4;
    }

    /** Returns the adjustments in order; a model may have site memory and fine-tuning in any generation. */
    public List<ScoreAdjustment> adjustments(Optional<RecurringLines> siteMemory, Optional<Correction> fineTuning) {
        List<ScoreAdjustment> adjustments = new ArrayList<>();
        siteMemory.ifPresent(adjustments::add);
        if (this == NEWS_2) {
            adjustments.add(new LineFormWeights());
        }
        fineTuning.ifPresent(adjustments::add);
        return adjustments;
    }

    /** Creates the passes that classify the text of a scorer. */
    Passes passes(CompiledModel model, TextModelScorer scorer) {
        Optional<Segmenter> segmenter = model.segmenter().filter(Segmenter::dividesFirst);
        DecisionPass decision =
                new DecisionPass(model.policy(), model.topicPolicy(), hasLayout() && model.uses(FixedRule.SINGLE_LINE));
        return new Passes(
                layout(model, scorer.text()),
                language(model, scorer.text()),
                new ScoringPass(scorer, model.languageNeutral(), model.language()),
                segmenter.isPresent() ? new PiecePass(segmenter.get(), scorer) : Pass.SKIP,
                topic(model, scorer),
                rescoring(model, scorer),
                decision,
                templates(model, scorer),
                segmenter.isPresent() ? new LineResultPass(scorer, decision) : Pass.SKIP);
    }

    /** Creates the finder for a model with a segmenter. Those of format version 5 need a second analyzer. */
    Optional<SegmentFinder> segmentFinder(
            CompiledModel model, TextModelScorer scorer, Supplier<ArticleAnalyzer> newAnalyzer) {
        return model.segmenter()
                .map(segmenter -> segmenter.dividesFirst()
                        ? new UnitSegments(new UnitReader(segmenter, englishCheck(model)))
                        : new SegmentAnalyzer(segmenter, englishCheck(model), model.policy(), scorer, newAnalyzer));
    }

    private static EnglishCheck englishCheck(CompiledModel model) {
        return model.language().orElseThrow().englishCheck();
    }

    private Pass layout(CompiledModel model, PreparedText text) {
        if (model.dividesFirst()) {
            return new UnitLayoutPass(text, new UnitReader(model.segmenter().orElseThrow(), englishCheck(model)));
        }
        return switch (this) {
            case GENERAL -> new LinePass(text);
            case NEWS_1 -> new LayoutPass(text, LegacyLayout::ofPlainText);
            case NEWS_2 -> new LayoutPass(text, LegacyLayout::ofMarkdown);
            case NEWS_3, NEWS_4 -> {
                LineJoiner joiner = joiner(model);
                yield new LayoutPass(text, article -> new Layout(article, joiner));
            }
        };
    }

    private static LineJoiner joiner(CompiledModel model) {
        if (model.segmenter().isEmpty()) {
            return JoiningRules.INSTANCE;
        }
        Segmenter segmenter = model.segmenter().get();
        return new LearnedJoiner(segmenter.gaps(), segmenter.joins()::score, englishCheck(model));
    }

    private static Pass language(CompiledModel model, PreparedText text) {
        return model.language().isPresent()
                ? new LanguagePass(text, model.language().get())
                : Pass.SKIP;
    }

    private static Pass topic(CompiledModel model, TextModelScorer scorer) {
        if (model.topic().isPresent()) {
            return new TopicPass(scorer, model.topic().get(), model.language().orElseThrow(), model.topicPolicy());
        }
        return model.hasTreeTopic() ? new TreeTopicPass(scorer) : Pass.SKIP;
    }

    private static Pass templates(CompiledModel model, TextModelScorer scorer) {
        return model.templates().isEmpty()
                ? Pass.SKIP
                : new TemplatePass(model.templates(), model.policy().dropLabel(), scorer);
    }

    private List<Pass> rescoring(CompiledModel model, TextModelScorer scorer) {
        if (this == GENERAL) {
            return List.of();
        }
        List<Pass> passes = new ArrayList<>();
        if (model.uses(FixedRule.FOREIGN_PARAGRAPH)) {
            passes.add(new ForeignParagraphPass(scorer, model.language().orElseThrow(), this != NEWS_4));
        }
        if (hasLayout()) {
            passes.add(new ErrorPagePass(scorer));
        }
        if (hasLayout() && model.uses(FixedRule.STORY_SENTENCE)) {
            passes.add(new StorySentencePass(scorer));
        }
        if (model.uses(FixedRule.LONG_PARAGRAPH)) {
            passes.add(new LongParagraphPass(scorer, hasLayout()));
        }
        // Models with a learned identifier, of format version 5, have two more passes. These come last because the
        // others assume that the text model has scored the whole article.
        if (model.language().orElseThrow() instanceof LearnedDetector learned) {
            boolean cleansOtherLanguages = model.languageNeutral().isPresent();
            if (cleansOtherLanguages && model.uses(FixedRule.ENGLISH_PARAGRAPH)) {
                passes.add(new EnglishParagraphPass(scorer, learned.englishCheck()));
            }
            if (model.uses(FixedRule.REPEATED_PARAGRAPH)) {
                passes.add(new RepeatPass(scorer, cleansOtherLanguages));
            }
        }
        return List.copyOf(passes);
    }
}
