package org.parasift.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.TrainingData;

/** What training, and the model that it gives, refuse to do unasked. */
class TrainingRefusalTest {
    private static final Path TABLE =
            Path.of(System.getProperty("parasift.root", ".."), "docs/examples/paragraphs.csv");

    private static Training labelled(String story, String spam) throws IOException {
        List<Example> rows = CorpusReader.readCsv(TABLE, CsvColumns.USUAL).counted();
        return Training.of(
                rows.stream().map(Example::text).toList(),
                rows.stream()
                        .map(row -> row.label().equals("spam") ? spam : story)
                        .toList());
    }

    private static Training hamAndSpam() throws IOException {
        return labelled("ham", "spam").trainer(TrainerSpec.USUAL);
    }

    private static ArticleCleaner cleaner(Model model) {
        return ArticleCleaner.of(ParagraphClassifier.of(model));
    }

    @Test
    void aModelThatHasSeenNoArticleCleansOnlyIfTheLabelIsNamed() throws IOException {
        TrainingResult result = hamAndSpam().run();
        Model model = result.model();

        assertThat(result.classifier()
                        .classifyText("Subscribe to our newsletter")
                        .label())
                .isEqualTo("spam");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cleaner(model))
                .withMessageContainingAll("dropLabels(\"spam\")", "withDropLabels")
                .withMessageNotContaining("--");
        assertThatIllegalArgumentException().isThrownBy(() -> cleaner(model.withManifest(Map.of())));
        assertThat(cleaner(model.withDropLabels(List.of("spam")))
                        .clean("Subscribe to our newsletter")
                        .text())
                .isEmpty();
        assertThat(cleaner(hamAndSpam().dropLabels("spam").run().model())
                        .clean("Subscribe to our newsletter")
                        .text())
                .isEmpty();
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void reversedLabelsGiveNoModelUnasked() throws IOException {
        Training training = labelled("spam", "on-topic");

        assertThatExceptionOfType(InputException.class)
                .isThrownBy(training::run)
                .withMessageContainingAll("the labels seem reversed", "anyway()");
        assertThat(training.anyway().run().warnings()).anyMatch(warning -> warning.contains("seem reversed"));
    }

    @Test
    void idsAreNotLabels() {
        List<String> ids = IntStream.range(0, 12).mapToObj(i -> "id" + i).toList();
        List<String> texts = ids.stream().map(id -> "The text of " + id).toList();

        assertThatExceptionOfType(InputException.class)
                .isThrownBy(Training.of(texts, ids)::run)
                .withMessageContaining("12 labels for 12 rows");
        assertThatExceptionOfType(InputException.class)
                .isThrownBy(
                        Training.ofMultiLabel(texts, ids.stream().map(List::of).toList())::run)
                .withMessageContaining("12 labels for 12 rows");
    }

    @Test
    void anInterruptEndsTheRunAndRemainsSet() throws IOException {
        Training training = hamAndSpam();
        TrainingData data = Runs.read(TABLE);
        int[] steps = {0};
        Progress interrupting = (what, done, of) -> {
            steps[0]++;
            Thread.currentThread().interrupt();
        };
        try {
            assertThatExceptionOfType(CancellationException.class)
                    .isThrownBy(() -> Runs.train(data, Runs.oneTrainer(), interrupting));
            assertThatExceptionOfType(CancellationException.class).isThrownBy(training::run);
            assertThat(Thread.currentThread().isInterrupted()).isTrue();
            assertThat(steps[0]).isOne();
        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void savingKeepsAFileThatTrainingDidNotWrite(@TempDir Path folder) throws IOException {
        Path own = Files.writeString(folder.resolve("own.metrics.json"), "{\"visitors\": 3}");
        TrainingResult result = hamAndSpam().run();

        assertThatIOException().isThrownBy(() -> result.save(folder.resolve("own.psm")));
        assertThat(folder.toFile().list()).containsExactly("own.metrics.json");
        assertThat(own).hasContent("{\"visitors\": 3}");
    }
}
