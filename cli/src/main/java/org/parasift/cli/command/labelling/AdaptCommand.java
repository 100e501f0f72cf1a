package org.parasift.cli.command.labelling;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.DataOptions;
import org.parasift.cli.command.options.LabelledModelOption;
import org.parasift.cli.common.ExitCode;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.cli.output.ComparisonText;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.ModelOutput;
import org.parasift.cli.output.TrainingText;
import org.parasift.io.internal.job.UnlabelledArticle;
import org.parasift.io.internal.job.UnlabelledArticles;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.adapt.Adaptation;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.StartingModel;
import org.parasift.train.internal.result.TrainingOutput;
import org.parasift.train.internal.route.AdaptedModel;
import org.parasift.train.internal.route.Routes;
import org.parasift.train.internal.tuning.CleaningLabels;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adapts the built-in model to a new site. */
@Command(
        name = "adapt",
        header = "Adapts a model to one site.",
        description = "Fine-tunes the model on labelled articles and stores the site templates of unlabelled ones.",
        footer = """

                Unlabelled articles alone remove the lines that recur, as the templates command does. With labels, the model is \
                cross-validated before and after, and a model that scores worse or loses more story text is not written.

                Examples:
                  parasift adapt --unlabelled crawl/ labelled.csv -o site.psm
                  parasift adapt --unlabelled crawl.jsonl -o site.psm""")
public final class AdaptCommand extends BaseCommand {
    private static final int MIN_ARTICLES = 5;

    @Parameters(
            arity = "0..1",
            paramLabel = "LABELS.csv",
            description = "Labelled articles from the site, with the columns article, paragraph, label and text."
                    + " Whole articles labelled on-topic or off-topic, one per row, correct the topic filter.")
    private @Nullable Path labels;

    @Option(
            names = "--unlabelled",
            required = true,
            paramLabel = "DIR",
            description = "Unlabelled articles from the site: a file or folder in any input format. Repeatable.")
    private List<String> unlabelled = new ArrayList<>();

    @Mixin
    private final LabelledModelOption model = new LabelledModelOption().forLabelledData();

    @Option(
            names = {"-o", "--output"},
            required = true,
            converter = OptionValues.ModelPath.class,
            paramLabel = "OUT.psm",
            description = "Model file, or - for standard output.")
    private @Nullable Path output;

    @Option(names = "--anyway", description = "Write the model even if it scores worse or loses more story text.")
    private boolean anyway;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed (default: 1).")
    private long seed = 1;

    @Mixin
    private final DataOptions columns = new DataOptions();

    @Override
    protected void run() throws IOException {
        Path to = Objects.requireNonNull(output);
        if (!OptionValues.isDash(to)) {
            TrainingOutput.requireWritable(to);
        }
        Model read = model.readNews(console);
        List<UnlabelledArticle> crawl = labels == null
                ? UnlabelledArticles.readWhereApplicable(console, unlabelled, columns.readOptions())
                : UnlabelledArticles.readBesideLabels(console, unlabelled, columns.readOptions());

        if (crawl.size() < MIN_ARTICLES) {
            String found = NumberFormats.count(crawl.size(), "article");
            throw new InputException(String.join(", ", unlabelled), 0, found, MIN_ARTICLES + " or more");
        }
        Corpus given = labels == null ? Corpus.EMPTY : columns.read(console, labels);
        StartingModel base = new StartingModel(read, model.shown(), List.of());
        AdaptedModel adapted = Routes.site(base, crawl, given, () -> model.forLabels(read, given, console), seed)
                .train(Progress.NONE);

        StringBuilder text = new StringBuilder(describe(crawl.size(), adapted));
        adapted.comparison().ifPresent(comparison -> text.append(describe(comparison, adapted.names())));
        Optional<String> objection = adapted.objection();
        if (objection.isPresent() && !anyway) {
            text.append("wrote     nothing: the model ").append(objection.get()).append(" (--anyway writes it)\n");
            exitCode = ExitCode.BAD_INPUT;
        } else {
            text.append(write(adapted.model(), to));
        }
        console.describe(text.toString(), OptionValues.isDash(to));
    }

    private String describe(int unlabelled, AdaptedModel adapted) {
        Corpus labelled = adapted.labelled();
        Adaptation effect = adapted.adaptation();
        String rows = labelled.standalone()
                ? NumberFormats.count(labelled.counted().size(), "labelled article")
                : NumberFormats.count(labelled.counted().size(), "labelled paragraph") + " of "
                        + NumberFormats.count(labelled.articles().size(), "article");
        return "model     " + model.shown() + "\n"
                + "learned   " + rows + "; " + NumberFormats.count(effect.recurring(), "recurring line") + " in "
                + NumberFormats.count(unlabelled, "unlabelled article") + "\n"
                + TrainingText.fineTuning(effect.model())
                + "changed   the decision on " + NumberFormats.count(effect.changed(), "paragraph") + " of "
                + NumberFormats.grouped(effect.paragraphs()) + "\n";
    }

    private String describe(AdaptedModel.Comparison comparison, CleaningLabels names) {
        StringBuilder text = new StringBuilder();
        List<String> known = comparison.trainedOn();
        comparison
                .heldOut()
                .ifPresentOrElse(
                        found -> text.append("\nheld out  by article, before and after")
                                .append(known.isEmpty() ? "" : ", excluding " + Figures.trainedOn(known))
                                .append("\n\n")
                                .append(ComparisonText.of(found.comparison(), found.story(), names, "before", "after")),
                        () -> text.append("warning   the model was not evaluated: that requires at least ")
                                .append(Adaptation.LEAST_HELD_OUT)
                                .append(" distinct labelled articles that did not train the original model\n"));
        comparison.followed().ifPresent(followed -> {
            text.append("labels    " + followed.counts() + "\n");
            followed.missed()
                    .forEach(group -> text.append("missed    " + group.problem() + "\n          "
                            + group.advice().text(console.wording()) + "\n"));
        });
        return text.toString();
    }

    /** Writes the model, and returns the lines that say so. */
    private String write(Model adapted, Path to) throws IOException {
        ModelOutput.write(console, adapted, to);
        return OptionValues.isDash(to)
                ? "wrote     standard output\n"
                : "wrote     " + to + "\n" + TrainingText.nextCommand("clean", to);
    }
}
