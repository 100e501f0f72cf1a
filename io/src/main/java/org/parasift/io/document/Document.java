package org.parasift.io.document;

import java.util.Map;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.CleanedArticle;
import org.parasift.text.Article;

/**
 * One input record: an article, or the reason why it could not be read. Immutable and thread-safe.
 *
 * <pre>{@code
 * switch (document) {
 *     case Document.Text text -> System.out.println(text.title() + ": " + text.clean(cleaner).text());
 *     case Document.Failed failed -> System.err.println(failed.reason());
 * }
 * }</pre>
 */
public sealed interface Document {
    /** {@return the record's name in every output; an id from the input is not changed, even if other records have it too} */
    String id();

    /** An article with its record's metadata. */
    non-sealed interface Text extends Document {
        /**
         * Returns an id that no other record of the input has, even if {@link #id} repeats within a file or across files.
         *
         * @return the record's id and position, as in {@code 17#july:8}, or the generated {@link #id} if the record has no id
         */
        String uniqueId();

        /** {@return the text and its paragraphs} */
        Article article();

        /** {@return the record's <code>title</code> or <code>headline</code> field, which may be nested, or an empty string} */
        String title();

        /** {@return the article's <code>http</code> or <code>https</code> address, or an empty string if it is unknown} */
        String url();

        /** {@return the site that the record's fields, name or folder give, or an empty string if it is unknown} */
        String site();

        /** {@return the site under which templates are learned and applied, or an empty string if it is unknown} */
        String templateSite();

        /** {@return the name of the record's file, as it was given or found in a folder} */
        String file();

        /**
         * Returns the record's columns or JSON members in file order. Nested values are JSON, and nulls are left out. An
         * article of several rows has those of its first row.
         *
         * @return the values by name; empty for a text file or a web page
         */
        Map<String, String> fields();

        /** {@return the article with the record's site, title and markup, to classify or explain} */
        ArticleInput input();

        /**
         * Cleans the article, using the record's site, title and markup.
         *
         * @param cleaner the cleaner
         * @return the result
         */
        CleanedArticle clean(ArticleCleaner cleaner);

        /**
         * Returns the cleaned text as {@code parasift clean} writes it.
         *
         * @param result the result of {@link #clean}
         * @return Markdown if the record is HTML that was read {@linkplain ReadOptions#withMarkdown for it}, or else text
         */
        String cleanedText(CleanedArticle result);
    }

    /**
     * A record that could not be read.
     *
     * @param id the best available name
     * @param reason the cause, with the file name and the line or byte
     */
    record Failed(String id, String reason) implements Document {}
}
