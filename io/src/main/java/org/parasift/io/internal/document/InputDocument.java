package org.parasift.io.internal.document;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.text.site.ArticleSite;
import org.parasift.io.document.Format;
import org.parasift.io.document.PageStructure;
import org.parasift.io.internal.data.JsonObject;
import org.parasift.io.internal.data.Notices;
import org.parasift.io.internal.data.Site;
import org.parasift.io.internal.data.TableRow;
import org.parasift.io.internal.data.Title;
import org.parasift.io.internal.json.NestedFields;
import org.parasift.io.internal.markdown.Outline;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.io.internal.press.ExportedPage;
import org.parasift.io.internal.press.OmittedLines;
import org.parasift.io.internal.press.PressArticle;
import org.parasift.io.internal.press.PressExports;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

/** One input record: an article, or the reason why it could not be read. */
public sealed interface InputDocument {
    /** {@return the record's name in every output} */
    String id();

    /**
     * Creates a record from a text.
     *
     * @param id the record's name
     * @param text the text
     * @param whole whether the text is one paragraph, including its line breaks
     * @param where the file and line, for the error message
     * @param origin the source of the record
     * @return an article, or a failure if the text is blank
     */
    static InputDocument of(String id, String text, boolean whole, String where, Origin origin) {
        String trimmed = whole ? ParagraphSplitter.trim(text) : text;
        Article article =
                whole && !trimmed.isEmpty() ? Article.of(id, List.of(trimmed)) : ParagraphSplitter.split(id, text);
        if (!article.paragraphs().isEmpty()) {
            if (origin.isHtmlExport() && !origin.hasPageOf(whole ? ParagraphSplitter.split(id, text) : article)) {
                return new Text(id, article, origin.withExportedPage(id, text));
            }
            return new Text(id, article, origin.page().isPresent() ? origin : origin.withPageIn(id, origin.value()));
        }
        List<String> remarks = new ArrayList<>();
        if (HtmlText.isPage(origin.value())) {
            HtmlText.page(id, origin.value(), remarks::add);
        }
        String cause = remarks.isEmpty() ? " (expected a line that is not blank)" : ": " + remarks.get(0);
        return new Failed(id, where + ": no paragraph" + cause);
    }

    /**
     * Creates a record from a web page, optionally with the structure that Markdown output requires.
     *
     * @param id the record's name
     * @param html the markup
     * @param whole whether the page's text is one paragraph
     * @param where the file and address, for messages
     * @param origin the source of the record
     * @param notices receives the warnings
     * @param markdown whether to keep the page's structure
     * @return an article, or a failure if the page shows no text
     */
    static InputDocument ofPage(
            String id, String html, boolean whole, String where, Origin origin, Notices notices, boolean markdown) {
        List<String> remarks = new ArrayList<>();
        HtmlText.Parsed parsed = HtmlText.parsePage(id, html, remarks::add, markdown);
        WebPage page = parsed.page();
        if (page.article().paragraphs().isEmpty() && !remarks.isEmpty()) {
            return new Failed(id, where + ": no paragraph: " + remarks.get(0));
        }
        remarks.forEach(remark -> notices.add(remark, where));
        return whole || page.article().paragraphs().isEmpty()
                ? of(id, page.article().text(), whole, where, origin.withPage(parsed))
                : new Text(id, page.article(), origin.withPage(parsed));
    }

    /**
     * An article with its source.
     *
     * @param id the record's name
     * @param article the text and its paragraphs
     * @param origin the source of the record
     */
    record Text(String id, Article article, Origin origin) implements InputDocument {
        /** {@return the article's site, or an empty string if it is unknown} */
        public String site() {
            return Site.of(siteFields(), id, origin.folder());
        }

        /**
         * Returns the site under which templates are learned and applied. Unlike {@link #site()}, it also considers the URL
         * that a web page declares, which takes precedence over a {@code source} field and the name of a folder.
         *
         * @return the site in lower case, or an empty string if it is unknown
         */
        public String templateSite() {
            return Site.forTemplates(siteFields(), id, origin.folder(), pageUrl());
        }

        /**
         * Returns the site in the form that {@link ParagraphClassifier#forSite} takes. It supplies {@link #templateSite()},
         * and also selects the templates for the web archive or redirector that the record names.
         *
         * @return a supplier that looks the site up when it is called
         */
        public Supplier<String> templateSiteSupplier() {
            return new ArticleSite(this::templateSite, this::literalSite);
        }

