package org.parasift.train.internal.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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

class LogisticRegressionTest {
    private static final int FEATURES = 9;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void numberedFeaturesGiveTheModelOfNamedOnes(boolean startsPositive) {
        SplittableRandom random = new SplittableRandom(1);
        LabelFactory labels = new LabelFactory();
        MutableDataset<Label> named = new MutableDataset<>(new SimpleDataSourceProvenance("test", labels), labels);
        LogisticRegression numbered = new LogisticRegression();
        for (int r = 0; r < 200; r++) {
            boolean positive = (r % 3 == 0) == startsPositive;
            ArrayExample<Label> example = new ArrayExample<>(new Label(positive ? "positive" : "negative"));
            SparseRow row = new SparseRow();
            for (int feature = FEATURES - 1; feature >= 0; feature -= 1 + random.nextInt(2)) {
                double value = random.nextDouble() + (positive ? 0.1 * feature : 0);
                example.add("f" + feature, value);
                row.put(feature, value);
            }
            named.add(example);
            numbered.add(positive, row);
        }
        LibLinearModel<Label> expected = new LibLinearClassificationTrainer(
                        new LinearClassificationType(LinearType.L2R_LR), 3, 100, 1e-4)
                .train(named);

        LogisticRegression.Fit fit = numbered.fit(FEATURES, 3);

        for (int feature = 0; feature < FEATURES; feature++) {
            Map<String, Label> scores = expected.predict(
                            new ArrayExample<>(new Label("any"), new String[] {"f" + feature}, new double[] {1}))
                    .getOutputScores();
            double probability = Objects.requireNonNull(scores.get("positive")).getScore();
            assertThat(fit.bias() + fit.weights()[feature])
                    .isCloseTo(Math.log(probability / (1 - probability)), within(1e-3));
        }
        assertThat(fit.provenance()).isEqualTo(Provenances.of(expected));
    }
}
