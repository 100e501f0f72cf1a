package org.parasift.builder.bench.learning;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.parasift.bench.report.BenchException;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.train.Training;
import org.parasift.train.TrainingResult;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.markup.JsonLines;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.TrainingData;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.route.Route;
import org.parasift.train.internal.route.Routes;

/** Compares the default run of {@code train} with a sentence encoder, on sets that people labelled for their own research. */
final class OwnLabelsRun {
    private static final int FEW_ROWS = 100;
    private static final int TIMED_TEXTS = 100;

    private final Path encoderFolder;
    private final Path model;

    /** The results by set, with few training rows and with all. */
    private final Map<String, Result> few = new TreeMap<>();

    private final Map<String, Result> all = new TreeMap<>();

    private final Map<String, Times> times = new TreeMap<>();

    /** The milliseconds per text of the default model and of the encoder. */
    private record Times(double usual, double encoding) {}

    /** The macro F1 of the default run and of that with the encoder, and the recipe that the latter chose. */
    private record Result(int rows, double usual, double encoder, String chosen) {}

    /** Prepares a run that writes its models to a temporary folder. */
    OwnLabelsRun(Path encoderFolder, Path folder) {
        this.encoderFolder = encoderFolder;
        this.model = folder.resolve("own-labels.psm");
    }

    /** Measures the sets of a file, and adds its hash and the encoder's to {@code hashes}. */
    List<Table> run(Path file, Map<String, String> hashes, Consumer<String> progress) throws IOException {
        Map<String, List<Example>> train = new TreeMap<>();
        Map<String, List<Example>> test = new TreeMap<>();
        JsonLines.read(file, List.of("set", "part", "label", "text"), hashes, (row, line) -> {
            Map<String, List<Example>> part = row.get("part").asText().equals("train") ? train : test;
            part.computeIfAbsent(row.get("set").asText(), set -> new ArrayList<>())
                    .add(Example.ofText(
                            Long.toString(line),
                            row.get("text").asText().strip(),
                            row.get("label").asText(),
                            ""));
        });
        if (train.isEmpty() || !train.keySet().equals(test.keySet())) {
            throw new BenchException(file + ": training rows of " + train.keySet() + " and test rows of "
                    + test.keySet() + " (expected both for each set)");
        }
        for (Map.Entry<String, List<Example>> set : train.entrySet()) {
            progress.accept(set.getKey());
            SentenceEncoder encoder = SentenceEncoder.forTraining(encoderFolder, null);
            hashes.put(
                    encoder.reference().name() + "/" + encoder.reference().graph() + " with its tokenizer",
                    encoder.reference().hash());
            measure(set.getKey(), set.getValue(), Objects.requireNonNull(test.get(set.getKey())), encoder);
        }
        return List.of(means(), bySet(), timeTable());
    }

    /** Both sizes share the encoder, so that each text is encoded once. */
    private void measure(String set, List<Example> train, List<Example> test, SentenceEncoder encoder)
            throws IOException {
        encoder.encodeAll(texts(test), (done, total) -> {});
        Corpus first = corpus(train.stream().limit(FEW_ROWS).toList());
        if (first.labels().size() > 1) {
            few.put(set, compare(first, test, encoder));
        }
        all.put(set, compare(corpus(train), test, encoder));
        List<String> timed = texts(test).stream().limit(TIMED_TEXTS).toList();
        times.put(
                set,
                new Times(
                        milliseconds(timed, ParagraphClassifier.load(model)::classifyText),
                        milliseconds(timed, encoder.folder().load()::encode)));
    }

