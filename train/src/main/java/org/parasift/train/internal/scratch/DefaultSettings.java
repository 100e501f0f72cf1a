package org.parasift.train.internal.scratch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.parasift.features.internal.family.CharGrams;
import org.parasift.features.internal.family.FeatureFamily;
import org.parasift.features.internal.family.VectorColumns;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.NGrams;
import org.parasift.features.internal.sparse.Orders;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.features.internal.vectors.Subwords;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.token.Token;
import org.parasift.token.Tokenizer;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.options.Candidate;
import org.parasift.train.internal.options.NamedRecipe;

/**
 * Derives the settings of the default learner from the size of the data. It is a linear SVM on the tf-idf of words and word pairs,
 * and on pretrained vectors.
 *
 * <ul>
 *   <li>The <em>cost</em> grows with the number of labels, because each label's rows are then a smaller part of its loss. Long
 *       texts get the highest cost, because their labels are less noisy.
 *   <li>The <em>length of the vectors</em>, which is their weight against the words, falls with the amount of text, because the
 *       words become reliable. With very much text, vectors only take time.
 *   <li>Small data also gets <em>character n-grams</em> if many of its words are outside the vectors' vocabulary. A model may
 *       not store such a word if it is rare, but its parts are common.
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

    /** English news has under 0.1. Finnish has about 0.5, and gains 0.09 of accuracy from character n-grams at 200 rows. */
    private static final double MANY_PRIVATE_WORDS = 0.3;

    private static final int SAMPLED_ROWS = 200;
    private static final int SAMPLED_CHARS = 500;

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
        long chars = chars(rows);
        TrainerSpec svm = trainer(labels, rows.size(), chars);
        if (vectors.isEmpty() && (rows.size() > MAX_ROWS_FOR_VECTORS || chars > MAX_CHARS_FOR_VECTORS)) {
            return new Candidate(svm, words.with(Weighting.TFIDF), name);
        }
        return new Candidate(
                svm, withVectors(words, rows, vectors.orElseGet(VectorTable::builtIn)), name + Recipe.WITH_VECTORS);
    }

    /** Gives the names that the default learner reports, such as {@code texts+vectors}, the features that it would use. */
    static NamedRecipe sizedFor(Corpus corpus, NamedRecipe given) {
        Recipe recipe = switch (given.name()) {
            case "texts" + Recipe.WITH_VECTORS -> withVectors(Recipe.texts(), corpus.counted(), VectorTable.builtIn());
            case "articles" + Recipe.WITH_VECTORS ->
                withVectors(Recipe.articles(), corpus.counted(), VectorTable.builtIn());
            default -> given.recipe();
        };
        return new NamedRecipe(given.name(), recipe);
    }

    private static Recipe withVectors(Recipe words, List<Example> rows, VectorTable vectors) {
        List<FeatureFamily> families = new ArrayList<>(words.families());
        if (privateWords(rows) > MANY_PRIVATE_WORDS) {
            families.add(new CharGrams(Orders.of(2, 3, 4)));
        }
        families.add(new VectorColumns(vectors, vectorLength(chars(rows)), true));
        return new Recipe(words.tailorings(), families, Weighting.TFIDF);
    }

    private static long chars(List<Example> rows) {
        return rows.stream().mapToLong(row -> row.text().length()).sum();
    }

    /** Estimates the fraction of the words that are long enough to have parts, and not in the public vocabulary. */
    private static double privateWords(List<Example> rows) {
        Subwords vocabulary = VectorTable.builtIn().subwords();
        int size = Math.min(rows.size(), SAMPLED_ROWS);
        List<String> words = IntStream.range(0, size)
                .mapToObj(i -> rows.get((int) ((long) i * rows.size() / size)).text())
                .map(text -> text.substring(0, Math.min(text.length(), SAMPLED_CHARS)))
                .flatMap(text -> Tokenizer.standard().tokenize(text).stream())
                .map(Token::text)
                .toList();
        long others = words.stream()
                .filter(word -> word.length() > 2 && !vocabulary.hasWord(NGrams.wordKey(Tokenizer.hash(word))))
                .count();
        return (double) others / Math.max(1, words.size());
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
