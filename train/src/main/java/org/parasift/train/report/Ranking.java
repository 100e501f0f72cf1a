package org.parasift.train.report;

import java.util.Comparator;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Counts a stream of items and keeps those with the highest scores. Ties go to the earlier item. */
final class Ranking {
    private record Item(double score, long number, View view) {}

    private final TreeSet<Item> best =
            new TreeSet<>(Comparator.comparingDouble(Item::score).reversed().thenComparingLong(Item::number));
    private final int limit;
    long count;

    Ranking(int limit) {
        this.limit = limit;
    }

    void add(double score, Supplier<View> view) {
        count++;
        if (best.size() < limit || score > best.last().score) {
            best.add(new Item(score, count, view.get()));
        }
        if (best.size() > limit) {
            best.pollLast();
        }
    }

    View view(String heading) {
        return View.of("heading", heading)
                .and("count", Figures.count(count))
                .unlessZero("truncated", count > limit ? limit : 0)
                .and("empty", count == 0)
                .and("articles", best.stream().map(Item::view).toList());
    }
}
