package org.parasift.io.internal.write;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.CleanedArticle;
import org.parasift.io.internal.document.Origin;

/**
 * What a command changes in the records of an article. Everything else is passed through.
 *
 * @param cleaned the new text, if the article was cleaned
 * @param results Parasift's own fields as a JSON object, for JSON output
 * @param cells Parasift's own columns, for table output
 * @param omits whether the article is left out
 */
record Edit(Optional<Cleaned> cleaned, String results, List<String> cells, boolean omits) {
    /** A cleaned article, and its text as it is written. */
    record Cleaned(CleanedArticle result, String text) {}

    /** Creates an edit that leaves the text as it is. */
    static Edit adding(String results, List<String> cells) {
        return new Edit(Optional.empty(), results, cells, false);
    }

    /** Returns the new text of one of an article's records, or null if it is unchanged. */
    @Nullable
    String textOf(Origin origin, int record) {
        if (cleaned.isEmpty() || origin.paragraphs().isEmpty()) {
            return cleaned.map(Cleaned::text).orElse(null);
        }
        int paragraph = origin.paragraphs().get(record).index();
        return ParagraphCell.of(
                origin.records().get(record).text(), paragraph, cleaned.get().result());
    }
}
