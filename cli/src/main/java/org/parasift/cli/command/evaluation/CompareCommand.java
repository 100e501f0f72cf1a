package org.parasift.cli.command.evaluation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.DataOptions;
import org.parasift.cli.command.options.LabelledModelOption;
import org.parasift.cli.common.NoModelException;
import org.parasift.cli.common.options.LabelValue;
import org.parasift.cli.common.options.ModelOption;
import org.parasift.cli.internal.encoder.EncoderMessages;
import org.parasift.cli.output.ComparisonText;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.TopicText;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.data.TrainingColumns;
import org.parasift.train.internal.eval.PairedComparison;
import org.parasift.train.internal.scoring.ModelComparison;
import org.parasift.train.internal.threshold.TestRows;
import org.parasift.train.internal.threshold.TopicTrial;
import org.parasift.train.internal.tuning.CleaningLabels;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares two models on the same labelled data. */
@Command(
        name = "compare",
        header = "Tests which of two models is better.",
        description = "Compares two models on labelled data that neither was trained on. A model is reported as better"
                + " only if a paired bootstrap and a permutation test agree at the 5%% level. Both resample sites if"
                + " the data has a site column, and articles or texts otherwise. For whole articles labelled on-topic and"
                + " off-topic, it compares the topic filters.",
        footer = """

                Examples:
                  parasift compare built-in new.psm fresh.csv
                  parasift compare old.psm new.psm - --json - < fresh.csv""")
public final class CompareCommand extends BaseCommand {
    private static final Phrase OTHER_LABELS = Phrase.of("both models must know every label in the data");

    @Parameters(index = "0", paramLabel = "A.psm", description = "The first model: a file or 'built-in'.")
    private @Nullable Path a;

    @Parameters(index = "1", paramLabel = "B.psm", description = "The second model.")
    private @Nullable Path b;

    @Parameters(index = "2..*", arity = "1..*", paramLabel = "DATA", description = DataOptions.DATA)
    private List<Path> data = new ArrayList<>();

    @Option(
            names = "--any-topic",
            description = "Turn off the topic filter of both models, to compare only how they remove boilerplate.")
    private boolean anyTopic;

    @Option(
            names = "--encoder",
            paramLabel = "DIR",
            description =
                    "Folder of the models' sentence encoder, if it has moved. Repeat it if they have different ones.")
    private List<Path> encoders = List.of();

    @Option(
            names = "--threshold",
            paramLabel = "LABEL=P",
            converter = LabelValue.Threshold.class,
            description = "Make both models predict LABEL if its probability is at least P. Repeatable.")
    private List<LabelValue> thresholds = new ArrayList<>();

    @Mixin
    private final SeparatorOption separator = new SeparatorOption();

    @Option(names = "--seed", paramLabel = "N", description = "Random seed (default: 1).")
    private long seed = 1;

    @Mixin
    private final UnitOption unit = new UnitOption();

    @Mixin
    private final JsonOption json = new JsonOption();

    @Mixin
    private final DataOptions columns = new DataOptions();

    @Override
    protected void run() throws IOException {
        ModelOption nameA = option(a);
        ModelOption nameB = option(b);
        Optional<MultiLabelClassifier> first = nameA.readMultiLabel(console);
        Optional<MultiLabelClassifier> second = nameB.readMultiLabel(console);
        if (first.isPresent() && second.isPresent()) {
            nameA.openEncoder(MultiLabelModelImpl.of(first.get().model()).recipe(), encoders);
            nameB.openEncoder(MultiLabelModelImpl.of(second.get().model()).recipe(), encoders);
            compareMultiLabel(first.get(), second.get());
        } else if (first.isPresent() || second.isPresent()) {
            (first.isPresent() ? nameB : nameA).read(console); // reports a missing or damaged file
            throw new NoModelException((first.isPresent() ? nameA : nameB).shown()
                    + ": this is a multi-label model (compare it with another one)");
        } else {
            refuse("--label-separator", "requires models from train --multi-label");
            compareSingleLabel(nameA, nameB);
        }
    }

    private ModelOption option(@Nullable Path file) {
        return new LabelledModelOption(file)
                .forLabelledData()
                .withoutOpeningEncoder()
                .withThresholdValues(thresholds);
    }

