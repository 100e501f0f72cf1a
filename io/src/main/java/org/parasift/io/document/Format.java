package org.parasift.io.document;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What a file can be. Suffixes of compression behind the one that names it do not matter. */
public enum Format {
    /** An article. */
    TEXT(true, ".txt", ".text", ".md", ".markdown"),
    /** A table, usually with commas between values: a row a text, or the paragraphs of articles. */
    CSV(false, ".csv"),
    /** A table, tabulator between values. */
    TSV(false, ".tsv", ".tab"),
    /** A text a line; no suffix says so. */
    LINES(false),
    /** JSON objects: one a line, over several lines, or in an array. */
    JSONL(true, ".jsonl", ".ndjson", ".jl", ".json"),
    /** A page. */
    HTML(true, ".html", ".htm", ".xhtml", ".xht"),
    /** A crawl: the pages of a WARC or ARC file, or the texts of a WET file. */
    WARC(true, ".warc", ".wet", ".arc"),
    /** Articles in XML: TEI, NITF, what text extractors write, and the like. */
    XML(true, ".xml", ".tei", ".nitf", ".rss", ".atom"),
    /** A page that a browser saved as one file, or a message. */
    MHTML(true, ".mhtml", ".mht", ".eml"),
    /** An Excel workbook; every sheet with a text column is a table. */
    XLSX(false, ".xlsx", ".xlsm"),
    /** A Parquet table. */
    PARQUET(true, ".parquet");

    private static final List<String> COMPRESSED = List.of(".gz", ".zst", ".xz", ".br");

    private final boolean inFolders;

    @SuppressWarnings("ImmutableEnumChecker") // List.of cannot be changed
    private final List<String> suffixes;

    Format(boolean inFolders, String... suffixes) {
        this.inFolders = inFolders;
        this.suffixes = List.of(suffixes);
    }

    /** The format that a suffix names. */
    public static Optional<Format> of(String name) {
        String bare = unpacked(name).toLowerCase(Locale.ROOT);
        return Arrays.stream(values())
                .filter(format -> format.suffixes.stream().anyMatch(bare::endsWith))
                .findFirst();
    }

    /** Whether a folder that is named as input gives such files; tables in it are labels more often than not. */
    public boolean inFolders() {
        return inFolders;
    }

    /** The name of a file without the suffix that names its format. */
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
