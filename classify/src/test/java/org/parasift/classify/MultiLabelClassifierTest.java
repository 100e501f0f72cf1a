package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.parts.multilabel.LabelRule;
import org.parasift.classify.internal.parts.multilabel.LabelWeights;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.classify.internal.parts.multilabel.SparseWeights;
import org.parasift.features.internal.family.WordGrams;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.Orders;
import org.parasift.features.internal.sparse.Weighting;

class MultiLabelClassifierTest {
    private static final Recipe WORDS =
            new Recipe(Set.of(), List.of(new WordGrams(Orders.of(1))), new Weighting(Weighting.Tf.COUNT, false, false));

    private static final List<String> VOCABULARY = List.of("wheat", "oil", "tanker", "said");

    /** Each row is a label's bias, then its weight for each word of the vocabulary. */
    private static final double[][] WEIGHTS = {{-2, 0, 4, 1, 0}, {-2, 6, 0, 0, 0.5}, {-3, 0, 1, 5, 0}};

    private static final List<String> LABELS = List.of("crude", "grain", "ship");

    private static byte[] file(boolean atLeastOne) throws IOException {
        long[] keys =
                VOCABULARY.stream().mapToLong(MultiLabelClassifierTest::key).toArray();
        int[] order = KeyTable.order(keys);
        List<LabelWeights> perLabel = new ArrayList<>();
        for (double[] row : WEIGHTS) {
            double[] sorted =
                    Arrays.stream(order).mapToDouble(word -> row[word + 1]).toArray();
            perLabel.add(LabelWeights.quantize(row[0], sorted, 10));
        }
        long[] sortedKeys = Arrays.stream(order).mapToLong(word -> keys[word]).toArray();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new MultiLabelModelImpl(
                        WORDS,
                        Optional.empty(),
                        LABELS,
                        SparseWeights.of(sortedKeys, perLabel),
                        new LabelRule(0, atLeastOne),
                        Calibration.NONE,
                        Map.of("seed", "1"),
                        List.of("oil and wheat"))
                .write(bytes);
        return bytes.toByteArray();
    }

    private static long key(String word) {
        Extractor extractor = WORDS.compile();
        AnalyzedPage page = new AnalyzedPage();
        page.open(word, extractor.tokenizer());
        FeatureBuffer features = new FeatureBuffer();
        extractor.extract(page, 0, features);
        return features.key(0);
    }

    private static MultiLabelClassifier read(byte[] bytes) throws IOException {
        return MultiLabelClassifier.read(new ByteArrayInputStream(bytes));
    }

    @Test
    void predictionsAreComparedByValue() throws IOException {
        MultiLabelClassifier first = read(file(false));
        MultiLabelPrediction same = read(file(false)).predict("oil");
        assertThat(first.predict("oil")).isEqualTo(same).hasSameHashCodeAs(same);
        // Only the probability of a label that is not predicted differs.
        assertThat(first.predict("oil said")).isNotEqualTo(same).hasToString(same.toString());
    }

