package org.parasift.train.internal.fit;

import com.oracle.labs.mlrg.olcut.util.Pair;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.train.corpus.InputException;
import org.parasift.train.fit.SolverModel;
import org.parasift.train.fit.SolverTrainer;
import org.parasift.train.fit.TrainerConfig;
import org.parasift.train.internal.solver.FeatureMatrix;
import org.parasift.train.internal.solver.LibLinearTrainer;
import org.parasift.train.internal.solver.LinearFit;
import org.parasift.train.internal.solver.NaiveBayesTrainer;
import org.parasift.train.internal.tribuo.MatrixDataset;
import org.parasift.train.internal.tribuo.Provenances;
import org.tribuo.Dataset;
import org.tribuo.Example;
import org.tribuo.Model;
import org.tribuo.Prediction;
import org.tribuo.Trainer;
import org.tribuo.classification.Label;
import org.tribuo.classification.liblinear.LibLinearClassificationModel;
import org.tribuo.classification.liblinear.LibLinearClassificationTrainer;
import org.tribuo.classification.mnb.MultinomialNaiveBayesModel;
import org.tribuo.classification.mnb.MultinomialNaiveBayesTrainer;
import org.tribuo.classification.sgd.linear.LinearSGDModel;
import org.tribuo.classification.sgd.linear.LinearSGDTrainer;
import org.tribuo.math.la.DenseMatrix;

/** Reads the weights of Tribuo's linear models and checks them against Tribuo's own predictions. */
final class TribuoExport {
    /** Allows for single precision with the large weights and deep sums that arbitrary settings can produce. */
    static final double TOLERANCE = 1e-4;

    /** The check uses a sample because Tribuo's naive Bayes reads all weights for each prediction. */
    private static final int CHECKED_ROWS = 500;

    private TribuoExport() {}

    static boolean isLinear(Trainer<Label> trainer) {
        return trainer instanceof LinearSGDTrainer
                || trainer instanceof LibLinearClassificationTrainer
                || trainer instanceof MultinomialNaiveBayesTrainer
                || trainer instanceof SolverTrainer;
    }

    /** Returns the weights. The margins of a model without probabilities go through the logistic function. */
    static LinearFit linear(Model<Label> model, MatrixDataset dataset, TrainerConfig config) {
        FeatureMatrix rows = MatrixDataset.matrixOf(dataset);
        LinearFit fit = weights(model, rows, config);
        if (!IntStream.range(0, fit.columns() * fit.labels())
                .allMatch(i -> Float.isFinite((float) fit.weight(i / fit.labels(), i % fit.labels())))) {
            throw notExportable(config, "training diverged to infinite weights");
        }
        requireParity(model, dataset, rows.labels(), row -> fit.probabilities(rows, row));
        return fit;
    }

    private static LinearFit weights(Model<Label> model, FeatureMatrix rows, TrainerConfig config) {
        int[] ids = rows.labels().stream()
                .mapToInt(label -> model.getOutputIDInfo().getID(new Label(label)))
                .toArray();
        return switch (model) {
            case SolverModel own -> weights(own, rows.columns());
            case LinearSGDModel sgd -> {
                DenseMatrix weights = sgd.getWeightsCopy();
                Link link = model.generatesProbabilities() ? Link.SOFTMAX : Link.ONE_VS_REST;
                yield new LinearFit(
                        link, ids.length, rows.columns(), (column, label) -> weights.get(ids[label], column));
            }
            case LibLinearClassificationModel library ->
                LibLinearTrainer.weights(library.getInnerModels().getFirst(), ids, rows.columns());
            case MultinomialNaiveBayesModel _ -> {
                String alpha = Objects.requireNonNull(Provenances.of(model).get("provenance.trainer.alpha"));
                yield naiveBayes(model, rows, Double.parseDouble(alpha));
            }
            default -> throw notExportable(config, model.getClass().getSimpleName() + " is not linear");
        };
    }

    /** Returns a view of the weights of a model that was trained on a matrix with this many columns. */
    static LinearFit weights(SolverModel model, int columns) {
        return new LinearFit(
                model.isMultinomial() ? Link.SOFTMAX : Link.ONE_VS_REST,
                model.labels().size(),
                columns,
                (column, label) -> column < columns ? model.weight(column, label) : model.bias(label));
    }

    private static LinearFit naiveBayes(Model<Label> model, FeatureMatrix rows, double alpha) {
        int labels = rows.labels().size();
        Map<String, List<Pair<String, Double>>> observed = model.getTopFeatures(-1);
        double[] weights = new double[Math.multiplyExact(rows.columns(), labels)];
        for (int l = 0; l < labels; l++) {
            List<Pair<String, Double>> logs =
                    observed.getOrDefault(rows.labels().get(l), List.of());
            double norm = logs.stream().mapToDouble(log -> Math.abs(log.getB())).sum();
            double unobserved = StrictMath.log(alpha / (norm + rows.columns() * alpha));
            for (int i = l; i < weights.length; i += labels) {
                weights[i] = unobserved;
            }
            for (Pair<String, Double> log : logs) {
                weights[model.getFeatureIDMap().getID(log.getA()) * labels + l] = log.getB();
            }
        }
        return NaiveBayesTrainer.centred(weights, labels);
    }

    /**
     * Compares an exported model with Tribuo's predictions on evenly spaced training rows.
     *
     * @param exported returns the probabilities of a row in the order of {@code labels}
     * @throws ParityException if a probability differs by more than {@value #TOLERANCE}
     */
    static void requireParity(
            Model<Label> model, Dataset<Label> dataset, List<String> labels, IntFunction<double[]> exported) {
        int step = (dataset.size() + CHECKED_ROWS - 1) / CHECKED_ROWS;
        int[] rows = IntStream.iterate(0, row -> row < dataset.size(), row -> row + step)
                .filter(row -> dataset.getExample(row).size() > 0) // Tribuo refuses to predict without features
                .toArray();
        List<Example<Label>> sample =
                Arrays.stream(rows).mapToObj(dataset::getExample).toList();
        List<Prediction<Label>> predictions = model.predict(sample);
        for (int i = 0; i < rows.length; i++) {
            Map<String, Label> scores = predictions.get(i).getOutputScores();
            double[] expected = labels.stream()
                    .mapToDouble(
                            label -> Objects.requireNonNull(scores.get(label)).getScore())
                    .toArray();
            if (!model.generatesProbabilities()) {
                Link.ONE_VS_REST.apply(expected);
            }
            int row = rows[i];
            double[] found = exported.apply(row);
            ParityException.check(() -> "row " + row, labels, label -> found[label], expected, TOLERANCE);
        }
    }

    /** Returns the error for a trained model that a {@code .psm} file cannot represent. */
    static InputException notExportable(TrainerConfig config, String cause) {
        return new InputException(
                config.source(),
                0,
                "cannot export the model to .psm: " + cause,
                "other settings, or an output file ending in .tribuo");
    }
}
