package org.parasift.train.internal.report;

import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.parasift.io.internal.numerals.NumberFormats;

/** Counts a stream of items and keeps those with the highest scores. Ties go to the earlier item. */
final class Ranking {
    private record Item(double score, long number, int size, String key, View view) {}

    private final TreeSet<Item> best =
            new TreeSet<>(Comparator.comparingDouble(Item::score).reversed().thenComparingLong(Item::number));
    private final int limit;
    private final long maxSize;
    private long totalSize;

    /** The highest score that did not fit. A lower one is refused even if there is room, so the ranking has no gaps. */
    private double cutoff = Double.NEGATIVE_INFINITY;

    long count;

    Ranking(int limit) {
        this(limit, Long.MAX_VALUE);
    }

    /** Keeps at most {@code limit} items, whose sizes add up to at most {@code maxSize}. */
    Ranking(int limit, long maxSize) {
        this.limit = limit;
        this.maxSize = maxSize;
    }

    void add(double score, Supplier<View> view) {
        add(score, 0, view);
    }

    void add(double score, int size, Supplier<View> view) {
        count++;
        if (admits(score)) {
            insert(new Item(score, count, size, "", view.get()));
        }
    }

    /** Adds an item without a size. Of the items with the same key, only the best is kept. */
    void addDistinct(String key, double score, Supplier<View> view) {
        count++;
        if (!admits(score)) {
            return;
        }
        best.removeIf(item -> item.key().equals(key) && item.score() < score);
        if (best.stream().noneMatch(item -> item.key().equals(key))) {
            insert(new Item(score, count, 0, key, view.get()));
        }
    }

    /** Returns whether an item with this score could still be kept. */
    boolean admits(double score) {
        return score > cutoff;
    }

    private void insert(Item item) {
        best.add(item);
        totalSize += item.size();
        while (best.size() > limit || totalSize > maxSize) {
            Item last = best.last();
            best.remove(last);
            totalSize -= last.size();
            cutoff = last.score();
        }
    }

    /** Returns the items that are kept, highest score first. */
    List<View> items() {
        return best.stream().map(Item::view).toList();
    }

    View view(String heading) {
        return View.of("heading", heading)
                .and("count", NumberFormats.grouped(count))
                .unlessZero("truncated", count > best.size() ? best.size() : 0)
                .and("articles", items());
    }
}
