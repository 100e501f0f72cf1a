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
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;

/** Collects warnings by kind, so that each is reported once rather than for every record. Not thread-safe. */
public final class Notices implements Serializable {
    private static final long serialVersionUID = 1;

    private static final int PLACES = 3;
    private static final String UNREADABLE = "a record that cannot be read";

    private final LinkedHashMap<String, Places> byKind = new LinkedHashMap<>();
    private final LinkedHashMap<String, Long> skipped = new LinkedHashMap<>();
    private @Nullable String namedCharset;
    private boolean hasUnreadRest;

    private static final class Places implements Serializable {
        private static final long serialVersionUID = 1;

        final Problem problem;
        final ArrayList<Phrase> first = new ArrayList<>();
        long count;

        Places(Problem problem) {
            this.problem = problem;
        }
    }

    /** Adds a warning; {@code kind} is its message, and {@code place} the file and any line. */
    public void add(String kind, Phrase place) {
        add(byKind.computeIfAbsent(kind, _ -> new Places(Problem.of(kind))), place);
    }

    /** Adds a warning about a whole file or a named record. */
    public void add(String kind, String place) {
        add(kind, Phrase.of(place));
    }

    /** Adds a warning that may have a remedy. */
    public void add(Problem problem, Phrase place) {
        add(byKind.computeIfAbsent(problem.toString(), _ -> new Places(problem)), place);
    }

    /** Adds such a warning about a whole file. */
    public void add(Problem problem, String file) {
        add(problem, Phrase.of(file));
    }

    private static void add(Places places, Phrase place) {
        places.count++;
        if (places.first.size() < PLACES && !places.first.contains(place)) {
            places.first.add(place);
        }
    }

    /** Counts a skipped record and adds a warning. */
    public void skip(String cause, Phrase place) {
        skip(cause, Phrase.none(), place);
    }

    /** Counts a skipped record and adds a warning with a remedy. */
    public void skip(String cause, Phrase remedy, Phrase place) {
        skipped.merge(cause, 1L, Long::sum);
        add(Problem.of(cause + ", skipped").withRemedy(remedy), place);
    }

    /** Counts a record that was skipped because of an error, and adds that as a warning. */
    public void skipUnreadable(Problem error, Phrase place) {
        skipped.merge(UNREADABLE, 1L, Long::sum);
        add(error.after(UNREADABLE + ", skipped: "), place);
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
            Places places = byKind.computeIfAbsent(kind, _ -> new Places(more.problem));
            places.count += more.count;
            more.first.stream().limit(PLACES - places.first.size()).forEach(places.first::add);
        });
    }

    /** {@return one problem per kind, located at its first places} */
    public List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        for (Places places : byKind.values()) {
            long more = places.count - places.first.size();
            Phrase first = Phrase.clauses(", ", places.first.toArray(Phrase[]::new));
            problems.add(places.problem.at(more > 0 ? first.plus(" and " + more + " more") : first));
        }
        return List.copyOf(problems);
    }

    /** {@return the problems as the command line prints them} */
    public List<String> lines() {
        return problems().stream().map(Problem::toString).toList();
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
