package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.parasift.cli.common.Console;
import org.parasift.io.internal.output.RecordOutput;

/** The exit code and output of a command, which runs in this JVM unless it is started with {@link #java}. */
public record Run(int code, String out, String err) {
    /** The project, for its seeds. */
    public static final Path PROJECT = Path.of(System.getProperty("parasift.root", ".."));

    public static final Path SEEDS = PROJECT.resolve("seeds");

    /** The packaged program, which exists when the tests named {@code *IT} run. */
    public static final Path JAR = PROJECT.resolve("cli/target/parasift.jar").toAbsolutePath();

    /** Runs a verb in a project folder with text as standard input. */
    public static Run in(Path root, String input, Object... args) {
        return in(root, new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), args);
    }

    /** Runs a verb with a stream as standard input. */
    public static Run in(Path root, InputStream input, Object... args) {
        return run(root, console -> input, Console.Terminal.NONE, args);
    }

    /** Runs a command with the {@link LinearModel} in the project folder instead of the built-in model. */
    public static Run linear(Path root, String input, Object... args) {
        return in(root, input, LinearModel.addOption(root, args));
    }

    /** Runs a verb as on terminals. */
    public static Run on(Console.Terminal terminal, Path root, String input, Object... args) {
        InputStream in = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
        return run(root, console -> in, terminal, args);
    }

    /** Runs a verb until so many bytes of standard input are read; then what Ctrl-C sets off comes between. */
    public static Run interrupted(Path root, String input, int after, Object... args) {
        byte[] bytes = input.getBytes(StandardCharsets.UTF_8);
        return run(
                root,
                console -> new ByteArrayInputStream(bytes) {
                    @Override
                    public synchronized int read(byte[] into, int from, int length) {
                        if (pos >= after) {
                            console.get().end();
                        }
                        return super.read(into, from, Math.min(length, 50));
                    }

                    @Override
                    public synchronized int available() {
                        return 0;
                    }
                },
                Console.Terminal.NONE,
                args);
    }

    /** Runs a verb whose standard output is a stream that may fail; what it has taken is the output. */
    public static Run onto(ByteArrayOutputStream out, Path root, String input, Object... args) {
        byte[] bytes = input.getBytes(StandardCharsets.UTF_8);
        return run(out, root, console -> new ByteArrayInputStream(bytes), Console.Terminal.NONE, args);
    }

    /** Runs a command whose standard output takes so many bytes, and then fails with a message such as "Broken pipe". */
    public static Run failingAfter(int bytes, String failure, Path root, String... words) {
        ByteArrayOutputStream taken = new ByteArrayOutputStream();
        OutputStream out = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                if (taken.size() == bytes) {
                    throw new IOException(failure);
                }
                taken.write(b);
            }
        };
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = Parasift.run(new Console(new RecordOutput(out, "standard output"), err, root), words);
        return new Run(code, taken.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** Starts a run, and ends it when it prints a message with the given text. */
    public static void interruptAtMessage(Path root, String text, String... words) {
        Action interrupt = () -> {
            throw new IllegalStateException("interrupted by the test");
        };
        assertThat(atMessage(root, text, interrupt, words).err()).contains("interrupted by the test");
    }

    public interface Action {
        void run() throws IOException;
    }

    /** Runs a command, and performs an action when it first prints a message with the given text. */
    public static Run atMessage(Path root, String text, Action action, String... words) {
        ByteArrayOutputStream err = new ByteArrayOutputStream() {
            private boolean done;

            @Override
            public void flush() {
                if (!done && toString(StandardCharsets.UTF_8).contains(text)) {
                    done = true;
                    try {
                        action.run();
                    } catch (IOException e) {
                        throw new AssertionError(e);
                    }
                }
            }
        };
        int code =
                Parasift.run(new Console(new RecordOutput(OutputStream.nullOutputStream(), "out"), err, root), words);
        return new Run(code, "", err.toString(StandardCharsets.UTF_8));
    }

    private static Run run(
            Path root, Function<Supplier<Console>, InputStream> input, Console.Terminal terminal, Object... args) {
        return run(new ByteArrayOutputStream(), root, input, terminal, args);
    }

    private static Run run(
            ByteArrayOutputStream out,
            Path root,
            Function<Supplier<Console>, InputStream> input,
            Console.Terminal terminal,
            Object... args) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console[] console = new Console[1];
        console[0] = new Console(
                input.apply(() -> console[0]), new RecordOutput(out, "standard output"), err, root, terminal, true);
        int code =
                Parasift.run(console[0], Stream.of(args).map(Object::toString).toArray(String[]::new));
        return new Run(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** Runs a command on a console that the test has set up. */
    public static int exitCode(Console console, String... words) {
        return Parasift.run(console, words);
    }

    /** Starts a new JVM in a folder and waits for it to exit. */
    static Run java(Path folder, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(List.of(arguments));
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        int code = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start()
                .waitFor();
        return new Run(code, Files.readString(out), Files.readString(err));
    }

    /** A model whose labels are topics, {@code sport} and {@code world}. */
    public static Path topics(Path root) {
        StringBuilder rows = new StringBuilder("label,text\n");
        for (int i = 0; i < 20; i++) {
            rows.append(i % 2 == 0 ? "sport,the team scored goal " : "world,the minister signed treaty ")
                    .append(i)
                    .append('\n');
        }
        Path model = root.resolve("topics/topics.psm");
        Run run = in(root, rows.toString(), "train", "-", "-o", model);
        if (run.code() != 0) {
            throw new AssertionError(run.err());
        }
        return model;
    }

    /** Asserts exit code 0 and returns this run. Without it, a failed run passes every check for absent output. */
    public Run succeeded() {
        assertThat(code).as(err).isZero();
        return this;
    }

    /** The lines of the output. */
    public String[] lines() {
        return out.split("\n", -1);
    }
}
