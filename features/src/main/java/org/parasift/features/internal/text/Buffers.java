package org.parasift.features.internal.text;

import java.util.Arrays;

/**
 * Sizes reusable arrays. Each method returns its argument if that has at least {@code size} elements, and otherwise a
 * new array of at least twice the length. {@code fit} leaves the contents undefined; {@code zeroed} sets the first
 * {@code size} elements to 0.
 */
public final class Buffers {

    private Buffers() {}

    public static boolean[] fit(boolean[] array, int size) {
        return array.length >= size ? array : new boolean[Math.max(size, 2 * array.length)];
    }

    public static byte[] fit(byte[] array, int size) {
        return array.length >= size ? array : new byte[Math.max(size, 2 * array.length)];
    }

    public static int[] fit(int[] array, int size) {
        return array.length >= size ? array : new int[Math.max(size, 2 * array.length)];
    }

    public static long[] fit(long[] array, int size) {
        return array.length >= size ? array : new long[Math.max(size, 2 * array.length)];
    }

    public static float[] fit(float[] array, int size) {
        return array.length >= size ? array : new float[Math.max(size, 2 * array.length)];
    }

    public static double[] fit(double[] array, int size) {
        return array.length >= size ? array : new double[Math.max(size, 2 * array.length)];
    }

    public static int[] zeroed(int[] array, int size) {
        Arrays.fill(array, 0, Math.min(size, array.length), 0);
        return fit(array, size);
    }

    public static float[] zeroed(float[] array, int size) {
        Arrays.fill(array, 0, Math.min(size, array.length), 0);
        return fit(array, size);
    }

    public static double[] zeroed(double[] array, int size) {
        Arrays.fill(array, 0, Math.min(size, array.length), 0);
        return fit(array, size);
    }
}
