package org.parasift.builder.bench.quality;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;

/**
 * Measures the accuracy and the time that each part of the built-in model adds, without retraining.
 *
 * @param folder the data folder
 * @param quick whether to run a smoke test, with a few articles and rounds of timing
 */
public record CostBenefitRun(Path folder, boolean quick) {
    /** The web pages on which the rules for markup are timed, in the data folder. */
    public static final String PAGES = "html/html-dev.jsonl.xz";

    private static final String PRECISION = "English sites: average precision";
    private static final long SEED = 1;

    /** Scores and times all variants. */
    public ScoreReport run(Consumer<String> progress) throws IOException {
        UnseenArticles articles = UnseenArticles.read(folder, quick);
        Ablation ablation = new Ablation(articles, SEED);
        Table inputs = ablation.inputs(progress);
        List<Table> tables = new ArrayList<>();
        tables.add(inputs.withChart("Average precision in English, higher is better", PRECISION, "Recipe"));
        tables.add(ablation.rules());

        progress.accept("timing");
        List<Article> english = articles.sets().values().iterator().next().stream()
                .map(Example::article)
                .distinct()
                .toList();
        tables.addAll(new CostTables(english, folder.resolve(PAGES), quick).all());

        List<TableValue> worst = Collections.min(
                inputs.rows().subList(1, inputs.rows().size()),
                Comparator.comparingDouble(row -> precision(inputs, row)));
        return new ScoreReport(
                        "costs",
                        "Cost and benefit of the model's parts",
                        tables,
                        articles.hashes(),
                        articles.describe())
                .withFinding(
                        "On the English development sites, average precision is %.3f with the whole network, and lowest (%.3f) %s.",
                        precision(inputs, inputs.rows().getFirst()),
                        precision(inputs, worst),
                        inputs.cell(worst, "Recipe").text());
    }

    private static double precision(Table table, List<TableValue> row) {
        return table.cell(row, PRECISION).estimate().orElseThrow().value();
    }
}
