package org.parasift.features.internal.recipe;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.family.FeatureFamily;
import org.parasift.features.internal.family.FeatureFamily.Neighbours;
import org.parasift.features.internal.family.FeatureFamily.Position;
import org.parasift.features.internal.family.FeatureFamily.Repetition;
import org.parasift.features.internal.family.FeatureFamily.Runs;
import org.parasift.features.internal.family.FeatureFamily.Shape;
import org.parasift.features.internal.family.FeatureFamily.WordGrams;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.sparse.Idf;
import org.parasift.features.internal.sparse.Orders;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.token.Tailoring;

/**
 * Specifies the features of a paragraph. The model stores it as text, so training and prediction cannot differ:
 *
 * <pre>
 * recipe 1
 * tokens accent-apostrophe
 * words orders=1,2
 * shape
 * repetition
 * weighting tf=binary idf=no norm=none
 * </pre>
 *
 * {@link #parse} reads what {@link #toString} writes.
 *
 * @param tailorings the tokenizer's tailorings
 * @param families the feature families: at least one, and no kind twice
 * @param weighting the weighting of sparse features; dense features are not weighted
 */
public record FeatureRecipe(Set<Tailoring> tailorings, List<FeatureFamily> families, Weighting weighting) {
    /**
     * Validates the families and copies the collections.
     *
     * @param tailorings the tokenizer's tailorings
     * @param families the feature families
     * @param weighting the weighting of sparse features
     */
    public FeatureRecipe {
        EnumSet<Tailoring> sorted = EnumSet.noneOf(Tailoring.class);
        sorted.addAll(tailorings);
        tailorings = Collections.unmodifiableSet(sorted);
        families = List.copyOf(families);
        if (families.isEmpty()) {
            throw new IllegalArgumentException("a recipe needs at least one feature family");
        }
        if (families.stream().map(Object::getClass).distinct().count() < families.size()) {
            throw new IllegalArgumentException("duplicate feature family in " + families);
        }
    }

    /**
     * Returns the default recipe for paragraphs of articles: unigrams, bigrams, shape, position, neighbours and
     * repetition. The word features are L2-normalized so that they do not outweigh the few dense features on small
     * training sets.
     *
     * @return the recipe
     */
    public static FeatureRecipe articles() {
        return new FeatureRecipe(
                EnumSet.of(Tailoring.ACCENT_APOSTROPHE),
                List.of(
                        new WordGrams(Orders.of(1, 2)),
                        new Shape(),
                        new Position(),
                        new Neighbours(),
                        new Runs(),
                        new Repetition()),
                Weighting.BINARY_L2);
    }

    /** {@return the default recipe for standalone texts: word unigrams and bigrams} */
    public static FeatureRecipe texts() {
        return new FeatureRecipe(
                EnumSet.noneOf(Tailoring.class), List.of(new WordGrams(Orders.of(1, 2))), Weighting.BINARY);
    }

    /**
     * Parses the output of {@link #toString()}.
     *
     * @param text the recipe
     * @return the parsed recipe
     * @throws IllegalArgumentException if the text is malformed; the message names the line and what was expected
     */
    public static FeatureRecipe parse(String text) {
        return parse(text, List.of());
    }

    /**
     * Parses a recipe that may name a custom vector table.
     *
     * @param text the recipe
     * @param tables the tables that it may name, in addition to the built-in one
     * @return the parsed recipe
     * @throws IllegalArgumentException if the text is malformed or names another table
     */
    public static FeatureRecipe parse(String text, List<VectorTable> tables) {
        RecipeParser.Parts parts = new RecipeParser(text, tables).parse();
        return new FeatureRecipe(parts.tailorings(), parts.families(), parts.weighting());
    }

    /** {@return the table of the {@link FeatureFamily.Vectors} family, if the recipe has one} */
    public Optional<VectorTable> vectorTable() {
        for (FeatureFamily family : families) {
            if (family instanceof FeatureFamily.Vectors vectors) {
                return Optional.of(vectors.table());
            }
        }
        return Optional.empty();
    }

    /**
     * {@return the sentence encoder that computes the vectors, if there is one; internal to Parasift}
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag") // Javadoc supports the tag on methods
    public Optional<SentenceEncoder> encoder() {
        return vectorTable().flatMap(VectorTable::encoder);
    }

    /**
     * {@return a copy with another weighting}
     *
     * @param other the new weighting
     */
    public FeatureRecipe with(Weighting other) {
        return new FeatureRecipe(tailorings, families, other);
    }

    /**
     * Returns the recipe that the {@code text:…-whole} features apply to a whole article: unigrams with sublinear term
     * frequency.
     *
     * @return a recipe with the same tokenizer
     */
    public FeatureRecipe ofWholeArticles() {
        return new FeatureRecipe(tailorings, List.of(new WordGrams(Orders.of(1))), Weighting.SUBLINEAR_L2);
    }

    /** {@return an extractor without learned data, for which every idf is 1} */
    public FeatureExtractor compile() {
        return compile(Knowledge.NONE);
    }

    /**
     * {@return an extractor with idf weights}
     *
     * @param idf the inverse document frequencies
     */
    public FeatureExtractor compile(Idf idf) {
        return compile(Knowledge.NONE.with(idf));
    }

    /**
     * {@return an extractor with learned data}
     *
     * @param knowledge the data that the families require
     * @throws IllegalArgumentException if required data is missing
     */
    public FeatureExtractor compile(Knowledge knowledge) {
        return new FeatureExtractor(this, knowledge);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(RecipeParser.HEAD).append("\ntokens");
        tailorings.forEach(tailoring -> text.append(' ').append(Weighting.named(tailoring)));
        families.forEach(family -> text.append('\n').append(family.line()));
        return text.append('\n').append(weighting.line()).append('\n').toString();
    }
}
