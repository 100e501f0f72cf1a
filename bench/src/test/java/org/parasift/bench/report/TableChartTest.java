package org.parasift.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.bench.report.TableValue.Estimate;
import org.parasift.train.internal.html.BarChart;

class TableChartTest {
    @Test
    void percentagesAreDrawnInTheirOwnUnit() {
        List<Object> row = List.of("Parasift", TableValue.percent(new Estimate(0.5, 0.25, 0.75)));
        Table table = new Table("Results", "", "Method | Kept (%)", List.of(row));
        assertThat(table.withChart("Kept (%)", "Kept (%)", "Method")
                        .chart()
                        .orElseThrow()
                        .bars())
                .containsExactly(new BarChart.Bar("", "Parasift", 50, 25, 75, "50.00", true));
    }

    @Test
    void tableWithoutRowsIsASentence() {
        Table table = new Table("Errors", "The texts that were lost.", "Page | Scraper", List.of());
        assertThat(table.markdown()).endsWith("There are none.\n").doesNotContain("|");
        assertThat(table.html()).contains("There are none.").doesNotContain("<table");
    }

    @Test
    void axisSelectsTheUnitWhateverTheNameOfTheColumn() {
        List<List<Object>> rows = List.of(
                List.of("estimate", TableValue.percent(new Estimate(0.5, 0.25, 0.75))),
                List.of("formatted", TableValue.formatted("40.0%")));
        Table table = new Table("Results", "", "Method | Accuracy", rows);
        assertThat(table.withChart("Accuracy (%), higher is better", "Accuracy", "Method")
                        .chart()
                        .orElseThrow()
                        .bars())
                .containsExactly(
                        new BarChart.Bar("", "estimate", 50, 25, 75, "50.00", false),
                        new BarChart.Bar("", "formatted", 40, 40, 40, "40.0%", false));
    }
}
