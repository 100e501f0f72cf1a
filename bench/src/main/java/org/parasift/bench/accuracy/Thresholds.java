package org.parasift.bench.accuracy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.parasift.classify.internal.parts.multilabel.LabelRule;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.eval.MultiLabelScores;

/**
 * Selects labels from a baseline's margins. As in Parasift's own models, the threshold falls with the rarity of the
 * label, so that the comparison does not favour Parasift merely because it tunes its thresholds.
 *
 * @param rule applies to the most frequent label
 * @param bonus how much lower the threshold is for a label with one training text
 */
record Thresholds(LabelRule rule, double bonus) {
    /** The classifier's own decision boundary. */
    static final Thresholds DEFAULT = new Thresholds(new LabelRule(0, false), 0);

    /** The grid has thresholds from -1 to 1 and bonuses from 0 to 1. */
    private static final int THRESHOLD_STEPS = 20;

    private static final int BONUS_STEPS = 10;

    /** Thresholds and the mean of their micro and macro F1. */
    record Choice(Thresholds thresholds, double objective) {}

    /** Finds the best thresholds for held-out margins; the first ones in a tie. */
    static Choice search(List<double[]> margins, List<List<String>> actual, MultiLabelCorpus train) {
        return grid().parallelStream()
                .map(thresholds -> {
                    MultiLabelScores scores = MultiLabelScores.of(actual, thresholds.select(margins, train));
                    return new Choice(thresholds, (scores.microF1() + scores.macroF1()) / 2);
                })
                .max(Comparator.comparingDouble(Choice::objective))
                .orElseThrow();
    }

    private static List<Thresholds> grid() {
        List<Thresholds> grid = new ArrayList<>();
        for (int bonus = 0; bonus <= BONUS_STEPS; bonus++) {
            for (int step = -THRESHOLD_STEPS; step <= THRESHOLD_STEPS; step++) {
                for (boolean atLeastOne : List.of(false, true)) {
                    LabelRule rule = new LabelRule((double) step / THRESHOLD_STEPS, atLeastOne);
                    grid.add(new Thresholds(rule, (double) bonus / BONUS_STEPS));
                }
            }
        }
        return grid;
    }

    /** Returns the labels of each text. Its margins are in the order of the training set's labels. */
    List<List<String>> select(List<double[]> margins, MultiLabelCorpus train) {
        double[] rarity = rarity(train);
        double[] shifted = new double[rarity.length];
        List<List<String>> selected = new ArrayList<>();
        for (double[] ofText : margins) {
            Arrays.setAll(shifted, label -> ofText[label] + bonus * rarity[label]);
            selected.add(Arrays.stream(rule.select(shifted))
                    .mapToObj(train.labels()::get)
                    .toList());
        }
        return selected;
    }

    /** Returns 0 for the most frequent label and 1 for a label with one text, on a logarithmic scale. */
    private static double[] rarity(MultiLabelCorpus train) {
        int[] support = new int[train.labels().size()];
        for (int text = 0; text < train.size(); text++) {
            train.labels(text).forEach(label -> support[train.labels().indexOf(label)]++);
        }
        double logMax = StrictMath.log(Math.max(2, Arrays.stream(support).max().orElse(0)));
        return Arrays.stream(support)
                .mapToDouble(texts -> 1 - StrictMath.log(texts) / logMax)
                .toArray();
    }

    String description() {
        String text = NumberFormats.fixed(rule.threshold(), 2);
        if (bonus > 0) {
            text += String.format(Locale.ROOT, ", falling to %.2f for the rarest labels", rule.threshold() - bonus);
        }
        return rule.atLeastOne() ? text + "; at least one label" : text;
    }
}
