package org.parasift.classify;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.parasift.classify.internal.classifier.TextLists;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.classify.internal.text.LabelList;
import org.parasift.classify.internal.text.html.HtmlStrings;
import org.parasift.text.Article;

/**
 * Assigns any number of labels to a text, with a model from {@code Training.ofMultiLabel}. Each label has its own
 * probability, independent of the others. Immutable and thread-safe.
 *
 * <pre>{@code
 * MultiLabelClassifier classifier = MultiLabelClassifier.load(Path.of("tags.psm"));
 * List<String> labels = classifier.predict("Wheat exports rose after the ceasefire.").labels();
 * }</pre>
 */
public final class MultiLabelClassifier {
    private final MultiLabelModelImpl model;

    private MultiLabelClassifier(MultiLabelModelImpl model) {
        this.model = model;
    }

    /**
     * Creates a classifier for a model.
     *
     * @param model the model
     * @return the classifier
     */
    public static MultiLabelClassifier of(MultiLabelModel model) {
        return new MultiLabelClassifier(MultiLabelModelImpl.of(model));
    }

    /**
     * Loads a classifier from a model file.
     *
     * @param file the {@code .psm} file
     * @return the classifier
     * @throws IOException if the file cannot be read
     * @throws ModelFormatException if the file is not a multi-label model that this version can use
     */
    public static MultiLabelClassifier load(Path file) throws IOException {
        return load(file, List.of());
    }

    /**
     * Loads a model whose sentence encoder is in another place than {@link #load(Path)} searches.
     *
     * @param file the {@code .psm} file
     * @param encoder the folder of the encoder; ignored if the model uses none
     * @return the classifier
     * @throws IOException if the file cannot be read
     * @throws ModelFormatException if the model cannot be used, or the folder does not hold the encoder that it was trained with
     */
    public static MultiLabelClassifier load(Path file, Path encoder) throws IOException {
        return load(file, List.of(encoder));
    }

    private static MultiLabelClassifier load(Path file, List<Path> encoders) throws IOException {
        MultiLabelModelImpl model = ModelFile.read(file, MultiLabelModelImpl::read);
        ModelFile.openEncoder(model.recipe(), file, encoders);
        return new MultiLabelClassifier(model);
    }

    /**
     * Reads a classifier from a stream.
     *
     * @param in the source, which is read to its end and stays open
     * @return the classifier
     * @throws IOException if reading fails
     * @throws ModelFormatException if the data is not a multi-label model that this version can use
     */
    public static MultiLabelClassifier read(InputStream in) throws IOException {
        return new MultiLabelClassifier(MultiLabelModelImpl.read(in.readAllBytes()));
    }

    /**
     * Predicts the labels of a text. HTML is converted to its visible text, as in training.
     *
     * @param text the whole text; line breaks have no special meaning
     * @return the labels that apply, and the probabilities of all labels
     * @throws IllegalArgumentException if the text has HTML blocks and {@code parasift-io} is absent
     */
    public MultiLabelPrediction predict(String text) {
        return new MultiLabelPrediction(model, model.scores(HtmlStrings.text(text)));
    }

    /**
     * Predicts the labels of the whole text of an article. Any tags in it are ordinary text.
     *
     * @param article the article
     * @return the labels that apply, and the probabilities of all labels
     */
    public MultiLabelPrediction predict(Article article) {
        return new MultiLabelPrediction(model, model.scores(article.text()));
    }

    /**
     * Predicts the labels of a text together with the other cells of its row, as a model with {@linkplain
     * #featureColumns() feature columns} requires.
     *
     * @param text the whole text, as for {@link #predict(String)}
     * @param columns the cells by column name; a blank one is a missing value, and other columns are ignored
     * @return the labels that apply, and the probabilities of all labels
     * @throws IllegalArgumentException if a feature column is missing
     */
    public MultiLabelPrediction predict(String text, Map<String, String> columns) {
        return new MultiLabelPrediction(model, model.scores(HtmlStrings.text(text), () -> columns));
    }

