package org.parasift.bench.process;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.bench.process.ProcessTimer.Task;
import org.parasift.bench.process.ProcessTimer.Workload;
import org.parasift.bench.report.BenchException;
import org.parasift.bench.report.Measurement;
import org.parasift.bench.report.Report;
import org.parasift.bench.report.RunInfo;
import org.parasift.bench.text.LabelledText;
import org.parasift.io.internal.numerals.NumberFormats;

/**
 * How fast are whole programs at training and prediction, including start-up and model loading? Runs are interleaved,
 * so that changes in machine speed affect all systems alike. Reports the median and range of each.
 *
 * @param train the training rows
 * @param test the rows to classify, repeated to reach {@code bytes}
 * @param bytes the minimum size of the file to classify
 * @param pairs the number of prediction runs per system
 */
public record EndToEnd(
        List<LabelledText> train, List<LabelledText> test, long bytes, int pairs, List<Competitor> competitors) {
    private static final String ACCURACY = "right";
    private static final String TRAIN = "How fast is training, from labelled file to model file?";
    private static final String PREDICT = "How fast is prediction, from text file to labels?";
    private static final String EVALUATE = "How fast is evaluation compared with prediction?";

    /** Selects Parasift and the baselines that are installed. */
    public static EndToEnd here(
            List<LabelledText> train,
            List<LabelledText> test,
            long bytes,
            int pairs,
            Path root,
            Optional<String> trainer) {
        return new EndToEnd(oneLine(train), oneLine(test), bytes, pairs, Competitor.all(root, trainer));
    }

    /** Adds the system {@code fasttext-own} with settings such as {@code -lr 1 -epoch 25}. */
    public EndToEnd andFastText(String settings) {
        List<Competitor> more = new ArrayList<>(competitors);
        more.add(Competitor.ownFastText(settings));
        return new EndToEnd(train, test, bytes, pairs, more);
    }

    /** Keeps the named systems, or all of them if the list is empty. */
    public EndToEnd only(List<String> names) {
        List<Competitor> some = competitors.stream()
                .filter(system -> names.isEmpty() || names.contains(system.name()))
                .toList();
        if (some.size() < names.size()) {
            throw new BenchException(String.join(", ", names) + ": unknown or not installed (available: "
                    + competitors.stream().map(Competitor::name).collect(Collectors.joining(", ")) + ")");
        }
        return new EndToEnd(train, test, bytes, pairs, some);
    }

    /**
     * Measures training and prediction.
     *
     * @param trainings the number of training runs per system
     * @param say receives progress messages
     * @throws IOException if a program fails or does not give one label per text
     */
    public Report run(RunInfo info, int trainings, Consumer<String> say) throws IOException {
        Path folder = Files.createTempDirectory("parasift-bench");
        try {
            return run(info, trainings, folder, say);
        } finally {
            Programs.delete(folder);
        }
    }

    private Report run(RunInfo info, int trainings, Path folder, Consumer<String> say) throws IOException {
        Competitor.Inputs inputs = Competitor.Inputs.write(folder, LabelledText.shuffled(train));
        List<String> expected = writeTexts(inputs.texts());
        long trainBytes = LabelledText.utf8Bytes(train);
        ProcessTimer timer = new ProcessTimer(folder.resolve("printed"), say);

        List<Competitor> trainers =
                competitors.stream().filter(Competitor::trains).toList();
        List<Task> training = trainers.stream()
                .map(it -> new Task(
                        it.name(),
                        it.trainLabel(),
                        it.ours(),
                        it.train().apply(inputs),
                        printed -> Map.of("model MB", ProcessTimer.megabytes(Files.size(it.model(inputs))))))
                .toList();
        List<Measurement> trained = timer.measure(
                new Workload("EndToEnd train", TRAIN, trainBytes, "texts", train.size()), training, trainings);

        List<Task> predicting = competitors.stream()
                .map(it -> new Task(
                        it.name(),
                        it.label(),
                        it.ours(),
                        it.predict().apply(inputs),
                        printed -> Map.of(
                                ACCURACY,
                                NumberFormats.fixed((double) it.right(printed, expected) / expected.size(), 4))))
                .toList();
        long textBytes = Files.size(inputs.texts());
        List<Measurement> predicted = timer.measure(
                new Workload("EndToEnd predict", PREDICT, textBytes, "texts", expected.size()), predicting, pairs);
        List<Measurement> all = new ArrayList<>();
        trained.forEach(system -> all.add(withAccuracy(system, predicted)));
        all.addAll(predicted);

        List<Task> evaluating = trainers.stream()
                .filter(Competitor::ours)
                .flatMap(it -> Stream.of("evaluate", "classify")
                        .map(name -> new Task(name, "parasift " + name, true, it.onTrainingRows(name, inputs))))
                .toList();
        all.addAll(timer.measure(
                new Workload("EndToEnd evaluate", EVALUATE, trainBytes, "texts", train.size()), evaluating, pairs));
        return new Report(info, all, timer.raw());
    }

    /** Adds the accuracy of a system's model to its training time. */
    private static Measurement withAccuracy(Measurement training, List<Measurement> predictions) {
        return predictions.stream()
                .filter(prediction -> prediction.name().equals(training.name()))
                .flatMap(prediction -> Stream.ofNullable(prediction.more().get(ACCURACY)))
                .map(accuracy -> training.with(ACCURACY, accuracy))
                .findFirst()
                .orElse(training);
    }

    /** Repeats the texts until the file is large enough, and returns their labels. */
    private List<String> writeTexts(Path file) throws IOException {
        List<String> labels = new ArrayList<>();
        try (BufferedWriter lines = Files.newBufferedWriter(file)) {
            for (long size = 0; size < bytes; ) {
                for (LabelledText row : test) {
                    lines.write(row.text());
                    lines.write('\n');
                    size += row.text().length();
                    labels.add(row.label());
                }
            }
        }
        return labels;
    }

    /**
     * Removes line breaks and quotes from texts and spaces from labels, so that every system reads the same data. Skips
     * texts without letters.
     */
    private static List<LabelledText> oneLine(List<LabelledText> rows) {
        return rows.stream()
                .map(row -> new LabelledText(
                        Competitor.oneWord(row.label()),
                        row.text()
                                .replaceAll("[\\p{Cntrl}\\p{Z}\"\\u0085]+", " ")
                                .strip()))
                .filter(row -> row.text().codePoints().anyMatch(Character::isLetterOrDigit))
                .toList();
    }
}
