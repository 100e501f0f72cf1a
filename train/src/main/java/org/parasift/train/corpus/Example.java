package org.parasift.train.corpus;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.classify.internal.text.site.ArticleSite;
import org.parasift.io.internal.field.Site;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.text.Article;

/**
 * A labelled paragraph, with its whole article for context. A standalone text is an article of one paragraph.
 *
 * @param article the whole article
 * @param paragraph the paragraph index
 * @param label may be empty only if {@code sure} is {@link Sure#NO}
 * @param kind a finer class, or an empty string
 * @param sure how certain the label is
 * @param site the article's site, or an empty string
 * @param line the 1-based line where the row begins, or 0 if it is a whole file
 * @param metadata further fields of the row
 */
public record Example(
        Article article,
        int paragraph,
        String label,
        String kind,
        Sure sure,
        String site,
        long line,
        Metadata metadata) {
    /**
     * The fields that cleaning reads besides the text, and the origin of the row and its label.
     *
     * @param title the article's title, or an empty string
     * @param site the site that fields such as {@code url} imply, or an empty string. If templates may also name the
     *     host of a web archive or redirector, that follows after the character U+001F.
     * @param accepted whether the label is a model's suggestion that the user accepted in bulk
     * @param group the name that a standalone text shares with others that must be in the same fold, such as the URL of
     *     a reviewed product, or an empty string
     * @param id the row's value in the id column, the path of a text that is a file of its own, or an empty string
     * @param file the file that contains the row if the corpus joins several, and otherwise an empty string
     * @param written the text as the file has it if reading converted its HTML or trimmed its cell, and otherwise an
     *     empty string
     * @param columns the cells of the {@linkplain CsvColumns#features() feature columns}, by name
     */
    public record Metadata(
            String title,
            String site,
            boolean accepted,
            String group,
            String id,
            String file,
            String written,
            Map<String, String> columns) {
        /** No title and no site. */
        public static final Metadata NONE = new Metadata("", "");

        /**
         * Creates the metadata of a label that is not an accepted suggestion.
         *
         * @param title the article's title, or an empty string
         * @param site the implied site, or an empty string
         */
        public Metadata(String title, String site) {
            this(title, site, false);
        }

        /**
         * Creates the metadata of a row that is in no group.
         *
         * @param title the article's title, or an empty string
         * @param site the implied site, or an empty string
         * @param accepted whether the label is an accepted suggestion
         */
        public Metadata(String title, String site, boolean accepted) {
            this(title, site, accepted, "");
        }

        /**
         * Creates the metadata of a row that was not read from a file.
         *
         * @param title the article's title, or an empty string
         * @param site the implied site, or an empty string
         * @param accepted whether the label is an accepted suggestion
         * @param group the name of the row's group, or an empty string
         */
        public Metadata(String title, String site, boolean accepted, String group) {
            this(title, site, accepted, group, "", "", "", Map.of());
        }

        /**
         * Returns a copy with another origin of the label.
         *
         * @param isAccepted whether the label is an accepted suggestion
         * @return the copy
         */
        public Metadata accepted(boolean isAccepted) {
            return isAccepted == accepted
                    ? this
                    : new Metadata(title, site, isAccepted, group, id, file, written, columns);
        }

        /** Returns a copy for a row of another file or group. */
        Metadata inFile(String otherFile, String otherGroup) {
            return new Metadata(title, site, accepted, otherGroup, id, otherFile, written, columns);
        }

        /** Returns a copy with another {@link #id}, {@link #written} text and {@link #columns}. */
        Metadata ofRow(String rowId, String writtenText, Map<String, String> cells) {
            boolean same = id.equals(rowId) && written.equals(writtenText) && columns.equals(cells);
            return same ? this : new Metadata(title, site, accepted, group, rowId, file, writtenText, cells);
        }
    }

    /**
     * Checks the row.
     *
     * @param article the whole article
     * @param paragraph the paragraph index
     * @param label the label
     * @param kind a finer class, or an empty string
     * @param sure how certain the label is
     * @param site the article's site, or an empty string
     * @param line the line of the row, or 0
     * @param metadata further fields
     * @throws IllegalArgumentException if the article has no such paragraph, or a row that counts has no label
     */
    public Example {
        if (paragraph < 0 || paragraph >= article.paragraphs().size()) {
            throw new IllegalArgumentException("paragraph " + paragraph + " of article " + article.id());
        }
        if (label.isEmpty() && sure != Sure.NO) {
            throw new IllegalArgumentException("article " + article.id() + ", paragraph " + paragraph + ": no label");
        }
    }

    /**
     * Creates a row without metadata.
     *
     * @param article the whole article
     * @param paragraph the paragraph index
     * @param label the label
     * @param kind a finer class, or an empty string
     * @param sure how certain the label is
     * @param site the article's site, or an empty string
     * @param line the line of the row, or 0
     */
    public Example(Article article, int paragraph, String label, String kind, Sure sure, String site, long line) {
        this(article, paragraph, label, kind, sure, site, line, Metadata.NONE);
    }

    /**
     * Creates a certain row that is an article of its own.
     *
     * @param id the ID of the text
     * @param text the text
     * @param label its label
     * @param site its site, or an empty string
     * @return the row
     */
    public static Example ofText(String id, String text, String label, String site) {
        return new Example(Article.of(id, List.of(text)), 0, label, "", Sure.YES, site, 0);
    }

    /** {@return the article with its site, title and feature columns, as cleaning passes them to a classifier} */
    public ArticleInput input() {
        return ArticleContext.of(article)
                .withSite(templateSiteSupplier())
                .withTitle(metadata::title)
                .withColumns(metadata::columns);
    }

    /** Returns the site whose templates apply: that of the site column, or else the one that cleaning would find. */
    private String templateSite() {
        return site.isEmpty() ? ArticleSite.parse(metadata.site).get() : Site.of(Map.of("site", site), "", "");
    }

    /** Supplies {@link #templateSite}, and also selects the templates for the web archive or redirector that the row names. */
    private Supplier<String> templateSiteSupplier() {
        return site.isEmpty() ? ArticleSite.parse(metadata.site) : new ArticleSite(this::templateSite, () -> site);
    }

    /**
     * Returns a copy with another label, kind and certainty.
     *
     * @param otherLabel the label
     * @param otherKind the kind
     * @param otherSure the certainty
     * @return the copy
     */
    public Example withLabel(String otherLabel, String otherKind, Sure otherSure) {
        boolean same = label.equals(otherLabel) && kind.equals(otherKind) && sure == otherSure;
        return same ? this : new Example(article, paragraph, otherLabel, otherKind, otherSure, site, line, metadata);
    }

    /**
     * Returns a copy with other metadata.
     *
     * @param other the metadata
     * @return the copy
     */
    public Example withMetadata(Metadata other) {
        return new Example(article, paragraph, label, kind, sure, site, line, other);
    }

    /**
     * Returns a copy with another site.
     *
     * @param otherSite the site
     * @return the copy
     */
    public Example withSite(String otherSite) {
        return new Example(article, paragraph, label, kind, sure, otherSite, line, metadata);
    }

    /**
     * Returns a copy that refers to another version of the article.
     *
     * @param other the article, which must have this paragraph
     * @return the copy
     */
    public Example withArticle(Article other) {
        return new Example(other, paragraph, label, kind, sure, site, line, metadata);
    }

    /**
     * Groups rows by article ID, preserving their order.
     *
     * @param rows the rows
     * @return the rows of each article
     */
    public static Map<String, List<Example>> byArticle(List<Example> rows) {
        return rows.stream()
                .collect(Collectors.groupingBy(row -> row.article().id(), LinkedHashMap::new, Collectors.toList()));
    }

    /** {@return whether this row is trained on and scored, as it is unless it is marked {@link Sure#NO}} */
    public boolean isCounted() {
        return sure != Sure.NO;
    }

    /** {@return the paragraph's text} */
    public String text() {
        return article.text(paragraph);
    }

    /** Returns the article's ID, the paragraph, the label and the start of the text: {@code a1:2 spam 'Read more'}. */
    @Override
    public String toString() {
        return article.id() + ":" + paragraph + " " + label + " " + Quoting.quote(text());
    }
}
