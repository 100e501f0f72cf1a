package org.parasift.train.internal.wording;

import java.util.AbstractList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.stream.Notices;

/**
 * What a reader noticed in labelled data. As a list, it is the warnings of a corpus in Java's wording, and
 * {@code ReadLog.of(corpus.warnings())} gives the rest. Immutable.
 */
public final class ReadLog extends AbstractList<String> {
    private final List<Problem> problems;
    private final Map<String, Long> skipped;
    private final Optional<String> namedCharset;

    private ReadLog(List<Problem> problems, Map<String, Long> skipped, Optional<String> namedCharset) {
        this.problems = List.copyOf(problems);
        this.skipped = Collections.unmodifiableMap(new LinkedHashMap<>(skipped));
        this.namedCharset = namedCharset;
    }

    /** Copies what a reader has noticed so far. */
    public static ReadLog of(Notices notices) {
        return new ReadLog(notices.problems(), notices.skipped(), notices.namedCharset());
    }

    /** Returns the log behind a corpus's warnings, or a log of just these lines if no reader wrote them. */
    public static ReadLog of(List<String> warnings) {
        return warnings instanceof ReadLog log
                ? log
                : new ReadLog(warnings.stream().map(Problem::of).toList(), Map.of(), Optional.empty());
    }

    /** Puts the warnings of several corpora one after another, without repeating any. */
    public static ReadLog join(List<List<String>> warnings) {
        Set<Problem> problems = new LinkedHashSet<>();
        Map<String, Long> skipped = new LinkedHashMap<>();
        Optional<String> charset = Optional.empty();
        for (List<String> own : warnings) {
            ReadLog log = of(own);
            problems.addAll(log.problems);
            log.skipped.forEach((cause, count) -> skipped.merge(cause, count, Long::sum));
            charset = charset.or(log::namedCharset);
        }
        return new ReadLog(List.copyOf(problems), skipped, charset);
    }

    /** Returns the warnings as values. */
    public List<Problem> problems() {
        return problems;
    }

    /** Returns the number of skipped records by cause. */
    public Map<String, Long> skipped() {
        return skipped;
    }

    /** Returns the name of the charset, if the options specified one. */
    public Optional<String> namedCharset() {
        return namedCharset;
    }

    @Override
    public String get(int index) {
        return problems.get(index).in(JavaWording.FILES);
    }

    @Override
    public int size() {
        return problems.size();
    }
}
