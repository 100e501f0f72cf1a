package org.parasift.train.internal.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Decisions;
import org.parasift.train.eval.Scores;

/** The data, its split, the decisions and the score tables. */
record DataSections(ReportData report) {
    private static final int SHOWN = 10;

    View data() {
        Corpus corpus = report.corpus();
        int all = report.predictions().size();
        // Articles whose rows are all unsure are counted so that the totals add up.
        int unsureArticles =
                corpus.articles().size() - Example.byArticle(corpus.counted()).size();
        List<String> leaked = report.evaluation().onTrainingData()
                ? List.of()
                : report.evaluation().leaked();
        Map<String, Long> counts = report.predictions().stream()
                .collect(Collectors.groupingBy(row -> row.example().label(), TreeMap::new, Collectors.counting()));
        List<View> shares = new ArrayList<>();
        counts.forEach((label, count) -> {
            double share = (double) count / all;
            shares.add(
                    View.bar(label, share, NumberFormats.grouped(count) + " (" + NumberFormats.percent(share) + ")"));
        });
        return View.of("bars", shares)
                .unlessZero(
                        "unsure", corpus.examples().size() - corpus.counted().size())
                .unlessZero("unsureArticles", corpus.standalone() ? 0 : unsureArticles, "further article")
                .and("split", report.split().map(DataSections::split))
                .and("leaked", String.join(", ", Phrases.first(SHOWN, leaked)))
                .and("decisions", report.removals().map(this::decisions));
    }

    private static View split(Split split) {
        return View.of("unit", split.name())
                .and("folds", NumberFormats.count(split.folds(), "fold"))
                .and("groups", NumberFormats.count(split.groups(), "group"));
    }

    private View decisions(Decisions counts) {
        DecisionPolicy policy = report.model().policy();
        List<List<String>> rows = new ArrayList<>();
        for (Decision decision : Decision.values()) {
            long all = counts.rows(decision);
            long spam = counts.spam(decision);
            if (decision != Decision.REVIEW || policy.review() < policy.drop() || all > 0) {
                rows.add(List.of(
                        decision.name(),
                        NumberFormats.grouped(all),
                        NumberFormats.grouped(spam),
                        NumberFormats.grouped(all - spam)));
            }
        }
        return View.table(List.of("decision", "rows", "actual " + policy.dropLabel(), "actual other"), rows);
    }

    View confusion() {
        Scores scores = report.evaluation().scores();
        List<View> matrix = new ArrayList<>();
        for (String actual : report.labels()) {
            double all = Math.max(1, scores.label(actual).support());
            List<View> cells = new ArrayList<>();
            for (String predicted : report.labels()) {
                long count = scores.count(actual, predicted);
                cells.add(View.of("style", actual.equals(predicted) ? "hit" : count > 0 ? "miss" : "zero")
                        .and("count", NumberFormats.grouped(count))
                        .and("percent", report.labels().size() <= 4 ? NumberFormats.percent(count / all) : ""));
            }
            matrix.add(View.of("name", actual).and("cells", cells));
        }
        List<List<String>> rows = new ArrayList<>();
        scores.perLabel()
                .forEach((label, of) -> rows.add(List.of(
                        label,
                        NumberFormats.score(of.precision()),
                        NumberFormats.score(of.recall()),
                        NumberFormats.score(of.f1()),
                        NumberFormats.grouped(of.support()))));
        String f1 = report.scoresLabels() && report.removals().isPresent() ? "label F1" : "F1";
        View perLabel = View.table(List.of("label", "precision", "recall", f1, "rows"), rows);
        List<List<String>> rules = new ArrayList<>();
        rules.add(rule("this model", scores));
        report.evaluation().baselines().forEach((name, of) -> rules.add(rule(name, of)));
        View baselines = View.table(
                List.of("classifier", "accuracy", "macro F1", report.ofSpam() ? report.f1Name() : "lowest F1"), rules);
        return View.of("matrix", matrix)
                .and("tables", List.of(perLabel, baselines))
                .and("accuracy", NumberFormats.score(scores.accuracy()) + Charts.interval(scores, "accuracy"))
                .and("macroF1", NumberFormats.score(scores.macroF1()) + Charts.interval(scores, "macroF1"));
    }

    private List<String> rule(String name, Scores scores) {
        double last = report.ofSpam()
                ? scores.label(ReportData.SPAM).f1()
                : scores.perLabel().values().stream()
                        .mapToDouble(Scores.PerLabel::f1)
                        .min()
                        .orElse(0);
        return List.of(
                name,
                NumberFormats.score(scores.accuracy()),
                NumberFormats.score(scores.macroF1()),
                NumberFormats.score(last));
    }
}
