package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.util.function.Consumer;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.TemplateLearner;
import org.parasift.cli.internal.LearningSummary;
import org.parasift.cli.internal.run.DocumentRun;
import org.parasift.cli.internal.run.InputReadings;
import org.parasift.cli.internal.run.OrderedTasks;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.ProgressBar;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.template.ArticlePages;
import org.parasift.io.internal.template.RenamedSites;

/** Learns site templates from a command's input on the worker threads, and describes the result. */
final class TemplateLearning {
    private final Console console;
    private final InputReadings readings;
    private final int threads;
    private boolean counting = true;

    /** Passes every article of the input to an action, from any thread. */
    interface Pass {
        void run(Consumer<InputDocument.Text> action) throws IOException;
    }

    TemplateLearning(Console console, InputReadings readings, int threads) {
        this.console = console;
        this.readings = readings;
        this.threads = threads;
    }

    /**
     * Learns without reporting unreadable records and warnings, which a later reading does. Leaves out the templates that
     * the rows of a file {@linkplain RenamedSites cancel under another name}.
     */
    SiteTemplates learnUnder(ParagraphClassifier classifier, SiteTemplates file) throws IOException {
        RenamedSites renamed = new RenamedSites(file);
        return renamed.remaining(
                learn(classifier, action -> readQuietly("counting lines", action.andThen(renamed::add))));
    }

    /** Learns with the given first reading, which may report unreadable records and warnings. */
    SiteTemplates learn(ParagraphClassifier classifier, Pass first) throws IOException {
        TemplateLearner.Result result = TemplateLearner.of(classifier).learn(sink -> {
            if (counting) {
                first.run(text -> add(text, sink));
                counting = false;
            } else {
                readQuietly("scoring recurring lines", text -> add(text, sink));
            }
        });
        LearningSummary.print(result, console);
        return result.templates();
    }

    private void readQuietly(String step, Consumer<InputDocument.Text> action) throws IOException {
        try (ProgressBar progress = new ProgressBar(console, false);
                InputReadings.Reading reading = readings.open();
                OrderedTasks<Boolean> tasks = new OrderedTasks<>(threads, done -> {})) {
            while (reading.hasNext()) {
                if (reading.next() instanceof InputDocument.Text text) {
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

    /** Adds an article with its markup, if it has any. */
    private static void add(InputDocument.Text text, TemplateLearner.Sink sink) {
        String site = text.templateSite();
        ArticlePages.of(text).ifPresentOrElse(page -> sink.add(site, page), () -> sink.add(site, text.article()));
    }
}
