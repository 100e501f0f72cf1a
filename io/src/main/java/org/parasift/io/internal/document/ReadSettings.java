package org.parasift.io.internal.document;

import java.io.Serializable;
import java.nio.charset.Charset;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.document.ReadOptions;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.markup.HtmlText;

/** Adds to {@link ReadOptions} the settings that only the command line and Spark need. Immutable. */
public final class ReadSettings implements Serializable {
    /** The manifest key that counts a model's training texts with several lines, if they are common. */
    public static final String SEVERAL_LINES = "data.severalLines";

    /** The settings of a command that is given no option. */
    public static final ReadSettings DEFAULT = of(ReadOptions.DEFAULT);

    private static final long serialVersionUID = 1;

    private final ReadOptions options;
    private final EnumSet<Flag> flags;
    private final long firstLine;
    private final String[] outputs;

    /** The name of the {@link Field#TEASER}, or an empty string. */
    private final String teaser;

    private enum Flag {
        /** A text in a table or in JSON is a single paragraph. */
        WHOLE_RECORDS,

        /** A table row without any value is a record, instead of being skipped. */
        BLANK_ROWS,
        /** Paragraph rows stay one record each, which has the whole article, its first row and then its own. */
        ROWS_IN_CONTEXT,
        /** Rows that may or may not be paragraphs are separate texts, for a command that needs no context. */
        AMBIGUOUS_ROWS
    }

    private ReadSettings(ReadOptions options, EnumSet<Flag> flags, long firstLine, String[] outputs, String teaser) {
        this.options = options;
        this.flags = flags;
        this.firstLine = firstLine;
        this.outputs = outputs;
        this.teaser = teaser;
    }

    /** Returns the settings of a program that uses the library. */
    public static ReadSettings of(ReadOptions options) {
        return new ReadSettings(options, EnumSet.noneOf(Flag.class), 1, new String[0], "");
    }

    /** Returns the options of the table and JSON parsers; {@code apart} keeps the paragraphs of an article separate. */
    public RecordOptions ofRecords(String file, boolean apart) {
        Map<Field, String> fields = new EnumMap<>(
                Map.of(Field.TEXT, text(), Field.ID, id(), Field.ARTICLE, article(), Field.PARAGRAPH, paragraph()));
        if (!teaser.isEmpty()) {
            fields.put(Field.TEASER, teaser);
        }
        return new RecordOptions(
                file,
                new FieldNames(fields),
                encoding(),
                lenient(),
                largestRecord(),
                HtmlText::ofValue,
                apart,
                firstLine(),
                !flags.contains(Flag.AMBIGUOUS_ROWS),
                isGiven(Field.ARTICLE));
    }

    /** Returns whether a program has named a column, even by its default name, so that the values cannot overrule it. */
    public boolean isGiven(Field field) {
        return switch (field) {
            case TEXT -> options.text().isPresent();
            case ARTICLE -> options.article().isPresent();
            case PARAGRAPH -> !paragraph().equals(Field.PARAGRAPH.usual());
            default -> false;
        };
    }

    /** Returns the settings for part of a JSONL file from a line on, or with 0 for any whole file. */
    public ReadSettings fromLine(long line) {
        return (line == 0 ? this : withFormat(Format.JSONL)).withFirstLine(Math.max(1, line));
    }

    /** {@return the number of the first line, counted from 1, when the input is part of a larger file} */
    public long firstLine() {
        return firstLine;
    }

    public ReadSettings withFirstLine(long line) {
        return new ReadSettings(options, flags, line, outputs, teaser);
    }

    /** {@return the results of the run, which the listing of a folder leaves out; each starts with the folder's name} */
    public List<String> outputs() {
        return List.of(outputs);
    }

    public ReadSettings withOutputs(List<String> paths) {
        return new ReadSettings(options, flags, firstLine, paths.toArray(new String[0]), teaser);
    }

    public boolean wholeRecords() {
        return flags.contains(Flag.WHOLE_RECORDS);
    }

    public ReadSettings withWholeRecords(boolean isSet) {
        return with(Flag.WHOLE_RECORDS, isSet);
    }