        /** Until version 0.6.0, a record that names its site only beside a nested text had the templates for every site. */
        private String literalSite() {
            String literal = Site.literal(members(), id, origin.folder(), pageUrl());
            if (!literal.isEmpty()) {
                return literal;
            }
            Map<String, String> fields = siteFields();
            boolean isNested = fields.keySet().removeIf(name -> name.startsWith(NestedFields.BESIDE_TEXT + "."));
            boolean hadNoSite = isNested
                    && Site.forTemplates(fields, id, origin.folder(), pageUrl()).isEmpty();
            return hadNoSite && !templateSite().isEmpty() ? ArticleSite.EVERY_SITE : "";
        }

        /** {@return the article's <code>http</code> or <code>https</code> address, or an empty string if it is unknown} */
        public String url() {
            return Site.url(siteFields(), id, pageUrl());
        }

        private String pageUrl() {
            return origin.page().map(page -> page.metadata().url()).orElse("");
        }

        /** {@return the record's <code>title</code> or <code>headline</code> field, which may be nested, or an empty string} */
        public String title() {
            Optional<JsonNode> json = origin.json().map(JsonObject::metadata);
            Map<String, String> members = members(json);
            // No nested field outranks this one, and collecting them takes longer than parsing the record.
            boolean hasTitle = !members.getOrDefault("title", "").isBlank();
            return Title.of(hasTitle ? members : siteFields(json, members));
        }

        /**
         * Supplies the record's site, title and markup to a classifier, and the body and subheadings of an exported article.
         *
         * @param classifier the classifier
         * @return a classifier for this article
         */
        public ParagraphClassifier configure(ParagraphClassifier classifier) {
            Supplier<String> site = classifier.model().templates().isEmpty() ? this::site : templateSiteSupplier();
            ParagraphClassifier own = classifier.forSite(site).withTitle(this::title);
            if (origin.format() == Format.LINES && isPartOfLine()) {
                return own.forExport(article, article.paragraphs()); // the layout rules must not see the labels either
            }
            if (origin.isExport() && origin.hasPageOf(article)) {
                List<Paragraph> body = isFromTextExport() ? linesForModel() : article.paragraphs();
                return own.forExportedPage(origin.page().orElseThrow(), body);
            }
            if (origin.isExport()
                    && origin.format() != Format.TEXT
                    && origin.page().isPresent()) {
                // The article is divided in another way, so the page supplies only the header for phrase rules.
                WebPage page = origin.page().get();
                return own.forExportedPage(page, page.article().paragraphs());
            }
            return isFromTextExport()
                    ? own.forExport(article, linesForModel())
                    : origin.markup().map(own::forPage).orElse(own);
        }

        /** Returns whether the only paragraph is less than the text, as in a line with fastText's labels. */
        private boolean isPartOfLine() {
            return article.paragraphs().size() == 1
                    && article.paragraphs().get(0).length() < article.text().length();
        }

        /** The only article of a file has no number in its id. It is cleaned like any text, so it keeps its headline. */
        private List<Paragraph> linesForModel() {
            return id.matches("(?s).*:\\d+")
                    ? PressExports.bodyIn(article.text())
                    : PressExports.storyIn(article.text());
        }

        /** Such an article still has the database's fields. A caller may have divided it into other paragraphs. */
        private boolean isFromTextExport() {
            return origin.format() == Format.TEXT
                    && origin.isExport()
                    && article.equals(ParagraphSplitter.split(article.id(), origin.value()));
        }

        /**
         * Cleans the article, using the record's site, title and markup.
         *
         * @param cleaner the cleaner
         * @return the result
         */
        public CleanedArticle clean(ArticleCleaner cleaner) {
            return cleaner.with(this::configure).clean(article);
        }

        /**
         * Returns the cleaned text in the form in which it is written.
         *
         * @param result the result of {@link #clean}
         * @return Markdown if the record is HTML that was read {@linkplain ReadSettings#withMarkdown for it}, and otherwise
         *     {@link CleanedArticle#textWithKeptFields()}
         */
        public String cleanedText(CleanedArticle result) {
            return origin.structure()
                    .map(structure -> structure.toMarkdown(result, address()))
                    .orElseGet(result::textWithKeptFields);
        }

        /** The field {@code site} may hold a URL too, which is better than none. */
        private String address() {
            String url = url();
            return url.isEmpty() ? members().getOrDefault("site", "") : url;
        }

        /** Returns the members, and the nested fields that describe the article. */
        private Map<String, String> siteFields() {
            Optional<JsonNode> json = origin.json().map(JsonObject::metadata);
            return siteFields(json, members(json));
        }

