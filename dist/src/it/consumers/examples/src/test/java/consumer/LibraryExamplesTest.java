package consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.io.ArticleIO;

/** Compiles and runs the Java examples in the guides against the installed jars. */
class LibraryExamplesTest {
    private static final Path ROOT = Path.of(System.getProperty("parasift.root"));
    private static final String SPAM = "Sign up for our newsletter";
    private static final List<String> STORY = List.of(
            "The foreign ministers of both countries said on Monday that talks about the border would begin next week.",
            "Diplomats expect the talks to last until spring, a spokesman for one of the ministers said.");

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
    void theReadmeSplitsAndTokenizes() throws Exception {
        assertEquals(
                List.of("[talks, resume]", "[iraq, won't, allow, it]"),
                run("../../README.md", "Use the Java libraries"));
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
        assertEquals(List.of("1.0", "sport"), run("text-classification.md", "One label in Java"));
    }

    @Test
    void trainsAClassifierWithSeveralLabelsPerText() throws Exception {
        copyFolder("docs/examples");
        assertEquals(List.of("94", "[weather, farming]"), run("text-classification.md", "Several labels in Java"));
    }

    @Test
    void resolvedXGBoostHasArmLibraries() {
        assertNotNull(getClass().getResource("/lib/macos/aarch64/libxgboost4j.dylib"));
    }

    @Test
    void ioHasAStableModuleName() throws Exception {
        Path jar = Path.of(ArticleIO.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        assertTrue(ModuleFinder.of(jar).find("org.parasift.io").isPresent());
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
        Matcher example = Pattern.compile("(?s)## " + heading + "\n.*?```java\n((?:import [^\n]*\n)*)(.*?)```")
                .matcher(Files.readString(ROOT.resolve("docs/guides").resolve(guide)));
        assertTrue(example.find(), "no example under the heading " + heading);
        Path source = Files.writeString(folder.resolve("Example.java"), """
                %s
                public class Example {
                    public static void main(String[] args) throws Exception {
                        String text = String.join("\\n\\n", args);
                        String html = "<html><body><p>" + String.join("</p><p>", args) + "</p></body></html>";
                        %s
                    }
                }
                """.formatted(example.group(1), example.group(2)));
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()));

        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classPath = "." + System.getProperty("path.separator") + System.getProperty("java.class.path");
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
        return Files.readString(output).lines().filter(line -> !line.isBlank()).toList();
    }
}
