package org.parasift.spark;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.spark.sql.SparkSession;
import org.parasift.cli.Parasift;
import org.parasift.cli.command.Verbs;
import org.parasift.cli.common.Console;
import org.parasift.io.internal.output.RecordOutput;

/** Spark on this machine, one session for all tests, and the command line beside it. */
final class Local {
    static final Path PROJECT = Path.of(System.getProperty("parasift.root", ".."));

    static final SparkSession SPARK = SparkSession.builder()
            .master("local[2,2]")
            .appName("tests")
            .config("spark.ui.enabled", "false")
            .config("spark.driver.bindAddress", "127.0.0.1")
            .config("spark.driver.host", "127.0.0.1")
            .config("spark.sql.shuffle.partitions", "2")
            .config("spark.log.level", "ERROR")
            .config("spark.hadoop.fs.busy.impl", BusyStorage.class.getName())
            .config("spark.hadoop.fs.many.impl", ManyFiles.class.getName())
            .getOrCreate();

    private Local() {}

    /**
     * What a program has said.
     *
     * @param code 0 if all went well
     */
    record Run(int code, String out, String err) {}

    /** {@code parasift spark ARGS}. */
    static Run spark(Object... args) throws IOException {
        return run("", console -> ClassifyCorpus.run(console, strings(args)));
    }

    /** {@code parasift ARGS}, without Spark. */
    static Run parasift(Object... args) throws IOException {
        return piped("", args);
    }

    /** {@code parasift ARGS} with a text as standard input. */
    static Run piped(String input, Object... args) throws IOException {
        return run(
                input,
                console -> Parasift.run(console, List.of(Verbs.verb(args[0].toString(), console)), strings(args)));
    }

    private static String[] strings(Object... args) {
        return java.util.Arrays.stream(args).map(Object::toString).toArray(String[]::new);
    }

    private static Run run(String input, Function<Console, Integer> program) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console console = new Console(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new RecordOutput(out, "standard output"),
                err,
                PROJECT,
                Console.Terminal.NONE,
                false);
        int code = program.apply(console);
        return new Run(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** The lines of JSON that a run has written, file by file. */
    static Stream<String> lines(Path out) throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.list(out)) {
            for (Path file : files.filter(name -> name.toString().endsWith(".json"))
                    .sorted()
                    .toList()) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return lines.stream();
    }
}
