package org.parasift.io.document;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** An input format. A compression suffix after the format's suffix is ignored. */
public enum Format {
    /** Plain text or Markdown: one article, or several in a Nexis, Factiva or ProQuest export. */
    TEXT(true, ".txt", ".text", ".md", ".markdown"),
    /** A table separated by commas, semicolons or bars. Each row is an article or a paragraph. */
    CSV(false, ".csv"),
    /** A table separated by tabs. */
    TSV(false, ".tsv", ".tab"),
    /** One text per line. This format is never detected automatically. */
    LINES(false),
    /** JSON objects: one per line, pretty-printed, or nested in arrays and objects. */
    JSONL(true, ".jsonl", ".ndjson", ".jl", ".json"),
    /** An HTML page or fragment, or the articles of a Factiva, Nexis or Europresse export. */
    HTML(true, ".html", ".htm", ".xhtml", ".xht"),
    /** A web crawl: the pages of a WARC or ARC file, or the texts of a WET file. */
    WARC(true, ".warc", ".wet", ".arc"),
    /** Articles in XML, including TEI, NITF, RSS and Atom. */
    XML(true, ".xml", ".tei", ".nitf", ".rss", ".atom"),
    /** A page saved as a single file, or an email message. */
    MHTML(true, ".mhtml", ".mht", ".eml"),
    /** An Excel workbook; every sheet with a text column is a table. */
    XLSX(false, ".xlsx", ".xlsm"),
    /** A Parquet table. */
    PARQUET(true, ".parquet"),
    /** A Word or RTF file: one article, or several in a press export. RTF is recognized by its content. */
    DOCX(true, ".docx", ".docm");

    private static final List<String> COMPRESSED = List.of(".gz", ".zst", ".xz", ".br");

    private final boolean inFolders;

    @SuppressWarnings("ImmutableEnumChecker") // List.of cannot be changed
    private final List<String> suffixes;

    Format(boolean inFolders, String... suffixes) {
        this.inFolders = inFolders;
        this.suffixes = List.of(suffixes);
    }

    /**
     * Looks up a format by file suffix.
     *
     * @param name the file name
     * @return the format, or empty if the suffix is unknown
     */
    public static Optional<Format> of(String name) {
        String bare = unpacked(name).toLowerCase(Locale.ROOT);
        return Arrays.stream(values())
                .filter(format -> format.suffixes.stream().anyMatch(bare::endsWith))
                .findFirst();
    }

    /**
     * {@return whether files of this format are read from an input folder} CSV, TSV and Excel files usually hold labels
     * and must be passed by name.
     */
    public boolean inFolders() {
        return inFolders;
    }

    /**
     * Removes the format and compression suffixes from a file name.
     *
     * @param file the file name
     * @return the name without known suffixes
     */
    public static String withoutSuffix(String file) {
        String bare = unpacked(file);
        for (Format format : values()) {
            for (String suffix : format.suffixes) {
                if (bare.toLowerCase(Locale.ROOT).endsWith(suffix) && bare.length() > suffix.length()) {
                    return bare.substring(0, bare.length() - suffix.length());
                }
            }
        }
        return bare;
    }

    private static String unpacked(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return COMPRESSED.stream()
                .filter(lower::endsWith)
                .findFirst()
                .map(suffix -> name.substring(0, name.length() - suffix.length()))
                .orElse(name);
    }
}
