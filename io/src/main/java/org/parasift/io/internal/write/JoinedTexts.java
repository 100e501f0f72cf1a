package org.parasift.io.internal.write;

/** Joins consecutive texts. Each starts on a new line, and only the first keeps its byte order mark. */
public final class JoinedTexts {
    private boolean first;
    private boolean lineOpen;

    /** Creates a joiner; {@code lineOpen} says that earlier output ends in mid-line. */
    public JoinedTexts(boolean first, boolean lineOpen) {
        this.first = first;
        this.lineOpen = lineOpen;
    }

    /** Returns the output for the next text. */
    public String next(String text) {
        String joined = (lineOpen ? "\n" : "") + (!first && text.startsWith("\uFEFF") ? text.substring(1) : text);
        lineOpen = joined.isEmpty() ? lineOpen : !joined.endsWith("\n");
        first = false;
        return joined;
    }
}
