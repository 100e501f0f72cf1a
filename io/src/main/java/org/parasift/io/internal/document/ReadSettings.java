package org.parasift.io.internal.document;

import java.io.Serializable;
import java.nio.charset.Charset;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.internal.data.Field;
import org.parasift.io.internal.data.FieldNames;
import org.parasift.io.internal.data.RecordOptions;
import org.parasift.io.internal.markup.HtmlText;

/**
 * Controls how input is read. Instances are immutable: start from {@link #DEFAULT} and derive copies.
 *
 * <pre>{@code
 * ReadSettings options = ReadSettings.DEFAULT.withText("body").withFormat(Format.CSV);
 * }</pre>
 */
public final class ReadSettings implements Serializable {
    /** The options that the command line uses when none is given. */
    public static final ReadSettings DEFAULT = new ReadSettings(new Values());

    private static final long serialVersionUID = 1;

    /** Never modified after construction. */
    private final Values values;

    private static final class Values implements Serializable, Cloneable {
        private static final long serialVersionUID = 1;

        private @Nullable Format format;
        private boolean lenient;
        private String article = "article";
        private String paragraph = "paragraph";
        private String text = "text";
        private boolean isTextGiven;
        private boolean isArticleGiven;
        private String id = "id";
        private boolean whole;
        private long largestRecord = Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 32);
        private int largestRatio = 200;
        private boolean wholeRecords;
        private @Nullable String encoding;
        private boolean columns;
        private boolean emptyRows;
        private boolean blankLines;
        private boolean blankRows;
        private boolean rowsInContext;
        private boolean keepsAmbiguousRows;
        private boolean markdown;
        private long firstLine = 1;
        private String[] outputs = {};

