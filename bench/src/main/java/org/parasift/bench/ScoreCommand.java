package org.parasift.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** A command that measures model quality on the files of a data folder. */
public abstract class ScoreCommand extends ReportCommand {

    @Option(names = "--data", paramLabel = "DIR", required = true, description = "Folder with the datasets.")
    private Path data = Path.of("");

    /** Returns the data folder after checking that it contains the given files. */
    protected Path data(String... files) {
        check(Files.isDirectory(data), "--data " + data + ": no such folder");
        for (String file : files) {
            check(Files.isRegularFile(data.resolve(file)), "--data " + data + ": " + file + " is missing");
        }
        return data;
    }
}
