package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which classes the program loads. A dependency rule cannot show that a type test loads its class. */
@Tag("slow")
@Tag("ci")
class LoadedClassesIT {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"-o cleaned", "--any-topic --to jsonl"})
    void cleaningWithTheBuiltInModelLoadsNoLegacyClass(String options) throws Exception {
        Path seed;
        try (var seeds = Files.list(Run.PROJECT.resolve("seeds"))) {
            seed = seeds.filter(file -> file.toString().endsWith(".txt"))
                    .sorted()
                    .findFirst()
                    .orElseThrow();
        }
        String story = Files.readString(seed);
        Path articles = Files.createDirectory(folder.resolve("articles"));
        Files.writeString(articles.resolve("plain.txt"), story);
        Files.writeString(articles.resolve("flattened.txt"), story.replace('\n', ' '));
        Files.writeString(articles.resolve("markdown.txt"), "[Home](/) [World](/world)\n\n# Talks resume\n\n" + story);
        Files.writeString(
                articles.resolve("page.html"), "<html><body><p>" + story.replace("\n", "<p>") + "</body></html>");
        Files.writeString(
                articles.resolve("german.txt"),
                "Die Außenminister der beiden Länder haben sich am Montag auf eine Waffenruhe geeinigt.\nJetzt abonnieren\n");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(
                java,
                "-Xlog:class+load:file=classes.log",
                "-jar",
                Run.JAR.toAbsolutePath().toString(),
                "clean",
                "articles"));
        command.addAll(List.of(options.split(" ")));
        Path output = folder.resolve("output");

        int code = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();

        assertThat(code).as(Files.readString(output)).isZero();
        assertThat(Files.readAllLines(folder.resolve("classes.log")))
                .anyMatch(line -> line.contains(".NetworkPass "))
                .anyMatch(line -> line.contains(".PagePasses "))
                .filteredOn(line -> line.contains(".internal.legacy.") || line.contains(".features.internal.cohesion."))
                .isEmpty();
    }
}
