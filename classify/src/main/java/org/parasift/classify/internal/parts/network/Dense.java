package org.parasift.classify.internal.parts.network;

/**
 * A fully connected layer. Its arrays are not copied, and only training may modify them.
 *
 * @param weights one row per input, with one weight per output
 */
@SuppressWarnings("ArrayRecordComponent") // layers are never compared
public record Dense(float[][] weights, float[] bias) {
    /** Creates a layer whose weights are zero. */
    public static Dense of(int inputs, int outputs) {
        return new Dense(new float[inputs][outputs], new float[outputs]);
    }

    public int inputs() {
        return weights.length;
    }

    public int outputs() {
        return bias.length;
    }

    /** Computes the outputs for the start of {@code in}, and writes them to the start of {@code out}. */
    public void apply(float[] in, float[] out, RowProducts products) {
        System.arraycopy(bias, 0, out, 0, bias.length);
        products.add(in, weights, weights.length, out, bias.length);
    }
}
