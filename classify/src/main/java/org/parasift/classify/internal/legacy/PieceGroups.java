package org.parasift.classify.internal.legacy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.parasift.classify.internal.text.units.Segment;

/**
 * The pieces of an article after its {@linkplain DividedArticle#restored restored} lines have been joined where a
 * sentence continues. Such a sentence is kept or dropped as one.
 */
final class PieceGroups {
    private static final int UNSEEN = -1;
    private static final int SEVERAL = -2;

    private final List<Segment> pieces = new ArrayList<>();
    private final List<Integer> firstLines = new ArrayList<>();
    private final IntUnaryOperator paragraphOf;

    /** For each paragraph of the restored article, the source line that it lies in. */
    private final int[] sourceLines;

    /** Merges the pieces of a line that belong to one paragraph, given the paragraph of each restored line. */
    public PieceGroups(DividedArticle divided, IntUnaryOperator paragraphOf) {
        this.paragraphOf = paragraphOf;
        List<Segment> all = divided.pieces();
        sourceLines = new int[all.size()];
        Arrays.fill(sourceLines, UNSEEN);
        for (int i = 0; i < all.size(); i++) {
            Segment piece = all.get(i);
            int paragraph = paragraphOf.applyAsInt(i);
            int seen = sourceLines[paragraph];
            sourceLines[paragraph] = seen == UNSEEN || seen == piece.line() ? piece.line() : SEVERAL;
            if (i > 0 && all.get(i - 1).line() == piece.line() && paragraphOf.applyAsInt(i - 1) == paragraph) {
                pieces.add(pieces.removeLast().through(piece));
            } else {
                pieces.add(piece);
                firstLines.add(i);
            }
        }
    }

    /** Returns the merged pieces, in order. */
    public List<Segment> pieces() {
        return pieces;
    }

    /** Returns the restored line with which a merged piece starts. */
    public int restoredLine(int piece) {
        return firstLines.get(piece);
    }

    /** Returns whether a restored line belongs to a sentence that continues on another line of the source. */
    public boolean spansLines(int restoredLine) {
        return sourceLines[paragraphOf.applyAsInt(restoredLine)] == SEVERAL;
    }
}
