package org.parasift.classify.internal.parts.unrelated;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.token.Tokenizer;

/**
 * The taught rows of a model of format version 10 or 11, as hashed {@link WordPairs}. A dictionary reverses these, so no rows are
 * added. Immutable and thread-safe.
 */
final class TaughtPairs {
    static final TaughtPairs NONE = new TaughtPairs(List.of());

    /** Two words. If a paragraph or a row has more features than the other, those may be a sentence of the story. */
    private static final int MOST_FURTHER_FEATURES = 4;

    private final List<Example> examples;
    private final SimilarRows index;

    /** The numbers of features with which a text can match a spam row. */
    private final BitSet lengths = new BitSet();

    /**
     * A row, or the part of a row that may be story text on its own.
     *
     * @param features the rows of its word pairs, in ascending order
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Example(int[] features, boolean isSpam) {
        boolean isSpamOfAbout(int length) {
            return isSpam && Math.abs(features.length - length) <= MOST_FURTHER_FEATURES;
        }
    }

    private TaughtPairs(List<Example> examples) {
        this.examples = examples;
        this.index = new SimilarRows(examples.stream().map(Example::features).toList(), WordPairs.UNRELATED);
        for (Example example : examples) {
            int length = example.features.length;
            if (example.isSpam) {
                lengths.set(Math.max(0, length - MOST_FURTHER_FEATURES), length + MOST_FURTHER_FEATURES + 1);
            }
        }
    }

    /** Returns a copy without the rows that are close variants of a story row. */
    TaughtPairs without(List<String> story) {
        if (isEmpty()) {
            return this;
        }
        TaughtPairs storyRows = new TaughtPairs(asSpam(story)); // so that they are found
        return new TaughtPairs(examples.stream()
                .filter(example -> !example.isSpam || storyRows.similarity(example.features) <= WordPairs.UNRELATED)
                .toList());
    }

    private static List<Example> asSpam(List<String> texts) {
        AnalyzedPage page = new AnalyzedPage();
        WordPairs pairs = new WordPairs();
        List<Example> all = new ArrayList<>();
        for (String text : texts) {
            page.open(text, Tokenizer.standard());
            pairs.read(page, 0, 0);
            all.add(new Example(sorted(pairs), true));
        }
        return all;
    }

    private static int[] sorted(WordPairs pairs) {
        int[] rows = new int[pairs.size()];
        Arrays.setAll(rows, pairs::row);
        Arrays.sort(rows);
        return rows;
    }

    boolean isEmpty() {
        return examples.isEmpty();
    }

    /** Returns the similarity of the paragraph that was read last to a spam row, or 0. */
    double similarity(WordPairs pairs) {
        return lengths.get(pairs.size()) ? similarity(sorted(pairs)) : 0;
    }

    /** Returns the similarity of some features to the closest example, or 0 unless that is spam of about their length. */
    private double similarity(int[] text) {
        int found = index.closest(text, row -> examples.get(row).isSpamOfAbout(text.length));
        return found < 0 ? 0 : SimilarRows.similarity(examples.get(found).features, text);
    }

    void write(ModelWriter to) throws IOException {
        to.writeAll(examples, example -> {
            to.writeInt(example.features.length);
            to.writeEach(example.features.length, i -> to.writeInt(example.features[i]));
            to.writeBoolean(example.isSpam);
        });
    }

    static TaughtPairs read(ModelReader from) {
        List<Example> examples = new ArrayList<>();
        int count = from.readCount(Integer.BYTES + 1, "taught rows");
        while (examples.size() < count) {
            examples.add(new Example(readFeatures(from), from.readChoice(2, "label of a taught row") == 1));
        }
        return new TaughtPairs(examples);
    }

    private static int[] readFeatures(ModelReader from) {
        int[] rows = new int[from.readCount(Integer.BYTES, "word pairs")];
        for (int i = 0; i < rows.length; i++) {
            rows[i] = from.readInt("word pair");
            if (rows[i] >= WordPairs.ROWS || rows[i] <= (i == 0 ? -1 : rows[i - 1])) {
                throw new IllegalArgumentException(
                        "word pair " + rows[i] + " (expected ascending rows below " + WordPairs.ROWS + ")");
            }
        }
        return rows;
    }
}
