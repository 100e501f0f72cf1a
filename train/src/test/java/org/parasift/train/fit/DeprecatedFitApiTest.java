package org.parasift.train.fit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Model;
import org.parasift.features.FeatureRecipe;
import org.parasift.train.corpus.Example;

/** The fitting classes of the first release give the same results as their replacements. */
@SuppressWarnings("deprecation") // the subject of this test
class DeprecatedFitApiTest {
    @Test
    void calibrationsAreFitted() {
        double[] scores = {0.1, 0.2, 0.4, 0.5, 0.7, 0.9};
        boolean[] actual = {false, false, true, false, true, true};
        assertThat(Platt.fit(scores, actual)).isEqualTo(PlattScaling.fit(scores, actual));
        assertThat(Isotonic.fit(scores, actual)).isEqualTo(IsotonicRegression.fit(scores, actual));
    }

    @Test
    void theHighestWeightedFeaturesAreNamed() {
        List<Example> rows = FitterTest.rows(20, 2);
        Model model = Fitter.fit(rows, FeatureRecipe.texts(), TrainerSpec.USUAL, 1);
        assertThat(FeatureSurvey.strongest(model, rows)).isNotEmpty().isEqualTo(StrongestFeatures.names(model, rows));
    }
}
