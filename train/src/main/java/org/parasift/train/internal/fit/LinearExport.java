package org.parasift.train.internal.fit;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.parasift.classify.Model;
import org.parasift.classify.internal.classifier.Session;
import org.parasift.classify.internal.model.CommonParts;
import org.parasift.classify.internal.model.LinearEngine;
import org.parasift.classify.internal.model.ModelImpl;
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
        Knowledge knowledge = extracted.idf().map(Knowledge.NONE::with).orElse(Knowledge.NONE);
        CommonParts common = new CommonParts(recipe, extracted.rows().labels(), fitted.link(), knowledge);
        return ModelImpl.of(LinearEngine.of(
                common,
                fitted.biases(),
                kept.length == all.length
                        ? all
                        : Arrays.stream(kept).mapToLong(column -> all[column]).toArray(),
                i -> fitted.weight(kept[i / count], i % count)));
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
                    session.open(example.article());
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
