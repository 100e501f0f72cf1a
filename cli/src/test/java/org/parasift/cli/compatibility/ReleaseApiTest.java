package org.parasift.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.cli.Run;

/** Programs written against release 0.1.0 still compile and run. What they use stands in {@code release-0.1.0}. */
@Tag("slow")
@Tag("ci")
class ReleaseApiTest {
    private static final Path PROGRAMS = Release.FOLDER.resolve("programs");

    @TempDir
    Path folder;

    static Stream<String> programs() throws IOException {
        try (Stream<Path> files = Files.list(PROGRAMS)) {
            return files
                    .map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".java"))
                    .map(name -> name.substring(0, name.length() - ".java".length()))
                    .sorted()
                    .toList()
                    .stream();
        }
    }

    @ParameterizedTest
    @MethodSource("programs")
    void programsCompileAndPrintTheSame(String program) throws Exception {
        compile(PROGRAMS.resolve(program + ".java"));
        String printed;
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
            Method main = loader.loadClass(program).getMethod("main", String[].class);
            printed = printedBy(() -> main.invoke(null, (Object) arguments(program)));
        }
        assertThat(printed.lines())
                .as("what %s printed with release 0.1.0, and prints now", program)
                .containsAll(Files.readAllLines(PROGRAMS.resolve(program + ".txt")));
    }

    private String[] arguments(String program) {
        return switch (program) {
            case "UseTraining" -> new String[] {PROGRAMS.toString(), Run.SEEDS.toString()};
            case "WriteModels" -> new String[] {Release.FOLDER.resolve("models").toString(), folder.toString()};
            default -> new String[0];
        };
    }

    private void compile(Path source) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
        StandardJavaFileManager files = compiler.getStandardFileManager(found, Locale.ROOT, StandardCharsets.UTF_8);
        List<String> options = List.of("--release", "17", "-proc:none", "-d", folder.toString());
        compiler.getTask(null, files, found, options, null, files.getJavaFileObjects(source))
                .call();
        assertThat(found.getDiagnostics().stream()
                        .filter(problem -> problem.getKind() == Diagnostic.Kind.ERROR)
                        .map(problem -> problem.getLineNumber() + ": " + problem.getMessage(Locale.ROOT)))
                .as("%s compiled with release 0.1.0, and does not any more", source.getFileName())
                .isEmpty();
    }

    private interface Action {
        void run() throws Exception;
    }

    private static String printedBy(Action action) throws Exception {
        PrintStream before = System.out;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
        try {
            action.run();
        } finally {
            System.setOut(before);
        }
        return out.toString(StandardCharsets.UTF_8);
    }
}
