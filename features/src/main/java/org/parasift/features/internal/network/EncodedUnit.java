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
    private final int[] hashes;

    /** The start of each feature's text in the high half, and its end in the low half. */
    private final long[] ranges;

    private int size;

    EncodedUnit(int vectorSize, int maxFeatures) {
        this(new float[Input.COUNT + vectorSize], new int[BAGS], new int[maxFeatures], new long[maxFeatures]);
    }

    private EncodedUnit(float[] numbers, int[] bagEnds, int[] hashes, long[] ranges) {
        this.numbers = numbers;
        this.bagEnds = bagEnds;
        this.hashes = hashes;
        this.ranges = ranges;
    }

    /** Returns a compact copy for training, without the offsets of the features. */
    public EncodedUnit copy() {
        return new EncodedUnit(numbers.clone(), bagEnds.clone(), Arrays.copyOf(hashes, bagEnd(SHAPES)), new long[0]);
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
        int start = (int) (ranges[feature] >>> Integer.SIZE);
        return new String(chars, start, (int) ranges[feature] - start);
    }

    void clear() {
        size = 0;
        Arrays.fill(numbers, 0);
    }

    void add(long key, int start, int end) {
        put(size++, key, start, end);
    }

    /** Writes a feature, which counts only once {@link #setSize} includes it. */
    void put(int feature, long key, int start, int end) {
        ranges[feature] = (long) start << Integer.SIZE | end;
        hashes[feature] = (int) (key >>> Integer.SIZE);
    }

    void setSize(int features) {
        size = features;
    }

    void endBag(int bag) {
        bagEnds[bag] = size;
    }
}