        private Map<String, String> siteFields(Optional<JsonNode> json, Map<String, String> members) {
            Map<String, String> fields = new LinkedHashMap<>(members);
            if (json.isPresent() && origin.rows().isEmpty() && NestedFields.isFlat(json.get())) {
                return fields;
            }
            origin.json().ifPresent(object -> NestedFields.add(json.orElseThrow(), object.path(), fields));
            NestedFields.addRow(members, textName(), fields);
            return fields;
        }

        /** Returns the name of the text's column, which is a path if the record was flattened. */
        private String textName() {
            return origin.rows().stream()
                    .findFirst()
                    .map(TableRow::header)
                    .filter(header -> header.text() >= 0)
                    .map(header -> header.names().get(header.text()))
                    .orElse("");
        }

        private Map<String, String> members() {
            return members(origin.json().map(JsonObject::metadata));
        }

        private Map<String, String> members(Optional<JsonNode> json) {
            Map<String, String> members = new LinkedHashMap<>();
            json.ifPresent(object -> object.properties().stream()
                    .filter(member ->
                            member.getValue().isTextual() || member.getValue().isNumber())
                    .forEach(member ->
                            members.put(member.getKey(), member.getValue().asText())));
            origin.rows().stream().findFirst().ifPresent(row -> {
                for (int i = 0; i < row.header().names().size(); i++) {
                    members.putIfAbsent(row.header().names().get(i), row.cell(i));
                }
            });
            if (origin.format() == Format.TEXT) {
                // A text export repeats the database's lines in every source, and stored templates name its folder.
                members.remove("source");
            }
            return members;
        }

        /** {@return the <code>site</code> field as written, by which labelled data is split, or else the site} */
        public String labelledSite() {
            return origin.json()
                    .map(line -> line.metadata().path("site").asText())
                    .filter(site -> !site.isBlank())
                    .orElseGet(this::site);
        }
    }

    /**
     * A record that could not be processed.
     *
     * @param id the best available name
     * @param reason the cause, with the file name and the line or byte
     * @param source the record's bytes in Base64 if it is one line of a file; otherwise empty
     * @param rows the record's table rows, if they could be split
     */
    record Failed(String id, String reason, String source, List<TableRow> rows) implements InputDocument {
        /**
         * Copies the rows.
         *
         * @param id the best available name
         * @param reason the cause, with the file name and the line or byte
         * @param source the record's bytes in Base64 if it is one line of a file; otherwise empty
         * @param rows the record's table rows, if they could be split
         */
        public Failed {
            rows = List.copyOf(rows);
        }

        /**
         * Creates a failure without table rows.
         *
         * @param id the best available name
         * @param reason the cause
         * @param source the record's bytes in Base64, or an empty string
         */
        public Failed(String id, String reason, String source) {
            this(id, reason, source, List.of());
        }

