package org.parasift.bench.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Compares a run with an earlier one. If at least {@value #ENOUGH_PEERS} baselines are in both, their median change
 * is attributed to the machine and factored out of Parasift's.
 *
 * @param changes the measurements in both reports, in the order of the newer one
 * @param machine how many times slower the baselines have become, or 1 if there are too few
 * @param warnings reasons to distrust the comparison, such as a different CPU or JDK
 */
public record Comparison(List<Change> changes, double machine, List<String> warnings) {
    private static final int ENOUGH_PEERS = 3;

    /** The slowdown factor of one measurement, below 1 if it has become faster. */
    public record Change(Measurement before, Measurement now, double slower) {}

    public Comparison {
        changes = List.copyOf(changes);
        warnings = List.copyOf(warnings);
    }

    public static Comparison of(Report before, Report now) {
        Map<String, Measurement> earlier = new LinkedHashMap<>();
        before.measurements().forEach(measurement -> earlier.put(measurement.key(), measurement));
        List<Change> changes = new ArrayList<>();
        for (Measurement measurement : now.measurements()) {
            Measurement then = earlier.get(measurement.key());
            if (then != null && then.unit().equals(measurement.unit())) {
                changes.add(new Change(then, measurement, then.value() / measurement.value()));
            }
        }
        List<String> warnings = new ArrayList<>();
        warnIfDifferent("CPU", before.run().cpu(), now.run().cpu(), warnings);
        warnIfDifferent("JDK", before.run().jdk(), now.run().jdk(), warnings);
        warnIfDifferent("input", before.run().input(), now.run().input(), warnings);
        warnIfDifferent("method", before.run().method(), now.run().method(), warnings);
        now.measurements().forEach(measurement -> earlier.remove(measurement.key()));
        earlier.values().stream()
                .filter(Measurement::ours)
                .forEach(measurement -> warnings.add("missing from the new report: " + measurement.key()));
        if (changes.isEmpty()) {
            warnings.add("the reports have no measurement in common");
        }
        return new Comparison(changes, machine(changes), warnings);
    }

    /** Returns the slowdown factor, corrected for the machine's change if the measurement is Parasift's. */
    public double adjusted(Change change) {
        return change.now().ours() ? change.slower() / machine : change.slower();
    }

    /** Returns Parasift's measurements that have slowed down by more than {@code factor}. */
    public List<Change> slowerThan(double factor) {
        return changes.stream()
                .filter(change -> change.now().ours() && adjusted(change) > factor)
                .toList();
    }

    /** Formats the comparison with one line per measurement. */
    public String text(double factor) {
        StringBuilder text = new StringBuilder();
        warnings.forEach(warning -> text.append("warning: ").append(warning).append('\n'));
        for (Change change : changes) {
            double slower = adjusted(change);
            String verdict = change.now().ours() && slower > factor ? "  SLOWER" : "";
            text.append(String.format(
                    Locale.ROOT,
                    "%-44s %10s -> %10s %s  %5.2fx as fast%s%n",
                    change.now().key(),
                    Numbers.plain(change.before().value()),
                    Numbers.plain(change.now().value()),
                    change.now().unit(),
                    1 / slower,
                    verdict));
        }
        if (machine != 1) {
            text.append(String.format(
                    Locale.ROOT,
                    "the baselines run %.2fx as fast as before; Parasift's ratios are adjusted for that%n",
                    1 / machine));
        }
        return text.toString().replace(System.lineSeparator(), "\n");
    }

    private static double machine(List<Change> changes) {
        double[] peers = changes.stream()
                .filter(change -> !change.now().ours())
                .mapToDouble(Change::slower)
                .toArray();
        return peers.length < ENOUGH_PEERS ? 1 : median(peers);
    }

    /** Sorts the array and returns its median. */
    public static double median(double[] values) {
        Arrays.sort(values);
        int middle = values.length / 2;
        return values.length % 2 == 1 ? values[middle] : (values[middle - 1] + values[middle]) / 2;
    }

    private static void warnIfDifferent(String what, String before, String now, List<String> warnings) {
        if (!before.equals(now)) {
            warnings.add("different " + what + ": " + before + " -> " + now);
        }
    }
}
