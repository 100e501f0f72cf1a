package org.parasift.classify.internal.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * An article whose lines were wrapped at a fixed width, with the paragraphs that they form.
 *
 * <p>Lines are wrapped if none is long and most end only because the next word would not fit, many of them in mid-sentence.
 * Then such a line belongs to the next one, unless a blank line comes between.
 *
 * @param joined the article with a blank in place of every line end within a paragraph; all offsets stay
 * @param paragraphs for each line the number of its paragraph in {@code joined}
 */
public record WrappedLines(Article joined, List<Integer> paragraphs) {
    /** The longest line of wrapped text. */
    private static final int WIDEST = 120;

    /** Shorter lines are those of lists and poems. */
    private static final int NARROWEST = 40;

    /** How much room may be left at a line's end beside the next word: some programs even lines out. */
    private static final double SLACK = 0.1;

    /** The paragraphs of an article whose lines are wrapped; empty if they are not. */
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

    /** Whether a line is but a part of its paragraph. */
    public boolean isPart(int line) {
        int paragraph = paragraphs.get(line);
        return (line > 0 && paragraphs.get(line - 1) == paragraph)
                || (line + 1 < paragraphs.size() && paragraphs.get(line + 1) == paragraph);
    }

    /** Whether the first word of the next line would not have fitted into a line. */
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
