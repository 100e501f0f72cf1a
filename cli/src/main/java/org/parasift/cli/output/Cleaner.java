package org.parasift.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.parasift.classify.internal.text.ParagraphCuts;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * Removes paragraphs from a text.
 *
 * @deprecated Use {@link org.parasift.classify.ArticleCleaner}.
 */
@Deprecated(since = "0.2.0")
public final class Cleaner {
    private Cleaner() {}

    public record Span(Paragraph paragraph, int start, int end) {}

    public static List<Span> spans(Article article, IntPredicate dropped) {
        return ParagraphCuts.spans(article, dropped).stream()
                .map(cut -> new Span(cut.paragraph(), cut.start(), cut.end()))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    public static String without(Article article, List<Span> spans) {
        List<ParagraphCuts.Span> cuts = spans.stream()
                .map(span -> new ParagraphCuts.Span(span.paragraph(), span.start(), span.end()))
                .toList();
        return ParagraphCuts.without(article, cuts);
    }
}
