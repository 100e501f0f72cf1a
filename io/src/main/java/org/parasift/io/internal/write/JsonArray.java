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

    /** Returns the output for a line, which ends with a line feed unless it is empty. */
    public String next(String line) {
        if (!enabled || line.isEmpty()) {
            return line;
        }
        String element = (started ? ",\n" : "[\n") + line.substring(0, line.length() - 1);
        started = true;
        return element;
    }

    /** Returns the output after the last line. */
    public String end() {
        return !enabled ? "" : started ? "\n]\n" : "[]\n";
    }
}
