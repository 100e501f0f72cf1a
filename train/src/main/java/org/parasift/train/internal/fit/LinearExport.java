package org.parasift.train.internal.fit;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.parasift.classify.Model;
import org.parasift.classify.internal.classifier.Session;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.math.weights.WeightChanges;
import org.parasift.classify.internal.model.CommonParts;
import org.parasift.classify.internal.model.LinearEngine;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.internal.family.SparseFamily;
import org.parasift.features.internal.family.VectorColumns;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.solver.FeatureMatrix;
import org.parasift.train.internal.solver.LinearFit;

/** Exports fitted weights as a {@link Model}, and checks that both give the same probabilities. */
final class LinearExport {
    /** The maximum difference between an exported probability and the trained one. */
    static final double TOLERANCE = 1e-6;

    private LinearExport() {}

    /** Returns the exported model, without the features whose weights are all 0. */
    static Model model(LinearFit fitted, MatrixExtractor.Extracted extracted, Recipe recipe) {
        int count = fitted.labels();
        long[] all = extracted.rows().keys();
        int[] kept = IntStream.range(0, all.length)
                .filter(column -> hasWeight(fitted, column))
                .toArray();
        CommonParts common = new CommonParts(recipe, extracted.rows().labels(), fitted.link(), knowledge(extracted));
        return ModelImpl.of(LinearEngine.of(
                common,
                fitted.biases(),
                kept.length == all.length
                        ? all
                        : Arrays.stream(kept).mapToLong(column -> all[column]).toArray(),
                i -> fitted.weight(kept[i / count], i % count)));
    }

    /**
     * Returns the model of a fit with the softmax link, with 8-bit weights if the features have a bounded length. That makes it
     * about a tenth of the size of {@link #model}. With many indicators of the value 1, the rounding errors would add up.
     */
    static Model small(LinearFit fitted, MatrixExtractor.Extracted extracted, Recipe recipe) {
        boolean hasIndicators = recipe.families().stream()
                .anyMatch(family -> !(family instanceof SparseFamily || family instanceof VectorColumns));
        if (hasIndicators || !recipe.weighting().l2()) {
            return model(fitted, extracted, recipe);
        }

        boolean isPair = fitted.labels() == 2; // one column holds the difference
        double[] bias = fitted.biases();
        LinearWeights weights = WeightChanges.quantized(
                isPair ? new double[] {bias[1] - bias[0]} : bias,
                extracted.rows().keys(),
                (column, label) -> (float)
                        (isPair ? fitted.weight(column, 1) - fitted.weight(column, 0) : fitted.weight(column, label)));
        Knowledge knowledge = WeightChanges.only(weights, knowledge(extracted));
        return ModelImpl.of(
                LinearEngine.of(new CommonParts(recipe, extracted.rows().labels(), fitted.link(), knowledge), weights));
    }

    private static Knowledge knowledge(MatrixExtractor.Extracted extracted) {
        return extracted.idf().map(Knowledge.NONE::with).orElse(Knowledge.NONE);
    }

    private static boolean hasWeight(LinearFit fitted, int column) {
        for (int label = 0; label < fitted.labels(); label++) {
            if (fitted.weight(column, label) != 0) {
                return true;
            }
        }
        return false;
    }

    /**
     * Compares the probabilities of every row.
     *
     * @throws ParityException if one differs by more than the tolerance
     */
    static void requireParity(
            LinearFit fitted, FeatureMatrix rows, Model model, List<Example> examples, double tolerance) {
        int[] bounds = FeatureMatrix.parts(rows.group());
        IntStream.range(0, bounds.length - 1).parallel().forEach(p -> {
            Session session = new Session(model);
            for (int row = bounds[p]; row < bounds[p + 1]; row++) {
                Example example = examples.get(row);
                if (rows.group()[row] == row) {
                    session.open(example.article(), example.metadata().columns());
                }
                session.classify(example.paragraph());
                ParityException.check(
                        () -> "article " + example.article().id() + ", paragraph " + example.paragraph(),
                        model.labels(),
                        session::probability,
                        fitted.probabilities(rows, row),
                        tolerance);
            }
        });
    }
}
