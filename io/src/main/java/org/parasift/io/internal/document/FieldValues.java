package org.parasift.io.internal.document;

import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.field.WrittenText;
import org.parasift.io.internal.stream.Notices;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/** Interprets a string as the readers interpret a table cell or JSON field. */
public final class FieldValues {
    private static final RecordOptions OPTIONS = ReadSettings.DEFAULT.ofRecords("value", true);

    private FieldValues() {}

    /** Returns an article with an empty id for plain text, HTML, or a list of paragraphs in JSON or Python syntax. */
    public static Article article(String value) {
        return ParagraphSplitter.split("", new WrittenText(OPTIONS, new Notices()).of(value, 0));
    }
}
