package org.parasift.cli.command.evaluation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.common.Console;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.io.internal.json.JsonWriter;
import org.parasift.io.internal.stream.AtomicFile;
import picocli.CommandLine.Option;

/** The option that writes metrics as JSON. */
public final class JsonOption {
    @Option(
            names = "--json",
            converter = OptionValues.FiguresPath.class,
            paramLabel = "FILE",
            description = "Write the metrics as JSON. With -, print them instead of the text output.")
    private @Nullable Path json;

    /** Returns whether the JSON goes to standard output. */
    boolean instead() {
        return OptionValues.isDash(json);
    }

    /** Returns whether JSON output was requested. */
    boolean isWanted() {
        return json != null;
    }

    /** Writes the text and, if requested, the JSON. */
    public void write(Console console, String text, Supplier<ObjectNode> figures) throws IOException {
        if (instead()) {
            console.out().write(JsonWriter.indented(figures.get()));
        } else {
            console.describe(text, false);
            if (json != null) {
                console.readers().createFolderAndRestrict(json);
                AtomicFile.write(json, JsonWriter.indented(figures.get()));
            }
        }
        console.out().flush();
    }
}
