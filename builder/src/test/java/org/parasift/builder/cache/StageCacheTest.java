package org.parasift.builder.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.Model;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.model.LinearEngine;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.internal.family.ShapeColumns;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.io.internal.stream.AtomicFile;

class StageCacheTest {
    private static final Recipe SHAPE =
            new Recipe(Set.of(), List.of(new ShapeColumns()), new Weighting(Weighting.Tf.COUNT, false, false));
    private static final Model EMPTY = ModelImpl.of(
            LinearEngine.of(SHAPE, List.of("a", "b"), Link.SOFTMAX, new double[2], new long[0], new double[0]));

    @TempDir
    private Path folder = Path.of("");

    private final List<String> messages = new ArrayList<>();
    private int computations;

    /** Runs a stage whose two models record its input, and checks that they do. */
    private void run(String input) throws IOException {
        messages.clear();
        List<Map<String, String>> expected = List.of(Map.of("first", input), Map.of("second", input));
        List<Model> models = StageCache.in(Optional.of(folder), messages::add)
                .get("stage", Map.of("input", input), Codec.MODELS, () -> {
                    computations++;
                    return expected.stream().map(EMPTY::withManifest).toList();
                });
        assertThat(models).<Map<String, String>>map(Model::manifest).isEqualTo(expected);
    }

    private List<Path> entries() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }

    @Test
    void eachInputIsComputedOnce() throws IOException {
        for (String input : List.of("one", "two", "one", "two")) {
            run(input);
        }
        assertThat(computations).isEqualTo(2);
        assertThat(messages).containsExactly("stage: cached");
    }

    @Test
    void aTruncatedEntryIsRecomputedAndRepaired() throws IOException {
        run("one");
        Path entry = entries().get(0);
        byte[] bytes = Files.readAllBytes(entry);
        for (int length : new int[] {0, bytes.length / 2, bytes.length - 1}) {
            Files.write(entry, Arrays.copyOf(bytes, length));
            run("one");
            assertThat(messages.get(0)).contains("warning: " + entry + " is damaged");
        }
        run("one");
        assertThat(computations).isEqualTo(4);
    }

    /** Some bytes of a ZIP file, such as its dates, do not matter. */
    @Test
    @Tag("slow")
    void noChangedByteGivesAWrongResult() throws IOException {
        run("one");
        Path entry = entries().get(0);
        byte[] bytes = Files.readAllBytes(entry);
        for (int i = 0; i < bytes.length; i++) {
            byte[] damaged = bytes.clone();
            damaged[i] ^= (byte) 0x81;
            Files.write(entry, damaged);
            run("one");
        }
        assertThat(computations).isGreaterThan(bytes.length / 2);
    }

    @Test
    void anEntryUnderAnotherNameIsNotUsed() throws IOException {
        run("one");
        Path one = entries().get(0);
        run("two");
        Path two =
                entries().stream().filter(file -> !file.equals(one)).findFirst().orElseThrow();
        Files.copy(one, two, StandardCopyOption.REPLACE_EXISTING);
        run("two");
        assertThat(messages.get(0)).contains("it records other inputs");
    }

    @Test
    void aHalfWrittenEntryIsRecomputed() throws IOException {
        run("one");
        Path entry = entries().get(0);
        Files.move(entry, Path.of(entry + ".parasift.partial"));
        run("one");
        assertThat(messages.get(0)).contains(entry + " was not completely written");
        assertThat(entries()).containsExactly(entry);
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void anEntryThatCannotBeWrittenIsOnlyAWarning() throws IOException {
        run("one");
        Path entry = entries().get(0);
        Files.delete(entry);
        try (FileChannel otherRun = AtomicFile.lock(Path.of(entry + ".parasift.partial"))) {
            run("one");
            assertThat(otherRun.size()).isZero();
        }
        assertThat(messages).last().asString().contains("warning: not cached", "another run is writing it");
    }

    @Test
    void aFileIsNoCacheFolder() throws IOException {
        Path file = Files.createFile(folder.resolve("file"));
        assertThatThrownBy(() -> StageCache.in(Optional.of(file), messages::add))
                .hasMessageContaining("is not a folder");
    }
}
