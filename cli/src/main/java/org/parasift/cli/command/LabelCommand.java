package org.parasift.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.label.ArticleSample;
import org.parasift.cli.label.DesktopBrowser;
import org.parasift.cli.label.LabelApi;
import org.parasift.cli.label.LabelFile;
import org.parasift.cli.label.LabelServer;
import org.parasift.cli.label.Labelling;
import org.parasift.cli.output.Figures;
import org.parasift.io.Documents;
import org.parasift.train.corpus.InputException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Opens a page on which a person labels articles of a site. */
@Command(
        name = "label",
        description =
                "Opens a page in the browser on which a person labels the paragraphs of a site's articles, and adapts the"
                        + " model to them. Every label is in the file at once; the same command goes on where it was left.",
        footer = """

                The articles that teach most come first. The file is what adapt, train and evaluate read. The page is for this
                machine only. Ctrl-C ends; nothing is lost.

                Examples:
                  parasift label crawl/ -o mysite.csv
                  parasift label crawl.jsonl.gz -o mysite.csv --any-subject
                  parasift label crawl/ -o mysite.csv --no-browser --port 8123""")
final class LabelCommand extends Verb {
    private static final String CSV = ".csv";

    @Mixin
    private final InputOptions input = new InputOptions();

    @Option(
            names = {"-o", "--output"},
            converter = OptionValues.LabelsPath.class,
            required = true,
            paramLabel = "LABELS.csv",
            description =
                    "The labels; a file of this verb is continued. The adapted model stands beside it as LABELS.psm.")
    private @Nullable Path output;

    @Mixin
    private final ModelOption model = new ModelOption();

    @Option(
            names = "--sample",
            converter = OptionValues.Count.class,
            paramLabel = "N",
            description = "Of more articles take N at random (default: 500).")
    private int sample = 500;

    @Option(names = "--port", paramLabel = "N", description = "Of the page (default: a free one).")
    private int port;

    @Option(names = "--no-browser", description = "Print the address only.")
    private boolean noBrowser;

    @Override
    int run() throws IOException {
        if (ModuleLayer.boot().findModule("jdk.httpserver").isEmpty()) {
            throw new IOException(
                    "this Java has no module jdk.httpserver (expected a JDK, or a runtime image with it)");
        }
        Path labels = Objects.requireNonNull(output);
        Model read = model.readNews(console);
        LabelFile file = LabelFile.open(labels);
        Labelling labelling = new Labelling(file, articles());
        if (labelling.size() == 0) {
            throw new InputException(String.join(", ", input.names()), 0, "no article", "at least one");
        }
        if (labelling.replaced() > 0) {
            console.complain(Figures.count(labelling.replaced(), "article") + " with another text in " + labels
                    + ", which is shown: the labels there are for it");
        }
        Path adapted = beside(labels);
        try (LabelApi api = new LabelApi(
                        labelling,
                        ParagraphClassifier.of(read),
                        labels,
                        input.names(),
                        adapted,
                        result -> write(result, adapted, labels));
                LabelServer server = LabelServer.start(api, port)) {
            console.say("page      " + server.addressWithToken());
            boolean opened = !noBrowser && console.isTalkOnTerminal() && DesktopBrowser.open(server.addressWithToken());
            console.say("          " + (opened ? "is opening" : "opens in any browser")
                    + " on this machine, once; Ctrl-C ends");
            api.await();
            console.say("labels    " + api.summary());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        return ExitCode.DONE;
    }

    private Collection<Labelling.Source> articles() throws IOException {
        ArticleSample articles = new ArticleSample(sample);
        try (Documents documents = input.open(console)) {
            UnlabelledArticles.read(console, documents, input.strict(), articles::add);
        }
        if (articles.seen() > sample) {
            console.say(
                    "articles  " + sample + " of " + Figures.grouped(articles.seen()) + ", drawn at random (--sample)");
        }
        return articles.sources();
    }

    /** {@code mysite.psm} beside {@code mysite.csv}. */
    private static Path beside(Path labels) {
        String name = labels.getFileName().toString();
        String stem = name.endsWith(CSV) ? name.substring(0, name.length() - CSV.length()) : name;
        return labels.resolveSibling(stem + ".psm");
    }

    /** Replaces the model that these labels have made before, and no other. */
    private void write(Model result, Path to, Path labels) throws IOException {
        if (Files.exists(to)) {
            String made = "data.sha256." + labels.getFileName();
            boolean own;
            try {
                own = ModelFile.read(to).manifest().containsKey(made);
            } catch (ModelFormatException e) {
                own = false;
            }
            if (!own) {
                throw new IOException(to + ": is there already and was not made from " + labels
                        + " (expected no such file; rename it)");
            }
        }
        ModelOption.write(console, result, to);
    }
}
