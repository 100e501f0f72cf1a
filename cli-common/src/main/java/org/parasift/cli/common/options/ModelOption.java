package org.parasift.cli.common.options;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.classify.internal.parts.settings.DropLabelRequirement;
import org.parasift.cli.common.Console;
import org.parasift.cli.common.NoModelException;
import org.parasift.features.internal.encoder.EncoderException;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.io.TemplateFile;
import org.parasift.io.internal.labels.LabelSpelling;
import org.parasift.io.internal.labels.UserThresholds;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.io.internal.stream.Suggestion;
import org.parasift.io.internal.template.TemplateCoverage;
import picocli.CommandLine.Option;

/** Options that select the text model, its thresholds, its topic filter and site templates. */
public class ModelOption {
    /** Completes the refusal of a model without the label spam. */
    public static final String DROP_LABEL_ADVICE = "name the label to remove with --drop-label LABEL";

    /** Names the built-in model; a file of this name is {@code ./built-in}. */
    static final Path BUILT_IN = Path.of("built-in");

    @Option(
            names = {"-m", "--model"},
            paramLabel = "MODEL",
            description = "Model file, or - for standard input (default: built-in).")
    private @Nullable Path model;

    @Option(names = "--any-topic", description = "Keep articles on any topic and remove only their spam paragraphs.")
    private boolean anyTopic;

    @Option(
            names = "--topic-threshold",
            paramLabel = "P",
            converter = OptionValues.Probability.class,
            description =
                    "Drop articles whose topic probability is below P; lower values keep more (default: the model's).")
    private @Nullable Double topicThreshold;

    @Option(
            names = "--drop-threshold",
            paramLabel = "P",
            converter = OptionValues.Probability.class,
            description = "Drop paragraphs whose spam probability is at least P; lower values remove more boilerplate,"
                    + " and more story text (default: the model's).")
    private @Nullable Double dropThreshold;

    @Option(
            names = "--threshold",
            paramLabel = "LABEL=P",
            converter = LabelValue.Threshold.class,
            description = "Predict LABEL if its probability is at least P, and never below. Repeatable."
                    + " A model that the command writes remembers it.")
    private List<LabelValue> thresholds = new ArrayList<>();

    @Option(
            names = "--drop-label",
            paramLabel = "LABEL",
            description =
                    "Remove paragraphs with this label instead of spam. Repeatable; the probabilities then add up."
                            + " A model that the command writes remembers it.")
    private List<String> dropLabels = new ArrayList<>();

    @Option(
            names = "--most-probable",
            description =
                    "Predict the most probable label, without the thresholds that training selects for rare labels.")
    private boolean mostProbable;

    @Option(
            names = "--templates",
            paramLabel = "FILE",
            description = "Apply the site templates in FILE, a table from 'parasift templates', in addition to any in"
                    + " the model. A model that the command writes includes them.")
    private @Nullable Path templateFile;

    @Option(
            names = "--keep-other-languages",
            description = "Keep plain text in other languages whole instead of cleaning it.")
    private boolean keepOtherLanguages;

    @Option(
            names = "--keep-unrelated",
            description =
                    "Do not look for advertisements and paragraphs on another topic, which also protects a story's digressions.")
    private boolean keepUnrelated;

    @Option(
            names = "--encoder",
            paramLabel = "DIR",
            description =
                    "Folder of a pretrained sentence encoder, with an ONNX file and tokenizer.json. 'train' fits a classifier on it. Other commands need the option only if that folder has moved without the model.")
    private @Nullable Path encoder;

    private boolean opensEncoder = true;
    private boolean isCleaner;

    /** The bytes of a model from a pipe, once they have been read to find its kind. */
    private byte @Nullable [] piped;

    private final List<String> templateWarnings = new ArrayList<>();
    private SiteTemplates templates = SiteTemplates.NONE;
    private Optional<String> cleaningRefusal = Optional.empty();

    /** Selects the built-in model unless the user names another. */
    public ModelOption() {}

    /** Selects a model file, or the built-in model if it is null. */
    public ModelOption(@Nullable Path model) {
        this.model = model;
    }

    public boolean isBuiltIn() {
        return model == null || model.equals(BUILT_IN);
    }

    /** Returns the folder that {@code --encoder} names. */
    public Optional<Path> encoder() {
        return Optional.ofNullable(encoder);
    }

    /** Makes reading leave a model's sentence encoder closed. */
    public ModelOption withoutOpeningEncoder() {
        opensEncoder = false;
        return this;
    }

    /** Opens the model's sentence encoder, if it has one. It is searched for unless folders are given. */
    public void openEncoder(Recipe recipe, List<Path> folders) {
        try {
            recipe.encoder().ifPresent(own -> own.open(folders));
        } catch (EncoderException e) {
            throw new NoModelException(shown() + ": " + e.getMessage(), e);
        }
    }

