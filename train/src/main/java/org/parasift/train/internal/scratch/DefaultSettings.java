package org.parasift.train.internal.scratch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.parasift.features.internal.family.FeatureFamily;
import org.parasift.features.internal.family.VectorColumns;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.options.Candidate;

/**
 * Derives the settings of the default learner from the size of the data. It is a linear SVM on the tf-idf of words and word pairs,
 * and on pretrained vectors.
 *
 * <ul>
 *   <li>The <em>cost</em> grows with the number of labels, because each label's rows are then a smaller part of its loss. Long
 *       texts get the highest cost, because their labels are less noisy.
 *   <li>The <em>length of the vectors</em>, which is their weight against the words, falls with the amount of text, because the
 *       words become reliable. With very much text, vectors only take time.
 * </ul>
 */
public final class DefaultSettings {

    // Costs are in hundredths, so that they print without rounding errors.
    private static final int COST_PER_LABEL = 15;
    private static final int MAX_COST = 200;

    /** The mean number of characters from which texts are long. */
    private static final int LONG_TEXT = 600;

    /** The stopping tolerance. One of 0.1 takes nearly twice as long, and changes the accuracy by less than 0.001. */
    private static final double EPS = 0.6;

    // Vectors have the length 1 up to this amount of text. It falls by a tenth for every factor of about three.
    private static final double CHARS_FOR_FULL_VECTORS = 10_000;
    private static final int MIN_TENTHS = 4;

    // Beyond either limit, vectors add under 0.001 to the accuracy on AG News and 20 Newsgroups, and take much of the
    // time.
    private static final int MAX_ROWS_FOR_VECTORS = 20_000;
    private static final long MAX_CHARS_FOR_VECTORS = 8_000_000;

    private DefaultSettings() {}

    /** Returns the settings for single texts. If the user asked for a table of {@code vectors}, they use it. */
    public static Candidate forTexts(Corpus corpus, Optional<VectorTable> vectors) {
        return forTexts(corpus, corpus.labels().size(), vectors);
    }

    /** Returns the settings for single texts with a number of labels, of which each text may have several. */
    static Candidate forTexts(Corpus corpus, int labels, Optional<VectorTable> vectors) {
        return of(corpus, labels, Recipe.texts(), "texts", vectors);
    }

    /** Returns the same settings, with the features of the layout added. */
    public static Candidate withLayout(Corpus corpus, Optional<VectorTable> vectors) {
        return of(corpus, corpus.labels().size(), Recipe.articles(), "articles", vectors);
    }

    private static Candidate of(Corpus corpus, int labels, Recipe words, String name, Optional<VectorTable> vectors) {
        List<Example> rows = corpus.counted();
        long chars = rows.stream().mapToLong(row -> row.text().length()).sum();
        TrainerSpec svm = trainer(labels, rows.size(), chars);
        if (vectors.isEmpty() && (rows.size() > MAX_ROWS_FOR_VECTORS || chars > MAX_CHARS_FOR_VECTORS)) {
            return new Candidate(svm, words.with(Weighting.TFIDF), name);
        }
        List<FeatureFamily> families = new ArrayList<>(words.families());
        families.add(new VectorColumns(vectors.orElseGet(VectorTable::builtIn), vectorLength(chars), true));
        return new Candidate(
                svm, new Recipe(words.tailorings(), families, Weighting.TFIDF), name + Recipe.WITH_VECTORS);
    }

    /** Returns the SVM for a number of labels and rows, and the characters of all rows. */
    public static TrainerSpec.LibLinear trainer(int labels, int rows, long chars) {
        int cost =
                chars >= (long) LONG_TEXT * rows ? MAX_COST : Math.min(MAX_COST, COST_PER_LABEL * Math.max(2, labels));
        return new TrainerSpec.LibLinear(TrainerSpec.LibLinear.Loss.SVM, cost / 100.0, EPS, false);
    }

    /** Returns the length of a text's vector, given the characters of all rows. Its words have the length 1. */
    public static double vectorLength(long chars) {
        double factors = 2 * StrictMath.log10(Math.max(1, chars / CHARS_FOR_FULL_VECTORS));
        return Math.max(MIN_TENTHS, 10 - Math.round(factors)) / 10.0;
    }
}
