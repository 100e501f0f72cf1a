package org.parasift.train;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.internal.encoder.EncoderException;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.io.internal.labels.LabelSpelling;
import org.parasift.io.internal.problem.Problem;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.fit.TrainerConfig;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.data.LabelledFile;
import org.parasift.train.internal.eval.Interrupts;
import org.parasift.train.internal.options.NamedRecipe;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.StartingModel;
import org.parasift.train.internal.options.TrainingData;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.route.Routes;
import org.parasift.train.internal.tuning.LabelOptions;
import org.parasift.train.internal.tuning.OldTreeModels;
import org.parasift.train.internal.wording.JavaWording;
import org.parasift.train.internal.wording.ReadLog;
import org.tribuo.Trainer;
import org.tribuo.classification.Label;

/**
 * Trains a model on labelled texts or articles. It gives the same model as {@code parasift train}.
 *
 * <pre>{@code
 * TrainingResult result = Training.of(texts, labels).run();
 * System.out.println(result); // the method, and the scores by label
 * result.classifier().classifyText("The striker scored twice").label();
 * result.save(Path.of("sections.psm"));
 * }</pre>
 *
 * <p>The labels select the method, and {@link TrainingResult#reason} says why:
 *
 * <ul>
 *   <li>Two labels for story and spam fine-tune the built-in model, so that the result can clean articles. They are {@code
 *       spam} and either {@code on-topic} or {@code geopolitics}, or any two of which {@link #dropLabels} names one.
 *   <li>Whole articles with the labels {@code on-topic} and {@code off-topic}, or one of them, correct the topic filter of
 *       the model that {@link #startFrom} names.
 *   <li>Other labels give a linear model from scratch, whose settings are selected by cross-validation.
 * </ul>
 *
 * <p>The methods that set an option change this object and return it, so it is not thread-safe. The same data and options
 * give the same model, except that another kind of processor may change its last digits.
 */
public final class Training {
    private final TrainingData data;

    /** What was skipped or changed in reading the data. */
    private final List<Problem> notes;

    private final TrainingOptions.Builder options = TrainingOptions.builder();
    private LabelOptions labelOptions = LabelOptions.DEFAULT;
    private int recipes;

    private JavaWording wording = JavaWording.FILES;

    /** An encoder that has yet to be fitted to the texts. */
    private @Nullable SentenceEncoder encoder;

    private Training(TrainingData data, List<Problem> notes) {
        this.data = data;
        this.notes = notes;
    }

    private Training(TrainingData data) {
        this(
                data,
                Stream.concat(
                                ReadLog.of(data.corpus().warnings()).problems().stream(),
                                CorpusChecks.suggestionWarning(data.corpus()).stream())
                        .toList());
    }

    /**
     * Prepares to train on texts with one label each. As in a file, a blank text or label is skipped with a warning, and
     * labels that differ only in case or punctuation are merged.
     *
     * @param texts the texts
     * @param labels the label of each text
     * @return a training with the default options
     * @throws IllegalArgumentException if the lists are empty or differ in length, or there is only one label and that
     *     is neither {@code on-topic} nor {@code off-topic}
     * @throws NullPointerException if an element is null; the message has its index
     */
    public static Training of(List<String> texts, List<String> labels) {
        return ofLists(() -> of(LabelledLists.singleLabel(texts, labels)));
    }

    /**
     * Prepares to train on labelled texts or articles in any format that {@code parasift train} reads. The columns are found as
     * that command finds them.
     *
     * @param data a file or folder
     * @return a training with the default options
     * @throws IOException if the data cannot be read
     * @throws InputException if the data is invalid, or its columns are ambiguous
     */
    public static Training of(Path data) throws IOException {
        return of(List.of(data));
    }

    /**
     * Prepares to train on several files or folders, whose formats and columns may differ. They are {@linkplain
     * CorpusReader#join joined}, so a later file can correct the labels of an earlier one.
     *
     * @param data the files or folders
     * @return a training with the default options
     * @throws IOException if the data cannot be read
     * @throws InputException if the data is invalid, or its columns are ambiguous
     * @throws IllegalArgumentException if the list is empty
     */
    public static Training of(List<Path> data) throws IOException {
        LabelledFile<Corpus> file = LabelledFile.read(data);
        return new Training(TrainingData.of(file.corpus(), file.columns()), file.notes());
    }

    /**
     * Prepares to train on texts or articles that {@link CorpusReader} has read, for example from columns that you name.
     *
     * @param corpus the labelled rows
     * @return a training with the default options
     * @throws InputException if a row has several labels, or there is only one and it cannot correct the topic filter
     */
    public static Training of(Corpus corpus) {
        return new Training(TrainingData.of(corpus, CsvColumns.USUAL));
    }

