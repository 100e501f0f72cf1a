package org.parasift.train.tribuo;

import com.oracle.labs.mlrg.olcut.provenance.ObjectProvenance;
import com.oracle.labs.mlrg.olcut.provenance.Provenance;
import com.oracle.labs.mlrg.olcut.provenance.primitives.StringProvenance;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.parasift.features.internal.page.Page;
import org.parasift.features.internal.recipe.FeatureExtractor;
import org.parasift.features.internal.recipe.FeatureRecipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.internal.tribuo.FeatureAliases;
import org.tribuo.DataSource;
import org.tribuo.Example;
import org.tribuo.Feature;
import org.tribuo.Model;
import org.tribuo.classification.Label;
import org.tribuo.classification.LabelFactory;
import org.tribuo.impl.ArrayExample;
import org.tribuo.provenance.DataSourceProvenance;
import org.tribuo.provenance.SimpleDataSourceProvenance;

/**
 * A Tribuo data source with one example for each labelled paragraph or text of a {@link Corpus}. Features have names such as
 * {@code word:read more} and {@code shape:chars<40}. Every example also has the feature {@code constant}, because Tribuo
 * refuses to classify a text that has no known feature.
 *
 * <p>Each iteration extracts the features again. Immutable and thread-safe.
 */
public final class CorpusDataSource implements DataSource<Label> {
    private static final LabelFactory FACTORY = new LabelFactory();

    /** Starts the description in the provenance. With Tribuo's own provenance class, models load without Parasift. */
    private static final String DESCRIPTION = "Parasift corpus ";

    private final List<org.parasift.train.corpus.Example> rows;
    private final FeatureExtractor extractor;
    private final DataSourceProvenance provenance;

    /**
     * Creates a source for all rows of a corpus, except those marked as unsure.
     *
     * @throws IllegalArgumentException if the recipe needs IDF weights or other learned knowledge
     */
    public CorpusDataSource(Corpus corpus, FeatureRecipe recipe) {
        this(corpus, corpus.counted(), recipe);
    }

    /**
     * Creates a source for some rows, such as a fold of a {@link org.parasift.train.corpus.Split}, skipping unsure
     * ones.
     *
     * @throws IllegalArgumentException if the recipe needs IDF weights or other learned knowledge
     */
    public CorpusDataSource(Corpus corpus, List<org.parasift.train.corpus.Example> rows, FeatureRecipe recipe) {
        this.rows = rows.stream().filter(row -> row.counts()).toList();
        this.extractor = NamedFeatures.compile(recipe);
        String files = corpus.hashes().toString().replace('\n', ' ');
        this.provenance = new SimpleDataSourceProvenance(DESCRIPTION + files + "\n" + recipe, FACTORY);
    }

    /**
     * Creates a source with one example for each text, in order. Unlike the file readers, it skips no row and merges no labels.
     *
     * <pre>{@code
     * var dataset = new MutableDataset<>(CorpusDataSource.of(texts, labels, FeatureRecipe.texts()));
     * }</pre>
     *
     * @throws IllegalArgumentException if the lists differ in length, a text or label is blank, or the recipe needs IDF weights
     *     or other learned knowledge
     * @throws NullPointerException if an element is null; the message has its index
     */
    public static CorpusDataSource of(List<String> texts, List<String> labels, FeatureRecipe recipe) {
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
        return new CorpusDataSource(new Corpus("list", "list", true, articles, rows, new TreeMap<>(), 0), recipe);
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
     * @throws org.parasift.train.corpus.InputException if the data is malformed
     */
    public static CorpusDataSource read(Path data) throws IOException {
        Corpus corpus = CorpusReader.read(data, CsvColumns.USUAL, false);
        return new CorpusDataSource(corpus, defaultRecipe(corpus));
    }

    /** Returns {@link FeatureRecipe#articles()} for articles, and words and word pairs for plain texts; neither uses IDF. */
    public static FeatureRecipe defaultRecipe(Corpus corpus) {
        return corpus.plain() ? FeatureRecipe.texts().with(Weighting.SUBLINEAR_L2) : FeatureRecipe.articles();
    }

    /**
     * Returns the recipe in the provenance of a model trained on a source of this class or saved by {@code parasift
     * train}.
     *
     * @throws IllegalArgumentException if the model was trained on other data
     */
    public static FeatureRecipe recipeOf(Model<?> model) {
        return recipeIn(model.getProvenance().getDatasetProvenance())
                .orElseThrow(() -> new IllegalArgumentException("the model was not trained on a CorpusDataSource"));
    }

    /** Splitters and views nest the provenance of their source. */
    private static Optional<FeatureRecipe> recipeIn(Provenance provenance) {
        if (provenance instanceof StringProvenance text && text.getValue().startsWith(DESCRIPTION)) {
            return Optional.of(FeatureRecipe.parse(
                    text.getValue().substring(text.getValue().indexOf('\n'))));
        }
        return provenance instanceof ObjectProvenance object
                ? StreamSupport.stream(object.spliterator(), false)
                        .flatMap(field -> recipeIn(field.getB()).stream())
                        .findFirst()
                : Optional.empty();
    }

    /**
     * Returns one unlabelled example per paragraph, in order. Use the model's own recipe; see {@link #recipeOf}. Each feature
     * is there twice: by its name, and by the hash under which a model from {@code parasift train} stores a rare feature.
     */
    public static List<Example<Label>> examples(Article article, FeatureRecipe recipe) {
        FeatureExtractor extractor = NamedFeatures.compile(recipe);
        Page page = new Page();
        page.open(article, extractor.tokenizer());
        return IntStream.range(0, article.paragraphs().size())
                .mapToObj(paragraph -> example(LabelFactory.UNKNOWN_LABEL, extractor, page, paragraph))
                .map(FeatureAliases::forPrediction)
                .toList();
    }

    private static Example<Label> example(Label label, FeatureExtractor extractor, Page page, int paragraph) {
        List<Feature> features = NamedFeatures.of(extractor, page, paragraph, "");
        features.add(new Feature("constant", 1));
        return new ArrayExample<>(label, features);
    }

    @Override
    public Iterator<Example<Label>> iterator() {
        Page page = new Page();
        return IntStream.range(0, rows.size()).mapToObj(r -> example(r, page)).iterator();
    }

    /** Converts a row. The page must have been used for the row before it. */
    private Example<Label> example(int r, Page page) {
        var row = rows.get(r);
        if (r == 0 || !row.article().equals(rows.get(r - 1).article())) {
            page.open(row.article(), extractor.tokenizer());
        }
        return example(new Label(row.label()), extractor, page, row.paragraph());
    }

    @Override
    public LabelFactory getOutputFactory() {
        return FACTORY;
    }

    @Override
    public DataSourceProvenance getProvenance() {
        return provenance;
    }
}
