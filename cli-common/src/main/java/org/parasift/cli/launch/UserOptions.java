package org.parasift.cli.launch;

/**
 * The JVM options that the user has set. They take precedence, and Java refuses to start with two collectors or class caches.
 *
 * @param text the options, separated by spaces
 * @param defaultHeapBytes the size to which the heap can grow without them
 */
record UserOptions(String text, long defaultHeapBytes) {
    private static final long UNSET = Long.MAX_VALUE;

    /** By default, the heap gets this percentage of the memory. */
    private static final int DEFAULT_PERCENTAGE = 25;

    boolean choosesCollector() {
        return namesFile()
                || containsAny(
                        "+UseSerialGC",
                        "+UseParallelGC",
                        "+UseG1GC",
                        "+UseZGC",
                        "+UseShenandoahGC",
                        "+UseEpsilonGC",
                        "+AggressiveHeap");
    }

    boolean choosesGenerations() {
        return containsAny("NewRatio", "NewSize=", "-Xmn");
    }

    /** Estimates the size to which the heap can grow. In case of doubt, the result is too low. */
    long heapBytes() {
        long stated = smallest("-Xmx", "MaxHeapSize=");
        if (stated != UNSET) {
            return stated;
        }
        long byDefault = Math.min(defaultHeapBytes, smallest("MaxRAM=") / 100 * DEFAULT_PERCENTAGE);
        long percentage = Math.min(DEFAULT_PERCENTAGE, smallest("MaxRAMPercentage="));
        return byDefault / DEFAULT_PERCENTAGE * percentage;
    }

    /** Estimates the room in the old generation when Java starts. */
    long oldGenerationBytes() {
        long heap = Math.min(heapBytes(), smallest("-Xms", "InitialHeapSize="));
        long young = smallest("-Xmn", "NewSize=");
        return heap - (young == UNSET ? heap / 3 : young);
    }

    boolean choosesCompiler() {
        return containsAny("Tiered", "CompilationMode", "-Xint", "-Xcomp");
    }

    boolean choosesClassCache() {
        return namesFile()
                || containsAny(
                        "-Xshare", "SharedArchive", "SharedSpaces", "ArchiveClasses", "ClassList", "-XX:AOT", "+AOT");
    }

    /** Tests whether the user has set the same option, such as {@code -XX:MaxNewSize=32m}, to any value. */
    boolean sets(String option) {
        int start = option.startsWith("-XX:") ? "-XX:".length() : 0;
        if (option.charAt(start) == '+' || option.charAt(start) == '-') {
            start++;
        }
        int end = option.indexOf('=');
        return text.contains(option.substring(start, end < 0 ? option.length() : end));
    }

    /** A file of options may choose anything. */
    private boolean namesFile() {
        return text.startsWith("@") || containsAny(" @", "-XX:VMOptionsFile=", "-XX:Flags=");
    }

    /** Returns the smallest number that follows one of the names, or {@link #UNSET}. */
    private long smallest(String... names) {
        long smallest = UNSET;
        for (String name : names) {
            for (int at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1)) {
                smallest = Math.min(smallest, numberAt(at + name.length()));
            }
        }
        return smallest;
    }

    /** Reads a whole number with an optional unit, such as {@code 64m}. Anything else counts as 0. */
    private long numberAt(int start) {
        double number = 0;
        int end = start;
        for (; end < text.length() && Character.isDigit(text.charAt(end)); end++) {
            number = 10 * number + Character.digit(text.charAt(end), 10);
        }
        int unit = end < text.length() ? "kmgt".indexOf(Character.toLowerCase(text.charAt(end))) : -1;
        return (long) Math.scalb(number, 10 * (unit + 1));
    }

    private boolean containsAny(String... parts) {
        for (String part : parts) {
            if (text.contains(part)) {
                return true;
            }
        }
        return false;
    }
}
