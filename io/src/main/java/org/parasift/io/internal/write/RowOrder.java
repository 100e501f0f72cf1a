package org.parasift.io.internal.write;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.parasift.io.internal.data.TableRow;

/** Puts the output lines of interleaved articles back in the order of their rows. Not thread-safe. */
final class RowOrder {
    /** Lines that wait for an earlier row of another article, by position. */
    private final NavigableMap<Long, String> waiting = new TreeMap<>();

    private long next;

    /** Returns the lines that can be written now that this row is done. */
    String add(TableRow row, String line) {
        if (row.position() <= 0) {
            String rest = flush();
            next = row.position() + 1;
            return rest + line;
        }
        waiting.put(row.position(), line);
        StringBuilder ready = new StringBuilder();
        while (!waiting.isEmpty() && waiting.firstKey() <= next) {
            next = Math.max(next, waiting.firstKey() + 1);
            ready.append(waiting.pollFirstEntry().getValue());
        }
        return ready.toString();
    }

    /** Returns the lines that can be written now that these rows, which have a line each, are done. */
    String addAll(List<TableRow> rows, List<String> lines) {
        StringBuilder ready = new StringBuilder();
        for (int i = 0; i < rows.size(); i++) {
            ready.append(add(rows.get(i), lines.get(i)));
        }
        return ready.toString();
    }

    /** Returns all waiting lines. */
    String flush() {
        String rest = String.join("", waiting.values());
        waiting.clear();
        return rest;
    }

    /** Returns whether some of these rows, which come next, would have to wait. */
    boolean wouldWait(List<TableRow> rows) {
        long first = rows.isEmpty() ? -1 : rows.get(0).position();
        return first >= 0 && ((first != 0 && first != next) || rows.getLast().position() != first + rows.size() - 1);
    }
}
