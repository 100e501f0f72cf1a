package org.parasift.features.internal.recipe;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.LongToDoubleFunction;
import org.parasift.features.internal.column.FeatureColumn;
import org.parasift.features.internal.family.CharGrams;
import org.parasift.features.internal.family.FeatureColumns;
import org.parasift.features.internal.family.VectorColumns;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.KeyNames;
import org.parasift.features.internal.sparse.NGrams;
import org.parasift.features.internal.sparse.Orders;
import org.parasift.features.internal.text.ArticleText;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.token.Tokens;

/**
 * Regroups the features of a paragraph into terms that a reader understands, so that a linear score can be split among them.
 * Immutable once created.
 *
 * <p>A word's term gathers its own feature, its character n-grams, and its part of the paragraph's vector. That vector is a
 * multiple of the sum of the words' vectors, so its share of a linear score is a sum over the words too. The vector of a
 * sentence encoder has no such parts, and is the one term {@value #WHOLE_VECTOR}. The size of a number in a feature column is
 * one term too, such as {@code column:price~20} for a price near 20. Any other feature is a term of its own.
 */
public final class TextTerms {
    /** Starts the name of a word or word n-gram. */
    public static final String WORD = "word:";

    /** Names all dimensions of a vector that cannot be credited to words. */
    public static final String WHOLE_VECTOR = VectorColumns.PREFIX + "text";

    private static final String CHARS = "chars:";

    /** A part of a feature's value that belongs to a term. */
    private record Part(int term, long key, double value) {}

    /** An entry of the vector table, and the term of the word in which it occurs. */
    private record Subword(int term, int row) {}

    private final Extractor extractor;
    private final List<String> words;
    private final List<String> names = new ArrayList<>();
    private final List<Double> values = new ArrayList<>();
    private final Map<String, Integer> numbers = new HashMap<>();
    private final List<Part> parts = new ArrayList<>();
    private final List<Subword> subwords = new ArrayList<>();
    private boolean isRegrouped;

    /**
     * Finds the terms of a paragraph.
     *
     * @param isKnown tests whether a model has a weight for a key; other features get no term
     */
    public TextTerms(Extractor extractor, AnalyzedPage page, int paragraph, LongPredicate isKnown) {
        this.extractor = extractor;
        this.words = extractor.words(page, paragraph);
        KeyNames keyNames = new KeyNames();
        extractor.nameWithoutDimensions(page, paragraph, words, keyNames);
        FeatureBuffer features = new FeatureBuffer();
        extractor.extract(page, paragraph, features);

        boolean hasEncoder = extractor
                .family(VectorColumns.class)
                .flatMap(vectors -> vectors.table().encoder())
                .isPresent();
        Map<Long, String> nameOfKey = keyNames.byKey();
        Map<String, String> positions = positions(page.cells());
        Map<Long, Double> charGrams = new HashMap<>();
        for (int i = 0; i < features.size(); i++) {
            long key = features.key(i);
            String name = nameOfKey.get(key);
            boolean isCreditedToWords = name == null && !hasEncoder; // only dimensions have no name
            if (isCreditedToWords || !isKnown.test(key)) {
                continue;
            }
            double value = features.value(i);
            if (name == null) {
                parts.add(new Part(term(WHOLE_VECTOR, 1), key, value));
            } else if (name.startsWith(CHARS)) {
                charGrams.put(key, value);
            } else if (positions.containsKey(name)) {
                isRegrouped = true;
                parts.add(new Part(term(positions.get(name), 1), key, value));
            } else {
                parts.add(new Part(term(name, value), key, value));
            }
        }
        ArticleText text = page.text();
        extractor.family(CharGrams.class).ifPresent(family -> credit(charGrams, family.orders(), text, paragraph));
        extractor.family(VectorColumns.class).ifPresent(family -> credit(family.table(), text, paragraph));
    }

    /** Maps the features that locate a number in its column to the name of the nearest knot. */
    private Map<String, String> positions(Map<String, String> cells) {
        Map<String, String> positions = new HashMap<>();
        List<FeatureColumn> columns = extractor
                .family(FeatureColumns.class)
                .map(FeatureColumns::columns)
                .orElse(List.of());
        for (FeatureColumn column : columns) {
            String rank = FeatureColumn.PREFIX + column.name();
            Map<String, Double> knots = new TreeMap<>();
            column.features(cells.getOrDefault(column.name(), ""), knots::put);
            knots.keySet().removeIf(name -> !name.startsWith(rank + "~"));
            if (!knots.isEmpty()) {
                String nearest = Collections.max(knots.entrySet(), Map.Entry.comparingByValue())
                        .getKey();
                positions.put(rank, nearest);
                knots.keySet().forEach(name -> positions.put(name, nearest));
            }
        }
        return positions;
    }

