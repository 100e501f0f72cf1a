package org.parasift.train.corpus;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.classify.internal.text.site.ArticleSite;
import org.parasift.io.internal.data.Site;
import org.parasift.text.Article;

/**
 * A labelled paragraph, with its whole article for context. A standalone text is an article of one paragraph.
 *
 * @param paragraph the paragraph index
 * @param label may be empty only if {@code sure} is {@link Sure#NO}
 * @param kind a finer class, or an empty string
 * @param site the article's site, or an empty string
 * @param line the 1-based line where the row begins, or 0 if it is a whole file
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
     * The fields that cleaning reads besides the text, and the origin of the label.
     *
     * @param title the article's title, or an empty string
     * @param site the site that fields such as {@code url} imply, or an empty string. If templates may also name the
     *     article's {@linkplain Site#literal literal site}, that follows after the character U+001F. {@link
     *     Example#input} accepts both forms, and {@link Example#templateSite} returns only the first name.
     * @param accepted whether the label is a model's suggestion that the user accepted in bulk
     */
    public record Metadata(String title, String site, boolean accepted) {
        public static final Metadata NONE = new Metadata("", "");

        /** Creates the metadata of a label that is not an accepted suggestion. */
        public Metadata(String title, String site) {
            this(title, site, false);
        }

        /** Returns a copy with another origin of the label. */
        public Metadata accepted(boolean isAccepted) {
            return isAccepted == accepted ? this : new Metadata(title, site, isAccepted);
        }
    }

    public Example {
        if (paragraph < 0 || paragraph >= article.paragraphs().size()) {
            throw new IllegalArgumentException("paragraph " + paragraph + " of article " + article.id());
        }
        if (label.isEmpty() && sure != Sure.NO) {
            throw new IllegalArgumentException("article " + article.id() + ", paragraph " + paragraph + ": no label");
        }
    }

    /** Creates a row without metadata. */
    public Example(Article article, int paragraph, String label, String kind, Sure sure, String site, long line) {
        this(article, paragraph, label, kind, sure, site, line, Metadata.NONE);
    }

    /** Creates a certain row that is an article of its own. */
    public static Example ofText(String id, String text, String label, String site) {
        return new Example(Article.of(id, List.of(text)), 0, label, "", Sure.YES, site, 0);
    }

    /** Returns the article with its site and title, as cleaning passes them to a classifier. */
    public ArticleInput input() {
        return ArticleContext.of(article).withSite(templateSiteSupplier()).withTitle(metadata::title);
    }

    /** Returns the site whose templates apply: that of the site column, or else the one that cleaning would find. */
    public String templateSite() {
        return site.isEmpty() ? ArticleSite.parse(metadata.site).get() : Site.of(Map.of("site", site), "", "");
    }

    /** Supplies {@link #templateSite}, and also selects the templates for the web archive or redirector that the row names. */
    public Supplier<String> templateSiteSupplier() {
        return site.isEmpty() ? ArticleSite.parse(metadata.site) : new ArticleSite(this::templateSite, () -> site);
    }

    /** Returns a copy with another label, kind and certainty. */
    public Example labelled(String otherLabel, String otherKind, Sure otherSure) {
        boolean same = label.equals(otherLabel) && kind.equals(otherKind) && sure == otherSure;
        return same ? this : new Example(article, paragraph, otherLabel, otherKind, otherSure, site, line, metadata);
    }

    /** Returns a copy with other metadata. */
    public Example with(Metadata other) {
        return new Example(article, paragraph, label, kind, sure, site, line, other);
    }

    /** Returns a copy with another site. */
    public Example at(String otherSite) {
        return new Example(article, paragraph, label, kind, sure, otherSite, line, metadata);
    }

    /** Returns a copy that refers to another version of the article. */
    public Example in(Article other) {
        return new Example(other, paragraph, label, kind, sure, site, line, metadata);
    }

    /** Groups rows by article ID, preserving their order. */
    public static Map<String, List<Example>> byArticle(List<Example> rows) {
        return rows.stream()
                .collect(Collectors.groupingBy(row -> row.article().id(), LinkedHashMap::new, Collectors.toList()));
    }

    /** Returns whether this row is trained on and scored. */
    public boolean counts() {
        return sure != Sure.NO;
    }

    /** Returns the paragraph's text. */
    public String text() {
        return article.text(paragraph);
    }
}
