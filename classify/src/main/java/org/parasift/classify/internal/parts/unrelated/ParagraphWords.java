package org.parasift.classify.internal.parts.unrelated;

import org.parasift.classify.internal.parts.topic.FoldedSubwords;
import org.parasift.features.internal.network.RowSum;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.text.ArticleEntries;
import org.parasift.features.internal.text.WordEntries;
import org.parasift.features.internal.vectors.Subwords;
import org.parasift.token.Tokenizer;

/** The distinct subwords at the start of a paragraph. Reusable; owned by one thread. */
public final class ParagraphWords {
    private static final int MAX_TOKENS = 160;
    private static final int MAX_SUBWORDS = 256;

    private final IdfTable lengths;
    private final Subwords vocabulary;
    private final Subwords.Sink sink = this::add;

    private final RowSum sum;
    private final int dimensions;

    /** One bit per row of the vocabulary. */
    private final long[] seen;

    private final int[] rows = new int[MAX_SUBWORDS];
    private final int[] starts = new int[MAX_SUBWORDS];
    private final int[] ends = new int[MAX_SUBWORDS];
    private int size;
    private double norm;

    public ParagraphWords(SubwordVectors vectors) {
        this.lengths = vectors.weights();
        this.vocabulary = new Subwords(lengths.table(), true);
        this.sum = new RowSum(vectors.vectors());
        this.dimensions = vectors.size();
        this.seen = new long[lengths.size() / Long.SIZE + 1];
    }

    /** Reads the paragraphs from {@code first} to {@code last}, inclusive, as one. */
    public void read(AnalyzedPage page, int first, int last) {
        for (int i = 0; i < size; i++) {
            seen[rows[i] / Long.SIZE] = 0;
        }
        size = 0;
        ArticleEntries article = page.entries();
        int from = article.text().firstToken(first);
        int to = Math.min(article.text().endToken(last), from + MAX_TOKENS);
        vocabulary.split(article, WordEntries.Field.CONTENT_SUBWORDS, from, to, sink);

        double squares = 0;
        for (int i = 0; i < size; i++) {
            squares += length(i) * length(i);
        }
        norm = FoldedSubwords.norm(squares);
    }

    private void add(int row, int start, int end) {
        if (size < MAX_SUBWORDS && (seen[row / Long.SIZE] & (1L << row)) == 0) {
            seen[row / Long.SIZE] |= 1L << row;
            rows[size] = row;
            starts[size] = start;
            ends[size++] = end;
        }
    }

    public int size() {
        return size;
    }

    /** Returns a subword's row in the vocabulary. */
    public int row(int subword) {
        return rows[subword];
    }

    /** Returns the length of a subword's vector, which is small for function words. */
    public float length(int subword) {
        return lengths.weight(rows[subword]);
    }

    /** Returns the divisor that makes sums over long and short paragraphs comparable. */
    public double norm() {
        return norm;
    }

    /** Returns the sum of the vectors of the subwords from {@code from} to {@code to}, exclusive. */
    float[] vectorSum(int from, int to) {
        for (int i = from; i < to; i++) {
            sum.add(rows[i]);
        }
        float[] vector = new float[dimensions];
        sum.moveTo(vector, 0, 1);
        return vector;
    }

    /** Returns the folded word that contains a subword, as a feature name. */
    String feature(int subword, char[] chars) {
        return "word:" + Tokenizer.fold(new String(chars, starts[subword], ends[subword] - starts[subword]));
    }

    /** Returns the offset of the word that contains a subword. */
    int start(int subword) {
        return starts[subword];
    }

    int end(int subword) {
        return ends[subword];
    }
}