    @Test
    void aLabelsOwnThresholdIsStoredAndChangesNoOtherLabel() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        read(file(true))
                .withThreshold("crude", 0.95)
                .withThreshold("ship", 0.1)
                .model()
                .write(bytes);
        MultiLabelClassifier classifier = read(bytes.toByteArray());
        assertThat(classifier.thresholds()).isEqualTo(Map.of("crude", 0.95, "ship", 0.1));
        assertThat(classifier.predict("oil").labels()).containsExactly("ship");
        assertThat(classifier.predict("oil oil wheat").labels()).containsExactly("crude", "grain", "ship");
        assertThat(classifier.withThreshold("ship", 0.5).predict("oil").labels())
                .isEmpty();
    }

    @Test
    void aListGetsThePredictionsOfItsTextsInOrder() throws IOException {
        MultiLabelClassifier classifier = read(file(false));
        List<String> texts = List.of("oil tanker", "", "wheat");
        assertThat(classifier.predictAll(texts))
                .isEqualTo(texts.stream().map(classifier::predict).toList());
    }

    @Test
    void aPredictionPrintsItsLabelsWithTheirProbabilities() throws IOException {
        assertThat(read(file(false)).predict("oil tanker tanker").toString())
                .matches("\\[ship 1\\.000, crude 0\\.98\\d]");
    }

    @Test
    void predictsEveryLabelThatReachesTheThresholdMostProbableFirst() throws IOException {
        MultiLabelPrediction prediction = read(file(false)).predict("Oil tanker\ntanker");
        assertThat(prediction.labels()).containsExactly("ship", "crude");
        assertThat(prediction.probability("crude")).isCloseTo(Logistic.of(-2 + 4 + 2), within(0.001));
        assertThat(prediction.probability("grain")).isEqualTo(Logistic.of(-2));
        assertThat(prediction.probability("no such label")).isZero();
    }

    @Test
    void theMostProbableLabelIsForcedOnlyIfTheModelSaysSoAndKnowsAWord() throws IOException {
        assertThat(read(file(false)).predict("he said").labels()).isEmpty();
        assertThat(read(file(true)).predict("he said").labels()).containsExactly("grain");
        assertThat(read(file(true)).predict("nothing known").labels()).isEmpty();
        assertThat(read(file(true)).predict(" ").labels()).isEmpty();
    }

    @Test
    void anExplanationAddsUpToTheLogOdds() throws IOException {
        MultiLabelClassifier classifier = read(file(false));
        String text = "wheat, oil and a tanker, he said";
        for (String label : LABELS) {
            double sum = 0;
            for (Reason reason : classifier.explain(text, label)) {
                sum += reason.contribution();
            }
            assertThat(Logistic.of(sum)).isEqualTo(classifier.predict(text).probability(label));
        }
        assertThat(classifier.explain(text, "grain"))
                .extracting(Reason::feature)
                .containsExactly("bias", "word:wheat", "word:said");
        assertThatThrownBy(() -> classifier.explain(text, "gold")).hasMessageContaining("no label 'gold'");
    }

    @Test
    void quantizationKeepsTheLargestWeights() {
        LabelWeights two = LabelWeights.quantize(0, new double[] {0.1, -9, 0.001, 3}, 2);
        assertThat(SparseWeights.of(new long[] {1, 2, 3, 4}, List.of(two)).size())
                .isEqualTo(2);
        LabelWeights all = LabelWeights.quantize(0, new double[] {0.1, -9, 0.001, 3}, 10);
        assertThat(SparseWeights.of(new long[] {1, 2, 3, 4}, List.of(all)).size())
                .as("a weight that rounds to 0 is dropped")
                .isEqualTo(3);
    }

    @Test
    void aModelIsWrittenAsItWasRead() throws IOException {
        ByteArrayOutputStream again = new ByteArrayOutputStream();
        read(file(true)).model().write(again);
        assertThat(again.toByteArray()).isEqualTo(file(true));
        assertThat(ByteBuffer.wrap(file(true)).getInt(8)).as("format version").isEqualTo(5);
    }

    @Test
    void eachLoaderNamesTheOtherOne() {
        assertThatThrownBy(() -> ModelSections.parse(file(true)))
                .isInstanceOf(ModelFormatException.class)
                .hasMessageContaining("MultiLabelClassifier");
        assertThatThrownBy(() -> read(ModelSections.bytes(Models.threeLabels())))
                .isInstanceOf(ModelFormatException.class)
                .hasMessageContaining("ParagraphClassifier");
    }

    @Test
    void aTruncatedFileIsRejected() throws IOException {
        byte[] bytes = file(true);
        for (int size = 0; size < bytes.length; size++) {
            byte[] part = Arrays.copyOf(bytes, size);
            assertThatThrownBy(() -> read(part)).isInstanceOf(ModelFormatException.class);
        }
    }

    @Test
    void aDamagedFileWithAValidChecksumIsRejectedOrUsable() throws IOException {
        byte[] bytes = file(true);
        int rejected = 0;
        for (int at = 12; at < bytes.length - 4; at++) {
            for (int flip : new int[] {1, 0x7F, 0x80, 0xFF}) {
                byte[] damaged = bytes.clone();
                damaged[at] ^= (byte) flip;
                CRC32C sum = new CRC32C();
                sum.update(damaged, 0, damaged.length - 4);
                ByteBuffer.wrap(damaged).putInt(damaged.length - 4, (int) sum.getValue());
                try {
                    MultiLabelClassifier classifier = read(damaged);
                    assertThat(classifier.predict("wheat oil tanker said").labels())
                            .isSubsetOf(classifier.labels());
                } catch (ModelFormatException e) {
                    rejected++;
                }
            }
        }
        assertThat(rejected).isGreaterThan(2 * bytes.length);
    }
}
