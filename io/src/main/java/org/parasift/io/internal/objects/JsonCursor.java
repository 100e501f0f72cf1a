package org.parasift.io.internal.objects;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.stream.ByteWindow;
import org.parasift.io.internal.stream.Notices;

/** Moves a window through a JSON file. It counts the lines, and keeps the text between objects. Not thread-safe. */
final class JsonCursor {
    /** The bytes of the UTF-8 mark, which concatenated files may contain, as ISO 8859-1. */
    private static final String BYTE_ORDER_MARK = "\u00EF\u00BB\u00BF";

    private final ByteWindow window;
    private final long largest;
    private final Notices notices;
    private final String name;
    private final StringBuilder between = new StringBuilder();
    private long line;

    /** Starts at the beginning of a file, given the text that precedes it. */
    JsonCursor(ByteWindow window, RecordOptions options, Notices notices, String before) {
        this.window = window;
        this.largest = options.largest();
        this.notices = notices;
        this.name = options.name();
        this.line = options.firstLine();
        this.between.append(before);
    }

    /** Returns the line at the start of the window. */
    long line() {
        return line;
    }

    /** Passes whitespace, commas, comment lines and Markdown code fences. Returns false at the end of the input. */
    boolean passBetween() throws IOException {
        while (has(1)) {
            byte first = window.bytes()[window.start()];
            if (JsonTokens.isBlank(first) || first == ',') {
                passBlanks();
            } else if (startsWith(BYTE_ORDER_MARK)) {
                pass(BYTE_ORDER_MARK.length());
            } else if (startsWith("#") || startsWith("//") || startsWith("```")) {
                notices.add("skipped comment lines", name);
                int length = 1;
                while (has(length + 1) && !window.isLineEnd(length)) {
                    length++;
                }
                pass(length);
            } else {
                return true;
            }
        }
        return false;
    }

    /** Passes the whitespace and commas that have arrived. Beyond the record limit, they are no longer kept. */
    private void passBlanks() {
        int count = 1;
        for (byte[] bytes = window.bytes(); count < window.size(); count++) {
            byte next = bytes[window.start() + count];
            if (!JsonTokens.isBlank(next) && next != ',') {
                break;
            }
        }
        int kept = between.length();
        pass(count);
        if (kept > largest) {
            between.setLength(kept);
        }
    }

    /** Passes the brackets, commas and comments before an element. */
    void passInArray(int count) {
        String text = window.raw(window.start(), window.start() + count);
        text.lines()
                .filter(part -> part.contains("#") || part.contains("/"))
                .forEach(comment -> notices.add("skipped comment lines", name));
        pass(count);
    }

    /** Records this many bytes as text between objects. */
    void pass(int count) {
        between.append(new String(window.bytes(), window.start(), count, StandardCharsets.UTF_8));
        skip(count, lineFeeds(0, count));
    }

    /** Moves past this many bytes without keeping them, given the number of their line feeds. */
    void skip(int count, long lineFeeds) {
        line += lineFeeds;
        window.pass(window.start() + count);
    }

    boolean startsWith(String prefix) throws IOException {
        for (int i = 0; i < prefix.length(); i++) {
            if (!has(i + 1) || window.bytes()[window.start() + i] != (byte) prefix.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** Reads until the window has this many bytes. Returns false if the input ends before. */
    boolean has(int count) throws IOException {
        while (window.size() < count && window.fill()) {}
        return window.size() >= count;
    }

    /** Returns the distance after the line terminator if only whitespace precedes it, or else {@code from}. */
    int afterLineEnd(int from) throws IOException {
        int at = from;
        while (has(at + 1)) {
            byte b = window.bytes()[window.start() + at++];
            if (b == '\n' || !JsonTokens.isBlank(b)) {
                return b == '\n' ? at : from;
            }
        }
        return at;
    }

    /** Counts the line feeds between two distances from the start of the window. */
    long lineFeeds(int from, int to) {
        byte[] bytes = window.bytes();
        long count = 0;
        for (int i = window.start() + from; i < window.start() + to; i++) {
            count += bytes[i] == '\n' ? 1 : 0;
        }
        return count;
    }

    /** Returns whether the text that has been passed ends with a line feed. */
    boolean followsLineFeed() {
        return !between.isEmpty() && between.charAt(between.length() - 1) == '\n';
    }

    /** Keeps text that turned out to be no record, before the text that has been passed since. */
    void putBack(String text) {
        between.insert(0, text);
    }

    /** Returns and clears the text that has been passed. */
    String takeBetween() {
        String taken = between.toString();
        between.setLength(0);
        return taken;
    }
}
