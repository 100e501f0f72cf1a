package org.parasift.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ModelFormatException;
import org.parasift.train.corpus.InputException;
import org.parasift.train.fit.TrainerConfig;

/** The warnings and errors of training suit a Java program. */
class TrainingMessagesTest {
    private static final List<String> TEXTS = List.of(
            "The team won the cup final",
            "The coach praised his goalkeeper",
            "A late goal decided the match",
            "The bank raised interest rates",
            "Shares fell after weak profits",
            "Inflation slowed in March");
    private static final List<String> LABELS = List.of("a", "b", "a", "b", "a", "b");

    @Test
    void labelsThatLookLikeOptionsStay() {
        List<String> labels = List.of("--lenient", "--lenient", "--lenient", "a--b", "a--b", "--anyway");
        assertThat(String.join("\n", Training.of(TEXTS, labels).run().warnings()))
                .contains("'--anyway'")
                .doesNotContain("Training.anyway", "withLenient");
    }

    @Test
    void onlyAFileGetsAdviceOnColumns(@TempDir Path folder) throws IOException {
        assertThat(String.join("\n", Training.of(TEXTS, LABELS).run().warnings()))
                .contains("Check that each label belongs to its text")
                .doesNotContainIgnoringCase("column");

        Path file = folder.resolve("texts.csv");
        Files.write(
                file,
                IntStream.range(-1, TEXTS.size())
                        .mapToObj(i -> i < 0 ? "text,label" : TEXTS.get(i) + "," + LABELS.get(i))
                        .toList());
        assertThat(Training.of(file).run().warnings()).anyMatch(line -> line.contains("CsvColumns.withText"));
    }

    @Test
    void errorsAboutListsNameNoColumns() {
        List<String> ids = IntStream.range(0, 200).mapToObj(i -> "id" + i).toList();
        List<String> texts = ids.stream().map(id -> "The text of " + id).toList();
        assertThatThrownBy(() -> Training.of(texts, ids).run())
                .isInstanceOf(InputException.class)
                .hasMessageEndingWith("; see Training.anyway())");
        assertThatThrownBy(() -> Training.of(TEXTS, Collections.nCopies(TEXTS.size(), "")))
                .isInstanceOf(InputException.class)
                .hasMessageNotContaining("CsvColumns");
    }

    @Test
    void aMissingEncoderIsASupportedException() {
        Training training = Training.of(TEXTS, LABELS);
        assertThatThrownBy(() -> training.encoder(Path.of("nope"))).isInstanceOf(ModelFormatException.class);
        assertThatThrownBy(() -> training.encoder(Path.of("nope"), "query: ")).isInstanceOf(ModelFormatException.class);
    }

    @Test
    void aConfigurationIsATrainer() {
        TrainerConfig config =
                TrainerConfig.read(Path.of(System.getProperty("parasift.root", ".."), "train/configs/sgd.xml"));
        assertThat(Training.of(TEXTS, LABELS).trainer(config).run().model().labels())
                .containsExactly("a", "b");
    }
}
