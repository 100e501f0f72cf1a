package org.parasift.bench.accuracy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.parasift.bench.process.ProcessRun;
import org.parasift.bench.process.Programs;
import org.parasift.bench.report.ScoreReport;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.train.corpus.MultiLabelCorpus;

/** Trains Parasift and each baseline as whole programs, one after the other, and scores them on the same test set. */
public final class MultiLabelBenchmark {
    private static final int PREDICTION_RUNS = 5;

    private final Path launcher;
    private final List<Baseline> baselines;
    private final int predictionRuns;
    private final Consumer<String> say;

    MultiLabelBenchmark(Path launcher, List<Baseline> baselines, int predictionRuns, Consumer<String> say) {
        this.launcher = launcher;
        this.baselines = List.copyOf(baselines);
        this.predictionRuns = predictionRuns;
        this.say = say;
    }

    /**
     * Selects Parasift and the baselines that are installed.
     *
     * @param root the project folder
     * @param quick whether to try one setting per baseline and time one prediction run
     * @param say receives progress messages
     */
    public static MultiLabelBenchmark here(Path root, boolean quick, Consumer<String> say) throws IOException {
        List<Baseline> baselines = Baseline.installed(root, say).stream()
                .map(baseline -> quick ? baseline.withFirstSetting() : baseline)
                .toList();
        Path launcher = root.resolve("parasift").toAbsolutePath();
        return new MultiLabelBenchmark(launcher, baselines, quick ? 1 : PREDICTION_RUNS, say);
    }

    /**
     * Runs all systems. None of them sees a label of the test set.
     *
     * @throws IOException if the data cannot be read or a program fails
     */
    public ScoreReport run(Path trainFile, Path testFile) throws IOException {
        MultiLabelCorpus train = MultiLabelCorpus.read(trainFile);
        MultiLabelCorpus test = MultiLabelCorpus.read(testFile).spelledLike(train.labels());
        List<String> texts =
                IntStream.range(0, test.size()).mapToObj(test::text).toList();
        Path folder = Files.createTempDirectory("parasift-bench");
        try {
            Result parasift = runParasift(trainFile, texts, folder);
            List<Result> others = new ArrayList<>();
            for (Baseline baseline : baselines) {
                BaselineRun run = new BaselineRun(baseline, train, folder, predictionRuns, say);
                others.add(run.withDefaults(texts));
                others.add(run.tuned(texts));
            }
            return new MultiLabelReport(train, test, parasift, others).toReport(predictionRuns);
        } finally {
            Programs.delete(folder);
        }
    }

    private Result runParasift(Path trainFile, List<String> texts, Path folder) throws IOException {
        say.accept("parasift train --multi-label");
        String program = launcher.toString();
        Path model = folder.resolve("parasift.psm");
        Path printed = folder.resolve("printed");
        Path lines = Files.write(
                folder.resolve("texts.txt"),
                texts.stream().map(Preprocessing.UNCHANGED::of).toList());
        List<String> train = List.of(program, "train", trainFile.toString(), "--multi-label", "-o", model.toString());
        List<String> predict = List.of(
                program, "predict", lines.toString(), "-m", model.toString(), "--from", "lines", "--to", "labels");

        ProcessRun.of(List.of(program, "--version"), printed); // builds the program if it is out of date
        Result.Cost cost = Result.Cost.measure(train, model, predict, printed, predictionRuns);
        List<List<String>> predicted = Result.readLines("Parasift", printed, texts.size()).stream()
                .map(line -> line.isEmpty() ? List.<String>of() : List.of(line.split(MultiLabelCorpus.SEPARATOR, -1)))
                .toList();
        String trainer = MultiLabelClassifier.load(model).model().manifest().get("trainer");
        return new Result("Parasift", "defaults: " + trainer, "chosen by its own cross-validation", predicted, cost, 0);
    }
}
