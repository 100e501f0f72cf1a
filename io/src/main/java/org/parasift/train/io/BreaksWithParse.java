package org.parasift.train.io;

import java.lang.ref.SoftReference;
import java.util.AbstractList;
import java.util.List;
import java.util.Optional;

/**
 * The line breaks of a {@link JsonObject}, together with the reader's parse of its line. A record has no fields besides its
 * components, and a released one cannot gain any, so this list carries the parse. It equals any list of the same breaks.
 * Unmodifiable and thread-safe.
 */
final class BreaksWithParse extends AbstractList<Integer> {
    private final List<Integer> breaks;
    private final String line;
    private final int textStart;
    private final int textEnd;

    /** Soft, so that a caller who keeps many records does not need the heap for their parses. */
    private final SoftReference<ParsedJson> parse;

    BreaksWithParse(List<Integer> breaks, ParsedJson object, int textStart, int textEnd) {
        this.breaks = List.copyOf(breaks);
        this.line = object.source();
        this.textStart = textStart;
        this.textEnd = textEnd;
        this.parse = new SoftReference<>(object);
    }

    /** Returns whether the parse is valid for a line whose text has these offsets. */
    boolean describes(String otherLine, int start, int end) {
        return start == textStart && end == textEnd && line.equals(otherLine);
    }

    Optional<ParsedJson> parse() {
        return Optional.ofNullable(parse.get());
    }

    @Override
    public Integer get(int index) {
        return breaks.get(index);
    }

    @Override
    public int size() {
        return breaks.size();
    }
}
