package org.parasift.cli.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;

/** Checks the page of the supported API and the examples that open the Javadoc. */
class SupportedApiTest {
    private static final Pattern MODULE_PACKAGE_OR_TYPE =
            Pattern.compile("(?m)^## parasift-(\\w+)|^- `(org\\.parasift[\\w.]+)`:|`([A-Z]\\w+)`");
    private static final Pattern EXAMPLE = Pattern.compile("(?s)<pre>\\{@code\n((?:import [^\n]*\n)*)(.*?)\n}</pre>");
    private static final Pattern PRINTED = Pattern.compile("(?m)^System\\.out\\.println.*; // (.*)");

    @Test
    void everyListedTypeIsPublicInItsModuleAndPackage() throws IOException {
        List<Path> sources = listedSources();
        assertThat(sources).hasSizeGreaterThan(25);
        for (Path source : sources) {
            assertThat(Run.PROJECT.relativize(source).toString()).doesNotContain("internal");
            assertThat(source)
                    .content(StandardCharsets.UTF_8)
                    .containsPattern("(?m)^public ")
                    .doesNotContainPattern("(?m)^( \\* @hidden|@Deprecated)");
        }
    }

    /** Returns the source file of each type on the page, going by the heading and the package before it. */
    private static List<Path> listedSources() throws IOException {
        Matcher name = MODULE_PACKAGE_OR_TYPE.matcher(Files.readString(Run.PROJECT.resolve("docs/reference/api.md")));
        List<Path> sources = new ArrayList<>();
        String module = "";
        String folder = "";
        while (name.find()) {
            if (name.group(1) != null) {
                module = name.group(1);
            } else if (name.group(2) != null) {
                folder = name.group(2).replace('.', '/');
            } else {
                sources.add(Run.PROJECT.resolve(Path.of(module, "src/main/java", folder, name.group(3) + ".java")));
            }
        }
        return sources;
    }

    @Tag("slow")
    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"core", "features", "classify", "io", "train"})
    void overviewExamplePrintsWhatItsCommentsSay(String module, @TempDir Path folder) throws Exception {
        Path overview = Run.PROJECT.resolve(module).resolve("src/main/javadoc/overview.html");
        Matcher example = EXAMPLE.matcher(Files.readString(overview));
        assertThat(example.find()).as("%s has an example", overview).isTrue();
        List<String> expected = PRINTED.matcher(example.group(2))
                .results()
                .map(line -> line.group(1))
                .toList();
        assertThat(run(example.group(1), example.group(2), folder).lines())
                .isNotEmpty()
                .containsExactlyElementsOf(expected);
    }

    /** Compiles and runs statements, and returns what they print. */
    private static String run(String imports, String statements, Path folder) throws Exception {
        Path source = Files.writeString(
                folder.resolve("Example.java"), """
                %s
                public class Example {
                    public static void run(java.io.PrintStream out) throws Exception {
                        %s
                    }
                }
                """.formatted(imports, statements.replace("System.out", "out")));
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .as("exit code of javac")
                .isZero();
        var printed = new ByteArrayOutputStream();
        URL[] classes = {folder.toUri().toURL()};
        try (var loader = new URLClassLoader(classes, SupportedApiTest.class.getClassLoader());
                var out = new PrintStream(printed, true, StandardCharsets.UTF_8)) {
            loader.loadClass("Example").getMethod("run", PrintStream.class).invoke(null, out);
        }
        return printed.toString(StandardCharsets.UTF_8);
    }
}
