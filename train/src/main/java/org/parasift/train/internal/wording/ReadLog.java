package org.parasift.train.internal.wording;

import java.util.AbstractList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.parasift.io.internal.stream.Notices;

/**
 * What a reader noticed in labelled data. As a list, it is the warnings of a corpus in Java's wording, and
 * {@code ReadLog.of(corpus.warnings())} gives the rest. Immutable.
 */
public final class ReadLog extends AbstractList<String> {
    private final List<String> lines;
    private final List<String> inJava;
    private final Map<String, Long> skipped;
    private final Optional<String> namedCharset;

    private ReadLog(List<String> lines, List<String> inJava, Map<String, Long> skipped, Optional<String> namedCharset) {
        this.lines = List.copyOf(lines);
        this.inJava = List.copyOf(inJava);
        this.skipped = Collections.unmodifiableMap(new LinkedHashMap<>(skipped));
        this.namedCharset = namedCharset;
    }

    /** Copies what a reader has noticed so far. */
    public static ReadLog of(Notices notices) {
        List<String> lines = notices.lines();
        return new ReadLog(
                lines, lines.stream().map(JavaWording::afterPlace).toList(), notices.skipped(), notices.namedCharset());
    }

    /** Returns the log behind a corpus's warnings, or a log of just these lines if no reader wrote them. */
    public static ReadLog of(List<String> warnings) {
        return warnings instanceof ReadLog log ? log : new ReadLog(warnings, warnings, Map.of(), Optional.empty());
    }

    /** Puts the warnings of several corpora one after another, without repeating any. */
    public static ReadLog join(List<List<String>> warnings) {
        Map<String, String> inJavaByLine = new LinkedHashMap<>();
        Map<String, Long> skipped = new LinkedHashMap<>();
        Optional<String> charset = Optional.empty();
        for (List<String> own : warnings) {
            ReadLog log = of(own);
            for (int i = 0; i < log.size(); i++) {
                inJavaByLine.put(log.lines.get(i), log.get(i));
            }
            log.skipped.forEach((cause, count) -> skipped.merge(cause, count, Long::sum));
            charset = charset.or(log::namedCharset);
        }
        return new ReadLog(List.copyOf(inJavaByLine.keySet()), List.copyOf(inJavaByLine.values()), skipped, charset);
    }

    /** Returns the warnings with the options of the command line. */
    public List<String> lines() {
        return lines;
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
        return inJava.get(index);
    }

    @Override
    public int size() {
        return inJava.size();
    }
}
