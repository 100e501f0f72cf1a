package org.parasift.bench.quality;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.parasift.bench.report.Measurement;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sketches;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.cache.StageCache;
import org.parasift.train.news.BuiltInTraining;
import org.parasift.train.news.CrossValidation;
import org.parasift.train.news.HeldOutSets;
import org.parasift.train.news.LabelFiles;
import org.parasift.train.news.NewsData;
import org.parasift.train.news.NewsDataReader;
import org.parasift.train.news.NewsDecisions;
import org.parasift.train.news.NewsFolds;
import org.parasift.train.news.OtherLanguageTraining;

/**
 * Cross-validates the built-in paragraph model by site. A model fitted on all data is also scored on the seeds and on pages from
 * other collections, neither of which is trained on.
 *
 * @param labels the label files for its articles
 * @param seeds the folder of seed articles
 * @param folds the number of folds
 * @param threads the number of models to fit in parallel
 * @param seed the random seed for folds, splices and bootstraps
 * @param kept the folder that caches models between runs, if any
 */
public record QualityRun(
        Path folder, LabelFiles labels, Path seeds, int folds, int threads, long seed, Optional<Path> kept) {
    /** The shortest paragraph in another language that is quoted in a synthetic article. */
    private static final int QUOTATION = 80;

    /**
     * Trains and scores the models. The speed and commit are no longer part of the report.
     *
     * @deprecated Use {@link #run(RecipeVariants, boolean, Consumer)}.
     */
    @Deprecated(since = "0.2.0")
    @SuppressWarnings("InlineMeSuggester") // the annotation would be a new dependency
    public ScoreReport run(
            Optional<Measurement> speed,
            RecipeVariants recipe,
            boolean ablation,
            String commit,
            Consumer<String> progress)
            throws IOException {
        return run(recipe, ablation, progress);
    }

    /**
     * Trains and scores the models.
     *
     * @param recipe the training settings
     * @param ablation whether to add the first-stage variants of the {@link CostBenefitRun}
     * @param progress receives a message before each step
     */
    public ScoreReport run(RecipeVariants recipe, boolean ablation, Consumer<String> progress) throws IOException {
        progress.accept("reading " + folder);
        NewsData all = NewsDataReader.read(folder, labels);
        LabelledSets sets = LabelledSets.read(folder, labels, all.labelled());
        NewsFolds sites = NewsFolds.bySite(all, folds, seed);
        List<Model> models = BuiltInTraining.models(sites, recipe.settings(), seed, threads, kept, progress);
        CrossValidation bySite = CrossValidation.of(sites, models.subList(0, folds));
        ValidationResults results = ValidationResults.of(bySite, sets, seed);
        NewsDecisions decisions = results.decisions();
        UnseenData unseen = new UnseenData(ParagraphClassifier.of(decisions.applyTo(models.get(folds))), seed);
        HeldOutSets heldOut = HeldOutSets.read(folder, all);
        Map<String, List<Prediction>> main = heldOut.predict(bySite, decisions);

        List<Table> tables = new ArrayList<>();
        tables.add(DetailTables.metrics(
                        "Held-out sites", "Articles and pages that were not selected for their content.", main, seed)
                .withChart("Spam F1, higher is better", "F1", "Classifier", "Set"));
        tables.add(DetailTables.metrics(
                "Training label files",
                "Except for articles-dev, articles-other and drawn, these articles were selected for being difficult.",
                results.bySet(),
                seed));
        tables.add(DetailTables.kinds(main));
        progress.accept("other languages");
        OtherLanguageTraining languages = new OtherLanguageTraining(folder, labels, all, seed);
        tables.addAll(OtherLanguages.tables(languages, decisions.applyTo(models.get(folds)), seed));
        progress.accept("hand-set rules");
        List<String> foreign = quotations(
                languages.texts().stream().flatMap(text -> text.rows().stream()).toList());
        tables.add(RuleAblation.table(results, foreign));
        tables.add(spliced(results));
        tables.add(unseen.seeds(CorpusReader.readSeeds(seeds)));
        Path pages = folder.resolve("pages-eval.csv");
        if (Files.exists(pages)) {
            progress.accept("pages from other collections");
            tables.add(unseen.pages(CorpusReader.readCsv(pages, CsvColumns.USUAL), known(all)));
        }
        if (ablation) {
            VariantScorer scorer = new VariantScorer(sites, heldOut, sets, foreign, seed);
            Ablation variants = new Ablation(sites, scorer, StageCache.in(kept, progress), threads, progress);
            tables.add(Ablation.table(variants.measure(variants.firstStage(recipe, sets, seed))));
        }
        tables.add(DetailTables.worst(results));
        SpamScores older = SpamScores.of(main.values().iterator().next(), seed);
        return new ScoreReport("quality", "Accuracy of the tree model", tables, all.hashes(), describe(all, sets))
                .withFinding(
                        "On older articles from held-out sites, spam F1 is %.3f and on-topic recall is %.1f%%.",
                        older.f1().value(), 100 * older.kept().value());
    }

    /** Selects the story paragraphs that synthetic articles can quote. */
    static List<String> quotations(List<Example> rows) {
        return rows.stream()
                .filter(row ->
                        row.counts() && !NewsData.isSpam(row) && row.text().length() > QUOTATION)
                .map(Example::text)
                .toList();
    }

    /** Sketches the articles and pages that trained the final model. */
    private static Sketches known(NewsData data) {
        return Sketches.of(Stream.concat(data.labelled().stream(), data.pages().stream())
                .map(Example::article)
                .distinct()
                .toList());
    }

    private Table spliced(ValidationResults results) {
        List<List<Object>> rows = new ArrayList<>();
        StringBuilder text =
                new StringBuilder("Text from unrelated articles, inserted into held-out articles of " + LabelledSets.DEV
                        + " by generators that are not used in training. Dropping a true title is an error.");
        for (TestSplices generator : TestSplices.values()) {
            results.spliced(generator)
                    .forEach((kind, predictions) -> rows.add(
                            List.of(generator.title, kind, predictions.size(), SpamScores.dropped(predictions, seed))));
            text.append(" " + generator.title + ": " + generator.description + ".");
        }
        return new Table("Spliced articles", text.toString(), "Generator | Kind | Rows | Dropped", rows);
    }

    private String describe(NewsData all, LabelledSets sets) {
        long counted = all.labelled().stream().filter(Example::counts).count();
        return counted + " labelled paragraphs (" + String.join(", ", sets.names()) + "), "
                + all.pages().stream().filter(Example::counts).count() + " lines of pages, "
                + all.raw().size() + " unlabelled articles, " + all.headlines().size() + " headlines; "
                + folds + " folds, seed " + seed;
    }
}
