package org.parasift.cli.command.training;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.command.cleaning.PredictCommand;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.DataOptions;
import org.parasift.cli.command.options.LabelledModelOption;
import org.parasift.cli.command.options.PredictionsOption;
import org.parasift.cli.command.options.ReportOption;
import org.parasift.cli.common.ExitCode;
import org.parasift.cli.common.ProgressBar;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.cli.output.TrainingText;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.eval.HeldOutPredictions;
import org.parasift.train.internal.calibration.CalibrationMethod;
import org.parasift.train.internal.fit.BinaryRelevance;
import org.parasift.train.internal.fit.CommonFeatures;
import org.parasift.train.internal.options.StartingModel;
import org.parasift.train.internal.options.TrainingData;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.report.TrainingReport;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.result.TrainingOutput;
import org.parasift.train.internal.result.UnnamedModel;
import org.parasift.train.internal.route.Routes;
import org.parasift.train.internal.tuning.CleaningLabels;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Parses the options of {@code train}, trains by the route that they select, and prints the outcome. */
@Command(
        name = "train",
        header = "Trains a model on labelled data.",
        description = "The labels on-topic and spam, or any two with --drop-label, fine-tune the built-in model."
                + " Other labels are trained from scratch.",
        footer = """

                Fine-tuning takes articles or single paragraphs, and compares the result with a model from scratch by \
                cross-validation. It writes nothing if the result is clearly worse than the starting model. Labels on \
                whole articles correct the topic filter. A model from scratch is a linear SVM, with thresholds \
                that find rare labels, and pretrained vectors on up to 20,000 rows.

                Examples:
                  parasift train
                  parasift train paragraphs.csv -o paragraphs.psm
                  parasift train topics.csv --label-column topic -o topics.psm
                  parasift train articles.csv -o articles.psm --report articles.html
                  parasift train topics.csv new-labels.jsonl -o topics.psm --predictions errors.csv
                  parasift train paragraphs.csv --drop-label junk -o cleaner.psm
                  parasift train corrections.csv -m articles.psm -o corrected.psm
                  parasift train relevance.csv -m built-in -o filter.psm
                  parasift train tags.csv --multi-label -o tags.psm""")
public final class TrainCommand extends BaseCommand {
    private static final String TRIBUO_SUFFIX = ".tribuo";

    /** Options that do not apply to fine-tuning. */
    private static final List<String> SCRATCH_OPTIONS = List.of(
            "--trainer", "--trainer-config", "--recipe", "--vectors", "--encoder", "--compact", "--feature-column");

    /** Options that apply only to fine-tuning. */
    private static final List<String> BASE_OPTIONS =
            List.of("--model", "--any-topic", "--keep-unrelated", "--topic-threshold", "--drop-threshold");

    @Parameters(
            arity = "0..*",
            paramLabel = "DATA",
            description = DataOptions.DATA + " Several are joined. Default: the sample articles in seeds/.")
    private List<Path> data = List.of();

    @Option(
            names = {"-o", "--output"},
            converter = OptionValues.ModelPath.class,
            paramLabel = "MODEL.psm",
            description = "Model file, or - for standard output (default: model/parasift.psm). If parasift belongs to a"
                    + " checkout, the default is in the checkout, from any working directory; otherwise it is in the working"
                    + " directory. The default file is replaced only by a model of the same data. The manifest and metrics are"
                    + " written next to the model as JSON.")
    private @Nullable Path output;

    @Option(
            names = "--anyway",
            description = "Write the model even if it is clearly worse than the one it started from, or if the labels"
                    + " seem reversed or look like ids.")
    private boolean anyway;

    @Mixin
    private final LabelledModelOption base = new LabelledModelOption().forLabelledData();

    private @Nullable StartingModel start;

    @Option(names = "--from-scratch", description = "Train a small linear model instead of fine-tuning the -m model.")
    private boolean fromScratch;

    @Mixin
    private final MultiLabelTraining multiLabel = new MultiLabelTraining();

    @Option(
            names = "--held-out",
            paramLabel = "WHAT",
            description = "What the cross-validation folds hold out: article or site (default: article).")
    private HeldOutGroup heldOut = HeldOutGroup.ARTICLE;

    @Mixin
    private final ReportOption report = new ReportOption();

    @Mixin
    private final PredictionsOption predictions = new PredictionsOption();

