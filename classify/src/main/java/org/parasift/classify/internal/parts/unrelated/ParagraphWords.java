package org.parasift.classify.internal.parts.unrelated;

import org.parasift.features.internal.network.RowSum;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.text.ArticleEntries;
import org.parasift.features.internal.text.WordEntries;
import org.parasift.features.internal.vectors.SubwordList;
import org.parasift.features.internal.vectors.Subwords;
import org.parasift.token.Tokenizer;

/** The distinct subwords at the start of a paragraph. Reusable; owned by one thread. */
public final class ParagraphWords {
    private static final int MAX_TOKENS = 160;
    private static final int MAX_SUBWORDS = 256;

    private final IdfTable lengths;
    private final Subwords vocabulary;

    private final RowSum sum;
    private final int dimensions;

    private final SubwordList all = new SubwordList();
    private final DistinctRows distinct;
    private double norm;

    public ParagraphWords(SubwordVectors vectors) {
        this.lengths = vectors.weights();
        this.vocabulary = new Subwords(lengths.table(), true);
        this.sum = new RowSum(vectors.vectors());
        this.dimensions = vectors.size();
        this.distinct = new DistinctRows(lengths.size(), MAX_SUBWORDS);
    }

    /** Reads the paragraphs from {@code first} to {@code last}, inclusive, as one. */
    public void read(AnalyzedPage page, int first, int last) {
        ArticleEntries article = page.entries();
        int from = article.text().firstToken(first);
        int to = Math.min(article.text().endToken(last), from + MAX_TOKENS);
        vocabulary.split(article, WordEntries.Field.CONTENT_SUBWORDS, from, to, all);
        distinct.read(all.rows(), all.size());

        double squares = 0;
        for (int i = 0; i < size(); i++) {
            squares += length(i) * length(i);
        }
        norm = Subwords.norm(squares);
    }

    public int size() {
        return distinct.size();
    }

    /** Returns a subword's row in the vocabulary. */
    public int row(int subword) {
        return distinct.row(subword);
    }

    /** Returns the length of a subword's vector, which is small for function words. */
    public float length(int subword) {
        return lengths.weight(row(subword));
    }

    /** Returns the divisor that makes sums over long and short paragraphs comparable. */
    public double norm() {
        return norm;
    }

    /** Returns the sum of the vectors of the subwords from {@code from} to {@code to}, exclusive. */
    float[] vectorSum(int from, int to) {
        for (int i = from; i < to; i++) {
            sum.add(row(i));
        }
        float[] vector = new float[dimensions];
        sum.moveTo(vector, 0, 1);
        return vector;
    }

    /** Returns the folded word that contains a subword, as a feature name. */
    String feature(int subword, char[] chars) {
        return "word:" + Tokenizer.fold(new String(chars, start(subword), end(subword) - start(subword)));
    }

    /** Returns the offset of the word that contains a subword. */
    int start(int subword) {
        return all.start(distinct.place(subword));
    }

    int end(int subword) {
        return all.end(distinct.place(subword));
    }
}
