package org.parasift.train.internal.fit;

import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import org.parasift.train.fit.SolverModel;
import org.parasift.train.fit.SolverTrainer;
import org.parasift.train.fit.TrainerConfig;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.solver.FeatureMatrix;
import org.parasift.train.internal.solver.LibLinearProblem;
import org.parasift.train.internal.solver.LinearFit;
import org.parasift.train.internal.solver.SolverMatrix;
import org.parasift.train.internal.solver.SvmProblem;
import org.parasift.train.internal.tribuo.MatrixDataset;
import org.parasift.train.internal.tribuo.Provenances;
import org.tribuo.Model;
import org.tribuo.classification.Label;

/** Trains a linear model on a matrix through Tribuo's {@code Trainer.train}. */
public final class LinearTrainer {
    private LinearTrainer() {}

    /** The weights of a trained model and the manifest entries that describe its training. */
    record Trained(LinearFit fit, SortedMap<String, String> provenance) {}

    public static LinearFit train(TrainerSpec spec, FeatureMatrix rows, long seed) {
        return trained(spec, rows, seed).fit();
    }

    static Trained trained(TrainerSpec spec, FeatureMatrix rows, long seed) {
        MatrixDataset dataset = new MatrixDataset(rows);
        if (spec instanceof TrainerSpec.Tribuo(TrainerConfig config)) {
            Model<Label> model = config.train(dataset);
            return new Trained(TribuoExport.linear(model, dataset, config), Provenances.of(model));
        }
        return solved(new SolverTrainer(spec, seed), dataset);
    }

    /** Returns a trainer if it is an SVM, whose folds and labels are {@linkplain SvmProblem fitted together}. */
    public static Optional<TrainerSpec.LibLinear> asSvm(TrainerSpec spec) {
        return spec instanceof TrainerSpec.LibLinear linear && linear.loss() == TrainerSpec.LibLinear.Loss.SVM
                ? Optional.of(linear)
                : Optional.empty();
    }

    public static LibLinearProblem problem(TrainerSpec.LibLinear spec) {
        return new LibLinearProblem(asSvm(spec).isPresent(), spec.cost(), spec.eps(), spec.balanced());
    }

    /** Returns the manifest entries of an {@link SvmProblem}. They name the Tribuo trainer that runs the same solver. */
    static SortedMap<String, String> provenance(TrainerSpec spec, FeatureMatrix rows, long seed) {
        return Provenances.of(
                SolverModel.class.getName(),
                new SolverTrainer(spec, seed).getProvenance(),
                rows.size(),
                rows.columns(),
                rows.labels().size());
    }

    /** Returns a thread-safe function that trains on the features of some rows, with different labels in each call. */
    static Function<FeatureMatrix, Trained> forLabellings(TrainerSpec spec, FeatureMatrix features, long seed) {
        if (!(spec instanceof TrainerSpec.LibLinear)) {
            return rows -> trained(spec, rows, seed);
        }
        SolverTrainer trainer = new SolverTrainer(spec, seed);
        SolverMatrix packed = new SolverMatrix(features);
        return rows -> solved(trainer, new MatrixDataset(rows, packed));
    }

    private static Trained solved(SolverTrainer trainer, MatrixDataset dataset) {
        SolverModel model = trainer.train(dataset);
        int columns = MatrixDataset.matrixOf(dataset).columns();
        return new Trained(TribuoExport.weights(model, columns), Provenances.of(model));
    }
}
