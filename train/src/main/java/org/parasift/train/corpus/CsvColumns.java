package org.parasift.train.corpus;

import java.util.LinkedHashSet;
import java.util.List;

/**
 * The names of the columns to read. The label and text columns are required, as is any column with a non-default name.
 *
 * @param article the article ID
 * @param paragraph the paragraph number
 * @param label the label
 * @param text the text
 * @param kind a finer class, for which recall is reported
 * @param sure {@code yes}, {@code mixed} or {@code no}; rows with {@code no} are not trained on or scored
 * @param site the site of the article
 * @param features the further columns that a model learns from; see {@link #withFeatures}
 */
public record CsvColumns(
        String article,
        String paragraph,
        String label,
        String text,
        String kind,
        String sure,
        String site,
        List<String> features) {
    /** The default names, which are those of the components. */
    public static final CsvColumns USUAL =
            new CsvColumns("article", "paragraph", "label", "text", "kind", "sure", "site");

    /**
     * Copies the feature columns, each once.
     *
     * @param article the article ID
     * @param paragraph the paragraph number
     * @param label the label
     * @param text the text
     * @param kind a finer class
     * @param sure the label's certainty
     * @param site the site of the article
     * @param features the feature columns
     */
    public CsvColumns {
        features = List.copyOf(new LinkedHashSet<>(features));
    }

    /**
     * Names the columns of data without feature columns.
     *
     * @param article the article ID
     * @param paragraph the paragraph number
     * @param label the label
     * @param text the text
     * @param kind a finer class
     * @param sure the label's certainty
     * @param site the site of the article
     */
    public CsvColumns(
            String article, String paragraph, String label, String text, String kind, String sure, String site) {
        this(article, paragraph, label, text, kind, sure, site, List.of());
    }

    /**
     * Selects columns of text, categories or numbers that a model learns from together with the text. Every row is then a
     * text of its own. To evaluate such a model, pass its {@code featureColumns()}.
     *
     * @param names their names
     * @return a copy
     */
    public CsvColumns withFeatures(List<String> names) {
        return new CsvColumns(article, paragraph, label, text, kind, names.contains(sure) ? "" : sure, site, names);
    }

    /**
     * Selects another text column.
     *
     * @param name its name
     * @return a copy
     */
    public CsvColumns withText(String name) {
        return new CsvColumns(article, paragraph, label, name, kind, sure, site, features);
    }

    /**
     * Selects another label column.
     *
     * @param name its name
     * @return a copy
     */
    public CsvColumns withLabel(String name) {
        return new CsvColumns(article, paragraph, name, text, kind, sure, site, features);
    }

    /**
     * Selects another article column.
     *
     * @param name its name, or an empty string to read each row as a standalone text
     * @return a copy
     */
    public CsvColumns withArticle(String name) {
        return new CsvColumns(name, paragraph, label, text, kind, sure, site, features);
    }

    /**
     * Selects another paragraph column.
     *
     * @param name its name
     * @return a copy
     */
    public CsvColumns withParagraph(String name) {
        return new CsvColumns(article, name, label, text, kind, sure, site, features);
    }

    /**
     * Selects another kind column.
     *
     * @param name its name
     * @return a copy
     */
    public CsvColumns withKind(String name) {
        return new CsvColumns(article, paragraph, label, text, name, sure, site, features);
    }

    /**
     * Selects another sure column.
     *
     * @param name its name
     * @return a copy
     */
    public CsvColumns withSure(String name) {
        return new CsvColumns(article, paragraph, label, text, kind, name, site, features);
    }

    /**
     * Selects another site column.
     *
     * @param name its name
     * @return a copy
     */
    public CsvColumns withSite(String name) {
        return new CsvColumns(article, paragraph, label, text, kind, sure, name, features);
    }
}
