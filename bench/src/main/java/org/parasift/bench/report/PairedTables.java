package org.parasift.bench.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedCollection;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.train.internal.html.BarChart;

/** Lays out the {@link PairedResult}s of a speed report, with one table for each setting. */
final class PairedTables {
    private static final String TARGET = String.format(Locale.ROOT, "±%.0f%%", 100 * Ratio.TARGET_HALF_WIDTH);
    private static final String HEAD = "Input | Baseline | Parasift s | Baseline s | Time ratio | Parasift peak MB"
            + " | Baseline peak MB | Rounds | Interval within " + TARGET;

    /** Explains the tables. */
    static final String TEXT = "A time ratio is Parasift's time divided by the baseline's in the same round: the"
            + " geometric mean over the rounds, with its 95% confidence interval. Seconds and peak memory are medians."
            + " They include start-up and all child processes.";

    private PairedTables() {}

    /** States Parasift's times on the first and last input of the first setting. */
    static String finding(List<PairedResult> results) {
        List<PairedResult> setting = bySetting(results).getFirst();
        PairedResult first = setting.getFirst();
        List<String> times = Stream.of(first, setting.getLast())
                .map(result ->
                        result.input() + " in " + Numbers.plain(result.ours().seconds()) + " s")
                .distinct()
                .toList();
        return "Parasift cleans " + Numbers.list(times) + " " + first.setting() + ", including start-up.";
    }

    static List<Table> tables(List<PairedResult> results) {
        return bySetting(results).stream().map(PairedTables::table).toList();
    }

    private static SequencedCollection<List<PairedResult>> bySetting(List<PairedResult> results) {
        return results.stream()
                .collect(Collectors.groupingBy(PairedResult::setting, LinkedHashMap::new, Collectors.toList()))
                .sequencedValues();
    }

    private static Table table(List<PairedResult> setting) {
        boolean oneBaseline =
                setting.stream().map(PairedResult::baseline).distinct().count() == 1;
        List<List<Object>> rows = new ArrayList<>();
        List<BarChart.Bar> bars = new ArrayList<>();
        for (PairedResult result : setting) {
            Ratio time = result.time();
            rows.add(List.of(
                    result.input(),
                    result.baseline(),
                    TableValue.formatted(Numbers.plain(result.ours().seconds())),
                    TableValue.formatted(Numbers.plain(result.theirs().seconds())),
                    TableValue.formatted(time.text()),
                    megabytes(result.ours().peakBytes()),
                    megabytes(result.theirs().peakBytes()),
                    result.rounds(),
                    time.precise() ? "yes" : "no"));
            String label = oneBaseline ? result.input() : result.baseline();
            bars.add(new BarChart.Bar("", label, time.value(), time.low(), time.high(), times(time.value()), true));
        }
        return new Table("How long does cleaning take " + setting.getFirst().setting() + "?", "", HEAD, rows)
                .withChart(new BarChart("Time ratio, lower is better", bars));
    }

    private static TableValue megabytes(long bytes) {
        return TableValue.formatted(bytes == 0 ? "–" : Numbers.plain(bytes / 1e6));
    }

    private static String times(double ratio) {
        return String.format(Locale.ROOT, "%.2f×", ratio);
    }
}
