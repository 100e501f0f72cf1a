package org.parasift.bench.quality;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.parasift.bench.report.Table;
import org.parasift.classify.Model;
import org.parasift.train.news.CrossValidation;
import org.parasift.train.news.NewsData;

/** Measures the contribution of each part of the recipe by training the same folds without it. */
final class Ablation {
    private Ablation() {}

    static Table table(
            ValidationResults reference,
            SortedMap<String, Function<NewsData, Model>> variants,
            int threads,
            Consumer<String> progress) {
        List<List<Object>> rows = new ArrayList<>();
        rows.add(row("all parts", reference));
        variants.forEach((name, trainer) -> {
            progress.accept(name);
            CrossValidation heldOut = CrossValidation.fit(reference.heldOut().folds(), trainer, threads, what -> {});
            rows.add(row(name, ValidationResults.of(heldOut, reference.sets(), reference.seed())));
        });
        StringBuilder head = new StringBuilder("Recipe");
        reference.sets().names().forEach(set -> head.append(" | " + set + ": average precision"));
        TestSplices.KINDS.forEach(kind -> head.append(" | B: " + kind));
        return new Table(
                "Ablation",
                "First stage only, trained once per row. Intervals are 95% intervals by article and exclude the variance of training.",
                head + " | B: " + TestSplices.TITLE + " dropped",
                rows);
    }

    private static List<Object> row(String name, ValidationResults results) {
        List<Object> row = new ArrayList<>(List.of(name));
        results.bySet()
                .values()
                .forEach(set -> row.add(SpamScores.of(set, results.seed()).averagePrecision()));
        results.spliced(TestSplices.LAYERED).values().forEach(kind -> row.add(results.dropped(kind)));
        return row;
    }
}
