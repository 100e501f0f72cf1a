package org.parasift.io.internal.press;

import java.util.List;

/** Reads the header of a Nexis Uni article, which starts with the headline, the source and the date. */
final class NexisUniHeader {
    private NexisUniHeader() {}

    /** Returns the index of the date among lines that may start with a cover page, or their number if there is none. */
    static int dateIndex(List<String> lines) {
        int day = ExportLines.find(
                lines,
                1,
                line -> PressDate.isDateLine(line) && PressDate.iso(line).isPresent() && !ExportLines.isSentence(line));
        int copyright = ExportLines.find(lines, 2, ExportLines::isCopyright);
        // The copyright identifies a date in any language, unless it is at the end of the body.
        boolean inHeader = copyright < lines.size() && copyright < ExportLines.find(lines, 0, "Body"::equals);
        return inHeader && PressDate.isDateLine(lines.get(copyright - 1)) ? copyright - 1 : day;
    }

    /** Reads lines that may start with a cover page. */
    static Citation read(List<String> lines) {
        int date = dateIndex(lines);
        return date == lines.size()
                ? Citation.NONE
                : new Citation(ExportLines.at(lines, date - 2), lines.get(date - 1), lines.get(date));
    }
}
