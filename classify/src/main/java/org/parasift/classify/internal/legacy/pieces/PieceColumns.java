package org.parasift.classify.internal.legacy.pieces;

import java.util.List;
import org.parasift.classify.internal.parts.segmenter.Row;
import org.parasift.classify.internal.parts.segmenter.SegmentTreeColumns;
import org.parasift.classify.internal.parts.segmenter.SentenceBoundaries;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.features.internal.text.Chars;

/**
 * Describes pieces for the trees that decide whether to remove them. Each unit of the article has been scored as if it
 * were a paragraph. The trees learn when that misleads: for a fragment, or for a sentence far from the story.
 */
public final class PieceColumns {
    /** The score of a neighbour that does not exist. */
    private static final double ABSENT = 20;

    /** A shorter unit is not prose, even if it ends like a sentence. */
    private static final int SHORTEST_PROSE = 40;

    /** Probabilities are held this far from 0 and 1. */
    private static final double CERTAIN = 1e-6;

    private final List<String> texts;
    private final List<Segment> pieces;
    private final double[] scores;
    private final boolean otherLanguage;
    private final int size;

    /** Sums over the units before each index: characters, expected story characters, and characters of prose. */
    private final double[] lengths;

    private final double[] story;
    private final double[] prose;

    /** For each unit, the first unit of its paragraph and the one after its last. */
    private final int[] paragraphStarts;

    private final int[] paragraphEnds;
    private final StoryRange range;
    private final SharedWords sharedWords;

    /**
     * Takes the results for all units of an article.
     *
     * @param spam the spam probability of each unit
     * @param otherLanguage whether the language-neutral model has scored them
     */
    public PieceColumns(List<String> texts, List<Segment> pieces, double[] spam, boolean otherLanguage) {
        this.texts = texts;
        this.pieces = pieces;
        this.otherLanguage = otherLanguage;
        size = pieces.size();
        scores = new double[size];
        lengths = new double[size + 1];
        story = new double[size + 1];
        prose = new double[size + 1];
        paragraphStarts = new int[size];
        paragraphEnds = new int[size];
        for (int i = 0; i < size; i++) {
            scores[i] = logOdds(spam[i]);
            lengths[i + 1] = lengths[i] + length(i);
            story[i + 1] = story[i] + (1 - spam[i]) * length(i);
            prose[i + 1] = prose[i] + (length(i) >= SHORTEST_PROSE && isTerminated(i) ? length(i) : 0);
            paragraphStarts[i] = pieces.get(i).start() == 0 ? i : paragraphStarts[i - 1];
        }
        for (int i = size - 1; i >= 0; i--) {
            paragraphEnds[i] = i + 1 == size || paragraphStarts[i + 1] > i ? i + 1 : paragraphEnds[i + 1];
        }
        range = StoryRange.of(lengths, story);
        sharedWords = new SharedWords(texts, spam);
    }

    /** Returns the number of characters in all units. */
    public double characters() {
        return lengths[size];
    }

    /** Returns the features of a unit. */
    public float[] row(int unit) {
        Segment piece = pieces.get(unit);
        Row row = new Row(SegmentTreeColumns.NAMES.size());
        row.add(score(unit)).add(score(unit - 1)).add(score(unit + 1));
        row.add(score(unit - 2)).add(score(unit + 2));
        row.add(piece.before()).add(piece.inside()).add(piece.after());
        row.add(spacesBefore(unit)).add(spacesBefore(unit + 1));
        addText(unit, row);
        row.add(length(unit - 1)).add(isTerminated(unit - 1));
        row.add(length(unit + 1)).add(isTerminated(unit + 1)).add(startsLowerCase(unit + 1));
        addPlace(unit, row);
        for (int window : SegmentTreeColumns.WINDOWS) {
            addNeighbours(Math.max(0, unit - window), unit, row);
            addNeighbours(unit + 1, Math.min(size, unit + 1 + window), row);
        }
        return row.values();
    }

