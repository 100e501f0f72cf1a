package org.parasift.train.internal.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.parasift.classify.Basis;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Outcome;
import org.parasift.classify.RemovedSpan;
import org.parasift.classify.Template;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.internal.html.Html;

/** Counts the removed boilerplate by outcome, reason, site, template and line, in bounded memory. */
final class BoilerplateSection {
    private static final int TRACKED = 20_000;
    private static final int ROWS = 30;
    private static final int CHARS = 300;
    private static final String OTHER = "(all others)";
    private static final String UNKNOWN_SITE = "(unknown site)";
    private static final String TEMPLATE_REASON = "matches a site template";

    private final TemplateSection templates = new TemplateSection();
    private final Totals totals = new Totals();
    private final Map<String, Totals> sites = new HashMap<>();
    private final Map<String, Long> reasons = new HashMap<>();
    private final Map<String, Long> lines = new HashMap<>();
    private final Map<Outcome, Long> outcomes = new EnumMap<>(Outcome.class);
    private final RemovalTerms terms;
    private long blank;
    private long droppedById;
    private long undercount;

    private static final class Totals {
        long articles;
        long offTopic;
        long paragraphs;
        long removed;
        long segments;
        long chars;
        long lostChars;

        void add(Totals other) {
            articles += other.articles;
            offTopic += other.offTopic;
            paragraphs += other.paragraphs;
            removed += other.removed;
            segments += other.segments;
            chars += other.chars;
            lostChars += other.lostChars;
        }

        /** Returns the number of removed paragraphs and segments. */
        long spans() {
            return removed + segments;
        }

        String fraction() {
            return NumberFormats.percentOf(lostChars, chars);
        }

        List<String> row(String name) {
            return List.of(
                    name,
                    NumberFormats.grouped(articles),
                    NumberFormats.grouped(spans()),
                    fraction(),
                    NumberFormats.grouped(offTopic));
        }
    }

    BoilerplateSection(RemovalTerms terms) {
        this.terms = terms;
    }

    void add(ReportedArticle reported, List<Template> removing) {
        removing.forEach(templates::add);
        CleanedArticle article = reported.anyTopic();
        Totals own = new Totals();
        own.articles = 1;
        own.offTopic = reported.isDropped() ? 1 : 0;
        own.paragraphs = article.verdicts().size();
        own.segments = article.removedSegmentCount();
        own.chars = article.original().text().length();
        for (RemovedSpan span : article.removed()) {
            if (span.verdict().basis() == Basis.SUBJECT) {
                continue;
            }
            own.removed += article.isRemoved(span.verdict().paragraph().index()) ? 1 : 0;
            own.lostChars += span.text().length();
            String reason = span.verdict().basis() == Basis.TEMPLATE ? TEMPLATE_REASON : span.reason();
            reasons.merge(tracked(reasons, reason), 1L, Long::sum);
            countLine(Html.cut(article.original().text(span.verdict().paragraph()), CHARS));
        }
        String name = reported.site().isEmpty() ? UNKNOWN_SITE : reported.site();
        totals.add(own);
        sites.computeIfAbsent(tracked(sites, name), key -> new Totals()).add(own);
        Fate fate = Fate.of(reported.cleaned());
        if (fate == Fate.BLANK) {
            blank++;
        } else if (fate == Fate.DROPPED_BY_ID) {
            droppedById++;
        } else if (!reported.isDropped()) {
            outcomes.merge(article.outcome(), 1L, Long::sum);
        }
    }

    /** Returns the section, or empty if it would add nothing to the summary. */
    Optional<View> view() {
        boolean allUsual = outcomes.keySet().stream().allMatch(Outcome.USUAL::equals);
        boolean hasSites = !sites.keySet().stream().allMatch(UNKNOWN_SITE::equals);
        if (totals.spans() == 0 && allUsual && (totals.offTopic == 0 || !hasSites)) {
            return Optional.empty();
        }
        List<View> frequent = top(lines, count -> count).stream()
                .filter(line -> line.getValue() > 1)
                .map(line -> View.of("text", line.getKey()).and("count", NumberFormats.grouped(line.getValue())))
                .toList();
        return Optional.of(View.of("total", NumberFormats.count(totals.articles, "article"))
                .unlessZero("offTopic", totals.offTopic)
                .and("removed", NumberFormats.grouped(totals.removed))
                .and("paragraphs", NumberFormats.count(totals.paragraphs, "paragraph"))
                .unlessZero("segments", totals.segments, "segment")
                .and("fraction", totals.fraction())
                .and("outcomes", allUsual ? Optional.empty() : Optional.of(outcomeTable()))
                .and("hasReasons", totals.spans() > 0)
                .and("bars", reasonBars())
                .and("sites", hasSites ? Optional.of(siteTable()) : Optional.empty())
                .and("templates", templates.view())
                .and("hasLines", !frequent.isEmpty())
                .and("lines", frequent)
                .unlessZero("undercount", undercount));
    }

