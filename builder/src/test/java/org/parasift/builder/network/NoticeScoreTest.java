package org.parasift.builder.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.parasift.builder.examples.Kinds;
import org.parasift.builder.examples.Phrases;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.builder.generators.LabelledText;
import org.parasift.builder.segments.Scraper;
import org.parasift.builder.settings.BuiltInSettings;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.network.ForwardPass;
import org.parasift.classify.internal.parts.network.Layers;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.score.Output;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.train.internal.settings.Settings;

class NoticeScoreTest {
    private static final Settings SETTINGS = BuiltInSettings.defaults().with("network.table-size", 4096);
    private static final Model PARTS = ParagraphClassifier.builtIn().model();
    private static final SubwordVectors VECTORS =
            NetworkModel.of(PARTS).network().vectors();

    private final SampleEncoder encoder =
            new SampleEncoder(new NetworkRows(NewsModel.of(PARTS).parts(), VECTORS), 1);
    private final NoticeScore score =
            NoticeScore.fit(Phrases.list("countries").stream().map(this::sample).toList(), SETTINGS);
    private final List<Sample.Unit> unseen = sample("Ruritania").units();

    private Sample sample(String country) {
        List<SyntheticParagraph> lines = List.of(
                SyntheticParagraph.own("The army of " + country + " closed the border on Monday."),
                SyntheticParagraph.spam("Subscribe to our newsletter on " + country, Kinds.PROMO));
        return encoder.encode(
                        new LabelledText("", "en", lines),
                        Scraper.TRUE_LINES,
                        Sample.Source.NOTICES,
                        1,
                        new SplittableRandom(1))
                .get(0);
    }

    @Test
    void raisesOnlyTheScoreOfANotice() {
        assertThat(score.of(unseen.get(0).inputs())).isZero();
        assertThat(score.of(unseen.get(1).inputs())).isGreaterThan(1);
    }

    @Test
    void aNetworkAddsTheStoredScoreToItsOwn() {
        Embeddings embeddings = new Embeddings(4096, 16);
        Layers layers = Layers.of(Network.inputs(16, VECTORS), 8, 2);
        NetworkFitter.initialize(layers, new SplittableRandom(1));
        ForwardPass before = run(embeddings, layers, state -> state[7] = 0);
        score.addTo(embeddings, layers);
        ForwardPass after = run(embeddings, layers, state -> {});
        for (int i = 0; i < unseen.size(); i++) {
            assertThat(after.output(i, Output.SPAM) - before.output(i, Output.SPAM))
                    .isCloseTo(score.of(unseen.get(i).inputs()), within(1e-3f));
            assertThat(after.output(i, Output.PROMO)).isCloseTo(before.output(i, Output.PROMO), within(1e-3f));
        }
    }

    private ForwardPass run(Embeddings embeddings, Layers layers, Consumer<float[]> onState) {
        Settings exact =
                SETTINGS.with("network.dropout.feature-probability", 0).with("network.dropout.unit-probability", 0);
        ForwardPass pass = new ForwardPass(layers);
        new NoisyInputs(embeddings, exact, new SplittableRandom(1))
                .fill(new Sample("", Sample.Source.NOTICES, unseen), pass);
        pass.run(unseen.size(), onState);
        return pass;
    }
}
