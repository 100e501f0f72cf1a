package org.parasift.io.internal.write;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.document.Origin.ParagraphRow;

/** Puts the output of interleaved articles back in the order of their rows. Not thread-safe. */
final class RowOrder {
    /** The rows that wait for an earlier row of another article, by position. */
    private final NavigableMap<Long, Supplier<String>> waiting = new TreeMap<>();

    private long next;

    /** Returns what can be written now that an article is done, given the output of each of its rows. */
    String addAll(Origin origin, List<Supplier<String>> rows) {
        if (origin.paragraphs().isEmpty() && rows.size() == 1 && waiting.isEmpty()) {
            next = 0;
            return rows.getFirst().get();
        }
        StringBuilder ready = new StringBuilder();
        for (int i = 0; i < rows.size(); i++) {
            long position = origin.paragraphs().isEmpty()
                    ? -1
                    : origin.paragraphs().get(i).position();
            if (position <= 0) {
                ready.append(flush()).append(rows.get(i).get());
                next = position + 1;
            } else {
                waiting.put(position, rows.get(i));
            }
            while (!waiting.isEmpty() && waiting.firstKey() <= next) {
                next = Math.max(next, waiting.firstKey() + 1);
                ready.append(waiting.pollFirstEntry().getValue().get());
            }
        }
        return ready.toString();
    }

    /** Returns all waiting rows. */
    String flush() {
        StringBuilder rest = new StringBuilder();
        waiting.values().forEach(row -> rest.append(row.get()));
        waiting.clear();
        return rest.toString();
    }

    /** Returns whether some rows of an article that comes next would have to wait. */
    boolean wouldWait(Origin origin) {
        List<ParagraphRow> rows = origin.paragraphs();
        if (rows.isEmpty()) {
            return false;
        }
        long first = rows.getFirst().position();
        return (first != 0 && first != next) || rows.getLast().position() != first + rows.size() - 1;
    }
}
