package org.parasift.classify.internal.legacy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.internal.parts.language.ForeignParagraphPass;
import org.parasift.classify.internal.parts.language.LearnedDetector;
import org.parasift.classify.internal.parts.layout.UnitLayoutPass;
import org.parasift.classify.internal.parts.layout.UnitReader;
import org.parasift.classify.internal.parts.rules.ErrorPagePass;
import org.parasift.classify.internal.parts.rules.RepeatPass;
import org.parasift.classify.internal.parts.segmenter.LearnedJoiner;
import org.parasift.classify.internal.parts.segmenter.SegmentTreeColumns;
import org.parasift.classify.internal.parts.segmenter.Segmenter;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.classify.internal.pipeline.CompiledModel;
import org.parasift.classify.internal.pipeline.DecisionPass;
import org.parasift.classify.internal.pipeline.LineResultPass;
import org.parasift.classify.internal.pipeline.PassFactory;
import org.parasift.classify.internal.pipeline.Passes;
import org.parasift.classify.internal.pipeline.UnitSegments;
import org.parasift.classify.internal.pipeline.unit.Pass;
import org.parasift.classify.internal.pipeline.unit.SegmentFinder;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.text.lines.JoiningRules;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.text.lines.LineJoiner;

/** Selects the passes for every generation of tree-based news models. */
public record TreePasses(Generation generation) implements PassFactory {
    private static final int MIN_DISTANT_REPEAT = 120;

    @Override
    public Passes passes(CompiledModel model, TextModelScorer scorer) {
        Optional<Segmenter> segmenter = model.segmenter().filter(TreePasses::dividesFirst);
        DecisionPass decision = new DecisionPass(
                model.policy(), model.topicPolicy(), generation.hasLayout() && model.uses(FixedRule.SINGLE_LINE));
        Passes passes = new Passes(
                layout(model, scorer.text()),
                model.languagePass(scorer),
                new ScoringPass(scorer, model.languageNeutral(), model.language()),
                model.hasTreeTopic() ? new TreeTopicPass(scorer) : model.topicPass(scorer, false),
                rescoring(model, scorer),
                decision,
                model.templatePass(scorer),
                segmenter.isPresent() ? new LineResultPass(scorer, decision) : Pass.SKIP);
        return segmenter.isPresent() ? passes.correctingScoresWith(new PiecePass(segmenter.get(), scorer)) : passes;
    }

    /** Creates the finder for a model with a segmenter. Those of format version 5 need a second analyzer. */
    @Override
    public Optional<SegmentFinder> segmentFinder(CompiledModel model, TextModelScorer scorer) {
        return model.segmenter()
                .map(segmenter -> dividesFirst(segmenter)
                        ? new UnitSegments(new UnitReader(segmenter, model.englishCheck(), false))
                        : new SegmentAnalyzer(
                                segmenter,
                                model.englishCheck(),
                                model.policy(),
                                scorer,
                                () -> new Analyzer(this, model)));
    }

    /** Returns whether lines are divided before they are scored. The models of format version 5 divide them afterwards. */
    static boolean dividesFirst(Segmenter segmenter) {
        return segmenter.segmentTrees().columns().equals(SegmentTreeColumns.NAMES);
    }

    private Pass layout(CompiledModel model, PreparedText text) {
        if (model.segmenter().filter(TreePasses::dividesFirst).isPresent()) {
            return new UnitLayoutPass(
                    text, new UnitReader(model.segmenter().orElseThrow(), model.englishCheck(), false));
        }
        return switch (generation) {
            case NEWS_1 -> new LayoutPass(text, LegacyLayout::ofPlainText);
            case NEWS_2 -> new LayoutPass(text, LegacyLayout::ofMarkdown);
            default -> {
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
        return new LearnedJoiner(segmenter.gaps(), segmenter.joins()::score, model.englishCheck());
    }

    private List<Pass> rescoring(CompiledModel model, TextModelScorer scorer) {
        List<Pass> passes = new ArrayList<>();
        if (model.uses(FixedRule.FOREIGN_PARAGRAPH)) {
            passes.add(
                    new ForeignParagraphPass(scorer, model.language().orElseThrow(), generation != Generation.NEWS_4));
        }
        if (generation.hasLayout()) {
            passes.add(new ErrorPagePass(scorer, false));
        }
        if (generation.hasLayout() && model.uses(FixedRule.STORY_SENTENCE)) {
            passes.add(new StorySentencePass(scorer));
        }
        if (model.uses(FixedRule.LONG_PARAGRAPH)) {
            passes.add(new LongParagraphPass(scorer, generation.hasLayout()));
        }
        // Models with a learned identifier, of format version 5, have two more passes. These come last because the
        // others assume that the text model has scored the whole article.
        if (model.language().orElseThrow() instanceof LearnedDetector learned) {
            boolean cleansOtherLanguages = model.languageNeutral().isPresent();
            if (cleansOtherLanguages && model.uses(FixedRule.ENGLISH_PARAGRAPH)) {
                passes.add(new EnglishParagraphPass(scorer, learned.englishCheck()));
            }
            if (model.uses(FixedRule.REPEATED_PARAGRAPH)) {
                passes.add(new RepeatPass(
                        scorer, cleansOtherLanguages, MIN_DISTANT_REPEAT, model.policy(), model.settings()));
            }
        }
        return List.copyOf(passes);
    }
}