    @Option(
            names = "--no-learning-curve",
            description = "Omit the report's learning curve, which takes about as long as the training.")
    private boolean noLearningCurve;

    @Option(
            names = "--feature-column",
            paramLabel = "NAME",
            description = "Also learn from this column of text, categories or numbers, which every prediction then"
                    + " requires. Repeatable. Implies --from-scratch.")
    private List<String> featureColumns = new ArrayList<>();

    @Mixin
    private final CandidateOptions candidates = new CandidateOptions();

    @Mixin
    private final VectorsOption vectors = new VectorsOption();

    @Mixin
    private final EncoderTraining encoder = new EncoderTraining();

    @Option(
            names = "--compact",
            arity = "0..1",
            paramLabel = "N",
            fallbackValue = "180000",
            description = "Train from scratch and keep the N highest-weighted features, in 8 bits (default N: 180000).")
    private int compact;

    @Option(
            names = "--calibration",
            paramLabel = "HOW",
            description = "Probability calibration: none, platt, isotonic, or auto to select by cross-validation"
                    + " (default: auto). Any value but auto implies --from-scratch.")
    private CalibrationMethod calibration = CalibrationMethod.AUTO;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed (default: 1).")
    private long seed = 1;

    @Mixin
    private final DataOptions columns = new DataOptions();

    /** The unit that is held out, together with its near-duplicates. */
    enum HeldOutGroup {
        ARTICLE,
        SITE
    }

    @Override
    protected void run() throws IOException {
        refuse("--templates", "does not apply to training; pass it to clean or evaluate with the trained model");
        List<Path> from = data.isEmpty() ? List.of(Seeds.folder(console)) : data;
        check(from.stream().filter(OptionValues::isDash).count() < 2, "standard input can be read only once");
        boolean modelOut = OptionValues.isDash(output);
        check(!modelOut || !report.instead(), "-o - and --report - cannot both write to standard output");
        check(output == null || modelOut || !AtomicFile.isDevice(output), "-o " + output + " is not a file");
        check(
                !String.valueOf(output).endsWith(TRIBUO_SUFFIX)
                        || (!multiLabel.isSelected() && method().staysInTribuoFormat()),
                "-o " + output + ": Tribuo's format requires --trainer-config and one label per text"
                        + " (otherwise, use the suffix .psm)");
        Path page = spec.findOption("--report").getValue();
        if (page != null && !report.instead()) {
            check(!Files.isDirectory(page), "--report " + page + " is a folder (expected a file)");
            TrainingOutput.requireWritable(page);
        }
        columns.addFeatures(featureColumns);
        CommonFeatures.preload();
        openEncoder();
        if (multiLabel.isSelected()) {
            checkMultiLabel();
            train(from, output());
            return;
        }
        check(given(List.of("--label-separator")).isEmpty(), "--label-separator requires --multi-label");
        Optional<String> tuning = given(BASE_OPTIONS);
        Optional<String> scratch = scratchOption();
        check(
                tuning.isEmpty() || scratch.isEmpty(),
                tuning.orElse("") + " applies to fine-tuning and cannot be combined with " + scratch.orElse(""));
        Path to = output();
        train(from, method().staysInTribuoFormat() ? checkTribuo(to) : to);
    }

    private void openEncoder() {
        if (base.encoder().isEmpty()) {
            refuse("--encoder-prefix", "requires --encoder");
            return;
        }
        refuse("--vectors", "cannot be combined with --encoder");
        encoder.open(base.encoder().get());
    }

    private Optional<VectorTable> vectors(Corpus corpus) throws IOException {
        return base.encoder().isPresent() ? encoder.encode(console, corpus) : vectors.read(console, corpus.articles());
    }

    private void checkMultiLabel() {
        check(!data.isEmpty(), "--multi-label requires DATA");
        Optional<String> conflict = given(MultiLabelTraining.CONFLICTS);
        check(conflict.isEmpty(), conflict.orElse("") + " cannot be combined with --multi-label");
        check(
                method().trainers().stream().allMatch(BinaryRelevance::supports),
                "--multi-label requires a linear trainer");
    }

