package org.parasift.features;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.KeyNames;

/**
 * A sparse vector of features in order of first occurrence. Each has a 64-bit key, a name and a value.
 *
 * <pre>{@code
 * vector.toMap().forEach((name, value) -> System.out.println(name + " = " + value));
 * }</pre>
 *
 * <p>Names are computed on first use, so a vector keeps a reference to its text. Threads can share a vector while none of
 * them overwrites it with {@link FeatureExtractor#extract(Page, int, FeatureVector)}.
 */
public final class FeatureVector {
    private static final MathContext PRINTED_DIGITS = new MathContext(4);

    private final FeatureBuffer features;

    // The source of the features, from which their names are computed.
    private @Nullable Extractor extractor;
    private String text = "";
    private int start;
    private int end;

    private @Nullable KeyNames names;

    /** Creates an empty vector for {@link FeatureExtractor#extract(Page, int, FeatureVector)}, which reuses its buffers. */
    public FeatureVector() {
        features = new FeatureBuffer();
    }

    private FeatureVector(FeatureBuffer features, FeatureVector source) {
        this.features = features;
        this.extractor = source.extractor;
        this.text = source.text;
        this.start = source.start;
        this.end = source.end;
    }

    /** {@return the number of distinct features} */
    public int size() {
        return features.size();
    }

    /**
     * {@return the key of a feature, which is the same in every vector and every release}
     *
     * @param i the feature's index, from 0 to {@code size() - 1}
     */
    public long key(int i) {
        return features.key(Objects.checkIndex(i, size()));
    }

    /**
     * {@return the name of a feature, such as <code>word:read more</code>}
     *
     * @param i the feature's index, from 0 to {@code size() - 1}
     */
    public String name(int i) {
        long key = key(i);
        return names().name(key);
    }

    /**
     * {@return the value of a feature}
     *
     * @param i the feature's index, from 0 to {@code size() - 1}
     */
    public float value(int i) {
        return features.value(Objects.checkIndex(i, size()));
    }

    /** {@return an unmodifiable map from the name of each feature to its value, in the vector's order} */
    public Map<String, Float> toMap() {
        Map<String, Float> values = new LinkedHashMap<>();
        for (int i = 0; i < size(); i++) {
            values.merge(name(i), value(i), Float::sum);
        }
        return Collections.unmodifiableMap(values);
    }

    /** {@return the features by name, with values rounded to four significant digits} */
    @Override
    public String toString() {
        StringJoiner printed = new StringJoiner(", ", "{", "}");
        for (int i = 0; i < size(); i++) {
            printed.add(name(i) + "=" + rounded(value(i)));
        }
        return printed.toString();
    }

    /** Overwrites this vector with the features of a paragraph. */
    void fill(Extractor newExtractor, Page page, int paragraph) {
        extractor = newExtractor;
        text = page.text();
        start = page.start(paragraph);
        end = page.end(paragraph);
        names = null;
        newExtractor.extract(page.analyzed(), paragraph, features);
    }

    /** Returns a compact copy without the features whose value is 0. */
    FeatureVector withoutZeros() {
        return new FeatureVector(features.withoutZeros(), this);
    }

    private synchronized KeyNames names() {
        if (names == null) {
            names = Objects.requireNonNull(extractor).names(text.substring(start, end));
        }
        return names;
    }

    private static String rounded(float value) {
        return Float.isFinite(value)
                ? new BigDecimal(value, PRINTED_DIGITS).stripTrailingZeros().toPlainString()
                : Float.toString(value);
    }
}
