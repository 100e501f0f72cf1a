package org.parasift.bench.process;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.bench.report.BenchException;
import org.parasift.bench.report.Comparison;
import org.parasift.bench.report.Measurement;
import org.parasift.bench.report.Report;
import org.parasift.bench.report.RunInfo;
import org.parasift.bench.text.LabelledText;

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
    private static final String TRAIN = "How fast is training, from labelled file to model file?";
    private static final String PREDICT = "How fast is prediction, from text file to labels?";
    private static final String EVALUATE = "How fast is evaluation compared with prediction?";

    /** Selects Parasift and the baselines that are installed. */
    public static EndToEnd here(
            List<LabelledText> train, List<LabelledText> test, long bytes, int pairs, Path root, String trainer) {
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

    /** Measures one training run and the prediction runs. */
    public Report run(RunInfo info, Consumer<String> say) throws IOException {
        return run(info, 1, say);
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

    /** A command to time; {@code what} names it in the raw results. */
    private record Task(Competitor system, String what, String name, String label, List<String> command) {}

    private Report run(RunInfo info, int trainings, Path folder, Consumer<String> say) throws IOException {
        Competitor.Inputs inputs = Competitor.Inputs.write(folder, LabelledText.shuffled(train));
        List<String> expected = writeTexts(inputs.texts());
        long trainBytes = LabelledText.utf8Bytes(train);
        Timer timer = new Timer(folder, JsonNodeFactory.instance.arrayNode(), say);
        List<Measurement> all = new ArrayList<>();

        List<Task> training = competitors.stream()
                .filter(Competitor::trains)
                .map(it -> new Task(
                        it, "train", it.name(), it.trainLabel(), it.train().apply(inputs)))
                .toList();
        for (Timing timing : timer.run(training, trainings, List.of())) {
            timing.columns.put("model MB", megabytes(Files.size(timing.task.system.model(inputs))));
            all.add(timing.measurement("train", TRAIN, trainBytes, train.size()));
        }

        List<Task> predicting = competitors.stream()
                .map(it -> new Task(
                        it, "predict", it.name(), it.label(), it.predict().apply(inputs)))
                .toList();
        for (Timing timing : timer.run(predicting, pairs, expected)) {
            all.add(timing.measurement("predict", PREDICT, Files.size(inputs.texts()), expected.size()));
        }

        List<Task> evaluating = training.stream()
                .map(Task::system)
                .filter(Competitor::ours)
                .flatMap(it -> Stream.of("evaluate", "classify")
                        .map(name -> new Task(it, name, name, "parasift " + name, it.onTrainingRows(name, inputs))))
                .toList();
        for (Timing timing : timer.run(evaluating, pairs, List.of())) {
            all.add(timing.measurement("evaluate", EVALUATE, trainBytes, train.size()));
        }
        return new Report(info, all, timer.raw);
    }

    private record Timer(Path folder, ArrayNode raw, Consumer<String> say) {
        /** Runs the tasks in interleaved rounds, and scores their output if labels are expected. */
        List<Timing> run(List<Task> tasks, int rounds, List<String> expected) throws IOException {
            Path printed = folder.resolve("printed");
            List<Timing> timings = tasks.stream()
                    .map(task -> new Timing(task, new ArrayList<>(), new TreeMap<>()))
                    .toList();
            for (int round = 1; round <= rounds; round++) {
                for (Timing timing : timings) {
                    Task task = timing.task;
                    say.accept(task.system.name() + ": " + task.what + ", " + round + " of " + rounds);
                    ProcessRun run = ProcessRun.of(task.command, printed);
                    timing.runs.add(run);
                    raw.addObject()
                            .put("system", task.system.name())
                            .put("what", task.what)
                            .put("seconds", run.seconds())
                            .put("cpuSeconds", run.cpuSeconds())
                            .put("peakBytes", run.peakBytes());
                    if (!expected.isEmpty()) {
                        double accuracy = (double) task.system.right(printed, expected) / expected.size();
                        timing.columns.put("right", String.format(Locale.ROOT, "%.4f", accuracy));
                    }
                }
            }
            return timings;
        }
    }

    private record Timing(Task task, List<ProcessRun> runs, Map<String, String> columns) {
        Measurement measurement(String group, String question, long bytes, long texts) {
            DoubleSummaryStatistics seconds = runs.stream().collect(Collectors.summarizingDouble(ProcessRun::seconds));
            double median = median(ProcessRun::seconds);
            String range = runs.size() == 1 ? "%.2f" : "%.2f (%.2f–%.2f)";
            columns.put("seconds", String.format(Locale.ROOT, range, median, seconds.getMin(), seconds.getMax()));
            columns.put("CPU s", String.format(Locale.ROOT, "%.2f", median(ProcessRun::cpuSeconds)));
            columns.put("peak MB", megabytes((long) median(ProcessRun::peakBytes)));
            double megabytes = bytes / 1e6;
            return new Measurement(
                    "EndToEnd " + group,
                    question,
                    task.name,
                    task.label,
                    task.system.ours(),
                    "MB/s",
                    megabytes / median,
                    megabytes / seconds.getMax(),
                    megabytes / seconds.getMin(),
                    "texts",
                    texts / median,
                    -1,
                    -1,
                    columns);
        }

        private double median(ToDoubleFunction<ProcessRun> value) {
            return Comparison.median(runs.stream().mapToDouble(value).toArray());
        }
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

    private static String megabytes(long bytes) {
        return bytes == 0 ? "–" : String.format(Locale.ROOT, "%.1f", bytes / 1e6);
    }
}