    private void compareMultiLabel(MultiLabelClassifier first, MultiLabelClassifier second) throws IOException {
        columns.addFeatures(second.featureColumns());
        MultiLabelCorpus all = columns.readMultiLabel(
                console, data, separator.value(), Optional.of(first.model().manifest()));
        write(ModelComparison.of(first, second, all, sampling(), texts -> {
            EncoderMessages.encode(
                    console, MultiLabelModelImpl.of(first.model()).recipe(), texts);
            EncoderMessages.encode(
                    console, MultiLabelModelImpl.of(second.model()).recipe(), texts);
        }));
    }

    private void compareSingleLabel(ModelOption nameA, ModelOption nameB) throws IOException {
        Model modelA = read(nameA);
        Model modelB = read(nameB);
        columns.addFeatures(ModelImpl.of(modelA).engine().recipe().columnNames());
        columns.addFeatures(ModelImpl.of(modelB).engine().recipe().columnNames());
        Model withColumns = TrainingColumns.in(modelA.manifest()).isEmpty() ? modelB : modelA;
        Corpus given = columns.readForModel(console, data, withColumns.manifest());
        if (TopicTrial.appliesTo(modelA, given) && TopicTrial.appliesTo(modelB, given)) {
            compareTopics(nameA.withThresholds(modelA), nameB.withThresholds(modelB), given);
            return;
        }
        Optional<CleaningLabels> pair = ModelComparison.cleaningLabels(given, modelA, modelB);
        Model first = nameA.withThresholds(
                pair.map(names -> ModelComparison.withLabels(modelA, names)).orElse(modelA));
        Model second = nameB.withThresholds(
                pair.map(names -> ModelComparison.withLabels(modelB, names)).orElse(modelB));
        Corpus corpus = ModelComparison.spelledLike(first, second, given);
        CorpusChecks.requireLabels(corpus, first.labels(), nameA.shown(), OTHER_LABELS);
        CorpusChecks.requireLabels(corpus, second.labels(), nameB.shown(), OTHER_LABELS);
        EncoderMessages.encode(console, ModelImpl.of(first).engine().recipe(), corpus);
        EncoderMessages.encode(console, ModelImpl.of(second).engine().recipe(), corpus);
        write(ModelComparison.of(first, second, pair, corpus, sampling()));
    }

    private void compareTopics(Model first, Model second, Corpus given) throws IOException {
        TestRows articles = TopicTrial.articles(given, List.of(first, second));
        ModelComparison.Filter one = ModelComparison.Filter.of(first, articles);
        ModelComparison.Filter two = ModelComparison.Filter.of(second, articles);
        String counts = TopicText.data(one.trial().relevant(), "a model")
                + TopicText.comparison(
                        one.trial().relevant(), two.trial().relevant(), one.byThreshold(), two.byThreshold());
        write(counts, ModelComparison.ofTopics(one, two, given, sampling()));
    }

    private Model read(ModelOption name) throws IOException {
        Model model = name.read(console);
        name.openEncoder(ModelImpl.of(model).engine().recipe(), encoders);
        return anyTopic ? model.anySubject() : model;
    }

    private ModelComparison.Sampling sampling() {
        return new ModelComparison.Sampling(unit.isSite(), seed);
    }

    private void write(ModelComparison comparison) throws IOException {
        Corpus corpus = comparison.corpus();
        PairedComparison scores = comparison.scores();
        List<String> leftOut = comparison.leftOut();
        String scored = "data      " + corpus.name() + ": "
                + NumberFormats.count(scores.rows(), corpus.standalone() ? "text" : "paragraph")
                + (corpus.standalone() ? "" : " in " + NumberFormats.count(scores.articles(), "article"))
                + independent(scores) + "\n"
                + (leftOut.isEmpty() ? "" : "excluded  " + Figures.trainedOn("either model", corpus, leftOut) + "\n")
                + "\n";
        write(scored, comparison);
    }

    /** Writes a comparison after the lines that describe its data. */
    private void write(String scored, ModelComparison comparison) throws IOException {
        String figures = ComparisonText.figures(comparison.scores(), comparison.story(), comparison.names(), "A", "B");
        json.write(
                console,
                "A         " + a + "\nB         " + b + "\n" + scored + figures + comparison.conclusion() + "\n",
                comparison::json);
    }

    private static String independent(PairedComparison comparison) {
        PairedComparison.Units units = comparison.units();
        if (units.name().equals("site")) {
            return " from " + NumberFormats.count(units.all(), "site");
        }
        return units.all() < comparison.articles() ? ", " + units.all() + " after merging near-duplicates" : "";
    }
}
