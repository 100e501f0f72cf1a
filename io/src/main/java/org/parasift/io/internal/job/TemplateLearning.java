package org.parasift.io.internal.job;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.TemplateLearner;
import org.parasift.io.TemplateFile;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.template.ArticlePages;
import org.parasift.io.internal.template.RenamedSites;
import org.parasift.io.internal.write.Csv;

/** Learns site templates from the input of a job, on the worker threads. */
public final class TemplateLearning {
    private final InputReadings readings;
    private boolean counting = true;

    /** Passes every article of the input to an action, from any thread. */
    private interface Pass {
        void run(Consumer<InputDocument.Text> action) throws IOException;
    }

    /** Prepares to learn from {@linkplain InputReadings#repeated repeated} readings. */
    public TemplateLearning(InputReadings readings) {
        this.readings = readings;
    }

    /**
     * Learns without reporting unreadable records and warnings, which a later reading does. Leaves out the templates that
     * the rows of a file {@linkplain RenamedSites cancel under another name}.
     *
     * @param listener receives all that was learned
     */
    public SiteTemplates learnUnder(
            ParagraphClassifier classifier, SiteTemplates file, Consumer<TemplateLearner.Result> listener)
            throws IOException {
        RenamedSites renamed = new RenamedSites(file);
        TemplateLearner.Result result =
                learn(classifier, action -> readQuietly("counting lines", action.andThen(renamed::add)));
        listener.accept(result);
        return renamed.remaining(result.templates());
    }

    /** Learns, and writes the templates as the result of a job. Unreadable records and warnings are reported. */
    public JobResult write(Job job, ParagraphClassifier classifier, Consumer<TemplateLearner.Result> listener)
            throws IOException {
        List<JobResult> first = new ArrayList<>();
        TemplateLearner.Result result = learn(classifier, action -> first.add(readAndReport(job, action)));
        listener.accept(result);
        ByteArrayOutputStream table = new ByteArrayOutputStream();
        if (job.files() != null) { // programs that read a pipe do not expect the mark
            Csv.writeByteOrderMark(table);
        }
        TemplateFile.write(result.templates(), table);
        job.out().write(table.toByteArray());
        return first.getFirst();
    }

    private TemplateLearner.Result learn(ParagraphClassifier classifier, Pass first) throws IOException {
        return TemplateLearner.of(classifier).learn(sink -> {
            if (counting) {
                first.run(text -> add(text, sink));
                counting = false;
            } else {
                readQuietly("scoring recurring lines", text -> add(text, sink));
            }
        });
    }

    private JobResult readAndReport(Job job, Consumer<InputDocument.Text> action) throws IOException {
        Function<InputDocument, Boolean> work = document -> {
            if (document instanceof InputDocument.Text text) {
                action.accept(text);
            }
            return true;
        };
        return job.records(readings, false).run(work, (_, _) -> {});
    }

    private void readQuietly(String step, Consumer<InputDocument.Text> action) throws IOException {
        try (JobProgress progress = readings.input().context().progress(false);
                InputReadings.Reading reading = readings.open();
                OrderedTasks<Boolean> tasks =
                        new OrderedTasks<>(readings.input().threads(), done -> {})) {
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
