package org.parasift.io.internal.press.article;

import java.util.List;
import org.parasift.classify.internal.text.export.ExportFields;

/**
 * The lines of an exported article that its text lacks, for phrase rules to read.
 *
 * @param headline the lines that spell the title, if they are known
 * @param fields the source and the lines of the header and the index, separated by line breaks
 * @param ruled the lines and labels to which keep and drop phrases apply
 */
public record OmittedLines(List<String> headline, String fields, ExportFields ruled) {
    public static final OmittedLines NONE = new OmittedLines(List.of(), "", ExportFields.NONE);

    public OmittedLines {
        headline = List.copyOf(headline);
    }
}
