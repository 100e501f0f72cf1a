package org.parasift.classify.internal.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

/**
 * Removes paragraphs, with their line breaks, and leaves all other characters unchanged. One run of blank lines remains
 * between blocks, and none at the start or end of the text.
 *
 * <pre>
 * "A␊␊spam␊␊B␊"  =>  "A␊␊B␊"      "A␊spam␊B␊"  =>  "A␊B␊"      "A␊␊spam␊"  =>  "A␊"
 * </pre>
 */
public final class ParagraphCuts {
    private ParagraphCuts() {}

    /** The range of characters that is removed with a paragraph; {@code end} is exclusive. */
    public record Span(Paragraph paragraph, int start, int end) {}

    /** Returns the spans to remove for the dropped paragraphs, in order and without overlaps. */
    public static List<Span> spans(Article article, IntPredicate dropped) {
        List<Paragraph> paragraphs = article.paragraphs();
        List<Span> spans = new ArrayList<>();
        int lastKept = -1;
        for (int i = 0; i < paragraphs.size(); i++) {
            lastKept = dropped.test(i) ? lastKept : i;
        }
        boolean keptBefore = false;
        boolean blankKept = false;
        for (int i = 0; i < paragraphs.size(); i++) {
            boolean blankFollows = i + 1 < paragraphs.size()
                    && paragraphs.get(i + 1).block() > paragraphs.get(i).block();
            if (!dropped.test(i)) {
                keptBefore = true;
                blankKept = blankFollows;
                continue;
            }
            // A line goes from its beginning to the beginning of the next, blank lines excepted if they are to stay.
            boolean blankStays = blankFollows && keptBefore && !blankKept && i < lastKept;
            int start = i == 0 ? 0 : lineStart(article.text(), paragraphs.get(i).start());
            if (i == lastKept + 1 && i > 0) {
                start = lineEnd(article.text(), paragraphs.get(i - 1).end());
            }
            int end = lineEnd(article.text(), paragraphs.get(i).end());
            if (!blankStays) {
                end = i + 1 < paragraphs.size()
                        ? lineStart(article.text(), paragraphs.get(i + 1).start())
                        : article.text().length();
            }
            blankKept |= blankStays;
            spans.add(new Span(paragraphs.get(i), start, end));
        }
        keepLineEndsApart(article.text(), spans);
        return spans;
    }

    /**
     * Where a text mixes line ends, {@code ␍} before a cut and {@code ␊} after it would become one line end and a blank
     * line would be lost: {@code "A␍x␊␊B"}. There the line end of the dropped line stays and the one before it goes.
     */
    private static void keepLineEndsApart(String text, List<Span> spans) {
        for (int first = 0, last; first < spans.size(); first = last + 1) {
            last = first;
            while (last + 1 < spans.size()
                    && spans.get(last + 1).start() == spans.get(last).end()) {
                last++;
            }
            int start = spans.get(first).start();
            int end = spans.get(last).end();
            if (start > 0 && end < text.length() && text.charAt(start - 1) == '\r' && text.charAt(end) == '\n') {
                int lineEnd = text.charAt(end - 2) == '\r' ? 2 : 1;
                Span begin = spans.get(first);
                spans.set(first, new Span(begin.paragraph(), start - 1, begin.end()));
                Span close = spans.get(last); // may be the same
                spans.set(last, new Span(close.paragraph(), close.start(), end - lineEnd));
            }
        }
    }

    public static String without(Article article, List<Span> spans) {
        StringBuilder rest = new StringBuilder(article.text().length());
        int from = 0;
        for (Span span : spans) {
            rest.append(article.text(), from, span.start());
            from = span.end();
        }
        return rest.append(article.text(), from, article.text().length()).toString();
    }

    /** Returns the start of the line that contains an offset. */
    private static int lineStart(String text, int at) {
        int start = at;
        while (start > 0 && !ParagraphSplitter.isLineEnd(text.charAt(start - 1))) {
            start--;
        }
        return start;
    }

    /** Offset after the line end that follows {@code at}. */
    private static int lineEnd(String text, int at) {
        int end = at;
        while (end < text.length() && !ParagraphSplitter.isLineEnd(text.charAt(end))) {
            end++;
        }
        if (end + 1 < text.length() && text.charAt(end) == '\r' && text.charAt(end + 1) == '\n') {
            end++;
        }
        return Math.min(end + 1, text.length());
    }
}
