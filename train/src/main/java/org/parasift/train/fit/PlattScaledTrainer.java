package org.parasift.train.fit;

import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Link;

/**
 * Trains support vector machines that output probabilities. {@link PlattScaling} fits {@code logistic(slope * margin + intercept)}
 * to each label's margins on held-out articles. The slope and intercept are folded into the weights, so that scores are log-odds.
 */
final class PlattScaledTrainer {
    private static final int FOLDS = 3;

    /** With this many rows of every label, only one of three folds is held out, since it has a hundred rows of each. */
    private static final int ENOUGH_FOR_ONE_FOLD = 300;

    private PlattScaledTrainer() {}

    static LinearFit train(TrainerSpec.LibLinear spec, FeatureMatrix rows, long seed) {
        int labels = rows.labels.size();
        Optional<OneVsRest.Solved> solved = new OneVsRest(rows, spec, seed).solve();
        LinearFit fitted = solved.map(OneVsRest.Solved::fit).orElseGet(() -> LibLinearTrainer.train(spec, rows, seed));
        double[] @Nullable [] margins =
                heldOut(rows, seed, fitted, left -> solved.flatMap(answer -> answer.without(left))
                        .<IntFunction<double[]>>map(part -> part::scores)
                        .orElseGet(() -> without(left, spec, rows, seed)));
        double[] slope = new double[labels];
        double[] intercept = new double[labels];
        int[] held =
                IntStream.range(0, rows.size()).filter(r -> margins[r] != null).toArray();
        for (int l = 0; l < labels; l++) {
            boolean[] truth = new boolean[held.length];
            double[] margin = new double[held.length];
            for (int i = 0; i < held.length; i++) {
                double[] of = margins[held[i]];
                truth[i] = rows.label[held[i]] == l;
                margin[i] = of == null ? 0 : of[l];
            }
            double[] line = PlattScaling.line(margin, truth);
            slope[l] = line[0];
            intercept[l] = line[1];
        }
        if (labels == 2) {
            // The margins are opposite, so the second curve follows from the first exactly.
            slope[1] = slope[0];
            intercept[1] = -intercept[0];
        }
        double[] bias = new double[labels];
        double[] weights = fitted.weights; // changed in place: with many labels a copy would need much memory
        for (int i = 0; i < weights.length; i++) {
            weights[i] *= slope[i % labels];
        }
        Arrays.setAll(bias, l -> slope[l] * fitted.bias[l] + intercept[l]);
        return new LinearFit(Link.ONE_VS_REST, bias, weights);
    }

    /** Returns the margins of any row under a LibLinear model trained without the held-out rows. */
    private static IntFunction<double[]> without(
            boolean[] left, TrainerSpec.LibLinear spec, FeatureMatrix rows, long seed) {
        int[] kept = IntStream.range(0, left.length).filter(r -> !left[r]).toArray();
        LinearFit part = LibLinearTrainer.train(spec, rows.subset(kept), seed);
        return row -> part.scores(rows, row);
    }

    /** Returns the margins of held-out rows under a model trained without their article; null for rows not held out. */
    private static double[] @Nullable [] heldOut(
            FeatureMatrix rows, long seed, LinearFit fitted, Function<boolean[], IntFunction<double[]>> without) {
        int begin = new SplittableRandom(seed).nextInt(FOLDS);
        int[] fold = folds(rows, rows.group, begin);
        if (!everyLabelIsInEveryTraining(rows, fold)) {
            fold = folds(rows, IntStream.range(0, rows.size()).toArray(), begin);
        }
        double[] @Nullable [] margins = new double[rows.size()][];
        if (!everyLabelIsInEveryTraining(rows, fold)) {
            // A label has one or two rows, so nothing can be held out: margins on the training rows are used.
            Arrays.setAll(margins, r -> fitted.scores(rows, r));
            return margins;
        }
        int tried = Arrays.stream(rows.support()).min().orElse(0) >= ENOUGH_FOR_ONE_FOLD ? 1 : FOLDS;
        for (int f = 0; f < tried; f++) {
            boolean[] left = new boolean[fold.length];
            for (int r = 0; r < left.length; r++) {
                left[r] = fold[r] == f;
            }
            IntFunction<double[]> part = without.apply(left);
            for (int r = 0; r < left.length; r++) {
                if (left[r]) {
                    margins[r] = part.apply(r);
                }
            }
        }
        return margins;
    }

    /** Assigns groups to folds in turn, stratified by their first label. */
    private static int[] folds(FeatureMatrix rows, int[] group, int begin) {
        int[] fold = new int[rows.size()];
        int[] next = new int[rows.labels.size()];
        for (int r = 0; r < fold.length; r++) {
            boolean first = r == 0 || group[r] != group[r - 1];
            fold[r] = first ? (next[rows.label[r]]++ + begin) % FOLDS : fold[r - 1];
        }
        return fold;
    }

    private static boolean everyLabelIsInEveryTraining(FeatureMatrix rows, int[] fold) {
        return IntStream.range(0, FOLDS)
                .allMatch(f -> rows.labels.size()
                        == IntStream.range(0, fold.length)
                                .filter(r -> fold[r] != f)
                                .map(r -> rows.label[r])
                                .distinct()
                                .count());
    }
}
