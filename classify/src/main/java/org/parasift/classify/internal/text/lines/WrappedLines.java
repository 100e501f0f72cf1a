package org.parasift.classify.internal.text.lines;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * An article with its hard-wrapped lines joined. Lines count as wrapped if none is long and most end only because the
 * next word would not fit, many of them in mid-sentence. A blank line always ends a paragraph.
 *
 * @param joined the article with spaces for the line breaks within paragraphs, so that offsets are unchanged
 * @param paragraphs the index in {@code joined} of each line's paragraph
 */
public record WrappedLines(Article joined, List<Integer> paragraphs) {
    /** The longest line of wrapped text. */
    private static final int WIDEST = 120;

    /** Shorter lines are those of lists and poems. */
    private static final int NARROWEST = 40;

    /** The fraction of the width that may stay unused, because some programs balance their lines. */
    private static final double SLACK = 0.1;

    /** Joins the wrapped lines of an article; returns empty if it has none. */
    public static Optional<WrappedLines> of(Article article) {
        List<Paragraph> lines = article.paragraphs();
        int width = 0;
        int pairs = 0;
        for (int i = 1; i < lines.size(); i++) {
            if (lines.get(i).block() == lines.get(i - 1).block()) {
                width = Math.max(
                        width, Math.max(lines.get(i - 1).length(), lines.get(i).length()));
                pairs++;
            }
        }
        if (pairs == 0 || width < NARROWEST || width > WIDEST) {
            return Optional.empty();
        }
        int full = 0;
        int midSentence = 0;
        for (int i = 1; i < lines.size(); i++) {
            if (isContinued(article, i - 1, width)) {
                full++;
                midSentence +=
                        Character.isLowerCase(article.text().charAt(lines.get(i).start())) ? 1 : 0;
            }
        }
        return 2 * full > pairs && 2 * midSentence >= full ? Optional.of(join(article, width)) : Optional.empty();
    }

    /** Returns whether the first word of the next line would not have fitted on a line. */
    private static boolean isContinued(Article article, int line, int width) {
        Paragraph own = article.paragraphs().get(line);
        Paragraph next = article.paragraphs().get(line + 1);
        int blank = article.text().indexOf(' ', next.start());
        int word = (blank < 0 ? next.end() : Math.min(blank, next.end())) - next.start();
        return own.block() == next.block() && own.length() + 1 + word > width * (1 - SLACK);
    }

    private static WrappedLines join(Article article, int width) {
        List<Paragraph> lines = article.paragraphs();
        StringBuilder text = new StringBuilder(article.text());
        List<Paragraph> joined = new ArrayList<>();
        List<Integer> paragraphs = new ArrayList<>();
        for (int first = 0, last; first < lines.size(); first = last + 1) {
            last = first;
            paragraphs.add(joined.size());
            while (last + 1 < lines.size() && isContinued(article, last, width)) {
                for (int i = lines.get(last).end(); i < lines.get(last + 1).start(); i++) {
                    text.setCharAt(i, ' ');
                }
                paragraphs.add(joined.size());
                last++;
            }
            Paragraph start = lines.get(first);
            joined.add(new Paragraph(
                    joined.size(), start.block(), start.start(), lines.get(last).end()));
        }
        return new WrappedLines(new Article(article.id(), text.toString(), joined), paragraphs);
    }
}
