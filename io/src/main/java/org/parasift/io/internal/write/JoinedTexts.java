package org.parasift.io.internal.write;

import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.log.RemovedRecord;
import org.parasift.io.internal.write.CleanedRecords.Entry;

/**
 * Joins consecutive texts. Each starts on a new line, and only the first keeps its byte order mark. From the first record
 * in Markdown on, a blank line separates them, because a text would otherwise continue the last paragraph or table.
 */
public final class JoinedTexts {
    private boolean first;
    private boolean lineOpen;
    private boolean markdown;

    /** Creates a joiner; {@code lineOpen} says that earlier output ends in mid-line. */
    public JoinedTexts(boolean first, boolean lineOpen) {
        this.first = first;
        this.lineOpen = lineOpen;
    }

    /** Notes the next record, whether its text follows or an interrupted run has written it. */
    public void expect(InputDocument document) {
        markdown |= document instanceof InputDocument.Text text
                && text.origin().structure().isPresent();
    }

    /** Returns the output for the next record, and a log line that says how it was joined. */
    public Entry next(Entry record) {
        int gap = separator(record.text()).length();
        boolean unmarked = losesMark(record.text());
        boolean logs = (gap > 0 || unmarked) && !record.log().isEmpty();
        return new Entry(next(record.text()), logs ? RemovedRecord.withGap(record.log(), gap, unmarked) : record.log());
    }

    /** Returns the output for the next text. */
    public String next(String text) {
        String joined = separator(text) + (losesMark(text) ? text.substring(1) : text);
        lineOpen = joined.isEmpty() ? lineOpen : !joined.endsWith("\n");
        first = false;
        return joined;
    }

    private String separator(String text) {
        return (lineOpen ? "\n" : "") + (markdown && !first && !text.isEmpty() ? "\n" : "");
    }

    private boolean losesMark(String text) {
        return !first && text.startsWith("\uFEFF");
    }
}
