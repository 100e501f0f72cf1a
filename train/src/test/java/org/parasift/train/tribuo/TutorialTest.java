package org.parasift.train.tribuo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs the Java code of the Tribuo guide. */
@Tag("slow")
@Tag("ci")
class TutorialTest {
    private static final Path PROJECT = Path.of(System.getProperty("parasift.root", ".."));
    private static final String PROGRAM = """
            public class Tutorial {
                public static void run(Path project, Path folder, List<Object> printed) throws Exception { CODE }
            }
            """;

    @Test
    void theTutorialTrainsSavesAndPredicts(@TempDir Path folder) throws Exception {
        String code = Pattern.compile("(?s)```java\\R(.*?)```")
                .matcher(Files.readString(PROJECT.resolve("docs/guides/tribuo.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining())
                .replace("Path.of(\"seeds\")", "project.resolve(\"seeds\")")
                .replace("Path.of(", "folder.resolve(")
                .replace("System.out.println(", "printed.add(");
        int body = code.indexOf('\n', code.lastIndexOf("import "));
        Path source = Files.writeString(
                folder.resolve("Tutorial.java"),
                code.substring(0, body) + PROGRAM.replace("CODE", code.substring(body)));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, null, errors, "-proc:none", source.toString());
        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();

        List<Object> printed = new ArrayList<>();
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            loader.loadClass("Tutorial")
                    .getMethod("run", Path.class, Path.class, List.class)
                    .invoke(null, PROJECT, folder, printed);
        }
        assertThat(printed).hasSize(4);
        assertThat(printed.get(0)).asString().contains("on-topic", "Accuracy");
        assertThat(printed.get(1)).asString().contains("on-topic");
        assertThat(printed.get(2)).asString().contains("spam");
        assertThat(printed.get(3)).asString().contains("word:read more");
    }
}
