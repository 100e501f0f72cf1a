package org.parasift.train.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.RemovedSpan;
import org.parasift.text.Paragraph;
import org.parasift.train.report.internal.Html;

/** Shows an article with its removed paragraphs and segments marked. The size of an excerpt is bounded. */
final class Excerpt {
    private static final int MAX_PARAGRAPHS = 150;
    private static final int MAX_SEGMENTS = 150;
    private static final int MAX_CHARS = 300;

    private final CleanedArticle article;
    private final Map<Integer, List<RemovedSpan>> removed;
    private int shownSegments;

    private Excerpt(CleanedArticle article) {
        this.article = article;
        this.removed = article.removed().stream()
                .collect(
                        Collectors.groupingBy(span -> span.verdict().paragraph().index()));
    }

    static View of(CleanedArticle article) {
        return new Excerpt(article).view();
    }

    private View view() {
        int count = article.verdicts().size();
        List<View> shown = new ArrayList<>();
        IntStream.range(0, count)
                .filter(p -> count <= MAX_PARAGRAPHS || removed.containsKey(p))
                .limit(MAX_PARAGRAPHS)
                .forEachOrdered(p -> shown.add(paragraph(p)));
        return View.of("paragraphs", shown)
                .unlessZero("omitted", count - shown.size(), "other paragraph")
                .unlessZero("omittedSegments", article.removedSegmentCount() - shownSegments, "other removed segment");
    }

    private View paragraph(int index) {
        Paragraph line = article.original().paragraphs().get(index);
        List<RemovedSpan> spans = removed.getOrDefault(index, List.of());
        if (article.isRemoved(index)) {
            return text(line.start(), line.end(), spans.get(0).reason());
        }
        List<View> parts = new ArrayList<>();
        int from = line.start();
        for (RemovedSpan span : spans) {
            Paragraph segment = span.verdict().paragraph();
            parts.add(text(from, segment.start(), ""));
            if (shownSegments == MAX_SEGMENTS) {
                return kept(parts, " …");
            }
            shownSegments++;
            parts.add(text(segment.start(), segment.end(), span.reason())
                    .and("offsets", span.start() + " to " + span.end()));
            from = segment.end();
        }
        parts.add(text(from, line.end(), ""));
        return kept(parts, "");
    }

    private static View kept(List<View> parts, String ending) {
        return View.of("reason", "").and("parts", parts).and("ending", ending);
    }

    /** The reason is empty for text that is kept. */
    private View text(int start, int end, String reason) {
        return View.of("text", Html.cut(article.original().text().substring(start, end), MAX_CHARS))
                .and("reason", Html.cut(reason, MAX_CHARS));
    }
}
