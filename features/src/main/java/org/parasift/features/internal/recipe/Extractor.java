package org.parasift.features.internal.recipe;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.family.Column;
import org.parasift.features.internal.family.DenseFamily;
import org.parasift.features.internal.family.FeatureColumns;
import org.parasift.features.internal.family.FeatureFamily;
import org.parasift.features.internal.family.SparseFamily;
import org.parasift.features.internal.family.StopWords;
import org.parasift.features.internal.family.TermColumns;
import org.parasift.features.internal.family.TextScoreColumns;
import org.parasift.features.internal.family.VectorColumns;
import org.parasift.features.internal.hash.FeatureKeys;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.learned.Lexicon;
import org.parasift.features.internal.learned.LineMemory;
import org.parasift.features.internal.learned.TextScorer;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.KeyNames;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.features.internal.text.LineCounts;
import org.parasift.features.internal.text.WordTable;
import org.parasift.token.Tailoring;
import org.parasift.token.Tokenizer;

/**
 * Extracts the features of paragraphs as a recipe specifies. Immutable and thread-safe, but each thread
 * needs its own {@link AnalyzedPage} and output buffers.
 */
public final class Extractor {
    private final Tokenizer tokenizer;
    private final List<FeatureFamily> families;
    private final WeightedBags bags;
    private final DenseFamily[] columnFamilies;
    /** The index of each dense family's first column. */
    private final int[] firstColumn;

    private final Column[] columns;

    /** The keys of the columns of the pretrained vector from {@link #firstDimension} on; empty if there is none. */
    private final long[] dimensionKeys;

    private final int firstDimension;
    private final List<String> termNames = new ArrayList<>();
    /** The position of each term's key in {@link #termNames}. */
    private final Map<Long, Integer> terms = new HashMap<>();

    private final @Nullable KeyTable stopWords;
    private final @Nullable FeatureColumns featureColumns;
    private final @Nullable WordTable lexicon;
    private final @Nullable LineCounts seenLines;
    private final @Nullable TextScorer scorer;

    Extractor(Set<Tailoring> tailorings, List<FeatureFamily> families, Weighting weighting, Knowledge knowledge) {
        this.tokenizer = tailorings.isEmpty() ? Tokenizer.standard() : Tokenizer.with(tailorings);
        this.families = List.copyOf(families);
        List<SparseFamily> bagFamilies = new ArrayList<>();
        List<DenseFamily> denseFamilies = new ArrayList<>();
        List<Column> all = new ArrayList<>();
        int[] firsts = new int[families.size()];
        KeyTable skipped = null;
        FeatureColumns ofTable = null;
        for (FeatureFamily family : families) {
            switch (family) {
                case SparseFamily bag -> bagFamilies.add(bag);
                case DenseFamily some -> {
                    some.requireKnowledge(knowledge);
                    firsts[denseFamilies.size()] = all.size();
                    denseFamilies.add(some);
                    all.addAll(some.columns());
                }
                case TermColumns(List<Long> keys, List<String> names) -> {
                    termNames.addAll(names);
                    keys.forEach(key -> terms.put(key, terms.size()));
                }
                case StopWords words -> skipped = words.hashes(tokenizer);
                case FeatureColumns named -> ofTable = named;
                default -> throw new IllegalArgumentException("unknown kind of feature family: " + family.line());
            }
        }
        this.stopWords = skipped;
        this.featureColumns = ofTable;
        this.bags = new WeightedBags(bagFamilies, weighting, knowledge.idf().orElse(null));
        this.columnFamilies = denseFamilies.toArray(new DenseFamily[0]);
        this.firstColumn = firsts;
        this.columns = all.toArray(new Column[0]);
        int vectors = denseFamilies.stream().map(Object::getClass).toList().indexOf(VectorColumns.class);
        this.firstDimension = vectors < 0 ? 0 : firsts[vectors];
        this.dimensionKeys = vectors < 0 ? new long[0] : keys(denseFamilies.get(vectors));
        this.lexicon = knowledge.lexicon().map(Lexicon::table).orElse(null);
        this.seenLines = knowledge.memory().map(LineMemory::counts).orElse(null);
        this.scorer = knowledge.scorer().orElse(null);
    }

    private static long[] keys(DenseFamily family) {
        return family.columns().stream()
                .map(Column::name)
                .mapToLong(FeatureKeys::of)
                .toArray();
    }

    /** {@return whether the recipe has pretrained vectors} */
    public boolean hasVectors() {
        return dimensionKeys.length > 0;
    }

    /** {@return the tokenizer with the recipe's tailorings} */
    public Tokenizer tokenizer() {
        return tokenizer;
    }

    /**
     * Extracts the features that linear models use: the weighted sparse features, then the indicator features of each
     * {@link Column}.
     *
     * @param page the open article
     * @param paragraph the index of the paragraph
     * @param into the vector to overwrite
     */
    public void extract(AnalyzedPage page, int paragraph, FeatureBuffer into) {
        bags(page, paragraph, into);
        if (columns.length > 0) {
            float[] numbers = into.columns(columns.length);
            fillFamilies(page, paragraph, numbers);
            addIndicators(numbers, 0, firstDimension, into);
            if (dimensionKeys.length > 0) {
                into.appendDense(dimensionKeys, numbers, firstDimension);
            }
            addIndicators(numbers, firstDimension + dimensionKeys.length, columns.length, into);
        }
    }

