package org.parasift.bench.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.internal.html.BarChart;

/** Lays out a speed {@link Report} with one section for each benchmark. Paired comparisons come first and give the finding; without them, the first section does. */
public final class SpeedPage {
    private static final Map<String, String> TITLES = Map.of(
            "Tokenizers", "Tokenizer speed",
            "BuiltIn", "Built-in model speed",
            "Clean", "Cleaning speed",
            "Pages", "HTML extraction speed",
            "Score", "Linear model speed",
            "EndToEnd", "End-to-end speed");

    /** The stored name of the accuracy column. */
    static final String ACCURACY = "right";

    private SpeedPage() {}

    public static ReportPage of(Report report) {
        Map<String, List<List<Measurement>>> byQuestion = new LinkedHashMap<>();
        List<PairedResult> pairs = PairedResult.inRaw(report.raw());
        Map<String, List<Measurement>> groups = unpairedGroups(report);
        groups.values()
                .forEach(group -> byQuestion
                        .computeIfAbsent(
                                benchmark(group.getFirst()) + group.getFirst().question(), first -> new ArrayList<>())
                        .add(group));
        List<List<List<Measurement>>> sections = new ArrayList<>(byQuestion.values());
        sections.sort(Comparator.comparingInt(
                section -> rank(report.run(), section.getFirst().getFirst())));
        List<Table> tables = new ArrayList<>(PairedTables.tables(pairs));
        for (List<List<Measurement>> section : sections) {
            Measurement first = section.getFirst().getFirst();
            String name = section.size() == 1 ? first.group() : benchmark(first);
            tables.add(table(section, (tables.isEmpty() ? "" : finding(section) + " ") + "Benchmark: `" + name + "`."));
        }
        String text = describeBars(report.measurements())
                + " Speedup is how many times as fast Parasift is. Compare speeds only within one table.";
        List<List<Measurement>> lead = sections.isEmpty() ? List.of() : sections.getFirst();
        String finding = lead.isEmpty() ? "" : finding(lead);
        if (!pairs.isEmpty()) {
            finding = PairedTables.finding(pairs);
            text = PairedTables.TEXT + " The tables without a time ratio show throughput. " + text;
        }
        finding += unreliability(report)
                .map(reason -> " This result is unreliable: " + reason + ".")
                .orElse("");
        return new ReportPage(title(report.run(), lead), text, conditions(report.run()), tables, finding, "");
    }

    /** Returns the reasons to doubt a report's results, one line each. */
    public static List<String> warnings(Report report) {
        List<String> warnings = new ArrayList<>();
        unreliability(report).ifPresent(reason -> warnings.add("the results are unreliable: " + reason));
        unpairedGroups(report).forEach((name, group) -> {
            Measurement ours = Report.yardstick(group);
            Optional<Measurement> best = fastestBaseline(group);
            if (best.isPresent() && overlap(ours, best.get())) {
                warnings.add(name + ": the error bars of " + ours.label() + " and "
                        + best.get().label() + " overlap, so either may be faster");
            }
        });
        return warnings;
    }

    private static Map<String, List<Measurement>> unpairedGroups(Report report) {
        Map<String, List<Measurement>> groups = report.groups();
        PairedResult.inRaw(report.raw()).forEach(pair -> groups.remove(pair.group()));
        return groups;
    }

    /** Names the causes of error that the error bars do not show, if there are any. */
    static Optional<String> unreliability(Report report) {
        List<String> reasons = new ArrayList<>();
        if (report.run().busy()) {
            reasons.add("the machine was busy");
        }
        // JMH stores one array of samples for each fork.
        if (report.raw().findPath("rawData").size() == 1) {
            reasons.add("only one JVM fork was measured");
        }
        return reasons.isEmpty() ? Optional.empty() : Optional.of(Numbers.list(reasons));
    }

    private static boolean overlap(Measurement a, Measurement b) {
        return a.low() <= b.high() && b.low() <= a.high();
    }

    private static String describeBars(List<Measurement> all) {
        if (all.stream().allMatch(SpeedPage::isProgram)) {
            return "Bars show the median of whole processes, including start-up. Error bars span the slowest to the fastest run.";
        }
        String jmh =
                "Bars show the mean. Error bars are JMH's 99.9% confidence intervals, or the range of fewer than six samples.";
        return all.stream().noneMatch(SpeedPage::isProgram)
                ? jmh
                : jmh + " For whole processes, they show the median and the range.";
    }

