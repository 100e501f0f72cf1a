package org.parasift.bench.internal.templates;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import org.parasift.bench.internal.templates.NamedRegression.Example;
import org.parasift.bench.internal.templates.TrainingRows.Row;
import org.parasift.classify.Template.Match;
import org.parasift.classify.internal.template.TemplateModel;
import org.parasift.classify.internal.template.Wording;

/**
 * Fits the first stage of the {@link TemplateModel}, which scores a line's {@link Wording}. The second stage is trained on
 * out-of-fold scores, so that it learns how far to trust the score of a new line. Owned by one thread.
 */
final class WordingTraining {
    private static final double COST = 3;

    /** A feature must be in one written phrase, two real lines or a few other sentences. */
    private static final double MIN_SUPPORT = 2.5;

    /** Smaller weights are left out of the file. */
    private static final double MIN_WEIGHT = 0.1;

    private static final double REAL_LINE_WEIGHT = 2;

    /** The intercept is fitted and then left out, so that a line without any known word scores 0. */
    private static final String INTERCEPT = "intercept";

    private final Wording wording = new Wording();
    private final List<InFold> examples = new ArrayList<>();
    private final List<TemplateModel> withoutFold = new ArrayList<>();

    private record InFold(Example example, int fold) {}

    WordingTraining(List<Row> rows, WrittenLines written) {
        for (WrittenLines.Text text : written.texts()) {
            Map<String, Double> features = wording.of(text.line(), Match.WORDS);
            add(features, text.spam(), text.weight(), foldOfText(features));
        }
        Set<Long> keys = new HashSet<>();
        List<Row> real = rows.stream()
                .filter(row -> row.kind().equals(TrainingSamples.REAL))
                .filter(row -> keys.add(row.candidate().counts().key()))
                .toList();
        Map<String, Integer> lines = new HashMap<>();
        real.forEach(row -> lines.merge(row.site(), 1, Integer::sum));
        for (Row row : real) {
            double weight = REAL_LINE_WEIGHT * TrainingRows.siteFactor(lines.getOrDefault(row.site(), 1));
            add(features(row), row.spam(), weight, row.fold());
        }
        for (int fold = 0; fold < TrainingRows.FOLDS; fold++) {
            int heldOut = fold;
            withoutFold.add(new TemplateModel(fit(own -> own != heldOut)));
        }
    }

    /** Returns the weights for all examples. */
    Map<String, Double> weights() {
        return fit(fold -> true);
    }

    /** Scores a row with a model that was trained without its written phrase, or else without its site. */
    double outOfFold(Row row) {
        Map<String, Double> features = features(row);
        int fold = row.kind().startsWith(TrainingSamples.WRITTEN) ? foldOfText(features) : row.fold();
        return withoutFold.get(fold).logOdds(features);
    }

    private Map<String, Double> features(Row row) {
        return wording.of(row.candidate().line(), row.candidate().counts().match());
    }

    private static int foldOfText(Map<String, Double> features) {
        return Math.floorMod(features.keySet().hashCode(), TrainingRows.FOLDS);
    }

    private void add(Map<String, Double> features, boolean spam, double weight, int fold) {
        Map<String, Double> all = new HashMap<>(features);
        all.put(INTERCEPT, 1.0);
        examples.add(new InFold(new Example(all, spam, weight), fold));
    }

    private Map<String, Double> fit(IntPredicate folds) {
        List<Example> selected = examples.stream()
                .filter(one -> folds.test(one.fold))
                .map(InFold::example)
                .toList();
        Map<String, Double> weights = NamedRegression.fit(selected, COST, MIN_SUPPORT);
        weights.remove(INTERCEPT);
        weights.values().removeIf(weight -> Math.abs(weight) < MIN_WEIGHT);
        return weights;
    }
}