    /**
     * Prepares to train on texts with any number of labels each. The lists are checked as in {@link #of(List, List)}.
     *
     * @param texts the texts
     * @param labels the labels of each text
     * @return a training with the default options
     */
    public static Training ofMultiLabel(List<String> texts, List<? extends Collection<String>> labels) {
        return ofLists(() -> ofMultiLabel(LabelledLists.multiLabel(texts, labels)));
    }

    /**
     * Prepares to train on texts with any number of labels each, from a file.
     *
     * @param data a file whose label cells are JSON lists, or have {@code ;} between the labels
     * @return a training with the default options
     * @throws IOException if the data cannot be read
     * @throws InputException if the data is invalid, or its columns are ambiguous
     */
    public static Training ofMultiLabel(Path data) throws IOException {
        return ofMultiLabel(List.of(data));
    }

    /**
     * Prepares to train on texts with any number of labels each, from several files that are {@linkplain MultiLabelCorpus#join
     * joined}.
     *
     * @param data the files
     * @return a training with the default options
     * @throws IOException if the data cannot be read
     * @throws InputException if the data is invalid, or its columns are ambiguous
     * @throws IllegalArgumentException if the list is empty
     */
    public static Training ofMultiLabel(List<Path> data) throws IOException {
        LabelledFile<MultiLabelCorpus> file = LabelledFile.readMultiLabel(data);
        return new Training(TrainingData.of(file.corpus()), file.notes());
    }

    /**
     * Prepares to train on multi-label data that has been read.
     *
     * @param corpus the texts with their labels
     * @return a training with the default options
     */
    public static Training ofMultiLabel(MultiLabelCorpus corpus) {
        return new Training(TrainingData.of(corpus));
    }

    private static Training ofLists(Supplier<Training> reading) {
        Training training = LabelledLists.withoutColumnAdvice(reading);
        training.wording = JavaWording.LISTS;
        return training;
    }

    /**
     * Names the labels that cleaning removes. If the data has two labels, this selects fine-tuning.
     *
     * @param labels labels of the data
     * @return this training
     * @throws IllegalArgumentException if a label is not in the data, or none would be kept
     */
    public Training dropLabels(String... labels) {
        labelOptions = labelOptions.withDropLabels(LabelSpelling.findDropped(
                "dropLabels", List.of(labels), data.corpus().labels()));
        options.labels(labelOptions);
        return this;
    }

    /**
     * Sets the probability from which the model predicts a label, as {@link ParagraphClassifier#withThreshold} does.
     * The scores use it too.
     *
     * @param label a label of the data
     * @param probability the probability at or above which the label is predicted
     * @return this training
     * @throws IllegalArgumentException if the label is not in the data, the probability is not between 0 and 1, or the other
     *     one of two labels already has a threshold
     */
    public Training threshold(String label, double probability) {
        List<String> labels = data.multiLabel().map(MultiLabelCorpus::labels).orElseGet(data.corpus()::labels);
        labelOptions = labelOptions.withThresholds(labelOptions
                .thresholds()
                .with(LabelSpelling.find("threshold", label, labels, ""), probability)
                .resolve("threshold", labels, data.multiLabel().isPresent()));
        options.labels(labelOptions);
        return this;
    }

    /**
     * Fine-tunes another model than the built-in one, or names the model whose topic filter is to be corrected.
     *
     * @param model the built-in model, or one that is derived from it
     * @return this training
     * @throws IllegalArgumentException if it is an old tree model
     */
    public Training startFrom(Model model) {
        OldTreeModels.refuse(Objects.requireNonNull(model, "model"));
        StartingModel start = new StartingModel(model, "starting", List.of());
        options.start(() -> start).fineTuningOption("startFrom");
        return this;
    }

    /**
     * Trains a small linear model, whatever the labels are. A trainer, a recipe or an encoder implies this.
     *
     * @return this training
     */
    public Training fromScratch() {
        options.scratchOption("fromScratch");
        return this;
    }

    /**
     * Adds one of Parasift's trainers. Of several, the best one is used.
     *
     * @param trainer a trainer such as {@code TrainerSpec.parse("liblinear(cost=3)")}
     * @return this training
     */
    public Training trainer(TrainerSpec trainer) {
        options.addTrainer(Objects.requireNonNull(trainer, "trainer")).scratchOption("trainer");
        return this;
    }

