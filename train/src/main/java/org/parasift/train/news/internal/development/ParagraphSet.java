package org.parasift.train.news.internal.development;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.PairedComparison;
import org.parasift.train.eval.Prediction;
import org.parasift.train.io.Notices;
import org.parasift.train.io.Site;
import org.parasift.train.news.NewsData;

/** A table of labelled paragraphs, which measures boilerplate removal with the topic filter off. */
record ParagraphSet(String title, String file, Rows rows) implements DevelopmentSet {
    /** Selects the rows of a table and the column that names their site. */
    enum Rows {
        /** All rows, with a {@code site} column. */
        ALL,
        /** All rows, with a {@code source} column such as {@code cleaneval www.example.org}. */
        ALL_BY_SOURCE,
        /** The rows whose {@code licence} is {@code none}, which may be measured on but not trained on. */
        UNLICENSED
    }

    @Override
    public Optional<SetResult> compare(Path folder, ModelPair models, long seed, Notices notices) throws IOException {
        Corpus all = read(folder.resolve(file));
        notices.addAll(all.notices());
        all.requireArticles();
        all.requireLabels(NewsData.LABELS, "the built-in model", "");
        TrainingOverlap overlap = rows == Rows.UNLICENSED
                ? TrainingOverlap.ofSkippedRows(all, models)
                : TrainingOverlap.ofWholeFile(all, models);
        Corpus corpus = all.without(Set.copyOf(overlap.excluded()));
        if (!corpus.labels().equals(NewsData.LABELS)) {
            return Optional.empty();
        }
        PairedPredictions predictions =
                new PairedPredictions(decisions(models.a(), corpus), decisions(models.b(), corpus), Sites.of(corpus));
        PairedComparison comparison = predictions.compare(seed);
        List<Metric> metrics = List.of(
                Metric.f1("spam F1", comparison),
                Metric.mean("on-topic recall", predictions.hits(NewsData.ON_TOPIC), seed),
                Metric.meanOfSites("spam recall per site", predictions.hits(NewsData.SPAM), seed),
                Metric.averagePrecision(comparison));
        return Optional.of(new SetResult(
                title, file, comparison.articles(), comparison.units().all(), overlap, metrics));
    }

    private Corpus read(Path path) throws IOException {
        return switch (rows) {
            case ALL -> CorpusReader.readCsv(path, CsvColumns.USUAL);
            case ALL_BY_SOURCE -> readBySource(path);
            case UNLICENSED -> readUnlicensed(path);
        };
    }

    private static Corpus readBySource(Path path) throws IOException {
        Corpus corpus = CorpusReader.readCsv(path, columns("kind", "source"));
        List<Example> examples =
                corpus.examples().stream().map(row -> row.at(host(row.site()))).toList();
        return new Corpus(
                corpus.name(),
                corpus.file(),
                corpus.plain(),
                corpus.articles(),
                examples,
                corpus.hashes(),
                corpus.replaced(),
                corpus.notices());
    }

    private static String host(String source) {
        return Site.of(Map.of("site", source.substring(source.lastIndexOf(' ') + 1)), "", "");
    }

    private static Corpus readUnlicensed(Path path) throws IOException {
        // The licence is read in place of the kind, which no metric uses.
        Corpus corpus = CorpusReader.readCsv(path, columns("licence", "site"));
        return corpus.without(corpus.examples().stream()
                .filter(row -> !row.kind().equals("none"))
                .map(row -> row.article().id())
                .collect(Collectors.toSet()));
    }

    private static CsvColumns columns(String kind, String site) {
        return new CsvColumns("article", "paragraph", "label", "text", kind, "sure", site);
    }

    private static List<Prediction> decisions(ComparedModel model, Corpus corpus) {
        return Evaluation.decisions(model.classifier().anyTopic(), NewsData.LABELS, corpus.counted());
    }
}
