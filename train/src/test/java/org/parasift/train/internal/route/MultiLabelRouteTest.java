package org.parasift.train.internal.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.features.internal.family.PositionColumns;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.train.Runs;
import org.parasift.train.Training;
import org.parasift.train.TrainingResult;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.fit.SolverTrainer;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.fit.BinaryRelevance;
import org.parasift.train.internal.fit.FitterTest;
import org.parasift.train.internal.options.NamedRecipe;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.Outcome;

class MultiLabelRouteTest {
    private static final List<String> TOPICS = List.of("grain", "oil", "ship", "trade");
    private static final Recipe BLIND = new Recipe(Set.of(), List.of(new PositionColumns(false)), Weighting.BINARY);

    @TempDir
    Path folder;

    /** Each label adds words of its own to a text of random words. Every text also has the label {@code news}. */
    private MultiLabelCorpus data(int texts, long seed) throws IOException {
        Random random = new Random(seed);
        StringBuilder table = new StringBuilder("label,text\n");
        for (int i = 0; i < texts; i++) {
            List<String> labels = new ArrayList<>(List.of("news"));
            StringBuilder text = new StringBuilder();
            for (String topic : TOPICS) {
                if (random.nextInt(3) == 0) {
                    labels.add(topic);
                    random.ints(3, 0, 4).forEach(word -> text.append(topic + "abcd".charAt(word) + " "));
                }
            }
            random.ints(8, 0, 500).forEach(word -> text.append("w" + word + " "));
            table.append(String.join(";", labels) + "," + text + "\n");
        }
        return MultiLabelCorpus.read(Files.writeString(folder.resolve("data" + seed + ".csv"), table));
    }

    private Outcome.MultiLabel train(MultiLabelCorpus corpus, String trainer, String file) throws IOException {
        TrainingOptions options =
                TrainingOptions.builder().addTrainer(TrainerSpec.parse(trainer)).build();
        Outcome.MultiLabel outcome = new MultiLabelRoute(corpus, options).train(Progress.NONE);
        Runs.save(outcome, folder.resolve(file));
        return outcome;
    }

    @ParameterizedTest
    @CsvSource({"liblinear(loss=svm), 0.95", "liblinear(cost=30), 0.95", "logistic, 0.95", "naive-bayes, 0.7"})
    void everyTrainerLearnsSeparableLabels(String trainer, double minimumF1) throws IOException {
        MultiLabelClassifier classifier = train(data(200, 1), trainer, "m.psm").classifier();
        MultiLabelScores scores = MultiLabelScores.of(classifier, data(100, 2));
        assertThat(scores.macroF1()).isGreaterThan(minimumF1);
        assertThat(scores.perLabel().get("news")).isEqualTo(new MultiLabelScores.Counts(100, 100, 100));
        assertThat(classifier.model().manifest()).containsEntry("provenance.trainer", SolverTrainer.class.getName());
    }

    @Test
    void theModelDoesNotDependOnTheNumberOfThreads() throws Exception {
        MultiLabelCorpus corpus = data(200, 1);
        for (int threads : new int[] {1, 5}) {
            ForkJoinPool pool = new ForkJoinPool(threads);
            try {
                pool.submit(() -> train(corpus, "liblinear(loss=svm)", threads + ".psm"))
                        .get();
            } finally {
                pool.shutdown();
            }
        }
        assertThat(folder.resolve("1.psm")).hasSameBinaryContentAs(folder.resolve("5.psm"));
    }

    @Test
    void theBestCandidateIsTrained() throws IOException {
        TrainingOptions options = TrainingOptions.builder()
                .addRecipe(new NamedRecipe("blind", BLIND))
                .addRecipe(new NamedRecipe("words", Recipe.named("words").orElseThrow()))
                .build();
        Outcome.MultiLabel result = new MultiLabelRoute(data(100, 1), options).train(Progress.NONE);
        assertThat(result.tried()).hasSize(2);
        assertThat(result.chosen().candidate().name()).isEqualTo("words");
        assertThat(MultiLabelModelImpl.of(result.classifier().model()).recipe())
                .isEqualTo(Recipe.named("words").orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({"liblinear(loss=svm)", "logistic"})
    void heldOutTextsAreScoredWithoutTheirFold(String trainer) throws IOException {
        Random random = new Random(1);
        StringBuilder table = new StringBuilder("label,text\n");
        FitterTest.rows(400, 4).forEach(row -> table.append(TOPICS.get(random.nextInt(4)) + "," + row.text() + "\n"));
        MultiLabelCorpus corpus = MultiLabelCorpus.read(Files.writeString(folder.resolve("random.csv"), table));

        assertThat(train(corpus, trainer, "m.psm").scores().microF1()).isLessThan(0.45);
    }

    @ParameterizedTest
    @CsvSource({"liblinear(loss=svm)", "logistic"})
    void aLabelThatTheOtherFoldsCannotTrainHasAnInfiniteScore(String trainer) throws IOException {
        Path file = Files.writeString(folder.resolve("few.csv"), "label,text\na;b;c,wheat\na,oil\na;c,ship\na,sea\n");

        float[][] scores = new BinaryRelevance(MultiLabelCorpus.read(file), Recipe.parse("words"))
                .crossValidate(new int[] {0, 0, 1, 1}, 2, TrainerSpec.parse(trainer), 1, _ -> {})
                .heldOut();

        assertThat(scores[0]).startsWith(Float.POSITIVE_INFINITY, Float.NEGATIVE_INFINITY);
        assertThat(scores[0][2]).isFinite();
        assertThat(scores[2][1]).isFinite();
    }

    @Test
    void twoTextsAreEnoughAndOneIsNot() throws IOException {
        Path two = Files.writeString(folder.resolve("two.csv"), "label,text\na;b,wheat harvest\nc,tanker sank\n");
        TrainingResult result = Training.ofMultiLabel(two).run();
        assertThat(result.multiLabelClassifier().predict("tanker sank").labels())
                .containsExactly("c");
        assertThat(result.warnings()).anyMatch(warning -> warning.startsWith("3 of 3 labels"));

        Path one = Files.writeString(folder.resolve("one.csv"), "label,text\na;b,wheat harvest\n");
        assertThatThrownBy(() -> Training.ofMultiLabel(one).run())
                .isInstanceOf(InputException.class)
                .hasMessageContainingAll("one.csv", "two or more different texts");
    }
}
