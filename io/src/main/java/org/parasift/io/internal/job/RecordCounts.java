package org.parasift.io.internal.job;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Problem;

/**
 * Counts a command's records and summarizes those skipped or failed by cause: {@code 97 records read, 2 skipped (no label), 4 failed
 * (3 × broken JSON, 1 × no such file)}. Not thread-safe.
 */
public final class RecordCounts {
    private static final int CAUSES = 5;

    private final Map<String, Long> skipped = new TreeMap<>();
    private final Map<String, Long> failed = new TreeMap<>();
    private long records;
    private boolean wanted;
    private String details = "";

    /** Counts records that were read, whatever their outcome. */
    public void add(long more) {
        records += more;
    }

    /** Counts skipped records, which also count as read. */
    public void skip(String cause, long count) {
        records += count;
        skipped.merge(cause, count, Long::sum);
    }

    /** Counts a failed record. */
    public void fail(Problem problem) {
        fail(problem.summary(), 1);
    }

    /** Counts several records that failed for one cause. */
    public void fail(String cause, long count) {
        failed.merge(cause, count, Long::sum);
    }

    /** Counts records that failed in an interrupted run, which reported the causes. */
    public void failedBefore(long count) {
        if (count > 0) {
            fail("in the interrupted run", count);
        }
    }

    /** Requests a summary even without failures, with details after the count. */
    public void tell(String more) {
        wanted = true;
        details = more;
    }

    /** Suppresses the summary, because the command ended with an error. */
    public void cancel() {
        records = 0;
        wanted = false;
        skipped.clear();
        failed.clear();
    }

    /** Returns the summary; empty if there were no problems and none was requested. */
    public Optional<String> line() {
        return wanted || !skipped.isEmpty() || !failed.isEmpty()
                ? Optional.of("done      " + this + details)
                : Optional.empty();
    }

    @Override
    public String toString() {
        boolean all = skipped.isEmpty() && failed.isEmpty();
        return NumberFormats.count(records, "record")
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
                                .map(cause -> NumberFormats.grouped(cause.getValue()) + " × " + cause.getKey())
                                .collect(Collectors.joining(", "))
                        + (causes.size() > CAUSES ? ", …" : "");
        long count = causes.values().stream().mapToLong(Long::longValue).sum();
        return ", " + NumberFormats.grouped(count) + " " + what + " (" + shown + ")";
    }
}