        /**
         * Creates a failure without its source.
         *
         * @param id the best available name
         * @param reason the cause
         */
        public Failed(String id, String reason) {
            this(id, reason, "");
        }
    }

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
    record Origin(
            String file,
            String folder,
            Format format,
            boolean byteOrderMark,
            String encoding,
            Optional<JsonObject> json,
            List<TableRow> rows,
            List<Integer> paragraphs,
            Optional<WebPage> page,
            Optional<PageStructure> structure,
            String line) {
        /**
         * Copies the lists.
         *
         * @param file the file name as given, or as found in a folder
         * @param folder the file's subfolder within the given folder, with a slash after each name
         * @param format the file's format
         * @param byteOrderMark whether the file starts with one; it is not part of the article
         * @param encoding the charset that reproduces the file's bytes; empty for UTF-8
         * @param json the record's JSON object, if it is one
         * @param rows the record's table rows, in file order
         * @param paragraphs the paragraph index of each row, or -1 for a blank one; empty unless rows are paragraphs
         * @param page the markup and metadata, if the article is the text of a web page
         * @param structure the structure, if the article is the text of HTML that was read for Markdown
         * @param line the bytes of a line in Base64, or an empty string
         */
        public Origin {
            rows = List.copyOf(rows);
            paragraphs = List.copyOf(paragraphs);
        }

        /**
         * Creates the origin of an article that is not written as Markdown.
         *
         * @param file the file name
         * @param folder the file's subfolder
         * @param format the file's format
         * @param byteOrderMark whether the file starts with one
         * @param encoding the charset; empty for UTF-8
         * @param json the record's JSON object, if it is one
         * @param rows the record's table rows, in file order
         * @param paragraphs the paragraph index of each row, or -1 for a blank one; empty unless rows are paragraphs
         * @param page the markup and metadata, if the article is the text of a web page
         */
        public Origin(
                String file,
                String folder,
                Format format,
                boolean byteOrderMark,
                String encoding,
                Optional<JsonObject> json,
                List<TableRow> rows,
                List<Integer> paragraphs,
                Optional<WebPage> page) {
            this(file, folder, format, byteOrderMark, encoding, json, rows, paragraphs, page, Optional.empty(), "");
        }

        /**
         * Creates the origin of an article that is not from a table or a web page.
         *
         * @param file the file name
         * @param folder the file's subfolder
         * @param format the file's format
         * @param byteOrderMark whether the file starts with one
         * @param encoding the charset; empty for UTF-8
         * @param json the record's JSON object, if it is one
         */
        public Origin(
                String file,
                String folder,
                Format format,
                boolean byteOrderMark,
                String encoding,
                Optional<JsonObject> json) {
            this(file, folder, format, byteOrderMark, encoding, json, List.of(), List.of(), Optional.empty());
        }

        /**
         * Sets the table rows.
         *
         * @param newRows the rows
         * @param indices the paragraph index of each row
         * @return a copy with these rows
         */
        public Origin withRows(List<TableRow> newRows, List<Integer> indices) {
            return new Origin(
                    file, folder, format, byteOrderMark, encoding, json, newRows, indices, page, structure, line);
        }

        /**
         * Sets the subfolder.
         *
         * @param where the subfolder, with a slash after each name
         * @return a copy with this subfolder
         */
        public Origin in(String where) {
            return new Origin(
                    file, where, format, byteOrderMark, encoding, json, rows, paragraphs, page, structure, line);
        }

        /**
         * Attaches the markup of a field value that is a complete HTML document.
         *
         * @param id the record's name
         * @param value the value of the record's text field
         * @return a copy with the page, or this origin if the value is not a page
         */
        public Origin withPageIn(String id, String value) {
            return HtmlText.isPage(value) ? withPage(HtmlText.parsePage(id, value, notice -> {}, false)) : this;
        }

        /**
         * Attaches the structure of a field value that is HTML, and the markup too if it is a complete document.
         *
         * @param id the record's name
         * @param value the value of the record's text field
         * @param text the text that was extracted from the value
         * @return a copy, which has no structure if the value is not HTML
         */
        public Origin withStructureIn(String id, String value, String text) {
            // The text of an XML record may come from several elements, so it is never classified as a page.
            return format != Format.XML && HtmlText.isPage(value)
                    ? withPage(HtmlText.parsePage(id, value, notice -> {}, true))
                    : with(page, HtmlText.outlineOfFragment(value, text));
        }

        /**
         * Returns the page whose markup and metadata cleaning uses. Unlike {@link #page()}, it is empty for an article of a
         * press export, whose page has only the article's paragraphs, title and date.
         *
         * @return the page, if the article is a web page
         */
        public Optional<WebPage> markup() {
            return isExport() ? Optional.empty() : page;
        }

        private boolean isExport() {
            return isHtmlExport()
                    || ((format == Format.TEXT || format == Format.DOCX)
                            && rows.size() == 1
                            && rows.get(0).header().names().equals(PressArticle.COLUMNS));
        }

        private boolean hasPageOf(Article article) {
            return page.isPresent() && page.get().article().equals(article);
        }

        /** A web page has no row, but each article of an export has one. */
        private boolean isHtmlExport() {
            return (format == Format.HTML || format == Format.MHTML) && rows.size() == 1;
        }

        private Origin withExportedPage(String id, String text) {
            Optional<WebPage> exported =
                    Optional.of(ExportedPage.of(id, text, rows.get(0), Set.of(), OmittedLines.NONE));
            return new Origin(
                    file, folder, format, byteOrderMark, encoding, json, rows, paragraphs, exported, structure, line);
        }

        private Origin withPage(HtmlText.Parsed parsed) {
            return with(Optional.of(parsed.page()), parsed.outline());
        }

        private Origin with(Optional<WebPage> newPage, Optional<Outline> outline) {
            return new Origin(
                    file,
                    folder,
                    format,
                    byteOrderMark,
                    encoding,
                    json,
                    rows,
                    paragraphs,
                    newPage,
                    outline.map(own -> new PageStructure(own::toMarkdown)),
                    line);
        }

        /** {@return the record's text field before any markup was removed, or an empty string if it has none} */
        public String value() {
            int column = rows.size() == 1 ? rows.get(0).header().text() : -1;
            return column >= 0
                    ? rows.get(0).cell(column)
                    : json.map(JsonObject::text).orElse("");
        }
    }
}
