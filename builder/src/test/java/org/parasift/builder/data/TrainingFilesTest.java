package org.parasift.builder.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.train.internal.text.Hashes;

class TrainingFilesTest {
    private static final Path PROJECT_LABELS = Path.of(System.getProperty("parasift.root", ".."), "builder", "labels");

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
    void exactlyTheChangedFilesGetAWarning() throws IOException {
        List<String> expected = new ArrayList<>();
        for (DataManifest.Entry entry : DataManifest.read()) {
            Path file = (entry.folder().equals("data") ? data : PROJECT_LABELS).resolve(entry.file());
            String hash = Hashes.sha256(Files.readAllBytes(file));
            if (!hash.equals(entry.sha256())) {
                expected.add("warning: " + file + " has changed: SHA-256 " + hash);
            }
        }

        check(PROJECT_LABELS, PROJECT_LABELS.resolve("sites.csv"));

        assertThat(warnings)
                .hasSizeBetween(dataFiles().size(), DataManifest.read().size() - 1)
                .zipSatisfy(expected, (warning, start) -> assertThat(warning).startsWith(start));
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
