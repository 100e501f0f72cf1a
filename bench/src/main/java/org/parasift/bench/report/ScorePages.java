package org.parasift.bench.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.parasift.bench.report.TableValue.Estimate;
import org.parasift.train.internal.html.BarChart;

/**
 * Derives headings, charts and findings for the reports whose JSON has only the tables. Their column names are released JSON
 * keys, so the page shows other headings than the file.
 */
final class ScorePages {
    private ScorePages() {}

    static ScoreReport present(ScoreReport report) {
        if (report.tables().isEmpty() || report.tables().getFirst().rows().isEmpty()) {
            return report;
        }
        return switch (report.name()) {
            case "accuracy" -> accuracy(report);
            case "spark" -> spark(report);
            default -> report;
        };
    }

    private static ScoreReport accuracy(ScoreReport report) {
        List<Table> tables = new ArrayList<>();
        List<String> findings = new ArrayList<>();
        for (Table stored : report.tables()) {
            List<List<Object>> rows = new ArrayList<>();
            List<List<Object>> settings = new ArrayList<>();
            List<BarChart.Bar> bars = new ArrayList<>();
            for (List<TableValue> row : stored.rows()) {
                String who = stored.cell(row, "who").text();
                Estimate right = number(stored, row, "accuracy");
                boolean ours = who.startsWith("Parasift");
                Object name = ours ? TableValue.strong(who) : who;
                rows.add(List.of(
                        name,
                        TableValue.percent(right),
                        stored.cell(row, "points lost"),
                        stored.cell(row, "CPU s"),
                        stored.cell(row, "model MB")));
                settings.add(List.of(name, stored.cell(row, "settings"), stored.cell(row, "chosen")));
                double error = 100 * (1 - right.value());
                double low = 100 * (1 - right.high());
                double high = 100 * (1 - right.low());
                bars.add(new BarChart.Bar("", who, error, low, high, format("%.2f", error), ours));
            }
            Optional<BarChart.Bar> ours =
                    bars.stream().filter(BarChart.Bar::highlighted).findFirst();
            bars.sort(Comparator.comparingDouble(BarChart.Bar::value));
            ours.ifPresent(bar -> findings.add(accuracyFinding(stored.title(), bar, bars)));
            tables.add(new Table(
                            "Dataset: " + stored.title(),
                            (stored.text()
                                            + " Error bars and parentheses are 95% Clopper-Pearson intervals. Training time"
                                            + " includes the search for settings. Points lost are relative to the uncompacted model.")
                                    .strip(),
                            "System | Accuracy (%) | Points lost | Training CPU s | Model MB",
                            rows)
                    .withChart(new BarChart("Test error rate (%), lower is better", bars)));
            tables.add(new Table("Settings for " + stored.title(), "", "System | Settings | Selection", settings));
        }
        String finding = findings.isEmpty() ? "" : "Parasift's accuracy is " + String.join("; ", findings) + ".";
        return new ScoreReport(
                report.name(), "Text classification accuracy", tables, report.hashes(), report.input(), finding);
    }

    private static String accuracyFinding(String set, BarChart.Bar ours, List<BarChart.Bar> bestFirst) {
        String finding = format("%.2f%% on %s", 100 - ours.value(), set);
        for (BarChart.Bar best : bestFirst) {
            if (!best.highlighted()) {
                boolean overlap = best.low() <= ours.high() && ours.low() <= best.high();
                return finding
                        + format(", compared with %.2f%% for the best baseline (%s)", 100 - best.value(), best.label())
                        + (overlap ? ", and their 95% intervals overlap" : "");
            }
        }
        return finding;
    }

    private static ScoreReport spark(ScoreReport report) {
        Table stored = report.tables().getFirst();
        List<BarChart.Bar> bars = new ArrayList<>();
        List<String> speeds = new ArrayList<>();
        String largest = stored.cell(stored.rows().getFirst(), "MB").text();
        for (List<TableValue> row : stored.rows()) {
            String program = stored.cell(row, "").text();
            String size = stored.cell(row, "MB").text();
            String text = stored.cell(row, "MB/s").text();
            double speed = number(stored, row, "MB/s").value();
            bars.add(new BarChart.Bar(size + " MB of articles", program, speed, speed, speed, text, true));
            if (size.equals(largest)) {
                speeds.add(text + " MB/s with " + program.replace("parasift spark,", "Spark on"));
            }
        }
        Table table = renamed(
                        stored,
                        "Throughput and memory",
                        "Each program ran once with `-Xmx2g`, so there are no error bars. Times include start-up, and CPU time"
                                + " covers all threads. Heap is the largest amount in use after a garbage collection.",
                        "Program | MB | Seconds | CPU s | Articles/s | MB/s | Paragraphs/s | Heap MB")
                .withChart(new BarChart("Throughput (MB/s), higher is better", bars));
        String finding = "On " + largest + " MB of generated articles, throughput is " + Numbers.list(speeds) + ".";
        return new ScoreReport(
                report.name(), "Apache Spark throughput", List.of(table), report.hashes(), report.input(), finding);
    }

    private static Table renamed(Table stored, String title, String text, String head) {
        return new Table(title, text, List.of(head.split(" \\| ", -1)), stored.rows());
    }

    private static Estimate number(Table table, List<TableValue> row, String column) {
        TableValue cell = table.cell(row, column);
        return cell.estimate()
                .orElseThrow(() -> new IllegalArgumentException(column + ": '" + cell.text() + "' is not a number"));
    }

    private static String format(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
