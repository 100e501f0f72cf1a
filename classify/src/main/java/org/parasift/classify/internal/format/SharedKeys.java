package org.parasift.classify.internal.format;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.parasift.features.internal.sparse.IdfTable;

/**
 * Lets the tables of one model file share their keys and index if the keys are equal. The network and the topic model list
 * the same subwords, whose index takes 6 MB. Thread-safe.
 */
final class SharedKeys {
    /** The first table of each size. */
    private final Map<Integer, Table> tables = new HashMap<>();

    /** A table with the stored form of its keys. */
    record Table(IdfTable idf, ByteBuffer keys) {}

    synchronized void add(IdfTable idf, ByteBuffer keys) {
        tables.putIfAbsent(idf.size(), new Table(idf, keys));
    }

    /** Finds a table whose keys are those at the start of a buffer. */
    synchronized Optional<Table> find(int rows, int keyBits, ByteBuffer next) {
        return Optional.ofNullable(tables.get(rows))
                .filter(table -> table.idf.steps().keyBits() == keyBits)
                .filter(table -> table.keys.equals(next.slice(0, Math.min(next.limit(), table.keys.limit()))));
    }
}
