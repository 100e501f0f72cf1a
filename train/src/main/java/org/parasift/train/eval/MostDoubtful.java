package org.parasift.train.eval;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.MultiLabelPrediction;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.internal.doubt.DoubtfulRows;
import org.parasift.train.internal.doubt.Margin;

/**
 * Selects the unlabelled texts that are most worth labelling next, as {@code predict --most-doubtful} does. Immutable and
 * thread-safe.
 *
 * <p>These are the texts that come closest to another prediction, given the model's thresholds. Blank texts are skipped,
 * as are repetitions and the model's training texts, apart from case and whitespace. Ties keep the order of the rows. The
 * rows are read once, and only the selected ones stay in memory.
 *
 * {@snippet :
 * List<String> next = MostDoubtful.of(classifier).select(texts, 100);
 * }
 */
public final class MostDoubtful {
    private final Map<String, String> manifest;
    private final List<String> featureColumns;
    private final ToDoubleFunction<ArticleInput> margin;

    private MostDoubtful(
            Map<String, String> manifest, List<String> featureColumns, ToDoubleFunction<ArticleInput> margin) {
        this.manifest = manifest;
        this.featureColumns = featureColumns;
        this.margin = margin;
    }

    /**
     * Ranks texts by how close another label comes to the predicted one.
     *
     * @param classifier the classifier
     * @return the selector
     */
    public static MostDoubtful of(ParagraphClassifier classifier) {
        Margin margin = Margin.of(classifier);
        return new MostDoubtful(classifier.model().manifest(), classifier.featureColumns(), text -> {
            Verdict verdict = classifier.classifyText(text);
            return margin.of(List.of(verdict.label()), verdict::probability);
        });
    }

    /**
     * Ranks texts by how close any label is to its threshold.
     *
     * @param classifier the classifier
     * @return the selector
     */
    public static MostDoubtful of(MultiLabelClassifier classifier) {
        Margin margin = Margin.of(classifier);
        return new MostDoubtful(classifier.model().manifest(), classifier.featureColumns(), text -> {
            MultiLabelPrediction prediction = classifier.predict(text);
            return margin.of(prediction.labels(), prediction::probability);
        });
    }

    /**
     * Selects texts.
     *
     * @param texts the unlabelled texts
     * @param count the number to select
     * @return at most that many texts, the most doubtful first
     * @throws IllegalArgumentException if the count is not positive, or the model has feature columns
     */
    public List<String> select(Iterable<String> texts, int count) {
        return select(texts, Function.identity(), count);
    }

    /**
     * Selects rows of any type by their texts.
     *
     * @param <T> the type of the rows
     * @param rows the unlabelled rows
     * @param text gives the text of a row
     * @param count the number to select
     * @return at most that many rows, the most doubtful first
     * @throws IllegalArgumentException if the count is not positive, or the model has feature columns
     */
    public <T> List<T> select(Iterable<T> rows, Function<? super T, String> text, int count) {
        return select(rows, text, _ -> Map.of(), count);
    }

    /**
     * Selects rows for a model with {@linkplain ParagraphClassifier#featureColumns() feature columns}. A text with other cells in
     * those columns is no repetition.
     *
     * @param <T> the type of the rows
     * @param rows the unlabelled rows
     * @param text gives the text of a row
     * @param columns gives the other cells of a row, by column name
     * @param count the number to select
     * @return at most that many rows, the most doubtful first
     * @throws IllegalArgumentException if the count is not positive, or a feature column is missing
     */
    public <T> List<T> select(
            Iterable<T> rows,
            Function<? super T, String> text,
            Function<? super T, Map<String, String>> columns,
            int count) {
        DoubtfulRows<T> selection = new DoubtfulRows<>(manifest, featureColumns, count);
        for (T row : rows) {
            String plain = ParagraphSplitter.trim(HtmlText.ofValue(text.apply(row)));
            if (!plain.isEmpty()) {
                ArticleInput input =
                        ArticleContext.of(Article.of("", List.of(plain))).withColumns(() -> columns.apply(row));
                selection.offer(row, input, margin.applyAsDouble(input));
            }
        }
        return selection.rows();
    }
}
