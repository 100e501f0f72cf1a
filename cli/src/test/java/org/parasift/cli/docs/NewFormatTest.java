package org.parasift.cli.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.cli.testing.Samples.TALKS;
import static org.parasift.cli.testing.Samples.TEASER;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;

/**
 * Follows "Adding an input format" in {@code docs/internals/extending.md}: compiles its reader, applies its changes to copies of the
 * sources, and runs the commands with these classes in front of the real ones.
 */
class NewFormatTest {
    private static final Path SOURCES = Run.PROJECT.resolve("io/src/main/java/org/parasift/io");

    private static final String IMPORTS =
            "import org.parasift.io.document.Format;\nimport org.parasift.io.internal.binary.ColonRows;\n";

    @TempDir
    static Path folder;

    @BeforeAll
    static void addTheFormat() throws IOException {
        String page = Files.readString(Run.PROJECT.resolve("docs/internals/extending.md"));
        List<String> arguments = new ArrayList<>(List.of(
                "-proc:none",
                "-encoding",
                "UTF-8",
                "-d",
                folder.resolve("classes").toString()));
        arguments.add(write("ColonRows.java", block(page, "java")));
        for (String change : block(page, "diff").split("(?m)^(?=@@ )", -1)) {
            arguments.add(apply(change));
        }
        var errors = new ByteArrayOutputStream();
        int exitCode = ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments.toArray(String[]::new));
        assertThat(exitCode).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    }

    @Test
    void cleanJoinsParagraphRowsAndKeepsTheOtherColumns() throws Exception {
        List<String> lines = Stream.concat(TALKS.lines(), Stream.of(TEASER)).toList();
        String rows = IntStream.range(0, lines.size())
                .mapToObj(i -> "a :: " + i + " :: Andes Wire :: " + lines.get(i) + "\n")
                .collect(Collectors.joining());
        String file = write("news.colons", "Export of March\narticle :: paragraph :: outlet :: body\n" + rows);
        assertThat(parasift("clean", file))
                .startsWith("article,paragraph,outlet,body\na,0,Andes Wire,")
                .contains(lines.getFirst())
                .endsWith("a," + (lines.size() - 1) + ",Andes Wire,\n");
    }

    @Test
    void aModelIsTrainedOnItAndPredictsIt() throws Exception {
        String rows = IntStream.range(0, 10)
                .mapToObj(
                        i -> "sport :: the team scored goal " + i + "\nworld :: the minister signed treaty " + i + "\n")
                .collect(Collectors.joining());
        String model = folder.resolve("topics.psm").toString();
        parasift("train", write("topics.colons", "label :: text\n" + rows), "-o", model);

        String file = write("new.colons", "UUID :: body\n7 :: the team scored\n");
        assertThat(parasift("predict", file, "-m", model, "--to", "jsonl"))
                .contains("\"UUID\": \"7\", \"body\": \"the team scored\"", "\"label\": \"sport\"");
    }

    private static String block(String page, String language) {
        return Pattern.compile("(?s)## Adding an input format.*?```" + language + "\n(.*?)```")
                .matcher(page)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    /** Writes a changed copy of the source that a change names in its first line, and returns its path. */
    private static String apply(String change) throws IOException {
        Path source = SOURCES.resolve(change.lines().findFirst().orElseThrow().substring("@@ ".length()));
        String original = Files.readString(source);
        String before = side(change, "-");
        assertThat(original).as(source.toString()).containsOnlyOnce(before);
        String changed = original.replace(before, side(change, "+")).replaceFirst("(?m)^import ", IMPORTS + "$0");
        return write(source.getFileName().toString(), changed);
    }

    /** Returns the unchanged lines of a change together with those that have this sign. */
    private static String side(String change, String sign) {
        return change.lines()
                .filter(line -> line.startsWith(" ") || line.startsWith(sign))
                .map(line -> line.substring(1) + "\n")
                .collect(Collectors.joining());
    }

    private static String write(String name, String content) throws IOException {
        return Files.writeString(folder.resolve(name), content).toString();
    }

    /** Runs a command that must succeed, and returns its output. */
    private static String parasift(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                folder.resolve("classes") + File.pathSeparator + System.getProperty("java.class.path"),
                "org.parasift.cli.Main"));
        command.addAll(List.of(arguments));
        Path errors = folder.resolve("errors.txt");
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectError(errors.toFile())
                .start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(Files.readString(errors)).isZero();
        return out;
    }
}
