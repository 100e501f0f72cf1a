package org.parasift.train.io;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a reader has left out or had to guess, by kind, so that the user hears of it once and not for each record. Owned by
 * one thread.
 */
public final class Notices implements Serializable {
    private static final long serialVersionUID = 1;

    private static final int PLACES = 3;

    private final LinkedHashMap<String, Places> byKind = new LinkedHashMap<>();
    private final LinkedHashMap<String, Long> skipped = new LinkedHashMap<>();

    private static final class Places implements Serializable {
        private static final long serialVersionUID = 1;

        final ArrayList<String> first = new ArrayList<>();
        long count;
    }

    /** One more case of what was done, as the message says it; the place is the file, and the line if it has one. */
    public void add(String kind, String place) {
        Places places = byKind.computeIfAbsent(kind, key -> new Places());
        places.count++;
        if (places.first.size() < PLACES && !places.first.contains(place)) {
            places.first.add(place);
        }
    }

    /** One record that is left out, why, and behind that a hint how to have it read or refused, or nothing. */
    public void skip(String cause, String hint, String place) {
        skipped.merge(cause, 1L, Long::sum);
        add(cause + ", left out" + hint, place);
    }

    /** How many records were left out, by cause. */
    public Map<String, Long> skipped() {
        return Collections.unmodifiableMap(skipped);
    }

    /** All cases of another reader, too. */
    public void addAll(Notices others) {
        others.skipped.forEach((cause, count) -> skipped.merge(cause, count, Long::sum));
        others.byKind.forEach((kind, more) -> {
            Places places = byKind.computeIfAbsent(kind, key -> new Places());
            places.count += more.count;
            more.first.stream().limit(PLACES - places.first.size()).forEach(places.first::add);
        });
    }

    /** A line for each kind: {@code articles.csv:3, articles.csv:9 and 12 more: no label, left out}. */
    public List<String> lines() {
        return byKind.entrySet().stream()
                .map(entry -> {
                    Places places = entry.getValue();
                    long more = places.count - places.first.size();
                    return String.join(", ", places.first) + (more > 0 ? " and " + more + " more" : "") + ": "
                            + entry.getKey();
                })
                .toList();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Notices notices && lines().equals(notices.lines()) && skipped.equals(notices.skipped);
    }

    @Override
    public int hashCode() {
        return lines().hashCode();
    }
}
