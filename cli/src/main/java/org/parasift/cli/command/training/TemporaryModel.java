package org.parasift.cli.command.training;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A temporary folder for the files of a training run whose model goes to standard output. */
record TemporaryModel(Path folder) implements Closeable {
    static TemporaryModel create() throws IOException {
        return new TemporaryModel(Files.createTempDirectory("parasift"));
    }

    /** Returns the path of the model file. */
    Path path() {
        return folder.resolve("parasift.psm");
    }

    @Override
    public void close() throws IOException {
        for (String name : List.of("parasift.psm", "parasift.manifest.json", "parasift.metrics.json", "")) {
            Files.deleteIfExists(folder.resolve(name));
        }
    }
}
