package org.parasift.features;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.parasift.features.FeatureFamily.Bag;
import org.parasift.features.FeatureFamily.Columns;
import org.parasift.features.FeatureFamily.Terms;
import org.parasift.features.text.LineCounts;
import org.parasift.features.text.WordTable;
import org.parasift.token.Token;
import org.parasift.token.TokenizedArticle;
import org.parasift.token.Tokenizer;

/**
 * Extracts the features of paragraphs by a {@link FeatureRecipe}. Immutable and thread-safe; the buffers that it writes into
 * are owned by the caller's thread.
 */
public final class FeatureExtractor {
    private final FeatureRecipe recipe;
    private final Tokenizer tokenizer;
    private final WeightedBags bags;
    private final Columns[] columnFamilies;
    /** The place of each column family's first column among all. */
    private final int[] firstColumn;

    private final Column[] columns;
    private final List<String> termNames = new ArrayList<>();
    /** The position of each term's key in {@link #termNames}. */
    private final Map<Long, Integer> terms = new HashMap<>();

    private final @Nullable WordTable lexicon;
    private final @Nullable LineCounts seenLines;
    private final @Nullable TextScorer scorer;

    FeatureExtractor(FeatureRecipe recipe, Knowledge knowledge) {
        this.recipe = recipe;
        this.tokenizer = recipe.tailorings().isEmpty() ? Tokenizer.standard() : Tokenizer.with(recipe.tailorings());
        List<Bag> bagFamilies = new ArrayList<>();
        List<Columns> families = new ArrayList<>();
        List<Column> all = new ArrayList<>();
        int[] firsts = new int[recipe.families().size()];
        for (FeatureFamily family : recipe.families()) {
            if (family instanceof Bag bag) {
                bagFamilies.add(bag);
            } else if (family instanceof Columns some) {
                some.requireKnowledge(knowledge);
                firsts[families.size()] = all.size();
                families.add(some);
                all.addAll(some.columns());
            } else if (family instanceof Terms selected) {
                termNames.addAll(selected.names());
                for (long key : selected.keys()) {
                    terms.put(key, terms.size());
                }
            }
        }
        this.bags = new WeightedBags(
                bagFamilies, recipe.weighting(), knowledge.idf().orElse(null));
        this.columnFamilies = families.toArray(new Columns[0]);
        this.firstColumn = firsts;
        this.columns = all.toArray(new Column[0]);
        this.lexicon = knowledge.lexicon().map(Lexicon::table).orElse(null);
        this.seenLines = knowledge.memory().map(LineMemory::counts).orElse(null);
        this.scorer = knowledge.scorer().orElse(null);
    }

    /** What is extracted. */
    public FeatureRecipe recipe() {
        return recipe;
    }

    /** The tokenizer that the recipe names. */
    public Tokenizer tokenizer() {
        return tokenizer;
    }

    /**
     * The features of one paragraph: first those of the bags, weighted, then a flag for each limit that a column's number is
     * below. {@code into} is cleared first.
     */
    public void extract(Page page, int paragraph, FeatureVector into) {
        bags(page, paragraph, into);
        if (columns.length > 0) {
            float[] numbers = into.columns(columns.length);
            fillFamilies(page, paragraph, numbers);
            for (int i = 0; i < columns.length; i++) {
                columns[i].flags(numbers[i], into);
            }
        }
    }

    /** The weighted features of the bag families only. */
    public void bags(Page page, int paragraph, FeatureVector into) {
        bags.extract(page, paragraph, into);
    }

    /** The same as {@link #extract(Page, int, FeatureVector)} of a tokenized article. */
    public void extract(TokenizedArticle article, int paragraph, FeatureVector into) {
        Page page = into.page();
        page.open(article);
        extract(page, paragraph, into);
    }

    /** The names of all features that {@link #extract(Page, int, FeatureVector)} may give for a paragraph. */
    public void extract(Page page, int paragraph, FeatureNames names) {
        List<String> words = new ArrayList<>();
        int start = page.text().start(paragraph);
        String text = new String(page.text().chars(), start, page.text().length(paragraph));
        for (Token token : tokenizer.tokenize(text)) {
            words.add(token.text());
        }
        bags.names(page, paragraph, words, names);
        for (Column column : columns) {
            column.names(names);
        }
    }

    /** The same of a tokenized article. */
    public void extract(TokenizedArticle article, int paragraph, FeatureNames names) {
        Page page = new Page();
        page.open(article);
        extract(page, paragraph, names);
    }

    /** The names of the columns of all families, in the order of {@link #fill}. */
    public List<String> columns() {
        List<String> names = new ArrayList<>();
        for (Column column : columns) {
            names.add(column.name());
        }
        names.addAll(termNames);
        return names;
    }

    /** Writes the numbers of a paragraph, in the order of {@link #columns()}, as trees read them. */
    public void fill(Page page, int paragraph, float[] into) {
        fillFamilies(page, paragraph, into);
        if (!terms.isEmpty()) {
            fillTerms(page, paragraph, into);
        }
    }

    private void fillTerms(Page page, int paragraph, float[] into) {
        Arrays.fill(into, columns.length, columns.length + terms.size(), 0);
        FeatureVector present = new FeatureVector();
        bags(page, paragraph, present);
        for (int i = 0; i < present.size(); i++) {
            Integer term = terms.get(present.key(i));
            if (term != null) {
                into[columns.length + term] = present.value(i);
            }
        }
    }

    private void fillFamilies(Page page, int paragraph, float[] into) {
        if (!page.isReadBy(this)) {
            page.readBy(this, lexicon, seenLines, scorer == null ? null : new ArticleScorer(page, bags, scorer));
        }
        for (int i = 0; i < columnFamilies.length; i++) {
            columnFamilies[i].fill(page, paragraph, into, firstColumn[i]);
        }
    }
}
