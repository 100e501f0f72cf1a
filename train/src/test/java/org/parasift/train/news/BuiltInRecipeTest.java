package org.parasift.train.news;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Hashes;
import org.parasift.train.internal.settings.Settings;

/** A change to the recipe or to a label requires retraining the built-in model. */
class BuiltInRecipeTest {
    private static final Path LABELS = Path.of(System.getProperty("parasift.root", ".."), "train", "labels");

    @Test
    void theBuiltInModelIsOfThisRecipeAndTheseLabels() throws IOException {
        Map<String, String> manifest = ParagraphClassifier.builtIn().model().manifest();
        assertThat(manifest)
                .containsAllEntriesOf(Settings.defaults()
                        .withoutTreeModels()
                        .without("markup")
                        .manifest());
        LabelFiles files = LabelFiles.in(LABELS);
        TreeMap<String, String> hashes = new TreeMap<>();
        for (Path file : files.paragraphs()) {
            hashes.put("data.sha256." + file.getFileName(), Hashes.sha256(Files.readAllBytes(file)));
        }
        hashes.put(
                "data.sha256.subjects.csv",
                Hashes.sha256(Files.readAllBytes(files.subjects().orElseThrow())));
        assertThat(hashes).hasSizeGreaterThan(5);
        assertThat(manifest).containsAllEntriesOf(hashes);
    }
}
