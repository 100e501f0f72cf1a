package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.Template;
import org.parasift.classify.TemplateLearner;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.template.LineCounts;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.ProgressBar;
import org.parasift.io.document.Document;

/** Learns site templates from a command's input on the worker threads, and describes the result. */
final class TemplateLearning {
    private final Console console;
    private final InputReadings readings;
    private final int threads;

    /** The number of articles of each site, until one site has enough. */
    private final Map<String, Integer> siteSizes = new HashMap<>();

    private boolean hasEnoughArticles;
    private boolean counting = true;

    /** Passes every article of the input to an action, from any thread. */
    interface Pass {
        void run(Consumer<Document.Text> action) throws IOException;
    }

    TemplateLearning(Console console, InputReadings readings, int threads) {
        this.console = console;
        this.readings = readings;
        this.threads = threads;
    }

    /** Learns without reporting unreadable records and warnings, which a later reading does. */
    SiteTemplates learn(ParagraphClassifier classifier) throws IOException {
        return learn(classifier, action -> readQuietly("counting lines", action));
    }

    /** Learns with the given first reading, which may report unreadable records and warnings. */
    SiteTemplates learn(ParagraphClassifier classifier, Pass first) throws IOException {
        TemplateLearner.Result result = TemplateLearner.of(classifier).learn(sink -> {
            if (counting) {
                first.run(text -> countSite(add(text, sink)));
                counting = false;
            } else {
                readQuietly("scoring recurring lines", text -> add(text, sink));
            }
        });
        describe(result);
        return result.templates();
    }

    private void readQuietly(String step, Consumer<Document.Text> action) throws IOException {
        try (ProgressBar progress = new ProgressBar(console, false);
                InputReadings.Reading reading = readings.open();
                OrderedTasks<Boolean> tasks = new OrderedTasks<>(threads, done -> {})) {
            while (reading.hasNext()) {
                if (reading.next() instanceof Document.Text text) {
                    tasks.submit(DocumentRun.size(text), () -> {
                        action.accept(text);
                        return true;
                    });
                }
                if (progress.isDue()) {
                    progress.show(reading.share(), () -> step);
                }
            }
            tasks.finish();
        }
    }

    /** Adds an article with its markup, if it has any, and returns its site. */
    private static String add(Document.Text text, TemplateLearner.Sink sink) {
        String site = text.templateSite();
        WebPage page = text.origin().page().orElse(null);
        // With --whole, the article does not have the paragraphs of its page.
        if (page != null && page.article().paragraphs().equals(text.article().paragraphs())) {
            sink.add(site, page);
        } else {
            sink.add(site, text.article());
        }
        return site;
    }

    private synchronized void countSite(String site) {
        if (!hasEnoughArticles && siteSizes.merge(site, 1, Integer::sum) >= LineCounts.MIN_ARTICLES) {
            hasEnoughArticles = true;
            siteSizes.clear();
        }
    }

    private synchronized void describe(TemplateLearner.Result result) {
        long all = result.templates().list().size();
        long dropped = result.templates().list().stream()
                .filter(template -> template.action() == Template.Action.DROP)
                .count();
        int sites = result.sites() + (result.withoutSite() > 0 ? 1 : 0);
        console.say("learned   " + Figures.count(dropped, "line") + " to drop and "
                + Figures.count(all - dropped, "other recurring line") + " in "
                + Figures.count(result.articles(), "article") + " of " + Figures.count(sites, "site"));
        if (result.omitted() > 0) {
            console.complain("omitted the " + Figures.count(result.omitted(), "rarest recurring line")
                    + " to stay within the size limit; split the input by site to include all");
        }
        if (result.withoutSite() > 0) {
            console.complain(Figures.count(result.withoutSite(), "article")
                    + " without a site or URL counted as one site, whose templates apply to every site");
        }
        if (!hasEnoughArticles && result.articles() > 0) {
            console.complain("no site has " + LineCounts.MIN_ARTICLES
                    + " articles, which a template needs; add more articles from the same sites");
        }
    }
}
