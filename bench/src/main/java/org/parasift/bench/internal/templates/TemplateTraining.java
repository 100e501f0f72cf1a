package org.parasift.bench.internal.templates;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.parasift.bench.internal.templates.TrainingRows.Row;
import org.parasift.bench.report.Table;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.template.Candidate;
import org.parasift.classify.internal.template.TemplateFeatures;
import org.parasift.classify.internal.template.TemplateModel;
import org.parasift.train.fit.TwoClassRegression;

/** Fits the {@link TemplateModel} with Tribuo. Its settings were selected by {@link #crossValidation}. */
public final class TemplateTraining {
    /** The inverse regularization strength. */
    private static final double COST = 1;

    /** Scaling the words up regularizes them less than the other features. */
    private static final double WORD_SCALE = 3;

    /** A site with more real or synthetic lines counts only as the square root of their number. */
    private static final double LINES_PER_SITE = 12;

    /** Real lines count more than synthetic ones, especially if their site has enough articles to show how often they recur. */
    private static final double SMALL_SITE_WEIGHT = 2;

    private static final double LARGE_SITE_WEIGHT = 6;
    private static final int LARGE_SITE_ARTICLES = 12;

    /** Smaller weights are left out of the file. */
    private static final double MIN_WEIGHT = 0.05;

    private static final int FOLDS = 5;
    private static final long SEED = 1;

    private final List<Occurrence> occurrences = new ArrayList<>();
    private final SortedMap<String, String> hashes;
    private final double dropThreshold;

    /** One occurrence of a labelled line. */
    private record Occurrence(Row row, double score, Map<String, Double> features, double weight) {
        int fold() {
            return Math.floorMod(row.site().hashCode(), FOLDS);
        }
    }

    TemplateTraining(List<Row> rows, SortedMap<String, String> hashes, double dropThreshold) {
        this.hashes = hashes;
        this.dropThreshold = dropThreshold;
        Map<String, Integer> lines = new HashMap<>();
        rows.forEach(row -> lines.merge(weightGroup(row), 1, Integer::sum));
        TemplateFeatures features = new TemplateFeatures();
        for (Row row : rows) {
            double weight =
                    importance(row) * Math.min(1, Math.sqrt(LINES_PER_SITE / lines.getOrDefault(weightGroup(row), 1)));
            for (double score : row.scores()) {
                Map<String, Double> own = new LinkedHashMap<>(features.of(row.candidate()));
                own.put(TemplateFeatures.scoreFeature(row.candidate()), Candidate.logOdds(score));
                occurrences.add(
                        new Occurrence(row, score, own, weight / row.scores().size()));
            }
        }
    }

    /** Reads the training sites and scores their recurring lines with a classifier. */
    public static TemplateTraining of(SiteCorpora corpora, ParagraphClassifier classifier) throws IOException {
        List<Row> rows = TrainingRows.of(corpora.training(), corpora.written(), classifier);
        return new TemplateTraining(
                rows, corpora.hashes(), classifier.model().policy().drop());
    }

    private static double importance(Row row) {
        if (!row.kind().equals(TrainingSamples.REAL)) {
            return 1;
        }
        return row.candidate().counts().site().articles() < LARGE_SITE_ARTICLES ? SMALL_SITE_WEIGHT : LARGE_SITE_WEIGHT;
    }

    private static String weightGroup(Row row) {
        return row.site() + " " + row.kind().startsWith(TrainingSamples.REAL);
    }

    /** Returns the weights of the model for all sites, after a comment with the hashes of the training files. */
    public String weightsFile() {
        StringBuilder text =
                new StringBuilder("# Written by 'parasift bench templates --fit' from these files (SHA-256):\n");
        hashes.forEach((file, hash) -> text.append("# " + hash + " " + file + "\n"));
        return text + fit(occurrence -> true).format();
    }

    /** Reports how often templates drop the lines that the classifier alone keeps, on sites that were not trained on. */
    public Table crossValidation() {
        Map<String, double[]> droppedAndAll = new TreeMap<>();
        for (int fold = 0; fold < FOLDS; fold++) {
            int heldOut = fold;
            TemplateModel model = fit(occurrence -> occurrence.fold() != heldOut);
            for (Occurrence one : occurrences) {
                if (one.fold() == heldOut && one.score < dropThreshold) {
                    String group = one.row.kind() + (one.row.spam() ? ": boilerplate" : ": story");
                    double[] sums = droppedAndAll.computeIfAbsent(group, absent -> new double[2]);
                    boolean dropped = model.logOdds(one.features) >= Candidate.logOdds(TemplateModel.THRESHOLD);
                    sums[0] += dropped ? one.weight : 0;
                    sums[1] += one.weight;
                }
            }
        }
        List<List<Object>> rows = new ArrayList<>();
        droppedAndAll.forEach((group, sums) -> rows.add(List.of(group, Math.round(sums[1]), sums[0] / sums[1])));
        return new Table(
                "Cross-validation by site",
                "Recurring lines that the classifier alone keeps. The written phrases occur in every fold, so their results"
                        + " are optimistically biased.",
                "Lines | Weight | Fraction dropped",
                rows);
    }

    private TemplateModel fit(Predicate<Occurrence> selection) {
        List<Occurrence> selected = occurrences.stream().filter(selection).toList();
        Map<String, Integer> columns = columns(selected);
        TwoClassRegression regression = new TwoClassRegression(columns.size());
        for (Occurrence one : selected) {
            List<String> names = one.features.keySet().stream()
                    .filter(columns::containsKey)
                    .sorted()
                    .toList();
            int[] indices = new int[names.size()];
            float[] values = new float[names.size()];
            for (int i = 0; i < indices.length; i++) {
                String name = names.get(i);
                indices[i] = columns.getOrDefault(name, 0);
                values[i] = (float) (scale(name) * one.features.getOrDefault(name, 0.0));
            }
            regression.add(indices, values, one.row.spam(), one.weight);
        }
        double[] fitted = regression.fit(COST, SEED);
        Map<String, Double> weights = new HashMap<>();
        columns.forEach((name, column) -> weights.put(name, scale(name) * fitted[column]));
        weights.entrySet().removeIf(entry -> isWord(entry.getKey()) && Math.abs(entry.getValue()) < MIN_WEIGHT);
        return new TemplateModel(weights);
    }

    /** Numbers the features in sorted order. A word must be in a written phrase or in the real lines of two sites. */
    private static Map<String, Integer> columns(List<Occurrence> occurrences) {
        Map<String, Integer> columns = new TreeMap<>();
        Map<String, Set<String>> sitesOfWord = new HashMap<>();
        for (Occurrence one : occurrences) {
            for (String name : one.features.keySet()) {
                Set<String> sites = sitesOfWord.computeIfAbsent(name, absent -> new HashSet<>());
                if (one.row.kind().equals(TrainingSamples.REAL)) {
                    sites.add(one.row.site());
                }
                if (!isWord(name) || sites.size() > 1 || one.row.kind().equals(TrainingSamples.WRITTEN)) {
                    columns.put(name, 0);
                }
            }
        }
        int next = 0;
        for (Map.Entry<String, Integer> column : columns.entrySet()) {
            column.setValue(next++);
        }
        return columns;
    }

    private static double scale(String feature) {
        return isWord(feature) ? WORD_SCALE : 1;
    }

    private static boolean isWord(String feature) {
        return feature.startsWith(TemplateFeatures.WORD);
    }
}
