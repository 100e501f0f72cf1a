package org.parasift.io.document;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.CleanedArticle;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.io.JsonObject;
import org.parasift.train.io.Site;
import org.parasift.train.io.TableRow;
import org.parasift.train.io.Title;

/** One record of input: an article, or the reason why there is none. */
public sealed interface Document {
    /** Names the record in every output. */
    String id();

    /**
     * An article from a text, or the reason why it is none.
     *
     * @param whole whether the text is one paragraph, line breaks and all
     * @param where the text stands, for the message
     */
    static Document of(String id, String text, boolean whole, String where, Origin origin) {
        String trimmed = whole ? ParagraphSplitter.trim(text) : text;
        Article article =
                whole && !trimmed.isEmpty() ? Article.of(id, List.of(trimmed)) : ParagraphSplitter.split(id, text);
        return article.paragraphs().isEmpty()
                ? new Failed(id, where + ": no paragraph (expected a line that is not blank)")
                : new Text(id, article, origin);
    }

    /** An article, and where it comes from. */
    record Text(String id, Article article, Origin origin) implements Document {
        /** The site that it is of, see {@link Site}; empty if nothing tells. */
        public String site() {
            return Site.of(members(), id, origin.folder());
        }

        /** {@return the record's <code>title</code> or <code>headline</code> field, or an empty string} */
        public String title() {
            return Title.of(members());
        }

        /**
         * Cleans the article, using the record's site and title.
         *
         * @param cleaner the cleaner
         * @return the result
         */
        public CleanedArticle clean(ArticleCleaner cleaner) {
            return cleaner.forSite(this::site).withTitle(this::title).clean(article);
        }

        private Map<String, String> members() {
            Map<String, String> members = new LinkedHashMap<>();
            origin.json().ifPresent(line -> line.tree().properties().stream()
                    .filter(member ->
                            member.getValue().isTextual() || member.getValue().isNumber())
                    .forEach(member ->
                            members.put(member.getKey(), member.getValue().asText())));
            origin.rows().stream().findFirst().ifPresent(row -> {
                for (int i = 0; i < row.header().names().size(); i++) {
                    members.putIfAbsent(row.header().names().get(i), row.cell(i));
                }
            });
            return members;
        }

        /** The same for labelled data, which is divided by the column {@code site} as it is written. */
        public String labelledSite() {
            return origin.json()
                    .map(line -> line.tree().path("site").asText())
                    .filter(site -> !site.isBlank())
                    .orElseGet(this::site);
        }
    }

    /**
     * A record that cannot be processed.
     *
     * @param id names it as well as can be
     * @param reason with the file's name and the line or byte
     * @param source the bytes it consists of, in Base64, if they are one line of many; else empty
     * @param rows the table rows it consists of, if they could be split
     */
    record Failed(String id, String reason, String source, List<TableRow> rows) implements Document {
        public Failed {
            rows = List.copyOf(rows);
        }

        public Failed(String id, String reason, String source) {
            this(id, reason, source, List.of());
        }

        public Failed(String id, String reason) {
            this(id, reason, "");
        }
    }

    /**
     * Where an article comes from.
     *
     * @param file as the user named it, or as it was found in a folder
     * @param folder where in the folder that the user named the file was found, with a slash behind each name
     * @param format what the file is
     * @param byteOrderMark whether the text begins with one; it is not part of the article
     * @param encoding the character set that gives the file's bytes again, if it is not UTF-8; else empty
     * @param json the line it stands in, if it is a line of JSON
     * @param rows the table rows it consists of, in file order
     * @param paragraphs the paragraph index of each row, or -1 for a blank one; empty unless rows are paragraphs
     */
    record Origin(
            String file,
            String folder,
            Format format,
            boolean byteOrderMark,
            String encoding,
            Optional<JsonObject> json,
            List<TableRow> rows,
            List<Integer> paragraphs) {
        public Origin {
            rows = List.copyOf(rows);
            paragraphs = List.copyOf(paragraphs);
        }

        /** Creates the origin of an article that is not from a table. */
        public Origin(
                String file,
                String folder,
                Format format,
                boolean byteOrderMark,
                String encoding,
                Optional<JsonObject> json) {
            this(file, folder, format, byteOrderMark, encoding, json, List.of(), List.of());
        }

        /** Returns a copy with the given table rows. */
        public Origin withRows(List<TableRow> newRows, List<Integer> indices) {
            return new Origin(file, folder, format, byteOrderMark, encoding, json, newRows, indices);
        }

        /** The same, found in a folder. */
        public Origin in(String where) {
            return new Origin(file, where, format, byteOrderMark, encoding, json, rows, paragraphs);
        }
    }
}
