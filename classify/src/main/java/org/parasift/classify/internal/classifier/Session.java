package org.parasift.classify.internal.classifier;

import java.util.List;
import java.util.Map;
import org.parasift.classify.Model;
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.parts.settings.LabelNames;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.classify.internal.unit.ArticleSettings;
import org.parasift.classify.internal.unit.UnitPrediction;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.features.internal.column.MissingColumnException;
import org.parasift.text.Article;

/**
 * Classifies paragraphs with reusable buffers, for one thread. Open a text or an article, then classify its paragraphs.
 * Unlike {@link TextScoring}, it scores a blank text like one without words.
 * Results are valid until the next call. Only a news model allocates: for an article, and for a text if it was fine-tuned.
 */
public final class Session {
    private final Analyzer analyzer;
    private final UnitTable table;
    private final double[] probabilities;
    private final LabelNames names;
    private final List<String> featureColumns;
    private final LabelThresholds thresholds;

    public Session(Model model) {
        ModelImpl own = ModelImpl.of(model);
        this.analyzer = own.pipeline().analyzer();
        this.table = analyzer.textTable();
        this.probabilities = new double[model.labels().size()];
        this.names = own.metadata().labelNames();
        this.featureColumns = own.engine().recipe().columnNames();
        this.thresholds = own.metadata().labelRules().thresholds();
    }

    /**
     * Opens an article.
     *
     * @param article the article
     */
    public void open(Article article) {
        open(article, withoutColumns());
    }

    /**
     * Opens a row of the training data.
     *
     * @param article the row's text
     * @param cells the cells of the model's feature columns under their exact names, or none for a label's name
     */
    public void open(Article article, Map<String, String> cells) {
        open(article, ArticleSettings.DEFAULT.withCells(cells));
    }

    private void open(Article article, ArticleSettings settings) {
        analyzer.discard();
        analyzer.analyze(article, settings);
    }

    private ArticleSettings withoutColumns() {
        if (!featureColumns.isEmpty()) {
            throw new MissingColumnException(featureColumns.getFirst());
        }
        return ArticleSettings.DEFAULT;
    }

    /**
     * Opens a text as an article of one paragraph.
     *
     * @param text the text, which may be blank
     */
    public void open(String text) {
        analyzer.analyze(text, withoutColumns());
    }

    /**
     * Opens a range of characters as an article of one paragraph.
     *
     * @param text the characters
     * @param from the start, inclusive
     * @param to the end, exclusive
     */
    public void open(char[] text, int from, int to) {
        analyzer.analyze(text, from, to, withoutColumns());
    }

    /** {@return the number of paragraphs in the open text} */
    public int paragraphs() {
        return table.lines();
    }

    /**
     * Classifies a paragraph of the open text.
     *
     * @param paragraph the paragraph's index
     * @return the index of the predicted label
     * @throws IndexOutOfBoundsException if there is no such paragraph
     */
    public int classify(int paragraph) {
        UnitPrediction prediction = table.ofLine(paragraph).prediction;
        System.arraycopy(prediction.probabilities(), 0, probabilities, 0, probabilities.length);
        return names.index(prediction.label(thresholds));
    }

    /**
     * Returns a label's probability for the paragraph classified last.
     *
     * @param label the label's index
     * @return the probability
     */
    public double probability(int label) {
        return probabilities[names.index(label)];
    }
}
