package org.parasift.train.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;
import org.parasift.train.report.internal.Html;

/** The articles with the most errors, with each paragraph's probability and decision. */
record ArticleSection(ReportData report) {
    private static final int CHARS = 1500;

    View view() {
        Corpus corpus = report.corpus();
        List<View> items = new ArrayList<>();
        Map<String, Set<Integer>> unscored = corpus.examples().stream()
                .filter(row -> !row.counts())
                .collect(Collectors.groupingBy(
                        row -> row.article().id(), Collectors.mapping(Example::paragraph, Collectors.toSet())));
        for (List<Prediction> own : report.findings().articles()) {
            items.add(article(
                    own, unscored.getOrDefault(own.get(0).example().article().id(), Set.of())));
        }
        return View.of("items", items)
                .and("shown", items.size())
                .and("total", Figures.count(report.articles(), report.noun()))
                .and("decides", decides());
    }

    /** Returns whether the labels include the one that the model drops. */
    private boolean decides() {
        return report.labels().contains(report.model().policy().dropLabel());
    }

    private View article(List<Prediction> own, Set<Integer> unscored) {
        Article article = own.get(0).example().article();
        Map<Integer, Prediction> rows = new HashMap<>();
        own.forEach(row -> rows.put(row.example().paragraph(), row));
        List<View> paragraphs = new ArrayList<>();
        for (int p = 0; p < article.paragraphs().size(); p++) {
            Prediction row = rows.get(p);
            View view = row == null
                    ? View.of("unscored", unscored.contains(p) ? "unsure, not scored" : "no label")
                    : paragraph(row);
            paragraphs.add(view.and("text", Html.cut(article.text(p), CHARS)));
        }
        return View.of("id", article.id())
                .and("site", own.get(0).example().site())
                .and("counts", Figures.count(own.size(), "row") + ", " + Figures.count(Findings.errors(own), "error"))
                .and("paragraphs", paragraphs);
    }

    private View paragraph(Prediction row) {
        Example example = row.example();
        DecisionPolicy policy = report.model().policy();
        boolean decides = decides();
        boolean wrong = row.isWrong();
        double probability = decides
                ? row.probabilities().get(report.labels().indexOf(policy.dropLabel()))
                : report.findings().confidence(row);
        Decision decision = row.decision(report.labels(), policy);
        String style = decides ? decision.name().toLowerCase(Locale.ROOT) : "none";
        String shown = Figures.probability(probability);
        String about = (decides ? decision + ", P(" + policy.dropLabel() + ") " : row.label() + " ")
                + shown
                + "; actual: " + ErrorSection.truth(example) + ". ";
        return View.of("style", style)
                .and("wrong", wrong)
                .and("code", decides ? decision.name().substring(0, 1) : "")
                .and("probability", shown)
                .and("actual", ErrorSection.truth(example))
                .and(
                        "reasons",
                        about
                                + report.findings()
                                        .why(example)
                                        .map(ErrorSection::reasons)
                                        .orElse(""));
    }
}
