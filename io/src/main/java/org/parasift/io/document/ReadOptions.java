package org.parasift.io.document;

import java.io.Serializable;
import java.nio.charset.Charset;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Controls how input is read. Instances are immutable: start from {@link #DEFAULT} and derive copies.
 *
 * <pre>{@code
 * ReadOptions options = ReadOptions.DEFAULT.withText("body").withFormat(Format.CSV);
 * }</pre>
 */
public final class ReadOptions implements Serializable {
    /** Detects the format and chooses the columns. */
    public static final ReadOptions DEFAULT = new ReadOptions(new Values());

    private static final long serialVersionUID = 2;

    /** Never modified after construction. */
    private final Values values;

    private ReadOptions(Values values) {
        this.values = values;
    }

    /**
     * Names the column or field that holds the text. A column that you name is never replaced by another one.
     *
     * @param text a name, a path such as {@code article.body}, or a number from 1 in a table without a header
     * @return the new options
     */
    public ReadOptions withText(String text) {
        return with(copy -> copy.text = text);
    }

    /**
     * Names the column or field that identifies the record.
     *
     * @param id the column name
     * @return the new options
     */
    public ReadOptions withId(String id) {
        return with(copy -> copy.id = id);
    }

    /**
     * Names the column that identifies the article when each row is a paragraph. Without this call, rows that clearly name
     * their article are joined, and a file in which that is ambiguous fails.
     *
     * @param article the column name, or an empty string to read each row as a separate text
     * @return the new options
     */
    public ReadOptions withArticle(String article) {
        return with(copy -> copy.article = article);
    }

    /**
     * Names the column that holds the paragraph number.
     *
     * @param paragraph the column name
     * @return the new options
     */
    public ReadOptions withParagraph(String paragraph) {
        return with(copy -> copy.paragraph = paragraph);
    }

    /**
     * Sets the format of every file.
     *
     * @param format the format, or null to detect it from content and name
     * @return the new options
     */
    public ReadOptions withFormat(@Nullable Format format) {
        return with(copy -> copy.format = format);
    }

    /**
     * Sets the charset of the input.
     *
     * @param encoding the charset, or null for the one that a file declares, or else UTF-8
     * @return the new options
     */
    public ReadOptions withEncoding(@Nullable Charset encoding) {
        return with(copy -> copy.encoding = encoding == null ? null : encoding.name());
    }

    /**
     * Replaces malformed bytes and NUL with U+FFFD instead of failing their record.
     *
     * @param lenient true to enable it
     * @return the new options
     */
    public ReadOptions withLenient(boolean lenient) {
        return with(copy -> copy.lenient = lenient);
    }

    /**
     * Keeps the structure of HTML, so that its cleaned text is written as Markdown.
     *
     * @param markdown true to enable it
     * @return the new options
     */
    public ReadOptions withMarkdown(boolean markdown) {
        return with(copy -> copy.markdown = markdown);
    }

    /**
     * Reads every text as a single paragraph, line breaks included.
     *
     * @param whole true to enable it
     * @return the new options
     */
    public ReadOptions withWhole(boolean whole) {
        return with(copy -> copy.whole = whole);
    }

    /**
     * Reads a row, JSON object, line or text file without text as an article without paragraphs, instead of failing or
     * skipping it.
     *
     * @param emptyRows true to enable it
     * @return the new options
     */
    public ReadOptions withEmptyRows(boolean emptyRows) {
        return with(copy -> copy.emptyRows = emptyRows);
    }

    /**
     * Limits the decompressed size of a record. A larger one fails.
     *
     * @param largestRecord the size in bytes
     * @return the new options
     */
    public ReadOptions withLargestRecord(long largestRecord) {
        return with(copy -> copy.largestRecord = largestRecord);
    }

    /**
     * Limits how much a compressed file may expand.
     *
     * @param largestRatio the ratio of decompressed to compressed size
     * @return the new options
     */
    public ReadOptions withLargestRatio(int largestRatio) {
        return with(copy -> copy.largestRatio = largestRatio);
    }

    /** {@return the name of the text column, or empty if it is chosen by names and values} */
    public Optional<String> text() {
        return Optional.ofNullable(values.text);
    }

    /** {@return the name of the column that identifies the record; <code>id</code> by default} */
    public String id() {
        return values.id;
    }

    /** {@return the name of the article column, or empty if it is chosen by names and values} */
    public Optional<String> article() {
        return Optional.ofNullable(values.article);
    }

    /** {@return the name of the column with the paragraph number; <code>paragraph</code> by default} */
    public String paragraph() {
        return values.paragraph;
    }

    /** {@return the format of every file, or by default empty} */
    public Optional<Format> format() {
        return Optional.ofNullable(values.format);
    }

    /** {@return the charset of the input, or by default empty} */
    public Optional<Charset> encoding() {
        return Optional.ofNullable(values.encoding).map(Charset::forName);
    }

    /** {@return whether malformed bytes are replaced; false by default} */
    public boolean lenient() {
        return values.lenient;
    }

    /** {@return whether HTML keeps its structure; false by default} */
    public boolean markdown() {
        return values.markdown;
    }

    /** {@return whether every text is a single paragraph; false by default} */
    public boolean whole() {
        return values.whole;
    }

    /** {@return whether a record without text passes through; false by default} */
    public boolean emptyRows() {
        return values.emptyRows;
    }

    /** {@return the maximum size of a record in bytes; by default 256 MiB, or 1/32 of the heap if that is less} */
    public long largestRecord() {
        return values.largestRecord;
    }

    /** {@return the maximum ratio of decompressed to compressed size; 200 by default} */
    public int largestRatio() {
        return values.largestRatio;
    }

    @Override
    public String toString() {
        return "ReadOptions[text=" + values.text + ", id=" + values.id + ", article=" + values.article + ", paragraph="
                + values.paragraph + ", format=" + values.format + ", encoding=" + values.encoding + ", lenient="
                + values.lenient + ", markdown=" + values.markdown + ", whole=" + values.whole + ", emptyRows="
                + values.emptyRows + ", largestRecord=" + values.largestRecord + ", largestRatio=" + values.largestRatio
                + "]";
    }

    private ReadOptions with(Consumer<Values> change) {
        Values copy = values.copy();
        change.accept(copy);
        return new ReadOptions(copy);
    }

    private static final class Values implements Serializable, Cloneable {
        private static final long serialVersionUID = 2;

        private @Nullable String text;
        private String id = "id";
        private @Nullable String article;
        private String paragraph = "paragraph";
        private @Nullable Format format;
        private @Nullable String encoding;
        private boolean lenient;
        private boolean markdown;
        private boolean whole;
        private boolean emptyRows;
        private long largestRecord = Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 32);
        private int largestRatio = 200;

        Values copy() {
            try {
                return (Values) clone();
            } catch (CloneNotSupportedException e) {
                throw new AssertionError(e);
            }
        }
    }
}
