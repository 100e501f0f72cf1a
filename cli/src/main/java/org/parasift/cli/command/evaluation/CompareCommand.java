package org.parasift.cli.command.evaluation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.cli.command.LabelValue;
import org.parasift.cli.command.ModelOption;
import org.parasift.cli.command.NoModelException;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.DataOptions;
import org.parasift.cli.internal.encoder.EncoderMessages;
import org.parasift.cli.output.ComparisonText;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.TopicText;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.eval.ConfusionCounts;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.data.TrainingColumns;
import org.parasift.train.internal.eval.MultiLabelComparison;
import org.parasift.train.internal.eval.PairedComparison;
import org.parasift.train.internal.eval.Predictions;
import org.parasift.train.internal.eval.ScoresJson;
import org.parasift.train.internal.threshold.TestRows;
import org.parasift.train.internal.threshold.TopicTrial;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.StoryLoss;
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
    private static final String OTHER_LABELS = "; both models must know every label in the data";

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
        return new ModelOption(file).withoutOpeningEncoder().forLabelledData().withThresholdValues(thresholds);
    }

    private void compareMultiLabel(MultiLabelClassifier first, MultiLabelClassifier second) throws IOException {
        columns.addFeatures(second.featureColumns());
        MultiLabelCorpus all = columns.readMultiLabel(
                console, data, separator.value(), Optional.of(first.model().manifest()));
        Set<String> leaked = new TreeSet<>(TrainedOn.texts(first.model().manifest(), all.texts()));
        leaked.addAll(TrainedOn.texts(second.model().manifest(), all.texts()));
        boolean known = all.without(leaked).size() == 0;
        MultiLabelCorpus corpus = known ? all : all.without(leaked);
        Corpus texts = corpus.texts();
        if (corpus.labels().isEmpty()) {
            throw CorpusChecks.invalid(texts, "no labelled row", "at least one; see --label-column");
        }
        EncoderMessages.encode(console, MultiLabelModelImpl.of(first.model()).recipe(), texts);
        EncoderMessages.encode(console, MultiLabelModelImpl.of(second.model()).recipe(), texts);
        PairedComparison comparison = MultiLabelComparison.of(first, second, corpus, unit.of(texts), seed);
        ObjectNode figures = comparison.toJson();
        String unfair = seen(first.model().manifest(), "A", texts, figures)
                + seen(second.model().manifest(), "B", texts, figures);
        ScoresJson.addLeaked(figures, leaked);
        String sentence = conclude(comparison, unfair, known, figures);
        List<String> leftOut = known ? List.of() : List.copyOf(leaked);
        json.write(
                console,
                text(texts, comparison, Optional.empty(), CleaningLabels.STANDARD, leftOut) + sentence + "\n",
                () -> figures);
    }

    private void compareSingleLabel(ModelOption nameA, ModelOption nameB) throws IOException {
        Model modelA = read(nameA);
        Model modelB = read(nameB);
        columns.addFeatures(ModelImpl.of(modelA).featureColumns());
        columns.addFeatures(ModelImpl.of(modelB).featureColumns());
        Model withColumns = TrainingColumns.in(modelA.manifest()).isEmpty() ? modelB : modelA;
        Corpus given = columns.readForModel(console, data, withColumns.manifest());
        if (TopicTrial.appliesTo(modelA, given) && TopicTrial.appliesTo(modelB, given)) {
            compareTopics(nameA.withThresholds(modelA), nameB.withThresholds(modelB), given);
            return;
        }
        Optional<CleaningLabels> pair = cleaningLabels(given, modelA, modelB);
        Model first = nameA.withThresholds(
                pair.map(names -> withLabels(modelA, names)).orElse(modelA));
        Model second = nameB.withThresholds(
                pair.map(names -> withLabels(modelB, names)).orElse(modelB));
        TreeSet<String> all = new TreeSet<>(first.labels());
        all.addAll(second.labels());
        List<String> labels = List.copyOf(all);
        Corpus corpus = given.spelledLike(labels);
        if (corpus.counted().isEmpty()) {
            throw CorpusChecks.invalid(corpus, "no labelled row", "at least one; see --label-column");
        }
        CorpusChecks.requireLabels(corpus, first.labels(), nameA.shown(), OTHER_LABELS);
        CorpusChecks.requireLabels(corpus, second.labels(), nameB.shown(), OTHER_LABELS);
        EncoderMessages.encode(console, ModelImpl.of(first).recipe(), corpus);
        EncoderMessages.encode(console, ModelImpl.of(second).recipe(), corpus);
        ParagraphClassifier one = ParagraphClassifier.of(first);
        ParagraphClassifier two = ParagraphClassifier.of(second);
        TreeSet<String> leaked = new TreeSet<>(TrainedOn.leaked(one, corpus));
        leaked.addAll(TrainedOn.leaked(two, corpus));
        List<Example> fair = TrainedOn.unseen(corpus, leaked);
        boolean known =
                fair.stream().anyMatch(row -> leaked.contains(row.article().id()));
        CleaningLabels names = pair.orElse(CleaningLabels.STANDARD);
        List<Prediction> ofA = predict(one, labels, fair, pair.isPresent()).stream()
                .map(names::standard)
                .toList();
        List<Prediction> ofB = predict(two, labels, fair, pair.isPresent()).stream()
                .map(names::standard)
                .toList();
        List<String> scored = pair.isPresent() ? RemovalPredictions.LABELS : labels;
        PairedComparison comparison =
                PairedComparison.of(scored, ofA, ofB, unit.of(corpus), seed).withSpamNamed(names.spam());
        Optional<StoryLoss> story =
                scored.equals(RemovalPredictions.LABELS) ? Optional.of(StoryLoss.of(ofA, ofB)) : Optional.empty();
        ObjectNode figures = comparison.toJson();
        story.ifPresent(loss ->
                figures.putObject("onTopicRecall").put("a", loss.keptBefore()).put("b", loss.keptAfter()));
        String unfair = seen(first.manifest(), "A", corpus, figures) + seen(second.manifest(), "B", corpus, figures);
        ScoresJson.addLeaked(figures, leaked);
        String sentence = conclude(comparison, unfair, known, figures);
        List<String> leftOut = known ? List.of() : List.copyOf(leaked);
        json.write(console, text(corpus, comparison, story, names, leftOut) + sentence + "\n", () -> figures);
    }

    /** A cleaner, and a model that is compared with a news model, is scored by what it removes. */
    private static List<Prediction> predict(
            ParagraphClassifier classifier, List<String> labels, List<Example> rows, boolean comparesRemovals) {
        return comparesRemovals || ModelImpl.of(classifier.model()).isCleaner()
                ? Predictions.decisions(classifier, labels, rows)
                : Prediction.of(classifier, labels, rows);
    }

    private void compareTopics(Model first, Model second, Corpus given) throws IOException {
        TestRows articles = TopicTrial.articles(given, List.of(first, second));
        TopicTrial one = new TopicTrial(first, ArticleCleaner.of(ParagraphClassifier.of(first)), articles);
        TopicTrial two = new TopicTrial(second, ArticleCleaner.of(ParagraphClassifier.of(second)), articles);
        SortedMap<Double, ConfusionCounts> ofA = one.byThreshold(List.of());
        SortedMap<Double, ConfusionCounts> ofB = two.byThreshold(List.of());
        PairedComparison comparison = PairedComparison.of(
                TopicTrial.LABELS, one.predictions(), two.predictions(), unit.of(articles.corpus()), seed);
        ObjectNode figures = comparison.toJson();
        figures.putObject("topic")
                .<ObjectNode>set("a", TopicJson.of(one.relevant(), ofA))
                .set("b", TopicJson.of(two.relevant(), ofB));
        String unfair = seen(first.manifest(), "A", given, figures) + seen(second.manifest(), "B", given, figures);
        ScoresJson.addLeaked(figures, articles.excluded());
        String text = "A         " + a + "\nB         " + b + "\n"
                + TopicText.data(one.relevant(), "a model")
                + TopicText.comparison(one.relevant(), two.relevant(), ofA, ofB)
                + ComparisonText.figures(comparison, Optional.empty(), CleaningLabels.STANDARD, "A", "B")
                + conclude(comparison, unfair, articles.isKnown(), figures);
        json.write(console, text + "\n", () -> figures);
    }

    /** If a news model is compared, finds which of the data's two labels is spam: by their names, or as either model says. */
    private static Optional<CleaningLabels> cleaningLabels(Corpus data, Model first, Model second) {
        if (!CleaningLabels.applyTo(first) && !CleaningLabels.applyTo(second)) {
            return Optional.empty();
        }
        Optional<CleaningLabels> ofModel = Stream.of(first, second)
                .filter(model -> model.labels()
                        .containsAll(data.spelledLike(model.labels()).labels()))
                .flatMap(model -> CleaningLabels.of(model.labels(), model.dropLabels()).stream())
                .findFirst();
        return ofModel.or(() -> CleaningLabels.of(data.labels(), List.of()))
                .filter(pair -> Stream.of(first, second)
                        .allMatch(model -> withLabels(model, pair).labels().equals(pair.sorted())));
    }

    private static Model withLabels(Model model, CleaningLabels pair) {
        return CleaningLabels.applyTo(model) && !model.labels().equals(pair.sorted()) ? pair.named(model) : model;
    }

    /** Returns the conclusion, and corrects that in the JSON if the comparison is unfair. */
    private static String conclude(
            PairedComparison comparison, String seenFiles, boolean allKnown, ObjectNode figures) {
        String unfair =
                allKnown && seenFiles.isEmpty() ? "every article was used to train one of the models; " : seenFiles;
        String sentence = comparison.sentence("A", "B");
        if (!unfair.isEmpty() && comparison.units().differing() > 0) {
            sentence = "Undecided: " + unfair + "use data that neither was trained on.";
            figures.put("sentence", sentence);
        }
        return sentence;
    }

    private Model read(ModelOption name) throws IOException {
        Model model = name.read(console);
        name.openEncoder(ModelImpl.of(model).recipe(), encoders);
        return anyTopic ? model.anySubject() : model;
    }

    private String text(
            Corpus corpus,
            PairedComparison comparison,
            Optional<StoryLoss> story,
            CleaningLabels names,
            List<String> leftOut) {
        return "A         " + a + "\nB         " + b + "\ndata      " + corpus.name() + ": "
                + NumberFormats.count(comparison.rows(), corpus.standalone() ? "text" : "paragraph")
                + (corpus.standalone() ? "" : " in " + NumberFormats.count(comparison.articles(), "article"))
                + independent(comparison)
                + "\n"
                + (leftOut.isEmpty() ? "" : "excluded  " + Figures.trainedOn("either model", corpus, leftOut) + "\n")
                + "\n"
                + ComparisonText.figures(comparison, story, names, "A", "B");
    }

    private static String independent(PairedComparison comparison) {
        PairedComparison.Units units = comparison.units();
        if (units.name().equals("site")) {
            return " from " + NumberFormats.count(units.all(), "site");
        }
        return units.all() < comparison.articles() ? ", " + units.all() + " after merging near-duplicates" : "";
    }

    /** Names the files of the data that a model was trained on, and adds them to the JSON. */
    private static String seen(Map<String, String> manifest, String name, Corpus corpus, ObjectNode figures) {
        List<String> files = TrainedOn.files(manifest, corpus);
        files.forEach(figures.putArray("trainedOn" + name)::add);
        return files.isEmpty() ? "" : name + " was trained on " + String.join(", ", files) + "; ";
    }
}
