package org.parasift.io.internal.write;

/** Turns JSON lines into the elements of an array, one per line. Not thread-safe. */
public final class JsonArray {
    private final boolean enabled;
    private boolean started;

    /**
     * Creates an array.
     *
     * @param enabled false to leave the output unchanged, for other formats
     * @param started whether an interrupted run has written elements
     */
    public JsonArray(boolean enabled, boolean started) {
        this.enabled = enabled;
        this.started = started;
    }

    /** Returns the output for any number of lines, each of which ends with a line feed. */
    public String next(String lines) {
        if (!enabled || lines.isEmpty()) {
            return lines;
        }
        return separator() + lines.substring(0, lines.length() - 1).replace("\n", ",\n");
    }

    /** Returns what precedes the next element, for a caller that writes the element itself, without a line feed. */
    public String separator() {
        String separator = started ? ",\n" : "[\n";
        started = true;
        return enabled ? separator : "";
    }

    /** Returns the output after the last line. */
    public String end() {
        return !enabled ? "" : started ? "\n]\n" : "[]\n";
    }
}
