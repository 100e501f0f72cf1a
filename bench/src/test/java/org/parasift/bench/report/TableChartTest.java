package org.parasift.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.bench.report.TableValue.Estimate;
import org.parasift.train.report.internal.BarChart;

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
}
