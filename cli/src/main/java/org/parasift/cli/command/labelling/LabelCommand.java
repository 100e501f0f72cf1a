package org.parasift.cli.command.labelling;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.command.options.JobCommand;
import org.parasift.cli.command.options.LabelledModelOption;
import org.parasift.cli.common.options.MarkupOptions;
import org.parasift.cli.common.options.ModelOption;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.cli.label.DesktopBrowser;
import org.parasift.cli.label.LabelServer;
import org.parasift.cli.output.ModelOutput;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.template.TemplateCoverage;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.labelling.ArticleSample;
import org.parasift.train.internal.labelling.LabelApi;
import org.parasift.train.internal.labelling.LabelFile;
import org.parasift.train.internal.labelling.Labelling;
import org.parasift.train.internal.labelling.ModelSaving;
import org.parasift.train.internal.tuning.CleaningLabels;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Serves the labelling page. */
@Command(
        name = "label",
        header = "Opens a labelling page in your browser.",
        description = "The model is fine-tuned as you label. Every label is saved"
                + " immediately. Run the same command again to resume.",
        footer = """

                The most informative articles come first, then unusually long ones, and last those that trained the model. \
                The adapt, train and evaluate commands read the label file. \
                The page is reachable only from this machine. Press Ctrl-C to stop.

                Examples:
                  parasift label crawl/ -o mysite.csv
                  parasift label other.csv -o test.csv --blind
                  parasift label crawl.jsonl.gz -o mysite.csv --any-topic
                  parasift label crawl/ -o mysite.csv --no-browser --port 8123""")
public final class LabelCommand extends JobCommand {
    private static final int MAX_PORT = 65535;

    @Option(
            names = {"-o", "--output"},
            converter = OptionValues.LabelsPath.class,
            required = true,
            paramLabel = "LABELS.csv",
            description =
                    "CSV or TSV label file to create or continue. The adapted model is written next to it as LABELS.psm.")
    private @Nullable Path output;

    @Mixin
    private final LabelledModelOption model = new LabelledModelOption();

    @Option(
            names = "--sample",
            converter = OptionValues.Count.class,
            paramLabel = "N",
            description = "Load at most N articles, sampled at random (default: 500).")
    private int sample = 500;

    @Option(
            names = "--blind",
            description = "Label a test set: show the articles in random order and without the model's suggestions.")
    private boolean blind;

    @Option(names = "--port", paramLabel = "N", description = "Port to listen on (default: any free port).")
    private int port;

    @Option(names = "--no-browser", description = "Print the address without opening a browser.")
    private boolean noBrowser;

    @Override
    protected void run() throws IOException {
        check(port >= 0 && port <= MAX_PORT, "--port " + port + " (expected a port from 1 to " + MAX_PORT + ")");
        check(!OptionValues.isDash(output), "-o requires a file, because every label is saved as you go");
        if (ModuleLayer.boot().findModule("jdk.httpserver").isEmpty()) {
            throw new IOException(
                    "this Java runtime lacks the jdk.httpserver module (use a JDK, or a runtime image that includes it)");
        }
        Path labels = Objects.requireNonNull(output);
        Model read = model.readNews(console);
        LabelFile file = LabelFile.open(labels).restrictedTo(console.readers());
        ArticleSample articles = readSample(read);
        Labelling labelling = new Labelling(file, sources(articles));
        if (labelling.size() == 0) {
            throw new InputException(String.join(", ", input.names()), 0, "no article", "at least one");
        }
        if (labelling.replaced() > 0) {
            console.complain("the text of " + NumberFormats.count(labelling.replaced(), "article") + " differs from "
                    + labels + "; showing the text that was labelled");
        }
        ParagraphClassifier classifier = ParagraphClassifier.of(CleaningLabels.STANDARD.named(read));
        try (LabelApi api = new LabelApi(labelling, classifier, labels, saving(read, labels, articles), blind);
                LabelServer server = LabelServer.start(api, port)) {
            serve(api, server.addressWithToken());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private ModelSaving saving(Model read, Path labels, ArticleSample articles) {
        Path file = labels.resolveSibling(labels.getFileName().toString().replaceFirst("\\.[ct]sv$", "") + ".psm");
        CleaningLabels names = CleaningLabels.of(read);
        ModelSaving.Output output = new ModelSaving.Output(
                file,
                CleanWithModel.line(spec, input.names(), file),
                adapted -> ModelOutput.write(console, names.named(adapted), file));

        return new ModelSaving(
                output,
                cleaner(model, read),
                adapted -> cleaner(new ModelOption(file), names.named(adapted)),
                articles.comparedIn(input));
    }

    /** Returns the cleaner of a {@code clean} command whose only options are those of the model. */
    private static ArticleCleaner cleaner(ModelOption option, Model model) {
        return ArticleCleaner.of(new MarkupOptions().read(option, model).applyTo(ParagraphClassifier.of(model)));
    }

    /** Waits until the user stops the server, from the page or with Ctrl-C, and prints a summary. */
    private void serve(LabelApi api, String link) throws InterruptedException {
        Runnable summary = () -> console.say("labels    " + api.summary());
        Thread onCtrlC = new Thread(summary, "summary of the labels");
        Runtime.getRuntime().addShutdownHook(onCtrlC);
        try {
            offer(link);
            api.await();
        } finally {
            Runtime.getRuntime().removeShutdownHook(onCtrlC);
        }
        summary.run();
    }

    private void offer(String link) {
        boolean opens = !noBrowser && console.isTalkOnTerminal() && DesktopBrowser.isAvailable();
        console.say("page      " + link);
        console.say("          " + (opens ? "opening your browser" : "open it in a browser on this machine")
                + "; the link works once; press Ctrl-C to stop");
        if (opens) {
            DesktopBrowser.open(link, () -> console.complain("could not open a browser; open the link yourself"));
        }
    }

    private ArticleSample readSample(Model read) throws IOException {
        ArticleSample articles = ArticleSample.read(input, sample, read);
        if (articles.seen() > sample) {
            console.say("articles  " + sample + " of " + NumberFormats.grouped(articles.seen())
                    + ", sampled at random (see --sample)");
        }
        return articles;
    }

    private Collection<Labelling.Source> sources(ArticleSample articles) {
        Collection<Labelling.Source> sources = articles.sources();
        TemplateCoverage coverage = model.templateCoverage();
        sources.forEach(source -> coverage.add(source::site));
        coverage.warn(console::complain);
        return sources;
    }
}
