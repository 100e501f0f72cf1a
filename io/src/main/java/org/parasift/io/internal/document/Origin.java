package org.parasift.io.internal.document;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.parasift.classify.WebPage;
import org.parasift.io.document.Format;
import org.parasift.io.internal.data.JsonObject;
import org.parasift.io.internal.data.TableRow;
import org.parasift.io.internal.markdown.Outline;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.io.internal.press.article.ExportedPage;
import org.parasift.io.internal.press.article.OmittedLines;
import org.parasift.io.internal.press.article.PressArticle;
import org.parasift.text.Article;

/**
 * The source of an article.
 *
 * @param file the file name as given, or as found in a folder
 * @param folder the file's subfolder within the given folder, with a slash after each name
 * @param format the file's format
 * @param byteOrderMark whether the file starts with one; it is not part of the article
 * @param encoding the charset that reproduces the file's bytes; empty for UTF-8
 * @param json the record's JSON object, if it is one
 * @param rows the record's table rows, in file order
 * @param paragraphs the paragraph index of each row, or -1 for a blank one; empty unless rows are paragraphs
 * @param page the markup and metadata, if the article is the text of a web page, is from an HTML, Word or RTF
 *     press export, or is from a text export and has subheadings
 * @param structure the structure, if the article is the text of HTML that was read for Markdown
 * @param line for {@link Format#LINES}, the line's bytes in Base64, unless they are its text and a line feed in UTF-8
 */
public record Origin(
        String file,
        String folder,
        Format format,
        boolean byteOrderMark,
        String encoding,
        Optional<JsonObject> json,
        List<TableRow> rows,
        List<Integer> paragraphs,
        Optional<WebPage> page,
        Optional<Outline> structure,
        String line) {
    /** Copies the lists. */
    public Origin {
        rows = List.copyOf(rows);
        paragraphs = List.copyOf(paragraphs);
    }

    /** Creates the origin of an article that is not from a table or a web page. */
    public Origin(
            String file,
            String folder,
            Format format,
            boolean byteOrderMark,
            String encoding,
            Optional<JsonObject> json) {
        this(
                file,
                folder,
                format,
                byteOrderMark,
                encoding,
                json,
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                "");
    }

    /** Returns a copy with these table rows and the paragraph index of each. */
    public Origin withRows(List<TableRow> newRows, List<Integer> indices) {
        return new Origin(file, folder, format, byteOrderMark, encoding, json, newRows, indices, page, structure, line);
    }

    /** Returns a copy with this subfolder, which has a slash after each name. */
    public Origin in(String where) {
        return new Origin(file, where, format, byteOrderMark, encoding, json, rows, paragraphs, page, structure, line);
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
                : withExported(ExportedPage.of(id, text, rows.get(0), article.subheadings(), article.omitted()));
    }

    /** Attaches a page with only the paragraphs and the header of an exported article. */
    Origin withExportedPage(String id, String text) {
        return withExported(ExportedPage.of(id, text, rows.get(0), Set.of(), OmittedLines.NONE));
    }

    private Origin withExported(WebPage exported) {
        return with(Optional.of(exported), structure);
    }

    private Origin with(Optional<WebPage> newPage, Optional<Outline> outline) {
        return new Origin(
                file, folder, format, byteOrderMark, encoding, json, rows, paragraphs, newPage, outline, line);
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
                        && rows.size() == 1
                        && rows.get(0).header().names().equals(PressArticle.COLUMNS));
    }

    boolean hasPageOf(Article article) {
        return page.isPresent() && page.get().article().equals(article);
    }

    /** A web page has no row, but each article of an export has one. */
    boolean isHtmlExport() {
        return (format == Format.HTML || format == Format.MHTML) && rows.size() == 1;
    }

    /** {@return the record's text field before any markup was removed, or an empty string if it has none} */
    public String value() {
        int column = rows.size() == 1 ? rows.get(0).header().text() : -1;
        return column >= 0
                ? rows.get(0).cell(column)
                : json.map(JsonObject::text).orElse("");
    }
}
