package org.parasift.cli.command.training;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.FileSystemAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.cli.command.ExitCode;
import org.parasift.cli.command.ModelOption;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.DataOptions;
import org.parasift.cli.command.options.ReportOption;
import org.parasift.cli.output.ProgressBar;
import org.parasift.cli.output.TrainingText;
import org.parasift.text.Article;
import org.parasift.train.CalibrationMethod;
import org.parasift.train.Choice;
import org.parasift.train.FineTuneRun;
import org.parasift.train.ModelSelection;
import org.parasift.train.TrainRun;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Prediction;
import org.parasift.train.finetune.FineTuner;
import org.parasift.train.fit.Fitter;
import org.parasift.train.internal.xgboost.XGBoostLibrary;
import org.parasift.train.io.AtomicFile;
import org.parasift.train.report.Findings;
import org.parasift.train.report.LearningCurve;
import org.parasift.train.report.Report;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Trains a model and scores it by cross-validation. */
@Command(
        name = "train",
        header = "Trains a model on labelled data.",
        description = "For articles labelled on-topic and spam, cross-validates the fine-tuned built-in model against a"
                + " model trained from scratch and writes the better one. Other data is trained from scratch.",
        footer = """

                Examples:
                  parasift train
                  parasift train articles.csv -o articles.psm --report articles.html
                  parasift train articles.csv --from-scratch --held-out site -o small.psm
                  parasift train topics.csv --label-column topic --trainer 'liblinear(cost=0.5)' -o topics.psm
                  parasift train articles.csv --trainer 'liblinear(loss=logistic|svm,cost=0.3|1|3)' --trainer logistic
                  parasift train topics.csv --label-column topic --compact -o small.psm
                  parasift train --preset news articles.csv --unlabelled crawl/ -o mine.psm
                  parasift train --shipped DIR -o news.psm""")
public final class TrainCommand extends BaseCommand {
    /** Options that do not apply to fine-tuning. */
    private static final List<String> SCRATCH_OPTIONS =
            List.of("--trainer", "--trainer-config", "--recipe", "--compact", "--preset", "--shipped");

    /** Options that apply only to fine-tuning. */
    private static final List<String> BASE_OPTIONS = List.of("--model", "--any-subject", "--subject-threshold");

    @Parameters(arity = "0..1", paramLabel = "DATA", description = DataOptions.DATA + " Default: the seeds.")
    private @Nullable Path data;

    @Option(
            names = {"-o", "--output"},
            converter = OptionValues.ModelPath.class,
            paramLabel = "MODEL.psm",
            description = "Model file, or - for standard output (default: model/parasift.psm). The manifest and metrics"
                    + " are written next to it as JSON, except with --preset and --shipped.")
    private @Nullable Path output;

    @Mixin
    private final ModelOption base = new ModelOption();

    @Option(names = "--from-scratch", description = "Train a small linear model instead of fine-tuning the -m model.")
    private boolean fromScratch;

    @Option(
            names = "--held-out",
            paramLabel = "WHAT",
            description = "What the cross-validation folds hold out: article or site (default: article).")
    private HeldOutGroup heldOut = HeldOutGroup.ARTICLE;

    @Mixin
    private final ReportOption report = new ReportOption();

    @Option(
            names = "--no-learning-curve",
            description = "Omit the report's learning curve, which takes about as long as the training.")
    private boolean noLearningCurve;

    @Mixin
    private final CandidateOptions candidates = new CandidateOptions();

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

    @Option(
            names = "--preset",
            paramLabel = "news",
            description = "Train boosted trees like the built-in model's on your own articles. Requires --unlabelled"
                    + " and takes several minutes.")
    private @Nullable Preset preset;

    @Option(
            names = "--unlabelled",
            paramLabel = "DIR",
            description =
                    "Unlabelled articles for --preset: a file, or a folder with one subfolder per site. Repeatable.")
    private List<String> unlabelled = new ArrayList<>();

    @Option(
            names = "--shipped",
            paramLabel = "DIR",
            description = "Rebuild the built-in model from its data folder (default output: model/news.psm).")
    private @Nullable Path shipped;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed (default: 1).")
    private long seed = 1;

    @Mixin
    private final DataOptions columns = new DataOptions();

    /** The unit that is held out, together with its near-duplicates. */
    enum HeldOutGroup {
        ARTICLE,
        SITE
    }

