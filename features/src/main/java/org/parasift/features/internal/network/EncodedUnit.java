package org.parasift.features.internal.network;

import java.util.Arrays;

/** The inputs of one unit: hashed features in three bags, and numbers. Reusable. */
public final class EncodedUnit {
    /** The bag of words, their stems and pairs. */
    public static final int WORDS = 0;

    /** The bag of the first and last words, with their places. */
    public static final int EDGES = 1;

    /** The bag of the patterns of case and punctuation at both ends, which do not depend on the language. */
    public static final int SHAPES = 2;

    public static final int BAGS = 3;

    private final float[] numbers;
    private final int[] bagEnds;
    private int[] hashes;

    /** The start and end of each feature's text. */
    private int[] ranges;

    private int size;

    EncodedUnit(int vectorSize) {
        this(new float[Input.COUNT + vectorSize], new int[BAGS], new int[64], new int[128]);
    }

    private EncodedUnit(float[] numbers, int[] bagEnds, int[] hashes, int[] ranges) {
        this.numbers = numbers;
        this.bagEnds = bagEnds;
        this.hashes = hashes;
        this.ranges = ranges;
    }

    /** Returns a compact copy for training, without the offsets of the features. */
    public EncodedUnit copy() {
        return new EncodedUnit(numbers.clone(), bagEnds.clone(), Arrays.copyOf(hashes, bagEnd(SHAPES)), new int[0]);
    }

    /** Returns the value of each {@link Input}, followed by the pretrained vector. The array is not a copy. */
    public float[] numbers() {
        return numbers;
    }

    public void set(Input input, double value) {
        numbers[input.ordinal()] = (float) value;
    }

    public void set(Input input, boolean value) {
        numbers[input.ordinal()] = value ? 1 : 0;
    }

    /** Returns the index of a bag's first feature. */
    public int bagStart(int bag) {
        return bag == 0 ? 0 : bagEnds[bag - 1];
    }

    /** Returns the index after a bag's last feature. */
    public int bagEnd(int bag) {
        return bagEnds[bag];
    }

    /** Returns the factor of a bag's features, which keeps the sum of a long bag as large as that of a short one. */
    public float bagWeight(int bag) {
        return (float) (1 / Math.sqrt(Math.max(1, bagEnd(bag) - bagStart(bag))));
    }

    /** Returns the row of a feature in a table of {@code rows} rows. */
    public int row(int feature, int rows) {
        return (int) ((Integer.toUnsignedLong(hashes[feature]) * rows) >>> Integer.SIZE);
    }

    /** Returns the text of a feature, given the characters that the unit was encoded from. */
    public String text(int feature, char[] chars) {
        return new String(chars, ranges[2 * feature], ranges[2 * feature + 1] - ranges[2 * feature]);
    }

    void clear() {
        size = 0;
        Arrays.fill(numbers, 0);
    }

    void add(long key, int start, int end) {
        if (size == hashes.length) {
            hashes = Arrays.copyOf(hashes, 2 * size);
            ranges = Arrays.copyOf(ranges, 4 * size);
        }
        ranges[2 * size] = start;
        ranges[2 * size + 1] = end;
        hashes[size++] = (int) (key >>> Integer.SIZE);
    }

    void endBag(int bag) {
        bagEnds[bag] = size;
    }
}
