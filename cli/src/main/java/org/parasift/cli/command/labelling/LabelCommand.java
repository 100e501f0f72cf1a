package org.parasift.cli.command.labelling;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.text.site.ArticleSite;
import org.parasift.cli.command.ModelOption;
import org.parasift.cli.command.ModelOutput;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.InputOptions;
import org.parasift.cli.command.options.UnlabelledArticles;
import org.parasift.cli.internal.TemplateCoverage;
import org.parasift.cli.label.ArticleSample;
import org.parasift.cli.label.DesktopBrowser;
import org.parasift.cli.label.LabelApi;
import org.parasift.cli.label.LabelFile;
import org.parasift.cli.label.LabelServer;
import org.parasift.cli.label.Labelling;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.template.TemplateSites;
import org.parasift.train.corpus.InputException;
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
public final class LabelCommand extends BaseCommand {
    private static final int MAX_PORT = 65535;

    @Mixin
    private final InputOptions input = new InputOptions();

    @Option(
            names = {"-o", "--output"},
            converter = OptionValues.LabelsPath.class,
            required = true,
            paramLabel = "LABELS.csv",
            description =
                    "CSV or TSV label file to create or continue. The adapted model is written next to it as LABELS.psm.")
    private @Nullable Path output;

    @Mixin
    private final ModelOption model = new ModelOption();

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
        Labelling labelling = new Labelling(file, articles(read));
        if (labelling.size() == 0) {
            throw new InputException(String.join(", ", input.names()), 0, "no article", "at least one");
        }
        if (labelling.replaced() > 0) {
            console.complain("the text of " + NumberFormats.count(labelling.replaced(), "article") + " differs from "
                    + labels + "; showing the text that was labelled");
        }
        Path adapted = labels.resolveSibling(labels.getFileName().toString().replaceFirst("\\.[ct]sv$", "") + ".psm");
        try (LabelApi api = new LabelApi(
                        labelling,
                        ParagraphClassifier.of(CleaningLabels.STANDARD.named(read)),
                        labels,
                        CleanWithModel.line(spec, input, adapted),
                        adapted,
                        result -> write(CleaningLabels.of(read).named(result), adapted, labels),
                        blind);
                LabelServer server = LabelServer.start(api, port)) {
            serve(api, server.addressWithToken());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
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

    private Collection<Labelling.Source> articles(Model read) throws IOException {
        Set<String> named = new TemplateSites(read.templates()).sites();
        Function<InputDocument.Text, String> site = read.templates().isEmpty()
                ? InputDocument.Text::labelledSite
                : text -> ArticleSite.of(text.templateSiteSupplier()).nameAmong(named);
        ArticleSample articles = new ArticleSample(sample, site);
        input.selectColumns(spec, console);
        try (InputDocuments documents = input.open(console)) {
            UnlabelledArticles.read(console, documents, input.strict(), articles::add);
        }
        if (articles.seen() > sample) {
            console.say("articles  " + sample + " of " + NumberFormats.grouped(articles.seen())
                    + ", sampled at random (see --sample)");
        }
        Collection<Labelling.Source> sources = articles.sources();
        TemplateCoverage coverage = model.templateCoverage();
        sources.forEach(source -> coverage.add(source::site));
        coverage.warn(console);
        return sources;
    }

    /** Writes the model, overwriting only one that was trained from the same label file. */
    private void write(Model result, Path to, Path labels) throws IOException {
        if (Files.exists(to) && !isTrainedFrom(to, labels)) {
            throw new IOException(to + ": already exists and was not trained from " + labels + "; rename or delete it");
        }
        ModelOutput.write(console, result, to);
    }

    private static boolean isTrainedFrom(Path model, Path labels) throws IOException {
        try {
            return ModelFile.read(model).manifest().containsKey("data.sha256." + labels.getFileName());
        } catch (ModelFormatException e) {
            return false;
        }
    }
}
