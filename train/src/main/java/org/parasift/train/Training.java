package org.parasift.train;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.recipe.FeatureRecipe;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.fit.TrainerConfig;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.data.LabelledFile;
import org.parasift.train.internal.eval.Interrupts;
import org.parasift.train.internal.run.Route;
import org.parasift.train.internal.run.RunDetails;
import org.parasift.train.internal.run.TrainingOptions;
import org.parasift.train.internal.tuning.LabelOptions;
import org.parasift.train.internal.tuning.OldTreeModels;
import org.tribuo.Trainer;
import org.tribuo.classification.Label;

/**
 * Trains a model on labelled texts or articles. {@code parasift train} uses this class, so both give the same model.
 *
 * <pre>{@code
 * TrainingResult result = Training.of(texts, labels).run();
 * result.classifier().classifyText("The striker scored twice").label();
 * result.save(Path.of("sections.psm"));
 * }</pre>
 *
 * <p>The labels select the method, and {@link TrainingResult#reason} says why:
 *
 * <ul>
 *   <li>Two labels for story and spam fine-tune the built-in model, so that the result can clean articles. They are {@code
 *       spam} and either {@code on-topic} or {@code geopolitics}, or any two of which {@link #dropLabels} names one.
 *   <li>Other labels give a linear model from scratch, whose settings are selected by cross-validation.
 * </ul>
 *
 * <p>The methods that set an option change this object and return it, so it is not thread-safe. The same data and options
 * give the same model on any machine.
 */
public final class Training {
    /** Fewer rows with a label of their own are a trial with one example per label. */
    private static final int MANY_UNIQUE_LABELS = 10;

    private final Corpus corpus;
    private final @Nullable MultiLabelCorpus multiLabel;
    private final TrainingOptions options = new TrainingOptions();
    private final List<String> notes = new ArrayList<>();
    private @Nullable SentenceEncoder encoder;

    private Training(Corpus corpus, @Nullable MultiLabelCorpus multiLabel) {
        this.corpus = corpus;
        this.multiLabel = multiLabel;
        notes.addAll(corpus.notices().lines());
        corpus.suggestionWarning().ifPresent(notes::add);
    }

    /**
     * Prepares to train on texts with one label each. As in a file, a blank text or label is skipped with a warning, and
     * labels that differ only in case or punctuation are merged.
     *
     * @throws IllegalArgumentException if the lists are empty or differ in length, or there is only one label
     * @throws NullPointerException if an element is null; the message has its index
     */
    public static Training of(List<String> texts, List<String> labels) {
        return of(LabelledLists.singleLabel(texts, labels));
    }

    /**
     * Prepares to train on a file or folder of labelled texts or articles, in any format that {@code parasift train} reads.
     * The columns are found as that command finds them.
     *
     * @throws InputException if the data is invalid, or its columns are ambiguous
     */
    public static Training of(Path data) throws IOException {
        LabelledFile<Corpus> file = LabelledFile.read(data);
        return of(file.corpus()).readFrom(file);
    }

    /**
     * Prepares to train on texts or articles that {@link CorpusReader} has read, for example from columns that you name.
     *
     * @throws InputException if there is only one label, or a row has several
     */
    public static Training of(Corpus corpus) {
        return new Training(corpus.trainable(), null);
    }

    /** Prepares to train on texts with any number of labels each. The lists are checked as in {@link #of(List, List)}. */
    public static Training ofMultiLabel(List<String> texts, List<? extends Collection<String>> labels) {
        return ofMultiLabel(LabelledLists.multiLabel(texts, labels));
    }

    /** Prepares to train on a file whose label cells are JSON lists, or have {@code ;} between the labels. */
    public static Training ofMultiLabel(Path data) throws IOException {
        LabelledFile<MultiLabelCorpus> file = LabelledFile.readMultiLabel(data);
        return ofMultiLabel(file.corpus()).readFrom(file);
    }

    /** Prepares to train on multi-label data that has been read. */
    public static Training ofMultiLabel(MultiLabelCorpus corpus) {
        return new Training(corpus.texts(), corpus);
    }

    private Training readFrom(LabelledFile<?> file) {
        options.columns = file.columns();
        notes.clear(); // those of the file include those of its corpus
        notes.addAll(file.notes());
        return this;
    }

    /**
     * Names the labels that cleaning removes. If the data has two labels, this selects fine-tuning.
     *
     * @throws IllegalArgumentException if a label is not in the data, or none would be kept
     */
    public Training dropLabels(String... labels) {
        options.dropLabels = LabelOptions.resolve("dropLabels", List.of(labels), corpus.labels());
        return this;
    }

    /**
     * Fine-tunes this model instead of the built-in one. It must be derived from that.
     *
     * @throws IllegalArgumentException if it is an old tree model
     */
    public Training startFrom(Model model) {
        OldTreeModels.refuse(Objects.requireNonNull(model, "model"));
        TrainingOptions.Start base = new TrainingOptions.Start(model, "starting", List.of());
        options.base = () -> base;
        options.fineTuningOption = Optional.of("startFrom");
        return this;
    }

