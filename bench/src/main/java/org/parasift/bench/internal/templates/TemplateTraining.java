package org.parasift.bench.internal.templates;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.parasift.bench.internal.templates.NamedRegression.Example;
import org.parasift.bench.internal.templates.TrainingRows.Row;
import org.parasift.bench.report.Table;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.template.Candidate;
import org.parasift.classify.internal.template.TemplateFeatures;
import org.parasift.classify.internal.template.TemplateModel;

/** Fits the {@link TemplateModel} with Tribuo. Its settings were selected by {@link #crossValidation}. */
public final class TemplateTraining {
    /** The inverse regularization strength. */
    private static final double COST = 0.3;

    /** Real lines count more than synthetic ones, especially if their site has enough articles to show how often they recur. */
    private static final double SMALL_SITE_WEIGHT = 2;

    private static final double LARGE_SITE_WEIGHT = 6;
    private static final int LARGE_SITE_ARTICLES = 12;

    /** Story text counts double, because losing it is the worse error. */
    private static final double STORY_WEIGHT = 2;

    /** A synthetic teaser is worded like story text, so a greater weight would put background sentences at risk. */
    private static final double TEASER_WEIGHT = 0.3;

    private final List<Occurrence> occurrences = new ArrayList<>();
    private final WordingTraining wording;
    private final SortedMap<String, String> hashes;
    private final double dropThreshold;

    /** One occurrence of a labelled line. */
    private record Occurrence(Row row, double score, Example example) {}

    TemplateTraining(List<Row> rows, WrittenLines written, SortedMap<String, String> hashes, double dropThreshold) {
        this.hashes = hashes;
        this.dropThreshold = dropThreshold;
        this.wording = new WordingTraining(rows, written);
        Map<String, Integer> lines = new HashMap<>();
        rows.forEach(row -> lines.merge(weightGroup(row), 1, Integer::sum));
        for (Row row : rows) {
            double weight = importance(row)
                    * (row.spam() ? 1 : STORY_WEIGHT)
                    * TrainingRows.siteFactor(lines.getOrDefault(weightGroup(row), 1));
            Map<String, Double> features = TemplateFeatures.of(row.candidate(), wording.outOfFold(row));
            for (double score : row.scores()) {
                Map<String, Double> own = new LinkedHashMap<>(features);
                own.put(TemplateFeatures.scoreFeature(row.candidate()), Candidate.logOdds(score));
                occurrences.add(new Occurrence(
                        row,
                        score,
                        new Example(own, row.spam(), weight / row.scores().size())));
            }
        }
    }

    /** Reads the training sites and scores their recurring lines with a classifier. */
    public static TemplateTraining of(SiteCorpora corpora, ParagraphClassifier classifier) throws IOException {
        WrittenLines written = corpora.written();
        List<Row> rows = TrainingRows.of(corpora.training(), written, classifier);
        return new TemplateTraining(
                rows, written, corpora.hashes(), classifier.model().policy().drop());
    }

    private static double importance(Row row) {
        if (row.kind().equals(TrainingSamples.REAL)) {
            boolean small = row.candidate().counts().site().articles() < LARGE_SITE_ARTICLES;
            return small ? SMALL_SITE_WEIGHT : LARGE_SITE_WEIGHT;
        }
        return row.kind().startsWith(TrainingSamples.TEASER) ? TEASER_WEIGHT : 1;
    }

    private static String weightGroup(Row row) {
        return row.site() + " " + row.kind().startsWith(TrainingSamples.REAL);
    }

    /** Returns the weights of the model for all sites, after a comment with the hashes of the training files. */
    public String weightsFile() {
        StringBuilder text =
                new StringBuilder("# Written by 'parasift bench templates --fit' from these files (SHA-256):\n");
        hashes.forEach((file, hash) -> text.append("# " + hash + " " + file + "\n"));
        Map<String, Double> weights = new HashMap<>(wording.weights());
        weights.putAll(fit(row -> true));
        return text + new TemplateModel(weights).format();
    }

    /** Reports how often templates drop the lines that the classifier alone keeps, on sites that were not trained on. */
    public Table crossValidation() {
        Map<String, double[]> droppedAndAll = new TreeMap<>();
        for (int fold = 0; fold < TrainingRows.FOLDS; fold++) {
            int heldOut = fold;
            TemplateModel model = new TemplateModel(fit(row -> row.fold() != heldOut));
            for (Occurrence one : occurrences) {
                if (one.row.fold() == heldOut && one.score < dropThreshold) {
                    String group = one.row.kind() + (one.row.spam() ? ": boilerplate" : ": story");
                    double[] sums = droppedAndAll.computeIfAbsent(group, absent -> new double[2]);
                    boolean dropped =
                            model.logOdds(one.example.features()) >= Candidate.logOdds(TemplateModel.THRESHOLD);
                    sums[0] += dropped ? one.example.weight() : 0;
                    sums[1] += one.example.weight();
                }
            }
        }
        List<List<Object>> rows = new ArrayList<>();
        droppedAndAll.forEach((group, sums) -> rows.add(List.of(group, Math.round(sums[1]), sums[0] / sums[1])));
        return new Table(
                "Cross-validation by site",
                "Recurring lines that the classifier alone keeps. The wording of a written phrase is scored by a model that"
                        + " was trained without it.",
                "Lines | Weight | Fraction dropped",
                rows);
    }

    private Map<String, Double> fit(Predicate<Row> selection) {
        List<Example> selected = occurrences.stream()
                .filter(one -> selection.test(one.row))
                .map(Occurrence::example)
                .toList();
        return NamedRegression.fit(selected, COST, 0);
    }
}
