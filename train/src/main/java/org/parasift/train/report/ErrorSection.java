package org.parasift.train.report;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.function.Predicate;
import org.parasift.classify.Explanation;
import org.parasift.classify.Reason;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;
import org.parasift.train.report.internal.Html;

/** The most confident errors, with their explanations. */
record ErrorSection(ReportData report) {
    private static final int CHARS = 400;
    private static final String NOTHING = "no features";

    View view() {
        List<View> worst = report.findings().worst().stream().map(this::error).toList();
        return View.of("worst", worst)
                .and("any", !worst.isEmpty())
                .and("few", worst.size() <= 5)
                .and("shown", worst.size())
                .and("total", Figures.count(Findings.errors(report.predictions()), "error"));
    }

    private View error(Prediction row) {
        Example example = row.example();
        Findings findings = report.findings();
        return View.of("id", example.article().id())
                .and("paragraph", example.article().paragraphs().size() == 1 ? "" : "" + example.paragraph())
                .and("site", example.site())
                .and("actual", truth(example))
                .and("predicted", row.label())
                .and("probability", Figures.probability(findings.confidence(row)))
                .and("text", Html.cut(example.text(), CHARS))
                .and("reasons", findings.why(example).map(ErrorSection::reasons).orElse(""));
    }

    /** Returns the actual label and its kind, if any. */
    static String truth(Example example) {
        return example.label() + (example.kind().isEmpty() ? "" : " (" + example.kind() + ")");
    }

    /** Lists the features for and against the label, strongest first. */
    static String reasons(Explanation why) {
        String against = reasons(why, reason -> reason.contribution() < 0);
        return "For " + why.label() + ": " + reasons(why, reason -> reason.contribution() >= 0) + "."
                + (against.equals(NOTHING) ? "" : " Against: " + against + ".");
    }

    private static String reasons(Explanation why, Predicate<Reason> which) {
        String words = why.reasons().stream()
                .filter(which)
                .map(reason -> Wording.of(reason).replace("\n", "␊"))
                .collect(joining("; "));
        return words.isEmpty() ? NOTHING : words;
    }
}
