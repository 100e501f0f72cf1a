package org.parasift.features;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.List;
import java.util.Set;

/**
 * Everything that can be extracted from a paragraph, in families. Each is a record of its parameters and one line of a
 * {@link FeatureRecipe}:
 *
 * <pre>
 * words orders=1,2              WordGrams     which words and word pairs occur
 * chars orders=3,4              CharGrams     which runs of chars occur inside words
 * shape                         Shape         length, beginning, ending, capitals, digits, marks
 * position                      Position      where it stands in the article
 * neighbours                    Neighbours    what the paragraphs before and after look like
 * cues                          Cues          words such as subscribe, watch, photo
 * runs                          Runs          the run of headlines that it stands in
 * repetition                    Repetition    text that another paragraph has too
 * cohesion                      Cohesion      words in common with the rest of the article
 * meaning                       Meaning       the same by learned vectors of words
 * passages                      Passages      the same for several paragraphs together
 * site-memory                   SiteMemory    whether other pages have the same line
 * text-scores names=A,B         TextScores    what linear models say of its words
 * terms KEY=NAME …              Terms         selected n-grams, for trees
 * </pre>
 *
 * <p>To add a family of columns, write a class like {@code NeighbourColumns} with their names and numbers, a record here, and
 * name it in {@code RecipeParser}. What concerns the text of an article as a whole belongs into an analysis that
 * {@link Page} offers. The columns of a family never change: models with trees were trained on just these. A further column
 * needs a new family, or a parameter such as that of {@link Position}.
 */
public sealed interface FeatureFamily {
    /** The line of the recipe. */
    String line();

    /** A family with as many features as the language has words. Their counts are weighted by {@link Weighting}. */
    sealed interface Bag extends FeatureFamily {
        /** Adds the features of a paragraph, 1 for each time they occur. */
        void count(Page page, int paragraph, FeatureVector into);

        /** Adds the names of the same features; {@code words} are the folded texts of the paragraph's tokens. */
        void names(Page page, int paragraph, List<String> words, FeatureNames into);
    }

    /** A family of named numbers, of which every paragraph has each. */
    sealed interface Columns extends FeatureFamily {
        /** The columns, always the same in the same order. */
        List<Column> columns();

        /**
         * Checks that the knowledge that the family needs is there.
         *
         * @throws IllegalArgumentException saying what is missing
         */
        default void requireKnowledge(Knowledge knowledge) {}

        /** Writes the paragraph's numbers, the first to {@code into[at]}. */
        void fill(Page page, int paragraph, float[] into, int at);
    }

    /**
     * Word n-grams: {@code word:united states}.
     *
     * @param orders how many words an n-gram has
     * @param edges whether the paragraph's beginning and end count as words {@code ^} and {@code $} of n-grams from 2 on
     */
    record WordGrams(Orders orders, boolean edges) implements Bag {
        /** Without edges. */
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

    /** Character n-grams inside words, whose edges show as {@code <} and {@code >}: {@code chars:<ira}. */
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

    /** What the paragraph looks like: length, beginning, ending, capitals, digits, marks. */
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
     * Where the paragraph stands in the article.
     *
     * @param blocks whether to say where it stands in its block too; of use only if all texts are laid out alike
     */
    record Position(boolean blocks) implements Columns {
        /** With blocks. */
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

    /** What the paragraphs before and after it look like. */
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

    /** How many of its words are those by which sites speak of themselves: subscribe, watch, photo. */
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

    /** The run of headlines it stands in, if it looks like one. */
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

    /** Whether other paragraphs of the article say the same. */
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
     * What it has in common with the rest of the article by its content words, weighted by idf if there is a lexicon; and
     * whether it uses names that nobody has introduced.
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

    /** What it has in common with the rest of the article by learned vectors of words. */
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
                throw new IllegalArgumentException("the recipe wants a lexicon with vectors");
            }
        }

        @Override
        public void fill(Page page, int paragraph, float[] into, int at) {
            MeaningColumns.fill(page.semanticCohesion(), paragraph, into, at);
        }
    }

    /** The passage of one to four paragraphs around it that has least in common with the rest of the article. */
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

    /** In how many other articles the same line was seen. */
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
                throw new IllegalArgumentException("the recipe wants a memory of lines");
            }
        }

        @Override
        public void fill(Page page, int paragraph, float[] into, int at) {
            MemoryColumns.fill(page, paragraph, into, at);
        }
    }

    /**
     * What linear models of the words alone say of the paragraph, of the article and of the paragraphs around.
     *
     * @param names the names of the scores, as {@link TextScorer#names()} has them; letters, digits and hyphens
     * @param article the names of those that give further columns: the mean over the article, how far the paragraph is from
     *     it, the mean over the article's beginning, and the score of all its words together
     * @param around the names of those that are columns of the paragraphs before and after too, pressed into -1 to 1
     */
    record TextScores(List<String> names, List<String> article, List<String> around) implements Columns {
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
            List<String> known = knowledge.scorer().isEmpty()
                    ? List.of()
                    : knowledge.scorer().get().names();
            if (!known.equals(names)) {
                throw new IllegalArgumentException(
                        "the recipe wants the text scores " + names + ", there are " + known);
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
