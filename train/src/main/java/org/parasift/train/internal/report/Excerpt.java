package org.parasift.train.internal.report;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.RemovedSpan;
import org.parasift.text.Paragraph;
import org.parasift.train.internal.html.Html;

/** Shows the removed paragraphs and segments of an article between their neighbours. The size of an excerpt is bounded. */
final class Excerpt {
    private static final int MAX_CHARS = 300;

    /** The number of removals to show, and the number of characters of each. */
    record Limits(int removals, int chars) {}

    private final CleanedArticle article;
    private final Limits limits;
    private final Map<Integer, List<RemovedSpan>> removed;
    private final int omitted;

    /** The offset at which the excerpt ends: that of the first omitted removal, if there is one. */
    private final int end;

    private Excerpt(CleanedArticle article, Limits limits) {
        this.article = article;
        this.limits = limits;
        List<RemovedSpan> spans = article.removed();
        this.removed = spans.stream()
                .limit(limits.removals())
                .collect(
                        Collectors.groupingBy(span -> span.verdict().paragraph().index()));
        this.omitted = Math.max(0, spans.size() - limits.removals());
        this.end = omitted == 0
                ? article.original().text().length()
                : spans.get(limits.removals()).verdict().paragraph().start();
    }

    static View of(CleanedArticle article, Limits limits) {
        return new Excerpt(article, limits).view();
    }

    /** Returns the values that identify an article. */
    static View source(ReportedArticle article) {
        return View.of("id", Html.cut(article.id(), MAX_CHARS))
                .and("site", Html.cut(article.site(), MAX_CHARS))
                .and("articleTitle", Html.cut(article.title().strip(), MAX_CHARS));
    }

    /** Omits the middle of a long text, because either end may be the context of a removal. */
    static String abridge(String text, int chars) {
        if (text.codePointCount(0, text.length()) <= chars) {
            return text;
        }
        String head = text.substring(0, text.offsetByCodePoints(0, chars / 2));
        String tail = text.substring(text.offsetByCodePoints(text.length(), -chars / 2));
        return head.replaceFirst(" \\S{0,20}$", "") + " […] " + tail.replaceFirst("^\\S{0,20} ", "");
    }

    private View view() {
        BitSet wanted = new BitSet();
        wanted.set(0); // usually the headline
        removed.keySet().forEach(index -> wanted.set(Math.max(0, index - 1), index + 2));
        List<View> shown = new ArrayList<>();
        int skipped = 0;
        for (Paragraph line : article.original().paragraphs()) {
            if (line.start() >= end) {
                break;
            }
            if (wanted.get(line.index())) {
                shown.add(paragraph(line).unlessZero("skippedBefore", skipped, "kept paragraph"));
                skipped = 0;
            } else {
                skipped++;
            }
        }
        return View.of("paragraphs", shown)
                .unlessZero("skippedAfter", skipped, "kept paragraph")
                .unlessZero("omitted", omitted, "later removal");
    }

    private View paragraph(Paragraph line) {
        List<RemovedSpan> spans = removed.getOrDefault(line.index(), List.of());
        if (article.isRemoved(line.index())) {
            return removal(spans.getFirst());
        }
        List<View> parts = new ArrayList<>();
        int from = line.start();
        for (RemovedSpan span : spans) {
            Paragraph segment = span.verdict().paragraph();
            parts.add(kept(from, segment.start()));
            parts.add(removal(span).and("offsets", span.start() + " to " + span.end()));
            from = segment.end();
        }
        parts.add(kept(from, Math.min(line.end(), end)));
        boolean isDoubtful =
                spans.isEmpty() && CleaningSummary.isDoubtful(article.verdicts().get(line.index()));
        return View.of("reason", "").and("parts", parts).and("isDoubtful", isDoubtful);
    }

    private View removal(RemovedSpan span) {
        return View.of("text", Html.cut(article.original().text(span.verdict().paragraph()), limits.chars()))
                .and("reason", Html.cut(span.reason(), MAX_CHARS));
    }

    private View kept(int from, int to) {
        return View.of("text", abridge(article.original().text().substring(from, to), MAX_CHARS))
                .and("reason", "");
    }
}
