package org.parasift.io.internal.press;

import java.util.List;

/**
 * The lines of an exported article that its text lacks, for phrase rules to read.
 *
 * @param headline the lines that spell the title, if they are known
 * @param fields the source and the lines of the header and the index, separated by line breaks
 */
public record OmittedLines(List<String> headline, String fields) {
    public static final OmittedLines NONE = new OmittedLines(List.of(), "");

    public OmittedLines {
        headline = List.copyOf(headline);
    }
}
