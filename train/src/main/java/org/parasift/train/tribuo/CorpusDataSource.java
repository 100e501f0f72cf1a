package org.parasift.train.tribuo;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.internal.tribuo.NamedFeatures;
import org.parasift.train.internal.tribuo.RowDataSource;
import org.tribuo.DataSource;
import org.tribuo.Example;
import org.tribuo.Model;
import org.tribuo.classification.Label;
import org.tribuo.classification.LabelFactory;
import org.tribuo.provenance.DataSourceProvenance;

/**
 * A Tribuo data source with one example for each labelled paragraph or text of a {@link Corpus}. Features have names such as
 * {@code word:read more} and {@code shape:chars<40}. Every example also has the feature {@code constant}, because Tribuo
 * refuses to classify a text that has no known feature.
 *
 * <p>Each iteration extracts the features again. Immutable and thread-safe.
 */
public final class CorpusDataSource implements DataSource<Label> {
    private final RowDataSource source;

    /**
     * Creates a source for all rows of a corpus, except those marked as unsure.
     *
     * @param corpus the labelled data
     * @param recipe the features
     * @throws IllegalArgumentException if the recipe needs IDF weights or other learned knowledge
     */
    public CorpusDataSource(Corpus corpus, FeatureRecipe recipe) {
        this(corpus, corpus.counted(), recipe);
    }

    /**
     * Creates a source for some rows, such as a fold of a {@link org.parasift.train.corpus.Split}, skipping unsure
     * ones.
     *
     * @param corpus the labelled data
     * @param rows rows of that corpus
     * @param recipe the features
     * @throws IllegalArgumentException if the recipe needs IDF weights or other learned knowledge
     */
    public CorpusDataSource(Corpus corpus, List<org.parasift.train.corpus.Example> rows, FeatureRecipe recipe) {
        this.source = new RowDataSource(corpus, rows, parsed(recipe));
    }

    /**
     * Creates a source for some rows with the features of an extractor, such as tf-idf that was fitted to the training texts.
     * A Tribuo model does not store the IDF, so keep the extractor for {@link #examples(Article, FeatureExtractor)}.
     *
     * @param corpus the labelled data
     * @param rows rows of that corpus; unsure ones are skipped
     * @param features the extractor
     */
    public CorpusDataSource(Corpus corpus, List<org.parasift.train.corpus.Example> rows, FeatureExtractor features) {
        this.source = new RowDataSource(corpus, rows, features);
    }

    /**
     * Creates a source with one example for each text, in order. Unlike the file readers, it skips no row and merges no labels.
     *
     * <pre>{@code
     * var dataset = new MutableDataset<>(CorpusDataSource.of(texts, labels, FeatureRecipe.texts()));
     * }</pre>
     *
     * @param texts the texts
     * @param labels the label of each text
     * @param recipe the features
     * @return the source
     * @throws IllegalArgumentException if the lists differ in length, a text or label is blank, or the recipe needs IDF weights
     *     or other learned knowledge
     * @throws NullPointerException if an element is null; the message has its index
     */
    public static CorpusDataSource of(List<String> texts, List<String> labels, FeatureRecipe recipe) {
        return new CorpusDataSource(corpusOf(texts, labels), recipe);
    }

    /**
     * Creates a source like {@link #of(List, List, FeatureRecipe)}, with the features of an extractor.
     *
     * <pre>{@code
     * FeatureExtractor tfIdf = FeatureRecipe.texts().fit(texts);
     * var dataset = new MutableDataset<>(CorpusDataSource.of(texts, labels, tfIdf));
     * }</pre>
     *
     * @param texts the texts
     * @param labels the label of each text
     * @param features the extractor, which test data must share with the training data
     * @return the source
     * @throws IllegalArgumentException if the lists differ in length, or a text or label is blank
     * @throws NullPointerException if an element is null; the message has its index
     */
    public static CorpusDataSource of(List<String> texts, List<String> labels, FeatureExtractor features) {
        Corpus corpus = corpusOf(texts, labels);
        return new CorpusDataSource(corpus, corpus.counted(), features);
    }

