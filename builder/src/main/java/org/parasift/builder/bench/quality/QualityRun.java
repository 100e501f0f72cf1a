package org.parasift.builder.bench.quality;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.builder.data.LabelFiles;
import org.parasift.builder.data.NewsData;
import org.parasift.builder.development.DevelopmentComparison;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.eval.Predictions;

/**
 * Scores the built-in model on articles and pages that it was not trained on, and on its training data.
 *
 * @param folder the data folder
 * @param labels the label files for its training articles
 * @param seeds the folder of seed articles
 * @param quick whether to score only a few articles
 * @param seed the random seed for splices and bootstraps
 */
public record QualityRun(Path folder, LabelFiles labels, Path seeds, boolean quick, long seed) {
    /**
     * Scores the model.
     *
     * @param ablation whether to mask each group of the network's inputs too
     * @param progress receives a message before each step
     */
    public ScoreReport run(boolean ablation, Consumer<String> progress) throws IOException {
        progress.accept("reading " + folder);
        UnseenArticles articles = UnseenArticles.read(folder, quick);
        SortedMap<String, String> hashes = new TreeMap<>(articles.hashes());
        ParagraphClassifier classifier =
                ParagraphClassifier.of(ParagraphClassifier.builtIn().model().anySubject());
        Map<String, List<Prediction>> sets = articles.predict(classifier);
        UnseenData unseen = new UnseenData(classifier, seed);
        TrainingTables training = new TrainingTables(folder, labels, classifier, quick, seed);

        String method = UnseenArticles.CAVEAT
                + "\n\nThe articles are rebuilt from their labelled lines, without blank lines. These affect which lines"
                + " are joined into one paragraph, so the scores differ from those of `bench templates`, which cleans"
                + " the articles as they were scraped.";
        List<Table> tables = new ArrayList<>();
        tables.add(DetailTables.metrics("Held-out sites", method, sets, seed)
                .withChart("Spam F1, higher is better", "F1", "Classifier", "Set"));
        progress.accept("training label files");
        tables.add(training.labelFiles(hashes));
        tables.add(DetailTables.kinds(sets));
        progress.accept("other languages");
        tables.addAll(training.otherLanguages(hashes));
        tables.add(spliced(articles, classifier));
        if (Files.exists(folder.resolve(DevelopmentComparison.UNRELATED))) {
            progress.accept("advertisements and soft news");
            tables.add(UnrelatedTable.of(folder, seed));
        }
        tables.add(UnseenData.seeds(CorpusReader.readSeeds(seeds)));
        Path pageFile = folder.resolve("pages-eval.csv");
        if (Files.exists(pageFile)) {
            progress.accept("pages from other collections");
            Corpus pages = CorpusReader.readCsv(pageFile, CsvColumns.USUAL);
            hashes.putAll(pages.sha256ByFile());
            tables.add(unseen.pages(pages));
        }
        if (ablation) {
            tables.add(new Ablation(articles, seed).inputs(progress));
        }
        tables.add(DetailTables.worst(sets, classifier));

        SpamScores english = SpamScores.of(sets.values().iterator().next(), seed);
        return new ScoreReport(
                        "quality", "Accuracy of the network", tables, hashes, articles.describe() + "; seed " + seed)
                .withFinding(
                        "On the English development sites, read without blank lines, spam F1 is %.3f and on-topic recall is %.1f%%.",
                        english.f1().value(), 100 * english.kept().value());
    }

    private Table spliced(UnseenArticles articles, ParagraphClassifier classifier) {
        List<List<Object>> rows = new ArrayList<>();
        StringBuilder text =
                new StringBuilder("Text from unrelated articles, inserted into the topic model's development articles"
                        + " by generators that are not used in training. Dropping a true title is an error.");
        for (TestSplices generator : TestSplices.values()) {
            List<Prediction> all =
                    Predictions.decisions(classifier, NewsData.LABELS, articles.inserted(generator, seed));
            TestSplices.byKind(all)
                    .forEach((kind, own) -> rows.add(List.of(
                            generator.title, kind, own.size(), own.isEmpty() ? "–" : SpamScores.dropped(own, seed))));
            text.append("\n\nGenerator " + generator.title + " " + generator.description);
        }
        return new Table("Spliced articles", text.toString(), "Generator | Kind | Rows | Dropped", rows);
    }
}
