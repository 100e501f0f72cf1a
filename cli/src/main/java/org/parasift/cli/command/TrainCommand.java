package org.parasift.cli.command;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.cli.output.ProgressBar;
import org.parasift.cli.output.TrainingText;
import org.parasift.train.CalibrationMethod;
import org.parasift.train.Choice;
import org.parasift.train.TrainRun;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.eval.Prediction;
import org.parasift.train.fit.Fitter;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.xgboost.XGBoostLibrary;
import org.parasift.train.io.AtomicFile;
import org.parasift.train.report.Findings;
import org.parasift.train.report.LearningCurve;
import org.parasift.train.report.Report;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Trains a model and scores it on held-out folds. */
@Command(
        name = "train",
        description = "Trains a model on labelled data, scores it on held-out parts, and writes it.",
        footer = """

                Examples:
                  parasift train
                  parasift train articles.csv -o articles.psm --report articles.html
                  parasift train articles.csv --held-out site -o articles.psm
                  parasift train topics.csv --label-column topic --trainer 'liblinear(cost=0.5)' -o topics.psm
                  parasift train articles.csv --trainer 'liblinear(loss=logistic|svm,cost=0.3|1|3)' --trainer logistic
                  parasift train topics.csv --label-column topic --compact -o small.psm
                  parasift train --preset news articles.csv --unlabelled crawl/ -o mine.psm
                  parasift train --shipped DIR -o news.psm""")
final class TrainCommand extends Verb {
    @Parameters(arity = "0..1", paramLabel = "DATA", description = DataOptions.DATA + " Default: the seeds.")
    private @Nullable Path data;

    @Option(
            names = {"-o", "--output"},
            converter = OptionValues.ModelPath.class,
            paramLabel = "MODEL.psm",
            description = "The model; beside NAME.psm go NAME.manifest.json and NAME.metrics.json, but not with"
                    + " --preset and --shipped (default: model/parasift.psm with manifest.json and metrics.json); -"
                    + " for standard output, the scores go to standard error then.")
    private @Nullable Path output;

    @Mixin
    private final CandidateOptions candidates = new CandidateOptions();

    @Option(names = "--seed", paramLabel = "N", description = "Of every random choice (default: 1).")
    private long seed = 1;

    @Option(
            names = "--held-out",
            paramLabel = "WHAT",
            description = "What the scores are of: article, for sites that the model knows, or site, for sites that it"
                    + " has never seen, which wants a column site (default: article).")
    private HeldOutGroup heldOut = HeldOutGroup.ARTICLE;

    @Option(
            names = "--compact",
            arity = "0..1",
            paramLabel = "N",
            fallbackValue = "180000",
            description = "Keep the N weightiest features (default N: 180000), with weights of 8 bits.")
    private int compact;

    @Option(
            names = "--calibration",
            paramLabel = "HOW",
            description = "How probabilities are corrected: none, platt, isotonic, or auto, the best of them on"
                    + " held-out folds (default: auto).")
    private CalibrationMethod calibration = CalibrationMethod.AUTO;

    @Option(
            names = "--preset",
            paramLabel = "news",
            description = "The recipe of the built-in model on your own labelled articles (labels on-topic and spam);"
                    + " wants --unlabelled, and takes many minutes.")
    private @Nullable Preset preset;

    @Option(
            names = "--unlabelled",
            paramLabel = "DIR",
            description = "For --preset: a folder or file of articles without labels, of any format that classify"
                    + " reads; sub-folders named as sites. May be repeated.")
    private List<String> unlabelled = new ArrayList<>();

    @Option(
            names = "--shipped",
            paramLabel = "DIR",
            description =
                    "Make the built-in model once more from the folder with its data (default of -o: model/news.psm).")
    private @Nullable Path shipped;

    @Mixin
    private final ReportOption report = new ReportOption();

    @Option(
            names = "--no-learning-curve",
            description = "Leave the learning curve out of the page; it takes about as long as the training.")
    private boolean noLearningCurve;

    @Mixin
    private final DataOptions columns = new DataOptions();