    /**
     * Adds a Tribuo trainer. Linear, naive Bayes and XGBoost models are converted to Parasift's format. Any other trainer
     * must be the only one, and gives a {@link TrainingResult#tribuoModel}.
     *
     * <p>Tribuo's logging is turned off, unless you have set a level for the logger {@code org.tribuo}.
     *
     * @param trainer the trainer, whose invocation count every fit resets
     * @return this training
     */
    public Training trainer(Trainer<Label> trainer) {
        return trainer(TrainerConfig.of(trainer));
    }

    /**
     * Adds a Tribuo trainer from a configuration. Its model is converted as in {@link #trainer(Trainer)}.
     *
     * @param trainer a trainer such as {@code TrainerConfig.read(Path.of("sgd.xml"))}
     * @return this training
     */
    public Training trainer(TrainerConfig trainer) {
        return trainer(new TrainerSpec.Tribuo(Objects.requireNonNull(trainer, "trainer")));
    }

    /**
     * Adds a recipe of features. Of several, the best one is used.
     *
     * @param recipe a recipe such as {@code FeatureRecipe.texts()}
     * @return this training
     */
    public Training recipe(FeatureRecipe recipe) {
        Objects.requireNonNull(recipe, "recipe");
        Recipe parsed = Recipe.parse(recipe.text());
        recipes++;
        options.addRecipe(new NamedRecipe("custom " + recipes, parsed)).scratchOption("recipe");
        return this;
    }

    /**
     * Also tries a sentence encoder, with its folder's own prompt. This requires {@code parasift-encoder}.
     *
     * @param folder the encoder's files
     * @return this training
     * @throws ModelFormatException if the encoder or its module is missing, damaged or unsupported
     */
    public Training encoder(Path folder) {
        return openEncoder(folder, null);
    }

    /**
     * Also tries a sentence encoder that expects a prefix before every text. This requires {@code parasift-encoder}.
     *
     * @param folder the encoder's files
     * @param prefix the prefix, such as {@code "query: "}
     * @return this training
     * @throws ModelFormatException if the encoder or its module is missing, damaged or unsupported
     */
    public Training encoder(Path folder, String prefix) {
        return openEncoder(folder, Objects.requireNonNull(prefix, "prefix"));
    }

    private Training openEncoder(Path folder, @Nullable String prefix) {
        encoder = usingEncoder(() -> SentenceEncoder.forTraining(folder, prefix));
        options.scratchOption("encoder");
        return this;
    }

    /**
     * Sets the random seed of the folds and the solvers.
     *
     * @param seed the seed; the default is 1
     * @return this training
     */
    public Training seed(long seed) {
        options.seed(seed);
        return this;
    }

    /**
     * Accepts the labels and the model where {@link #run} would refuse them. An objection to the model becomes a warning.
     *
     * @return this training
     */
    public Training anyway() {
        options.anyway(true);
        return this;
    }

    /**
     * Cross-validates and trains the model. Nothing is written or printed.
     *
     * @return the model with its scores
     * @throws IllegalStateException if the options contradict each other
     * @throws InputException if the data does not suit the options, or a trainer rejects it. Unless you call {@link #anyway},
     *     also if the labels look like ids or seem reversed, or if a fine-tuned model is clearly worse than the one that it
     *     started from.
     * @throws ModelFormatException if a sentence encoder fails
     * @throws java.util.concurrent.CancellationException if the thread is interrupted; the run ends after the current folds,
     *     and the thread stays interrupted
     */
    public TrainingResult run() {
        return usingEncoder(
                () -> wording == JavaWording.LISTS ? LabelledLists.withoutColumnAdvice(this::train) : train());
    }

    /** Reports the failure of an encoder as loading a model does. */
    private static <T> T usingEncoder(Supplier<T> step) {
        try {
            return step.get();
        } catch (EncoderException e) {
            throw new ModelFormatException(String.valueOf(e.getMessage()), e);
        }
    }

    private TrainingResult train() {
        Interrupts.check();
        if (encoder != null) {
            Routes.select(data, options.build()); // refuses wrong labels and options before the slow encoding
            encoder.fit(
                    data.corpus().counted().stream().map(Example::text).toList(), (done, total) -> Interrupts.check());
            options.vectors(VectorTable.ofEncoder(encoder));
            encoder = null;
        }
        TrainingOptions chosen = options.build();
        Outcome outcome = Routes.select(data, chosen).train(Progress.NONE);
        Interrupts.check();
        if (!chosen.anyway() && outcome.objection().isPresent()) {
            throw CorpusChecks.invalid(
                    data.corpus(),
                    outcome.objection().get(),
                    "labels that improve the model; Training.anyway() accepts these");
        }
        return new TrainingResult(outcome, notes, wording);
    }
}
