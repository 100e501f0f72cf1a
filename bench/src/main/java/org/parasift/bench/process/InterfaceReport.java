package org.parasift.bench.process;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import org.parasift.bench.report.Comparison;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue;
import org.parasift.io.internal.numerals.NumberFormats;

/** Collects the results of an {@link InterfaceRun}, and finds the worst gap and the costs that outgrow their input. */
final class InterfaceReport {
    /** The records of the large input per record of the small one. */
    static final int GROWTH = 10;

    static final String SHELL = "the shell";
    static final String JAVA = "Java";
    static final String PYTHON = "Python";

    private static final String HEAD = "task | from | input | small s | large s | time growth | large CPU s"
            + " | small MB | large MB | memory growth | gap";
    private static final String TEXT = "Medians of whole processes, including start-up. The small input has a tenth of"
            + " the records. MB is the peak resident memory, which for Python includes its Java process. The gap is the"
            + " time on the large input, divided by that of the fastest interface.";

    /** The runs of each interface on one input. */
    record Size(String records, long bytes, Map<String, List<ProcessRun>> runs) {
        double median(String from, ToDoubleFunction<ProcessRun> value) {
            List<ProcessRun> own = Objects.requireNonNull(runs.get(from));
            return Comparison.median(own.stream().mapToDouble(value).toArray());
        }
    }

    private final List<List<Object>> rows = new ArrayList<>();
    private final List<String> outgrowing = new ArrayList<>();
    private double worstGap = 1;
    private String worst = "";

    /** Adds a row for each interface. */
    void add(UserTask task, Size small, Size large) {
        for (String from : List.of(SHELL, JAVA, PYTHON)) {
            List<Object> row = new ArrayList<>(List.of(task.toString(), from));
            if (large.runs.containsKey(from)) {
                row.add(large.records + ", " + NumberFormats.fixed(large.bytes / 1e6, 1) + " MB");
                row.addAll(growth(task, from, "time", "%.2f", small, large, ProcessRun::seconds));
                row.add(TableValue.formatted("%.2f", large.median(from, ProcessRun::cpuSeconds)));
                row.addAll(growth(task, from, "memory", "%,.0f", small, large, run -> run.peakBytes() / 1e6));
                row.add(TableValue.formatted("%.2f", gap(task, from, large)));
            } else {
                row.add("not available");
                row.addAll(Collections.nCopies(8, "–"));
            }
            rows.add(row);
        }
    }

    /** Returns the report; {@code python} names the interpreter. */
    ScoreReport build(String python) {
        Table table = new Table("Time and memory", TEXT, HEAD, rows)
                .withChart("seconds on the large input", "large s", "from", "task");
        String growth = outgrowing.isEmpty()
                ? "No time or memory grows faster than its input."
                : "These grow faster than their input: " + String.join("; ", outgrowing) + ".";
        String title = "Speed from the shell, Java and Python";
        return new ScoreReport("interfaces", title, List.of(table), new TreeMap<>(), "generated; " + python)
                .withFinding(worst + growth);
    }

    private List<Object> growth(
            UserTask task,
            String from,
            String cost,
            String format,
            Size small,
            Size large,
            ToDoubleFunction<ProcessRun> value) {
        double before = small.median(from, value);
        double after = large.median(from, value);
        if (before == 0) {
            return List.of("–", "–", "–"); // memory is measured only on Linux
        }
        TableValue growth = TableValue.formatted("%.1f", after / before);
        if (after / before > GROWTH) {
            outgrowing.add("the " + cost + " of `" + task + "` from " + from + " (" + growth.text() + "×)");
        }
        return List.of(TableValue.formatted(format, before), TableValue.formatted(format, after), growth);
    }

    private double gap(UserTask task, String from, Size size) {
        String fastest = Collections.min(
                size.runs.keySet(), Comparator.comparingDouble(other -> size.median(other, ProcessRun::seconds)));
        double gap = size.median(from, ProcessRun::seconds) / size.median(fastest, ProcessRun::seconds);
        if (gap > worstGap) {
            worstGap = gap;
            worst = "The worst gap is in `" + task + "`, which takes " + NumberFormats.fixed(gap, 1)
                    + " times as long from " + from + " as from " + fastest + ". ";
        }
        return gap;
    }
}