    /** Complete training recipes. */
    enum Preset {
        /** The recipe of the built-in model. */
        NEWS
    }

    @Override
    protected int run() throws IOException {
        Path from = data == null ? seeds() : data;
        boolean modelOut = OptionValues.isDash(output);
        check(!modelOut || !report.instead(), "-o - and --report - cannot both write to standard output");
        check(output == null || modelOut || !AtomicFile.isDevice(output), "-o " + output + " is not a file");
        Optional<String> tuning = given(BASE_OPTIONS);
        check(
                tuning.isEmpty() || scratchOption().isEmpty(),
                tuning.orElse("") + " applies to fine-tuning and cannot be combined with "
                        + scratchOption().orElse(""));
        if (shipped != null || preset != null) {
            check(
                    shipped == null || (preset == null && data == null),
                    "--shipped cannot be combined with --preset or DATA");
            check(!report.isWanted(), "--report cannot be combined with --preset or --shipped");
            Path news = TrainingText.near(console.root().resolve("model").resolve("news.psm"));
            NewsTraining training = new NewsTraining(console, seed, output == null ? news : output);
            if (shipped != null) {
                return training.shipped(shipped);
            }
            check(data != null && !unlabelled.isEmpty(), "--preset news requires DATA and --unlabelled DIR");
            XGBoostLibrary.require();
            return training.preset(columns.read(console, data), unlabelled);
        }
        check(unlabelled.isEmpty(), "--unlabelled requires --preset news");
        Path to = output == null
                ? TrainingText.near(console.root().resolve("model").resolve("parasift.psm"))
                : output;
        if (TribuoTraining.applies(candidates.all(), to)) {
            return TribuoTraining.run(this, columns, candidates.all(), settings(from, to));
        }
        if (!modelOut) {
            train(from, to);
            return ExitCode.DONE;
        }
        Path folder = Files.createTempDirectory("parasift");
        try {
            Model model = train(from, folder.resolve("parasift.psm"));
            ModelOption.write(console, model, Path.of("-"));
        } finally {
            for (String name : List.of("parasift.psm", "manifest.json", "metrics.json", "")) {
                Files.deleteIfExists(folder.resolve(name));
            }
        }
        return ExitCode.DONE;
    }

    /** Locates the seeds: in the folder that the launcher names, in the checkout, or in the program's jar. */
    private Path seeds() throws IOException {
        String named = System.getProperty("parasift.seeds", "");
        Path folder = named.isEmpty() ? console.root().resolve("seeds") : Path.of(named);
        URL packed = TrainCommand.class.getResource("/seeds/labels.csv");
        if (Files.exists(folder) || packed == null || !packed.getProtocol().equals("jar")) {
            return TrainingText.near(folder);
        }
        URI jar = URI.create(packed.toString());
        try {
            return FileSystems.newFileSystem(jar, Map.of()).getPath("seeds"); // stays open until the program ends
        } catch (FileSystemAlreadyExistsException e) {
            return FileSystems.getFileSystem(jar).getPath("seeds");
        }
    }

    private TrainRun.Settings settings(Path from, Path to) {
        List<Choice.Candidate> tried = candidates.all();
        return new TrainRun.Settings(
                from,
                columns.columns(),
                columns.lenient(),
                tried.get(0).recipe(),
                tried.get(0).trainer(),
                seed,
                heldOut == HeldOutGroup.SITE,
                compact,
                calibration,
                to);
    }

    private Model train(Path from, Path to) throws IOException {
        TrainRun.Settings settings = settings(from, to);
        Findings findings = new Findings();
        boolean modelOut = OptionValues.isDash(output);
        Trained trained;
        try (Watch watch = new Watch(findings)) {
            watch.step("reading", 0, 1);
            Corpus corpus = columns.read(console, from).trainable();
            boolean fineTune = scratchOption().isEmpty() && FineTuneRun.supports(corpus);
            if (!fineTune && given(BASE_OPTIONS).isPresent()) {
                throw new InputException(
                        corpus.file(),
                        0,
                        (corpus.plain() ? "single texts" : "articles") + " labelled "
                                + String.join(", ", corpus.labels()),
                        "articles labelled on-topic and spam, which "
                                + given(BASE_OPTIONS).get() + " requires");
            }
            trained = fineTune ? fineTune(corpus, settings, watch) : fromScratch(corpus, settings, watch);
        }
        console.describe(trained.text(), modelOut || report.instead());
        if (report.isWanted()) {
            findings.add(Optional.empty(), trained.result().predictions()); // calibrated, replacing those of the folds
            report.write(console, page(trained, findings));
        }
        console.out().flush();
        return trained.result().model();
    }

