package org.parasift.classify.internal.legacy.pieces;

import org.parasift.classify.internal.parts.segmenter.Segmenter.Thresholds;
import org.parasift.classify.internal.text.units.Segment;

/** Relates the thresholds for the pieces of a line to the one for whole lines. */
public final class PieceThresholds {
    private PieceThresholds() {}

    /** Returns what to add to the log-odds of a piece, so that the threshold for lines drops it from its own. */
    public static double offset(Thresholds thresholds, Segment.Kind kind) {
        double own = switch (kind) {
            case ATTACHED -> thresholds.attached();
            case SENTENCE -> thresholds.otherLanguage();
            default -> thresholds.flattened();
        };
        return PieceColumns.logOdds(thresholds.line()) - PieceColumns.logOdds(own);
    }

    /** Moves one of the thresholds as far, in log-odds, as a user has moved the one for lines. */
    public static double moved(Thresholds thresholds, double threshold, double lineThreshold) {
        if (lineThreshold == thresholds.line()) {
            return threshold;
        }
        double shift = PieceColumns.logOdds(lineThreshold) - PieceColumns.logOdds(thresholds.line());
        return 1 / (1 + StrictMath.exp(-PieceColumns.logOdds(threshold) - shift));
    }
}
