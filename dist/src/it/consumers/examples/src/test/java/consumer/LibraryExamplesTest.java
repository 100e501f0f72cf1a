package consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.UncheckedIOException;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.features.FeatureRecipe;
import org.parasift.io.ArticleIO;
import org.parasift.token.Tokenizer;
import org.parasift.train.fit.TrainerConfig;

/** Compiles and runs the Java examples in the README and the guides against the installed jars. */
class LibraryExamplesTest {
    private static final Path ROOT = Path.of(System.getProperty("parasift.root"));
    private static final String SPAM = "Sign up for our newsletter";
    private static final List<String> STORY = List.of(
            "The foreign ministers of both countries said on Monday that talks about the border would begin next week.",
            "Diplomats expect the talks to last until spring, a spokesman for one of the ministers said.");

    /** A Java block: its imports, then its statements. */
    private static final String JAVA = "```java\n((?:import [^\n]*\n)*)(.*?)```";

    /** A Java block and the next block, if that is its output. */
    private static final Pattern WITH_OUTPUT = Pattern.compile("(?s)" + JAVA + "(?:(?>.*?```)text\n(.*?)```)?");

    private static final String TOKENIZING = "docs/guides/tokenizing.md";

    @TempDir
    Path folder;

    @Test
    void cleansAString() throws Exception {
        List<String> lines = run("Clean a string");
        assertEquals(STORY, lines.subList(0, STORY.size()));
        String removed = String.join("", lines.subList(STORY.size(), lines.size()));
        assertTrue(removed.matches("[^:]+: " + SPAM), removed);
    }

    @Test
    void classifiesTexts() throws Exception {
        List<String> lines = run("Classify texts");
        String guide = Files.readString(ROOT.resolve("docs/guides/library.md"));
        assertTrue(guide.contains("// " + lines.get(0) + "\n"), lines.get(0));
        assertTrue(lines.get(1).startsWith("spam "), lines.get(1));
        assertTrue(lines.stream().anyMatch(line -> line.endsWith("  word:share this")), lines.toString());
    }

    static List<Arguments> printsTheOutputShown() throws Exception {
        List<Arguments> examples = new ArrayList<>();
        for (String page : List.of("README.md", TOKENIZING, "docs/guides/features.md")) {
            List<MatchResult> blocks = examples(page);
            for (int i = 0; i < blocks.size(); i++) {
                examples.add(Arguments.of(page, i + 1, blocks.get(i)));
            }
        }
        return examples;
    }

    @ParameterizedTest(name = "{0}, example {1}")
    @MethodSource
    void printsTheOutputShown(String page, int number, MatchResult example) throws Exception {
        assertNotNull(example.group(3), "no text block with the output after example " + number + " of " + page);
        copyFolder("docs/examples");
        assertEquals(nonBlankLines(example.group(3)), execute(example.group(1), example.group(2)));
    }

    @Test
    void tokenizingNeedsOnlyCore() throws Exception {
        for (MatchResult example : examples(TOKENIZING)) {
            assertEquals(jar(Tokenizer.class).toString(), classPath(example.group(1)));
        }
    }

    @Test
    void cleansAnHtmlPage() throws Exception {
        assertEquals(STORY, run("Clean an HTML page"));
    }

    @Test
    void trainsAModel() throws Exception {
        assertEquals(List.of("sport"), run("Train a model"));
        ParagraphClassifier trained = ParagraphClassifier.load(folder.resolve("sections.psm"));
        assertEquals(List.of("business", "sport"), trained.model().labels());
    }

    @Test
    void classifiesParagraphs() throws Exception {
        Stream<String> decisions = run("Classify paragraphs").stream().map(line -> line.substring(0, 4));
        assertEquals(List.of("KEEP", "KEEP", "DROP"), decisions.toList());
    }

    @Test
    void trainsAClassifierWithOneLabelPerText() throws Exception {
        copyFolder("docs/examples");
        String output = examples("docs/guides/text-classification.md").get(0).group(3);
        List<String> shown = nonBlankLines(output.replace("…", ">> omitted >>"));
        assertLinesMatch(shown, run("text-classification.md", "One label in Java"));
    }

