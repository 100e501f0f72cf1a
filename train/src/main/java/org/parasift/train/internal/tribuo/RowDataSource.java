package org.parasift.train.internal.tribuo;

import com.oracle.labs.mlrg.olcut.provenance.ObjectProvenance;
import com.oracle.labs.mlrg.olcut.provenance.Provenance;
import com.oracle.labs.mlrg.olcut.provenance.primitives.StringProvenance;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.internal.text.Hashes;
import org.tribuo.DataSource;
import org.tribuo.Example;
import org.tribuo.Feature;
import org.tribuo.classification.Label;
import org.tribuo.classification.LabelFactory;
import org.tribuo.impl.ArrayExample;
import org.tribuo.provenance.DataSourceProvenance;
import org.tribuo.provenance.SimpleDataSourceProvenance;

/** Converts labelled rows to Tribuo examples with named features. Each iteration extracts them again. Thread-safe. */
public final class RowDataSource implements DataSource<Label> {
    private static final LabelFactory FACTORY = new LabelFactory();

    /** Starts the description in the provenance. With Tribuo's own provenance class, models load without Parasift. */
    private static final String DESCRIPTION = "Parasift corpus ";

    private final List<org.parasift.train.corpus.Example> rows;
    private final Extractor extractor;
    private final LongPredicate selected;
    private final DataSourceProvenance provenance;

    /** Creates a source for some rows of a corpus, skipping unsure ones. The recipe must not need an IDF. */
    public RowDataSource(Corpus corpus, List<org.parasift.train.corpus.Example> rows, Recipe recipe) {
        this(corpus, rows, recipe, key -> true);
    }

    /** Creates a source whose examples have only the features with selected keys. */
    public RowDataSource(
            Corpus corpus, List<org.parasift.train.corpus.Example> rows, Recipe recipe, LongPredicate selected) {
        this(corpus, rows, recipe.toString(), NamedFeatures.compile(recipe), selected);
    }

    /** Creates a source with the features of an extractor, which may have an IDF. */
    public RowDataSource(Corpus corpus, List<org.parasift.train.corpus.Example> rows, FeatureExtractor features) {
        this(corpus, rows, features.recipe().text(), NamedFeatures.compile(features), key -> true);
    }

    private RowDataSource(
            Corpus corpus,
            List<org.parasift.train.corpus.Example> rows,
            String recipe,
            Extractor extractor,
            LongPredicate selected) {
        this.selected = selected;
        this.rows = rows.stream().filter(row -> row.isCounted()).toList();
        this.extractor = extractor;
        String files = corpus.sha256ByFile().toString().replace('\n', ' ');
        this.provenance = new SimpleDataSourceProvenance(DESCRIPTION + files + "\n" + recipe, FACTORY);
    }

    /** Returns the default recipe for paragraphs or for single texts, without IDF, which a Tribuo model would not store. */
    public static Recipe defaultRecipe(boolean forParagraphs) {
        return forParagraphs ? Recipe.articles() : Recipe.texts().with(Weighting.SUBLINEAR_L2);
    }

    /** Finds the recipe of a source of this class. Splitters and views nest the provenance of their source. */
    public static Optional<Recipe> recipeIn(Provenance provenance) {
        return switch (provenance) {
            case StringProvenance text
            when text.getValue().startsWith(DESCRIPTION) ->
                Optional.of(
                        Recipe.parse(text.getValue().substring(text.getValue().indexOf('\n'))));
            case ObjectProvenance object ->
                StreamSupport.stream(object.spliterator(), false)
                        .flatMap(field -> recipeIn(field.getB()).stream())
                        .findFirst();
            case null, default -> Optional.empty();
        };
    }

    /** Returns one unlabelled example per paragraph, with each feature under its name and its alias. */
    public static List<Example<Label>> unlabelled(Article article, Extractor extractor) {
        AnalyzedPage page = new AnalyzedPage();
        page.open(article, extractor.tokenizer());
        return IntStream.range(0, article.paragraphs().size())
                .mapToObj(paragraph -> features(extractor, page, paragraph, key -> true))
                .<Example<Label>>map(features -> new ArrayExample<>(LabelFactory.UNKNOWN_LABEL, withAliases(features)))
                .toList();
    }

    /** Stored models of release 2.0.0 know a rare feature by a hash of its name. A model ignores the names that it does not know. */
    private static List<Feature> withAliases(List<Feature> features) {
        List<Feature> all = new ArrayList<>(features);
        for (Feature feature : features) {
            all.add(new Feature("key:" + Long.toHexString(Hashes.ofName(feature.getName())), feature.getValue()));
        }
        return all;
    }

    private static List<Feature> features(
            Extractor extractor, AnalyzedPage page, int paragraph, LongPredicate selected) {
        List<Feature> features = NamedFeatures.of(extractor, page, paragraph, "", selected);
        features.add(new Feature("constant", 1));
        return features;
    }

    @Override
    public Iterator<Example<Label>> iterator() {
        AnalyzedPage page = new AnalyzedPage();
        return IntStream.range(0, rows.size()).mapToObj(r -> example(r, page)).iterator();
    }

    /** Converts a row. The page must have been used for the row before it. */
    private Example<Label> example(int r, AnalyzedPage page) {
        var row = rows.get(r);
        if (r == 0 || !row.article().equals(rows.get(r - 1).article())) {
            page.open(row.article(), extractor.tokenizer());
        }
        return new ArrayExample<>(new Label(row.label()), features(extractor, page, row.paragraph(), selected));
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
