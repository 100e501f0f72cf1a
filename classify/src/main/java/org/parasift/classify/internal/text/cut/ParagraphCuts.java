package org.parasift.classify.internal.text.cut;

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
        int lastKept = lastKept(paragraphs.size(), dropped);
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
            blankKept |= blankStays;
            spans.add(span(article, i, i == lastKept + 1, blankStays));
        }
        keepLineEndsApart(article.text(), spans);
        return spans;
    }

    private static int lastKept(int paragraphs, IntPredicate dropped) {
        int last = paragraphs - 1;
        while (last >= 0 && dropped.test(last)) {
            last--;
        }
        return last;
    }

    /** Returns the span of one paragraph. The first after the last kept one also takes the blank lines before it. */
    private static Span span(Article article, int index, boolean followsLastKept, boolean blankStays) {
        String text = article.text();
        List<Paragraph> paragraphs = article.paragraphs();
        Paragraph own = paragraphs.get(index);
        int start = 0;
        if (index > 0) {
            start = followsLastKept ? lineEnd(text, paragraphs.get(index - 1).end()) : lineStart(text, own.start());
        }
        if (blankStays) {
            return new Span(own, start, lineEnd(text, own.end()));
        }
        boolean isLast = index + 1 == paragraphs.size();
        return new Span(
                own,
                start,
                isLast
                        ? text.length()
                        : lineStart(text, paragraphs.get(index + 1).start()));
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