    /** Reads table and JSON texts in the same way as the training texts that a model's manifest describes. */
    public ReadSettings forModel(Map<String, String> manifest) {
        return withWholeRecords(manifest.containsKey(SEVERAL_LINES));
    }

    public boolean blankRows() {
        return flags.contains(Flag.BLANK_ROWS);
    }

    public ReadSettings withBlankRows(boolean isSet) {
        return with(Flag.BLANK_ROWS, isSet);
    }

    public boolean rowsInContext() {
        return flags.contains(Flag.ROWS_IN_CONTEXT);
    }

    public ReadSettings withRowsInContext(boolean isSet) {
        return with(Flag.ROWS_IN_CONTEXT, isSet);
    }

    public ReadSettings withAmbiguousRows(boolean isSet) {
        return with(Flag.AMBIGUOUS_ROWS, isSet);
    }

    // The supported options, which ReadOptions describes.

    public String text() {
        return options.text().orElse(Field.TEXT.usual());
    }

    public ReadSettings withText(String text) {
        return with(options.withText(text));
    }

    /** Returns a copy that reads a record's text from this field if the text field is empty. */
    public ReadSettings withTeaser(String name) {
        return new ReadSettings(options, flags, firstLine, outputs, name);
    }

    public String id() {
        return options.id();
    }

    public ReadSettings withId(String id) {
        return with(options.withId(id));
    }

    public String article() {
        return options.article().orElse(Field.ARTICLE.usual());
    }

    public ReadSettings withArticle(String article) {
        return with(options.withArticle(article));
    }

    public String paragraph() {
        return options.paragraph();
    }

    public ReadSettings withParagraph(String paragraph) {
        return with(options.withParagraph(paragraph));
    }

    public Optional<Format> format() {
        return options.format();
    }

    public ReadSettings withFormat(@Nullable Format format) {
        return with(options.withFormat(format));
    }

    public Optional<Charset> encoding() {
        return options.encoding();
    }

    public ReadSettings withEncoding(@Nullable Charset encoding) {
        return with(options.withEncoding(encoding));
    }

    public boolean lenient() {
        return options.lenient();
    }

    public ReadSettings withLenient(boolean lenient) {
        return with(options.withLenient(lenient));
    }

    public boolean markdown() {
        return options.markdown();
    }

    public ReadSettings withMarkdown(boolean markdown) {
        return with(options.withMarkdown(markdown));
    }

    public boolean whole() {
        return options.whole();
    }

    public ReadSettings withWhole(boolean whole) {
        return with(options.withWhole(whole));
    }

    public boolean emptyRows() {
        return options.emptyRows();
    }

    public ReadSettings withEmptyRows(boolean emptyRows) {
        return with(options.withEmptyRows(emptyRows));
    }

    public long largestRecord() {
        return options.largestRecord();
    }

    public ReadSettings withLargestRecord(long largestRecord) {
        return with(options.withLargestRecord(largestRecord));
    }

    public int largestRatio() {
        return options.largestRatio();
    }

    public ReadSettings withLargestRatio(int largestRatio) {
        return with(options.withLargestRatio(largestRatio));
    }

    private ReadSettings with(ReadOptions changed) {
        return new ReadSettings(changed, flags, firstLine, outputs, teaser);
    }

    private ReadSettings with(Flag flag, boolean isSet) {
        EnumSet<Flag> changed = EnumSet.copyOf(flags);
        if (isSet) {
            changed.add(flag);
        } else {
            changed.remove(flag);
        }
        return new ReadSettings(options, changed, firstLine, outputs, teaser);
    }

    /** Lists all options. Checkpoints of interrupted runs store this text, so it must stay stable. */
    @Override
    public String toString() {
        return "ReadOptions[format=" + format() + ", lenient=" + lenient() + ", article=" + article() + ", paragraph="
                + paragraph() + ", text=" + text() + ", id=" + id() + ", whole=" + whole()
                + ", largestRecord=" + largestRecord() + ", largestRatio=" + largestRatio() + ", wholeRecords="
                + wholeRecords() + ", encoding=" + encoding() + ", columns=false, firstLine=" + firstLine()
                + (blankRows() ? ", blankRows" : "")
                + (rowsInContext() ? ", rowsInContext" : "")
                + (markdown() ? ", markdown" : "")
                + "]";
    }
}
