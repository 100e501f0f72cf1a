package org.parasift.bench.quality;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.parasift.bench.report.TableValue.Estimate;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.news.HeldOutSets;
import org.parasift.train.news.NewsData;
import org.parasift.train.news.NewsFolds;

/** Scores cross-validated models on the same held-out rows, each at the threshold that gives the same on-topic recall. */
final class VariantScorer {
    static final double ON_TOPIC_RECALL = 0.995;

    private final List<Fold> folds = new ArrayList<>();
    private final LabelledSets sets;
    private final long seed;

    /** The certain rows that a fold holds out. */
    private record Fold(
            List<Example> articles,
            List<Example> pages,
            List<Example> unrelated,
            List<Example> repeated,
            List<Example> unusual,
            List<Example> layered) {}

    /**
     * The accuracy of one variant.
     *
     * @param threshold the uncalibrated drop threshold
     * @param articles the metrics of the labelled articles
     * @param pages the metrics of whole pages
     * @param unrelated the fraction of inserted paragraphs from other articles that are removed
     * @param repeated the fraction of inserted copies of the title that are removed
     * @param unusual the metrics of synthetic articles with unusual story text and scraping defects
     * @param details the results for each label file and kind of inserted text, by column title
     */
    record Accuracy(
            double threshold,
            Scores articles,
            Scores pages,
            double unrelated,
            double repeated,
            Scores unusual,
            Map<String, Estimate> details) {}

    /** Collects the rows; {@code foreign} has paragraphs in other languages, which are quoted in synthetic articles. */
    VariantScorer(NewsFolds sites, HeldOutSets heldOut, LabelledSets sets, List<String> foreign, long seed) {
        this.sets = sets;
        this.seed = seed;
        List<Example> pages = heldOut.sets().entrySet().stream()
                .filter(set -> set.getKey().startsWith("pages"))
                .flatMap(set -> set.getValue().stream())
                .filter(Example::counts)
                .toList();
        for (int fold = 0; fold < sites.folds(); fold++) {
            int own = fold;
            HeldOutPools pools = HeldOutPools.of(sites, fold, sets);
            List<Example> spliced = new ArrayList<>();
            for (TestSplices generator : TestSplices.values()) {
                spliced.addAll(generator.make(pools, seed));
            }
            folds.add(new Fold(
                    sites.labelled(fold).stream().filter(Example::counts).toList(),
                    pages.stream()
                            .filter(row -> sites.foldOfSite(row.site()) == own)
                            .toList(),
                    ofKinds(spliced, TestSplices.PROSE),
                    ofKinds(spliced, List.of(TestSplices.REPEATED)),
                    HeldOutSets.unusual(sites, fold, foreign, seed),
                    TestSplices.LAYERED.make(pools, seed).stream()
                            .filter(Example::counts)
                            .toList()));
        }
    }

    private static List<Example> ofKinds(List<Example> rows, List<String> kinds) {
        return rows.stream()
                .filter(row -> row.counts() && kinds.contains(row.kind()))
                .toList();
    }

    /** Scores one model per fold. */
    Accuracy score(List<Model> models) {
        List<Prediction> articles = ofAllFolds(fold -> Evaluation.predictions(
                ParagraphClassifier.of(models.get(fold)), NewsData.LABELS, folds.get(fold).articles));
        double threshold = Math.min(1, Scores.thresholdKeeping(NewsData.LABELS, articles, ON_TOPIC_RECALL));
        List<Model> tuned =
                models.stream().map(model -> model.withDropThreshold(threshold)).toList();
        List<Prediction> decided = articles.stream()
                .map(row -> row.decided(NewsData.LABELS, tuned.get(0).policy()))
                .toList();
        return new Accuracy(
                threshold,
                Scores.of(NewsData.LABELS, decided, 0, Intervals.NONE),
                scores(tuned, fold -> folds.get(fold).pages),
                scores(tuned, fold -> folds.get(fold).unrelated).accuracy(),
                scores(tuned, fold -> folds.get(fold).repeated).accuracy(),
                scores(tuned, fold -> folds.get(fold).unusual),
                details(tuned, decided));
    }

    private Map<String, Estimate> details(List<Model> models, List<Prediction> articles) {
        Map<String, Estimate> details = new LinkedHashMap<>();
        sets.bySet(articles)
                .forEach((set, rows) -> details.put(
                        set + ": average precision", SpamScores.of(rows, seed).averagePrecision()));
        Map<String, List<Prediction>> inserted = TestSplices.byKind(decisions(models, fold -> folds.get(fold).layered));
        inserted.forEach((kind, rows) -> {
            String title = kind.equals(TestSplices.TITLE) ? kind + " dropped" : kind;
            details.put(TestSplices.LAYERED.title + ": " + title, SpamScores.dropped(rows, seed));
        });
        return details;
    }

    private Scores scores(List<Model> models, IntFunction<List<Example>> rows) {
        return Scores.of(NewsData.LABELS, decisions(models, rows), 0, Intervals.NONE);
    }

    private List<Prediction> decisions(List<Model> models, IntFunction<List<Example>> rows) {
        return ofAllFolds(fold ->
                Evaluation.decisions(ParagraphClassifier.of(models.get(fold)), NewsData.LABELS, rows.apply(fold)));
    }

    private List<Prediction> ofAllFolds(IntFunction<List<Prediction>> predictions) {
        return IntStream.range(0, folds.size())
                .parallel()
                .mapToObj(predictions)
                .flatMap(List::stream)
                .toList();
    }
}
