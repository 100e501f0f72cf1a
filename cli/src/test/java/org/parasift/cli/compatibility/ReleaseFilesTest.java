package org.parasift.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.ModelFile;
import org.parasift.cli.Run;

/** The files that release 0.1.0 wrote still open. They are in {@code release-0.1.0}. */
class ReleaseFilesTest {
    private static final Path MODELS = Release.FOLDER.resolve("models");
    private static final Path CLEANED = Release.FOLDER.resolve("cleaned");

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"linear", "own-recipe", "per-label", "small", "topics", "trees"})
    void modelsGiveTheSameVerdicts(String model) throws IOException {
        Run run = classify(model);
        List<String> before = Files.readAllLines(MODELS.resolve(model + ".csv"));
        assertThat(run.out().lines().map(row -> row.substring(0, row.lastIndexOf(',')))) // the column reason is newer
                .as("verdicts of %s.psm", model)
                .containsExactlyElementsOf(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"linear", "per-label", "trees"})
    void modelsKeepTheirPredictionsWhenWrittenAgain(String model) throws IOException {
        Path copy = folder.resolve("copy.psm");
        ModelFile.write(ModelFile.read(MODELS.resolve(model + ".psm")), copy);
        assertThat(Run.in(folder, "", "classify", "-m", copy, MODELS.resolve("article.txt"))
                        .succeeded()
                        .out())
                .isEqualTo(classify(model).out());
    }

    @Test
    void verdictsInJsonHaveTheSameFields() throws IOException {
        ObjectMapper json = new ObjectMapper();
        Run run = classify("trees", "--to", "jsonl");
        assertHolds(
                json.readTree(run.out()),
                json.readTree(Files.readString(MODELS.resolve("trees.jsonl"))),
                "verdicts as JSON");
    }

    private Run classify(String model, Object... more) {
        List<Object> words = new ArrayList<>(
                List.of("classify", "-m", MODELS.resolve(model + ".psm"), MODELS.resolve("article.txt")));
        words.addAll(Arrays.asList(more));
        Run run = Run.in(folder, "", words.toArray());
        assertThat(run.code())
                .as("%s.psm of release 0.1.0: %s", model, run.err())
                .isZero();
        return run;
    }

    /** Everything that was there is there with the same value; more fields may be. */
    private static void assertHolds(JsonNode now, JsonNode before, String path) {
        if (before.isObject()) {
            before.properties()
                    .forEach(field ->
                            assertHolds(now.path(field.getKey()), field.getValue(), path + "." + field.getKey()));
        } else if (before.isArray()) {
            assertThat(now).as(path).hasSameSizeAs(before);
            for (int i = 0; i < before.size(); i++) {
                assertHolds(now.path(i), before.path(i), path + "[" + i + "]");
            }
        } else {
            assertThat(now).as(path).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "article.clean.txt,    article.removed.jsonl,  article.txt",
        "articles.clean.jsonl, articles.removed.jsonl, articles.jsonl",
        "several.clean.txt,    several.removed.jsonl,  several.txt",
        "table.clean.jsonl,    table.removed.jsonl,    table.txt"
    })
    void cleanedTextsAreRestoredByteForByte(String clean, String removed, String original) {
        Path out = folder.resolve("restored");
        Run run =
                Run.in(folder, "", "restore", CLEANED.resolve(clean), "--removed", CLEANED.resolve(removed), "-o", out);
        assertThat(run.code()).as("restore %s: %s", clean, run.err()).isZero();
        assertThat(out).as("restored from %s", clean).hasSameBinaryContentAs(CLEANED.resolve(original));
    }

    @Test
    void aCleanedFolderIsRestoredByteForByte() throws IOException {
        Path out = folder.resolve("restored");
        Path removed = CLEANED.resolve("folder.removed.jsonl");
        Run run =
                Run.in(folder, "", "restore", CLEANED.resolve("folder.clean"), "--removed", removed, "--out-dir", out);
        assertThat(run.code()).as("restore folder.clean: %s", run.err()).isZero();
        Path originals = CLEANED.resolve("articles");
        try (Stream<Path> files = Files.walk(originals)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(out.resolve(originals.relativize(file).toString())).hasSameBinaryContentAs(file);
            }
        }
    }
}
