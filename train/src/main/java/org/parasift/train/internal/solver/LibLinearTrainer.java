package org.parasift.train.internal.solver;

import de.bwaldvogel.liblinear.Feature;
import de.bwaldvogel.liblinear.FeatureNode;
import de.bwaldvogel.liblinear.Linear;
import de.bwaldvogel.liblinear.Model;
import de.bwaldvogel.liblinear.Parameter;
import de.bwaldvogel.liblinear.Problem;
import de.bwaldvogel.liblinear.SolverType;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.internal.math.weights.Link;

/** Trains with LibLinear itself. It is slower than {@link OneVsRest}, and is used if that does not converge. */
public final class LibLinearTrainer {
    private static final int MAX_ITERATIONS = 1000;

    /** LibLinear's parameter p, which only regression reads. */
    private static final double EPSILON_TUBE = 0.1;

    private LibLinearTrainer() {}

    /**
     * Fits one label against the rest; scores are margins.
     *
     * @throws IllegalStateException if rows have weights, which LibLinear does not support
     */
    public static LinearFit train(LibLinearProblem spec, FeatureMatrix rows, long seed) {
        if (rows.weight() != null) {
            throw new IllegalStateException("liblinear with cost " + spec.cost() + " did not converge in "
                    + DualSolver.MAX_PASSES + " passes, and the LibLinear fallback does not support weighted rows");
        }
        SolverType solver = spec.svm() ? SolverType.L2R_L2LOSS_SVC_DUAL : SolverType.L2R_LR;
        Parameter parameter = new Parameter(solver, spec.cost(), spec.eps(), MAX_ITERATIONS, EPSILON_TUBE);
        parameter.setRandom(new Random(new SplittableRandom(seed).split().nextLong()));
        int[] labels = IntStream.range(0, rows.labels().size()).toArray();
        if (spec.balanced()) {
            parameter.setWeights(rows.balance(), labels);
        }
        Linear.disableDebugOutput();
        return weights(Linear.train(problem(rows), parameter), labels, rows.columns());
    }

    /** Reads a trained model's weights; {@code ids} holds LibLinear's number for each label. */
    public static LinearFit weights(Model model, int[] ids, int columns) {
        List<Integer> order = Arrays.stream(model.getLabels()).boxed().toList();
        int[] places = Arrays.stream(ids).map(order::indexOf).toArray();
        double[] weights = model.getFeatureWeights();
        // Two labels share one vector, in favour of LibLinear's first label, except with the Crammer-Singer solver.
        int vectors = weights.length / (columns + 1);
        return new LinearFit(Link.ONE_VS_REST, ids.length, columns, (column, label) -> {
            int place = places[label];
            return vectors > 1 ? weights[column * vectors + place] : place == 0 ? weights[column] : -weights[column];
        });
    }

    /** The rows as LibLinear reads them: columns count from 1 and ascend, the last is the bias. */
    private static Problem problem(FeatureMatrix rows) {
        Problem problem = new Problem();
        problem.l = rows.size();
        problem.n = rows.columns() + 1;
        problem.bias = 1;
        problem.y = Arrays.stream(rows.label()).asDoubleStream().toArray();
        problem.x = new Feature[rows.size()][];
        Feature bias = new FeatureNode(problem.n, 1);
        for (int r = 0; r < problem.l; r++) {
            Stream<FeatureNode> entries = IntStream.range(rows.start()[r], rows.start()[r + 1])
                    .mapToObj(i -> new FeatureNode(rows.column()[i] + 1, rows.value()[i]))
                    .sorted(Comparator.comparingInt(FeatureNode::getIndex));
            problem.x[r] = Stream.concat(entries, Stream.of(bias)).toArray(Feature[]::new);
        }
        return problem;
    }
}
