package org.parasift.train.internal.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Explanation;
import org.parasift.classify.Reason;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.RowIds;
import org.parasift.train.internal.html.Html;

/** The articles with the most errors and the most confident errors, with their explanations. */
record ArticleSection(ReportData report, RowIds ids) {
    private static final int CHARS = 1500;
    private static final int ERROR_CHARS = 400;
    private static final String NOTHING = "no features";

    ArticleSection(ReportData report) {
        this(report, new RowIds(report.corpus()));
    }

    View articles() {
        Map<String, List<Example>> unsure = Example.byArticle(report.corpus().examples().stream()
                .filter(row -> !row.isCounted())
                .toList());
        List<View> items = report.findings().articles().stream()
                .map(own -> article(own, unsure))
                .toList();
        return View.of("items", items)
                .and("shown", items.size())
                .and("total", NumberFormats.count(report.articles(), report.noun()))
                .and("decides", decides());
    }

    /** Returns whether the model cleans, and the labels include the one that it drops. */
    private boolean decides() {
        return ModelLabels.of(report.model()).isCleaner()
                && report.labels().contains(report.model().policy().dropLabel());
    }

    private View article(List<Prediction> own, Map<String, List<Example>> unsure) {
        Article article = own.getFirst().example().article();
        Map<Integer, Prediction> rows = new HashMap<>();
        own.forEach(row -> rows.put(row.example().paragraph(), row));
        Set<Integer> unscored = new HashSet<>();
        unsure.getOrDefault(article.id(), List.of()).forEach(row -> unscored.add(row.paragraph()));
        List<View> paragraphs = new ArrayList<>();
        for (int p = 0; p < article.paragraphs().size(); p++) {
            Prediction row = rows.get(p);
            View view = row == null
                    ? View.of("unscored", unscored.contains(p) ? "unsure, not scored" : "no label")
                    : paragraph(row);
            paragraphs.add(view.and("text", Html.cut(article.text(p), CHARS)));
        }
        return View.of("id", name(own.getFirst().example()))
                .and("site", own.getFirst().example().site())
                .and(
                        "counts",
                        NumberFormats.count(own.size(), "row") + ", "
                                + NumberFormats.count(Findings.errors(own), "error"))
                .and("paragraphs", paragraphs);
    }

    private View paragraph(Prediction row) {
        Example example = row.example();
        DecisionPolicy policy = report.model().policy();
        List<String> dropLabels = report.model().dropLabels();
        boolean decides = decides();
        double probability = decides
                ? dropLabels.stream()
                        .mapToDouble(
                                label -> row.probabilities().get(report.labels().indexOf(label)))
                        .sum()
                : report.findings().confidence(row);
        Decision decision = dropLabels.size() > 1 ? policy.decide(probability) : row.decision(report.labels(), policy);
        String style = decides ? decision.name().toLowerCase(Locale.ROOT) : "none";
        String shown = NumberFormats.shortProbability(probability);
        String about = (decides ? decision + ", P(" + String.join(" or ", dropLabels) + ") " : row.label() + " ")
                + shown
                + "; actual: " + actual(example) + ". ";
        return View.of("style", style)
                .and("wrong", row.isWrong())
                .and("code", decides ? decision.name().substring(0, 1) : "")
                .and("probability", shown)
                .and("actual", actual(example))
                .and("reasons", about + reasons(example));
    }

    View errors() {
        List<View> worst = report.findings().worst().stream().map(this::error).toList();
        return View.of("worst", worst)
                .and("any", !worst.isEmpty())
                .and("few", worst.size() <= 5)
                .and("shown", worst.size())
                .and("total", NumberFormats.count(Findings.errors(report.predictions()), "error"));
    }

    private View error(Prediction row) {
        Example example = row.example();
        return View.of("id", name(example))
                .and("paragraph", example.article().paragraphs().size() == 1 ? "" : "" + example.paragraph())
                .and("site", example.site())
                .and("actual", actual(example))
                .and("predicted", row.label())
                .and(
                        "probability",
                        NumberFormats.shortProbability(report.findings().confidence(row)))
                .and("text", Html.cut(example.text(), ERROR_CHARS))
                .and("reasons", reasons(example));
    }

    /** Returns the ID of a paragraph's article, or the id of a text as in the file of predictions. */
    private String name(Example example) {
        return report.corpus().standalone()
                ? ids.withoutFolders(example)
                : example.article().id();
    }

    /** Returns the actual label and its kind, if any. */
    private static String actual(Example example) {
        return example.label() + (example.kind().isEmpty() ? "" : " (" + example.kind() + ")");
    }

    /** Lists the features for and against the label, strongest first. */
    private String reasons(Example example) {
        Explanation why = report.findings().why(example).orElse(null);
        if (why == null) {
            return "";
        }
        String against = reasons(why, reason -> reason.contribution() < 0);
        return "For " + why.label() + ": " + reasons(why, reason -> reason.contribution() >= 0) + "."
                + (against.equals(NOTHING) ? "" : " Against: " + against + ".");
    }

    private static String reasons(Explanation why, Predicate<Reason> which) {
        String words = why.reasons().stream()
                .filter(which)
                .map(reason -> FeatureDescriptions.of(reason).replace("\n", "␊"))
                .collect(Collectors.joining("; "));
        return words.isEmpty() ? NOTHING : words;
    }
}
