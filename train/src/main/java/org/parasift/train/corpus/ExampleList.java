package org.parasift.train.corpus;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a {@link Corpus}. It keeps their counted rows and labels, which a run asks for many times, and for which a record
 * has no field. Immutable and thread-safe: threads that race compute equal immutable lists.
 */
final class ExampleList extends AbstractList<Example> implements RandomAccess {
    private final List<Example> rows;
    private volatile @Nullable List<Example> counted;
    private volatile @Nullable List<String> labels;

    private ExampleList(List<Example> rows) {
        this.rows = List.copyOf(rows);
    }

    /** Copies the rows, unless they are such a list already. */
    static ExampleList of(List<Example> rows) {
        return rows instanceof ExampleList list ? list : new ExampleList(rows);
    }

    List<Example> counted() {
        List<Example> known = counted;
        if (known == null) {
            known = rows.stream().filter(Example::isCounted).toList();
            counted = known;
        }
        return known;
    }

    List<String> labels() {
        List<String> known = labels;
        if (known == null) {
            known = counted().stream().map(Example::label).collect(Collectors.toSet()).stream()
                    .sorted()
                    .toList();
            labels = known;
        }
        return known;
    }

    @Override
    public Example get(int index) {
        return rows.get(index);
    }

    @Override
    public int size() {
        return rows.size();
    }
}
