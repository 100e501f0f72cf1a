package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packaged program does its main job. The other tests that start it are tagged slow. */
class EndToEndIT {
    private static final String JAR = Run.JAR.toString();
    private static final String ARTICLE =
            Run.SEEDS.resolve("001_2224c2a5299d7cdb.txt").toAbsolutePath().toString();

    @TempDir
    Path folder;

    @Test
    void cleansWithTheBuiltInModel() throws IOException, InterruptedException {
        assertKeepsOnlyTheStory(Run.java(folder, "-jar", JAR, "clean", ARTICLE));
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void trainsOnTheSeedsAndCleansWithTheNewModel() throws IOException, InterruptedException {
        Run train = Run.java(folder, "-jar", JAR, "train");
        assertThat(train.code()).as(train.err()).isZero();
        assertThat(train.out()).contains("5 articles, 99 paragraphs");

        assertKeepsOnlyTheStory(Run.java(folder, "-jar", JAR, "clean", "-m", "model/parasift.psm", ARTICLE));
    }

    private static void assertKeepsOnlyTheStory(Run clean) {
        assertThat(clean.code()).as(clean.err()).isZero();
        assertThat(Path.of(ARTICLE)).content(StandardCharsets.UTF_8).contains("Walmart");
        assertThat(clean.out()).contains("Iraq").doesNotContain("Walmart");
    }
}