    private void addIndicators(float[] numbers, int from, int to, FeatureBuffer into) {
        for (int i = from; i < to; i++) {
            columns[i].flags(numbers[i], into);
        }
    }

    /**
     * Extracts only the sparse features: the weighted ones of the text, and then those of its feature columns.
     *
     * @param page the open article
     * @param paragraph the index of the paragraph
     * @param into the vector to overwrite
     */
    public void bags(AnalyzedPage page, int paragraph, FeatureBuffer into) {
        page.skip(stopWords);
        bags.extract(page, paragraph, into);
        if (featureColumns != null) {
            featureColumns.add(page.cells(), into);
        }
    }

    /**
     * Collects the names of all features that {@link #extract(AnalyzedPage, int, FeatureBuffer)} can produce for a paragraph.
     *
     * @param page the open article
     * @param paragraph the index of the paragraph
     * @param names the collection to add to
     */
    public void extract(AnalyzedPage page, int paragraph, KeyNames names) {
        nameWithoutDimensions(page, paragraph, words(page, paragraph), names);
        for (int i = 0; i < dimensionKeys.length; i++) {
            columns[firstDimension + i].names(names);
        }
    }

    /** Returns the folded text of each token that the features read in a paragraph. */
    List<String> words(AnalyzedPage page, int paragraph) {
        List<String> words = new ArrayList<>();
        tokenizer.tokenize(page.paragraphText(paragraph)).forEach(token -> words.add(token.text()));
        if (stopWords != null) {
            words.removeIf(word -> stopWords.row(Tokenizer.hash(word)) >= 0);
        }
        return words;
    }

    void nameWithoutDimensions(AnalyzedPage page, int paragraph, List<String> words, KeyNames names) {
        page.skip(stopWords);
        bags.names(page, paragraph, words, names);
        if (featureColumns != null) {
            featureColumns.names(page.cells(), names);
        }
        for (int i = 0; i < columns.length; i++) {
            if (i < firstDimension || i >= firstDimension + dimensionKeys.length) {
                columns[i].names(names);
            }
        }
    }

    /** Returns the keys of the vector's columns, which must not be modified. */
    long[] dimensionKeys() {
        return dimensionKeys;
    }

    /** Returns the first family of a class. */
    public <T extends FeatureFamily> Optional<T> family(Class<T> type) {
        for (FeatureFamily family : families) {
            if (type.isInstance(family)) {
                return Optional.of(type.cast(family));
            }
        }
        return Optional.empty();
    }

    /** Returns the names of all features that a paragraph with this text can have. They do not depend on its article. */
    public KeyNames names(String paragraph) {
        AnalyzedPage page = new AnalyzedPage();
        page.open(paragraph, tokenizer);
        KeyNames names = new KeyNames();
        extract(page, 0, names);
        return names;
    }

    /** {@return the keys of the dense features of linear models, which are never weighted} */
    public Set<Long> denseKeys() {
        KeyNames names = new KeyNames();
        for (Column column : columns) {
            column.names(names);
        }
        if (featureColumns != null) {
            featureColumns.names(Map.of(), names);
        }
        return names.byKey().keySet();
    }

    /** {@return the names of the dense features, in the order that {@link #fill} writes them} */
    public List<String> columns() {
        List<String> names =
                new ArrayList<>(Arrays.stream(columns).map(Column::name).toList());
        names.addAll(termNames);
        return names;
    }

    /**
     * Extracts the dense features that trees use.
     *
     * @param page the open article
     * @param paragraph the index of the paragraph
     * @param into receives one value for each of the {@link #columns()}
     */
    public void fill(AnalyzedPage page, int paragraph, float[] into) {
        fillFamilies(page, paragraph, into);
        if (!terms.isEmpty()) {
            fillTerms(page, paragraph, into);
        }
    }

    /**
     * Writes only the text score columns, at the positions where {@link #fill} writes them. This skips the other analyses.
     *
     * @param page the open text
     * @param paragraph the paragraph's index
     * @param into the row, with room for all {@link #columns}
     */
    public void fillTextScores(AnalyzedPage page, int paragraph, float[] into) {
        attach(page);
        for (int i = 0; i < columnFamilies.length; i++) {
            if (columnFamilies[i] instanceof TextScoreColumns) {
                columnFamilies[i].fill(page, paragraph, into, firstColumn[i]);
            }
        }
    }

    private void fillTerms(AnalyzedPage page, int paragraph, float[] into) {
        Arrays.fill(into, columns.length, columns.length + terms.size(), 0);
        FeatureBuffer present = new FeatureBuffer();
        bags(page, paragraph, present);
        for (int i = 0; i < present.size(); i++) {
            Integer term = terms.get(present.key(i));
            if (term != null) {
                // Trees know only whether a column has a feature.
                into[columns.length + term] = featureColumns == null ? present.value(i) : 1;
            }
        }
    }

    private void attach(AnalyzedPage page) {
        page.skip(stopWords);
        if (!page.isReadBy(this)) {
            page.readBy(this, lexicon, seenLines, scorer == null ? null : new ArticleScorer(page, bags, scorer));
        }
    }

    private void fillFamilies(AnalyzedPage page, int paragraph, float[] into) {
        attach(page);
        for (int i = 0; i < columnFamilies.length; i++) {
            columnFamilies[i].fill(page, paragraph, into, firstColumn[i]);
        }
    }
}
