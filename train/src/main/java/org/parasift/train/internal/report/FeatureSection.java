package org.parasift.train.internal.report;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.ModelDescription;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.parts.words.StrongestTerms.Term;
import org.parasift.io.internal.numerals.NumberFormats;

/** The strongest words of a linear or fine-tuned model, or the most important features of trees. */
record FeatureSection(ReportData report) {
    private static final int STRONGEST = 15;

    View view() {
        ModelImpl model = ModelImpl.of(report.model());
        if (ModelDescription.trees(model.engine()).isPresent()
                && !report.findings().influences(1).isEmpty()) {
            return influences();
        }
        List<View> labels = new ArrayList<>();
        for (String label : report.labels()) {
            List<Term> terms =
                    model.labels().contains(label) ? FeatureWeights.of(model).strongestTerms(label) : List.of();
            if (!terms.isEmpty()) {
                labels.add(View.of("label", label).and("bars", bars(terms)));
            }
        }
        return labels.isEmpty()
                ? View.of("unnamed", true)
                : View.of("linear", true).and("labels", labels);
    }

    private static List<View> bars(List<Term> terms) {
        return terms.stream()
                .limit(STRONGEST)
                .map(term -> View.bar(
                        FeatureDescriptions.ofFeature(term.name()),
                        term.effect() / terms.getFirst().effect(),
                        NumberFormats.signed(term.effect(), 3)))
                .toList();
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
            bars.add(View.bar(
                    FeatureDescriptions.ofFeature(column.column()),
                    fraction,
                    NumberFormats.score(column.size()) + side));
        }
        return View.of("bars", bars).and("sample", report.rows(report.findings().sampled()));
    }
}
