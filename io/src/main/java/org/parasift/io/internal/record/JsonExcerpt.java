package org.parasift.io.internal.record;

import org.parasift.io.internal.json.JsonGaps;

/**
 * A record as it appears in a JSON file, with the text around it.
 *
 * <pre>
 * {"source": "wire", "articles": [{"text": "One."}, {"text": "Two."}]}
 * └─────────── before ───────────┘└──── body ────┘
 * </pre>
 *
 * @param before the text since the previous record: brackets, commas, keys and the other members of wrappers
 * @param body the record
 * @param lineEnd the line terminator after a record that is in no array or wrapper, or an empty string
 * @param tail the rest of the file, if this is known to be its last record
 * @param layout the layout of the file
 * @param place the record's place in the file
 */
public record JsonExcerpt(String before, String body, String lineEnd, String tail, Layout layout, Place place) {
    /** The layout of a file, which its first value decides. */
    public enum Layout {
        /** JSON Lines with one record per line. */
        RECORD_LINES,
        /** JSON Lines whose lines hold several records. */
        WRAPPER_LINES,
        /** A single value, which is what a JSON parser expects. */
        DOCUMENT,
        /** Several values that are not JSON Lines, such as pretty-printed objects. */
        SEQUENCE
    }

    /** The place of a record. The last one is known only in a regular file that is not {@link Layout#RECORD_LINES}. */
    public enum Place {
        ONLY,
        LAST,
        OTHER
    }

    /** Returns the whole excerpt. */
    public String text() {
        return before + body + lineEnd + tail;
    }

    /** Returns a copy without a leading byte order mark. */
    public JsonExcerpt withoutMark() {
        return before.startsWith("\uFEFF")
                ? new JsonExcerpt(before.substring(1), body, lineEnd, tail, layout, place)
                : this;
    }

    /** Returns a copy for the last record of a file. */
    public JsonExcerpt endingFile(String rest, boolean isFirst) {
        return new JsonExcerpt(before, body, lineEnd, rest, layout, isFirst ? Place.ONLY : Place.LAST);
    }

    /** Returns the offset in {@link #before} of the record's key, or its length if the record is no member of an object. */
    public int keyStart() {
        int colon = before.stripTrailing().endsWith(":") ? JsonGaps.lastTokenIf(before, ':') : -1;
        int key = colon < 0 ? -1 : JsonGaps.lastTokenIf(before.substring(0, colon), '"');
        return key < 0 ? before.length() : key;
    }
}
