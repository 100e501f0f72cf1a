package org.parasift.train.internal.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Hashes;

class TrainingFilesTest {
    private static final Path PROJECT_LABELS = Path.of(System.getProperty("parasift.root", ".."), "train", "labels");

    @TempDir
    private Path data = Path.of("");

    private final List<String> warnings = new ArrayList<>();

    @BeforeEach
    void createEmptyDataFiles() throws IOException {
        for (String file : dataFiles()) {
            Files.createDirectories(data.resolve(file).getParent());
            Files.createFile(data.resolve(file));
        }
    }

    private static List<String> dataFiles() throws IOException {
        return DataManifest.read().stream()
                .filter(entry -> entry.folder().equals("data"))
                .map(DataManifest.Entry::file)
                .toList();
    }

    private TrainingFiles check(Path labelFolder, Path... labelFiles) throws IOException {
        return TrainingFiles.check(data, labelFolder, List.of(labelFiles), warnings::add);
    }

    @Test
    void theManifestListsExactlyTheFilesThatTrainedTheBuiltInModel() throws IOException {
        List<String> trainedOn = ParagraphClassifier.builtIn().model().manifest().entrySet().stream()
                .filter(entry -> entry.getKey().contains(".sha256."))
                .map(Map.Entry::getValue)
                .toList();
        assertThat(DataManifest.read()).map(DataManifest.Entry::sha256).hasSameElementsAs(trainedOn);
    }

    /** The project's label files get no warning, so the manifest has their current hashes. */
    @Test
    void eachChangedFileIsAWarning() throws IOException {
        check(PROJECT_LABELS, PROJECT_LABELS.resolve("sites.csv"));
        assertThat(warnings).zipSatisfy(dataFiles(), (warning, file) -> assertThat(warning)
                .contains("warning: " + data.resolve(file) + " has changed", Hashes.sha256(new byte[0])));
    }

    @Test
    void allMissingFilesAreNamedAtOnce() throws IOException {
        Files.delete(data.resolve("fresh-pages.csv"));
        Files.delete(data.resolve("html/html-more.jsonl.xz"));
        assertThatThrownBy(() -> check(data.resolve("labels")))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(
                        data + " lacks fresh-pages.csv, html/html-more.jsonl.xz;", "topics.csv", "synthetic/about.txt");
        assertThat(warnings).isEmpty();
    }

    @Test
    void anAddedLabelFileIsAWarningAndIsHashed() throws IOException {
        Path added = Files.writeString(data.resolve("mine.csv"), "article,paragraph,label\n");
        assertThat(check(PROJECT_LABELS, added).hashes()).containsValue(Hashes.sha256(Files.readAllBytes(added)));
        assertThat(warnings).last().asString().contains("mine.csv", "does not list");
    }

    @Test
    void anEditDuringTrainingIsAnError() throws IOException {
        TrainingFiles files = check(PROJECT_LABELS);
        files.requireUnchanged();
        Files.writeString(data.resolve("headlines.csv"), "edited");
        assertThatThrownBy(files::requireUnchanged).hasMessageContaining("headlines.csv changed during training");
    }
}
