package org.parasift.classify.internal.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.parts.topic.TopicCorrection;
import org.parasift.classify.internal.parts.topic.TopicEvidence;
import org.parasift.classify.internal.parts.topic.TopicTerms;

class TopicCorrectionTest {
    private static final TopicCorrection CORRECTION = TopicCorrection.of(List.of(
                    new TopicCorrection.Example(article(-3, 1, 2, 3, 4), true),
                    new TopicCorrection.Example(article(20, 5, 6, 7, 8), false)))
            .withWeights(-0.5, new double[] {2, 0, 0, 0, 0, 0, 0, 0});

    private static TopicEvidence article(double logit, long... keys) {
        double[] weights = new double[keys.length];
        Arrays.fill(weights, 1);
        return new TopicEvidence(logit, TopicTerms.of(keys, weights));
    }

    private static byte[] bytes() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        CORRECTION.write(new ModelWriter(out));
        return out.toByteArray();
    }

    @Test
    void aCopyGetsItsLabelAndAnotherArticleMovesByItsWords() throws IOException {
        byte[] bytes = bytes();
        TopicCorrection read = TopicCorrection.read(new ModelReader(bytes, bytes.length));
        assertThat(read.logit(article(-9, 1, 2, 3, 9))).isEqualTo(10);
        assertThat(read.logit(article(30, 5, 6, 7, 8))).isEqualTo(-10);
        assertThat(read.logit(article(1, 1, 9, 10, 11))).isCloseTo(1 - 0.5 + 2 * 0.5, within(1e-6));
        assertThat(read.logit(article(1))).isEqualTo(0.5);
    }

    @Test
    void aDamagedSectionIsRefused() throws IOException {
        byte[] bytes = bytes();
        for (int length = 0; length < bytes.length; length++) {
            ModelReader cut = new ModelReader(bytes, length);
            assertThatThrownBy(() -> TopicCorrection.read(cut)).isInstanceOf(ModelFormatException.class);
        }
        ByteBuffer.wrap(bytes).putFloat(bytes.length - Float.BYTES, Float.NaN);
        assertThatThrownBy(() -> TopicCorrection.read(new ModelReader(bytes, bytes.length)))
                .hasMessageContaining("expected a finite number");
    }
}
