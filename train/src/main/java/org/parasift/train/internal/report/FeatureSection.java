package org.parasift.train.internal.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.io.internal.numerals.NumberFormats;

/** The highest weights of a linear model, or the most important features of trees. */
record FeatureSection(ReportData report) {
    private static final int STRONGEST = 15;

    View view() {
        ModelImpl model = ModelImpl.of(report.model());
        if (model.trees().isPresent() && !report.findings().influences(1).isEmpty()) {
            return influences();
        }
        if (model.size() == 0 || model.names().isEmpty()) {
            return View.of("unnamed", true);
        }
        List<View> labels = new ArrayList<>();
        for (String given : report.labels()) {
            int label = model.labels().indexOf(given);
            if (label < 0) {
                continue;
            }
            List<Integer> rows = IntStream.range(0, model.size())
                    .filter(row -> model.names().containsKey(model.key(row)) && model.weight(row, label) > 0)
                    .boxed()
                    .sorted(Comparator.comparingDouble((Integer row) -> -model.weight(row, label))
                            .thenComparing(this::name))
                    .limit(STRONGEST)
                    .toList();
            List<View> bars = new ArrayList<>();
            for (int row : rows) {
                double weight = model.weight(row, label);
                double fraction = weight / model.weight(rows.get(0), label);
                bars.add(View.bar(Wording.ofFeature(name(row)), fraction, Phrases.signed(weight)));
            }
            labels.add(View.of("label", given).and("bars", bars));
        }
        return View.of("linear", true).and("labels", labels);
    }

    private String name(int row) {
        ModelImpl model = ModelImpl.of(report.model());
        return model.names().getOrDefault(model.key(row), "");
    }

    private View influences() {
        List<Findings.Influence> strongest = report.findings().influences(STRONGEST);
        List<View> bars = new ArrayList<>();
        List<String> labels = report.labels();
        for (Findings.Influence column : strongest) {
            String side = labels.size() == 2
                    ? ", for " + labels.get(1) + " in " + NumberFormats.percent(column.positive())
                    : "";
            double fraction = column.size() / strongest.get(0).size();
            bars.add(View.bar(Wording.ofFeature(column.column()), fraction, NumberFormats.score(column.size()) + side));
        }
        return View.of("bars", bars).and("sample", report.rows(report.findings().sampled()));
    }
}
