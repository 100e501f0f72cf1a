package org.parasift.classify.internal.parts.template;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.parasift.classify.internal.parts.segmenter.SentenceBoundaries;
import org.parasift.classify.internal.text.units.SourceRange;
import org.parasift.features.internal.text.Chars;

/** Finds the lines at the edges of a joined paragraph that can go without leaving part of a sentence behind. */
final class LooseLines {
    private LooseLines() {}

    /** Returns the loose lines among those that match a test. At least one line of the paragraph does not match. */
    static List<SourceRange> of(String text, List<SourceRange> lines, Predicate<SourceRange> matches) {
        int headEnd = 0;
        for (int next = 1; next < lines.size() && matches.test(lines.get(next - 1)); next++) {
            headEnd = startsSentence(text, lines.get(next)) ? next : headEnd;
        }
        int tailStart = lines.size();
        // The last line of a wrapped paragraph ends with punctuation.
        boolean endsOpen =
                Chars.isLetterOrDigit(text.charAt(lines.get(tailStart - 1).end() - 1));
        for (int line = tailStart - 1; line > headEnd && matches.test(lines.get(line)); line--) {
            boolean followsSentence =
                    SentenceBoundaries.endsSentence(text, lines.get(line - 1).end());
            tailStart = endsOpen || followsSentence ? line : tailStart;
        }
        List<SourceRange> loose = new ArrayList<>(lines.subList(0, headEnd));
        loose.addAll(lines.subList(tailStart, lines.size()));
        return loose;
    }

    private static boolean startsSentence(String text, SourceRange line) {
        char first = text.charAt(line.start());
        return Chars.isUpper(first) || first == '“';
    }
}