    /** Returns the number of a term, which gets the value if it is new. */
    private int term(String name, double value) {
        return numbers.computeIfAbsent(name, _ -> {
            names.add(name);
            values.add(value);
            return names.size() - 1;
        });
    }

    /** Divides the value of each character n-gram evenly among its occurrences. */
    private void credit(Map<Long, Double> charGrams, Orders orders, ArticleText text, int paragraph) {
        isRegrouped = true;
        int first = text.firstToken(paragraph);
        FeatureBuffer ofWord = new FeatureBuffer();
        List<Part> counts = new ArrayList<>();
        Map<Long, Double> totals = new HashMap<>();
        for (int token = first; token < text.endToken(paragraph); token++) {
            String name = WORD + words.get(token - first);
            ofWord.clear();
            NGrams.countChars(orders, text, token, token + 1, ofWord);
            for (int i = 0; i < ofWord.size(); i++) {
                if (charGrams.containsKey(ofWord.key(i))) {
                    counts.add(new Part(term(name, 1), ofWord.key(i), ofWord.value(i)));
                    totals.merge(ofWord.key(i), (double) ofWord.value(i), Double::sum);
                }
            }
        }
        for (Part count : counts) {
            double fraction = count.value / totals.getOrDefault(count.key, 1.0);
            parts.add(new Part(count.term, count.key, fraction * charGrams.getOrDefault(count.key, 0.0)));
        }
    }

    /** Assigns each entry of the table to its word. In Chinese and Japanese, an entry may span several tokens. */
    private void credit(VectorTable table, ArticleText text, int paragraph) {
        isRegrouped = true;
        if (table.encoder().isPresent()) {
            return;
        }
        Tokens tokens = text.tokens();
        int first = text.firstToken(paragraph);
        int last = text.endToken(paragraph);
        int[] current = {first};
        table.subwords().split(text.chars(), tokens, first, last, (row, start, end) -> {
            while (tokens.end(current[0]) <= start) {
                current[0]++;
            }
            int to = current[0] + 1;
            while (to < last && tokens.start(to) < end) {
                to++;
            }
            List<String> covered = words.subList(current[0] - first, to - first);
            String name = WORD + (covered.size() == 1 ? covered.getFirst() : String.join(" ", covered));
            subwords.add(new Subword(term(name, 1), row));
        });
    }

    /** Returns the names of the terms, such as {@code word:fire}. */
    public List<String> names() {
        return names;
    }

    /** Returns the value of a term's own feature, or 1 if it has none. */
    public double value(int term) {
        return values.get(term);
    }

    /** Returns whether the terms differ from the features. If they do, rounding makes their sum differ from the score. */
    public boolean isRegrouped() {
        return isRegrouped;
    }

    /** Returns what each term adds to the score of a linear model with these weights by key. */
    public double[] contributions(LongToDoubleFunction weights) {
        double[] contributions = new double[names.size()];
        for (Part part : parts) {
            contributions[part.term] += part.value * weights.applyAsDouble(part.key);
        }
        if (!subwords.isEmpty()) {
            addVectors(extractor.family(VectorColumns.class).orElseThrow(), weights, contributions);
        }
        return contributions;
    }

    private void addVectors(VectorColumns family, LongToDoubleFunction weights, double[] contributions) {
        VectorTable table = family.table();
        float[] sum = new float[table.dimensions()];
        float[] spare = new float[sum.length];
        for (Subword subword : subwords) {
            float[] vector = table.vector(subword.row, spare);
            for (int d = 0; d < sum.length; d++) {
                sum[d] += vector[d];
            }
        }
        double[] slopes = slopes(family, sum, weights);
        for (Subword subword : subwords) {
            float[] vector = table.vector(subword.row, spare);
            double product = 0;
            for (int d = 0; d < slopes.length; d++) {
                product += vector[d] * slopes[d];
            }
            contributions[subword.term] += product;
        }
    }

    /** Returns what a unit of each dimension of the sum adds to the score. Without signs, its sign selects the column. */
    private double[] slopes(VectorColumns family, float[] sum, LongToDoubleFunction weights) {
        double squares = 0;
        for (float value : sum) {
            squares += (double) value * value;
        }
        double factor = squares == 0 ? 0 : family.scale() / Math.sqrt(squares);
        long[] keys = extractor.dimensionKeys();
        double[] slopes = new double[sum.length];
        for (int d = 0; d < sum.length; d++) {
            boolean isNegativeColumn = !family.signed() && sum[d] < 0;
            slopes[d] = isNegativeColumn
                    ? -factor * weights.applyAsDouble(keys[sum.length + d])
                    : factor * weights.applyAsDouble(keys[d]);
        }
        return slopes;
    }
}
