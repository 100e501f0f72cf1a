package org.parasift.train.corpus;

/**
 * The names of the columns to read. The label and text columns are required, as is any column with a non-default name.
 *
 * @param article the article ID
 * @param paragraph the paragraph number
 * @param kind a finer class, for which recall is reported
 * @param sure {@code yes}, {@code mixed} or {@code no}; rows with {@code no} are not trained on or scored
 */
public record CsvColumns(
        String article, String paragraph, String label, String text, String kind, String sure, String site) {
    public static final CsvColumns USUAL =
            new CsvColumns("article", "paragraph", "label", "text", "kind", "sure", "site");

    /** Returns a copy with another label column. */
    public CsvColumns withLabel(String name) {
        return new CsvColumns(article, paragraph, name, text, kind, sure, site);
    }

    /** Returns a copy with another text column. */
    public CsvColumns withText(String name) {
        return new CsvColumns(article, paragraph, label, name, kind, sure, site);
    }
}
