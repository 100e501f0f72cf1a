package org.parasift.io.internal.objects;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.parasift.io.internal.stream.MalformedDataException;

/** The nested wrappers whose objects are being read. Offsets count bytes from the start of the file. Not thread-safe. */
final class OpenWrappers {
    /** Each level of wrappers parses its contents again, so their depth is limited. */
    private static final int MAX_DEPTH = 32;

    private record Wrapper(long base, Iterator<Integer> starts, long end, boolean isKeyed) {}

    /** The offset of an object, or of the end of a wrapper. */
    record Stop(long offset, boolean isObject) {}

    private final Deque<Wrapper> wrappers = new ArrayDeque<>();

    /** Enters a wrapper of this many bytes at an offset. Its objects start at the given distances from there. */
    void open(long offset, int size, List<Integer> starts, boolean isKeyed) {
        if (wrappers.size() == MAX_DEPTH) {
            throw new MalformedDataException(0, "deeply nested articles", "at most " + MAX_DEPTH + " levels");
        }
        wrappers.push(new Wrapper(offset, starts.iterator(), offset + size, isKeyed));
    }

    /** Returns the next object of the innermost wrapper, or else closes that and returns its end. */
    Stop next() {
        Wrapper wrapper = wrappers.element();
        return wrapper.starts.hasNext()
                ? new Stop(wrapper.base + wrapper.starts.next(), true)
                : new Stop(wrappers.pop().end, false);
    }

    boolean isEmpty() {
        return wrappers.isEmpty();
    }

    /** Returns whether any wrapper has another object. */
    boolean hasObject() {
        return wrappers.stream().anyMatch(wrapper -> wrapper.starts.hasNext());
    }

    /** Returns whether the keys of the innermost wrapper are ids. */
    boolean isKeyed() {
        return !wrappers.isEmpty() && wrappers.element().isKeyed;
    }
}
