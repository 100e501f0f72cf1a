package org.parasift.builder.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.parasift.builder.settings.BuiltInSettings;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.internal.text.Hashes;

/** A release must have been trained with its settings and labels. Between releases, they may be ahead of the model. */
@EnabledIfSystemProperty(
        named = "parasift.checkManifest",
        matches = "true",
        disabledReason = "runs in .ci/release manifest")
@Tag("model")
class BuiltInRecipeTest {
    private static final Path LABELS = Path.of(System.getProperty("parasift.root", ".."), "builder", "labels");

    @Test
    void theBuiltInModelIsOfThisRecipeAndTheseLabels() throws IOException {
        Map<String, String> manifest = ParagraphClassifier.builtIn().model().manifest();
        assertThat(manifest)
                .containsAllEntriesOf(
                        BuiltInSettings.defaults().without("markup").manifest());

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

    @Test
    void theManifestListsExactlyTheFilesThatTrainedTheBuiltInModel() throws IOException {
        List<String> trainedOn = ParagraphClassifier.builtIn().model().manifest().entrySet().stream()
                .filter(entry -> entry.getKey().contains(".sha256."))
                .map(Map.Entry::getValue)
                .toList();
        assertThat(DataManifest.read()).map(DataManifest.Entry::sha256).hasSameElementsAs(trainedOn);
    }

    @Test
    void theManifestHasTheCurrentHashOfEachLabelFile() throws IOException {
        assertThat(DataManifest.read())
                .filteredOn(entry -> entry.folder().equals("labels"))
                .isNotEmpty()
                .allSatisfy(entry -> assertThat(Hashes.sha256(Files.readAllBytes(LABELS.resolve(entry.file()))))
                        .as(entry.file())
                        .isEqualTo(entry.sha256()));
    }
}
