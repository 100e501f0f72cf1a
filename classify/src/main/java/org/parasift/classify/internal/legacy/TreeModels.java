package org.parasift.classify.internal.legacy;

import java.util.Optional;
import java.util.Set;
import org.parasift.classify.internal.legacy.columns.LayoutColumns;
import org.parasift.classify.internal.legacy.columns.StorySentenceRule;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.parts.segmenter.Segmenter;
import org.parasift.classify.internal.parts.segmenter.pieces.PieceColumns;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.classify.internal.pipeline.score.Generation;
import org.parasift.classify.internal.pipeline.score.Scorer;

/** Infers the age of a tree model from its structure, and supplies the behaviour that it was calibrated with. */
public final class TreeModels {
    private TreeModels() {}

    /** Returns the generation of a model without a network. */
    public static Generation generation(Link link, Scorer scorer) {
        if (link != Link.EITHER || !(scorer instanceof TreeScorer trees)) {
            return Generation.GENERAL;
        }
        if (LayoutColumns.applyTo(trees.trees().columns())) {
            return trees.second().filter(ContextScorer::readsPlaces).isPresent()
                    ? Generation.NEWS_4
                    : Generation.NEWS_3;
        }
        return trees.second().isPresent() ? Generation.NEWS_2 : Generation.NEWS_1;
    }

    /** Applies a model's fixed rules to its trees. Any other scorer is returned as it is. */
    public static Scorer withRules(Scorer scorer, Set<FixedRule> omitted) {
        if (!(scorer instanceof TreeScorer trees)) {
            return scorer;
        }
        return new TreeScorer(
                trees.trees(),
                omitted.contains(FixedRule.RUN_SMOOTHING) ? Optional.empty() : trees.smoothing(),
                trees.second(),
                StrictStorySentences.areRequiredBy(trees) ? new StrictStorySentences() : StorySentenceRule.STANDARD);
    }

    /** Returns whether lines are divided before they are scored. The models of format version 5 divide them afterwards. */
    public static boolean dividesFirst(Segmenter segmenter) {
        return segmenter.segmentTrees().columns().equals(PieceColumns.NAMES);
    }

    /** Throws {@link IllegalArgumentException} unless the trees for segments have the columns of a known format version. */
    public static void requireSegmentColumns(Segmenter segmenter) {
        Segmenter.requireColumns(
                segmenter.segmentTrees(), dividesFirst(segmenter) ? PieceColumns.NAMES : PieceFeatures.NAMES);
    }
}
