package org.parasift.bench.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.parasift.bench.report.TableValue.Estimate;
import org.parasift.train.internal.html.BarChart;
import org.parasift.train.internal.html.Html;

/**
 * One section of a report: a heading, an introduction, an optional chart and a table. Numeric columns are right-aligned.
 *
 * @param text the introduction, which may be empty; backticks mark code
 */
public record Table(
        String title, String text, List<String> head, List<List<TableValue>> rows, Optional<BarChart> chart) {
    /** Marks a table whose data influenced the model. It names a path, because a report can be written to any folder. */
    public static final String BIAS_NOTE =
            " The figures are biased in Parasift's favour; see `docs/reference/results.md#bias`.";

    /** Longer cells make their column wrap on narrow screens. */
    private static final int SHORT_CELL = 24;

    private static final String NO_ROWS = "There are none.";

    public Table {
        head = List.copyOf(head);
        rows = rows.stream().map(List::copyOf).toList();
        for (List<TableValue> row : rows) {
            if (row.size() != head.size()) {
                throw new IllegalArgumentException(row.size() + " cells under " + head);
            }
        }
    }

    /** Creates a table without a chart. */
    public Table(String title, String text, List<String> head, List<List<TableValue>> rows) {
        this(title, text, head, rows, Optional.empty());
    }

    /**
     * Creates a table from plain values; see {@link TableValue#of}.
     *
     * @param head the column names, separated as in Markdown: {@code set | rows | F1}
     */
    public Table(String title, String text, String head, List<List<Object>> rows) {
        this(
                title,
                text,
                List.of(head.split(" \\| ", -1)),
                rows.stream()
                        .map(row -> row.stream().map(TableValue::of).toList())
                        .toList());
    }

    /**
     * Adds a bar chart with one bar for each row that has a number in {@code valueColumn}. An {@link Estimate} gets an error
     * bar. A bar is highlighted if its label is {@linkplain TableValue#strong bold} or starts with "Parasift".
     */
    public Table withChart(String axis, String valueColumn, String labelColumn) {
        return withChart(new BarChart(axis, bars(axis, valueColumn, labelColumn, Optional.empty())));
    }

    /** Adds a bar chart in which consecutive rows with the same value in {@code groupColumn} share a heading. */
    public Table withChart(String axis, String valueColumn, String labelColumn, String groupColumn) {
        return withChart(new BarChart(axis, bars(axis, valueColumn, labelColumn, Optional.of(groupColumn))));
    }

    /** Adds a chart of arbitrary bars. A chart without bars is omitted. */
    public Table withChart(BarChart bars) {
        return new Table(title, text, head, rows, bars.bars().isEmpty() ? Optional.empty() : Optional.of(bars));
    }

    private List<BarChart.Bar> bars(String axis, String valueColumn, String labelColumn, Optional<String> groupColumn) {
        List<BarChart.Bar> bars = new ArrayList<>();
        for (List<TableValue> row : rows) {
            TableValue label = cell(row, labelColumn);
            TableValue value = cell(row, valueColumn);
            // An estimate stores a fraction, even if its text is a percentage.
            double unit = axis.contains("(%)") && value.json() instanceof Estimate ? 100 : 1;
            value.estimate()
                    .ifPresent(of -> bars.add(new BarChart.Bar(
                            groupColumn.map(column -> cell(row, column).text()).orElse(""),
                            label.text(),
                            unit * of.value(),
                            unit * of.low(),
                            unit * of.high(),
                            value.text().replaceFirst(" \\(.*", ""),
                            label.isStrong()
                                    || label.text().toLowerCase(Locale.ROOT).startsWith("parasift"))));
        }
        return bars;
    }

    /**
     * Returns the cell of a row in the named column.
     *
     * @throws BenchException if there is no such column
     */
    public TableValue cell(List<TableValue> row, String column) {
        if (!head.contains(column)) {
            throw new BenchException("table '" + title + "' has no column '" + column + "' (columns: " + head + ")");
        }
        return row.get(head.indexOf(column));
    }

    /** Returns the section as Markdown, without its chart. */
    public String markdown() {
        return markdown("");
    }

    String markdown(String image) {
        StringBuilder page = new StringBuilder("## " + Markup.markdown(title) + "\n\n");
        if (!text.isEmpty()) {
            page.append(Markup.markdown(text)).append("\n\n");
        }
        if (rows.isEmpty()) {
            return page.append(NO_ROWS + "\n").toString();
        }
        page.append(image);
        line(page, head.stream().map(name -> TableValue.of(name).markdown()).toList());
        for (int column = 0; column < head.size(); column++) {
            page.append(isNumeric(column) ? "|---:" : "|---");
        }
        page.append("|\n");
        rows.forEach(row -> line(page, row.stream().map(TableValue::markdown).toList()));
        return page.toString();
    }

    private static void line(StringBuilder page, List<String> cells) {
        cells.forEach(cell -> page.append(cell.isEmpty() ? "| " : "| " + cell + " "));
        page.append("|\n");
    }

    String html() {
        List<String> styles =
                IntStream.range(0, head.size()).mapToObj(this::style).toList();
        StringBuilder page = new StringBuilder("<h2>" + Html.escape(title) + "</h2>\n");
        for (String paragraph : text.split("\n\n", -1)) {
            page.append(Markup.paragraph("<p>", paragraph));
        }
        if (rows.isEmpty()) {
            return page.append(Markup.paragraph("<p>", NO_ROWS)).toString();
        }
        chart.ifPresent(bars -> page.append(bars.html()));
        page.append("<div class=\"scroll\" tabindex=\"0\"><table class=\"results\">\n<thead>");
        line(page, "th", styles, head.stream().map(TableValue::of).toList());
        page.append("</thead>\n");
        rows.forEach(row -> line(page, "td", styles, row));
        return page.append("</table></div>\n").toString();
    }

    private static void line(StringBuilder page, String tag, List<String> styles, List<TableValue> cells) {
        page.append("<tr>");
        for (int column = 0; column < cells.size(); column++) {
            String text = Html.escape(cells.get(column).text());
            page.append("<" + tag + styles.get(column) + ">")
                    .append(cells.get(column).isStrong() ? "<strong>" + text + "</strong>" : text)
                    .append("</" + tag + ">");
        }
        page.append("</tr>\n");
    }

    private String style(int column) {
        if (isNumeric(column)) {
            return " class=\"number\"";
        }
        return rows.stream().anyMatch(row -> row.get(column).text().length() > SHORT_CELL) ? " class=\"words\"" : "";
    }

    private boolean isNumeric(int column) {
        return rows.stream()
                .map(row -> row.get(column))
                .allMatch(cell -> cell.isNumber() || cell.text().matches("–?"));
    }
}
