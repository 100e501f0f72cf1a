package org.parasift.classify.internal.parts.segmenter;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.lines.LineEnds;
import org.parasift.classify.internal.text.lines.TextLines;
import org.parasift.classify.internal.text.units.Gap;
import org.parasift.features.internal.text.Chars;

/** Describes the line breaks of an article for the trees of {@link LearnedJoiner}. Owned by one thread. */
public final class JoinFeatures {
    /** The lines that describe a break, from the one before the broken line to the one after its continuation. */
    private static final List<String> LINES = List.of("previous", "line", "next", "following");

    private static final List<String> LINE_FEATURES =
            List.of("length", "first", "last", "resumes", "terminated", "markdown");

    /** The names of the features, in order. They are part of the model format. */
    public static final List<String> NAMES = names();

    /** The characters on each side of a break that the gap model reads. */
    private static final int WINDOW = 100;

    private static final String FIRST_CHARS = ",.;:)’”'\"“‘(-–—[|•@#";
    private static final String LAST_CHARS = ".!?…\"”’')]:;,(“‘-–—|";
    private static final String MARKDOWN_CHARS = "[*_#->!";

    private final TextLines lines;
    private final GapModel.Scorer scorer;
    private final int width;
    private final @Nullable Gap[] gaps;
    private final int longest;
    private final float lowerCaseFraction;
    private final float terminatedFraction;
    private final float blankFraction;

    public JoinFeatures(TextLines lines, GapModel.Scorer scorer) {
        this.lines = lines;
        this.scorer = scorer;
        this.width = lines.columnWidth();
        this.gaps = new Gap[lines.size()];
        int maxLength = 1;
        int lowerCase = 0;
        int terminated = 0;
        int blank = 0;
        for (int line = 0; line < lines.size(); line++) {
            String text = lines.text(line);
            maxLength = Math.max(maxLength, text.length());
            lowerCase += LineEnds.startsLowerCase(text) ? 1 : 0;
            terminated += LineEnds.endsSentence(text, "") ? 1 : 0;
            blank += line + 1 < lines.size() && lines.isBeforeBlankLine(line) ? 1 : 0;
        }
        longest = maxLength;
        lowerCaseFraction = (float) lowerCase / lines.size();
        terminatedFraction = (float) terminated / lines.size();
        blankFraction = (float) blank / Math.max(1, lines.size() - 1);
    }

    private static List<String> names() {
        List<String> names = new ArrayList<>(List.of(
                "gap:break",
                "gap:opens",
                "gap:closes",
                "gap:previous-break",
                "gap:next-break",
                "break:blank-line",
                "break:page",
                "break:abbreviation",
                "break:ends-sentence",
                "break:fills-column",
                "break:fills-longest",
                "break:previous-fills-column",
                "article:column-width",
                "article:longest-line",
                "article:lower-case",
                "article:terminated",
                "article:blank-lines"));
        LINES.forEach(line -> LINE_FEATURES.forEach(feature -> names.add(line + ":" + feature)));
        return List.copyOf(names);
    }

    /**
     * Lists the lines whose break may lie inside a paragraph. Most ordinary articles have none, because no line starts in
     * mid-sentence. A complete sentence continues only in wrapped text.
     */
    public static int[] candidates(TextLines lines) {
        boolean isBroken = false;
        for (int line = 1; line < lines.size() && !isBroken; line++) {
            isBroken = LineEnds.resumes(lines.text(line));
        }
        boolean isWrapped = isBroken && lines.columnWidth() > 0;
        int[] candidates = new int[lines.size()];
        int count = 0;
        boolean followsOpenEnd = false;
        for (int line = 0; line + 1 < lines.size(); line++) {
            // A line that ends with a word such as "the" is often followed by a link, which then continues too.
            boolean endsOpen = !isBroken && LineEnds.endsOpen(lines.text(line));
            boolean mayContinue =
                    isWrapped || endsOpen || ((isBroken || followsOpenEnd) && !isBetweenSentences(lines, line));
            if (mayContinue && lines.canJoin(line)) {
                candidates[count++] = line;
            }
            followsOpenEnd = endsOpen;
        }
        return Arrays.copyOf(candidates, count);
    }

    private static boolean isBetweenSentences(TextLines lines, int line) {
        String text = lines.text(line);
        String next = lines.text(line + 1);
        return LineEnds.endsSentence(text, next) && !LineEnds.endsWithAbbreviation(text) && !LineEnds.resumes(next);
    }

    /** Returns the features of the break after a line. */
    public float[] row(int line) {
        Row row = new Row(NAMES.size());
        Gap gap = gapAfter(line);
        row.add(gap.lineBreak()).add(gap.opens()).add(gap.closes());
        row.add(gapAfter(line - 1).lineBreak()).add(gapAfter(line + 1).lineBreak());
        row.add(lines.isBeforeBlankLine(line) && !lines.isBeforePageBreak(line));
        row.add(lines.isBeforePageBreak(line));
        row.add(LineEnds.endsWithAbbreviation(lines.text(line)));
        row.add(LineEnds.endsSentence(lines.text(line), lines.text(line + 1)));
        row.add(fill(line, width)).add(fill(line, longest)).add(fill(line - 1, width));
        row.add(width)
                .add(longest)
                .add(lowerCaseFraction)
                .add(terminatedFraction)
                .add(blankFraction);
        for (int other = line - 1; other < line - 1 + LINES.size(); other++) {
            addLine(other, row);
        }
        return row.values();
    }

    private Gap gapAfter(int line) {
        if (line < 0 || line + 1 >= lines.size()) {
            return Gap.LINE_END;
        }
        Gap gap = gaps[line];
        if (gap == null) {
            String before = tail(lines.text(line - 1)) + ' ' + tail(lines.text(line));
            String after = head(lines.text(line + 1)) + ' ' + head(lines.text(line + 2));
            gap = scorer.between(tail(before), head(after));
            gaps[line] = gap;
        }
        return gap;
    }

    private static String head(String text) {
        return text.substring(0, Math.min(text.length(), WINDOW / 2));
    }

    private static String tail(String text) {
        return text.substring(Math.max(0, text.length() - WINDOW));
    }

    /** Returns the fraction of a width that a line would fill with the next word, or 0 if there is no width. */
    private float fill(int line, int available) {
        return available == 0 ? 0 : (float) lines.lengthWithNextWord(line) / available;
    }

    private void addLine(int line, Row row) {
        String text = lines.text(line);
        if (text.isEmpty()) {
            row.skip(LINE_FEATURES.size());
            return;
        }
        char marked = lines.firstMarkedChar(line);
        row.add(text.length());
        row.add(code(text.charAt(0), FIRST_CHARS)).add(code(text.charAt(text.length() - 1), LAST_CHARS));
        row.add(LineEnds.resumes(text)).add(LineEnds.endsSentence(text, ""));
        row.add(marked == text.charAt(0) ? 0 : 1 + MARKDOWN_CHARS.indexOf(marked));
    }

    /** Numbers the classes of characters so that similar ones are adjacent. */
    private static int code(char c, String marks) {
        if (Chars.isLetterOrDigit(c)) {
            return Chars.isLower(c) ? 1 : Chars.isDigit(c) ? 2 : 3;
        }
        return 5 + marks.indexOf(c);
    }
}
