package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A linear model trained on the seed articles, for tests whose expected output should not change when the built-in model is
 * retrained. It is trained once per JVM, and each test class gets its own copy.
 */
public final class LinearModel {
    /** The contents of the files that training wrote, by name. */
    private static final Map<String, byte[]> TRAINED = new HashMap<>();

    private LinearModel() {}

    /** Fills a project folder with the seed articles and the model. */
    public static synchronized void install(Path root) throws IOException {
        write(read(Run.SEEDS), root.resolve("seeds"));
        if (TRAINED.isEmpty()) {
            Run run = Run.in(root, "", "train", "--from-scratch");
            assertThat(run.code()).as(run.err()).isZero();
            TRAINED.putAll(read(root.resolve("model")));
        }
        write(TRAINED, root.resolve("model"));
    }

    /** Returns the model file in a project folder. */
    public static Path file(Path root) {
        return root.resolve("model/parasift.psm");
    }

    /** Returns a command line with {@code -m} and the model file inserted after the command. */
    public static Object[] addOption(Path root, Object... args) {
        List<Object> words = new ArrayList<>(List.of(args));
        words.addAll(1, List.of("-m", file(root)));
        return words.toArray();
    }

    private static Map<String, byte[]> read(Path folder) throws IOException {
        Map<String, byte[]> contents = new HashMap<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                contents.put(file.getFileName().toString(), Files.readAllBytes(file));
            }
        }
        return contents;
    }

    private static void write(Map<String, byte[]> contents, Path folder) throws IOException {
        Files.createDirectories(folder);
        for (Map.Entry<String, byte[]> file : contents.entrySet()) {
            Files.write(folder.resolve(file.getKey()), file.getValue());
        }
    }
}
