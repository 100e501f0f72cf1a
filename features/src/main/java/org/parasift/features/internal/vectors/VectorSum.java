package org.parasift.features.internal.vectors;

import java.util.Arrays;
import org.parasift.features.internal.text.ArticleEntries;
import org.parasift.features.internal.text.WordEntries;

/** Sums the vectors of the subwords in a text, in their order. Reusable; owned by one thread. */
public final class VectorSum {
    /** The number of vectors that one pass over the dimensions adds. With 4, summing AG News takes 10% longer. */
    private static final int GROUP = 8;

    private final SubwordList subwords = new SubwordList();
    private final float[][] group = new float[GROUP][];

    /** Room for each vector of a group that its table does not keep. */
    private float[][] spare = new float[GROUP][0];

    private float[] zeros = {};
    private float[] sum = {};

    /** Creates the buffers. */
    public VectorSum() {}

    /**
     * Writes the sum for a range of tokens.
     *
     * @param from the first token
     * @param to the token after the last
     * @param at the index in {@code into} of the first dimension
     */
    public void write(VectorTable table, ArticleEntries article, int from, int to, float[] into, int at) {
        reset(table.dimensions());
        table.subwords().split(article, WordEntries.Field.TABLE_SUBWORDS, from, to, subwords);
        int[] rows = subwords.rows();
        for (int first = 0; first < subwords.size(); first += GROUP) {
            for (int i = 0; i < GROUP; i++) {
                group[i] = first + i < subwords.size() ? table.vector(rows[first + i], spare[i]) : zeros;
            }
            addGroup();
        }
        System.arraycopy(sum, 0, into, at, sum.length);
    }

    private void reset(int dimensions) {
        if (sum.length != dimensions) {
            spare = new float[GROUP][dimensions];
            zeros = new float[dimensions];
            sum = new float[dimensions];
        }
        Arrays.fill(sum, 0);
    }

    /** The compiler uses SIMD instructions only if all arrays have the same index, so the sum has an array of its own. */
    private void addGroup() {
        float[] a = group[0];
        float[] b = group[1];
        float[] c = group[2];
        float[] d = group[3];
        float[] e = group[4];
        float[] f = group[5];
        float[] g = group[6];
        float[] h = group[7];
        float[] total = sum;
        for (int i = 0; i < total.length; i++) {
            total[i] = total[i] + a[i] + b[i] + c[i] + d[i] + e[i] + f[i] + g[i] + h[i];
        }
    }
}
