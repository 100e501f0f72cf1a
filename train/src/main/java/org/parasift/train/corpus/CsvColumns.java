package org.parasift.train.corpus;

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
 */
public record CsvColumns(
        String article, String paragraph, String label, String text, String kind, String sure, String site) {
    /** The default names, which are those of the components. */
    public static final CsvColumns USUAL =
            new CsvColumns("article", "paragraph", "label", "text", "kind", "sure", "site");

    /**
     * Selects another text column.
     *
     * @param name its name
     * @return a copy
     */
    public CsvColumns withText(String name) {
        return new CsvColumns(article, paragraph, label, name, kind, sure, site);
    }

    /**
     * Selects another label column.
     *
     * @param name its name
     * @return a copy
     */
    public CsvColumns withLabel(String name) {
        return new CsvColumns(article, paragraph, name, text, kind, sure, site);
    }

    /**
     * Selects another article column.
     *
     * @param name its name, or an empty string to read each row as a standalone text
     * @return a copy
     */
    public CsvColumns withArticle(String name) {
        return new CsvColumns(name, paragraph, label, text, kind, sure, site);
    }

    /**
     * Selects another paragraph column.
     *
     * @param name its name
     * @return a copy
     */
    public CsvColumns withParagraph(String name) {
        return new CsvColumns(article, name, label, text, kind, sure, site);
    }

    /**
     * Selects another kind column.
     *
     * @param name its name
     * @return a copy
     */
    public CsvColumns withKind(String name) {
        return new CsvColumns(article, paragraph, label, text, name, sure, site);
    }

    /**
     * Selects another sure column.
     *
     * @param name its name
     * @return a copy
     */
    public CsvColumns withSure(String name) {
        return new CsvColumns(article, paragraph, label, text, kind, name, site);
    }

    /**
     * Selects another site column.
     *
     * @param name its name
     * @return a copy
     */
    public CsvColumns withSite(String name) {
        return new CsvColumns(article, paragraph, label, text, kind, sure, name);
    }
}