    /**
     * Predicts the labels of the whole text of an article, given its columns. Any tags in it are ordinary text.
     *
     * @param input the article
     * @return the labels that apply, and the probabilities of all labels
     * @throws IllegalArgumentException if a feature column is missing
     */
    public MultiLabelPrediction predict(ArticleInput input) {
        return new MultiLabelPrediction(model, model.scores(input.article().text(), input::columns));
    }

    /**
     * Predicts the labels of several texts, each as {@link #predict(String)} does. It works on several at once, in the
     * common fork-join pool, if they have over a million characters in total or the model has a sentence encoder.
     *
     * @param texts the texts
     * @return one prediction per text, in order
     * @throws IllegalArgumentException if a text has HTML blocks and {@code parasift-io} is absent
     */
    public List<MultiLabelPrediction> predictAll(List<String> texts) {
        return TextLists.map(texts, model.recipe(), this::predict);
    }

    /**
     * Explains the probability of one label.
     *
     * @param text the whole text
     * @param label the label
     * @return the contributions, starting with the bias; summed in this order, they equal the label's log-odds before calibration
     * @throws IllegalArgumentException if the model has no such label, or the text has HTML blocks and {@code parasift-io} is absent
     */
    public List<Reason> explain(String text, String label) {
        return explain(text, Map.of(), label);
    }

    /**
     * Explains the probability that {@link #predict(String, Map)} gives one label.
     *
     * @param text the whole text
     * @param columns the cells by column name
     * @param label the label
     * @return the contributions, as for {@link #explain(String, String)}
     * @throws IllegalArgumentException if the model has no such label, or a feature column is missing
     */
    public List<Reason> explain(String text, Map<String, String> columns, String label) {
        return reasons(HtmlStrings.text(text), () -> columns, label);
    }

    /**
     * Explains the probability that {@link #predict(Article)} gives one label.
     *
     * @param article the article
     * @param label the label
     * @return the contributions, as for {@link #explain(String, String)}
     * @throws IllegalArgumentException if the model has no such label
     */
    public List<Reason> explain(Article article, String label) {
        return reasons(article.text(), Map::of, label);
    }

    /**
     * Explains the probability that {@link #predict(ArticleInput)} gives one label.
     *
     * @param input the article
     * @param label the label
     * @return the contributions, as for {@link #explain(String, String)}
     * @throws IllegalArgumentException if the model has no such label, or a feature column is missing
     */
    public List<Reason> explain(ArticleInput input, String label) {
        return reasons(input.article().text(), input::columns, label);
    }

    private List<Reason> reasons(String text, Supplier<Map<String, String>> columns, String label) {
        return List.copyOf(model.reasons(text, columns, LabelList.indexOf(label, model.labels())));
    }

    /**
     * Sets the probability from which a label is predicted. Below it, the label is never predicted, even if the text then
     * has none. The other labels are predicted as before. A text without a word that the model knows still gets no label.
     * To keep the threshold, save the result's {@link #model()}.
     *
     * @param label one of the model's labels
     * @param probability the probability at or above which the label is predicted
     * @return a classifier with this threshold
     * @throws IllegalArgumentException if the model has no such label, or the probability is not between 0 and 1
     */
    public MultiLabelClassifier withThreshold(String label, double probability) {
        return new MultiLabelClassifier(model.withThreshold(label, probability));
    }

    /** {@return the thresholds that were set with {@link #withThreshold}, by label} */
    public SortedMap<String, Double> thresholds() {
        return model.thresholds();
    }

    /** {@return the columns that must accompany each text, because the model was trained with them; usually none} */
    public List<String> featureColumns() {
        return model.featureColumns();
    }

    /**
     * Lists the words that speak most for a label, as {@link ParagraphClassifier#strongestWords} does.
     *
     * @param label one of the model's labels
     * @return at most 50 words, the strongest first; none for a model of an earlier release that has no word vectors
     * @throws IllegalArgumentException if the model has no such label
     */
    public List<WordEffect> strongestWords(String label) {
        return model.strongestWords(label);
    }

    /** {@return all labels of the model, sorted} */
    public List<String> labels() {
        return model.labels();
    }

    /** {@return the model, with its threshold and manifest} */
    public MultiLabelModel model() {
        return model;
    }

    /** {@return a description of the model} */
    @Override
    public String toString() {
        return "MultiLabelClassifier[" + model + "]";
    }
}
