package org.parasift.cli.output;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.parasift.train.io.IoMessages;

/**
 * Counts the records that a verb reads, and says at its end how many were skipped and failed, and why: {@code 97 records read,
 * 2 skipped (no label), 4 failed (3 × broken JSON, 1 × no such file)}. Owned by one thread.
 */
public final class RecordCounts {
    private static final int CAUSES = 5;

    private final Map<String, Long> skipped = new TreeMap<>();
    private final Map<String, Long> failed = new TreeMap<>();
    private long records;
    private boolean wanted;
    private String details = "";

    RecordCounts() {}

    /** More records, whatever becomes of them. */
    public void add(long more) {
        records += more;
    }

    /** Records that were left out; they are added to those that were read. */
    void skip(String cause, long count) {
        records += count;
        skipped.merge(cause, count, Long::sum);
    }

    /** One of the records failed; the message may begin with its place and end with what was expected. */
    public void fail(String message) {
        fail(cause(message), 1);
    }

    /** Some of the records failed for one cause. */
    public void fail(String cause, long count) {
        failed.merge(cause, count, Long::sum);
    }

    /** What a message has in common with others on failures of the same kind. */
    public static String cause(String message) {
        return IoMessages.cause(message);
    }

    /** Some of the records failed in an interrupted run, which told why. */
    public void failedBefore(long count) {
        if (count > 0) {
            failed.merge("in the interrupted run", count, Long::sum);
        }
    }

    /** Has the counts said although all went well, with more about the records behind them. */
    public void tell(String more) {
        wanted = true;
        details = more;
    }

    /** Nothing is said any more: the verb ended with an error. */
    public void cancel() {
        records = 0;
        wanted = false;
        skipped.clear();
        failed.clear();
    }

    /** What is to be said at the end; empty if all went well and nobody wants to know. */
    public Optional<String> line() {
        return wanted || !skipped.isEmpty() || !failed.isEmpty()
                ? Optional.of("done      " + this + details)
                : Optional.empty();
    }

    @Override
    public String toString() {
        boolean all = skipped.isEmpty() && failed.isEmpty();
        return Figures.count(records, "record")
                + (all ? "" : " read")
                + some(skipped, "skipped")
                + some(failed, "failed");
    }

    private static String some(Map<String, Long> causes, String what) {
        if (causes.isEmpty()) {
            return "";
        }
        String shown = causes.size() == 1
                ? causes.keySet().iterator().next()
                : causes.entrySet().stream()
                                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                                .limit(CAUSES)
                                .map(cause -> Figures.grouped(cause.getValue()) + " × " + cause.getKey())
                                .collect(Collectors.joining(", "))
                        + (causes.size() > CAUSES ? ", …" : "");
        long count = causes.values().stream().mapToLong(Long::longValue).sum();
        return ", " + Figures.grouped(count) + " " + what + " (" + shown + ")";
    }
}
