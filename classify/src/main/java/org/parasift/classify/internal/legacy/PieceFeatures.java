package org.parasift.classify.internal.legacy;

import java.util.List;
import java.util.function.IntToDoubleFunction;
import org.parasift.classify.internal.legacy.pieces.PieceColumns;
import org.parasift.classify.internal.parts.segmenter.Row;
import org.parasift.classify.internal.parts.segmenter.SentenceBoundaries;
import org.parasift.classify.internal.text.units.Gap;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.features.internal.text.Chars;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * Describes pieces for the trees that decide whether to remove them. The text model has scored each piece as if it were a
 * paragraph. The trees learn when that misleads: for a fragment of a sentence, or for a piece that hides a missed break.
 */
public final class PieceFeatures {
    /** The names of the features, in order. They are part of the model format. */
    public static final List<String> NAMES = List.of("""
            score:own score:previous score:next score:second-previous score:second-next score:line \
            mean:previous-4 mean:next-4 mean:previous-10 mean:next-10 \
            before:break before:opens before:closes inside:break inside:opens inside:closes \
            after:break after:opens after:closes before:spaces after:spaces \
            piece:length piece:terminated piece:capitals piece:digits piece:quotes piece:starts-lower-case \
            previous:length previous:terminated next:length next:terminated next:starts-lower-case \
            line:flattened line:length line:chars-before line:chars-after \
            article:spam article:story-before article:story-after""".split(" ", -1));

    /** The score of a neighbour that does not exist. */
    private static final double ABSENT = 20;

    private final Article article;
    private final List<Segment> pieces;
    private final double[] spam;
    private final IntToDoubleFunction lineSpam;
    private final long totalLength;

    /** The expected number of story characters before each piece, and then in all. */
    private final double[] storyBefore;

    /**
     * Takes the text model's results.
     *
     * @param pieces the pieces that were scored together, in order
     * @param spam the spam probability of each piece
     * @param lineSpam gives the spam probability of a line before it was divided
     */
    public PieceFeatures(Article article, List<Segment> pieces, double[] spam, IntToDoubleFunction lineSpam) {
        this.article = article;
        this.pieces = pieces;
        this.spam = spam.clone();
        this.lineSpam = lineSpam;
        totalLength = pieces.stream().mapToLong(Segment::length).sum();
        storyBefore = new double[pieces.size() + 1];
        for (int i = 0; i < pieces.size(); i++) {
            storyBefore[i + 1] = storyBefore[i] + (1 - spam[i]) * pieces.get(i).length();
        }
    }

    /** Returns the features of a piece. */
    public float[] row(int index) {
        Segment piece = pieces.get(index);
        Paragraph line = article.paragraphs().get(piece.line());
        Row row = new Row(NAMES.size());
        row.add(score(index)).add(score(index - 1)).add(score(index + 1));
        row.add(score(index - 2)).add(score(index + 2)).add(PieceColumns.logOdds(lineSpam.applyAsDouble(piece.line())));
        row.add(mean(index - 4, index)).add(mean(index + 1, index + 5));
        row.add(mean(index - 10, index)).add(mean(index + 1, index + 11));
        row.add(piece.before()).add(piece.inside()).add(piece.after());
        row.add(spacesBefore(index)).add(spacesBefore(index + 1));
        row.add(piece.length()).add(isTerminated(index));
        addCharacters(piece, row);
        row.add(startsLowerCase(index));
        row.add(length(index - 1)).add(isTerminated(index - 1));
        row.add(length(index + 1)).add(isTerminated(index + 1)).add(startsLowerCase(index + 1));
        row.add(piece.kind() == Segment.Kind.FLATTENED).add(line.length());
        row.add(piece.start() - line.start()).add(line.end() - piece.end());
        double story = storyBefore[pieces.size()];
        row.add(1 - story / totalLength);
        row.add(storyBefore[index]).add(story - storyBefore[index + 1]);
        return row.values();
    }

    private void addCharacters(Segment piece, Row row) {
        int capitals = 0;
        int digits = 0;
        int quotes = 0;
        for (int i = piece.start(); i < piece.end(); i++) {
            char c = article.text().charAt(i);
            capitals += Chars.isUpper(c) ? 1 : 0;
            digits += Chars.isDigit(c) ? 1 : 0;
            quotes += c == '"' || c == '“' || c == '”' ? 1 : 0;
        }
        row.add((double) capitals / piece.length())
                .add((double) digits / piece.length())
                .add(quotes);
    }

    private boolean exists(int index) {
        return index >= 0 && index < pieces.size();
    }

    private double score(int index) {
        return exists(index) ? PieceColumns.logOdds(spam[index]) : ABSENT;
    }

    /** Returns the mean spam probability in a range. Pieces that do not exist count as even odds. */
    private double mean(int from, int to) {
        double sum = 0;
        for (int index = from; index < to; index++) {
            sum += exists(index) ? spam[index] : 0.5;
        }
        return sum / (to - from);
    }

    private int length(int index) {
        return exists(index) ? pieces.get(index).length() : 0;
    }

    private boolean isTerminated(int index) {
        return !exists(index)
                || SentenceBoundaries.isTerminated(
                        article.text(), pieces.get(index).end());
    }

    private boolean startsLowerCase(int index) {
        return exists(index)
                && Chars.isLower(article.text().charAt(pieces.get(index).start()));
    }

    /** Returns 0, 1, or 2 for more spaces, and -1 at the start of a line. */
    private int spacesBefore(int index) {
        if (!exists(index) || pieces.get(index).before().equals(Gap.LINE_END)) {
            return -1;
        }
        return Math.min(2, pieces.get(index).start() - pieces.get(index - 1).end());
    }
}
