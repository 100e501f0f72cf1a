package org.parasift.io.internal.press.article;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An article of a press export. A field that the export lacks is empty.
 *
 * @param source the name of the publication
 * @param date the date of publication, in ISO 8601 if it is unambiguous and otherwise as written
 * @param html the markup of the text, if the export is HTML
 * @param subheadings the lines of the text that may belong to the headline
 * @param omitted the lines that the text lacks, if the export is laid out in lines
 */
public record PressArticle(
        String title,
        String source,
        String date,
        String text,
        String html,
        Set<String> subheadings,
        OmittedLines omitted) {
    /** The names of the columns of an article's record. */
    public static final List<String> COLUMNS = List.of("id", "title", "source", "date", "text");

    public PressArticle {
        subheadings = Set.copyOf(subheadings);
    }

    public PressArticle with(OmittedLines lines) {
        return new PressArticle(title, source, date, text, html, subheadings, lines);
    }

    /** Returns the columns of the article's record in order, in a new map. */
    public Map<String, String> columns(String id) {
        Map<String, String> columns = new LinkedHashMap<>();
        columns.put("id", id);
        columns.put("title", title);
        columns.put("source", source);
        columns.put("date", date);
        columns.put("text", text);
        return columns;
    }
}
