package org.parasift.classify;

import static org.parasift.classify.DecisionRule.DISPUTED_BLOCK;
import static org.parasift.classify.DecisionRule.OFF_TOPIC;
import static org.parasift.classify.DecisionRule.SINGLE_LINE;
import static org.parasift.classify.DecisionRule.THRESHOLDS;
import static org.parasift.classify.DecisionRule.UNCERTAIN_TOPIC;
import static org.parasift.classify.DecisionRule.UNKNOWN_LANGUAGE;
import static org.parasift.classify.DecisionRule.UNKNOWN_WORDS;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.LanguageCheck;
import org.parasift.classify.internal.text.PlaceColumns;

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

    Preprocessor preprocessor() {
        return switch (this) {
            case GENERAL -> Preprocessor.NONE;
            case NEWS_1 -> LegacyStages.WRAPPED_LINES;
            case NEWS_2 -> LegacyStages.MARKDOWN;
            case NEWS_3, NEWS_4 -> Preprocessor.LAYOUT;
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
            adjustments.add(tuning.stage());
        }
        return List.copyOf(adjustments);
    }

    /** Creates the rescorers of a news model for one thread. */
    List<Rescorer> rescorers(Scoring scoring, LanguageCheck language) {
        return switch (this) {
            case GENERAL -> List.of();
            case NEWS_1, NEWS_2 ->
                List.of(
                        new LanguageRescorer(language, this != NEWS_4),
                        new LongParagraphRescorer(scoring, Preprocessor.NONE));
            case NEWS_3, NEWS_4 ->
                List.of(
                        new LanguageRescorer(language, this != NEWS_4),
                        Rescorer.ERROR_PAGE,
                        new StorySentenceRescorer(scoring),
                        new LongParagraphRescorer(scoring, preprocessor()));
        };
    }

    List<DecisionRule> rules() {
        return switch (this) {
            case GENERAL -> List.of(THRESHOLDS, UNKNOWN_WORDS, DISPUTED_BLOCK);
            case NEWS_1, NEWS_2 -> List.of(THRESHOLDS, UNKNOWN_LANGUAGE, OFF_TOPIC, UNCERTAIN_TOPIC, DISPUTED_BLOCK);
            case NEWS_3, NEWS_4 ->
                List.of(THRESHOLDS, UNKNOWN_LANGUAGE, OFF_TOPIC, SINGLE_LINE, UNCERTAIN_TOPIC, DISPUTED_BLOCK);
        };
    }
}
