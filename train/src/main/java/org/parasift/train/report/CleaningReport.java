package org.parasift.train.report;

import java.io.IOException;
import java.io.Writer;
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
import org.parasift.classify.Model;
import org.parasift.classify.Outcome;
import org.parasift.classify.RemovedSpan;
import org.parasift.classify.Template;
import org.parasift.train.report.internal.CleaningSummary;
import org.parasift.train.report.internal.Html;
import org.parasift.train.report.internal.NumberFormats;

/**
 * Builds an HTML page that shows which articles a cleaning run dropped as off-topic and, separately, which boilerplate it
 * removed. It needs no labels. Memory use and page size are bounded for any number of articles. Not thread-safe.
 */
public final class CleaningReport {
    private static final int TRACKED = 20_000;
    private static final int ROWS = 30;
    private static final int ARTICLES = 15;
    private static final int CHARS = 300;
    private static final String TITLE = "Parasift cleaning report";
    private static final String OTHER = "(all others)";
    private static final String TEMPLATE_REASON = "matches a site template";

    private final CleaningSummary summary = new CleaningSummary();
    private final TopicSection topic = new TopicSection();
    private final TemplateSection templates = new TemplateSection();
    private final Totals totals = new Totals();
    private final Map<String, Totals> sites = new HashMap<>();
    private final Map<String, Long> reasons = new HashMap<>();
    private final Map<String, Long> lines = new HashMap<>();
    private final Map<Outcome, Long> outcomes = new EnumMap<>(Outcome.class);
    private final Ranking shortened = new Ranking(ARTICLES);
    private final Ranking emptied = new Ranking(ARTICLES);
    private long undercount;
    private long failed;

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
            return CleaningSummary.percent(lostChars, chars);
        }

        List<String> row(String name) {
            return List.of(
                    name,
                    NumberFormats.count(articles),
                    NumberFormats.count(spans()),
                    fraction(),
                    NumberFormats.count(offTopic));
        }
    }

    /** Adds an article without a title. The site is empty if it is unknown. */
    public void add(String id, String site, CleanedArticle article) {
        add(new ReportedArticle(id, site, "", article, article));
    }

    /** Adds an article. Only its own boilerplate counts as removed text, even if the topic filter dropped all of it. */
    public void add(ReportedArticle reported) {
        add(reported, reported.removingTemplates(), reported.id());
    }

    /**
     * Adds an article whose {@linkplain ReportedArticle#removingTemplates templates} have already been looked up.
     *
     * @param url the article's address; the page links to it only if it starts with {@code http://} or {@code https://}
     */
    public void add(ReportedArticle reported, List<Template> removing, String url) {
        summary.add(reported.cleaned());
        topic.add(reported, url);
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
        String name = reported.site().isEmpty() ? "(unknown site)" : reported.site();
        totals.add(own);
        sites.computeIfAbsent(tracked(sites, name), key -> new Totals()).add(own);
        if (reported.isDropped()) {
            return;
        }
        outcomes.merge(article.outcome(), 1L, Long::sum);

        // Emptied articles are ranked separately, or they would crowd out all others.
        boolean empty = article.outcome() == Outcome.EMPTIED || article.outcome() == Outcome.ERROR_PAGE;
        if (own.spans() > 0) {
            Ranking ranking = empty ? emptied : shortened;
            ranking.add(
                    (double) own.lostChars,
                    () -> Excerpt.of(article)
                            .and("id", Html.cut(reported.id(), CHARS))
                            .and("site", Html.cut(name, CHARS))
                            .and("lost", NumberFormats.count(own.lostChars, "character"))
                            .and("fraction", own.fraction()));
        }
    }

    /** Counts a record that could not be read. */
    public void addFailure() {
        failed++;
    }

    /** Renders the page without the section on the topic filter. It is self-contained and has no scripts. */
    public String html() {
        return Html.page(TITLE, "cleaning", view());
    }

    /**
     * Renders the self-contained page. If the model that cleaned the articles filters by topic, the user can tick
     * articles and save their ids for {@code command}, which gets them back.
     */
    public String html(Model model, RerunCommand command) {
        return interactiveView(model, command)
                .map(view -> Html.interactivePage(TITLE, "cleaning", view))
                .orElseGet(this::html);
    }

    /** Writes the page of {@link #html(Model, RerunCommand)}, which can be large, without holding it in memory. */
    public void write(Writer out, Model model, RerunCommand command) throws IOException {
        Optional<View> view = interactiveView(model, command);
        if (view.isPresent()) {
            Html.writeInteractivePage(out, TITLE, "cleaning", view.get());
        } else {
            out.write(html());
        }
    }

    private Optional<View> interactiveView(Model model, RerunCommand command) {
        return model.topicModel()
                .filter(any -> model.judgesSubject())
                .map(filter -> view().and("topic", topic.view(filter, command)));
    }

    private View view() {
        List<List<String>> outcomeRows = new ArrayList<>();
        outcomes.forEach((outcome, count) -> outcomeRows.add(List.of(describe(outcome), NumberFormats.count(count))));
        if (totals.offTopic > 0) {
            outcomeRows.add(List.of("dropped as off-topic", NumberFormats.count(totals.offTopic)));
        }
        List<View> frequent = top(lines, count -> count).stream()
                .map(line -> View.of("text", line.getKey()).and("count", NumberFormats.count(line.getValue())))
                .toList();
        View most = shortened.view("Articles with the most boilerplate").and("anchor", "shortened");
        View longest =
                emptied.view("Longest articles removed entirely as boilerplate").and("anchor", "emptied");
        return View.of("summary", summaryView())
                .and("total", NumberFormats.count(totals.articles, "article"))
                .unlessZero("offTopic", totals.offTopic)
                .and("removed", NumberFormats.count(totals.removed))
                .and("paragraphs", NumberFormats.count(totals.paragraphs, "paragraph"))
                .unlessZero("segments", totals.segments, "segment")
                .and("fraction", totals.fraction())
                .unlessZero("failed", failed, "record")
                .and("outcomes", View.table(List.of("outcome", "articles"), outcomeRows))
                .and("bars", reasonBars())
                .and("sites", siteTable())
                .and("templates", templates.view())
                .and("lines", frequent)
                .unlessZero("undercount", undercount)
                .and("groups", List.of(most, longest));
    }

    private View summaryView() {
        return View.of("read", summary.read())
                .and("removedFromAll", summary.removed())
                .and("removedFromKept", summary.removedFromKept())
                .unlessZero("partlyDropped", totals.offTopic - summary.dropped(), "kept article");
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
                        row.getKey(), (double) row.getValue() / totals.spans(), NumberFormats.count(row.getValue())))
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
        return View.table(List.of("site", "articles", removed, "text removed", "off-topic articles"), rows);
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

    private static String describe(Outcome outcome) {
        return switch (outcome) {
            case USUAL -> "at least half kept";
            case MOSTLY_DROPPED -> "more than half removed";
            case EMPTIED -> "removed entirely as boilerplate";
            case KEPT_WHOLE -> "kept whole: too little would remain";
            case UNKNOWN_LANGUAGE -> "kept: not classified in its language";
            case WRONG_CHARSET -> "kept: decoded with the wrong charset";
            case ERROR_PAGE -> "removed: error or access-check page";
        };
    }
}
