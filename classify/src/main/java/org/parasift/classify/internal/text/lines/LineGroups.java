package org.parasift.classify.internal.text.lines;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.parasift.classify.internal.text.Punctuation;
import org.parasift.text.Article;

/**
 * Finds the lines that form one paragraph: tables, headings with their underline, and whatever a {@link LineJoiner} joins.
 * A paragraph continues across the page number and running header of a PDF.
 */
public final class LineGroups {
    private static final Pattern UNDERLINE = Pattern.compile("={3,}+|-{3,}+");
    private static final Pattern PAGE_NUMBER =
            Pattern.compile("(?i)page \\d{1,4}( ?(of|/) ?\\d{1,4})?|[-–] ?\\d{1,4} ?[-–]");

    /** Several spaces after one of these do not separate cells. */
    private static final String BEFORE_WIDE_SPACE = ".!?:\"” ";

    private static final int LONGEST_HEADING = 200;
    private static final int LONGEST_ROW = 400;

    /** For each line, the first line of its paragraph. */
    final int[] first;

    /** For each line, whether it is a table row. */
    final boolean[] isRow;

    /** For each underlined heading its Markdown level, -1 for the underline, otherwise 0. */
    final int[] heading;

    /** The text of each line, without Markdown syntax. */
    final String[] lines;

    private final Article plain;
    private final IntPredicate isWhole;

    /** Groups the lines of an article, which is given with and without its Markdown syntax. */
    LineGroups(Article marked, Article plain, LineJoiner joiner) {
        this(marked, plain, TextLines.texts(plain), joiner, line -> false, line -> true);
    }

    /**
     * Does the same with what the caller already knows.
     *
     * @param texts the lines of {@code plain}
     * @param isWhole selects the lines that are never joined
     * @param mayBeRow rejects lines without a {@link Punctuation#CELL_BORDER}
     */
    public LineGroups(
            Article marked,
            Article plain,
            String[] texts,
            LineJoiner joiner,
            IntPredicate isWhole,
            IntPredicate mayBeRow) {
        this.plain = plain;
        this.isWhole = isWhole;
        lines = texts;
        first = IntStream.range(0, lines.length).toArray();
        isRow = new boolean[lines.length];
        heading = new int[lines.length];
        joinTables(mayBeRow);
        joinUnderlines();
        joinSentences(marked, joiner);
    }

    /** Returns the first line of a line's paragraph. */
    public int first(int line) {
        return first[line];
    }

    /** Returns whether a line is a table row. */
    public boolean isRow(int line) {
        return isRow[line];
    }

    private void joinTables(IntPredicate mayBeRow) {
        int start = 0;
        while (start < lines.length) {
            int borders = !mayBeRow.test(start) || isWhole.test(start) ? 0 : borders(lines[start]);
            boolean framed = borders > 1 && lines[start].startsWith("|");
            int end = start + 1;
            while (borders > 0
                    && end < lines.length
                    && !isWhole.test(end)
                    && (framed ? lines[end].startsWith("|") : borders(lines[end]) == borders)) {
                end++;
            }
            if (end - start >= (framed ? 2 : 3) && (borders > 1 || hasFigures(start, end))) {
                Arrays.fill(first, start, end, start);
                Arrays.fill(isRow, start, end, true);
            }
            start = end;
        }
    }

    /** Counts the bars, tabs and runs of spaces that may separate cells. */
    private static int borders(String line) {
        if (line.length() > LONGEST_ROW) {
            return 0;
        }
        int borders = count(line, '|') + count(line, '\t');
        for (int at = line.indexOf("  ", 1); at >= 0; at = line.indexOf("  ", at + 2)) {
            borders += BEFORE_WIDE_SPACE.indexOf(line.charAt(at - 1)) < 0 ? 1 : 0;
        }
        return borders;
    }

    private static int count(String line, char c) {
        int count = 0;
        for (int at = line.indexOf(c); at >= 0; at = line.indexOf(c, at + 1)) {
            count++;
        }
        return count;
    }

    /** Distinguishes a table of two columns from headlines followed by the name of their site. */
    private boolean hasFigures(int start, int end) {
        return IntStream.range(start + 1, end)
                .allMatch(i -> lines[i].contains("---") || lines[i].chars().anyMatch(Character::isDigit));
    }

    private void joinUnderlines() {
        for (int i = 1; i < lines.length; i++) {
            String above = lines[i - 1];
            if ((lines[i].startsWith("=") || (lines[i].startsWith("-") && !above.endsWith(".")))
                    && UNDERLINE.matcher(lines[i]).matches()
                    && isOneBlock(i - 1, i)
                    && above.length() <= LONGEST_HEADING
                    && !isRow[i - 1]
                    && !isWhole.test(i - 1)
                    && above.chars().anyMatch(Character::isLetter)) {
                heading[i - 1] = lines[i].startsWith("=") ? 1 : 2;
                heading[i] = -1;
                first[i] = i - 1;
            }
        }
    }

    private boolean isOneBlock(int a, int b) {
        return plain.paragraphs().get(a).block() == plain.paragraphs().get(b).block();
    }

    /** Lists the lines other than page numbers and the repeated headers and footers next to them. */
    private int[] withoutPageBreaks() {
        Set<String> beside = new HashSet<>();
        Set<String> skipped = new HashSet<>();
        for (int i = 0; i < lines.length; i++) {
            if (isPageNumber(lines[i])) {
                skipped.add(lines[i]);
                beside.addAll(Arrays.asList(lines).subList(Math.max(0, i - 2), Math.min(lines.length, i + 3)));
            }
        }
        if (skipped.isEmpty()) {
            return IntStream.range(0, lines.length).toArray();
        }
        Set<String> seen = new HashSet<>();
        for (String line : lines) {
            if (beside.contains(line) && !seen.add(line) && !LineEnds.startsLowerCase(line)) {
                skipped.add(line);
            }
        }
        return IntStream.range(0, lines.length)
                .filter(i -> !skipped.contains(lines[i]))
                .toArray();
    }

    private static boolean isPageNumber(String line) {
        return line.length() < 20
                && !line.isEmpty()
                && "Pp-–".indexOf(line.charAt(0)) >= 0
                && PAGE_NUMBER.matcher(line).matches();
    }

    private void joinSentences(Article marked, LineJoiner joiner) {
        int[] text = withoutPageBreaks();
        IntPredicate isFixed = line -> isRow[line] || heading[line] != 0 || isWhole.test(line);
        boolean[] continues = joiner.continuations(new TextLines(marked, plain, lines, text, isFixed));
        for (int k = 0; k + 1 < text.length; k++) {
            if (continues[k]) {
                first[text[k + 1]] = first[text[k]];
            }
        }
    }
}