    /** Names the page after its first benchmark, its input file and the JDK. */
    private static String title(RunInfo run, List<List<Measurement>> first) {
        String name = first.isEmpty() ? "" : benchmark(first.getFirst().getFirst());
        String input = "";
        if (name.equals("EndToEnd")) {
            String[] parts = run.title().split(", ", 2);
            input = " on " + (parts.length > 1 ? parts[1].replace("-train.csv", "") : "generated text");
        } else if (name.equals("Tokenizers") && (first.size() > 1 || run.input().contains("generat"))) {
            input = " on " + variant(first.getLast().getFirst());
        }
        return TITLES.getOrDefault(name, "Speed of " + run.title()) + input + " ("
                + run.jdk().replaceFirst(".* VM (\\d+).*", "JDK $1") + ")";
    }

    /** Sorts benchmarks as they were named on the command line, and prediction before training. */
    private static int rank(RunInfo run, Measurement first) {
        if (first.group().equals("EndToEnd predict")) {
            return -1;
        }
        int named =
                run.title().toLowerCase(Locale.ROOT).indexOf(benchmark(first).toLowerCase(Locale.ROOT));
        return named < 0 ? Integer.MAX_VALUE : named;
    }

    private static String finding(List<List<Measurement>> section) {
        List<String> speeds = new ArrayList<>();
        DoubleSummaryStatistics ratios = new DoubleSummaryStatistics();
        boolean overlap = false;
        for (List<Measurement> group : section) {
            Measurement ours = Report.yardstick(group);
            speeds.add(Numbers.plain(ours.value()) + " " + ours.unit()
                    + (section.size() == 1 ? "" : " (" + variant(ours) + ")"));
            Optional<Measurement> best = fastestBaseline(group);
            if (best.isPresent()) {
                ratios.accept(ours.value() / best.get().value());
                overlap |= overlap(ours, best.get());
            }
        }
        Measurement ours = Report.yardstick(section.getFirst());
        String name = ours.label().matches("(?i)parasift[^,]*") ? ours.label() : "“" + ours.label() + "”";
        String sentence = name.replaceFirst("^parasift.*", "`$0`") + " runs at " + Numbers.list(speeds);
        if (ratios.getCount() == 0) {
            String rate = ", or " + Numbers.rate(ours.itemsPerSecond()) + " " + ours.items() + " per second";
            return sentence + (section.size() == 1 && ours.itemsPerSecond() > 0 ? rate : "") + ".";
        }
        List<String> baselines = section.stream()
                .flatMap(group -> fastestBaseline(group).stream())
                .map(Measurement::label)
                .distinct()
                .toList();
        return sentence + ", " + (ratios.getCount() == 1 ? "" : Numbers.ratio(ratios.getMin()) + " to ")
                + Numbers.ratio(ratios.getMax()) + " the speed of the fastest baseline"
                + (baselines.size() == 1 ? " (" + baselines.getFirst() + ")" : "")
                + (section.size() == 1 ? accuracy(section.getFirst()) : "")
                + (!overlap ? "." : section.size() == 1 ? "; their error bars overlap." : "; some error bars overlap.");
    }

    /** Compares accuracy with the most accurate baseline's, where it was measured and differs. */
    private static String accuracy(List<Measurement> group) {
        String ours = Report.yardstick(group).more().getOrDefault(ACCURACY, "");
        String theirs = group.stream()
                .filter(measurement -> !measurement.ours() && measurement.more().containsKey(ACCURACY))
                .map(measurement -> measurement.more().getOrDefault(ACCURACY, ""))
                .max(Comparator.comparingDouble(Double::parseDouble))
                .orElse(ours);
        return ours.isEmpty() || ours.equals(theirs)
                ? ""
                : "; Parasift's accuracy is " + percent(ours) + " and the most accurate baseline's " + percent(theirs);
    }

    private static String percent(String fraction) {
        return NumberFormats.percent(Double.parseDouble(fraction));
    }

