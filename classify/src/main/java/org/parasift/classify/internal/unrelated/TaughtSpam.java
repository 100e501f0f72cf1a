package org.parasift.classify.internal.unrelated;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.features.Page;
import org.parasift.token.Tokenizer;

/**
 * The spam rows of a user's tables, as hashed {@link WordPairs}. A paragraph's score rises with its Jaccard similarity to
 * the closest one, so a row and its close variants are found in any article. Immutable and thread-safe.
 */
@SuppressWarnings("exports") // exported only for Parasift's other jars
public final class TaughtSpam {
    public static final TaughtSpam NONE = new TaughtSpam(List.of());

    /** Up to this similarity, the score is unchanged. Replacing one word in ten leaves about 0.75. */
    private static final double UNRELATED = 0.45;

    /** The log-odds that a copy gains, which is enough for a row that reads like story text. */
    private static final double COPY = 18;

    /** Bounds the time for a paragraph. A feature of more examples says little about which one is closest. */
    private static final int MOST_EXAMPLES = 32;

    /** The features of each example, in ascending order. */
    private final List<int[]> examples;

    private final BitSet features = new BitSet();
    private final Map<Integer, List<Integer>> examplesByFeature = new HashMap<>();

    private TaughtSpam(List<int[]> examples) {
        this.examples = examples;
        for (int example = 0; example < examples.size(); example++) {
            for (int feature : examples.get(example)) {
                features.set(feature);
                List<Integer> own = examplesByFeature.computeIfAbsent(feature, key -> new ArrayList<>());
                if (own.size() < MOST_EXAMPLES) {
                    own.add(example);
                }
            }
        }
    }

    /** Returns a copy with further spam rows. It omits every row, new or old, that is close to a story row. */
    public TaughtSpam plus(List<String> spam, List<String> story) {
        TaughtSpam kept = new TaughtSpam(features(story));
        return new TaughtSpam(Stream.concat(examples.stream(), features(spam).stream())
                .filter(example -> example.length > 0 && kept.similarity(example) <= UNRELATED)
                .toList());
    }

    private static List<int[]> features(List<String> texts) {
        Page page = new Page();
        WordPairs pairs = new WordPairs();
        List<int[]> all = new ArrayList<>();
        for (String text : texts) {
            page.open(text, Tokenizer.standard());
            pairs.read(page, 0, 0);
            all.add(sorted(pairs));
        }
        return all;
    }

    private static int[] sorted(WordPairs pairs) {
        return IntStream.range(0, pairs.size()).map(pairs::row).sorted().toArray();
    }

    /** Adds to the change of each paragraph of a story. The first may be the headline that a teaser names, so it must be a copy. */
    void addChanges(Page page, int[] story, WordPairs pairs, double[] changes) {
        for (int i = 0; !examples.isEmpty() && i < story.length; i++) {
            pairs.read(page, story[i], story[i]);
            double similarity = mayBeSimilar(pairs) ? similarity(sorted(pairs)) : 0;
            if (similarity > UNRELATED && (i > 0 || similarity == 1)) {
                changes[i] += Regression.fixedPoint(COPY * (similarity - UNRELATED) / (1 - UNRELATED));
            }
        }
    }

    private boolean mayBeSimilar(WordPairs pairs) {
        int known = 0;
        for (int i = 0; i < pairs.size(); i++) {
            known += features.get(pairs.row(i)) ? 1 : 0;
        }
        return known > UNRELATED * pairs.size();
    }

    /** Returns the similarity of some features to the example that the index shows as the closest. */
    private double similarity(int[] text) {
        SortedMap<Integer, Integer> shared = new TreeMap<>();
        for (int feature : text) {
            examplesByFeature.getOrDefault(feature, List.of()).forEach(own -> shared.merge(own, 1, Integer::sum));
        }
        int[] closest = {};
        double highest = 0;
        for (Map.Entry<Integer, Integer> candidate : shared.entrySet()) {
            int[] example = examples.get(candidate.getKey());
            double similarity = jaccard(candidate.getValue(), text, example);
            if (similarity > highest) {
                highest = similarity;
                closest = example;
            }
        }
        int common = 0;
        for (int feature : closest) {
            common += Arrays.binarySearch(text, feature) >= 0 ? 1 : 0;
        }
        return common == 0 ? 0 : jaccard(common, text, closest);
    }

    private static double jaccard(int common, int[] one, int[] other) {
        return (double) common / (one.length + other.length - common);
    }

    void write(ModelWriter to) throws IOException {
        to.writeAll(examples, example -> {
            to.writeInt(example.length);
            to.writeEach(example.length, i -> to.writeInt(example[i]));
        });
    }

    static TaughtSpam read(ModelReader from) {
        List<int[]> examples = new ArrayList<>();
        for (int count = from.readCount(Integer.BYTES, "taught rows"); examples.size() < count; ) {
            int[] example = new int[from.readCount(Integer.BYTES, "word pairs")];
            for (int i = 0; i < example.length; i++) {
                example[i] = from.readInt("word pair");
                if (example[i] >= WordPairs.ROWS || example[i] <= (i == 0 ? -1 : example[i - 1])) {
                    throw new IllegalArgumentException(
                            "word pair " + example[i] + " (expected ascending rows below " + WordPairs.ROWS + ")");
                }
            }
            examples.add(example);
        }
        return new TaughtSpam(examples);
    }
}
