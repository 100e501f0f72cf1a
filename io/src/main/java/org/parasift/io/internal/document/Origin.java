package org.parasift.io.internal.document;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.parasift.classify.WebPage;
import org.parasift.io.document.Format;
import org.parasift.io.internal.ids.QualifiedId;
import org.parasift.io.internal.markdown.Outline;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.io.internal.press.article.ExportedPage;
import org.parasift.io.internal.press.article.OmittedLines;
import org.parasift.io.internal.press.article.PressArticle;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.record.SourceRecord;
import org.parasift.io.internal.record.TableRow;
import org.parasift.io.internal.stream.Charsets;
import org.parasift.text.Article;

/**
 * The source of an article.
 *
 * @param file the file name as given, or as found in a folder
 * @param folder the file's subfolder within the given folder, with a slash after each name
 * @param format the file's format
 * @param byteOrderMark whether the file starts with one; it is not part of the article
 * @param encoding the charset that reproduces the file's bytes; empty for UTF-8
 * @param records the article's table rows or JSON objects, in file order
 * @param paragraphs what each of them is in the article; empty unless they are its paragraphs
 * @param page the markup and metadata, if the article is the text of a web page, is from an HTML, Word or RTF
 *     press export, or is from a text export and has subheadings
 * @param structure the structure, if the article is the text of HTML that was read for Markdown
 * @param line the bytes of a line or of a text file's article in Base64, unless they follow from its text
 * @param position the id that the record would have without one of its own; empty if it has none
 * @param qualifiedId the parts of the article's id, if other records have its own id too
 */
