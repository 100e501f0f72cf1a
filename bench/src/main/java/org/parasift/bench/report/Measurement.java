package org.parasift.bench.report;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The speed of one system in one benchmark.
 *
 * @param group the class and parameters, such as {@code Scripts RUSSIAN}; only measurements of one group are comparable
 * @param question the question that the group answers
 * @param name a stable identifier within the group
 * @param label the display name
 * @param ours whether it measures Parasift
 * @param unit {@code MB/s} (UTF-8), {@code ops/s} or {@code starts/s}
 * @param value the mean (JMH) or median (whole processes)
 * @param low the lower bound of the 99.9% confidence interval (JMH), or the slowest run
 * @param high the upper bound, or the fastest run
 * @param items what is counted, such as {@code tokens}
 * @param itemsPerSecond the item rate, or 0 if nothing is counted
 * @param bytesPerOp the bytes allocated per call, or -1 if not measured
 * @param bytesPerItem the bytes allocated per item, or -1 if not measured
 * @param more additional columns by name
 */
public record Measurement(
        String group,
        String question,
        String name,
        String label,
        boolean ours,
        String unit,
        double value,
        double low,
        double high,
        String items,
        double itemsPerSecond,
        double bytesPerOp,
        double bytesPerItem,
        Map<String, String> more) {
    public Measurement {
        if (!(value > 0 && low >= 0 && low <= value && value <= high)) {
            throw new IllegalArgumentException(group + "." + name + ": " + value + " from " + low + " to " + high
                    + " (expected 0 <= low <= value)");
        }
        more = Collections.unmodifiableMap(new TreeMap<>(more));
    }

    /** Returns a copy with one more column. */
    public Measurement with(String column, String cell) {
        Map<String, String> cells = new TreeMap<>(more);
        cells.put(column, cell);
        return new Measurement(
                group,
                question,
                name,
                label,
                ours,
                unit,
                value,
                low,
                high,
                items,
                itemsPerSecond,
                bytesPerOp,
                bytesPerItem,
                cells);
    }

    /** Returns the identifier that matches measurements across reports. */
    public String key() {
        return group + "." + name;
    }
}
