package org.parasift.bench.process;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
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

    private Report run(RunInfo info, int trainings, Path folder, Consumer<String> say) throws IOException {
        Competitor.Inputs inputs = Competitor.Inputs.write(folder, LabelledText.shuffled(train));
        List<String> expected = writeTexts(inputs.texts());
        ArrayNode raw = JsonNodeFactory.instance.arrayNode();
        List<Measurement> measurements = new ArrayList<>();
        List<Competitor> training =
                competitors.stream().filter(Competitor::trains).toList();
        Map<String, List<ProcessRun>> trained = new HashMap<>();
        for (int round = 1; round <= trainings; round++) {
            for (Competitor competitor : training) {
                say.accept(competitor.name() + ": train, " + round + " of " + trainings);
                ProcessRun run = ProcessRun.of(competitor.train().apply(inputs), folder.resolve("printed"));
                note(raw, competitor, "train", run);
                trained.computeIfAbsent(competitor.name(), k -> new ArrayList<>())
                        .add(run);
            }
        }
        for (Competitor competitor : training) {
            measurements.add(measurement(
                    "EndToEnd train",
                    "How fast is training, from labelled file to model file?",
                    competitor.name(),
                    competitor.ours(),
                    competitor.trainLabel(),
                    LabelledText.utf8Bytes(train),
                    train.size(),
                    trained.getOrDefault(competitor.name(), List.of()),
                    Map.of("model MB", megabytes(Files.size(competitor.model(inputs))))));
        }
        Map<String, List<ProcessRun>> runs = new HashMap<>();
        Map<String, Integer> right = new HashMap<>();
        for (int pair = 1; pair <= pairs; pair++) {
            for (Competitor competitor : competitors) {
                say.accept(competitor.name() + ": predict, " + pair + " of " + pairs);
                Path printed = folder.resolve("printed");
                ProcessRun run = ProcessRun.of(competitor.predict().apply(inputs), printed);
                note(raw, competitor, "predict", run);
                runs.computeIfAbsent(competitor.name(), k -> new ArrayList<>()).add(run);
                right.put(competitor.name(), competitor.right(printed, expected));
            }
        }
        for (Competitor competitor : competitors) {
            double share = (double) right.getOrDefault(competitor.name(), 0) / expected.size();
            measurements.add(measurement(
                    "EndToEnd predict",
                    "How fast is prediction, from text file to labels?",
                    competitor.name(),
                    competitor.ours(),
                    competitor.label(),
                    Files.size(inputs.texts()),
                    expected.size(),
                    runs.getOrDefault(competitor.name(), List.of()),
                    Map.of("right", String.format(Locale.ROOT, "%.4f", share))));
        }
        for (Competitor competitor : training) {
            if (competitor.ours()) {
                measurements.addAll(evaluateBesideClassify(competitor, inputs, raw, say));
            }
        }
        return new Report(info, measurements, raw);
    }

    private List<Measurement> evaluateBesideClassify(
            Competitor ours, Competitor.Inputs inputs, ArrayNode raw, Consumer<String> say) throws IOException {
        Map<String, List<ProcessRun>> runs = new LinkedHashMap<>();
        for (int pair = 1; pair <= pairs; pair++) {
            for (String verb : List.of("evaluate", "classify")) {
                say.accept(ours.name() + ": " + verb + " the training rows, " + pair + " of " + pairs);
                ProcessRun run = ProcessRun.of(
                        ours.onTrainingRows(verb, inputs), inputs.folder().resolve("printed"));
                note(raw, ours, verb, run);
                runs.computeIfAbsent(verb, first -> new ArrayList<>()).add(run);
            }
        }
        return runs.entrySet().stream()
                .map(verb -> measurement(
                        "EndToEnd evaluate",
                        "How fast is evaluation compared with prediction?",
                        verb.getKey(),
                        true,
                        "parasift " + verb.getKey(),
                        LabelledText.utf8Bytes(train),
                        train.size(),
                        verb.getValue(),
                        Map.of()))
                .toList();
    }

    private static Measurement measurement(
            String group,
            String question,
            String name,
            boolean ours,
            String label,
            long bytes,
            long texts,
            List<ProcessRun> runs,
            Map<String, String> columns) {
        double[] seconds = runs.stream().mapToDouble(ProcessRun::seconds).toArray();
        double median = Comparison.median(seconds); // sorts
        double slowest = seconds[seconds.length - 1];
        double peak = Comparison.median(
                runs.stream().mapToDouble(ProcessRun::peakBytes).toArray());
        double cpu = Comparison.median(
                runs.stream().mapToDouble(ProcessRun::cpuSeconds).toArray());
        Map<String, String> more = new TreeMap<>(columns);
        String range = seconds.length == 1 ? "%.2f" : "%.2f (%.2f–%.2f)";
        more.put("seconds", String.format(Locale.ROOT, range, median, seconds[0], slowest));
        more.put("CPU s", String.format(Locale.ROOT, "%.2f", cpu));
        more.put("peak MB", megabytes((long) peak));
        double megabytes = bytes / 1e6;
        return new Measurement(
                group,
                question,
                name,
                label,
                ours,
                "MB/s",
                megabytes / median,
                megabytes / slowest,
                megabytes / seconds[0],
                "texts",
                texts / median,
                -1,
                -1,
                more);
    }

    private static void note(ArrayNode raw, Competitor competitor, String what, ProcessRun run) {
        raw.addObject()
                .put("system", competitor.name())
                .put("what", what)
                .put("seconds", run.seconds())
                .put("cpuSeconds", run.cpuSeconds())
                .put("peakBytes", run.peakBytes());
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