    /** Trains both systems, and leaves the default one in the model file. */
    private Result compare(Corpus train, List<Example> test, SentenceEncoder encoder) throws IOException {
        encoder.fit(texts(train.counted()), (done, total) -> {});
        TrainingOptions options = TrainingOptions.builder()
                .scratchOption("--encoder")
                .vectors(VectorTable.ofEncoder(encoder))
                .build();
        Route<Outcome> route = Routes.select(TrainingData.of(train, CsvColumns.USUAL), options);
        Outcome.FromScratch encoded = (Outcome.FromScratch) route.train(Progress.NONE);
        TrainingResult plain = Training.of(train).fromScratch().run();
        plain.save(model);
        String recipe = encoded.choice().best().name();
        return new Result(train.counted().size(), macroF1(plain.model(), test), macroF1(encoded.model(), test), recipe);
    }

    private static double macroF1(Model trained, List<Example> test) {
        List<String> labels = Stream.concat(
                        trained.labels().stream(), test.stream().map(Example::label))
                .distinct()
                .sorted()
                .toList();
        return Scores.of(labels, Prediction.of(ParagraphClassifier.of(trained), labels, test), 1, Intervals.NONE)
                .macroF1();
    }

    private static double milliseconds(List<String> texts, Consumer<String> work) {
        ThreadMXBean clock = ManagementFactory.getThreadMXBean();
        long start = clock.getCurrentThreadCpuTime();
        texts.forEach(work);
        return (clock.getCurrentThreadCpuTime() - start) / 1e6 / texts.size();
    }

    private Table means() {
        List<List<Object>> rows = new ArrayList<>(meanRows(FEW_ROWS + " rows", few.values()));
        rows.addAll(meanRows("All rows", all.values()));
        return new Table(
                        "A sentence encoder on real labels",
                        "Mean macro F1 on the test rows of sets that people labelled: train alone, and with --encoder "
                                + encoderFolder.getFileName()
                                + ". The settings of both were selected on these sets, so the scores are optimistically biased.",
                        "Training | System | Macro F1",
                        rows)
                .withChart("Macro F1, higher is better", "Macro F1", "System", "Training");
    }

    private static List<List<Object>> meanRows(String size, Collection<Result> results) {
        String group = size + ", " + results.size() + " sets";
        return List.of(
                List.of(group, "Default", figure(mean(results, Result::usual))),
                List.of(group, TableValue.strong("With the encoder"), figure(mean(results, Result::encoder))));
    }

    private Table bySet() {
        List<List<Object>> rows = new ArrayList<>();
        for (Map<String, Result> size : List.of(few, all)) {
            size.forEach((set, result) -> rows.add(
                    List.of(set, result.rows(), figure(result.usual()), figure(result.encoder()), result.chosen())));
        }
        return new Table(
                "Macro F1 of each set",
                "One run on the first " + FEW_ROWS
                        + " training rows, if they have two labels, and one on all. The last column is the recipe that the run with the encoder saved.",
                "Set | Training rows | Default | With the encoder | Chosen",
                rows);
    }

    private Table timeTable() {
        List<List<Object>> rows = new ArrayList<>();
        times.forEach((set, own) -> rows.add(timeRow(set, List.of(own))));
        rows.add(timeRow(TableValue.strong("Mean"), times.values()));
        return new Table(
                "Time per text",
                "CPU time of one thread, on the first " + TIMED_TEXTS
                        + " test rows. A model with the encoder takes about the sum of both times.",
                "Set | Default model (ms) | Encoding (ms)",
                rows);
    }

    private static List<Object> timeRow(Object name, Collection<Times> times) {
        return List.of(
                name, figure(mean(times, Times::usual)), TableValue.formatted("%.1f", mean(times, Times::encoding)));
    }

    private static <T> double mean(Collection<T> items, ToDoubleFunction<T> value) {
        return items.stream().mapToDouble(value).average().orElse(0);
    }

    private static TableValue figure(double value) {
        return TableValue.formatted("%.3f", value);
    }

    private static List<String> texts(List<Example> rows) {
        return rows.stream().map(Example::text).toList();
    }

    private static Corpus corpus(List<Example> rows) {
        return new Corpus(
                "own-labels",
                "own-labels",
                true,
                rows.stream().map(Example::article).toList(),
                rows,
                new TreeMap<>(),
                0);
    }
}
