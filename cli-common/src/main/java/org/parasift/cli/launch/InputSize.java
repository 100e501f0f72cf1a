package org.parasift.cli.launch;

import java.io.File;
import java.util.List;
import java.util.Locale;

/** Estimates the size of the input that a command line names, without opening it. */
final class InputSize {
    /**
     * From this many bytes on, the optimizing compiler saves more time than it takes. {@code shape} in start.sh
     * assumes that 16 files of 256 KB are less. For the lower limits of other commands, it can at worst select a slower tuning.
     */
    static final long LARGE = 32 << 20;

    private static final List<String> OPTIONS_WITHOUT_INPUT =
            List.of("-o", "--output", "--out-dir", "-m", "--model", "--removed", "--report");
    private static final List<String> COMPRESSED =
            List.of(".gz", ".tgz", ".bz2", ".xz", ".zst", ".br", ".zip", ".xlsx", ".docx", ".parquet");
    private static final int COMPRESSION_RATIO = 4;

    /** The cost of opening a file or folder. It also limits the search, even through a cycle of links. */
    private static final int BYTES_PER_ENTRY = 2048;

    private InputSize() {}

    /** Returns the size in bytes, or at least {@link #LARGE} if it is large or unknown, as for a pipe. */
    static long of(List<String> arguments) {
        long total = 0;
        for (int i = 1; i < arguments.size() && total < LARGE; i++) {
            String argument = arguments.get(i);
            if (argument.startsWith("@")) { // a file of further arguments
                return LARGE;
            }
            if (OPTIONS_WITHOUT_INPUT.contains(arguments.get(i - 1))) {
                continue;
            }
            File file = new File(argument.equals("-") ? "/dev/stdin" : argument);
            if (argument.equals("-") || file.exists()) {
                total = add(total, file);
            }
        }
        // Without a file, train reads the seeds, and other commands read standard input.
        return total == 0 && !arguments.getFirst().equals("train") ? LARGE : total;
    }

    private static long add(long before, File file) {
        long total = before + BYTES_PER_ENTRY;
        if (file.isFile()) {
            return total + file.length() * (isCompressed(file) ? COMPRESSION_RATIO : 1);
        }
        File[] entries = file.isDirectory() ? file.listFiles() : null;
        if (entries == null) {
            return LARGE;
        }
        for (int i = 0; i < entries.length && total < LARGE; i++) {
            total = add(total, entries[i]);
        }
        return total;
    }

    private static boolean isCompressed(File file) {
        String name = file.getName().toLowerCase(Locale.ROOT);
        return COMPRESSED.contains(name.substring(Math.max(0, name.lastIndexOf('.'))));
    }
}
