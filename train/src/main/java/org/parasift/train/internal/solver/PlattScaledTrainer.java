package org.parasift.train.internal.solver;

import java.util.Arrays;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.parasift.classify.internal.math.weights.Link;

/**
 * Trains support vector machines that output probabilities. {@link PlattScaling} fits {@code logistic(slope * margin + intercept)}
 * to each label's margins on held-out articles. The slope and intercept are folded into the weights, so that scores are log-odds.
 */
record PlattScaledTrainer(LibLinearProblem spec, FeatureMatrix rows, long seed) {
    private static final int FOLDS = 3;

    /** With this many rows of every label, only one of three folds is held out, since it has a hundred rows of each. */
    private static final int ENOUGH_FOR_ONE_FOLD = 300;

    LinearFit train() {
        int labels = rows.labels().size();
        Optional<OneVsRest.Solved> solved = new OneVsRest(rows, spec, seed).solve();
        LinearFit fitted = solved.map(OneVsRest.Solved::fit).orElseGet(() -> LibLinearTrainer.train(spec, rows, seed));
        SortedMap<Integer, double[]> margins = heldOut(solved, fitted);
        double[][] lines = new double[labels][];
        Arrays.setAll(lines, label -> line(margins, label));
        if (labels == 2) {
            // The margins are opposite, so the second curve follows from the first exactly.
            lines[1] = new double[] {lines[0][0], -lines[0][1]};
        }
        int columns = rows.columns();
        return new LinearFit(Link.ONE_VS_REST, labels, columns, (column, label) -> {
            double scaled = lines[label][0] * fitted.weight(column, label);
            return column < columns ? scaled : scaled + lines[label][1];
        });
    }

    /** Fits the slope and intercept of one label to the margins of the held-out rows. */
    private double[] line(SortedMap<Integer, double[]> margins, int label) {
        boolean[] truth = new boolean[margins.size()];
        int i = 0;
        for (int row : margins.keySet()) {
            truth[i++] = rows.label()[row] == label;
        }
        return PlattScaling.line(
                margins.values().stream().mapToDouble(of -> of[label]).toArray(), truth);
    }

    /** Returns the margins of any row under a model trained without the held-out rows, by LibLinear as a fallback. */
    private IntFunction<double[]> without(IntPredicate left, Optional<OneVsRest.Solved> solved) {
        Optional<OneVsRest.Solved> warm = solved.flatMap(all -> all.without(left));
        if (warm.isPresent()) {
            return warm.get()::scores;
        }
        int[] kept = IntStream.range(0, rows.size()).filter(left.negate()).toArray();
        LinearFit part = LibLinearTrainer.train(spec, rows.subset(kept), seed);
        return row -> part.scores(rows, row);
    }

    /** Returns, by row, the margins of the held-out rows under a model trained without their article. */
    private SortedMap<Integer, double[]> heldOut(Optional<OneVsRest.Solved> solved, LinearFit fitted) {
        int[] byArticle = folds(rows.group());
        int[] fold = everyLabelIsInEveryTraining(byArticle)
                ? byArticle
                : folds(IntStream.range(0, rows.size()).toArray());
        SortedMap<Integer, double[]> margins = new TreeMap<>();
        if (!everyLabelIsInEveryTraining(fold)) {
            // A label has one or two rows, so nothing can be held out: margins on the training rows are used.
            IntStream.range(0, rows.size()).forEach(r -> margins.put(r, fitted.scores(rows, r)));
            return margins;
        }
        int tried = Arrays.stream(rows.support()).min().orElse(0) >= ENOUGH_FOR_ONE_FOLD ? 1 : FOLDS;
        IntStream.range(0, tried).forEach(f -> {
            IntPredicate left = r -> fold[r] == f;
            IntFunction<double[]> part = without(left, solved);
            IntStream.range(0, fold.length).filter(left).forEach(r -> margins.put(r, part.apply(r)));
        });
        return margins;
    }

    /** Assigns groups to folds in turn, stratified by their first label. */
    private int[] folds(int[] group) {
        int begin = new SplittableRandom(seed).nextInt(FOLDS);
        int[] fold = new int[rows.size()];
        int[] next = new int[rows.labels().size()];
        for (int r = 0; r < fold.length; r++) {
            boolean first = r == 0 || group[r] != group[r - 1];
            fold[r] = first ? (next[rows.label()[r]]++ + begin) % FOLDS : fold[r - 1];
        }
        return fold;
    }

    private boolean everyLabelIsInEveryTraining(int[] fold) {
        return IntStream.range(0, FOLDS)
                .allMatch(f -> rows.labels().size()
                        == IntStream.range(0, fold.length)
                                .filter(r -> fold[r] != f)
                                .map(r -> rows.label()[r])
                                .distinct()
                                .count());
    }
}
