package org.parasift.train.internal.report;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.parasift.classify.Template;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.internal.html.Html;

/** Lists the site templates that removed the most lines. It holds one count per template of the model at most. */
final class TemplateSection {
    private static final int ROWS = 200;
    private static final int CHARS = 300;

    private static final Comparator<Map.Entry<Template, Long>> MOST_LINES_FIRST =
            Comparator.<Map.Entry<Template, Long>>comparingLong(entry -> -entry.getValue())
                    .thenComparing(entry -> entry.getKey().site())
                    .thenComparing(entry -> entry.getKey().line())
                    .thenComparing(entry -> entry.getKey().match());

    private final Map<Template, Long> removed = new HashMap<>();

    /** Counts a line that a template removed. */
    void add(Template template) {
        removed.merge(template, 1L, Long::sum);
    }

    /** Returns the section, or empty if no template removed anything. */
    Optional<View> view() {
        if (removed.isEmpty()) {
            return Optional.empty();
        }
        List<View> rows = removed.entrySet().stream()
                .sorted(MOST_LINES_FIRST)
                .limit(ROWS)
                .map(entry -> row(entry.getKey(), entry.getValue()))
                .toList();
        long lines = removed.values().stream().mapToLong(Long::longValue).sum();
        return Optional.of(View.of("used", NumberFormats.count(removed.size(), "template"))
                .and("removedLines", NumberFormats.count(lines, "line"))
                .and("rows", rows)
                .unlessZero("omitted", removed.size() - rows.size(), "other template"));
    }

    private static View row(Template template, long lines) {
        String articles =
                NumberFormats.grouped(template.articles()) + " of " + NumberFormats.grouped(template.siteArticles());
        String variation = switch (template.match()) {
            case WORDS -> "";
            case NAMES -> "with any names";
            case PREFIX -> "with any ending";
        };
        return View.of("site", template.site().isEmpty() ? "(every site)" : Html.cut(template.site(), CHARS))
                .and("line", Html.cut(template.line(), CHARS))
                .and("variation", variation)
                .and("articles", template.articles() == 0 ? "not counted" : articles)
                .and("count", NumberFormats.grouped(lines));
    }
}
