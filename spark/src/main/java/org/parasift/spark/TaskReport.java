package org.parasift.spark;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.TreeMap;
import org.parasift.train.io.IoMessages;
import org.parasift.train.io.Notices;

/** What a task has to say of the records that it has read. Owned by one thread. */
final class TaskReport implements Serializable {
    private static final long serialVersionUID = 1;
    private static final int REASONS = 3;

    final TreeMap<String, Long> failed = new TreeMap<>();
    /** Of the first that failed. */
    final ArrayList<String> reasons = new ArrayList<>();

    final Notices notices = new Notices();
    long records;
    long replaced;

    /** One more record. */
    void add() {
        records++;
    }

    /** The last record has failed. */
    void fail(String reason) {
        failed.merge(IoMessages.cause(reason), 1L, Long::sum);
        if (reasons.size() < REASONS) {
            reasons.add(reason);
        }
    }

    /** What another task has to say, too. */
    void add(TaskReport other) {
        other.failed.forEach((cause, count) -> failed.merge(cause, count, Long::sum));
        other.reasons.stream().limit(REASONS - reasons.size()).forEach(reasons::add);
        notices.addAll(other.notices);
        records += other.records;
        replaced += other.replaced;
    }

    /** The number of records, and a line for each cause of failures. */
    String counts() {
        StringBuilder text = new StringBuilder().append(records);
        failed.forEach(
                (cause, count) -> text.append('\n').append(count).append(' ').append(cause.replace('\n', ' ')));
        return text.toString();
    }

    /** What {@link #counts} has written; nothing of an empty text. */
    static TaskReport ofCounts(String text) {
        TaskReport report = new TaskReport();
        String[] lines = text.split("\n", -1);
        report.records = text.isEmpty() ? 0 : Long.parseLong(lines[0]);
        for (int i = 1; i < lines.length; i++) {
            int blank = lines[i].indexOf(' ');
            report.failed.put(lines[i].substring(blank + 1), Long.parseLong(lines[i].substring(0, blank)));
        }
        return report;
    }
}
