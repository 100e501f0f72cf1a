package org.parasift.cli.command.evaluation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The result of a search for a threshold.
 *
 * @param text the summary, without the line on what is written
 * @param tuned writes the tuned model; empty if no threshold meets the target
 * @param objection why the model may be written only with {@code --anyway}, or not at all
 */
record TuningReport(String text, Supplier<ObjectNode> json, Optional<ModelWriter> tuned, Optional<String> objection) {
    /** Writes a model of either kind. */
    interface ModelWriter {
        void write(Path file) throws IOException;
    }
}
