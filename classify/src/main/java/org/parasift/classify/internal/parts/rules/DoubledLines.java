package org.parasift.classify.internal.parts.rules;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.parts.language.Letters;
import org.parasift.classify.internal.parts.segmenter.SentenceBoundaries;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.RuleScorer;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.features.internal.network.TextEncoder;

/**
 * Finds the lines that copy the line above them, for {@link RepeatPass}: exactly, or nearly if they are a title or caption
 * at the top. A copy that may be the next cell of a table or another speaker's reply has a meaning of its own, and is not
 * reported.
 *
 * @param policy decides whether the first of the equal lines stays, without which the text would be lost
 * @param tableLines the number of cells, list items or verses around a copy from which it may be one of them
 */
record DoubledLines(PreparedText text, DecisionPolicy policy, double tableLines) {
    /** A sentence of up to this length may be a cell of a flattened table, or a verse. */
    private static final int MAX_CELL_LENGTH = 40;

    /** A sentence of up to this length may be a reply or a slogan, such as "All right." */
    private static final int MAX_REPLY_LENGTH = 20;

    /** Titles and captions are among this many units. Further down, similar lines are mostly the entries of a list. */
    private static final int OPENING = 5;

    /**
     * Reports the redundant copies.
     *
     * @param originals for each unit, the first one with the same text
     */
    void find(UnitTable table, int[] originals, Consumer<Unit> redundant) {
        int end;
        for (int start = 0; start < table.size(); start = end) {
            end = start + 1;
            while (end < table.size() && originals[end] == originals[start] && isLine(end, table)) {
                end++;
            }
            if (end - start > 1 && isLine(start, table) && !mayHaveOwnMeaning(start, end, table)) {
                boolean isPrinted = false;
                for (int i = start; i < end; i++) {
                    if (isPrinted) {
                        redundant.accept(table.get(i));
                    }
                    isPrinted |= isKept(table.get(i));
                }
            }
        }
        for (int i = 1; i < Math.min(OPENING, table.size()); i++) {
            if (originals[i] != originals[i - 1] && isNearCopy(i, table)) {
                redundant.accept(table.get(i));
            }
        }
    }

    private boolean isNearCopy(int index, UnitTable table) {
        Unit above = table.get(index - 1);
        Unit unit = table.get(index);
        return Math.abs(unit.length() - above.length()) <= NearCopies.MAX_DIFFERENCE
                && isOrdinaryLine(above, table)
                && isOrdinaryLine(unit, table)
                && isKept(above)
                && NearCopies.repeats(line(unit), line(above));
    }

    /** Excludes tables, and the images and captions that {@link CaptionPass} has paired. */
    private static boolean isOrdinaryLine(Unit unit, UnitTable table) {
        return isLine(unit.index, table)
                && !unit.isTable
                && !(unit.prediction.scores().scorer() instanceof RuleScorer);
    }

    /** A sentence that is repeated within a paragraph is rhetoric. */
    private static boolean isLine(int unit, UnitTable table) {
        UnitLayout layout = table.layout();
        return layout == null || layout.kind(unit) == Segment.Kind.LINE;
    }

    private boolean mayHaveOwnMeaning(int start, int end, UnitTable table) {
        Unit unit = table.get(start);
        String line = line(unit);
        boolean isReply = length(unit) <= MAX_REPLY_LENGTH && isSentence(line) && !line.endsWith("?");
        boolean isCell = line.codePoints().noneMatch(Character::isLetter)
                || cells(start - 1, -1, table) + cells(end, 1, table) >= tableLines;
        return unit.isTable || isCell || isReply;
    }

    /**
     * Counts the kept lines that are not prose, from a unit on and in one direction. Another doubled line counts once,
     * and the headline not at all.
     */
    private int cells(int from, int step, UnitTable table) {
        Set<String> cells = new HashSet<>();
        for (int i = from; i > 0 && i < table.size() && cells.size() < tableLines; i += step) {
            Unit unit = table.get(i);
            if (!isKept(unit) || isProse(unit)) {
                break;
            }
            cells.add(line(unit));
        }
        return cells.size();
    }

    private boolean isProse(Unit unit) {
        int length = length(unit);
        return length >= TextEncoder.PROSE || (length > MAX_CELL_LENGTH && isSentence(line(unit)));
    }

    private static boolean isSentence(String line) {
        return SentenceBoundaries.isTerminated(line, line.length());
    }

    private String line(Unit unit) {
        return new String(text.page().chars(), unit.start, unit.length());
    }

    private int length(Unit unit) {
        return Letters.weightedLength(text.page().chars(), unit.start, unit.end);
    }

    private boolean isKept(Unit unit) {
        return policy.decide(unit.prediction.ownSpamProbability()) != Decision.DROP;
    }
}