    /** Rejects the options that Tribuo's format does not support, and returns the name of the model file. */
    private Path checkTribuo(Path to) throws IOException {
        String conflict = "a model saved in Tribuo's format does not support ";
        check(
                method().trainers().size() == 1 && method().recipes().size() <= 1,
                conflict + "comparing several trainers or recipes in one run");
        check(given(List.of("--drop-label")).isEmpty(), conflict + "--drop-label");
        check(base.encoder().isEmpty(), conflict + "--encoder");
        check(compact == 0, conflict + "--compact");
        check(!report.isWanted(), conflict + "--report");
        check(!OptionValues.isDash(output), conflict + "-o -");
        check(
                calibration == CalibrationMethod.AUTO || calibration == CalibrationMethod.NONE,
                conflict + "--calibration");
        Path file = to.resolveSibling(String.valueOf(to.getFileName()).replaceFirst("\\.psm$", TRIBUO_SUFFIX));
        String replaced = file.equals(to) ? "" : guard.conflict(file).orElse("");
        check(replaced.isEmpty(), file + " would overwrite " + replaced + " (choose another name)");
        return file;
    }

    private Path output() {
        return output != null ? output : TrainingText.near(console.root().resolve("model/parasift.psm"));
    }

    private void train(List<Path> from, Path to) throws IOException {
        if (!OptionValues.isDash(to)) {
            train(from, to, true, checkOutput(to));
            return;
        }
        try (TemporaryModel file = TemporaryModel.create()) {
            train(from, file.path(), false, UnnamedModel.NONE);
            if (exitCode == ExitCode.DONE) {
                console.out().write(Files.readAllBytes(file.path()));
            }
        }
    }

    /** Checks that the model's files can be written, and returns what must be compared with the data first. */
    private UnnamedModel checkOutput(Path to) throws IOException {
        boolean isNamed = to.equals(output);
        if (!multiLabel.isSelected() && method().staysInTribuoFormat()) {
            TrainingOutput files = TrainingOutput.ofTribuo(to);
            return isNamed ? UnnamedModel.NONE : UnnamedModel.tribuo(files);
        }
        TrainingOutput.check(to);
        return isNamed ? UnnamedModel.NONE : UnnamedModel.text(to);
    }

    private void train(List<Path> from, Path to, boolean toFile, UnnamedModel earlier) throws IOException {
        FoldFindings folds = new FoldFindings(report.isWanted(), data.isEmpty() || Seeds.are(data, console));
        Outcome outcome;
        try (ProgressBar bar = console.progress(false)) {
            bar.step(0, "reading");
            TrainingData labelled = read(from);
            earlier.requireTrainedOn(labelled.corpus());
            TrainingOptions options = options(labelled);
            bar.restart(); // the time of encoding says nothing about the time that is left
            outcome = Routes.select(labelled, options).train(folds.showingOn(bar));
        }
        if (!anyway && outcome.objection().isPresent()) {
            reject(outcome, !toFile || report.instead());
            return;
        }
        TrainingOutput files = outcome.save(to, console.readers());
        warnOfUnusedOptions(outcome);
        printScreen(outcome, files, toFile, from.getFirst(), folds.examples());
        writePredictions(outcome);
        if (report.isWanted() && outcome instanceof Outcome.SingleLabel run) {
            TrainingReport page = new TrainingReport(run, folds.findings());
            report.write(
                    console,
                    page.html(
                            noLearningCurve
                                    ? Optional.empty()
                                    : page.learningCurve(
                                            heldOut == HeldOutGroup.SITE, seed, () -> console.say("learning curve")),
                            ReportOption.command(spec)));
        }
    }

    /** Reports why a model is not saved. The predictions show the rows behind that, so they are written. */
    private void reject(Outcome outcome, boolean resultOnStandardOutput) throws IOException {
        if (outcome instanceof Outcome.FineTuning run) {
            ResultScreens.unsaved(run, console.wording()).print(console, 0, resultOnStandardOutput);
        }
        writePredictions(outcome);
        Problem objection = Problem.of(outcome.objection().orElseThrow())
                .at(outcome.corpus().file());
        console.complain(objection.withRemedy(Phrase.of(Setting.ANYWAY).plus(" writes the model")));
        exitCode = ExitCode.BAD_INPUT;
    }

