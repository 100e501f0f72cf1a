package org.parasift.train.eval;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.MultiLabelPrediction;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.internal.data.RowIds;
import org.parasift.train.internal.metrics.LabelIndex;

/**
 * Lists every scored row with its prediction, in the order in which to check the labels. Immutable.
 *
 * <p>The errors come first, and then the other rows. Both start with the row whose actual label the model finds least
 * probable, because that label is the most likely to be wrong. Ties keep the order of the data.
 *
 * {@snippet :
 * Evaluation evaluation = Evaluation.of(classifier, test);
 * HeldOutPredictions.of(evaluation, test).write(Path.of("predictions.csv"));
 * }
 */
public final class HeldOutPredictions {
    private static final Comparator<HeldOutRow> ORDER =
            Comparator.comparing((HeldOutRow row) -> !row.isWrong()).thenComparingDouble(HeldOutRow::labelProbability);

    private final Corpus corpus;
    private final List<HeldOutRow> rows;
    private final PredictionsTable table;

    private HeldOutPredictions(Corpus corpus, Stream<HeldOutRow> rows, PredictionsTable.LabelCells cells) {
        this.corpus = corpus;
        this.rows = rows.sorted(ORDER).toList();
        this.table = new PredictionsTable(corpus, this.rows, cells);
    }

    /**
     * Lists the predictions of an evaluation.
     *
     * @param evaluation the evaluation of a classifier, or of a cross-validation
     * @param data the labelled data that was evaluated
     * @return one row per prediction
     */
    public static HeldOutPredictions of(Evaluation evaluation, Corpus data) {
        LabelIndex labels = new LabelIndex(evaluation.scores().labels());
        RowIds ids = new RowIds(data);
        Stream<HeldOutRow> rows = inOrderOf(data, evaluation.predictions())
                .map(prediction -> new HeldOutRow(
                        ids.of(prediction.example()),
                        prediction.example(),
                        List.of(prediction.example().label()),
                        List.of(prediction.label()),
                        List.of(prediction.probabilities().get(labels.of(prediction.label()))),
                        prediction
                                .probabilities()
                                .get(labels.of(prediction.example().label()))));
        return new HeldOutPredictions(data, rows, new PredictionsTable.OneLabel());
    }

    /** Cross-validation returns its predictions fold by fold. */
    private static Stream<Prediction> inOrderOf(Corpus data, List<Prediction> predictions) {
        Map<String, Integer> positions = IntStream.range(0, data.articles().size())
                .boxed()
                .collect(Collectors.toMap(i -> data.articles().get(i).id(), Function.identity(), Math::min));
        return predictions.stream()
                .sorted(Comparator.comparing(
                        Prediction::example,
                        Comparator.comparingInt((Example row) ->
                                        positions.getOrDefault(row.article().id(), 0))
                                .thenComparingInt(Example::paragraph)));
    }

    /**
     * Predicts the labels of texts, as {@link MultiLabelScores#of(MultiLabelClassifier, MultiLabelCorpus)} does.
     *
     * @param classifier the classifier
     * @param data the test data
     * @return one row per text
     */
    public static HeldOutPredictions of(MultiLabelClassifier classifier, MultiLabelCorpus data) {
        MultiLabelCorpus corpus = data.spelledLike(classifier.labels());
        return of(classifier.labels(), corpus, text -> {
            MultiLabelPrediction prediction = classifier.predict(corpus.input(text));
            return new Predicted(prediction.labels(), prediction::probability);
        });
    }

    /**
     * An existing multi-label prediction for one text.
     *
     * @param labels the predicted labels, the most probable first
     * @param probability gives the probability of any label, and 0 for one that the model does not know
     */
    public record Predicted(List<String> labels, ToDoubleFunction<String> probability) {}

    /**
     * Lists existing multi-label predictions, such as those from cross-validation.
     *
     * @param labels all labels of the model
     * @param data the labelled data
     * @param predictions gives the prediction for the index of a text, on any thread
     * @return one row per text
     */
    public static HeldOutPredictions of(
            List<String> labels, MultiLabelCorpus data, IntFunction<Predicted> predictions) {
        RowIds ids = new RowIds(data.texts());
        Stream<HeldOutRow> rows = IntStream.range(0, data.size())
                .parallel()
                .mapToObj(text -> row(labels, data, ids, text, predictions.apply(text)));
        return new HeldOutPredictions(data.texts(), rows, new PredictionsTable.LabelList(data.separator()));
    }

    private static HeldOutRow row(
            List<String> labels, MultiLabelCorpus data, RowIds ids, int text, Predicted predicted) {
        Example example = data.texts().counted().get(text);
        List<String> actual = data.labels(text);
        ToDoubleFunction<String> probability = predicted.probability();
        double leastPresent = actual.stream().mapToDouble(probability).min().orElse(1);
        double mostAbsent = labels.stream()
                .filter(label -> !actual.contains(label))
                .mapToDouble(probability)
                .max()
                .orElse(0);
        return new HeldOutRow(
                ids.of(example),
                example,
                actual,
                predicted.labels(),
                predicted.labels().stream().map(probability::applyAsDouble).toList(),
                Math.min(leastPresent, 1 - mostAbsent));
    }

    /** {@return every scored row, the most confident errors first} */
    public List<HeldOutRow> rows() {
        return rows;
    }

    /** {@return the rows whose prediction is wrong, the most confident first} */
    public List<HeldOutRow> errors() {
        return rows.stream().takeWhile(HeldOutRow::isWrong).toList();
    }

    /**
     * Writes the rows as labelled data that can be corrected and trained on. The columns are {@code id}, {@code text},
     * {@code label}, {@code parasift_label} and {@code parasift_probability}, followed by the other columns that
     * training has read, such as {@code article} and {@code paragraph}. The file's permissions are at least as strict
     * as those of the data.
     *
     * @param file CSV, unless its name ends in {@code .tsv}, {@code .jsonl} or {@code .json}. A further {@code .gz},
     *     {@code .zst} or {@code .xz} compresses it.
     * @throws IllegalArgumentException if the file is the labelled data, or is named like a format that cannot be
     *     written, such as {@code .xlsx}
     * @throws IOException if the file cannot be written
     */
    public void write(Path file) throws IOException {
        Objects.requireNonNull(file, "file is null");
        List<String> inputs = corpus.files();
        for (String input : inputs) {
            if (wouldReplace(file, Path.of(input))) {
                throw new IllegalArgumentException(
                        file + ": the predictions would overwrite the input " + input + " (choose another name)");
            }
        }
        table.write(file, InputPermissions.of(inputs));
    }

    private static boolean wouldReplace(Path file, Path input) throws IOException {
        return Files.exists(file)
                && Files.exists(input)
                && (Files.isDirectory(input)
                        ? file.toRealPath().startsWith(input.toRealPath())
                        : Files.isSameFile(file, input));
    }

    /** Returns a summary, such as {@code 400 rows, 31 errors}. */
    @Override
    public String toString() {
        return NumberFormats.count(rows.size(), "row") + ", " + NumberFormats.count(errors().size(), "error");
    }
}
