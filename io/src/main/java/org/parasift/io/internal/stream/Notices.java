package org.parasift.io.internal.stream;

import java.io.Serializable;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Collects warnings by kind, so that each is reported once rather than for every record. Not thread-safe. */
public final class Notices implements Serializable {
    private static final long serialVersionUID = 1;

    private static final int PLACES = 3;

    private final LinkedHashMap<String, Places> byKind = new LinkedHashMap<>();
    private final LinkedHashMap<String, Long> skipped = new LinkedHashMap<>();
    private @Nullable String namedCharset;
    private boolean hasUnreadRest;

    private static final class Places implements Serializable {
        private static final long serialVersionUID = 1;

        final ArrayList<String> first = new ArrayList<>();
        long count;
    }

    /** Adds a warning; {@code kind} is its message, and {@code place} the file and any line. */
    public void add(String kind, String place) {
        Places places = byKind.computeIfAbsent(kind, key -> new Places());
        places.count++;
        if (places.first.size() < PLACES && !places.first.contains(place)) {
            places.first.add(place);
        }
    }

    /** Counts a skipped record and adds a warning that ends with the {@code hint}, which may be empty. */
    public void skip(String cause, String hint, String place) {
        skipped.merge(cause, 1L, Long::sum);
        add(cause + ", skipped" + hint, place);
    }

    /** Removes a warning that turned out not to apply. */
    public void retract(String kind) {
        byKind.remove(kind);
    }

    /** {@return the number of skipped records by cause} */
    public Map<String, Long> skipped() {
        return Collections.unmodifiableMap(skipped);
    }

    /** Notes the charset that the user named for the input. It causes no warning. */
    public void readAs(Charset charset) {
        namedCharset = charset.name();
    }

    /** {@return the name of the charset that was noted with {@link #readAs}} */
    public Optional<String> namedCharset() {
        return Optional.ofNullable(namedCharset);
    }

    /** Notes that damage ended a file. It causes no warning, because a failed record reports it. */
    public void leftRestUnread() {
        hasUnreadRest = true;
    }

    /** {@return whether damage ended a file, so that an unknown number of records is missing} */
    public boolean hasUnreadRest() {
        return hasUnreadRest;
    }

    /** Merges the warnings of another reader. */
    public void addAll(Notices others) {
        hasUnreadRest |= others.hasUnreadRest;
        others.skipped.forEach((cause, count) -> skipped.merge(cause, count, Long::sum));
        others.byKind.forEach((kind, more) -> {
            Places places = byKind.computeIfAbsent(kind, key -> new Places());
            places.count += more.count;
            more.first.stream().limit(PLACES - places.first.size()).forEach(places.first::add);
        });
    }

    /** {@return one message per kind, starting with its first places} */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        byKind.forEach((kind, places) -> {
            long more = places.count - places.first.size();
            lines.add(String.join(", ", places.first) + (more > 0 ? " and " + more + " more" : "") + ": " + kind);
        });
        return List.copyOf(lines);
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
