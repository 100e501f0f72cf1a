package org.parasift.cli.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;

/** Compiles the Java examples of the README and the manual. The projects in {@code dist/src/it} also run them. */
@Tag("slow")
@Tag("ci")
class JavaExamplesTest {
    private static final Pattern BLOCK = Pattern.compile("(?s)```java\n((?:import [^\n]*\n)*)(.*?)```");

    private static final String CLASS = """
            %s
            class %s {
                void run(String text, String html) throws Exception {
                    %s
                }
            }
            """;

    @TempDir
    Path folder;

    @Test
    void everyExampleCompiles() throws IOException {
        List<String> sources = new ArrayList<>();
        try (Stream<Path> manual = Files.walk(Run.PROJECT.resolve("docs"))) {
            for (Path page :
                    manual.filter(file -> file.toString().endsWith(".md")).toList()) {
                sources.addAll(writeExamples(page));
            }
        }
        sources.addAll(writeExamples(Run.PROJECT.resolve("README.md")));
        assertThat(sources).hasSizeGreaterThan(10);

        String[] arguments = Stream.concat(Stream.of("-proc:none", "-encoding", "UTF-8"), sources.stream())
                .toArray(String[]::new);
        var errors = new ByteArrayOutputStream();
        int exitCode = ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments);
        assertThat(exitCode).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    }

    /** Writes one class per block. A block without imports uses those of the last block that has some. */
    private List<String> writeExamples(Path page) throws IOException {
        List<String> sources = new ArrayList<>();
        String imports = "";
        for (MatchResult block : BLOCK.matcher(Files.readString(page)).results().toList()) {
            if (block.group(2).stripLeading().startsWith("package ")) {
                continue; // a whole file, which NewFormatTest compiles
            }
            imports = block.group(1).isEmpty() ? imports : block.group(1);
            String name = page.getFileName().toString().replaceAll("\\W", "_") + (sources.size() + 1);
            Path source = folder.resolve(name + ".java");
            Files.writeString(source, CLASS.formatted(imports, name, block.group(2)));
            sources.add(source.toString());
        }
        return sources;
    }
}