    private void applyEncoderOption(Recipe recipe, Console console) {
        if (encoder != null && recipe.encoder().isEmpty()) {
            console.complain(shown() + ": the model uses no sentence encoder, so --encoder has no effect");
        } else if (opensEncoder) {
            openEncoder(recipe, encoder().stream().toList());
        }
    }

    /** Sets the values of {@code --threshold}, for a command that has this option itself. */
    public ModelOption withThresholdValues(List<LabelValue> values) {
        thresholds = values;
        return this;
    }

    /** Returns whether {@code --threshold} or {@code --topic-threshold} is given. */
    public boolean hasThresholds() {
        return !thresholds.isEmpty() || topicThreshold != null;
    }

    public boolean hasDropLabels() {
        return !dropLabels.isEmpty();
    }

    public boolean hasDropThreshold() {
        return dropThreshold != null;
    }

    /** Returns the model's name for messages. */
    public String shown() {
        return isBuiltIn()
                ? BUILT_IN.toString()
                : OptionValues.isDash(model) ? "standard input" : String.valueOf(model);
    }

    /** Reads the model and applies the other options. */
    public Model read(Console console) throws IOException {
        return read(console, ModelFile::read);
    }

    /** Reads the model if it is a multi-label model. Otherwise the result is empty, and {@link #read} reads it. */
    public Optional<MultiLabelClassifier> readMultiLabel(Console console) throws IOException {
        if (model == null || isBuiltIn() || !ModelContainer.isMultiLabel(head(console, model))) {
            return Optional.empty();
        }
        refuseForMultiLabel(topicThreshold, "--topic-threshold");
        refuseForMultiLabel(dropThreshold, "--drop-threshold");
        refuseForMultiLabel(templateFile, "--templates");
        refuseForMultiLabel(dropLabels.isEmpty() ? null : dropLabels, "--drop-label");
        refuseForMultiLabel(mostProbable ? Boolean.TRUE : null, "--most-probable");
        try (InputStream in = piped == null ? Files.newInputStream(model) : new ByteArrayInputStream(piped)) {
            MultiLabelClassifier read = MultiLabelClassifier.read(in);
            Recipe recipe = MultiLabelModelImpl.of(read.model()).recipe();
            recipe.encoder().ifPresent(own -> own.searchNear(Objects.requireNonNull(model)));
            applyEncoderOption(recipe, console);
            return Optional.of(
                    MultiLabelClassifier.of(thresholds(read.labels(), true).applyTo(read.model())));
        } catch (ModelFormatException e) {
            throw new ModelFormatException(shown() + ": " + e.getMessage(), e);
        }
    }

    private void refuseForMultiLabel(@Nullable Object value, String option) {
        if (value != null) {
            throw new NoModelException(shown() + ": " + option + " does not apply to a multi-label model");
        }
    }

    /** Returns at least the first bytes of a model, or none if it cannot be read, which {@link #read} then reports. */
    private byte[] head(Console console, Path file) throws IOException {
        if (OptionValues.isDash(file)) {
            piped = console.in().readAllBytes();
            return piped;
        }
        try (InputStream in = new FileInputStream(file.toFile())) {
            if (Files.isRegularFile(file)) {
                return in.readNBytes(ModelContainer.HEAD_LENGTH);
            }
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            in.transferTo(all);
            piped = all.toByteArray();
            return piped;
        } catch (IOException e) {
            return new byte[0];
        }
    }

    /** Opens a model file. */
    public interface Loader {
        Model load(Path file) throws IOException;
    }

    /** Reads the model, opening a named file with the given loader. */
    public Model read(Console console, Loader loader) throws IOException {
        ModelImpl read = ModelImpl.of(readAsItIs(console, loader));
        applyEncoderOption(read.engine().recipe(), console);
        if (topicThreshold != null) {
            if (NewsModel.topicOf(read).isEmpty()) {
                throw new NoModelException(
                        shown()
                                + ": --topic-threshold requires a topic model (use the built-in model, or one fine-tuned from it)");
            }
            read = NewsModel.withTopicThreshold(read, topicThreshold);
        }
        read = keepOtherLanguages ? read.keepOtherLanguages() : read;
        read = keepUnrelated ? read.keepUnrelated() : read;
        read = anyTopic ? read.anySubject() : read;
        read = mostProbable ? read.withLabelThresholds(List.of()) : read;
        read = awaitsLabels(read) ? read : ModelImpl.of(withThresholds(withDropLabels(read)));
        cleaningRefusal = DropLabelRequirement.refusal(
                        read.manifest(),
                        read.labels(),
                        "run: parasift train DATA --drop-label spam -o cleaner.psm",
                        "pass --drop-label spam")
                .map(message -> shown() + ": " + message);
        return withTemplates(withDropThreshold(read), console);
    }

    /**
     * Reads the model so that an {@code ArticleCleaner} accepts it, to show or score its decisions. A command that writes
     * cleaned text must check {@link #cleaningRefusal}.
     */
    public Model readForDecisions(Console console) throws IOException {
        Model read = read(console);
        isCleaner = ModelLabels.of(read).isCleaner();
        return cleaningRefusal.isPresent() ? read.withDropLabels(read.dropLabels()) : read;
    }

