package org.parasift.cli.internal.recovery;

import java.io.IOException;
import java.util.List;
import org.parasift.cli.output.RecordOutput;
import org.parasift.io.internal.log.RemovalLog;

/**
 * Writes the lines of a log to each of its destinations.
 *
 * @param replaced the name of the file or folder that is cleaned in place, or an empty string
 */
public record LogOutput(List<RecordOutput> outputs, String replaced) {
    public LogOutput {
        outputs = List.copyOf(outputs);
    }

    /** Writes any number of lines. */
    public void write(String lines) throws IOException {
        String marked = RemovalLog.marked(lines, replaced);
        for (RecordOutput output : outputs) {
            output.write(marked);
        }
    }
}