    @Test
    void trainsAClassifierWithSeveralLabelsPerText() throws Exception {
        copyFolder("docs/examples");
        assertEquals(List.of("94", "[weather, farming]"), run("text-classification.md", "Several labels in Java"));
    }

    @Test
    void theOptionalXGBoostIsAbsentAndItsTrainerNamesIt() {
        assertNull(getClass().getResource("/ml/dmlc/xgboost4j/java/XGBoost.class"));
        Path config = ROOT.resolve("train/configs/xgboost.xml");
        String message = assertThrows(UncheckedIOException.class, () -> TrainerConfig.read(config))
                .getMessage();
        assertTrue(message.contains("ml.dmlc:xgboost4j_2.12:"), message);
    }

    @Test
    void ioHasAStableModuleName() throws Exception {
        assertTrue(ModuleFinder.of(jar(ArticleIO.class)).find("org.parasift.io").isPresent());
    }

    private static List<MatchResult> examples(String page) throws Exception {
        List<MatchResult> examples = WITH_OUTPUT
                .matcher(Files.readString(ROOT.resolve(page)))
                .results()
                .toList();
        assertFalse(examples.isEmpty(), "no example in " + page);
        return examples;
    }

    private void copyFolder(String name) throws Exception {
        Path copy = Files.createDirectories(folder.resolve(name));
        try (Stream<Path> files = Files.list(ROOT.resolve(name))) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
    }

    private List<String> run(String heading) throws Exception {
        return run("library.md", heading);
    }

    /** Runs the first Java block under a heading of a guide and returns the non-blank lines it prints. */
    private List<String> run(String guide, String heading) throws Exception {
        Matcher example = Pattern.compile("(?s)## " + heading + "\n.*?" + JAVA)
                .matcher(Files.readString(ROOT.resolve("docs/guides").resolve(guide)));
        assertTrue(example.find(), "no example under the heading " + heading);
        return execute(example.group(1), """
                String text = String.join("\\n\\n", args);
                String html = "<html><body><p>" + String.join("</p><p>", args) + "</p></body></html>";
                """ + example.group(2));
    }

    /** Compiles and runs statements, and returns the non-blank lines they print. */
    private List<String> execute(String imports, String statements) throws Exception {
        Path source = Files.writeString(folder.resolve("Example.java"), """
                %s
                public class Example {
                    public static void main(String[] args) throws Exception {
                        %s
                    }
                }
                """.formatted(imports, statements));
        String classPath = folder + File.pathSeparator + classPath(imports);
        String[] options = {"-proc:none", "-encoding", "UTF-8", "-cp", classPath, source.toString()};
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, options));

        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Path output = folder.resolve("output"); // the time limit cannot interrupt a read from a pipe
        Path errors = folder.resolve("errors");
        Process process = new ProcessBuilder(java, "-cp", classPath, "Example", STORY.get(0), STORY.get(1), SPAM)
                .directory(folder.toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            assertEquals(0, process.waitFor(), Files.readString(errors));
        } finally {
            process.destroyForcibly();
        }
        return nonBlankLines(Files.readString(output));
    }

    /** An example that imports only from core, or only from core and features, gets no other library. */
    private static String classPath(String imports) throws Exception {
        if (importsOnly(imports, "text|token")) {
            return jar(Tokenizer.class).toString();
        }
        if (importsOnly(imports, "text|token|features")) {
            return jar(Tokenizer.class) + File.pathSeparator + jar(FeatureRecipe.class);
        }
        return System.getProperty("java.class.path");
    }

    private static boolean importsOnly(String imports, String packages) {
        return imports.lines().allMatch(line -> line.matches("import (java|org\\.parasift\\.(" + packages + "))\\..*"));
    }

    private static Path jar(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private static List<String> nonBlankLines(String text) {
        return text.lines().filter(line -> !line.isBlank()).toList();
    }
}