    private void addText(int unit, Row row) {
        String text = texts.get(unit);
        int capitals = 0;
        int capitalized = 0;
        int words = 0;
        int digits = 0;
        int quotes = 0;
        int commas = 0;
        int symbols = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean startsWord = i == 0 || text.charAt(i - 1) == ' ';
            words += startsWord ? 1 : 0;
            capitals += Chars.isUpper(c) ? 1 : 0;
            capitalized += startsWord && Chars.isUpper(c) ? 1 : 0;
            digits += Chars.isDigit(c) ? 1 : 0;
            quotes += c == '"' || c == '“' || c == '”' ? 1 : 0;
            commas += c == ',' ? 1 : 0;
            symbols += "|/&©>»•·@".indexOf(c) >= 0 ? 1 : 0;
        }
        row.add(text.length()).add(isTerminated(unit));
        row.add(text.endsWith("…") || text.endsWith("...") || text.endsWith("…]"));
        row.add(startsLowerCase(unit));
        row.add((double) capitals / text.length()).add((double) capitalized / words);
        row.add((double) digits / text.length()).add(quotes).add(commas).add(symbols);
        row.add(sharedWords.copies(unit)).add(sharedWords.copiesBefore(unit));
        row.add(sharedWords.fraction(unit, unit + 1));
    }

    private void addPlace(int unit, Row row) {
        int first = paragraphStarts[unit];
        int end = paragraphEnds[unit];
        row.add(pieces.get(unit).kind() != Segment.Kind.ATTACHED).add(lengths[end] - lengths[first]);
        row.add(lengths[unit] - lengths[first]).add(lengths[end] - lengths[unit + 1]);
        row.add(fraction(story, first, end));
        double elsewhere = lengths[end] - lengths[first] - length(unit);
        row.add((story[end] - story[first] - story[unit + 1] + story[unit]) / Math.max(1, elsewhere));
        row.add(otherLanguage).add(fraction(story, 0, size)).add(fraction(prose, 0, size));
        row.add(story[unit]).add(story[size] - story[unit + 1]).add(story[unit] / Math.max(1, story[size]));
        row.add(lengths[range.end()] - lengths[range.start()]);
        row.add(lengths[unit] - lengths[range.start()]).add(lengths[range.end()] - lengths[unit + 1]);
    }

    private void addNeighbours(int from, int to, Row row) {
        row.add(fraction(story, from, to)).add(fraction(prose, from, to));
        row.add((lengths[to] - lengths[from]) / Math.max(1, to - from));
        row.add(sharedWords.fraction(from, to));
    }

    /** Returns the fraction of the characters in a range that some sums count, or -1 if it is empty. */
    private double fraction(double[] sums, int from, int to) {
        return from == to ? -1 : (sums[to] - sums[from]) / (lengths[to] - lengths[from]);
    }

    private boolean exists(int unit) {
        return unit >= 0 && unit < size;
    }

    private double score(int unit) {
        return exists(unit) ? scores[unit] : ABSENT;
    }

    private int length(int unit) {
        return exists(unit) ? texts.get(unit).length() : 0;
    }

    private boolean isTerminated(int unit) {
        return !exists(unit) || SentenceBoundaries.isTerminated(texts.get(unit), length(unit));
    }

    private boolean startsLowerCase(int unit) {
        return exists(unit) && Chars.isLower(texts.get(unit).charAt(0));
    }

    /** Returns 0, 1, or 2 for more spaces, and -1 at the start of a paragraph. */
    private int spacesBefore(int unit) {
        if (!exists(unit) || paragraphStarts[unit] == unit) {
            return -1;
        }
        return Math.min(2, pieces.get(unit).start() - pieces.get(unit - 1).end());
    }

    /** Converts a probability, which may be 0 or 1, to finite log-odds. */
    public static double logOdds(double probability) {
        double p = Math.clamp(probability, CERTAIN, 1 - CERTAIN);
        return StrictMath.log(p / (1 - p));
    }
}
