package org.parasift.cli.command.labelling;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.command.ExitCode;
import org.parasift.cli.command.ModelOption;
import org.parasift.cli.command.ModelOutput;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.DataOptions;
import org.parasift.cli.command.options.UnlabelledArticle;
import org.parasift.cli.command.options.UnlabelledArticles;
import org.parasift.cli.internal.LabelAgreementText;
import org.parasift.cli.output.ComparisonText;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.TrainingText;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.adapt.Adaptation;
import org.parasift.train.internal.adapt.SiteAdapter;
import org.parasift.train.internal.data.ArticleLabels;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.result.TrainingOutput;
import org.parasift.train.internal.tuning.AdaptationEffect;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.LabelAgreement;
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
    private final ModelOption model = new ModelOption().forLabelledData();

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
                : UnlabelledArticles.read(console, unlabelled, columns);
        List<Article> articles = crawl.stream().map(UnlabelledArticle::article).toList();
        if (articles.size() < MIN_ARTICLES) {
            String found = NumberFormats.count(articles.size(), "article");
            throw new InputException(String.join(", ", unlabelled), 0, found, MIN_ARTICLES + " or more");
        }
        Corpus given = labels == null ? Corpus.EMPTY : columns.read(console, labels);
        if (given.standalone() && ArticleLabels.nameTopics(given)) {
            correctFilter(read, crawl, given, to);
            return;
        }
        CorpusChecks.requireArticles(given);
        Model start = model.forLabels(read, given, console);
        Corpus spelled = given.spelledLike(start.labels());
        CorpusChecks.requireLabels(
                spelled, start.labels(), "the model", "; --drop-label says which of two other labels is spam");
        Corpus labelled = CleaningLabels.of(start).standard(spelled);
        // The labelling page writes the standard labels, which must not rename a model.
        CleaningLabels names = CleaningLabels.of(start).equals(CleaningLabels.STANDARD)
                ? CleaningLabels.of(read)
                : CleaningLabels.of(start);
        Model old = CleaningLabels.STANDARD.named(start);
        SiteAdapter site = new SiteAdapter(old, crawl);
        Adaptation adapted = Adaptation.of(site, labelled, seed);
        StringBuilder text = new StringBuilder(text(articles.size(), labelled, adapted));
        List<String> known = TrainedOn.leaked(ParagraphClassifier.of(old), labelled);
        Optional<AdaptationEffect> effect = site.effect(adapted.model(), labelled, seed, names);
        effect.ifPresentOrElse(
                found -> text.append("\nheld out  by article, before and after")
                        .append(known.isEmpty() ? "" : ", excluding " + Figures.trainedOn(known))
                        .append("\n\n")
                        .append(ComparisonText.of(found.comparison(), found.story(), names, "before", "after")),
                () -> text.append("warning   the model was not evaluated: that requires at least ")
                        .append(Adaptation.LEAST_HELD_OUT)
                        .append(" distinct labelled articles that did not train the original model\n"));
        if (!labelled.counted().isEmpty()) {
            text.append(LabelAgreementText.of(
                    new LabelAgreement(adapted.model(), labelled.counted()),
                    new LabelAgreement(old, labelled.counted()),
                    "before"));
        }
        Optional<String> objection = effect.flatMap(AdaptationEffect::objection);
        boolean toOut = OptionValues.isDash(to);
        if (objection.isPresent() && !anyway) {
            text.append("wrote     nothing: the model ").append(objection.get()).append(" (--anyway writes it)\n");
            exitCode = ExitCode.BAD_INPUT;
        } else {
            text.append(write(names.named(adapted.model()), to));
        }
        console.describe(text.toString(), toOut);
    }

    /** Labels on whole articles leave the paragraph model as it is, so only the filter is cross-validated. */
    private void correctFilter(Model read, List<UnlabelledArticle> crawl, Corpus labelled, Path to) throws IOException {
        if (!read.judgesSubject()) {
            throw CorpusChecks.withoutFilter(labelled, model.shown());
        }
        Adaptation adapted = Adaptation.of(new SiteAdapter(CleaningLabels.STANDARD.named(read), crawl), labelled, seed);
        String written = write(CleaningLabels.of(read).named(adapted.model()), to);
        console.describe(text(crawl.size(), labelled, adapted) + written, OptionValues.isDash(to));
    }

    /** Writes the model, and returns the lines that say so. */
    private String write(Model adapted, Path to) throws IOException {
        ModelOutput.write(console, adapted, to);
        return OptionValues.isDash(to)
                ? "wrote     standard output\n"
                : "wrote     " + to + "\n" + TrainingText.nextCommand("clean", to);
    }

    private String text(int unlabelled, Corpus labelled, Adaptation adapted) {
        String rows = labelled.standalone()
                ? NumberFormats.count(labelled.counted().size(), "labelled article")
                : NumberFormats.count(labelled.counted().size(), "labelled paragraph") + " of "
                        + NumberFormats.count(labelled.articles().size(), "article");
        return "model     " + model.shown() + "\n"
                + "learned   " + rows + "; "
                + NumberFormats.count(adapted.recurring(), "recurring line") + " in "
                + NumberFormats.count(unlabelled, "unlabelled article") + "\n"
                + TrainingText.fineTuning(adapted.model())
                + "changed   the decision on " + NumberFormats.count(adapted.changed(), "paragraph") + " of "
                + NumberFormats.grouped(adapted.paragraphs()) + "\n";
    }
}
