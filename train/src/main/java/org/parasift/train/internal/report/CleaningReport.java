package org.parasift.train.internal.report;

import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.Model;
import org.parasift.classify.Template;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.TopicModel;
import org.parasift.train.internal.html.Html;

/**
 * Builds an HTML page that shows what a cleaning run did: the articles that it dropped as off-topic or kept in doubt, the paragraphs that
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
    private long failed;

    /** Creates a report for a model that removes the label {@code spam}. */
    public CleaningReport() {
        this(RemovalTerms.NEWS);
    }

    /** Creates a report that ranks paragraphs by the probability of the labels that a model removes. */
    public CleaningReport(Model model) {
        this(RemovalTerms.of(model));
    }

    private CleaningReport(RemovalTerms terms) {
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
        topic.add(reported, url);
        doubts.add(reported);
        statistics.add(reported, removing);
        if (!reported.isDropped()) {
            removals.add(reported);
        }
    }

    /** Counts a record that could not be read. */
    public void addFailure() {
        failed++;
    }

    /** Renders the page without the topic filter and the corrections. It is self-contained and has no scripts. */
    public String html() {
        return Html.styledPage(TITLE, "cleaning", view());
    }

    /**
     * Renders the self-contained page. The user can tick articles and paragraphs, and the page adds the options that
     * correct them to {@code command}.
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

    /** Returns the values of the page with its controls, or empty if there is nothing to correct. */
    private Optional<View> interactiveView(Model model, RerunCommand command) {
        Optional<TopicModel> filter = ModelImpl.of(model).topicModel().filter(any -> model.judgesSubject());
        boolean hasLists = !doubts.isEmpty() || (filter.isPresent() && topic.hasLists());
        boolean showsTopic = filter.isPresent() && (topic.hasChart() || topic.notChecked() > 0);
        if (!hasLists && !showsTopic && removals.isEmpty()) {
            return Optional.empty();
        }
        View view = view().and("rerun", true)
                .and("hasLists", hasLists)
                .and("correctsDoubts", !doubts.isEmpty())
                .and("correctsRemovals", doubts.isEmpty())
                .and("command", command.line())
                .and("keepFile", command.keepFile())
                .and("dropFile", command.dropFile())
                .and("caveat", command.caveat());
        filter.ifPresent(topicModel -> topic.view(topicModel, command).forEach(view::and));
        return Optional.of(view);
    }

    private View view() {
        return terms.view()
                .and("summary", summaryView())
                .unlessZero("failed", failed, "record")
                .and("uncertain", doubts.removedView())
                .and("doubtful", doubts.keptView())
                .and("groups", removals.views())
                .and("statistics", statistics.view());
    }

    private View summaryView() {
        return View.of("read", summary.read())
                .and("keptTopics", summary.keptTopics())
                .and("topicAdvice", summary.topicAdvice())
                .and("removedFromAll", summary.removed())
                .and("removedFromKept", summary.removedFromKept())
                .and("keptInDoubt", summary.doubtful())
                .unlessZero("partlyDropped", statistics.offTopic() - summary.dropped(), "kept article");
    }
}
