package org.parasift.spark;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.TreeMap;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.stream.Notices;
import org.parasift.io.internal.template.SiteMatches;

/** The counts and messages for the records that a task has read. Not thread-safe. */
final class TaskReport implements Serializable {
    private static final long serialVersionUID = 1;
    private static final int REASONS = 3;

    final TreeMap<String, Long> failed = new TreeMap<>();
    /** Messages for the first failures. */
    final ArrayList<String> reasons = new ArrayList<>();

    final Notices notices = new Notices();
    final SiteMatches sites = new SiteMatches();
    final OutcomeCounts outcomes = new OutcomeCounts();

    /** The ids from {@code --keep-ids} and {@code --drop-ids} that are in the corpus. Only the driver sets this and {@link #skipped}. */
    final ArrayList<String> rescuedIds = new ArrayList<>();

    long skipped;
    long records;
    long replaced;

    /** Marks the last record as failed. */
    void fail(Problem problem) {
        failed.merge(problem.summary(), 1L, Long::sum);
        if (reasons.size() < REASONS) {
            reasons.add(problem.toString());
        }
    }

    /** Merges the report of another task. */
    void add(TaskReport other) {
        other.failed.forEach((cause, count) -> failed.merge(cause, count, Long::sum));
        other.reasons.stream().limit(REASONS - reasons.size()).forEach(reasons::add);
        notices.addAll(other.notices);
        sites.addAll(other.sites);
        outcomes.addAll(other.outcomes);
        records += other.records;
        replaced += other.replaced;
    }

    /** A line with the number of records, their outcomes and the counts of their sites, and a line for each cause of failures. */
    String counts() {
        StringBuilder text = new StringBuilder(records + " " + outcomes.format() + " " + sites.format());
        failed.forEach(
                (cause, count) -> text.append('\n').append(count).append(' ').append(cause.replace('\n', ' ')));
        return text.toString();
    }

    /** Parses the output of {@link #counts}; an empty text gives an empty report. */
    static TaskReport ofCounts(String text) {
        TaskReport report = new TaskReport();
        if (text.isEmpty()) {
            return report;
        }
        String[] lines = text.split("\n", -1);
        String[] first = lines[0].split(" ", 3);
        report.records = Long.parseLong(first[0]);
        report.outcomes.addAll(OutcomeCounts.parse(first[1]));
        report.sites.addAll(SiteMatches.parse(first[2]));
        for (int i = 1; i < lines.length; i++) {
            int blank = lines[i].indexOf(' ');
            report.failed.put(lines[i].substring(blank + 1), Long.parseLong(lines[i].substring(0, blank)));
        }
        return report;
    }
}
