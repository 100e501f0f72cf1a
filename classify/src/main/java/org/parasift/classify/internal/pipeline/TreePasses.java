package org.parasift.classify.internal.pipeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.FixedRule;
import org.parasift.classify.internal.language.LearnedDetector;
import org.parasift.classify.internal.layout.UnitReader;
import org.parasift.classify.internal.legacy.LegacyLayout;
import org.parasift.classify.internal.legacy.TreeTopicPass;
import org.parasift.classify.internal.pass.DecisionPass;
import org.parasift.classify.internal.pass.EnglishParagraphPass;
import org.parasift.classify.internal.pass.ErrorPagePass;
import org.parasift.classify.internal.pass.ForeignParagraphPass;
import org.parasift.classify.internal.pass.LayoutPass;
import org.parasift.classify.internal.pass.LinePass;
import org.parasift.classify.internal.pass.LineResultPass;
import org.parasift.classify.internal.pass.LongParagraphPass;
import org.parasift.classify.internal.pass.PiecePass;
import org.parasift.classify.internal.pass.RepeatPass;
import org.parasift.classify.internal.pass.ScoringPass;
import org.parasift.classify.internal.pass.StorySentencePass;
import org.parasift.classify.internal.pass.UnitLayoutPass;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.segmenter.LearnedJoiner;
import org.parasift.classify.internal.segmenter.Segmenter;
import org.parasift.classify.internal.text.JoiningRules;
import org.parasift.classify.internal.text.Layout;
import org.parasift.classify.internal.text.LineJoiner;
import org.parasift.classify.internal.unit.Pass;

/** Selects the passes for linear models and for every generation of trees. */
record TreePasses(Generation generation, CompiledModel model, TextModelScorer scorer) {
    private static final int MIN_DISTANT_REPEAT = 120;

    Passes create() {
        Optional<Segmenter> segmenter = model.segmenter().filter(Segmenter::dividesFirst);
        DecisionPass decision = new DecisionPass(
                model.policy(), model.topicPolicy(), generation.hasLayout() && model.uses(FixedRule.SINGLE_LINE));
        return new Passes(
                layout(scorer.text()),
                model.languagePass(scorer),
                new ScoringPass(scorer, model.languageNeutral(), model.language()),
                segmenter.isPresent() ? new PiecePass(segmenter.get(), scorer) : Pass.SKIP,
                model.hasTreeTopic() ? new TreeTopicPass(scorer) : model.topicPass(scorer, false),
                rescoring(),
                decision,
                model.templatePass(scorer),
                segmenter.isPresent() ? new LineResultPass(scorer, decision) : Pass.SKIP);
    }

    private Pass layout(PreparedText text) {
        if (model.dividesFirst()) {
            return new UnitLayoutPass(
                    text, new UnitReader(model.segmenter().orElseThrow(), model.englishCheck(), false));
        }
        return switch (generation) {
            case GENERAL -> new LinePass(text);
            case NEWS_1 -> new LayoutPass(text, LegacyLayout::ofPlainText);
            case NEWS_2 -> new LayoutPass(text, LegacyLayout::ofMarkdown);
            default -> {
                LineJoiner joiner = joiner();
                yield new LayoutPass(text, article -> new Layout(article, joiner));
            }
        };
    }

    private LineJoiner joiner() {
        if (model.segmenter().isEmpty()) {
            return JoiningRules.INSTANCE;
        }
        Segmenter segmenter = model.segmenter().get();
        return new LearnedJoiner(segmenter.gaps(), segmenter.joins()::score, model.englishCheck());
    }

    private List<Pass> rescoring() {
        if (generation == Generation.GENERAL) {
            return List.of();
        }
        List<Pass> passes = new ArrayList<>();
        if (model.uses(FixedRule.FOREIGN_PARAGRAPH)) {
            passes.add(
                    new ForeignParagraphPass(scorer, model.language().orElseThrow(), generation != Generation.NEWS_4));
        }
        if (generation.hasLayout()) {
            passes.add(new ErrorPagePass(scorer));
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
                passes.add(new RepeatPass(scorer, cleansOtherLanguages, MIN_DISTANT_REPEAT));
            }
        }
        return List.copyOf(passes);
    }
}
