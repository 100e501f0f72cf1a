package org.parasift.features.internal.recipe;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.family.FeatureColumns;
import org.parasift.features.internal.family.FeatureFamily;
import org.parasift.features.internal.family.NeighbourColumns;
import org.parasift.features.internal.family.PositionColumns;
import org.parasift.features.internal.family.RepetitionColumns;
import org.parasift.features.internal.family.RunColumns;
import org.parasift.features.internal.family.ShapeColumns;
import org.parasift.features.internal.family.StopWords;
import org.parasift.features.internal.family.VectorColumns;
import org.parasift.features.internal.family.WordGrams;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.sparse.IdfTable;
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
public record Recipe(Set<Tailoring> tailorings, List<FeatureFamily> families, Weighting weighting) {
    /** The suffix of a recipe name that adds pretrained vectors. */
    public static final String WITH_VECTORS = "+vectors";

    /** The length of a text's vector; its word features have length 1. Accuracy is flat from 0.5 to 1 and falls beyond. */
    private static final double VECTOR_SCALE = 0.7;

    /**
     * Validates the families and copies the collections.
     *
     * @param tailorings the tokenizer's tailorings
     * @param families the feature families
     * @param weighting the weighting of sparse features
     */
    public Recipe {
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
    public static Recipe articles() {
        return new Recipe(
                EnumSet.of(Tailoring.ACCENT_APOSTROPHE),
                List.of(
                        new WordGrams(Orders.of(1, 2)),
                        new ShapeColumns(),
                        new PositionColumns(),
                        new NeighbourColumns(),
                        new RunColumns(),
                        new RepetitionColumns()),
                Weighting.BINARY_L2);
    }

    /** {@return the default recipe for standalone texts: word unigrams and bigrams} */
    public static Recipe texts() {
        return new Recipe(EnumSet.noneOf(Tailoring.class), List.of(new WordGrams(Orders.of(1, 2))), Weighting.BINARY);
    }

    /**
     * Looks up a name of the option {@code --recipe}: {@code articles}, {@code texts} or {@code words}, optionally followed by
     * {@value #WITH_VECTORS}. Unlike {@link #texts()}, the last two are weighted by tf-idf.
     */
    public static Optional<Recipe> named(String name) {
        if (name.endsWith(WITH_VECTORS)) {
            return named(name.substring(0, name.length() - WITH_VECTORS.length()))
                    .map(recipe -> recipe.withVectors(VectorTable.builtIn(), true));
        }
        return switch (name) {
            case "articles" -> Optional.of(articles());
            // Tf-idf raises the held-out accuracy on AG News from 0.88 to 0.91.
            case "texts" -> Optional.of(texts().with(Weighting.TFIDF));
            case "words" -> Optional.of(new Recipe(Set.of(), List.of(new WordGrams(Orders.of(1))), Weighting.TFIDF));
            default -> Optional.empty();
        };
    }

    /**
     * Parses what a user types: a {@linkplain #named name}, or clauses on any number of lines, of which only a family is required.
     *
     * @throws IllegalArgumentException if the text is malformed; the message names the line and what was expected
     */
    public static Recipe parse(String text) {
        return named(text.strip()).orElseGet(() -> of(new RecipeParser(text, List.of()).parse()));
    }

    /**
     * Parses a stored recipe, which must be as complete as {@link #toString()} writes it.
     *
     * @param tables the custom vector tables that it may name
     * @throws IllegalArgumentException if the text is malformed or names another table
     */
    public static Recipe parse(String text, List<VectorTable> tables) {
        return of(new RecipeParser(text, tables).parseComplete());
    }

    private static Recipe of(RecipeParser.Parts parts) {
        return new Recipe(parts.tailorings(), parts.families(), parts.weighting());
    }

    /** {@return the table of the {@code VectorColumns} family, if the recipe has one} */
    public Optional<VectorTable> vectorTable() {
        for (FeatureFamily family : families) {
            if (family instanceof VectorColumns vectors) {
                return Optional.of(vectors.table());
            }
        }
        return Optional.empty();
    }

    /** {@return the columns that must accompany each text, if there are any} */
    public Optional<FeatureColumns> featureColumns() {
        for (FeatureFamily family : families) {
            if (family instanceof FeatureColumns columns) {
                return Optional.of(columns);
            }
        }
        return Optional.empty();
    }

    /** {@return the names of the {@link #featureColumns}, which may be none} */
    public List<String> columnNames() {
        return featureColumns().map(FeatureColumns::names).orElse(List.of());
    }

    /** Returns a copy with feature columns added, or with its own replaced. */
    public Recipe with(FeatureColumns columns) {
        List<FeatureFamily> all = new ArrayList<>(families);
        all.removeIf(FeatureColumns.class::isInstance);
        all.add(columns);
        return new Recipe(tailorings, all, weighting);
    }

    /** {@return the oldest version of the model format that has all of the families} */
    public int formatVersion() {
        boolean isNew = families.stream().anyMatch(own -> own instanceof FeatureColumns || own instanceof StopWords);
        return isNew ? 12 : 1;
    }

    /** {@return whether a family reads the paragraph's place in its article, rather than its text alone} */
    public boolean readsLayout() {
        return families.stream().anyMatch(FeatureFamily::usesContext);
    }

    /** {@return the sentence encoder that computes the vectors, if there is one} */
    public Optional<SentenceEncoder> encoder() {
        return vectorTable().flatMap(VectorTable::encoder);
    }

    /**
     * Returns a copy with pretrained vectors added, or with its vector table replaced.
     *
     * @param signed false for a trainer that requires non-negative features
     */
    public Recipe withVectors(VectorTable table, boolean signed) {
        List<FeatureFamily> all = new ArrayList<>();
        VectorColumns vectors = new VectorColumns(table, VECTOR_SCALE, signed);
        for (FeatureFamily family : families) {
            if (family instanceof VectorColumns own) {
                vectors = new VectorColumns(table, own.scale(), own.signed() && signed);
            } else {
                all.add(family);
            }
        }
        all.add(vectors);
        return new Recipe(tailorings, all, weighting);
    }

    /**
     * {@return a copy with another weighting}
     *
     * @param other the new weighting
     */
    public Recipe with(Weighting other) {
        return new Recipe(tailorings, families, other);
    }

    /**
     * Returns the recipe that the {@code text:…-whole} features apply to a whole article: unigrams with sublinear term
     * frequency.
     *
     * @return a recipe with the same tokenizer
     */
    public Recipe ofWholeArticles() {
        return new Recipe(tailorings, List.of(new WordGrams(Orders.of(1))), Weighting.SUBLINEAR_L2);
    }

    /** {@return an extractor without learned data, which suffices for names and counts; it applies no IDF} */
    public Extractor compile() {
        return compile(Knowledge.NONE);
    }

    /**
     * {@return an extractor with idf weights}
     *
     * @param idf the inverse document frequencies
     */
    public Extractor compile(IdfTable idf) {
        return compile(Knowledge.NONE.with(idf));
    }

    /**
     * {@return an extractor with learned data}
     *
     * @param knowledge the data that the families require
     * @throws IllegalArgumentException if required data is missing
     */
    public Extractor compile(Knowledge knowledge) {
        return new Extractor(tailorings, families, weighting, knowledge);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(RecipeParser.HEAD).append("\ntokens");
        tailorings.forEach(tailoring -> text.append(' ').append(Weighting.named(tailoring)));
        families.forEach(family -> text.append('\n').append(family.line()));
        return text.append('\n').append(weighting.line()).append('\n').toString();
    }
}
