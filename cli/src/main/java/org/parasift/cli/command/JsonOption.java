package org.parasift.cli.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.output.Console;
import org.parasift.train.io.AtomicFile;
import org.parasift.train.io.JsonWriter;
import picocli.CommandLine.Option;

/** The option that writes figures as JSON. */
final class JsonOption {
    @Option(
            names = "--json",
            converter = OptionValues.FiguresPath.class,
            paramLabel = "FILE",
            description = "Write the metrics as JSON. With -, print them instead of the text output.")
    private @Nullable Path json;

    /** Whether standard output is for the JSON. */
    boolean instead() {
        return OutputOptions.isDash(json);
    }

    /** Whether anybody reads the figures. */
    boolean isWanted() {
        return json != null;
    }

    /** Writes the text, and the figures as they are wanted. */
    void write(Console console, String text, Supplier<ObjectNode> figures) throws IOException {
        if (instead()) {
            console.out().write(JsonWriter.indented(figures.get()));
        } else {
            console.out().write(text);
            if (json != null) {
                AtomicFile.write(json, JsonWriter.indented(figures.get()));
            }
        }
        console.out().flush();
    }
}