    private void printScreen(
            Outcome outcome, TrainingOutput files, boolean toFile, Path first, HeldOutExamples examples)
            throws IOException {
        List<String> reading =
                new ArrayList<>(columns.forFilesLike(first, !outcome.corpus().standalone()));
        reading.addAll(multiLabel.separatorOption());
        Screen screen = new ResultScreens(encoder, examples, console.wording()).of(outcome);
        new NextSteps(outcome, files, toFile, reading, predictions.isWanted(), report.isWanted()).addTo(screen);
        if (data.isEmpty() && toFile && outcome instanceof Outcome.SingleLabel) {
            screen.verbatim("try it    " + PredictCommand.example(TrainingText.near(files.model())));
        }
        int ofReport = noLearningCurve ? 1 : 2;
        int following = (predictions.isWanted() ? 1 : 0) + (report.isWanted() ? ofReport : 0);
        screen.print(console, following, !toFile || report.instead());
    }

    private void writePredictions(Outcome outcome) throws IOException {
        if (!predictions.isWanted()) {
            return;
        }
        Optional<HeldOutPredictions> rows = outcome.heldOutPredictions();
        if (rows.isPresent()) {
            predictions.write(console, rows::get);
        } else {
            console.complain("no predictions were written, because no row has a held-out prediction");
        }
    }

    private TrainingData read(List<Path> from) throws IOException {
        if (multiLabel.isSelected()) {
            return TrainingData.of(columns.readMultiLabel(console, from, multiLabel.separator()));
        }
        Corpus corpus = columns.readForTraining(console, from); // this may choose the columns
        return TrainingData.of(corpus, columns.columns());
    }

    private TrainingOptions options(TrainingData labelled) throws IOException {
        Corpus corpus = labelled.corpus();
        TrainingOptions.Builder options = methodOptions()
                .seed(seed)
                .bySite(heldOut == HeldOutGroup.SITE)
                .anyway(anyway)
                .maxFeatures(compact)
                .calibration(calibration)
                .start(this::readBase);
        given(BASE_OPTIONS).ifPresent(options::fineTuningOption);
        scratchOption().ifPresent(options::scratchOption);
        try {
            options.labels(base.labelOptions(labelled));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), corpus.file() + ": " + e.getMessage(), e);
        }
        vectors(corpus).ifPresent(options::vectors);
        if (base.encoder().isPresent()
                && !fromScratch
                && !multiLabel.isSelected()
                && CleaningLabels.areStandard(corpus)) {
            console.complain(
                    "--encoder trains from scratch; to clean articles, omit it, which fine-tunes the built-in model");
        }
        return options.build();
    }

    /** Returns the options that can be checked before the data is read. */
    private TrainingOptions method() {
        return methodOptions().build();
    }

    private TrainingOptions.Builder methodOptions() {
        TrainingOptions.Builder options = TrainingOptions.builder();
        candidates.addTo(options);
        return options.tribuoFormat(String.valueOf(output).endsWith(TRIBUO_SUFFIX));
    }

    /** Reads the model once, because it may come from a pipe. */
    private StartingModel readBase() {
        try {
            if (start == null) {
                String name = String.valueOf(Path.of(base.shown()).getFileName());
                start = new StartingModel(base.readNews(console), name, Seeds.articles(console));
            }
            return start;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void warnOfUnusedOptions(Outcome outcome) {
        if (report.isWanted() && outcome instanceof Outcome.CorrectedFilter) {
            console.complain("no report was written, because only the topic filter was corrected; use clean --report");
        }
        if (!(outcome instanceof Outcome.SingleLabel run)) {
            return;
        }
        boolean isFineTuned = run instanceof Outcome.FineTuning compared
                && compared.selection().fineTuned();
        if (base.hasDropThreshold() && !isFineTuned) {
            console.complain("--drop-threshold was not stored, because a linear model was selected over the fine-tuned"
                    + " one; pass it to clean instead");
        }
        if (given(List.of("--topic-threshold")).isPresent() && !run.model().judgesSubject()) {
            console.complain("--topic-threshold has no effect, because the model has no topic filter");
        }
    }

    private Optional<String> scratchOption() {
        if (fromScratch) {
            return Optional.of("--from-scratch");
        }
        return calibration == CalibrationMethod.AUTO ? given(SCRATCH_OPTIONS) : Optional.of("--calibration");
    }

    private Optional<String> given(List<String> options) {
        return options.stream()
                .filter(spec.commandLine().getParseResult()::hasMatchedOption)
                .findFirst();
    }
}
