package org.parasift.cli.command;

import java.io.Serializable;
import java.nio.charset.Charset;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.document.ReadOptions;
import picocli.CommandLine.Option;

/**
 * Options of all verbs that read texts, with labels or without: what the input is, and which column or field holds what. They
 * can be sent to other machines.
 */
class ReadingOptions implements Serializable {
    private static final long serialVersionUID = 1;

    @Option(
            names = "--from",
            paramLabel = "FORMAT",
            description =
                    "text, lines (a text a line), csv, tsv, jsonl (any JSON), xlsx, parquet, html, xml (and feeds), mhtml or warc (ARC and"
                            + " WET too); default: by content and suffix. Labelled data is a table or JSON.")
    private @Nullable Format from;

    @Option(
            names = {"--text-column", "--text-field"},
            paramLabel = "NAME",
            description = "Column or field with the text (default: text).")
    String text = "text";

    @Option(
            names = {"--label-column", "--label-field"},
            paramLabel = "NAME",
            description = "Column or field with the label, where labels are read (default: label).")
    String label = "label";

    @Option(
            names = {"--article-column", "--article-field"},
            paramLabel = "NAME",
            description =
                    "Column that names the article, where a row is a paragraph (default: article); \"\" for a text a row.")
    private @Nullable String article;

    @Option(
            names = {"--paragraph-column", "--paragraph-field"},
            paramLabel = "NAME",
            description =
                    "Column with the paragraph's number (default: paragraph); \"\" takes an article's rows in their order.")
    private @Nullable String paragraph;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            converter = OptionValues.CharacterSet.class,
            description =
                    "Character set of the input, such as windows-1251 (default: UTF-8 or what the bytes say; windows-1252 is recognised).")
    private @Nullable String encoding;

    @Option(
            names = "--lenient",
            description = "Replace malformed UTF-8 and NUL by U+FFFD, count them, and end with 0 although records"
                    + " failed; of labelled data leave out what cannot be read.")
    private boolean lenient;

    @Option(
            names = "--strict",
            description = "End with an error at the first record that cannot be used (default: count it and go on).")
    private boolean strict;

    @Option(
            names = "--largest-record",
            paramLabel = "SIZE",
            converter = OptionValues.Size.class,
            description = "Refuse records that are larger, unpacked (default: 256m, or a 32nd of Java's memory).")
    long largestRecord = ReadOptions.DEFAULT.largestRecord();

    Optional<Format> from() {
        return Optional.ofNullable(from);
    }

    String article() {
        return article == null ? "article" : article;
    }

    String paragraph() {
        return paragraph == null ? "paragraph" : paragraph;
    }

    /** Whether the user has named a column that tells which paragraphs belong together. */
    boolean joined() {
        return article != null || paragraph != null;
    }

    Optional<Charset> encoding() {
        return Optional.ofNullable(encoding).map(Charset::forName);
    }

    /** Whether failures are counted and no error. */
    boolean lenient() {
        return lenient;
    }

    /** Whether the first record that fails ends the run. */
    public boolean strict() {
        return strict;
    }
}
