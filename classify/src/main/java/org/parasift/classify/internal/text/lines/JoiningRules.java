package org.parasift.classify.internal.text.lines;

import static org.parasift.classify.internal.text.lines.LineEnds.endsOpen;
import static org.parasift.classify.internal.text.lines.LineEnds.endsSentence;
import static org.parasift.classify.internal.text.lines.LineEnds.resumes;
import static org.parasift.classify.internal.text.lines.LineEnds.startsLowerCase;

import java.util.List;

/**
 * Joins wrapped lines, narrow columns and sentences broken at links by hand-set rules. They apply to languages other than
 * English, and to models without a segmenter.
 */
public enum JoiningRules implements LineJoiner {
    INSTANCE;

    private static final int LONGEST_LINK = 80;

    /** Works backwards from the end of each sentence, so that lists without punctuation are never joined. */
    @Override
    public boolean[] continuations(TextLines lines) {
        List<Integer> wrapped =
                WrappedLines.of(lines.article()).map(WrappedLines::paragraphs).orElse(List.of());
        boolean hasCase = lines.article().text().chars().anyMatch(Character::isUpperCase);
        int width = lines.columnWidth();
        boolean[] continues = new boolean[lines.size()];
        for (int k = lines.size() - 2; k >= 0; k--) {
            if (!lines.canJoin(k)) {
                continue;
            }
            String line = lines.text(k);
            String next = lines.text(k + 1);
            if (!wrapped.isEmpty() && wrapped.get(lines.index(k)).equals(wrapped.get(lines.index(k) + 1))) {
                continues[k] = true;
            } else if (hasCase && !endsSentence(line, next)) {
                boolean inSentence = continues[k + 1] || endsSentence(next, "");
                boolean linksPossible = width == 0 && wrapped.isEmpty() && !lines.isBeforeBlankLine(k);
                boolean beforeLink = continues[k + 1]
                        && next.length() <= LONGEST_LINK
                        && resumes(lines.text(k + 2))
                        && line.indexOf(' ') != line.lastIndexOf(' ');
                boolean afterLink = startsLowerCase(line) && endsOpen(lines.text(k - 1));
                continues[k] = (lines.isFull(k, width) && (lines.isBeforePageBreak(k) || !lines.isBeforeBlankLine(k)))
                        || ((inSentence || width > 0) && resumes(next))
                        || (inSentence && endsOpen(line) && next.length() <= LONGEST_LINK)
                        || (linksPossible && (beforeLink || (inSentence && afterLink)));
            }
        }
        return continues;
    }
}
