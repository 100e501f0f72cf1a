package org.parasift.classify.internal.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.parasift.features.text.Chars;
import org.parasift.text.Article;

/**
 * Finds the lines that form one paragraph: wrapped lines, narrow columns, sentences broken at links, tables, and headings with their
 * underline. A paragraph continues across the page number and running header of a PDF.
 */
final class LineGroups {
    /** Words that do not end a sentence or a headline. */
    private static final Set<String> OPEN_WORDS = Set.of(("a an the of to in on by and or but with from at for that as"
                    + " said told is was were has had its their between against than into")
            .split(" ", -1));

    private static final Pattern UNDERLINE = Pattern.compile("={3,}+|-{3,}+");
    private static final Pattern PAGE_NUMBER =
            Pattern.compile("(?i)page \\d{1,4}( ?(of|/) ?\\d{1,4})?|[-–] ?\\d{1,4} ?[-–]");
    private static final Pattern CELL_BORDER = Pattern.compile("\\||\\t|(?<=[^.!?:\"” ])  ++");
    private static final int LONGEST_HEADING = 200;
    private static final int LONGEST_ROW = 400;
    private static final int LONGEST_LINK = 80;
    private static final int WIDEST_COLUMN = 130;

    /** Fewer breaks in mid-sentence do not show the width of a column. */
    private static final int MIN_BREAKS = 4;

    /** For each line, the first line of its paragraph. */
    final int[] first;

    /** For each line, whether it is a table row. */
    final boolean[] isRow;

    /** For each underlined heading its Markdown level, -1 for the underline, otherwise 0. */
    final int[] heading;

    private final Article plain;
    private final String[] lines;

    /** Groups the lines of an article without Markdown syntax. */
    LineGroups(Article plain) {
        this.plain = plain;
        lines = plain.paragraphs().stream().map(plain::text).toArray(String[]::new);
        first = IntStream.range(0, lines.length).toArray();
        isRow = new boolean[lines.length];
        heading = new int[lines.length];
        joinTables();
        joinUnderlines();
        joinSentences(withoutPageBreaks());
    }

