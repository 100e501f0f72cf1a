package org.parasift.io.internal.write;

/** Joins texts that are written one after the other: each begins on a line of its own, and only the first keeps its byte order mark. */
public final class JoinedTexts {
    private boolean first;
    private boolean lineOpen;

    /** The next text is the first, or stands behind others, the last of which may end within a line. */
    public JoinedTexts(boolean first, boolean lineOpen) {
        this.first = first;
        this.lineOpen = lineOpen;
    }

    /** What is to be written for the next text. */
    public String next(String text) {
        String joined = (lineOpen ? "\n" : "") + (!first && text.startsWith("\uFEFF") ? text.substring(1) : text);
        lineOpen = joined.isEmpty() ? lineOpen : !joined.endsWith("\n");
        first = false;
        return joined;
    }
}