    private static Optional<Measurement> fastestBaseline(List<Measurement> fastestFirst) {
        return Report.yardstick(fastestFirst).ours()
                ? fastestFirst.stream().filter(m -> !m.ours()).findFirst()
                : Optional.empty();
    }

    private static Table table(List<List<Measurement>> section, String text) {
        List<Measurement> all = section.stream().flatMap(List::stream).toList();
        Measurement first = all.getFirst();
        Map<String, Function<Measurement, String>> columns = columns(all);
        boolean variants = section.size() > 1;
        List<List<Object>> rows = new ArrayList<>();
        List<BarChart.Bar> bars = new ArrayList<>();
        for (List<Measurement> group : section) {
            Measurement yardstick = Report.yardstick(group);
            for (Measurement m : group) {
                String variant = variants ? variant(m) : "";
                List<Object> row = new ArrayList<>(variants ? List.of(variant) : List.of());
                row.add(m.ours() ? TableValue.strong(m.label()) : m.label());
                columns.values().forEach(column -> row.add(TableValue.formatted(column.apply(m))));
                boolean same = m.equals(yardstick);
                row.add(TableValue.formatted(same ? "1" : Numbers.ratio(yardstick.value() / m.value())));
                row.add(TableValue.formatted(same ? "" : Numbers.ratioRange(yardstick, m)));
                rows.add(row);
                bars.add(new BarChart.Bar(
                        variant, m.label(), m.value(), m.low(), m.high(), Numbers.plain(m.value()), m.ours()));
            }
        }
        String head = (variants ? "Variant | " : "") + "System | " + String.join(" | ", columns.keySet())
                + (all.stream().anyMatch(Measurement::ours) ? " | Speedup" : " | Speedup of the first") + " | Range";
        return new Table(first.question(), text, head, rows)
                .withChart(new BarChart("Throughput (" + first.unit() + "), higher is better", bars));
    }

    private static Map<String, Function<Measurement, String>> columns(List<Measurement> all) {
        String items = all.getFirst().items();
        // Whole programs have no allocation figures, and their range is part of the "seconds" column.
        boolean programs = all.stream().allMatch(SpeedPage::isProgram);
        Map<String, Function<Measurement, String>> columns = new LinkedHashMap<>();
        columns.put(all.getFirst().unit(), m -> Numbers.plain(m.value()));
        if (!programs) {
            columns.put("Error", Numbers::whisker);
        }
        columns.put(items + "/s", m -> Numbers.rate(m.itemsPerSecond()));
        if (!programs) {
            columns.put("B/op", m -> Numbers.bytes(m.bytesPerOp()));
            columns.put("B/" + items.replaceFirst("s$", ""), m -> Numbers.bytes(m.bytesPerItem()));
        }
        all.stream()
                .flatMap(m -> m.more().keySet().stream())
                .sorted()
                .forEach(key -> columns.put(
                        key.equals(ACCURACY) ? "accuracy" : key, m -> m.more().getOrDefault(key, "–")));
        return columns;
    }

    private static boolean isProgram(Measurement m) {
        return m.bytesPerOp() < 0;
    }

    /** Returns {@code Scripts} for the group {@code Scripts RUSSIAN}. */
    private static String benchmark(Measurement m) {
        return m.group().split(" ", 2)[0];
    }

    /** Returns {@code Russian} for the group {@code Scripts RUSSIAN}. */
    private static String variant(Measurement m) {
        String name = m.group().substring(benchmark(m).length()).strip();
        if (name.matches("[A-Z]+")) {
            return name.charAt(0) + name.substring(1).toLowerCase(Locale.ROOT);
        }
        return name.isEmpty() ? "generated text" : name;
    }

    private static Map<String, String> conditions(RunInfo run) {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("Input", run.input());
        lines.put("Method", run.method());
        lines.put("Measured", run.date());
        lines.put("Commit", run.commit());
        lines.put("Machine", run.cpu() + ", " + run.cores() + " cores, " + run.memory() + ", " + run.os());
        lines.put("Load average before the run", run.load());
        lines.put("JDK", run.jdk());
        lines.put("JVM flags", run.flags());
        StringJoiner libraries = new StringJoiner(", ");
        run.versions().forEach((name, version) -> libraries.add(name + " " + version));
        lines.put("Libraries", libraries.toString());
        return lines;
    }
}
