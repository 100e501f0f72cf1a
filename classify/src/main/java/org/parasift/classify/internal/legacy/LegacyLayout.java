package org.parasift.classify.internal.legacy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.text.lines.LineForms;
import org.parasift.classify.internal.text.lines.WrappedLines;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.internal.MarkdownText;

/** Prepares articles for models of format versions 1 and 2. */
public final class LegacyLayout {
    private LegacyLayout() {}

    /** Joins lines that were wrapped at a fixed width, as version 1 does. */
    public static Layout ofPlainText(Article article) {
        return joinedLines(article).orElseGet(() -> new Layout(article, lines(article), Map.of()));
    }

    /** Also removes Markdown syntax and detects line forms, as version 2 does. Wrapped text has no line forms. */
    public static Layout ofMarkdown(Article article) {
        Article plain = MarkdownText.plain(article);
        return joinedLines(plain).orElseGet(() -> new Layout(plain, lines(plain), LineForms.of(article, plain)));
    }

    private static Optional<Layout> joinedLines(Article article) {
        return WrappedLines.of(article).map(wrapped -> new Layout(wrapped.joined(), wrapped.paragraphs(), Map.of()));
    }

    private static List<Integer> lines(Article article) {
        return article.paragraphs().stream().map(Paragraph::index).toList();
    }
}
