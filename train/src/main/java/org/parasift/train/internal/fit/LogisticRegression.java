package org.parasift.train.internal.fit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.train.internal.tribuo.Provenances;
import org.tribuo.MutableDataset;
import org.tribuo.classification.Label;
import org.tribuo.classification.LabelFactory;
import org.tribuo.classification.liblinear.LibLinearClassificationTrainer;
import org.tribuo.classification.liblinear.LinearClassificationType;
import org.tribuo.classification.liblinear.LinearClassificationType.LinearType;
import org.tribuo.common.liblinear.LibLinearModel;
import org.tribuo.impl.ArrayExample;
import org.tribuo.provenance.SimpleDataSourceProvenance;

/** Fits an L2-regularized binary logistic regression over numbered features with Tribuo's pure-Java LibLinear trainer. */
public final class LogisticRegression {
    /** The number of rounds at which {@link #pinOffset} leaves an offset nearly fixed. */
    public static final int FIRMLY = 160;

    private static final int ODDS = 11;
    private static final int MAX_ITERATIONS = 100;
    private static final double TOLERANCE = 1e-4;

    /** Weights are rounded to this step, because LibLinear uses {@code Math.exp}, whose last bit depends on the platform. */
    private static final double STEP = 0x1p-12;

    /** Tribuo sorts features by name, so names have a fixed width that keeps them in numeric order. */
    private static final int FIRST_NAME = 0x10000000;

    private static final LabelFactory LABELS = new LabelFactory();
    private static final Label POSITIVE = new Label("positive");
    private static final Label NEGATIVE = new Label("negative");

    private final MutableDataset<Label> dataset =
            new MutableDataset<>(new SimpleDataSourceProvenance("labelled articles", LABELS), LABELS);
    private final List<String> names = new ArrayList<>();

    /** Holds the fitted log-odds of the positive class, and Tribuo's provenance as manifest entries. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Fit(double bias, double[] weights, SortedMap<String, String> provenance) {}

    /** Adds an example from its values by feature number. The numbers start at 0. */
    public void add(boolean positive, SortedMap<Integer, Double> features) {
        String[] sortedNames = features.keySet().stream().map(this::name).toArray(String[]::new);
        double[] values =
                features.values().stream().mapToDouble(Double::doubleValue).toArray();
        dataset.add(new ArrayExample<>(positive ? POSITIVE : NEGATIVE, sortedNames, values));
    }

    /**
     * Makes a feature of log-odds an offset, which LibLinear does not support. Pseudo-examples hold its weight near 1 and
     * the intercept near 0: in each round, the feature gives odds of 11 to 1 and is right 11 times out of 12.
     */
    public void pinOffset(int feature, int rounds) {
        double logOdds = StrictMath.log(ODDS);
        for (int i = 0; i < rounds * (ODDS + 1); i++) {
            boolean right = i % (ODDS + 1) != 0;
            add(right, new TreeMap<>(Map.of(feature, logOdds)));
            add(!right, new TreeMap<>(Map.of(feature, -logOdds)));
        }
    }

    private String name(int feature) {
        while (names.size() <= feature) {
            names.add(Integer.toHexString(FIRST_NAME + names.size()));
        }
        return names.get(feature);
    }

    /**
     * Fits the examples, which must include both classes.
     *
     * @param features the length of the returned weight vector
     * @param cost the inverse of the regularization strength
     * @param negativeWeight the weight of a negative example relative to a positive one
     */
    public Fit fit(int features, double cost, float negativeWeight) {
        return fit(features, cost, negativeWeight, TOLERANCE);
    }

    /** Fits the examples until the gradient has shrunk by the factor {@code tolerance}. */
    public Fit fit(int features, double cost, float negativeWeight, double tolerance) {
        LibLinearClassificationTrainer trainer = new LibLinearClassificationTrainer(
                new LinearClassificationType(LinearType.L2R_LR), cost, MAX_ITERATIONS, tolerance);
        if (negativeWeight != 1) {
            trainer.setLabelWeights(Map.of(NEGATIVE, negativeWeight));
        }
        LibLinearModel<Label> model = trainer.train(dataset);
        de.bwaldvogel.liblinear.Model solved = model.getInnerModels().get(0);
        // LibLinear has one weight vector, which favours the label that it lists first.
        int sign = solved.getLabels()[0] == model.getOutputIDInfo().getID(POSITIVE) ? 1 : -1;
        double[] fitted = solved.getFeatureWeights();
        double[] weights = new double[features];
        for (int feature = 0; feature < Math.min(features, names.size()); feature++) {
            int id = model.getFeatureIDMap().getID(names.get(feature));
            weights[feature] = id < 0 ? 0 : rounded(sign * fitted[id]);
        }
        return new Fit(rounded(sign * fitted[model.getFeatureIDMap().size()]), weights, Provenances.of(model));
    }

    private static double rounded(double weight) {
        return Math.rint(weight / STEP) * STEP;
    }
}
