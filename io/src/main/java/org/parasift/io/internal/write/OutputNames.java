package org.parasift.io.internal.write;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads the format of an output file from its name, ignoring a compression suffix. */
public final class OutputNames {
    /** Matches the upper-case suffixes of the tables that can be read, but not written. */
    public static final String BINARY_TABLES = "XLS[XM]?|ODS|PARQUET";

    /** Says which names can be written. */
    public static final String ADVICE = "use a name that ends in .csv or .jsonl, and .gz, .zst or .xz to compress";

    private OutputNames() {}

    /** Returns the format whose name is the file's suffix, or another spelling of it such as {@code .ndjson}. */
    public static <F extends Enum<F>> Optional<F> format(Path file, List<F> formats) {
        String usual = uncompressed(file)
                .replaceFirst("\\.(NDJSON|JL)$", ".JSONL")
                .replaceFirst("\\.TAB$", ".TSV")
                .replaceFirst("\\.TXT$", ".TEXT");
        return formats.stream()
                .filter(format -> usual.endsWith("." + format.name()))
                .findFirst();
    }

    /**
     * Returns whether a name promises a compression or format that cannot be written.
     *
     * @param formats a pattern for the upper-case suffixes of such formats
     */
    public static boolean isUnwritable(Path file, String formats) {
        return uncompressed(file).matches(".*\\.(ZIP|BZ2|BR|LZ4|7Z|" + formats + ")");
    }

    /** Returns a name in upper case, without the suffix of a compression that can be written. */
    public static String uncompressed(Path file) {
        return file.toString().toUpperCase(Locale.ROOT).replaceFirst("\\.(GZ|ZST|XZ)$", "");
    }
}