        Values copy() {
            try {
                return (Values) clone();
            } catch (CloneNotSupportedException e) {
                throw new AssertionError(e);
            }
        }
    }

    private ReadSettings(Values values) {
        this.values = values;
    }

    /** {@return the format of every file, or by default empty, to detect it from content and name} */
    public Optional<Format> format() {
        return Optional.ofNullable(values.format);
    }

    /**
     * Returns a copy with the given {@link #format()}.
     *
     * @param format the format, or null to detect it
     * @return the new options
     */
    public ReadSettings withFormat(@Nullable Format format) {
        return with(copy -> copy.format = format);
    }

    /** {@return whether malformed UTF-8 and NUL are replaced with U+FFFD instead of failing the record} */
    public boolean lenient() {
        return values.lenient;
    }

    /**
     * Returns a copy with the given {@link #lenient()}.
     *
     * @param lenient true to enable it
     * @return the new options
     */
    public ReadSettings withLenient(boolean lenient) {
        return with(copy -> copy.lenient = lenient);
    }

    /** {@return the name of the column that identifies the article when each row is a paragraph} */
    public String article() {
        return values.article;
    }

    /**
     * Returns a copy with the given {@link #article()}, like {@code --article-column}. Without this call, rows that clearly name their article
     * are joined, and a file in which that is ambiguous fails.
     *
     * @param article the column name, or an empty string to read each row as a separate text
     * @return the new options
     */
    public ReadSettings withArticle(String article) {
        return with(copy -> {
            copy.article = article;
            copy.isArticleGiven = true;
        });
    }

    /** {@return the name of the column that holds the paragraph number} */
    public String paragraph() {
        return values.paragraph;
    }

    /**
     * Returns a copy with the given {@link #paragraph()}.
     *
     * @param paragraph the column name
     * @return the new options
     */
    public ReadSettings withParagraph(String paragraph) {
        return with(copy -> copy.paragraph = paragraph);
    }

    /** {@return the name of the column or field that holds the text} */
    public String text() {
        return values.text;
    }

    /**
     * Returns a copy with the given {@link #text()}, like {@code --text-column}. Without this call, a column that holds no texts is replaced by one
     * that does.
     *
     * @param text the column name
     * @return the new options
     */
    public ReadSettings withText(String text) {
        return with(copy -> {
            copy.text = text;
            copy.isTextGiven = true;
        });
    }

    /**
     * Checks whether a program has named a column, even by its default name. Not public API.
     *
     * @param field the text, the article or the paragraph
     * @return true if the values cannot overrule the name
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    public boolean isGiven(Field field) {
        return switch (field) {
            case TEXT -> values.isTextGiven;
            case ARTICLE -> values.isArticleGiven;
            case PARAGRAPH -> !paragraph().equals(Field.PARAGRAPH.usual());
            default -> false;
        };
    }

    /** {@return the name of the column or field that identifies the record} */
    public String id() {
        return values.id;
    }

    /**
     * Returns a copy with the given {@link #id()}.
     *
     * @param id the column name
     * @return the new options
     */
    public ReadSettings withId(String id) {
        return with(copy -> copy.id = id);
    }

    /** {@return whether every text is a single paragraph, line breaks included} */
    public boolean whole() {
        return values.whole;
    }

    /**
     * Returns a copy with the given {@link #whole()}.
     *
     * @param whole true to enable it
     * @return the new options
     */
    public ReadSettings withWhole(boolean whole) {
        return with(copy -> copy.whole = whole);
    }

    /** {@return the maximum decompressed size of a record in bytes; by default 256 MiB or 1/32 of the heap if less} */
    public long largestRecord() {
        return values.largestRecord;
    }

    /**
     * Returns a copy with the given {@link #largestRecord()}.
     *
     * @param largestRecord the size in bytes
     * @return the new options
     */
    public ReadSettings withLargestRecord(long largestRecord) {
        return with(copy -> copy.largestRecord = largestRecord);
    }

    /** {@return the maximum ratio of decompressed to compressed size; 200 by default} */
    public int largestRatio() {
        return values.largestRatio;
    }

    /**
     * Returns a copy with the given {@link #largestRatio()}.
     *
     * @param largestRatio the ratio of decompressed to compressed size
     * @return the new options
     */
    public ReadSettings withLargestRatio(int largestRatio) {
        return with(copy -> copy.largestRatio = largestRatio);
    }

    /** {@return whether a text in a table or in JSON is a single paragraph} */
    public boolean wholeRecords() {
        return values.wholeRecords;
    }

    /**
     * Returns a copy with the given {@link #wholeRecords()}.
     *
     * @param wholeRecords true to enable it
     * @return the new options
     */
    public ReadSettings withWholeRecords(boolean wholeRecords) {
        return with(copy -> copy.wholeRecords = wholeRecords);
    }

    /** {@return the charset of the input, or by default empty, for the one that a file declares, or UTF-8} */
    public Optional<Charset> encoding() {
        return Optional.ofNullable(values.encoding).map(Charset::forName);
    }

    /**
     * Returns a copy with the given {@link #encoding()}.
     *
     * @param encoding the charset, or null for the default
     * @return the new options
     */
    public ReadSettings withEncoding(@Nullable Charset encoding) {
        return with(copy -> copy.encoding = encoding == null ? null : encoding.name());
    }

    /** {@return whether table rows keep all their columns, as a JSON object} */
    public boolean columns() {
        return values.columns;
    }

    /**
     * Returns a copy with the given {@link #columns()}.
     *
     * @param columns true to enable it
     * @return the new options
     */
    public ReadSettings withColumns(boolean columns) {
        return with(copy -> copy.columns = columns);
    }

    /** {@return the number of the first line, counted from 1, when the input is part of a larger file} */
    public long firstLine() {
        return values.firstLine;
    }

    /**
     * Returns a copy with the given {@link #firstLine()}.
     *
     * @param firstLine the line number, counted from 1
     * @return the new options
     */
    public ReadSettings withFirstLine(long firstLine) {
        return with(copy -> copy.firstLine = firstLine);
    }

    /** {@return whether a row or JSON object without text is an article without paragraphs, not a failed record} */
    public boolean emptyRows() {
        return values.emptyRows;
    }

    /**
     * Returns a copy with the given {@link #emptyRows()}.
     *
     * @param emptyRows true to enable it
     * @return the new options
     */
    public ReadSettings withEmptyRows(boolean emptyRows) {
        return with(copy -> copy.emptyRows = emptyRows);
    }

    /** {@return whether a line of {@link Format#LINES} without text is an article without paragraphs, not a failed record} */
    public boolean blankLines() {
        return values.blankLines;
    }

    /**
     * Returns a copy with the given {@link #blankLines()}.
     *
     * @param blankLines true to enable it
     * @return the new options
     */
    public ReadSettings withBlankLines(boolean blankLines) {
        return with(copy -> copy.blankLines = blankLines);
    }

    /** {@return whether a table row without any value is a record, instead of being skipped} */
    public boolean blankRows() {
        return values.blankRows;
    }

    /**
     * Returns a copy with the given {@link #blankRows()}.
     *
     * @param blankRows true to enable it
     * @return the new options
     */
    public ReadSettings withBlankRows(boolean blankRows) {
        return with(copy -> copy.blankRows = blankRows);
    }

    /**
     * {@return whether paragraph rows stay one record each, in file order} Such a record has the whole article, and its
     * origin has the article's first row and then its own.
     */
    public boolean rowsInContext() {
        return values.rowsInContext;
    }

    /**
     * Returns a copy with the given {@link #rowsInContext()}.
     *
     * @param rowsInContext true to enable it
     * @return the new options
     */
    public ReadSettings withRowsInContext(boolean rowsInContext) {
        return with(copy -> copy.rowsInContext = rowsInContext);
    }

    /**
     * Returns the files and subfolders that the listing of a folder leaves out. Not public API.
     *
     * @return their paths, each starting with the folder's name
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag") // Javadoc supports the tag on methods
    public List<String> outputs() {
        return List.of(values.outputs);
    }

    /**
     * Lets the command line keep a run from reading its own results. Not public API.
     *
     * @param outputs the new {@link #outputs()}
     * @return the new options
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    public ReadSettings withOutputs(List<String> outputs) {
        return with(copy -> copy.outputs = outputs.toArray(new String[0]));
    }

    /**
     * Lets a command that needs no context read ambiguous rows as separate texts. Not public API.
     *
     * @param keeps true to enable it
     * @return the new options
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    public ReadSettings withAmbiguousRows(boolean keeps) {
        return with(copy -> copy.keepsAmbiguousRows = keeps);
    }

    /** {@return whether HTML keeps its structure, so that its cleaned text is written as Markdown} */
    public boolean markdown() {
        return values.markdown;
    }

    /**
     * Returns a copy with the given {@link #markdown()}.
     *
     * @param markdown true to enable it
     * @return the new options
     */
    public ReadSettings withMarkdown(boolean markdown) {
        return with(copy -> copy.markdown = markdown);
    }

    /**
     * Returns options for reading part of a JSONL file, keeping all columns.
     *
     * @param line the number of the first line, or 0 for a whole file of any format
     * @return the new options
     */
    public ReadSettings fromLine(long line) {
        return (line == 0 ? this : withFormat(Format.JSONL)).withColumns(true).withFirstLine(Math.max(1, line));
    }

    /**
     * Returns the equivalent options for the table and JSON parsers.
     *
     * @param file the name to use in messages
     * @param apart whether records stay separate even if they are paragraphs of one article
     * @return the parser options
     */
    public RecordOptions ofRecords(String file, boolean apart) {
        Map<Field, String> fields = new EnumMap<>(
                Map.of(Field.TEXT, text(), Field.ID, id(), Field.ARTICLE, article(), Field.PARAGRAPH, paragraph()));
        return new RecordOptions(
                file,
                new FieldNames(fields),
                encoding(),
                lenient(),
                largestRecord(),
                HtmlText::ofValue,
                apart,
                columns(),
                firstLine(),
                !values.keepsAmbiguousRows);
    }

    private ReadSettings with(Consumer<Values> change) {
        Values copy = values.copy();
        change.accept(copy);
        return new ReadSettings(copy);
    }

    /** Lists all options. Checkpoints of interrupted runs store this text, so it must stay stable. */
    @Override
    public String toString() {
        return "ReadOptions[format=" + format() + ", lenient=" + lenient() + ", article=" + article() + ", paragraph="
                + paragraph() + ", text=" + text() + ", id=" + id() + ", whole=" + whole()
                + ", largestRecord=" + largestRecord() + ", largestRatio=" + largestRatio() + ", wholeRecords="
                + wholeRecords() + ", encoding=" + encoding() + ", columns=" + columns() + ", firstLine=" + firstLine()
                + (blankRows() ? ", blankRows" : "")
                + (rowsInContext() ? ", rowsInContext" : "")
                + (blankLines() ? ", blankLines" : "")
                + (markdown() ? ", markdown" : "")
                + (emptyRows() ? ", emptyRows]" : "]");
    }
}