public record Origin(
        String file,
        String folder,
        Format format,
        boolean byteOrderMark,
        String encoding,
        List<SourceRecord> records,
        List<ParagraphRow> paragraphs,
        Optional<WebPage> page,
        Optional<Outline> structure,
        String line,
        String position,
        Optional<QualifiedId> qualifiedId) {
    /** The origin of a failure that has no record. */
    public static final Origin NONE = new Origin("", "", Format.TEXT, false, "");

    /**
     * A record that is a paragraph.
     *
     * @param index the index of the paragraph, or -1 for a blank one
     * @param position the index of the record among the paragraph rows of its file
     * @param restored the record that is restored in its turn, which is another one if articles are interleaved
     */
    public record ParagraphRow(int index, long position, SourceRecord restored) {}

    /** Copies the lists. */
    public Origin {
        records = List.copyOf(records);
        paragraphs = List.copyOf(paragraphs);
    }

    /** Creates the origin of an article that is only a text. */
    public Origin(String file, String folder, Format format, boolean byteOrderMark, String encoding) {
        this(
                file,
                folder,
                format,
                byteOrderMark,
                encoding,
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                "",
                "",
                Optional.empty());
    }

    /** Returns a copy with one record. */
    public Origin withRecord(SourceRecord record) {
        return withRecords(List.of(record), List.of());
    }

    /** Returns a copy with these records and, if they are paragraphs, the place of each. */
    public Origin withRecords(List<SourceRecord> all, List<ParagraphRow> places) {
        return new Origin(
                file,
                folder,
                format,
                byteOrderMark,
                encoding,
                all,
                places,
                page,
                structure,
                line,
                position,
                qualifiedId);
    }

    /** Returns a copy with the bytes of a text that is not a row or an object. */
    public Origin withBytes(byte[] bytes) {
        String encoded = Base64.getEncoder().encodeToString(bytes);
        return new Origin(
                file,
                folder,
                format,
                byteOrderMark,
                encoding,
                records,
                paragraphs,
                page,
                structure,
                encoded,
                position,
                qualifiedId);
    }

    /** Returns a copy with this subfolder, which has a slash after each name. */
    public Origin in(String where) {
        return new Origin(
                file,
                where,
                format,
                byteOrderMark,
                encoding,
                records,
                paragraphs,
                page,
                structure,
                line,
                position,
                qualifiedId);
    }

    /** Returns a copy with the position of the record, such as {@code july:8}. */
    public Origin withPosition(String id) {
        return new Origin(
                file,
                folder,
                format,
                byteOrderMark,
                encoding,
                records,
                paragraphs,
                page,
                structure,
                line,
                id,
                qualifiedId);
    }

    /** Returns a copy for an article whose own id other records have too. */
    public Origin withQualifiedId(QualifiedId id) {
        return new Origin(
                file,
                folder,
                format,
                byteOrderMark,
                encoding,
                records,
                paragraphs,
                page,
                structure,
                line,
                position,
                Optional.of(id));
    }

    /** Returns the qualified id, or else the given one. */
    public String qualifiedIdOr(String own) {
        return qualifiedId.map(QualifiedId::id).orElse(own);
    }

    /** Returns the first record, which describes the article. */
    public Optional<SourceRecord> first() {
        return records.isEmpty() ? Optional.empty() : Optional.of(records.getFirst());
    }

    /** Returns the first record if it is a JSON object. */
    public Optional<JsonObject> json() {
        return first().filter(JsonObject.class::isInstance).map(JsonObject.class::cast);
    }

    /** Returns the first record if it is a table row. */
    public Optional<TableRow> row() {
        return first().filter(TableRow.class::isInstance).map(TableRow.class::cast);
    }

    /** Returns the charset of the file. */
    public Charset charset() {
        return encoding.isEmpty() ? StandardCharsets.UTF_8 : Charsets.withControls(Charset.forName(encoding));
    }

    /** Estimates the number of chars that the records hold. */
    public long size() {
        long size = line.length();
        for (SourceRecord record : records) {
            size += record.size();
        }
        return size;
    }

    /** Returns a copy with the markup and structure of a page that has already been parsed. */
    public Origin withPage(HtmlText.Parsed parsed) {
        return with(Optional.of(parsed.page()), parsed.outline());
    }

    /** Attaches the markup of the value of the record's text field, if that is a complete HTML document. */
    public Origin withPageIn(String id, String value) {
        return HtmlText.isPage(value) ? withPage(HtmlText.parsePage(id, value, notice -> {}, false)) : this;
    }

    /**
     * Attaches the structure of a field value that is HTML, and the markup too if it is a complete document. {@code text}
     * is what was extracted from the value.
     */
    public Origin withStructureIn(String id, String value, String text) {
        // The text of an XML record may come from several elements, so it is never classified as a page.
        return format != Format.XML && HtmlText.isPage(value)
                ? withPage(HtmlText.parsePage(id, value, notice -> {}, true))
                : with(page, HtmlText.outlineOfFragment(value, text));
    }

    /** Attaches a page with the subheadings and omitted lines of an exported article, if it has any. */
    public Origin withExported(String id, String text, PressArticle article) {
        boolean isPlain = article.subheadings().isEmpty() && article.omitted().equals(OmittedLines.NONE);
        return isPlain
                ? this
                : withExported(ExportedPage.of(
                        id, text, DataRecord.asRow(records.getFirst()), article.subheadings(), article.omitted()));
    }

    /** Attaches a page with only the paragraphs and the header of an exported article. */
    Origin withExportedPage(String id, String text) {
        return withExported(
                ExportedPage.of(id, text, DataRecord.asRow(records.getFirst()), Set.of(), OmittedLines.NONE));
    }

    private Origin withExported(WebPage exported) {
        return with(Optional.of(exported), structure);
    }

    private Origin with(Optional<WebPage> newPage, Optional<Outline> outline) {
        return new Origin(
                file,
                folder,
                format,
                byteOrderMark,
                encoding,
                records,
                paragraphs,
                newPage,
                outline,
                line,
                position,
                qualifiedId);
    }

    /**
     * Returns the page whose markup and metadata cleaning uses. Unlike {@link #page()}, it is empty for an article of a
     * press export, whose page has only the article's paragraphs, title and date.
     */
    public Optional<WebPage> markup() {
        return isExport() ? Optional.empty() : page;
    }

    boolean isExport() {
        return isHtmlExport()
                || ((format == Format.TEXT || format == Format.DOCX)
                        && row().filter(row -> row.header().names().equals(PressArticle.COLUMNS))
                                .isPresent());
    }

    boolean hasPageOf(Article article) {
        return page.isPresent() && page.get().article().equals(article);
    }

    /** A web page has no row, but each article of an export has one. */
    boolean isHtmlExport() {
        return (format == Format.HTML || format == Format.MHTML) && records.size() == 1;
    }

    /** {@return the record's text field before any markup was removed, or an empty string if it has none} */
    public String value() {
        return records.size() == 1 ? records.getFirst().text() : "";
    }
}
