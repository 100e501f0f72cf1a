package org.parasift.encoder.internal;

import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Combines the vectors of a text's tokens, as sentence-transformers does. */
enum Pooling {
    MEAN,
    CLS,
    MAX,
    LASTTOKEN,
    WEIGHTEDMEAN;

    /** Looks up a mode such as {@code mean} or {@code mean_tokens}. */
    static Optional<Pooling> named(String mode) {
        // Dividing by the square root of the length gives the direction of the mean.
        String name = mode.replaceFirst("(_sqrt_len)?_tokens?$", "");
        return Stream.of(values())
                .filter(pooling -> pooling.toString().equals(name))
                .findFirst();
    }

    /** Pools consecutive vectors into one of length 1, which has only the first {@code maxDimensions} values. */
    float[] apply(FloatBuffer vectors, int dimensions, int maxDimensions) {
        int tokens = vectors.remaining() / dimensions;
        float[] row = new float[dimensions];
        double[] pooled = new double[Math.min(dimensions, maxDimensions)];
        for (int token = 0; token < tokens; token++) {
            vectors.get(row);
            double weight = weight(token, tokens);
            for (int d = 0; d < pooled.length; d++) {
                pooled[d] = this == MAX && token > 0 ? Math.max(pooled[d], row[d]) : pooled[d] + weight * row[d];
            }
        }
        double length =
                Math.sqrt(Arrays.stream(pooled).map(value -> value * value).sum());
        float[] unit = new float[pooled.length];
        for (int d = 0; d < pooled.length; d++) {
            unit[d] = length == 0 ? 0 : (float) (pooled[d] / length);
        }
        return unit;
    }

    private int weight(int token, int tokens) {
        return switch (this) {
            case MEAN, MAX -> 1;
            case CLS -> token == 0 ? 1 : 0;
            case LASTTOKEN -> token == tokens - 1 ? 1 : 0;
            case WEIGHTEDMEAN -> token + 1;
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
