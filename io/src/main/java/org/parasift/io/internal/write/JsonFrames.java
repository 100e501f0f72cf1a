package org.parasift.io.internal.write;

import java.util.Optional;
import org.parasift.io.internal.json.JsonGaps;
import org.parasift.io.internal.record.BrokenJson;
import org.parasift.io.internal.record.JsonExcerpt;

/**
 * Writes the text around JSON records: brackets, commas, keys and the other members of wrappers. It tracks the open brackets,
 * so that the output stays valid if a record is left out or the input is damaged. Not thread-safe.
 */
final class JsonFrames {
    /** What the output keeps of the text around a file's records. */
    enum Mode {
        /** Everything. The output holds this file alone. */
        COPY,
        /** The wrappers, each of which becomes a line or an element of the output. */
        WRAPPERS,
        /** Nothing: each record becomes a line or an element. */
        RECORDS
    }

    private final boolean isArray;
    private final JsonArray array;
    private final StringBuilder out = new StringBuilder();

    /** The closing bracket of each open container, the innermost last. The arrays around wrappers count only in a copy. */
    private final StringBuilder open = new StringBuilder();

    private Mode mode = Mode.RECORDS;

    /** Whether the open wrapper is left out. */
    private boolean hides;

    private boolean hasDroppedWrapper;
    private boolean hasValue;

    /** Whether the next comma is omitted, because all values before it in its container were left out. */
    private boolean dropsComma;

    /** Whether a value has ended, and no comma has followed it. */
    private boolean followsValue;

    private boolean isLineOpen;

    /** Creates the frames of an output that joins files as one array, or else as lines. */
    JsonFrames(boolean isArray) {
        this.isArray = isArray;
        this.array = new JsonArray(isArray, false);
    }

    /** Returns the output for a record of a JSON file, given its new form, or empty to leave it out. */
    String add(JsonExcerpt excerpt, Mode own, Optional<String> value) {
        mode = own;
        if (value.isPresent()) {
            pass(excerpt.before());
            put(value.get());
            pass(excerpt.lineEnd());
        } else {
            passWithout(excerpt);
        }
        pass(excerpt.tail());
        return take();
    }

    /** Returns the output for an object that has no place in a JSON file. */
    String add(String object) {
        if (mode != Mode.COPY || (!open.isEmpty() && open.charAt(open.length() - 1) != ']')) {
            close();
        }
        insert(object);
        return take();
    }

    /** Returns the output for a part of a file that is no object. Unless it is valid where it is, a placeholder replaces it. */
    String replace(BrokenJson broken, Mode own, String placeholder) {
        mode = own;
        pass(broken.excerpt().before());
        Optional<String> value = open.isEmpty() || hides ? Optional.empty() : broken.value();
        insert(value.orElse(placeholder));
        if (broken.endsArray() && mode == Mode.COPY) {
            close();
        }
        pass(broken.excerpt().tail());
        return take();
    }

    /** Returns the output after the last record, given the rest of the last file. */
    String end(String rest) {
        pass(rest);
        close();
        return take() + (mode == Mode.COPY ? "" : array.end());
    }

    /** Returns the output for a file that has no record, and is copied. */
    String copy(String file) {
        mode = Mode.COPY;
        return end(file);
    }

    /** Returns whether the output, or its open container, has had no value because records were left out. */
    boolean lacksValue() {
        return dropsComma || !hasValue;
    }

    /** Returns whether a record may be the first in its container. */
    static boolean opensContainer(JsonExcerpt excerpt) {
        return excerpt.before().indexOf('[') >= 0 || excerpt.before().indexOf('{') >= 0;
    }

    boolean hasDroppedWrapper() {
        return hasDroppedWrapper;
    }

    /** Passes the text before a record that is left out, without the record's key and one comma. */
    private void passWithout(JsonExcerpt excerpt) {
        String before = excerpt.before().substring(0, excerpt.keyStart());
        int comma = JsonGaps.lastTokenIf(before, ',');
        pass(comma < 0 ? before : JsonGaps.withoutComma(before, comma));
        dropsComma |= comma < 0 && (!open.isEmpty() || !hasValue);
    }

    /** Writes a value where the input may lack a comma or a line break for it. */
    private void insert(String value) {
        boolean isTopLevel = open.isEmpty() || hides;
        if (JsonGaps.endsInLineComment(out.toString())) {
            out.append('\n');
        }
        if (followsValue && !isTopLevel) {
            out.append(", ");
        }
        boolean ownsLine = isTopLevel && mode == Mode.COPY;
        if (ownsLine && (out.isEmpty() ? isLineOpen : out.charAt(out.length() - 1) != '\n')) {
            out.append('\n');
        }
        put(value);
        out.append(ownsLine ? "\n" : "");
    }

    private void put(String value) {
        boolean standsAlone = mode != Mode.COPY && (open.isEmpty() || hides);
        out.append(standsAlone ? array.separator() : "").append(value).append(standsAlone && !isArray ? "\n" : "");
        hasValue = true;
        dropsComma = false;
        followsValue = true;
    }

    /** Closes what damaged input has left open. */
    private void close() {
        if (open.isEmpty()) {
            return;
        }
        String written = out.toString();
        int comma = JsonGaps.lastTokenIf(written, ',');
        if (comma >= 0) {
            out.replace(0, out.length(), JsonGaps.withoutComma(written, comma));
        }
        pass(new StringBuilder(open).reverse() + "\n");
    }

    private void pass(String text) {
        for (int at = 0, end; at < text.length(); at = end) {
            end = JsonGaps.tokenEnd(text, at);
            char first = text.charAt(at);
            if (dropsComma && first == ',') {
                dropsComma = false;
                end = JsonGaps.whitespaceEnd(text, end);
            } else if (mode == Mode.COPY) {
                track(first);
                out.append(text, at, end);
            } else if (!open.isEmpty() || first == '{') {
                passInWrapper(first, text.substring(at, end));
            }
        }
    }

    /** Passes a token of a wrapper, which is written on one line unless it is hidden. */
    private void passInWrapper(char first, String token) {
        if (open.isEmpty()) {
            hides = mode == Mode.RECORDS;
            hasDroppedWrapper |= hides;
            hasValue |= !hides;
            out.append(hides ? "" : array.separator());
        }
        track(first);
        if (!hides) {
            out.append(first <= ' ' ? " " : token).append(open.isEmpty() && !isArray ? "\n" : "");
        }
        hides &= !open.isEmpty();
    }

    /** Notes the token that begins with a char. */
    private void track(char first) {
        if (JsonGaps.isIgnored(first)) {
            return;
        }
        if (first == '[' || first == '{') {
            open.append(first == '[' ? ']' : '}');
        } else if ((first == ']' || first == '}') && !open.isEmpty()) {
            open.setLength(open.length() - 1);
        }
        dropsComma = false;
        followsValue = "[{,:".indexOf(first) < 0;
    }

    private String take() {
        String text = out.toString();
        isLineOpen = text.isEmpty() ? isLineOpen : !text.endsWith("\n");
        out.setLength(0);
        return text;
    }
}
