package org.parasift.train.io;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a file's records are paragraphs of articles or separate texts. They are paragraphs if they have an article name
 * and a paragraph number, or if the user says that they are in paragraph order. A number column with an alternative name counts only
 * if the first record has a number in it. Not thread-safe.
 */
final class ArticleFields {
    private final RecordOptions options;
    private final Notices notices;
    private boolean known;
    private boolean wholeTexts;
    private boolean inArticles;

    /** The field that names the article of texts that may have been meant as paragraphs. */
    private @Nullable Field key;

    private String last = "";

    ArticleFields(RecordOptions options, Notices notices) {
        this.options = options;
        this.notices = notices;
    }

    /** Returns whether the supposed paragraph number may as well be a rank or row number, as {@code position} often is. */
    private boolean isAmbiguous(Map<Field, String> names) {
        FieldNames fields = options.fields();
        return names.containsKey(Field.ARTICLE)
                && !fields.isNamed(Field.ARTICLE)
                && !fields.isNamed(Field.PARAGRAPH)
                && FieldNames.isGeneric(names.getOrDefault(Field.PARAGRAPH, ""));
    }

    /** Returns whether only the data can tell if rows are paragraphs. */
    boolean needsSample(Map<Field, String> names) {
        return isAmbiguous(names) && !areArticles(names);
    }

    /**
     * In unlabelled data, a URL or title with a generic number describes an article. Rows that are to be grouped like
     * labelled data request its site column.
     */
    private boolean areArticles(Map<Field, String> names) {
        return isAmbiguous(names)
                && (options.apart()
                        || (!options.fields().isWanted(Field.LABEL)
                                && !options.fields().isWanted(Field.SITE)
                                && FieldNames.plain(names.getOrDefault(Field.ARTICLE, ""))
                                        .matches(".*(url|link|uri|title|headline)")));
    }

    /** Treats records as whole texts if their article names rarely repeat or most of them have several lines. */
    void sample(List<DataRecord> records) {
        long distinct = records.stream()
                .map(record -> record.text(Field.ARTICLE))
                .distinct()
                .count();
        long multiLine = records.stream()
                .filter(record -> record.text(Field.TEXT).strip().contains("\n"))
                .count();
        wholeTexts = distinct > 0.8 * records.size() || 2 * multiLine > records.size();
    }

    /** Examines a record; the first one decides. The names are the file's own field names. */
    void see(Map<Field, String> names, Map<Field, String> values, long line) {
        if (!known) {
            decide(names, values);
        }
        if (key != null) {
            String value = values.getOrDefault(key, "");
            if (value.equals(last) && !value.isBlank()) {
                String paragraph = names.containsKey(Field.PARAGRAPH) ? "" : " --paragraph-column \"\"";
                notices.add(
                        "same article as the previous record, but read as a separate text (" + option(key, names)
                                + paragraph + " joins them)",
                        options.place(line));
            }
            last = value;
        }
    }

    private void decide(Map<Field, String> names, Map<Field, String> values) {
        FieldNames fields = options.fields();
        boolean inOrder = fields.isAbsent(Field.PARAGRAPH);
        String paragraph = names.getOrDefault(Field.PARAGRAPH, "");
        boolean asked = fields.notice(Field.PARAGRAPH, paragraph).isEmpty();
        if (!paragraph.isEmpty() && !asked && !values.containsKey(Field.PARAGRAPH)) {
            return;
        }
        known = true;
        wholeTexts |= areArticles(names);
        boolean numbered =
                !paragraph.isEmpty() && (asked || ArticleRows.number(values.getOrDefault(Field.PARAGRAPH, "")) >= 0);
        inArticles = !wholeTexts && names.containsKey(Field.ARTICLE) && (inOrder || numbered);
        if (!inArticles && !fields.isAbsent(Field.ARTICLE)) {
            key = names.containsKey(Field.ID) ? Field.ID : names.containsKey(Field.ARTICLE) ? Field.ARTICLE : null;
        }
        if (inArticles && options.apart()) {
            inArticles = false;
            notices.add(
                    "records look like paragraphs, but are read as separate texts (" + option(Field.ARTICLE, names)
                            + " joins them)",
                    options.name());
        }
        for (Field field : inArticles ? List.of(Field.ARTICLE, Field.PARAGRAPH) : List.of(Field.ID)) {
            // Standalone labelled texts are not named by their id.
            if (names.containsKey(field) && (inArticles || !fields.isWanted(Field.LABEL))) {
                fields.notice(field, names.getOrDefault(field, ""))
                        .ifPresent(notice -> notices.add(notice, options.name()));
            }
        }
    }

    private static String option(Field field, Map<Field, String> names) {
        return Field.ARTICLE.option() + " " + MalformedDataException.quote(names.getOrDefault(field, ""));
    }

    /** Returns whether the records are paragraphs. */
    boolean inArticles() {
        return inArticles;
    }
}
