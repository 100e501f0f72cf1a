package org.parasift.features.internal.family;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.List;
import java.util.Set;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.learned.TextScorer;
import org.parasift.features.internal.page.Page;
import org.parasift.features.internal.recipe.FeatureRecipe;
import org.parasift.features.internal.sparse.FeatureNames;
import org.parasift.features.internal.sparse.FeatureVector;
import org.parasift.features.internal.sparse.NGrams;
import org.parasift.features.internal.sparse.Orders;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.features.internal.vectors.VectorTable;

/**
 * A group of related features. Each family is a record of its parameters and corresponds to one line of a
 * {@link FeatureRecipe}:
 *
 * <pre>
 * words orders=1,2              WordGrams     word n-grams
 * chars orders=3,4              CharGrams     character n-grams within words
 * shape                         Shape         length, capitals, digits, punctuation
 * position                      Position      position in the article
 * neighbours                    Neighbours    form of the previous and next paragraphs
 * cues                          Cues          words such as subscribe, watch, photo
 * runs                          Runs          runs of headline-like paragraphs
 * repetition                    Repetition    text repeated within the article
 * cohesion                      Cohesion      word overlap with the rest of the article
 * meaning                       Meaning       word-vector similarity to the rest of the article
 * passages                      Passages      the same for groups of paragraphs
 * vectors table=NAME            Vectors       pretrained vector of the text
 * site-memory                   SiteMemory    lines repeated on other pages
 * text-scores names=A,B         TextScores    scores of linear n-gram models
 * terms KEY=NAME                Terms         selected n-grams, for trees
 * </pre>
 *
 * <p>To add a dense family, write a class like {@code NeighbourColumns}, add a record here, and register it in
 * {@code RecipeParser}. Article-level analyses belong in {@link Page}. Stored trees depend on the exact columns of a family, so
 * a new column needs a new family or a parameter like that of {@link Position}.
 */
public sealed interface FeatureFamily {
    /** {@return the line that represents this family in a recipe} */
    String line();

    /**
     * A family of sparse features with an open vocabulary. Their counts are transformed by the recipe's {@link
     * Weighting}.
     */
    sealed interface Bag extends FeatureFamily {
        /**
         * Adds 1 to a feature for each of its occurrences in a paragraph.
         *
         * @param page the open article
         * @param paragraph the index of the paragraph
         * @param into the vector to add to
         */
        void count(Page page, int paragraph, FeatureVector into);

        /**
         * Adds the names of the features that {@link #count} finds.
         *
         * @param page the open article
         * @param paragraph the index of the paragraph
         * @param words the folded text of the paragraph's tokens
         * @param into the collection to add to
         */
        void names(Page page, int paragraph, List<String> words, FeatureNames into);
    }

    /** A family of dense features: named numbers that every paragraph has. */
    sealed interface Columns extends FeatureFamily {
        /** {@return the columns, always in the same order} */
        List<Column> columns();

        /**
         * Checks that the learned data which this family needs is available.
         *
         * @param knowledge the learned data
         * @throws IllegalArgumentException if something is missing
         */
        default void requireKnowledge(Knowledge knowledge) {}

        /**
         * Writes the values of this family's columns.
         *
         * @param page the open article
         * @param paragraph the index of the paragraph
         * @param into the destination
         * @param at the index of the first value in {@code into}
         */
        void fill(Page page, int paragraph, float[] into, int at);
    }

    /**
     * Word n-grams, such as {@code word:united states}.
     *
     * @param orders the n-gram lengths in words
     * @param edges whether n-grams of two or more words include the paragraph's start and end as {@code ^} and {@code
     *     $}
     */
    record WordGrams(Orders orders, boolean edges) implements Bag {
        /**
         * Creates the family without start and end markers.
         *
         * @param orders the n-gram lengths in words
         */
        public WordGrams(Orders orders) {
            this(orders, false);
        }

        @Override
        public String line() {
            return "words orders=" + orders + (edges ? " edges=yes" : "");
        }

        @Override
        public void count(Page page, int paragraph, FeatureVector into) {
            NGrams.countWords(orders, page.text(), paragraph, into);
            if (edges) {
                NGrams.countEdges(orders, page.text(), paragraph, into);
            }
        }

        @Override
        public void names(Page page, int paragraph, List<String> words, FeatureNames into) {
            NGrams.nameWords(orders, page.text(), paragraph, words, into);
            if (edges) {
                NGrams.nameEdges(orders, page.text(), paragraph, words, into);
            }
        }
    }

    /**
     * Character n-grams within words, such as {@code chars:<ira}. Angle brackets mark the start and end of a word.
     *
     * @param orders the n-gram lengths in characters
     */
    record CharGrams(Orders orders) implements Bag {
        @Override
        public String line() {
            return "chars orders=" + orders;
        }

        @Override
        public void count(Page page, int paragraph, FeatureVector into) {
            NGrams.countChars(orders, page.text(), paragraph, into);
        }

        @Override
        public void names(Page page, int paragraph, List<String> words, FeatureNames into) {
            NGrams.nameChars(orders, page.text(), paragraph, into);
        }
    }

