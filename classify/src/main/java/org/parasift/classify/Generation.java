package org.parasift.classify;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.columns.LayoutColumns;
import org.parasift.classify.internal.score.ContextScorer;
import org.parasift.classify.internal.score.RecurringLines;
import org.parasift.classify.internal.score.ScoreAdjustment;
import org.parasift.classify.internal.score.Scorer;
import org.parasift.classify.internal.score.Scoring;
import org.parasift.classify.internal.score.TreeScorer;
import org.parasift.classify.internal.text.LanguageCheck;
import org.parasift.classify.internal.text.Layout;
import org.parasift.classify.internal.text.PlaceColumns;
import org.parasift.text.Article;

/** Lists the stages of each kind of model. A stored model must keep its predictions, so add a generation to change a stage. */
enum Generation {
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
    static Generation of(Link link, Scorer scorer) {
        if (link != Link.EITHER || !(scorer instanceof TreeScorer trees)) {
            return GENERAL;
        }
        if (LayoutColumns.applyTo(trees.trees().columns())) {
            return trees.second().filter(ContextScorer::readsPlaces).isPresent() ? NEWS_4 : NEWS_3;
        }
        return trees.second().isPresent() ? NEWS_2 : NEWS_1;
    }

    /** Returns whether the model has {@link LayoutColumns}. */
    boolean hasLayout() {
        return this == NEWS_3 || this == NEWS_4;
    }

    /** Converts an article to the form that the model was trained on, or returns null if it is scored as it is. */
    @Nullable
    Layout prepare(Article article) {
        return switch (this) {
            case GENERAL -> null;
            case NEWS_1, NEWS_2 -> LegacyStages.prepare(article, this == NEWS_2);
            case NEWS_3, NEWS_4 -> new Layout(article);
        };
    }

    /** Returns the adjustments in order; a model may have site memory and fine-tuning in any generation. */
    List<ScoreAdjustment> adjustments(@Nullable RecurringLines recurring, @Nullable FineTuning tuning) {
        List<ScoreAdjustment> adjustments = new ArrayList<>();
        if (recurring != null) {
            adjustments.add(recurring);
        }
        if (this == NEWS_2) {
            adjustments.add(LegacyStages.LINE_FORM_WEIGHTS);
        }
        if (tuning != null) {
            adjustments.add(tuning.correction());
        }
        return List.copyOf(adjustments);
    }

    /** Creates the rescorers of a news model for one thread. */
    List<Rescorer> rescorers(Scoring scoring, LanguageCheck language, Set<FixedRule> omitted) {
        List<Rescorer> rescorers = new ArrayList<>();
        if (!omitted.contains(FixedRule.FOREIGN_PARAGRAPH)) {
            rescorers.add(new LanguageRescorer(language, this != NEWS_4));
        }
        if (hasLayout()) {
            rescorers.add(Rescorer.ERROR_PAGE);
        }
        if (hasLayout() && !omitted.contains(FixedRule.STORY_SENTENCE)) {
            rescorers.add(new StorySentenceRescorer(scoring));
        }
        if (!omitted.contains(FixedRule.LONG_PARAGRAPH)) {
            rescorers.add(new LongParagraphRescorer(scoring, hasLayout()));
        }
        return rescorers;
    }
}
