package org.parasift.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.RecordOutput;

/**
 * Runs the most common commands on a sample text, without output. The launcher stores the classes that this loads in a class data
 * sharing archive, which speeds up later starts.
 */
final class CommonRuns {
    private static final String ARTICLE = """
            Talks on the ceasefire in Kyiv — “a first step” — go on, the minister's office said on Monday, 3 March.
            The two sides have not met since the summer, and they still disagree about the border. Share this article

            Read more: 10 best phones of 2024
            """;

    private static final String TABLE =
            "text,label\nThe talks go on in Geneva.,on-topic\nRead more here,spam\n".repeat(8);

    private CommonRuns() {}

    /** Runs the commands and exits the JVM. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("parasift");
        Path article = Files.writeString(folder.resolve("article.txt"), ARTICLE);
        Path table = Files.writeString(folder.resolve("table.csv"), TABLE);
        Path model = folder.resolve("model.psm");
        for (List<Object> words : List.<List<Object>>of(
                List.of("--help"),
                List.of("train", table, "-o", model),
                List.of("evaluate", table, "-m", model),
                List.of("classify", article, "--to", "text"),
                List.of("classify", article, "--to", "jsonl"),
                List.of("classify", table),
                List.of("clean", article),
                List.of("clean", article, "-o", folder.resolve("clean.txt")),
                List.of("explain", article, "--paragraph", "1"))) {
            OutputStream nowhere = OutputStream.nullOutputStream();
            Console console = new Console(new RecordOutput(nowhere, "nothing"), nowhere, folder);
            Parasift.run(console, words.stream().map(Object::toString).toArray(String[]::new));
        }
        delete(folder);
        Main.main(new String[] {"--version"});
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
