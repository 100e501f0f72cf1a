package org.parasift.classify.internal.parts.template;

import org.parasift.classify.internal.text.markdown.Markdown;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** Returns parts of an article without their Markdown syntax, so that the address of a link does not affect a match. */
public final class VisibleWords {
    private final String source;
    private final Markdown markdown;
    private final boolean hasSyntax;

    /** Reads an article. Plain text is its own rendering. */
    public VisibleWords(Article article) {
        source = article.text();
        markdown = Markdown.read(source);
        hasSyntax = markdown.nextSyntax(0) >= 0;
    }

    /** Returns the visible text of a line. */
    public String of(Paragraph line) {
        return of(line.start(), line.end());
    }

    /** Returns the visible text of a range, or its source if none of it is visible. */
    public String of(int start, int end) {
        int first = hasSyntax ? start : end;
        while (first < end && !markdown.isSyntax(first)) {
            first++;
        }
        if (first == end) {
            return source.substring(start, end);
        }
        StringBuilder visible = new StringBuilder(end - start).append(source, start, first);
        for (int at = first; at < end; at++) {
            if (!markdown.isSyntax(at)) {
                visible.append(source.charAt(at));
            }
        }
        String text = visible.toString().strip();
        return text.isEmpty() ? source.substring(start, end) : text;
    }
}
