package org.parasift.cli.command.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.Run;

/** Describes and explains models with a user's own labels. */
class InspectTest {
    private static final Path EXAMPLES = Run.PROJECT.resolve("docs/examples");
    private static final String TEXT = "The goalkeeper saved a penalty\n";
    private static final String WORDS_OF_A_CLEANER = "(?i)spam|keep\\b|\\bnews\\b|decision";

    @TempDir
    static Path folder;

    @BeforeAll
    static void train() {
        run("train", EXAMPLES.resolve("sections.csv"), "-o", folder.resolve("sections.psm"));
        run("train", EXAMPLES.resolve("tags.csv"), "--multi-label", "-o", folder.resolve("tags.psm"));
    }

    private static String run(Object... words) {
        return Run.in(folder, TEXT, words).out();
    }

    @Test
    void eachLabelHasItsWordsAndNoDimension() {
        assertThat(run("inspect", folder.resolve("sections.psm")))
                .containsPattern("strongest for sport\n +\\+0\\.\\d+  word:goalkeeper\n")
                .doesNotContain("vector:", "word:the\n");
        assertThat(run("inspect", folder.resolve("tags.psm")))
                .containsPattern("strongest for farming\n.*word:harvest\n");
    }

    @Test
    void jsonHasTheWordsAndTheThresholds() throws IOException {
        Path strict = folder.resolve("strict.psm");
        ModelFile.write(
                ParagraphClassifier.load(folder.resolve("sections.psm"))
                        .withThreshold("sport", 0.8)
                        .model(),
                strict);

        JsonNode json = new ObjectMapper().readTree(run("inspect", strict, "--json", "--features", "2"));
        assertThat(json.at("/thresholds/sport").asDouble()).isEqualTo(0.8);
        assertThat(json.at("/strongestWords/sport")).hasSize(2);
        assertThat(json.at("/strongestWords/sport/0/word").asText()).isEqualTo("goalkeeper");
        assertThat(run("explain", "-", "-m", strict)).contains(", predicted from 0.8\n");
        assertThat(run("inspect", strict)).contains("the label sport applies from a probability of 0.800");
    }

    @Test
    void nothingSpeaksOfCleaning() {
        Path model = folder.resolve("sections.psm");
        assertThat(run("inspect", model)).contains("labels ").doesNotContainPattern(WORDS_OF_A_CLEANER);
        assertThat(run("explain", "-", "-m", model))
                .contains("word “goalkeeper”")
                .doesNotContain("vector")
                .doesNotContainPattern(WORDS_OF_A_CLEANER);
        assertThat(run("classify", "-", "--to", "text", "-m", model))
                .contains("sport")
                .doesNotContainPattern(WORDS_OF_A_CLEANER);
    }
}
