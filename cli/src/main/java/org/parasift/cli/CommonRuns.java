package org.parasift.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.parasift.cli.common.Console;
import org.parasift.io.internal.json.JsonStrings;
import org.parasift.io.internal.output.RecordOutput;

/**
 * Runs the most common commands on a sample text, without output. The launchers store the classes that this loads, which speeds up
 * later starts.
 */
final class CommonRuns {
    private static final String ARTICLE = """
            Talks on the ceasefire in Kyiv — “a first step” — go on, the minister's office said on Monday, 3 March.
            The two sides have not met since the summer, and they still disagree about the border. Share this article

            Read more: 10 best phones of 2024
            """;

    private static final String TABLE =
            "text,label\nThe talks go on in Geneva.,on-topic\nRead more here,spam\n".repeat(8);

    private static final String PAGE = """
            <html lang="en"><head><title>Talks go on</title><meta property="og:url" content="https://news.example/talks">
            <script type="application/ld+json">{"@type": "NewsArticle", "datePublished": "2024-03-03"}</script></head>
            <body><nav><a href="/">Home</a></nav><article><h1>Talks go on</h1><p>%s</p>
            <ul><li>Kyiv &amp; Geneva</li></ul><table><tr><td>3 March</td></tr></table></article></body></html>
            """.replace("%s", ARTICLE);

    private CommonRuns() {}

    /** Runs the commands and exits the JVM. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("parasift");
        Path article = Files.writeString(folder.resolve("article.txt"), ARTICLE);
        Path table = Files.writeString(folder.resolve("table.csv"), TABLE);
        Path page = Files.writeString(folder.resolve("page.html"), PAGE);
        Path records = Files.writeString(
                folder.resolve("records.jsonl"), record(ARTICLE).repeat(4) + record(PAGE));
        Path compressed = folder.resolve("clean.jsonl.gz");
        Path model = folder.resolve("model.psm");
        for (List<Object> words : List.<List<Object>>of(
                List.of("--help"),
                List.of("train", table, "-o", model),
                List.of("evaluate", table, "-m", model),
                List.of("predict", table, "-m", model),
                List.of("predict", article, "-m", model, "--from", "lines", "--to", "labels"),
                List.of("predict", records, "-m", model, "--all-probabilities"),
                List.of("classify", article, "--to", "text"),
                List.of("classify", article, "--to", "jsonl"),
                List.of("classify", table),
                List.of("clean", article),
                List.of("clean", article, "-o", folder.resolve("clean.txt")),
                List.of("clean", page),
                List.of("clean", table, "-o", folder.resolve("clean.csv")),
                List.of("clean", records, "-o", compressed, "--removed", folder.resolve("removed.jsonl")),
                List.of("clean", compressed, "--to", "jsonl", "--request-field", "request"),
                List.of("explain", article, "--paragraph", "1"))) {
            OutputStream nowhere = OutputStream.nullOutputStream();
            Console console = new Console(new RecordOutput(nowhere, "nothing"), nowhere, folder);
            Parasift.run(console, words.stream().map(Object::toString).toArray(String[]::new));
        }
        delete(folder);
        Main.main(new String[] {"--version"});
    }

    private static String record(String text) {
        return "{\"title\": \"Talks\", \"request\": {}, \"text\": " + JsonStrings.quote(text) + "}\n";
    }

    /** Deletes a folder with its contents. */
    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
