package org.parasift.cli.common.options;

import java.io.Serializable;
import java.nio.charset.Charset;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.problem.CommandLineWording;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/**
 * Options for the input format and column names, shared by all commands that read labelled or unlabelled text. They can be sent to
 * Spark executors.
 */
public class ReadingOptions implements Serializable {
    private static final long serialVersionUID = 1;

    @Option(
            names = "--from",
            paramLabel = "FORMAT",
            description = "Input format: text, lines (one text per line), csv, tsv, jsonl (any JSON), xlsx, parquet,"
                    + " docx, html, xml (including feeds), mhtml or warc (including ARC and WET). Default: detected from"
                    + " the content and file name.")
    private @Nullable Format from;

    @Option(
            names = {"--text-column", "--text-field"},
            paramLabel = "NAME",
            description = "Column or field containing the text (default: text). For a table without a header, give"
                    + " this and the other columns as numbers, from 1.")
    public String text = "text";

    @Option(
            names = {"--label-column", "--label-field"},
            paramLabel = "NAME",
            description =
                    "Column or field containing the label of labelled data (default: label). A number selects a column by position.")
    public String label = "label";

    @Option(
            names = {"--article-column", "--article-field"},
            paramLabel = "NAME",
            description = "Column identifying the article if rows are paragraphs (default: article). Use \"\" to treat"
                    + " each row as a separate text.")
    private @Nullable String article;

    @Option(
            names = {"--paragraph-column", "--paragraph-field"},
            paramLabel = "NAME",
            description = "Column containing the paragraph number (default: paragraph). Use \"\" to keep the rows in"
                    + " file order.")
    private @Nullable String paragraph;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            converter = OptionValues.CharacterSet.class,
            description = "Input charset, such as windows-1252 (default: the one that the file declares, or UTF-8).")
    private @Nullable String encoding;

    @Option(
            names = "--lenient",
            description = "Replace malformed UTF-8 and NUL with U+FFFD, skip unreadable labelled rows, and exit with 0"
                    + " even if single records fail.")
    private boolean lenient;

    @Option(
            names = "--strict",
            description = "Stop at the first record that cannot be read (default: report it and continue).")
    private boolean strict;

    @Option(
            names = "--largest-record",
            paramLabel = "SIZE",
            converter = OptionValues.Size.class,
            description = "Maximum decompressed size of a record (default: 256m, or 1/32 of the heap if that is"
                    + " smaller). Classifying a text needs about 100 times its size in heap; a record that exceeds"
                    + " the heap fails alone.")
    public long largestRecord = ReadSettings.DEFAULT.largestRecord();

    /** Returns the options for reading articles. */
    public ReadSettings readOptions() {
        return (article == null ? ReadSettings.DEFAULT : ReadSettings.DEFAULT.withArticle(article))
                .withFormat(from)
                .withLenient(lenient)
                .withParagraph(paragraph())
                .withText(text)
                .withLargestRecord(largestRecord)
                .withEncoding(encoding().orElse(null));
    }

    /** Returns whether the user named the column of a field. */
    public static Predicate<Field> given(CommandSpec command) {
        return field -> command.commandLine() != null
                && command.commandLine().getParseResult().hasMatchedOption(CommandLineWording.option(field.setting()));
    }

    /** Replaces the names of some columns, as if they had been given as options. */
    protected void select(Map<Field, String> columns) {
        text = columns.getOrDefault(Field.TEXT, text);
        label = columns.getOrDefault(Field.LABEL, label);
        if (!columns.getOrDefault(Field.ARTICLE, article()).equals(article())) {
            article = columns.get(Field.ARTICLE);
        }
        if (!columns.getOrDefault(Field.PARAGRAPH, paragraph()).equals(paragraph())) {
            paragraph = columns.get(Field.PARAGRAPH);
        }
    }

    public Optional<Format> from() {
        return Optional.ofNullable(from);
    }

    public String article() {
        return article == null ? "article" : article;
    }

    public String paragraph() {
        return paragraph == null ? "paragraph" : paragraph;
    }

    /** Returns whether the user named a column that groups paragraphs into articles. */
    public boolean joined() {
        return article != null || paragraph != null;
    }

    public Optional<Charset> encoding() {
        return Optional.ofNullable(encoding).map(Charset::forName);
    }

    /** Returns whether failed records are counted without causing an error. */
    public boolean lenient() {
        return lenient;
    }

    /** Returns whether the first failed record ends the run. */
    public boolean strict() {
        return strict;
    }
}
