package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.LinearEngine;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.text.Article;

class ModelFileTest {
    static Stream<Model> models() {
        return Models.ofAllKinds();
    }

    /** Compressed weights that share the idf's keys take less than a byte each. */
    @Test
    void compactModelsOfManyRareWordsAreReadAgain() {
        long[] keys = LongStream.rangeClosed(1, 3_000)
                .map(i -> i * 0x9E3779B97F4A7C15L)
                .toArray();
        int[] articles = new int[keys.length];
        Arrays.fill(articles, 2);
        double[] weights = new double[2 * keys.length];
        for (int i = 0; i < keys.length; i++) {
            weights[2 * i + 1] = i % 7 == 0 ? 3 : 0.01 * (i % 3);
        }
        ModelImpl many = ModelImpl.of(LinearEngine.of(
                Recipe.texts().with(Weighting.TFIDF),
                List.of("a", "b"),
                Link.SOFTMAX,
                new double[] {0, 0.5},
                keys,
                weights,
                Knowledge.NONE.with(IdfTable.learned(keys, articles, 9_000))));
        for (int most : new int[] {1, 8, 500, 3_000}) {
            byte[] bytes = ModelSections.bytes(FeatureWeights.of(many).compact(most));
            assertThat(ModelSections.bytes(ModelSections.parse(bytes)))
                    .as("of %s", most)
                    .isEqualTo(bytes);
        }
    }

    @ParameterizedTest
    @MethodSource("models")
    void modelsRoundTrip(Model model) {
        byte[] bytes = ModelSections.bytes(model);
        ModelImpl read = ModelImpl.of(ModelSections.parse(bytes));
        assertThat(ModelSections.bytes(read)).isEqualTo(bytes);
        for (String text : List.of("troops leave iraq read more", "")) {
            assertThat(ParagraphClassifier.of(read)
                            .classifyText(text)
                            .probabilities()
                            .toArray())
                    .isEqualTo(ParagraphClassifier.of(model)
                            .classifyText(text)
                            .probabilities()
                            .toArray());
        }
        assertThat(read.manifest()).isEqualTo(model.manifest());
        assertThat(read.policy()).isEqualTo(model.policy());
        assertThat(read.metadata().calibration())
                .isEqualTo(ModelImpl.of(model).metadata().calibration());
        assertThat(read.metadata().names())
                .isEqualTo(ModelImpl.of(model).metadata().names());
    }

    /** Smoothing by neighbours is observable only in articles. */
    @Test
    void anArticleIsSmoothedAsBefore() {
        Model model = Models.smoothed();
        Article article =
                Article.of("a", List.of("Read more.", "Troops leave", "Read more. Read more.", "read", "Iraq"));
        List<Verdict> plain = ParagraphClassifier.of(Models.either()).classify(article);
        List<Verdict> written = ParagraphClassifier.of(ModelSections.parse(ModelSections.bytes(model)))
                .classify(article);
        assertThat(written)
                .extracting(Verdict::probability)
                .isEqualTo(ParagraphClassifier.of(model).classify(article).stream()
                        .map(Verdict::probability)
                        .toList())
                .isNotEqualTo(plain.stream().map(Verdict::probability).toList());
    }

    @Test
    void aCompactModelKeepsTheHighestWeightedFeaturesInEightBits() {
        ModelImpl model = ModelImpl.of(Models.threeLabels());
        ModelImpl compact = FeatureWeights.of(model).compact(5);
        assertThat(FeatureWeights.of(compact).size()).isEqualTo(5);
        double largest = 0;
        for (int row = 0; row < FeatureWeights.of(model).size(); row++) {
            for (int label = 0; label < 3; label++) {
                largest = Math.max(largest, Math.abs(FeatureWeights.of(model).weight(row, label)));
            }
        }
        for (int row = 0; row < 5; row++) {
            int same = 0;
            while (FeatureWeights.of(model).key(same) >>> 24
                    != FeatureWeights.of(compact).key(row) >>> 24) {
                same++;
            }
            for (int label = 0; label < 3; label++) {
                assertThat(FeatureWeights.of(compact).weight(row, label))
                        .isCloseTo(FeatureWeights.of(model).weight(same, label), within(largest / 127 / 2 + 1e-6));
            }
        }
    }

    @Test
    void aFileIsReplacedAndNamedInErrors(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("deep").resolve("model.psm");
        ModelFile.write(Models.articles(), file);
        ModelFile.write(Models.threeLabels(), file);
        assertThat(ParagraphClassifier.load(file).model().labels()).containsExactly("a", "b", "c");
        Files.writeString(file, "a text");
        assertThatThrownBy(() -> ModelFile.read(file))
                .isInstanceOf(ModelFormatException.class)
                .hasMessageContaining("model.psm: not a Parasift model");
    }

    @Test
    void aLinkStaysAndItsFileIsReplaced(@TempDir Path folder) throws IOException {
        Path models = Files.createDirectory(folder.resolve("models"));
        Path march = models.resolve("march.psm");
        Path link = Files.createSymbolicLink(folder.resolve("current.psm"), Path.of("models", "march.psm"));
        for (Model model : List.of(Models.articles(), Models.threeLabels())) {
            ModelFile.write(model, link); // the link's target does not exist yet
            assertThat(link).isSymbolicLink();
            assertThat(ModelFile.read(march).labels()).isEqualTo(model.labels());
        }
        Path linked = Files.createSymbolicLink(folder.resolve("linked"), models);
        ModelFile.write(Models.articles(), linked.resolve("april.psm"));
        assertThat(models.resolve("april.psm")).isRegularFile();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aPrivateModelStaysPrivate(@TempDir Path folder) throws IOException {
        Path file = Files.createFile(folder.resolve("model.psm"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        ModelFile.write(Models.articles(), file);
        assertThat(ModelFile.read(file).labels()).isEqualTo(Models.articles().labels());
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
    }

    /** A server may read while another model is written. */
    @Test
    @Tag("slow")
    void aReaderAlwaysFindsAWholeModel(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("model.psm");
        ModelFile.write(Models.articles(), file);
        ExecutorService writer = Executors.newSingleThreadExecutor();
        try {
            Future<?> written = writer.submit(() -> {
                for (int i = 0; i < 300; i++) {
                    ModelFile.write(i % 2 == 0 ? Models.threeLabels() : Models.articles(), file);
                }
                return null;
            });
            do {
                assertThat(ModelFile.read(file).labels()).isNotEmpty();
            } while (!written.isDone());
            written.get();
        } finally {
            writer.shutdownNow();
        }
    }

    /** Other models keep the older version, so that older releases can read them. */
    @Test
    void onlySecondStageModelsHaveTheNewVersion() {
        assertThat(ByteBuffer.wrap(ModelSections.bytes(Models.withTopicScore())).getInt(8))
                .isEqualTo(1);
        assertThat(ByteBuffer.wrap(ModelSections.bytes(Models.again())).getInt(8))
                .isEqualTo(2);
    }
}
