package org.parasift.train.internal.tribuo;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.Idf;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.sparse.KeyNames;
import org.tribuo.Feature;

/** Extracts the features of a paragraph as Tribuo features with readable names. */
public final class NamedFeatures {
    private NamedFeatures() {}

    /** Rejects IDF, which depends on the training data and would not be stored in a Tribuo model. */
    public static Extractor compile(Recipe recipe) {
        if (recipe.weighting().idf()) {
            throw new IllegalArgumentException(
                    "recipe with idf=yes (expected idf=no, or the FeatureExtractor that its fit method returns)");
        }
        return recipe.compile();
    }

    /** Returns the extractor that gives the same features as a public one, including any IDF. */
    public static Extractor compile(FeatureExtractor fitted) {
        Recipe recipe = Recipe.parse(fitted.recipe().text());
        return fitted.idf().map(idf -> recipe.compile(table(idf))).orElseGet(recipe::compile);
    }

    private static IdfTable table(Idf idf) {
        long[] keys = new long[idf.size()];
        float[] weights = new float[keys.length];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = idf.key(i);
            weights[i] = idf.weight(i);
        }
        return IdfTable.of(keys, weights);
    }

    /** Returns a new list of the features with selected keys, sorted by name. */
    public static List<Feature> of(
            Extractor extractor, AnalyzedPage page, int paragraph, String prefix, LongPredicate selected) {
        FeatureBuffer vector = new FeatureBuffer();
        KeyNames names = new KeyNames();
        extractor.extract(page, paragraph, vector);
        extractor.extract(page, paragraph, names);
        SortedMap<String, Double> values = new TreeMap<>();
        for (int i = 0; i < vector.size(); i++) {
            if (vector.value(i) != 0 && selected.test(vector.key(i))) {
                values.merge(prefix + names.name(vector.key(i)), (double) vector.value(i), Double::sum);
            }
        }
        List<Feature> features = new ArrayList<>();
        values.forEach((name, value) -> features.add(new Feature(name, value)));
        return features;
    }
}
