package org.parasift.train.fit;

import com.oracle.labs.mlrg.olcut.config.Config;
import com.oracle.labs.mlrg.olcut.provenance.Provenance;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.train.internal.solver.FeatureMatrix;
import org.parasift.train.internal.solver.LibLinearTrainer;
import org.parasift.train.internal.solver.LinearFit;
import org.parasift.train.internal.solver.LogisticTrainer;
import org.parasift.train.internal.solver.NaiveBayesTrainer;
import org.parasift.train.internal.solver.OneVsRest;
import org.parasift.train.internal.solver.PlattScaledTrainer;
import org.parasift.train.internal.solver.SolverMatrix;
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
    @Config(description = "The solver and its settings, as in --trainer: logistic, liblinear or naive-bayes.")
    private String solver = TrainerSpec.USUAL.toString();

    @Config(description = "The random seed.")
    private long seed = 1;

    private int invocations;

    /** The packed features of every data set that this trainer will see, or null for an ordinary trainer. */
    private @Nullable SolverMatrix sharedFeatures;

    /** Creates a trainer for logistic regression with the default settings. */
    public SolverTrainer() {}

    /** Creates a trainer. Throws {@link IllegalArgumentException} if {@code solver} is a {@link TrainerSpec.Configured}. */
    public SolverTrainer(TrainerSpec solver, long seed) {
        this.solver = solver.toString();
        this.seed = seed;
        postConfig();
    }

    /**
     * Creates a trainer for many data sets that have the same features and different labels. An SVM then gives raw
     * margins, because the caller calibrates all its models together.
     */
    public static SolverTrainer sharing(SolverMatrix features, TrainerSpec solver, long seed) {
        SolverTrainer trainer = new SolverTrainer(solver, seed);
        trainer.sharedFeatures = features;
        return trainer;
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
        LinearFit fit = solve(TrainerSpec.parse(solver), MatrixDataset.matrixOf(examples));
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

    private LinearFit solve(TrainerSpec spec, FeatureMatrix rows) {
        if (spec instanceof TrainerSpec.Logistic logistic) {
            return LogisticTrainer.train(logistic, rows, seed);
        }
        if (spec instanceof TrainerSpec.NaiveBayes bayes) {
            return NaiveBayesTrainer.train(bayes, rows);
        }
        TrainerSpec.LibLinear problem = (TrainerSpec.LibLinear) spec;
        if (problem.loss() == TrainerSpec.LibLinear.Loss.SVM && sharedFeatures == null) {
            return new PlattScaledTrainer(problem, rows, seed).train();
        }
        SolverMatrix packed = sharedFeatures == null ? new SolverMatrix(rows) : sharedFeatures;
        return new OneVsRest(rows, packed, problem, seed)
                .solve()
                .map(OneVsRest.Solved::fit)
                .orElseGet(() -> LibLinearTrainer.train(problem, rows, seed));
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