    /** Trains a small linear model, whatever the labels are. A trainer, a recipe or an encoder implies this. */
    public Training fromScratch() {
        return ruleOutFineTuning("fromScratch");
    }

    /** Adds one of Parasift's trainers, such as {@code TrainerSpec.parse("liblinear(cost=3)")}. The best one is used. */
    public Training trainer(TrainerSpec trainer) {
        options.trainers.add(Objects.requireNonNull(trainer, "trainer"));
        return ruleOutFineTuning("trainer");
    }

    /**
     * Adds a Tribuo trainer. Linear, naive Bayes and XGBoost models are converted to Parasift's format. Any other trainer
     * must be the only one, and gives a {@link TrainingResult#tribuoModel}. Every fit resets the trainer's invocation count.
     */
    public Training trainer(Trainer<Label> trainer) {
        return trainer(new TrainerSpec.Configured(TrainerConfig.of(trainer)));
    }

    /** Adds a recipe of features, such as one of {@link Recipes}. The best one is used. */
    public Training recipe(FeatureRecipe recipe) {
        String name = "custom " + (options.recipes.size() + 1);
        options.recipes.add(new TrainingOptions.NamedRecipe(name, Objects.requireNonNull(recipe, "recipe")));
        return ruleOutFineTuning("recipe");
    }

    /** Also tries the sentence encoder in a folder, with the folder's own prompt. This requires {@code parasift-encoder}. */
    public Training encoder(Path folder) {
        return encoder(SentenceEncoder.forTraining(folder, null));
    }

    /** Also tries a sentence encoder that expects a prefix before every text, such as {@code "query: "}. */
    public Training encoder(Path folder, String prefix) {
        return encoder(SentenceEncoder.forTraining(folder, Objects.requireNonNull(prefix, "prefix")));
    }

    private Training encoder(SentenceEncoder opened) {
        encoder = opened;
        return ruleOutFineTuning("encoder");
    }

    /** Sets the random seed of the folds and the solvers. The default is 1. */
    public Training seed(long seed) {
        options.seed = seed;
        return this;
    }

    /** Accepts the labels and the model where {@link #run} would refuse them. An objection to the model becomes a warning. */
    public Training anyway() {
        options.anyway = true;
        return this;
    }

    private Training ruleOutFineTuning(String option) {
        options.scratchOption = options.scratchOption.or(() -> Optional.of(option));
        return this;
    }

    /**
     * Cross-validates and trains the model. Nothing is written or printed.
     *
     * @throws IllegalStateException if the options contradict each other
     * @throws InputException if the data does not suit the options, or a trainer rejects it. Unless you call {@link #anyway},
     *     also if the labels look like ids or seem reversed, or if a fine-tuned model is clearly worse than the one that it
     *     started from.
     * @throws java.util.concurrent.CancellationException if the thread is interrupted; the run ends after the current folds,
     *     and the thread stays interrupted
     */
    public TrainingResult run() {
        TrainingResult result = runDespiteObjection();
        if (!options.anyway) {
            Objections.refuse(corpus, result.details().objection());
        }
        return result;
    }

    /**
     * Runs the training, and leaves {@link RunDetails#objection} to the caller, who can then show the scores. Not part of the API.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag") // Javadoc supports the tag on methods
    public TrainingResult runDespiteObjection() {
        Interrupts.check();
        if (!options.anyway) {
            requireRepeatedLabels();
        }
        Route route = multiLabel == null ? Route.of(corpus, options) : Route.ofMultiLabel(options);
        if (encoder != null
                && options.vectors
                        .flatMap(VectorTable::encoder)
                        .filter(encoder::equals)
                        .isEmpty()) {
            encoder.fit(corpus.counted().stream().map(Example::text).toList(), (done, total) -> Interrupts.check());
            options.vectors = Optional.of(VectorTable.ofEncoder(encoder));
        }
        RunDetails details =
                multiLabel == null ? new Routes(corpus, options).run(route) : Routes.multiLabel(multiLabel, options);
        Interrupts.check();
        return new TrainingResult(corpus, details, route.reason(), notes);
    }

    /** Rejects a column of ids or of texts, from which nothing can be learned, and which takes very long to train on. */
    private void requireRepeatedLabels() {
        List<List<String>> rows = multiLabel == null
                ? corpus.counted().stream().map(row -> List.of(row.label())).toList()
                : IntStream.range(0, multiLabel.size())
                        .mapToObj(multiLabel::labels)
                        .toList();
        Map<String, Long> counts = rows.stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(label -> label, Collectors.counting()));
        long alone = rows.stream()
                .filter(labels ->
                        !labels.isEmpty() && labels.stream().allMatch(label -> counts.getOrDefault(label, 0L) == 1))
                .count();
        if (alone >= MANY_UNIQUE_LABELS && 2 * alone > rows.size()) {
            throw corpus.invalid(
                    counts.size() + " labels for " + rows.size() + " rows, as in a column of ids",
                    "several rows per label; see --label-column and --text-column, or --anyway");
        }
    }

    /**
     * Returns all options, for the command line. Not part of the API.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag") // Javadoc supports the tag on methods
    public TrainingOptions options() {
        return options;
    }
}
