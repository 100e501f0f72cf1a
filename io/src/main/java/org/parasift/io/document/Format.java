package org.parasift.io.document;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.parasift.io.internal.stream.Decompression;

/** An input format. A compression suffix after the format's suffix is ignored. */
public enum Format {
    /** Plain text or Markdown: one article, or several in a Nexis, Factiva or ProQuest export. */
    TEXT(".txt", ".text", ".md", ".markdown"),
    /** A table separated by commas, semicolons or bars. Each row is an article or a paragraph. */
    CSV(".csv"),
    /** A table separated by tabs. */
    TSV(".tsv", ".tab"),
    /** One text per line. This format is never detected automatically. */
    LINES(),
    /** JSON objects: one per line, pretty-printed, or nested in arrays and objects. */
    JSONL(".jsonl", ".ndjson", ".jl", ".json"),
    /** An HTML page or fragment, or the articles of a Factiva, Nexis or Europresse export. */
    HTML(".html", ".htm", ".xhtml", ".xht"),
    /** A web crawl: the pages of a WARC or ARC file, or the texts of a WET file. */
    WARC(".warc", ".wet", ".arc"),
    /** Articles in XML, including TEI, NITF, RSS and Atom. */
    XML(".xml", ".tei", ".nitf", ".rss", ".atom"),
    /** A page saved as a single file, or an email message. */
    MHTML(".mhtml", ".mht", ".eml"),
    /** An Excel workbook; every sheet with a text column is a table. */
    XLSX(".xlsx", ".xlsm"),
    /** A Parquet table. */
    PARQUET(".parquet"),
    /** A Word or RTF file: one article, or several in a press export. RTF is recognized by its content. */
    DOCX(".docx", ".docm");

    @SuppressWarnings("ImmutableEnumChecker") // List.of cannot be changed
    private final List<String> suffixes;

    Format(String... suffixes) {
        this.suffixes = List.of(suffixes);
    }

    /**
     * Looks up a format by file suffix.
     *
     * @param name the file name
     * @return the format, or empty if the suffix is unknown
     */
    public static Optional<Format> of(String name) {
        String bare = Decompression.withoutSuffix(name).toLowerCase(Locale.ROOT);
        return Arrays.stream(values())
                .filter(format -> format.suffixes.stream().anyMatch(bare::endsWith))
                .findFirst();
    }

    /** {@return the file name suffixes of this format, each with its dot and in lower case} */
    public List<String> suffixes() {
        return suffixes;
    }
}