    private static Corpus corpusOf(List<String> texts, List<String> labels) {
        if (texts.size() != labels.size()) {
            throw new IllegalArgumentException(
                    texts.size() + " texts and " + labels.size() + " labels (expected lists of the same length)");
        }
        List<org.parasift.train.corpus.Example> rows = new ArrayList<>();
        Iterator<String> nextLabel = labels.iterator();
        for (String text : texts) {
            int index = rows.size();
            rows.add(org.parasift.train.corpus.Example.ofText(
                    String.valueOf(index),
                    notBlank(text, "texts", index),
                    notBlank(nextLabel.next(), "labels", index),
                    ""));
        }
        List<Article> articles = rows.stream().map(row -> row.article()).toList();
        return new Corpus("list", "list", true, articles, rows, new TreeMap<>(), 0);
    }

    private static String notBlank(String element, String list, int index) {
        Objects.requireNonNull(element, () -> list + " has null at index " + index);
        if (element.isBlank()) {
            throw new IllegalArgumentException(list + " has a blank string at index " + index);
        }
        return element;
    }

    /**
     * Reads any data that {@code parasift train} accepts, with the default column names and {@link #defaultRecipe}.
     *
     * @param data a file or folder
     * @return the source
     * @throws IOException if the data cannot be read
     * @throws org.parasift.train.corpus.InputException if the data is malformed
     */
    public static CorpusDataSource read(Path data) throws IOException {
        Corpus corpus = CorpusReader.readCsv(data, CsvColumns.USUAL);
        return new CorpusDataSource(corpus, defaultRecipe(corpus));
    }

    /**
     * Returns a recipe without IDF that suits a corpus.
     *
     * @param corpus the labelled data
     * @return {@link FeatureRecipe#articles()} for articles, and words and word pairs for standalone texts
     */
    public static FeatureRecipe defaultRecipe(Corpus corpus) {
        return FeatureRecipe.parse(
                RowDataSource.defaultRecipe(!corpus.standalone()).toString());
    }

    /**
     * Returns the recipe in the provenance of a model trained on a source of this class or saved by {@code parasift
     * train}.
     *
     * @param model a Tribuo model
     * @return the recipe of its features
     * @throws IllegalArgumentException if the model was trained on other data
     */
    public static FeatureRecipe recipeOf(Model<?> model) {
        return RowDataSource.recipeIn(model.getProvenance().getDatasetProvenance())
                .map(recipe -> FeatureRecipe.parse(recipe.toString()))
                .orElseThrow(() -> new IllegalArgumentException("the model was not trained on a CorpusDataSource"));
    }

    /**
     * Returns one unlabelled example per paragraph, in order. Use the model's own recipe; see {@link #recipeOf}. Each
     * feature is there twice: by its name, and by the hash under which a model from {@code parasift train} 2.0.0 stores a
     * rare feature.
     *
     * @param article the article to classify
     * @param recipe the features
     * @return the examples
     */
    public static List<Example<Label>> examples(Article article, FeatureRecipe recipe) {
        return RowDataSource.unlabelled(article, NamedFeatures.compile(parsed(recipe)));
    }

    /**
     * Returns one unlabelled example per paragraph, in order, for a model that was trained on the features of an extractor.
     *
     * @param article the article to classify
     * @param features the extractor of the training data
     * @return the examples
     */
    public static List<Example<Label>> examples(Article article, FeatureExtractor features) {
        return RowDataSource.unlabelled(article, NamedFeatures.compile(features));
    }

    @Override
    public Iterator<Example<Label>> iterator() {
        return source.iterator();
    }

    @Override
    public LabelFactory getOutputFactory() {
        return source.getOutputFactory();
    }

    @Override
    public DataSourceProvenance getProvenance() {
        return source.getProvenance();
    }

    private static Recipe parsed(FeatureRecipe recipe) {
        return Recipe.parse(recipe.text());
    }
}