    private void joinTables() {
        int start = 0;
        while (start < lines.length) {
            int borders = borders(lines[start]);
            boolean framed = borders > 1 && lines[start].startsWith("|");
            int end = start + 1;
            while (borders > 0
                    && end < lines.length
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

    private static int borders(String line) {
        boolean possible = line.length() <= LONGEST_ROW
                && (line.indexOf('|') >= 0 || line.indexOf('\t') >= 0 || line.contains("  "));
        return possible ? (int) CELL_BORDER.matcher(line).results().count() : 0;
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
            if (lines[i].length() < 20 && PAGE_NUMBER.matcher(lines[i]).matches()) {
                skipped.add(lines[i]);
                beside.addAll(Arrays.asList(lines).subList(Math.max(0, i - 2), Math.min(lines.length, i + 3)));
            }
        }
        if (skipped.isEmpty()) {
            return IntStream.range(0, lines.length).toArray();
        }
        Set<String> seen = new HashSet<>();
        for (String line : lines) {
            if (beside.contains(line) && !seen.add(line) && !startsLowerCase(line)) {
                skipped.add(line);
            }
        }
        return IntStream.range(0, lines.length)
                .filter(i -> !skipped.contains(lines[i]))
                .toArray();
    }

    /** Works backwards from the end of each sentence, so that lists without punctuation are never joined. */
    private void joinSentences(int[] text) {
        List<Integer> wrapped =
                WrappedLines.of(plain).map(WrappedLines::paragraphs).orElse(List.of());
        boolean hasCase = plain.text().chars().anyMatch(Character::isUpperCase);
        int width = columnWidth(text);
        boolean[] continues = new boolean[text.length];
        for (int k = text.length - 2; k >= 0; k--) {
            int a = text[k];
            int b = text[k + 1];
            if (isRow[a] || isRow[b] || heading[a] != 0 || heading[b] != 0) {
                continue;
            }
            if (!wrapped.isEmpty() && wrapped.get(a).equals(wrapped.get(a + 1))) {
                continues[k] = true;
            } else if (hasCase && !endsSentence(lines[a], lines[b])) {
                boolean inSentence = continues[k + 1] || endsSentence(lines[b], "");
                boolean linksPossible = width == 0 && wrapped.isEmpty() && isOneBlock(a, b);
                boolean beforeLink = continues[k + 1]
                        && lines[b].length() <= LONGEST_LINK
                        && resumes(lines[text[k + 2]])
                        && lines[a].indexOf(' ') != lines[a].lastIndexOf(' ');
                boolean afterLink = k > 0 && startsLowerCase(lines[a]) && endsOpen(lines[text[k - 1]]);
                continues[k] = (isFull(lines[a], lines[b], width) && (a + 1 < b || isOneBlock(a, b)))
                        || ((inSentence || width > 0) && resumes(lines[b]))
                        || (inSentence && endsOpen(lines[a]) && lines[b].length() <= LONGEST_LINK)
                        || (linksPossible && (beforeLink || (inSentence && afterLink)));
            }
        }
        for (int k = 0; k + 1 < text.length; k++) {
            if (continues[k]) {
                first[text[k + 1]] = first[text[k]];
            }
        }
    }

    /** The width at which lines break in mid-sentence, or 0 if they do not break at a common width. */
    private int columnWidth(int[] text) {
        List<Integer> broken = new ArrayList<>();
        for (int k = 0; k + 1 < text.length; k++) {
            if (startsLowerCase(lines[text[k + 1]]) && lines[text[k]].indexOf(' ') > 0) {
                broken.add(k);
            }
        }
        if (broken.size() < Math.max(MIN_BREAKS, text.length / 5)) {
            return 0;
        }
        int width =
                broken.stream().mapToInt(k -> lines[text[k]].length()).sorted().toArray()[broken.size() * 4 / 5];
        long full = broken.stream()
                .filter(k -> isFull(lines[text[k]], lines[text[k + 1]], width))
                .count();
        return width <= WIDEST_COLUMN && 10 * full >= 7L * broken.size() ? width : 0;
    }

    /** Returns whether a line ends because the next word does not fit. Proportional fonts make the width vary. */
    private static boolean isFull(String line, String next, int width) {
        int word = next.indexOf(' ') < 0 ? next.length() : next.indexOf(' ');
        return line.length() + 1 + word > 0.85 * width && Math.max(line.length(), next.length()) <= 1.25 * width;
    }

    private static boolean endsSentence(String line, String next) {
        int end = SentenceEnds.lastBefore(line, line.length(), SentenceEnds.CLOSERS);
        // U.S. | troops      said." | , he added
        boolean goesOn = (SentenceEnds.isAbbreviation(line, end) && startsLowerCase(next)) || next.startsWith(",");
        return end >= 0 && ".!?…:".indexOf(line.charAt(end)) >= 0 && !goesOn;
    }

    /** Tests for a final comma, a divided word or a word such as "the". */
    private static boolean endsOpen(String line) {
        int space = line.lastIndexOf(' ');
        return space > 0
                && (",(“".indexOf(line.charAt(line.length() - 1)) >= 0
                        || (line.endsWith("-") && Chars.isLetter(line.charAt(line.length() - 2)))
                        || (line.indexOf(' ') < space && OPEN_WORDS.contains(line.substring(space + 1))));
    }

    /** Tests whether a line starts in mid-sentence. */
    private static boolean resumes(String line) {
        return startsLowerCase(line)
                || (!line.isEmpty() && ",.;:)’”".indexOf(line.charAt(0)) >= 0 && !line.startsWith(".."))
                || line.startsWith("'s ");
    }

    /** Tests for an ordinary lower-case first word, unlike "iPhone", "example.org" or "user42". */
    private static boolean startsLowerCase(String line) {
        int end = 0;
        while (end < line.length() && Chars.isLower(line.charAt(end))) {
            end++;
        }
        return end > 0
                && (end == line.length()
                        || " ,;-'’)\"”".indexOf(line.charAt(end)) >= 0
                        || (".!?:".indexOf(line.charAt(end)) >= 0
                                && (end + 1 == line.length() || " \"”’)".indexOf(line.charAt(end + 1)) >= 0)));
    }
}