    /** What is held out as a whole, with all that shares sentences with it. */
    enum HeldOutGroup {
        ARTICLE,
        SITE
    }

    /** Whole recipes. */
    enum Preset {
        /** That of the built-in model. */
        NEWS
    }

    @Override
    int run() throws IOException {
        Path from = data == null ? seeds() : data;
        boolean modelOut = OutputOptions.isDash(output);
        check(!modelOut || !report.instead(), "-o - and --report - exclude each other");
        check(output == null || modelOut || !AtomicFile.isDevice(output), "-o " + output + " is no file");
        if (shipped != null || preset != null) {
            check(shipped == null || (preset == null && data == null), "--shipped takes neither --preset nor DATA");
            check(!report.isWanted(), "--report is for models of other recipes");
            Path news = TrainingText.near(console.root().resolve("model").resolve("news.psm"));
            NewsTraining training = new NewsTraining(console, seed, output == null ? news : output);
            if (shipped != null) {
                return training.shipped(shipped);
            }
            check(data != null && !unlabelled.isEmpty(), "--preset news wants DATA and --unlabelled DIR");
            XGBoostLibrary.require();
            return training.preset(columns.read(console, data), unlabelled);
        }
        check(unlabelled.isEmpty(), "--unlabelled goes with --preset news");
        if (!modelOut) {
            Path usual = TrainingText.near(console.root().resolve("model").resolve("parasift.psm"));
            train(from, output == null ? usual : output);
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

    /** The articles for a first try: where the launcher says, else in the project's folder, else in the program's own jar. */
    private Path seeds() throws IOException {
        String named = System.getProperty("parasift.seeds", "");
        Path folder = named.isEmpty() ? console.root().resolve("seeds") : Path.of(named);
        URL packed = TrainCommand.class.getResource("/seeds/labels.csv");
        if (Files.exists(folder) || packed == null || !packed.getProtocol().equals("jar")) {
            return TrainingText.near(folder);
        }
        // Open until the program ends.
        FileSystem jar = FileSystems.newFileSystem(URI.create(packed.toString()), Map.of());
        return jar.getPath("seeds");
    }

    private Model train(Path from, Path to) throws IOException {
        List<Choice.Candidate> tried = candidates.all();
        TrainRun.Settings settings = new TrainRun.Settings(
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
        Findings findings = new Findings();
        TrainRun.Result result;
        Optional<Choice> choice;
        try (Watch watch = new Watch(findings)) {
            watch.step("reading", 0, 1);
            Corpus corpus = columns.read(console, from);
            choice = tried.size() > 1
                    ? Optional.of(Choice.of(corpus, settings, tried, (what, done, of) -> watch.step(what, done, of)))
                    : Optional.empty();
            TrainRun.Settings best =
                    choice.map(found -> settings.with(found.best())).orElse(settings);
            result = TrainRun.run(corpus, best, choice, watch);
        }
        boolean modelOut = OutputOptions.isDash(output);
        console.describe(TrainingText.of(result, choice, from, !modelOut), modelOut || report.instead());
        if (report.isWanted()) {
            findings.add(Optional.empty(), result.predictions()); // calibrated, in the place of those of the folds
            TrainerSpec trainer = choice.map(Choice::best).orElse(tried.get(0)).trainer();
            report.write(console, page(result, findings, trainer));
        }
        console.out().flush();
        return result.model();
    }

    /** Tells a person how far it is, and collects what the page will show, if one is wanted. */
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

    private Report page(TrainRun.Result result, Findings findings, TrainerSpec trainer) {
        LearningCurve.Learner learner = rows -> Fitter.fit(rows, result.model().recipe(), trainer, seed);
        if (!noLearningCurve) {
            console.say("learning curve");
        }
        Optional<LearningCurve> curve = noLearningCurve
                ? Optional.empty()
                : Optional.of(LearningCurve.of(result.corpus(), result.split(), result.predictions(), learner, seed));
        return new Report(
                result.corpus(),
                Optional.of(result.split()),
                result.evaluation(),
                result.predictions(),
                result.model(),
                findings,
                curve,
                result.warnings(),
                ReportOption.command(spec));
    }
}