    /** Holds a finished run, its summary, and a way to repeat its fit on fewer rows. */
    private record Trained(
            TrainRun.Result result, String text, LearningCurve.Learner learner, Optional<ModelSelection> selection) {}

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

    private Trained fineTune(Corpus corpus, TrainRun.Settings settings, Watch watch) throws IOException {
        Model model = base.readNews(console);
        String name = base.isBuiltIn()
                ? base.shown()
                : String.valueOf(Path.of(base.shown()).getFileName());
        FineTuneRun.Result run =
                FineTuneRun.run(corpus, settings, new FineTuneRun.Base(model, name, seedArticles(corpus)), watch);
        FineTuner tuner = new FineTuner(model, seed);
        return new Trained(
                run.training(),
                TrainingText.of(run, settings.data(), !OptionValues.isDash(output)),
                run.selection().fineTuned() ? tuner::fit : learner(run.training(), settings),
                Optional.of(run.selection()));
    }

    /** Returns the seeds, which were in view while the built-in model was developed. */
    private List<Article> seedArticles(Corpus corpus) throws IOException {
        if (data == null) {
            return corpus.articles();
        }
        Path folder = seeds();
        try {
            return CorpusReader.readSeeds(folder).articles();
        } catch (IOException | InputException e) {
            return List.of(); // the seeds only add a warning, and training on other data must work without them
        }
    }

    private Trained fromScratch(Corpus corpus, TrainRun.Settings settings, Watch watch) throws IOException {
        List<Choice.Candidate> tried = candidates.all();
        Optional<Choice> choice = tried.size() > 1
                ? Optional.of(Choice.of(corpus, settings, tried, (what, done, of) -> watch.step(what, done, of)))
                : Optional.empty();
        TrainRun.Settings best =
                choice.map(found -> settings.with(found.best())).orElse(settings);
        TrainRun.Result result = TrainRun.run(corpus, best, choice, watch);
        String text = TrainingText.of(
                result, choice, TrainRun.onUnseenSites(corpus, best), settings.data(), !OptionValues.isDash(output));
        return new Trained(result, text, learner(result, best), Optional.empty());
    }

    private LearningCurve.Learner learner(TrainRun.Result result, TrainRun.Settings settings) {
        return rows -> Fitter.fit(rows, result.model().recipe(), settings.trainer(), seed);
    }

    /** Shows progress, and collects the findings for a report if one was requested. */
    private final class Watch implements TrainRun.Progress, AutoCloseable {
        private final Findings findings;
        private final ProgressBar progress = new ProgressBar(console, false);

        Watch(Findings findings) {
            this.findings = findings;
        }

        @Override
        public void step(String what, int done, int of) {
            if (done < of) {
                progress.step((double) done / of, what);
            }
        }

        @Override
        public void close() {
            progress.close();
        }

        @Override
        public void fold(Optional<Model> model, List<Prediction> predictions) {
            if (report.isWanted()) {
                findings.add(model, predictions);
            }
        }
    }

    private Report page(Trained trained, Findings findings) {
        TrainRun.Result result = trained.result();
        boolean heldOutScores = !result.evaluation().onTrainingData();
        Optional<LearningCurve> curve = Optional.empty();
        if (!noLearningCurve && heldOutScores) {
            console.say("learning curve");
            Set<String> known = Set.copyOf(result.evaluation().leaked());
            Corpus unseen = result.corpus().without(known);
            Split split = known.isEmpty()
                    ? result.split()
                    : heldOut == HeldOutGroup.SITE ? Split.bySite(unseen, seed) : Split.of(unseen, seed);
            curve = Optional.of(LearningCurve.of(unseen, split, trained.learner(), seed));
        }
        Report page = new Report(
                result.corpus(),
                heldOutScores ? Optional.of(result.split()) : Optional.empty(),
                result.evaluation(),
                result.predictions(),
                result.model(),
                findings,
                curve,
                result.warnings(),
                ReportOption.command(spec));
        return trained.selection().map(page::withSelection).orElse(page);
    }
}
