package org.parasift.train.corpus;

/**
 * The names of the columns to read. The label and text columns are required, as is any column with a non-default name.
 *
 * @param article the article ID
 * @param paragraph the paragraph number
 * @param label the label
 * @param text the paragraph or standalone text
 * @param kind a finer class, for which recall is reported
 * @param sure {@code yes}, {@code mixed} or {@code no}; rows with {@code no} are not trained on or scored
 * @param site the article's site
 */
public record CsvColumns(
        String article, String paragraph, String label, String text, String kind, String sure, String site) {
    /** The default names. */
    public static final CsvColumns USUAL =
            new CsvColumns("article", "paragraph", "label", "text", "kind", "sure", "site");

    /**
     * Selects another label column.
     *
     * @param name the column name
     * @return a modified copy
     */
    public CsvColumns withLabel(String name) {
        return new CsvColumns(article, paragraph, name, text, kind, sure, site);
    }

    /**
     * Selects another text column.
     *
     * @param name the column name
     * @return a modified copy
     */
    public CsvColumns withText(String name) {
        return new CsvColumns(article, paragraph, label, name, kind, sure, site);
    }
}
