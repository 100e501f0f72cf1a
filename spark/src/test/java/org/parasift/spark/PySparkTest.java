package org.parasift.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.Template;
import org.parasift.cli.common.Program;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.io.ArticleIO;
import org.parasift.io.TemplateFile;
import org.parasift.text.Article;

/** The programs of docs/guides/spark.md in Python, where PySpark is installed ({@code PYSPARK_PYTHON} or {@code python3}). */
class PySparkTest {
    private static final String PYTHON = Objects.requireNonNullElse(System.getenv("PYSPARK_PYTHON"), "python3");

    /** A class of each of our modules that the jar for spark-submit holds. */
    private static final List<Class<?>> MODULES = List.of(
            SqlFunctions.class,
            Program.class,
            ArticleIO.class,
            org.jsoup.Jsoup.class,
            org.apache.commons.csv.CSVFormat.class,
            org.brotli.dec.BrotliInputStream.class,
            ParagraphClassifier.class,
            Recipe.class,
            Article.class);

    @TempDir
    Path folder;

    @Test
    void theDocumentedProgramClassifiesAndCleans() throws Exception {
        assumeTrue(
                System.getenv("PYSPARK_PYTHON") != null || run("-c", "import pyspark") == 0,
                "needs PySpark (set PYSPARK_PYTHON to a Python that has it)");
        String program = Pattern.compile("```python\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Local.PROJECT.resolve("docs/guides/spark.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
        String jars = MODULES.stream()
                .map(module -> module.getProtectionDomain().getCodeSource().getLocation())
                .map(place -> Path.of(URI.create(place.toString())).toString())
                .distinct()
                .collect(Collectors.joining(File.pathSeparator));
        Path articles = Files.createDirectory(folder.resolve("articles"));
        Files.copy(Local.PROJECT.resolve("seeds/001_2224c2a5299d7cdb.txt"), articles.resolve("a.txt"));
        String expected = Local.parasift("clean", articles.resolve("a.txt")).out();
        String line =
                expected.lines().max(Comparator.comparingInt(String::length)).orElseThrow();
        TemplateFile.write(
                SiteTemplates.of(List.of(Template.of("example.com", line, Template.Action.DROP))),
                folder.resolve("templates.csv"));
        Path script = Files.writeString(
                folder.resolve("program.py"),
                program.replace(
                                ".config(\"spark.jars\", \"parasift-spark.jar\")",
                                ".config(\"spark.driver.extraClassPath\", '" + jars + "')"
                                        + ".config(\"spark.driver.bindAddress\", \"127.0.0.1\")"
                                        + ".config(\"spark.driver.host\", \"127.0.0.1\")"
                                        + ".config(\"spark.ui.enabled\", \"false\").master(\"local[1]\")")
                        + "\nopen('cleaned.txt', 'w', newline='').write(cleaned.first()[0])\n"
                        + "open('on-site.txt', 'w', newline='').write(on_site.first()[0])\n"
                        + "open('classified.txt', 'w', newline='').write(classified.first().parasift.cleaned)\n");
        assertThat(run(script.toString()))
                .as(Files.readString(folder.resolve("log")))
                .isZero();
        assertThat(folder.resolve("on-site.txt")).content().isNotBlank().doesNotContain(line);
        assertThat(folder.resolve("cleaned.txt")).hasContent(expected);
        assertThat(folder.resolve("classified.txt")).hasContent(expected);
    }

    /** The exit code of Python; another one if there is none. */
    private int run(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(PYTHON));
        command.addAll(List.of(arguments));
        try {
            return new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("log").toFile())
                    .start()
                    .waitFor();
        } catch (IOException e) {
            Files.writeString(folder.resolve("log"), e.toString(), StandardCharsets.UTF_8);
            return -1;
        }
    }
}
