package org.parasift.train.fit;

import de.bwaldvogel.liblinear.Feature;
import de.bwaldvogel.liblinear.FeatureNode;
import de.bwaldvogel.liblinear.Linear;
import de.bwaldvogel.liblinear.Model;
import de.bwaldvogel.liblinear.Parameter;
import de.bwaldvogel.liblinear.Problem;
import de.bwaldvogel.liblinear.SolverType;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.Link;

/** Trains with LibLinear itself. It is slower than {@link OneVsRest}, and is used if that does not converge. */
final class LibLinearTrainer {
    private static final int MAX_ITERATIONS = 1000;

    /** LibLinear's parameter p, which only regression reads. */
    private static final double EPSILON_TUBE = 0.1;

    private LibLinearTrainer() {}

    /**
     * Fits one label against the rest; scores are margins.
     *
     * @throws IllegalStateException if rows have weights, which LibLinear does not support
     */
    static LinearFit train(TrainerSpec.LibLinear spec, FeatureMatrix rows, long seed) {
        if (rows.weight != null) {
            throw new IllegalStateException(spec + " did not converge in " + DualSolver.MAX_PASSES
                    + " passes, and the LibLinear fallback does not support weighted rows");
        }
        SolverType solver =
                spec.loss() == TrainerSpec.LibLinear.Loss.SVM ? SolverType.L2R_L2LOSS_SVC_DUAL : SolverType.L2R_LR;
        Parameter parameter = new Parameter(solver, spec.cost(), spec.eps(), MAX_ITERATIONS, EPSILON_TUBE);
        parameter.setRandom(new Random(new SplittableRandom(seed).split().nextLong()));
        int labels = rows.labels.size();
        if (spec.balanced()) {
            parameter.setWeights(rows.balance(), IntStream.range(0, labels).toArray());
        }
        Linear.disableDebugOutput();
        Model model = Linear.train(problem(rows), parameter);
        double[] fitted = model.getFeatureWeights();
        int[] order = model.getLabels();
        double[] bias = new double[labels];
        double[] weights = new double[Math.multiplyExact(rows.columns(), labels)];
        // With two labels there is one weight vector, in favour of the first in LibLinear's order.
        int vectors = labels == 2 ? 1 : labels;
        for (int place = 0; place < labels; place++) {
            int label = order[place];
            int vector = labels == 2 ? 0 : place;
            double sign = labels == 2 && place == 1 ? -1 : 1;
            for (int c = 0; c < rows.columns(); c++) {
                weights[c * labels + label] = sign * fitted[c * vectors + vector];
            }
            bias[label] = sign * fitted[rows.columns() * vectors + vector];
        }
        return new LinearFit(Link.ONE_VS_REST, bias, weights);
    }

    /** The rows as LibLinear reads them: columns count from 1 and ascend, the last is the bias. */
    private static Problem problem(FeatureMatrix rows) {
        Problem problem = new Problem();
        problem.l = rows.size();
        problem.n = rows.columns() + 1;
        problem.bias = 1;
        problem.y = Arrays.stream(rows.label).asDoubleStream().toArray();
        problem.x = new Feature[rows.size()][];
        Feature bias = new FeatureNode(problem.n, 1);
        for (int r = 0; r < problem.l; r++) {
            Stream<FeatureNode> entries = IntStream.range(rows.start[r], rows.start[r + 1])
                    .mapToObj(i -> new FeatureNode(rows.column[i] + 1, rows.value[i]))
                    .sorted(Comparator.comparingInt(FeatureNode::getIndex));
            problem.x[r] = Stream.concat(entries, Stream.of(bias)).toArray(Feature[]::new);
        }
        return problem;
    }
}