    /** The form of the paragraph: its length, first and last characters, capitals, digits and punctuation. */
    record Shape() implements Columns {
        @Override
        public String line() {
            return "shape";
        }

        @Override
        public List<Column> columns() {
            return ShapeColumns.COLUMNS;
        }

        @Override
        public void fill(Page page, int paragraph, float[] into, int at) {
            ShapeColumns.fill(page, paragraph, into, at);
        }
    }

    /**
     * The position of the paragraph in the article.
     *
     * @param blocks whether to include its position within its block, which helps only if all texts have the same
     *     layout
     */
    record Position(boolean blocks) implements Columns {
        /** Creates the family with block positions. */
        public Position() {
            this(true);
        }

        @Override
        public String line() {
            return "position" + (blocks ? "" : " blocks=no");
        }

        @Override
        public List<Column> columns() {
            return PositionColumns.columns(blocks);
        }

        @Override
        public void fill(Page page, int paragraph, float[] into, int at) {
            PositionColumns.fill(page, paragraph, blocks, into, at);
        }
    }

    /** The form of the previous and next paragraphs. */
    record Neighbours() implements Columns {
        @Override
        public String line() {
            return "neighbours";
        }

        @Override
        public List<Column> columns() {
            return NeighbourColumns.COLUMNS;
        }

        @Override
        public void fill(Page page, int paragraph, float[] into, int at) {
            NeighbourColumns.fill(page, paragraph, into, at);
        }
    }

    /** Counts of words that are typical of boilerplate, such as subscribe, watch and photo. */
    record Cues() implements Columns {
        @Override
        public String line() {
            return "cues";
        }

        @Override
        public List<Column> columns() {
            return CueColumns.COLUMNS;
        }

        @Override
        public void fill(Page page, int paragraph, float[] into, int at) {
            CueColumns.fill(page, paragraph, into, at);
        }
    }

    /** The run of consecutive headline-like paragraphs that the paragraph belongs to, if any. */
    record Runs() implements Columns {
        @Override
        public String line() {
            return "runs";
        }

        @Override
        public List<Column> columns() {
            return RunColumns.COLUMNS;
        }

        @Override
        public void fill(Page page, int paragraph, float[] into, int at) {
            RunColumns.fill(page, paragraph, into, at);
        }
    }

    /** Measures how much of the paragraph is repeated elsewhere in the article. */
    record Repetition() implements Columns {
        @Override
        public String line() {
            return "repetition";
        }

        @Override
        public List<Column> columns() {
            return RepetitionColumns.COLUMNS;
        }

        @Override
        public void fill(Page page, int paragraph, float[] into, int at) {
            RepetitionColumns.fill(page, paragraph, into, at);
        }
    }

    /**
     * The overlap of content words with the rest of the article, weighted by IDF if there is a lexicon, and the use of
     * names that the article has not introduced.
     */
    record Cohesion() implements Columns {
        @Override
        public String line() {
            return "cohesion";
        }

        @Override
        public List<Column> columns() {
            return CohesionColumns.COLUMNS;
        }

        @Override
        public void fill(Page page, int paragraph, float[] into, int at) {
            CohesionColumns.fill(page, paragraph, into, at);
        }
    }

    /** The similarity to the rest of the article, measured with word vectors. */
    record Meaning() implements Columns {
        @Override
        public String line() {
            return "meaning";
        }

        @Override
        public List<Column> columns() {
            return MeaningColumns.COLUMNS;
        }

        @Override
        public void requireKnowledge(Knowledge knowledge) {
            if (knowledge.lexicon().isEmpty() || knowledge.lexicon().get().dimensions() == 0) {
                throw new IllegalArgumentException("the recipe requires a lexicon with vectors");
            }
        }

        @Override
        public void fill(Page page, int paragraph, float[] into, int at) {
            MeaningColumns.fill(page.semanticCohesion(), paragraph, into, at);
        }
    }

    /** The surrounding passage of one to four paragraphs that is least similar to the rest of the article. */
    record Passages() implements Columns {
        @Override
        public String line() {
            return "passages";
        }

        @Override
        public List<Column> columns() {
            return PassageColumns.COLUMNS;
        }

        @Override
        public void requireKnowledge(Knowledge knowledge) {
            new Meaning().requireKnowledge(knowledge);
        }

        @Override
        public void fill(Page page, int paragraph, float[] into, int at) {
            PassageColumns.fill(page.passageCohesion(), paragraph, into, at);
        }
    }

    /**
     * The pretrained vector of the paragraph. Texts with similar meanings have similar vectors even if they share no words,
     * which helps most when there are few labels.
     *
     * @param table the pretrained vectors
     * @param scale the length of the paragraph's vector, which sets its weight relative to other features
     * @param signed false to split each dimension into a positive and a negative part, for trainers such as naive Bayes
     *     that require non-negative values
     */
    record Vectors(VectorTable table, double scale, boolean signed) implements Columns {
        /**
         * Validates the scale.
         *
         * @param table the pretrained vectors
         * @param scale a number above 0 and at most 1000
         * @param signed false for non-negative values
         */
        public Vectors {
            if (!(scale > 0 && scale <= 1000)) {
                throw new IllegalArgumentException("vector scale " + scale + " (expected above 0 and at most 1000)");
            }
        }

