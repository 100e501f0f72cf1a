package org.parasift.spark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.parasift.io.internal.json.JsonWriter;

/** Articles put together from paragraphs of the seeds, the same for the same seed. */
final class GeneratedArticles {
    private final List<String> paragraphs = new ArrayList<>();
    private final SplittableRandom random;

    GeneratedArticles(long seed) throws IOException {
        this.random = new SplittableRandom(seed);
        try (Stream<Path> files = Files.list(Local.PROJECT.resolve("seeds"))) {
            for (Path file : files.filter(name -> name.toString().endsWith(".txt"))
                    .sorted()
                    .toList()) {
                Files.readAllLines(file).stream()
                        .filter(line -> !line.isBlank())
                        .forEach(paragraphs::add);
            }
        }
    }

    /** The text of the next article, one to eight paragraphs. */
    String next() {
        StringBuilder text = new StringBuilder(paragraph());
        for (int i = random.nextInt(8); i > 0; i--) {
            text.append(random.nextInt(3) == 0 ? "\n\n" : "\n").append(paragraph());
        }
        return text.toString();
    }

    private String paragraph() {
        return paragraphs.get(random.nextInt(paragraphs.size()));
    }

    /** A file with an article a line: title, text and number; every tenth has an id. */
    Path write(Path file, int count) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < count; i++) {
            JsonWriter line = new JsonWriter().put("title", "Title " + i);
            lines.append((i % 10 == 0 ? line.put("id", "a" + i) : line)
                            .put("text", next())
                            .put("number", i))
                    .append('\n');
        }
        return Files.writeString(file, lines);
    }
}
