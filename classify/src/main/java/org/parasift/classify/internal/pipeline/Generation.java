package org.parasift.classify.internal.pipeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.parasift.classify.Link;
import org.parasift.classify.internal.columns.LayoutColumns;
import org.parasift.classify.internal.layout.UnitReader;
import org.parasift.classify.internal.legacy.LineFormWeights;
import org.parasift.classify.internal.legacy.RecurringLines;
import org.parasift.classify.internal.legacy.SegmentAnalyzer;
import org.parasift.classify.internal.score.ContextScorer;
import org.parasift.classify.internal.score.Correction;
import org.parasift.classify.internal.score.NetworkScorer;
import org.parasift.classify.internal.score.ScoreAdjustment;
import org.parasift.classify.internal.score.Scorer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.TreeScorer;
import org.parasift.classify.internal.text.PlaceColumns;
import org.parasift.classify.internal.unit.ArticleAnalyzer;
import org.parasift.classify.internal.unit.SegmentFinder;

/**
 * The kinds of model, each with its own passes and score adjustments. A stored model must keep its predictions, so add a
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
    NEWS_4,

    /** News models of format version 7, in which one network scores every language and layout. */
    NETWORK;

    /** Returns the generation of a model. Only a network stores it; that of trees is inferred from their structure. */
    public static Generation of(Link link, Scorer scorer) {
        if (scorer instanceof NetworkScorer) {
            return NETWORK;
        }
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

    /** Returns whether the model has learned that a headline on its own is a story, but only as an article. */
    public boolean readsOneLineAsArticle() {
        return this == NEWS_4 || this == NETWORK;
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

    /** Creates the finder for a model with a segmenter. Those of format version 5 need a second analyzer. */
    Optional<SegmentFinder> segmentFinder(
            CompiledModel model, TextModelScorer scorer, Supplier<ArticleAnalyzer> newAnalyzer) {
        return model.segmenter()
                .map(segmenter -> this == NETWORK || segmenter.dividesFirst()
                        ? new UnitSegments(new UnitReader(segmenter, model.englishCheck(), this == NETWORK))
                        : new SegmentAnalyzer(segmenter, model.englishCheck(), model.policy(), scorer, newAnalyzer));
    }
}