        /**
         * Creates the family with signed vectors of length 1.
         *
         * @param table the pretrained vectors
         */
        public Vectors(VectorTable table) {
            this(table, 1, true);
        }

        @Override
        public String line() {
            return "vectors table=" + table.name() + (scale == 1 ? "" : " scale=" + scale)
                    + (signed ? "" : " signed=no");
        }

        @Override
        public List<Column> columns() {
            return VectorColumns.columns(table.dimensions(), signed);
        }

        @Override
        public void fill(Page page, int paragraph, float[] into, int at) {
            VectorColumns.fill(table, scale, page.text(), paragraph, into, at);
            if (!signed) {
                VectorColumns.splitBySign(table.dimensions(), into, at);
            }
        }
    }

    /** The number of other articles that contain the same line. */
    record SiteMemory() implements Columns {
        @Override
        public String line() {
            return "site-memory";
        }

        @Override
        public List<Column> columns() {
            return MemoryColumns.COLUMNS;
        }

        @Override
        public void requireKnowledge(Knowledge knowledge) {
            if (knowledge.memory().isEmpty()) {
                throw new IllegalArgumentException("the recipe requires a line memory");
            }
        }

        @Override
        public void fill(Page page, int paragraph, float[] into, int at) {
            MemoryColumns.fill(page, paragraph, into, at);
        }
    }

    /**
     * The scores of linear n-gram models for the paragraph, its article and its neighbours.
     *
     * @param names the names of the scores, as in {@link TextScorer#names()}; letters, digits and hyphens only
     * @param article the scores that add four article-level columns: the mean, the paragraph's deviation from it, the
     *     mean over the lead, and the score of the whole text
     * @param around the scores that add columns for the previous and next paragraphs, squashed to the range -1 to 1
     */
    record TextScores(List<String> names, List<String> article, List<String> around) implements Columns {
        /**
         * Validates and copies the lists.
         *
         * @param names the names of the scores, at least one
         * @param article a subset of the names
         * @param around a subset of the names
         */
        public TextScores {
            names = List.copyOf(names);
            article = List.copyOf(article);
            around = List.copyOf(around);
            for (String name : names) {
                if (!name.matches("[A-Za-z0-9-]+")) {
                    throw new IllegalArgumentException("text score '" + name + "' (expected letters, digits, hyphens)");
                }
            }
            if (names.isEmpty() || !names.containsAll(article) || !names.containsAll(around)) {
                throw new IllegalArgumentException("text scores " + names + ", of them " + article + " and " + around
                        + " (expected at least one)");
            }
        }

        @Override
        public String line() {
            return "text-scores names=" + String.join(",", names)
                    + (article.isEmpty() ? "" : " article=" + String.join(",", article))
                    + (around.isEmpty() ? "" : " around=" + String.join(",", around));
        }

        @Override
        public List<Column> columns() {
            return TextScoreColumns.columns(names, article, around);
        }

        @Override
        public void requireKnowledge(Knowledge knowledge) {
            List<String> known = knowledge.scorer().map(TextScorer::names).orElse(List.of());
            if (!known.equals(names)) {
                throw new IllegalArgumentException(
                        "the recipe requires the text scores " + names + ", but found " + known);
            }
        }

        @Override
        public void fill(Page page, int paragraph, float[] into, int at) {
            TextScoreColumns.fill(page, paragraph, names, article, around, into, at);
        }
    }

    /**
     * Selected n-grams as columns for trees, which cannot read sparse features. Each column holds the weighted value of one
     * feature of the recipe's {@link Bag} families, or 0. These columns come last, and linear models ignore them.
     *
     * @param keys the feature keys
     * @param names the name of each feature, such as {@code word:read more}
     */
    record Terms(List<Long> keys, List<String> names) implements FeatureFamily {
        /**
         * Copies the lists.
         *
         * @param keys the feature keys, at least one
         * @param names one name for each key
         */
        public Terms {
            keys = List.copyOf(keys);
            // Replaces unpaired surrogates now, as writing the model would.
            names = names.stream()
                    .map(name -> new String(name.getBytes(UTF_8), UTF_8))
                    .toList();
            if (keys.isEmpty()
                    || keys.size() != names.size()
                    || Set.copyOf(keys).size() != keys.size()) {
                throw new IllegalArgumentException(keys.size() + " terms with " + names.size()
                        + " names (expected distinct keys with one name each)");
            }
        }

        @Override
        public String line() {
            StringBuilder line = new StringBuilder("terms");
            for (int i = 0; i < keys.size(); i++) {
                line.append(' ').append(Long.toHexString(keys.get(i))).append('=');
                line.append(URLEncoder.encode(names.get(i), UTF_8).replace("%3A", ":"));
            }
            return line.toString();
        }
    }
}
