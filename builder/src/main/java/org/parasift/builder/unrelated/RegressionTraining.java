package org.parasift.builder.unrelated;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.parasift.classify.internal.parts.unrelated.ContentWeights;
import org.parasift.classify.internal.parts.unrelated.Evidence;
import org.parasift.classify.internal.parts.unrelated.Inputs;
import org.parasift.classify.internal.parts.unrelated.Regression;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.fit.LogisticRegression;
import org.parasift.train.internal.fit.SparseRow;
import org.parasift.train.internal.settings.Settings;

/** Fits a {@link Regression} with Tribuo's LibLinear trainer, on standardized inputs. */
final class RegressionTraining {
    /** An input with a smaller standard deviation is constant, and gets no weight. */
    private static final double MIN_DEVIATION = 1e-6;

    private final List<Row> rows = new ArrayList<>();
    private final String name;
    private final Set<Evidence> unused;

    private record Row(Inputs inputs, boolean isSpam) {}

    /** Creates an empty problem, given the start of its keys in the settings and the manifest, and the inputs to ignore. */
    RegressionTraining(String name, Evidence... unused) {
        this.name = name;
        this.unused = Set.of(unused);
    }

    /** Creates an empty problem that ignores all but some inputs. */
    static RegressionTraining reading(String name, Evidence... used) {
        return new RegressionTraining(
                name,
                Evidence.ALL.stream()
                        .filter(input -> !List.of(used).contains(input))
                        .toArray(Evidence[]::new));
    }

    /** Adds copies of an example, since LibLinear has no example weights. */
    void add(Inputs inputs, boolean isSpam, int copies) {
        rows.addAll(Collections.nCopies(copies, new Row(inputs, isSpam)));
    }

    /** Returns whether there are examples of both story and spam. */
    boolean canFit() {
        return rows.stream().map(Row::isSpam).distinct().count() == 2;
    }

    /** Fits the examples, and adds Tribuo's provenance to a manifest. */
    Regression fit(Settings settings, Map<String, String> manifest) {
        if (!canFit()) {
            throw new InputException(name, 0, "too few training texts", "examples of both story and spam");
        }
        double[] means = new double[Evidence.ALL.size()];
        double[] scales = new double[means.length];
        for (Evidence input : Evidence.ALL) {
            double mean = mean(inputs -> inputs.get(input));
            double deviation = Math.sqrt(mean(inputs -> (inputs.get(input) - mean) * (inputs.get(input) - mean)));
            means[input.ordinal()] = mean;
            scales[input.ordinal()] = unused.contains(input) || deviation < MIN_DEVIATION ? 0 : 1 / deviation;
        }
        LogisticRegression.Fit fit = fitStandardized(means, scales, settings.number("unrelated.cost"));
        fit.provenance().forEach((key, value) -> manifest.put(name + "." + key, value));

        double[] weights = new double[means.length];
        Arrays.setAll(weights, i -> fit.weights()[i] * scales[i]);
        return new Regression(fit.bias() + settings.number(name + ".offset"), weights, means);
    }

    /** Fits the examples until no weight exceeds the limit, and updates the scales. */
    private LogisticRegression.Fit fitStandardized(double[] means, double[] scales, double cost) {
        LogisticRegression.Fit fit;
        do {
            fit = fitUsed(means, scales, cost);
        } while (dropNearlyConstant(fit, scales));
        return fit;
    }

    /**
     * Sets the scale to 0 for inputs that vary so little that their weight would exceed the model's limit, and returns
     * whether there were any.
     */
    private static boolean dropNearlyConstant(LogisticRegression.Fit fit, double[] scales) {
        boolean dropped = false;
        for (int i = 0; i < scales.length; i++) {
            if (Math.abs(fit.weights()[i] * scales[i]) > ContentWeights.MAX_WEIGHT) {
                scales[i] = 0;
                dropped = true;
            }
        }
        return dropped;
    }

    /** Adds in order, because the rounding of a stream's sum may differ between Java versions. */
    private double mean(ToDoubleFunction<Inputs> value) {
        double sum = 0;
        for (Row row : rows) {
            sum += value.applyAsDouble(row.inputs);
        }
        return sum / rows.size();
    }

    /** Fits the inputs whose scale is not 0. The others get the weight 0, and the provenance does not count them. */
    private LogisticRegression.Fit fitUsed(double[] means, double[] scales, double cost) {
        int[] used =
                IntStream.range(0, scales.length).filter(i -> scales[i] > 0).toArray();
        LogisticRegression regression = new LogisticRegression();
        rows.forEach(row -> regression.add(row.isSpam, standardized(row.inputs, used, means, scales)));
        LogisticRegression.Fit fit = regression.fit(used.length, cost);
        double[] weights = new double[scales.length];
        for (int column = 0; column < used.length; column++) {
            weights[used[column]] = fit.weights()[column];
        }
        return new LogisticRegression.Fit(fit.bias(), weights, fit.provenance());
    }

    private static SparseRow standardized(Inputs inputs, int[] used, double[] means, double[] scales) {
        SparseRow features = new SparseRow();
        for (int column = 0; column < used.length; column++) {
            int i = used[column];
            features.put(column, (inputs.get(Evidence.ALL.get(i)) - means[i]) * scales[i]);
        }
        return features;
    }
}
