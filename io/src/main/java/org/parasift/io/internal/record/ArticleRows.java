package org.parasift.io.internal.record;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * Groups paragraph rows into articles, whatever their order. Articles are returned in order of first appearance.
 * Paragraphs are numbered from 0, from 1, or through the whole table. To read a table of any size, call {@link #remove}
 * whenever {@link #isFull} is true. Not thread-safe.
 */
public final class ArticleRows {
    /** The paragraph number that a reader gives to a row without one. The row follows the previous one of its article. */
    static final String NEXT = "(next)";

    private static final int OVERHEAD = 200;

    /** Matches a number after letters or a sign, but not the end of a hash or decimal. */
    private static final Pattern LAST_NUMBER = Pattern.compile("(?:.*[^\\p{L}\\p{N}.,])?\\p{L}*([0-9]{1,9})");

    private final long most;
    private final long largest;
    private final Map<String, Rows> articles = new LinkedHashMap<>();
    private long size;
    private boolean allowsGaps;
    private boolean fromZero;
    private boolean startsAnew;
    private int highest = -1;
    private int following;

    /**
     * Creates an empty buffer.
     *
     * @param most the number of chars to hold before {@link #isFull} is true
     * @param largest the maximum length of an article in chars
     */
    public ArticleRows(long most, long largest) {
        this.most = most;
        this.largest = largest;
    }

    /** Accepts articles that lack some of their paragraphs, as in a sample of rows. */
    public ArticleRows allowingGaps() {
        allowsGaps = true;
        return this;
    }

    private record Paragraph(int number, DataRecord row) {}

    /** The rows of one article. */
    public static final class Rows {
        private final String article;
        private final List<Paragraph> paragraphs = new ArrayList<>();
        private final long line;
        private final long number;
        private long size;
        private int last = -1;
        private boolean hasGaps;
        private @Nullable MalformedDataException wrong;

        private Rows(String article, DataRecord first) {
            this.article = article;
            this.line = first.line();
            this.number = first.number();
        }

        /** {@return the name of the article} */
        public String article() {
            return article;
        }

        /** {@return the line of the first row} */
        public long line() {
            return line;
        }

        /** {@return the number of the first row among the records of its file} */
        public long number() {
            return number;
        }

        /** {@return whether a paragraph is missing before the last one, which is an error unless gaps are allowed} */
        public boolean hasGaps() {
            return hasGaps;
        }

        /** {@return the number of rows whose paragraph directly follows that of another row} */
        public int neighbours() {
            int neighbours = 0;
            for (int i = 1; i < paragraphs.size(); i++) {
                neighbours += paragraphs.get(i).number == paragraphs.get(i - 1).number + 1 ? 1 : 0;
            }
            return neighbours;
        }

        /**
         * Returns one record per paragraph, in order.
         *
         * @throws MalformedDataException if a row is invalid, missing or duplicated
         */
        public List<DataRecord> records() {
            if (wrong != null) {
                throw wrong;
            }
            return paragraphs.stream().map(Paragraph::row).toList();
        }
    }

    /** Adds a row that {@link ArticleNames} has named. An invalid row fails its article. */
    public void add(DataRecord row) {
        Rows rows = articles.computeIfAbsent(row.text(Field.ARTICLE), name -> new Rows(name, row));
        int length = row.text(Field.TEXT).length() + OVERHEAD;
        String position = row.text(Field.PARAGRAPH);
        int number = position.equals(NEXT) ? rows.paragraphs.size() : number(position);
        startsAnew |= rows.last < 0 && number >= 0 && number <= highest;
        rows.last = Math.max(rows.last, number);
        highest = Math.max(highest, number);
        if (rows.wrong == null) {
            rows.wrong = wrong(row, number, rows.size + length);
            rows.paragraphs.add(new Paragraph(number, row));
            rows.size += length;
            size += length;
        }
        if (rows.wrong != null) {
            size -= rows.size;
            rows.size = 0;
            rows.paragraphs.clear();
        }
    }

    private @Nullable MalformedDataException wrong(DataRecord row, int number, long together) {
        if (row.problem().isPresent()) {
            return new MalformedDataException(row.line(), row.problem().get());
        }
        if (together - OVERHEAD > largest) {
            return new MalformedDataException(row.line(), RecordOptions.tooLarge(largest));
        }
        fromZero |= number == 0;
        if (number >= 0) {
            return null;
        }
        String found = "paragraph " + quote(row.text(Field.PARAGRAPH));
        return misnumbered(row, found, "its number, counted from 0");
    }

    /**
     * Parses a paragraph number, or returns a negative value. Accepts forms such as {@code 1.0}, {@code 1E+00}, {@code p1} and
     * {@code a7-p1}.
     */
    static int number(String value) {
        String number = value.strip();
        try {
            return new BigDecimal(number.replace(',', '.')).intValueExact();
        } catch (ArithmeticException e) {
            return -1;
        } catch (NumberFormatException e) {
            Matcher last = LAST_NUMBER.matcher(number);
            return last.matches() ? Integer.parseInt(last.group(1)) : -1;
        }
    }

    /** {@return whether the first article should be removed before more rows are added} */
    public boolean isFull() {
        return size > most;
    }

    /** Removes the article that appeared first and returns its rows, or null if the buffer is empty. */
    public @Nullable Rows remove() {
        Iterator<Rows> first = articles.values().iterator();
        if (!first.hasNext()) {
            return null;
        }
        Rows rows = first.next();
        first.remove();
        size -= rows.size;
        rows.paragraphs.sort(Comparator.comparingInt(Paragraph::number));
        int count = rows.paragraphs.size();
        boolean goesOn = !startsAnew && following > 0 && count > 0 && rows.paragraphs.getFirst().number == following;
        int start = goesOn ? following : fromZero ? 0 : 1;
        for (int i = 0; i < count && rows.wrong == null; i++) {
            rows.wrong = outOfOrder(rows, i, allowsGaps ? startAfterGaps(rows, i) : start);
        }
        rows.hasGaps = count > 0 && rows.wrong == null && rows.last != start + count - 1;
        following = rows.last + 1;
        return rows;
    }

    /** Returns the first number with which a paragraph is in its place, unless it repeats the previous one. */
    private static int startAfterGaps(Rows rows, int index) {
        int earliest = index == 0 ? 0 : rows.paragraphs.get(index - 1).number + 1;
        return Math.max(earliest, rows.paragraphs.get(index).number) - index;
    }

    private static @Nullable MalformedDataException outOfOrder(Rows rows, int index, int start) {
        Paragraph paragraph = rows.paragraphs.get(index);
        int due = start + index;
        if (paragraph.number == due) {
            return null;
        }
        String found = "paragraph " + paragraph.number + " of article " + quote(rows.article);
        if (paragraph.number < due) {
            String expected = "each paragraph once; first in line "
                    + rows.paragraphs.get(index - 1).row.line();
            return misnumbered(paragraph.row, found + " a second time", expected);
        }
        String expected = "paragraph " + due + " before it: numbers from " + start + " without gaps";
        return misnumbered(paragraph.row, found, expected);
    }

    private static MalformedDataException misnumbered(DataRecord row, String found, String expected) {
        return new MalformedDataException(
                row.line(), Problem.of(found, expected).see(Setting.PARAGRAPH_COLUMN));
    }
}
