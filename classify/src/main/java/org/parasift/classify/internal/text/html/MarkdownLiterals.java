package org.parasift.classify.internal.text.html;

import java.util.BitSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the parts of Markdown that must not be read as HTML: code, link targets, indentation and line breaks in tables. */
public final class MarkdownLiterals {
    private static final Pattern LINE = Pattern.compile("[^\\r\\n]++");

    /** Tildes do not count, because a row of them is a common separator in plain text. */
    private static final Pattern FENCE = Pattern.compile("[ \\t]*+(`{3,}+)([\\w +#.-]*+)");

    private static final Pattern DELIMITER_ROW = Pattern.compile("(?=[^|]*+\\|)(?=.*--)[-|: \\t]++");
    private static final Pattern BREAK = Pattern.compile("(?i)<br\\s*+/?>");

    /** Wire services open quotations with backticks, so a code span must not touch a word or another backtick. */
    private static final Pattern INLINE = Pattern.compile("(?<![`\\w])`[^`\\s][^`]*+`(?![`\\w])"
            + "|\\]\\([^\\s()<>\\]]++\\)"
            + "|^[ \\t]++(?=(?:[-*+]|\\d{1,9}[.)]) )");

    private final String value;
    private final BitSet literal = new BitSet();

    private MarkdownLiterals(String value) {
        this.value = value;
    }

    /** Returns the offsets of the characters in those parts. */
    public static BitSet in(String value) {
        MarkdownLiterals literals = new MarkdownLiterals(value);
        literals.markLines();
        return literals.literal;
    }

    private void markLines() {
        Matcher fence = FENCE.matcher(value);
        Matcher delimiterRow = DELIMITER_ROW.matcher(value);
        String openFence = "";
        int codeStart = 0;
        int previousStart = 0;
        int previousEnd = 0;
        boolean inTable = false;
        for (Matcher line = LINE.matcher(value); line.find(); ) {
            boolean isFence = fence.region(line.start(), line.end()).matches();
            if (isFence && openFence.isEmpty()) {
                openFence = fence.group(1);
                codeStart = line.start();
            } else if (isFence
                    && fence.group(1).startsWith(openFence)
                    && fence.group(2).isBlank()) {
                literal.set(codeStart, line.end());
                openFence = "";
            }
            if (delimiterRow.region(line.start(), line.end()).matches()) {
                mark(BREAK, previousStart, previousEnd);
                inTable = true;
            }
            inTable &= line.group().contains("|");
            if (inTable) {
                mark(BREAK, line.start(), line.end());
            }
            mark(INLINE, line.start(), line.end());
            previousStart = line.start();
            previousEnd = line.end();
        }
    }

    private void mark(Pattern pattern, int start, int end) {
        pattern.matcher(value).region(start, end).results().forEach(match -> literal.set(match.start(), match.end()));
    }
}
