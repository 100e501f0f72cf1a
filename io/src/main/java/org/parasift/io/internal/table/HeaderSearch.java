package org.parasift.io.internal.table;

import java.util.List;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * Chooses the header among the first rows of a delimited table or a sheet. The first non-blank row is the header unless
 * a later one names more of the requested columns, or the first is a title above a row that is as good.
 */
final class HeaderSearch {
    /** The number of rows searched. */
    static final int ROWS = 30;

    /** The score of a row whose text column is recognized only by its ending, such as {@code post_content}. */
    private static final int GUESSED = 1;

    /** Only so many chars of a cell are compared with names. At the wrong separator, a cell is a whole line of any length. */
    private static final int LONGEST_NAME = 1 << 12;

    private final FieldNames fields;
    private int score = -1;
    private long filled;
    private long widest;
    private boolean first;
    private boolean afterBlank;

    HeaderSearch(FieldNames fields) {
        this.fields = fields;
    }

    /** Examines the next row, and returns whether it is the best header so far. */
    boolean offer(List<String> row) {
        List<String> cells = row.stream()
                .map(cell -> cell.substring(0, Math.min(cell.length(), LONGEST_NAME)))
                .toList();
        long count = cells.stream().filter(cell -> !cell.isBlank()).count();
        if (count == 0) {
            afterBlank = true;
            return false;
        }
        int known = fields.known(cells);
        boolean names = count > 1 && cells.stream().allMatch(HeaderSearch::isName);
        // A single known name may be a value such as "text" in a table without a header.
        boolean possible = known > 1
                || (known == 1 ? widest == 1 || (names && (afterBlank || count > widest)) : names && widest == 1);
        int own = known > 0 ? GUESSED + known : (score < 0 || possible) && hasRequiredColumns(cells) ? GUESSED : 0;
        boolean belowTitle = filled == 1 && widest == 1 && count > 1 && (own >= score || score == GUESSED);
        boolean best = score < 0 || (possible && (own > score || (belowTitle && score > 0)));
        if (best) {
            first = score < 0;
            score = own;
            filled = count;
        }
        widest = Math.max(widest, count);
        afterBlank = false;
        return best;
    }

    private boolean hasRequiredColumns(List<String> cells) {
        try {
            return fields.findNeeded(cells).containsKey(Field.TEXT);
        } catch (MalformedDataException e) {
            return false;
        }
    }

    /** Rules out numbers, texts, and the pieces of a sentence that was split at its commas. */
    private static boolean isName(String cell) {
        return cell.isBlank() || (FieldNames.mayBeName(cell) && !cell.startsWith(" "));
    }

    /** Returns a measure of how well the best row matches the requested columns, or -1 if all rows were blank. */
    int score() {
        return score;
    }

    /** Returns whether only blank rows precede the best row. */
    boolean isFirst() {
        return first;
    }

    /** Returns whether the first row has a known column name, so that a stream need not deliver more rows. */
    boolean isSure() {
        return first && score > GUESSED;
    }
}
