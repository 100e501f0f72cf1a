package org.parasift.train.internal.fit;

import com.oracle.labs.mlrg.olcut.util.Pair;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.parasift.train.internal.tribuo.MatrixDataset;
import org.parasift.train.internal.tribuo.Provenances;
import org.tribuo.Example;
import org.tribuo.Model;
import org.tribuo.MutableDataset;
import org.tribuo.RealInfo;
import org.tribuo.classification.Label;
import org.tribuo.classification.LabelFactory;
import org.tribuo.classification.liblinear.LibLinearClassificationTrainer;
import org.tribuo.classification.liblinear.LinearClassificationType;
import org.tribuo.classification.liblinear.LinearClassificationType.LinearType;
import org.tribuo.impl.ArrayExample;
import org.tribuo.provenance.SimpleDataSourceProvenance;

/** Fits an L2-regularized binary logistic regression over numbered features with Tribuo's pure-Java LibLinear trainer. */
public final class LogisticRegression {
    /** The number of rounds at which {@link #pinOffset} leaves an offset nearly fixed. */
    public static final int FIRMLY = 160;

    private static final int ODDS = 11;
    private static final double TOLERANCE = 1e-4;
    private static final int MAX_ITERATIONS = 100;

    /** Weights are rounded to this step, because LibLinear uses {@code Math.exp}, whose last bit depends on the platform. */
    private static final double STEP = 0x1p-12;

    private static final LabelFactory LABELS = new LabelFactory();
    private static final Label POSITIVE = new Label("positive");
    private static final Label NEGATIVE = new Label("negative");

    private final MutableDataset<Label> dataset =
            new MutableDataset<>(new SimpleDataSourceProvenance("Parasift features", LABELS), LABELS);

    /** Tribuo's name of each column, or null if no example has a value there. */
    private @Nullable String[] names = new String[0];

    /** Holds the fitted log-odds of the positive class, and Tribuo's provenance as manifest entries. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Fit(double bias, double[] weights, SortedMap<String, String> provenance) {}

    /** Adds an example. */
    public void add(boolean positive, SparseRow features) {
        add(positive, features, 1);
    }

    /** Adds an example that counts several times. Tribuo's LibLinear trainer ignores the weights of examples. */
    public void add(boolean positive, SparseRow features, int copies) {
        // Tribuo rejects an example without features.
        SparseRow values = features.isEmpty() ? new SparseRow().put(0, 0) : features;
        Example<Label> example = values.example(positive ? POSITIVE : NEGATIVE, this::name);
        for (int copy = 0; copy < copies; copy++) {
            dataset.add(example);
        }
    }

    /** Declares a new column as real-valued. Otherwise Tribuo would count each of its distinct values in a hash map. */
    private String name(int column) {
        if (column >= names.length) {
            names = Arrays.copyOf(names, 2 * column + 1);
        }
        String name = names[column];
        if (name == null) {
            name = MatrixDataset.name(column);
            names[column] = name;
            dataset.getFeatureMap().put(new RealInfo(name));
        }
        return name;
    }

    /**
     * Makes a feature of log-odds an offset, which LibLinear does not support. Pseudo-examples hold its weight near 1 and
     * the intercept near 0: in each round, the feature gives odds of 11 to 1 and is right 11 times out of 12.
     */
    public void pinOffset(int feature, int rounds) {
        double logOdds = StrictMath.log(ODDS);
        SparseRow likely = new SparseRow().put(feature, logOdds);
        SparseRow unlikely = new SparseRow().put(feature, -logOdds);
        for (int i = 0; i < rounds * (ODDS + 1); i++) {
            boolean right = i % (ODDS + 1) != 0;
            add(right, likely);
            add(!right, unlikely);
        }
    }

    /**
     * Fits the examples, which must include both classes.
     *
     * @param features the number of features, which no column of an example reaches
     * @param cost the inverse of the regularization strength
     */
    public Fit fit(int features, double cost) {
        return fit(features, cost, TOLERANCE);
    }

    /** Fits the examples until the gradient has shrunk by the factor {@code tolerance}. */
    public Fit fit(int features, double cost, double tolerance) {
        Model<Label> model = new LibLinearClassificationTrainer(
                        new LinearClassificationType(LinearType.L2R_LR), cost, MAX_ITERATIONS, tolerance)
                .train(dataset);
        double[] weights = new double[features];
        // The alternative, getInnerModels, copies the model by printing and parsing it.
        for (Pair<String, Double> feature :
                Objects.requireNonNull(model.getTopFeatures(-1).get(POSITIVE.getLabel()))) {
            weights[HexFormat.fromHexDigits(feature.getA())] = rounded(feature.getB());
        }
        return new Fit(rounded(bias(model)), weights, Provenances.of(model));
    }

    /** Returns the log-odds of an example whose only value is 0. */
    private static double bias(Model<Label> model) {
        String[] anyFeature = {model.getFeatureIDMap().get(0).getName()};
        Label positive = model.predict(new ArrayExample<>(POSITIVE, anyFeature, new double[1]))
                .getOutputScores()
                .get(POSITIVE.getLabel());
        double probability = Objects.requireNonNull(positive).getScore();
        return StrictMath.log(probability / (1 - probability));
    }

    private static double rounded(double weight) {
        return Math.rint(weight / STEP) * STEP;
    }
}
