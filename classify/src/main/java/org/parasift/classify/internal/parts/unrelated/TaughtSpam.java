package org.parasift.classify.internal.parts.unrelated;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.token.Tokenizer;

/**
 * The spam rows of a user's tables, as hashed {@link WordPairs}. A paragraph's score rises with its Jaccard similarity to
 * the closest one, so a row and its close variants are found in any article. Immutable and thread-safe.
 *
 * <p>Matches that may be story are left out, such as a longer paragraph, or the headline behind "Read more:".
 */
public final class TaughtSpam {
    public static final TaughtSpam NONE = new TaughtSpam(List.of());

    /** Up to this similarity, the score is unchanged. Replacing one word in ten leaves about 0.75. */
    private static final double UNRELATED = 0.45;

    /** The log-odds that a copy gains, which is enough for a row that reads like story text. */
    private static final double COPY = 18;

    /** Two words. If a paragraph or a row has more features than the other, those may be a sentence of the story. */
    private static final int MOST_FURTHER_FEATURES = 4;

    /** A label such as "Read more:", and the headline behind it. */
    private static final Pattern LABELLED = Pattern.compile("[^:|]{1,30}[:|] +(.+)");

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

    private TaughtSpam(List<Example> examples) {
        this.examples = examples;
        this.index = new SimilarRows(examples.stream().map(Example::features).toList(), UNRELATED);
        for (Example example : examples) {
            int length = example.features.length;
            if (example.isSpam) {
                lengths.set(Math.max(0, length - MOST_FURTHER_FEATURES), length + MOST_FURTHER_FEATURES + 1);
            }
        }
    }

    /** Returns a copy with further spam rows. It omits every row, new or old, that is a close variant of a story row. */
    public TaughtSpam plus(List<String> spam, List<String> story) {
        TaughtSpam storyRows = new TaughtSpam(examples(story, true)); // as spam, so that they are found
        List<String> headlines = spam.stream()
                .map(LABELLED::matcher)
                .filter(Matcher::matches)
                .map(row -> row.group(1))
                .toList();
        return new TaughtSpam(Stream.of(examples, examples(spam, true), examples(headlines, false))
                .flatMap(List::stream)
                .filter(example -> !example.isSpam || storyRows.similarity(example.features) <= UNRELATED)
                .toList());
    }

    private static List<Example> examples(List<String> texts, boolean isSpam) {
        AnalyzedPage page = new AnalyzedPage();
        WordPairs pairs = new WordPairs();
        List<Example> all = new ArrayList<>();
        for (String text : texts) {
            page.open(text, Tokenizer.standard());
            pairs.read(page, 0, 0);
            all.add(new Example(sorted(pairs), isSpam));
        }
        return all;
    }

    private static int[] sorted(WordPairs pairs) {
        int[] rows = new int[pairs.size()];
        Arrays.setAll(rows, pairs::row);
        Arrays.sort(rows);
        return rows;
    }

    /** Adds to the change of each paragraph of a story. The first may be the headline that a teaser names, so it must be a copy. */
    void addChanges(AnalyzedPage page, int[] story, WordPairs pairs, double[] changes) {
        for (int i = 0; !examples.isEmpty() && i < story.length; i++) {
            pairs.read(page, story[i], story[i]);
            double similarity = lengths.get(pairs.size()) ? similarity(sorted(pairs)) : 0;
            if (similarity > UNRELATED && (i > 0 || similarity == 1)) {
                changes[i] += Regression.fixedPoint(COPY * (similarity - UNRELATED) / (1 - UNRELATED));
            }
        }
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

    static TaughtSpam read(ModelReader from) {
        List<Example> examples = new ArrayList<>();
        int count = from.readCount(Integer.BYTES + 1, "taught rows");
        while (examples.size() < count) {
            examples.add(new Example(readFeatures(from), from.readChoice(2, "label of a taught row") == 1));
        }
        return new TaughtSpam(examples);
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
