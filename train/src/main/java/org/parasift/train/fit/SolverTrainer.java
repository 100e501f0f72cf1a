package org.parasift.train.fit;

import com.oracle.labs.mlrg.olcut.config.Config;
import com.oracle.labs.mlrg.olcut.provenance.Provenance;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.function.Supplier;
import org.parasift.train.internal.solver.FeatureMatrix;
import org.parasift.train.internal.solver.LibLinearProblem;
import org.parasift.train.internal.solver.LibLinearSolver;
import org.parasift.train.internal.solver.LinearFit;
import org.parasift.train.internal.solver.LogisticTrainer;
import org.parasift.train.internal.solver.NaiveBayesTrainer;
import org.parasift.train.internal.tribuo.MatrixDataset;
import org.tribuo.Dataset;
import org.tribuo.ImmutableFeatureMap;
import org.tribuo.Trainer;
import org.tribuo.classification.Label;
import org.tribuo.provenance.ModelProvenance;
import org.tribuo.provenance.TrainerProvenance;
import org.tribuo.provenance.impl.TrainerProvenanceImpl;

/**
 * Parasift's linear solvers as a Tribuo trainer. It accepts any classification data set, and every call with the same data
 * and seed returns the same weights. Naive Bayes ignores example weights. Thread-safe.
 *
 * <pre>
 * Model&lt;Label&gt; model = new SolverTrainer(TrainerSpec.parse("liblinear(cost=3)"), 1).train(dataset);
 * </pre>
 */
public final class SolverTrainer implements Trainer<Label> {
    @Config(
            description =
                    "The solver and its settings, as TrainerSpec.parse reads them: logistic, liblinear or naive-bayes.")
    private String solver = TrainerSpec.USUAL.toString();

    @Config(description = "The random seed.")
    private long seed = 1;

    private int invocations;

    /** Creates a trainer for logistic regression with the default settings. */
    public SolverTrainer() {}

    /**
     * Creates a trainer for a built-in solver.
     *
     * @param solver the solver and its settings
     * @param seed the random seed
     * @throws IllegalArgumentException if the solver is a {@link TrainerSpec.Tribuo}
     */
    public SolverTrainer(TrainerSpec solver, long seed) {
        this.solver = solver.toString();
        this.seed = seed;
        postConfig();
    }

    @Override
    public void postConfig() {
        solver = TrainerSpec.parse(solver).toString();
    }

    @Override
    public SolverModel train(Dataset<Label> examples) {
        return train(examples, Map.of());
    }

    @Override
    public SolverModel train(Dataset<Label> examples, Map<String, Provenance> runProvenance) {
        if (examples.getOutputInfo().getUnknownCount() > 0
                || examples.getOutputs().size() < 2) {
            throw new IllegalArgumentException("training requires a label on every example, and two or more labels");
        }
        TrainerProvenance trainer;
        synchronized (this) {
            trainer = getProvenance();
            invocations++;
        }
        LinearFit fit = solve(TrainerSpec.parse(solver), examples);
        ModelProvenance provenance = new ModelProvenance(
                SolverModel.class.getName(),
                OffsetDateTime.now(ZoneOffset.UTC),
                examples.getProvenance(),
                trainer,
                runProvenance);
        return new SolverModel(solver, provenance, features(examples), examples.getOutputIDInfo(), fit);
    }

    /** Other data sets may change after training, so their feature map is taken now. */
    private static Supplier<ImmutableFeatureMap> features(Dataset<Label> examples) {
        if (examples instanceof MatrixDataset) {
            return examples::getFeatureIDMap;
        }
        ImmutableFeatureMap features = examples.getFeatureIDMap();
        return () -> features;
    }

    private LinearFit solve(TrainerSpec spec, Dataset<Label> examples) {
        FeatureMatrix rows = MatrixDataset.matrixOf(examples);
        return switch (spec) {
            case TrainerSpec.Logistic(int epochs, double rate, double epsilon) ->
                LogisticTrainer.train(rows, epochs, rate, epsilon, seed);
            case TrainerSpec.NaiveBayes(double alpha) -> NaiveBayesTrainer.train(rows, alpha);
            case TrainerSpec.LibLinear(var loss, double cost, double eps, boolean balanced) -> {
                var problem = new LibLinearProblem(loss == TrainerSpec.LibLinear.Loss.SVM, cost, eps, balanced);
                // The logistic regressions of a multi-label model share their features.
                yield MatrixDataset.sharedFeatures(examples)
                        .map(packed -> LibLinearSolver.logistic(problem, rows, packed, seed))
                        .orElseGet(() -> LibLinearSolver.solve(problem, rows, seed));
            }
            case TrainerSpec.Tribuo _ -> throw new IllegalStateException("no solver for " + spec);
        };
    }

    @Override
    public synchronized int getInvocationCount() {
        return invocations;
    }

    @Override
    public synchronized void setInvocationCount(int invocationCount) {
        invocations = invocationCount;
    }

    @Override
    public TrainerProvenance getProvenance() {
        return new TrainerProvenanceImpl(this);
    }

    @Override
    public String toString() {
        return "SolverTrainer(solver=" + solver + ",seed=" + seed + ")";
    }
}
