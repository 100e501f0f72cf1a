package org.parasift.builder.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.builder.generators.LabelledText;
import org.parasift.builder.segments.Scraper;
import org.parasift.builder.settings.BuiltInSettings;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.train.internal.settings.Settings;

class NetworkFitterTest {
    private static final String QUESTION = "Tell us about your harbour.";
    private static final Settings SETTINGS = BuiltInSettings.defaults()
            .with("network.table-size", 4096)
            .with("network.state-size", 8)
            .with("network.batch-size", 10)
            .with("network.corrections.replay-fraction", "0.06")
            .with("network.corrections.embedding-rate", "0.03");
    private static final Model PARTS = ParagraphClassifier.builtIn().model();
    private static final SubwordVectors VECTORS =
            NetworkModel.of(PARTS).network().vectors();

    private final SampleEncoder encoder =
            new SampleEncoder(new NetworkRows(NewsModel.of(PARTS).parts(), VECTORS), 1);
    private final Sample labelled = sample(SyntheticParagraph.spam(QUESTION), Sample.Source.DRAWN);
    private final Sample correction = sample(SyntheticParagraph.own(QUESTION), Sample.Source.CORRECTION);

    @Test
    void correctionsMoveTheScoreTowardsTheirLabel() {
        assertThat(scoreOfQuestion(100, SETTINGS)).isLessThan(scoreOfQuestion(0, SETTINGS) - 0.1);
    }

    @Test
    void correctionsLeaveTheEpochsUnchanged() {
        Settings frozen = SETTINGS.with("network.corrections.learning-rate", "1e-12")
                .with("network.corrections.embedding-rate", "1e-12");

        assertThat(scoreOfQuestion(100, frozen)).isCloseTo(scoreOfQuestion(0, frozen), within(1e-4));
    }

    @Test
    void overruledTextsTrainInTheEpochsButAreNotReplayed() {
        Sample derived = sample(SyntheticParagraph.spam(QUESTION), Sample.Source.DERIVED);
        Sample overruled = sample(SyntheticParagraph.spam(QUESTION), Sample.Source.OVERRULED);
        Settings withoutReplay = SETTINGS.with("network.corrections.replay-fraction", 0);
        Settings withReplay = SETTINGS.with("network.corrections.replay-fraction", 1);

        assertThat(scoreOfQuestion(overruled, 100, withReplay))
                .isEqualTo(scoreOfQuestion(derived, 100, withoutReplay))
                .isNotEqualTo(scoreOfQuestion(derived, 100, withReplay));
    }

    private double scoreOfQuestion(int corrections, Settings settings) {
        return scoreOfQuestion(labelled, corrections, settings);
    }

    private double scoreOfQuestion(Sample earlier, int corrections, Settings settings) {
        List<Sample> samples = new ArrayList<>(Collections.nCopies(corrections, correction));
        samples.addAll(Collections.nCopies(20, earlier));
        Network network = NetworkFitter.fit(samples, VECTORS, settings);
        return NetworkThresholds.score(network, List.of(labelled)).get(1).logOdds();
    }

    private Sample sample(SyntheticParagraph last, Sample.Source source) {
        LabelledText text =
                new LabelledText("", "en", List.of(SyntheticParagraph.own("The port reopened on Monday."), last));
        return encoder.encode(text, Scraper.TRUE_LINES, source, 1, new SplittableRandom(1))
                .get(0);
    }
}
