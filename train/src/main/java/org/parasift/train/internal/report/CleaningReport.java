package org.parasift.train.internal.report;

import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.Model;
import org.parasift.classify.Template;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.io.internal.problem.CommandLineWording;
import org.parasift.io.internal.write.Rescue;
import org.parasift.train.internal.html.Html;

/**
 * Builds an HTML page that shows what a cleaning run did: what became of each article, the paragraphs that
 * it was unsure of, and the boilerplate that it removed. It needs no labels. Memory use and page size are bounded for any
 * number of articles. Not thread-safe.
 */
public final class CleaningReport {
    private static final String TITLE = "Parasift cleaning report";

    private final CleaningSummary summary;
    private final TopicSection topic = new TopicSection();
    private final DoubtSections doubts;
    private final RemovalSections removals;
    private final BoilerplateSection statistics;
    private final RemovalTerms terms;
    private final ArticleLists lists = new ArticleLists();
    private final Rescue rescue;
    private long unreadable;

    /** Creates a report for a model that removes the label {@code spam}. */
    public CleaningReport() {
        this(RemovalTerms.NEWS, Rescue.NONE);
    }

    /**
     * Creates a report that ranks paragraphs by the probability of the labels that a model removes.
     *
     * @param rescue the articles that the run keeps or drops by id
     */
    public CleaningReport(Model model, Rescue rescue) {
        this(RemovalTerms.of(model), rescue);
    }

    private CleaningReport(RemovalTerms terms, Rescue rescue) {
        this.rescue = rescue;
        this.terms = terms;
        summary = new CleaningSummary(terms);
        doubts = new DoubtSections(terms.dropLabels());
        removals = new RemovalSections(terms);
        statistics = new BoilerplateSection(terms);
    }

    /**
     * Adds an article whose {@linkplain ReportedArticle#removingTemplates templates} have already been looked up. Only
     * its own boilerplate counts as removed text, even if the topic filter dropped all of it.
     *
     * @param url the article's address; the page links to it only if it starts with {@code http://} or {@code https://}
     */
    public void add(ReportedArticle reported, List<Template> removing, String url) {
        summary.add(reported.cleaned());
        lists.add(entry(reported, url, ""), Fate.of(reported.cleaned()));
        topic.add(reported);
        doubts.add(reported);
        statistics.add(reported, removing);
        if (!reported.isDropped()) {
            removals.add(reported);
        }
    }

    /** Adds an article whose result could not be written. It appears only among the failures. */
    public void addUnwritten(ReportedArticle reported, String url, String reason) {
        summary.addUnwritten();
        lists.add(entry(reported, url, reason), Fate.UNWRITTEN);
    }

    private ArticleEntry entry(ReportedArticle reported, String url, String problem) {
        boolean isKeptById = rescue.lists(reported.id()) && !rescue.drops(reported.id());
        return new ArticleEntry(reported, url, isKeptById, problem);
    }

    /** Adds a record that could not be read. */
    public void addFailure(String id, String reason) {
        unreadable++;
        lists.addUnreadable(id, reason);
    }

    /** Renders the page without the articles, the topic filter and the corrections. It is self-contained and has no scripts. */
    public String html() {
        return Html.styledPage(TITLE, "cleaning", view());
    }

    /**
     * Renders the self-contained page. The user can tick articles and paragraphs, and the page adds the options that
     * correct them to {@code command}.
     */
    public String html(Model model, RerunCommand command) {
        return lists.isEmpty() ? html() : Html.interactivePage(TITLE, "cleaning", interactiveView(model, command));
    }

    /** Writes the page of {@link #html(Model, RerunCommand)}, which can be large, without holding it in memory. */
    public void write(Writer out, Model model, RerunCommand command) throws IOException {
        if (lists.isEmpty()) {
            out.write(html());
        } else {
            Html.writeInteractivePage(out, TITLE, "cleaning", interactiveView(model, command));
        }
    }

    /** Returns the values of the page with its controls. */
    private View interactiveView(Model model, RerunCommand command) {
        Optional<TopicModel> filter = NewsModel.topicOf(model).filter(any -> model.judgesSubject());
        View view = view().and("rerun", true)
                .and("hasFilter", filter.isPresent())
                .and("correctsDoubts", !doubts.isEmpty())
                .and("correctsRemovals", doubts.isEmpty())
                .and("command", command.line())
                .and("keepFile", command.keepFile())
                .and("dropFile", command.dropFile())
                .and("caveat", command.caveat());
        lists.view(terms).forEach(view::and);
        filter.ifPresent(topicModel -> topic.view(topicModel, command).forEach(view::and));
        return view;
    }

    private View view() {
        return terms.view()
                .and("summary", summaryView())
                .unlessZero("unreadable", unreadable, "record")
                .and("uncertain", doubts.removedView())
                .and("doubtful", doubts.keptView())
                .and("groups", removals.views())
                .and("statistics", statistics.view());
    }

    private View summaryView() {
        return View.of("read", summary.read())
                .and("keptTopics", summary.keptTopics())
                .and("topicAdvice", summary.topicAdvice(CommandLineWording.OPTIONS))
                .and("removedFromAll", summary.removed())
                .and("removedFromKept", summary.removedFromKept())
                .and("keptInDoubt", summary.doubtful())
                .unlessZero("partlyDropped", lists.partlyDropped(), "kept article");
    }
}