    /** Returns whether the model was meant to remove text, before {@link #readForDecisions} allowed it to. */
    public boolean isCleaner() {
        return isCleaner;
    }

    /** Says why the model may not clean, if so, once it has been read. */
    public Optional<String> cleaningRefusal() {
        return cleaningRefusal;
    }

    /** Returns whether {@code --drop-label} and {@code --threshold} name labels that a model has yet to be given. */
    protected boolean awaitsLabels(Model read) {
        return false;
    }

    protected final boolean isMostProbable() {
        return mostProbable;
    }

    /** Finds the values of {@code --drop-label} among some labels, or throws {@link IllegalArgumentException}. */
    protected final List<String> dropLabelsAmong(List<String> labels) {
        return LabelSpelling.findDropped("--drop-label", dropLabels, labels);
    }

    /** Does the same for {@code --threshold}. Of several values for one label, the last applies. */
    protected final UserThresholds thresholdsAmong(List<String> labels, boolean isMultiLabel) {
        UserThresholds all = UserThresholds.NONE;
        for (LabelValue one : thresholds) {
            all = all.with(one.label(), one.value());
        }
        return all.resolve("--threshold", labels, isMultiLabel);
    }

    /** Applies {@code --drop-label}. */
    protected final Model withDropLabels(Model read) {
        try {
            return dropLabels.isEmpty() ? read : read.withDropLabels(dropLabelsAmong(read.labels()));
        } catch (IllegalArgumentException e) {
            throw new NoModelException(shown() + ": " + e.getMessage(), e);
        }
    }

    /** Applies {@code --threshold}, which moves the drop threshold too unless {@code --drop-threshold} sets that. */
    public Model withThresholds(Model read) {
        return thresholds.isEmpty()
                ? read
                : withDropThreshold(thresholds(read.labels(), false).applyTo(read));
    }

    private UserThresholds thresholds(List<String> labels, boolean isMultiLabel) {
        try {
            return thresholdsAmong(labels, isMultiLabel);
        } catch (IllegalArgumentException e) {
            throw new NoModelException(shown() + ": " + e.getMessage(), e);
        }
    }

    private Model withDropThreshold(Model read) {
        if (dropThreshold == null) {
            return read;
        }
        if (!read.labels().contains(read.policy().dropLabel())) {
            throw new NoModelException(shown() + ": --drop-threshold requires a model with the label "
                    + read.policy().dropLabel() + " (its labels: " + String.join(", ", read.labels()) + "); "
                    + DROP_LABEL_ADVICE);
        }
        return read.withDropThreshold(dropThreshold);
    }

    private Model withTemplates(Model read, Console console) throws IOException {
        if (templateFile == null) {
            return read;
        }
        requireTemplateSupport(read);
        templateWarnings.clear();
        templates = TemplateFile.read(templateFile, templateWarnings::add);
        templateWarnings.forEach(console::complain);
        return read.withTemplates(read.templates().plus(templates));
    }

    /** Throws {@link NoModelException} unless site templates can be learned and applied with the model. */
    public void requireTemplateSupport(Model read) {
        if (!ModelLabels.of(read).supportsTemplates()) {
            throw new NoModelException(shown() + ": site templates require a model with the label "
                    + read.policy().dropLabel() + " and one other (its labels: " + String.join(", ", read.labels())
                    + ")" + (read.labels().size() == 2 ? "; " + DROP_LABEL_ADVICE : ""));
        }
    }

    /** Returns a check that the sites of the {@code --templates} file occur in the input, once the model has been read. */
    public TemplateCoverage templateCoverage() {
        return new TemplateCoverage(String.valueOf(templateFile), templates, templateWarnings);
    }

    /** Prepares a changed copy of the model for a file, which must ask for the markup model that built-in implies. */
    public Model keepingMarkup(Model changed) {
        return isBuiltIn() ? changed.withBuiltInMarkup() : changed;
    }

    private Model readAsItIs(Console console, Loader loader) throws IOException {
        if (model == null && console.isTalkOnTerminal()) {
            console.say("model     built-in (use -m to select another)");
        }
        if (model == null || isBuiltIn()) {
            return ParagraphClassifier.builtIn().model();
        }
        if (piped != null) {
            return ModelFile.read(new ByteArrayInputStream(piped));
        }
        try {
            return OptionValues.isDash(model) ? ModelFile.read(console.in()) : loader.load(model);
        } catch (NoSuchFileException | FileNotFoundException e) {
            String likely = Suggestion.question(Suggestion.of(model));
            throw new NoModelException(
                    model + ": no such model (" + likely + "run 'parasift train', or select a model with -m)", e);
        } catch (IOException e) {
            throw new NoModelException(IoMessages.of(model.toString(), e), e);
        }
    }
}