    private View outcomeTable() {
        List<List<String>> outcomeRows = new ArrayList<>();
        outcomes.forEach((outcome, count) -> outcomeRows.add(List.of(describe(outcome), NumberFormats.grouped(count))));
        long offTopic = totals.offTopic - droppedById;
        if (offTopic > 0) {
            outcomeRows.add(List.of("dropped as " + terms.unwanted(), NumberFormats.grouped(offTopic)));
        }
        if (droppedById > 0) {
            outcomeRows.add(List.of("dropped by id", NumberFormats.grouped(droppedById)));
        }
        if (blank > 0) {
            outcomeRows.add(List.of("had no text", NumberFormats.grouped(blank)));
        }
        return View.table(List.of("outcome", "articles"), outcomeRows);
    }

    private static String tracked(Map<String, ?> counts, String name) {
        String key = Html.cut(name, CHARS);
        return counts.size() < TRACKED || counts.containsKey(key) ? key : OTHER;
    }

    /** Counts frequent lines with the Misra-Gries algorithm: when the table is full, every count drops by one. */
    private void countLine(String line) {
        lines.merge(line, 1L, Long::sum);
        if (lines.size() > TRACKED) {
            lines.replaceAll((text, count) -> count - 1);
            lines.values().removeIf(count -> count == 0);
            undercount++;
        }
    }

    private List<View> reasonBars() {
        Map<String, Long> shown = new LinkedHashMap<>();
        top(reasons, count -> count).forEach(reason -> shown.put(reason.getKey(), reason.getValue()));
        shown.put(OTHER, totals.spans() - shown.values().stream().reduce(0L, Long::sum));
        return shown.entrySet().stream()
                .filter(row -> row.getValue() > 0)
                .map(row -> View.bar(
                        row.getKey(), (double) row.getValue() / totals.spans(), NumberFormats.grouped(row.getValue())))
                .toList();
    }

    private View siteTable() {
        Map<String, Totals> rest = new HashMap<>(sites);
        List<List<String>> rows = new ArrayList<>();
        for (Map.Entry<String, Totals> site : top(sites, Totals::spans)) {
            rows.add(site.getValue().row(site.getKey()));
            rest.remove(site.getKey());
        }
        if (!rest.isEmpty()) {
            Totals others = new Totals();
            rest.values().forEach(others::add);
            rows.add(others.row(OTHER));
        }
        String removed = totals.segments == 0 ? "paragraphs removed" : "paragraphs and segments removed";
        return View.table(List.of("site", "articles", removed, "text removed", terms.unwanted() + " articles"), rows);
    }

    private static <V> List<Map.Entry<String, V>> top(Map<String, V> counts, ToLongFunction<V> size) {
        Comparator<Map.Entry<String, V>> largest =
                Comparator.comparingLong(entry -> -size.applyAsLong(entry.getValue()));
        return counts.entrySet().stream()
                .filter(entry -> !entry.getKey().equals(OTHER))
                .sorted(largest.thenComparing(Map.Entry::getKey))
                .limit(ROWS)
                .toList();
    }

    private String describe(Outcome outcome) {
        return switch (outcome) {
            case USUAL -> "at least half kept";
            case MOSTLY_DROPPED -> "more than half removed";
            case EMPTIED -> "removed entirely as " + terms.removed();
            case KEPT_WHOLE -> "kept whole: too little would remain";
            case UNKNOWN_LANGUAGE -> "kept: not classified in its language";
            case WRONG_CHARSET -> "kept: decoded with the wrong charset";
            case ERROR_PAGE -> "removed: error or access-check page";
        };
    }
}
