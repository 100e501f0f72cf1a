package org.parasift.io.internal.job;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.columns.InputTables;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.read.FolderFiles;
import org.parasift.io.internal.read.OwnFormat;
import org.parasift.io.internal.stream.Notices;

/** Finds the formats of a command's inputs before they are read, and keeps the pipe that it has opened for that. */
final class InputPreview {
    private final Map<String, InputStream> pipes = new HashMap<>();

    /**
     * Returns the {@linkplain OwnFormat formats} that occur, in input order, each with the first input that has it. One file
     * represents those of its folder that have the same suffix. Only the first pipe is examined, because a writer may fill
     * several pipes one after another.
     */
    Map<OutputFormat, String> formats(List<String> names, ReadSettings options, InputStream standardInput)
            throws IOException {
        Map<OutputFormat, String> formats = new LinkedHashMap<>();
        for (String name : names) {
            if (!InputTables.isPipe(name)) {
                for (String file : representatives(name, options)) {
                    ofFile(file, options).ifPresent(format -> formats.putIfAbsent(format, file));
                }
            } else if (pipes.isEmpty() && (name.equals(InputFiles.STANDARD_INPUT) || Files.isReadable(Path.of(name)))) {
                BufferedInputStream pipe = new BufferedInputStream(InputFiles.open(name, standardInput));
                pipes.put(name, pipe);
                OwnFormat.of(pipe, name, options).ifPresent(format -> formats.putIfAbsent(format, name));
            }
        }
        return formats;
    }

    /** Returns an examined pipe from its first byte, or empty if the input has to be opened. */
    Optional<InputStream> pipe(String name) {
        return Optional.ofNullable(pipes.get(name));
    }

    private static List<String> representatives(String name, ReadSettings options) throws IOException {
        if (!Files.isDirectory(Path.of(name))) {
            return List.of(name);
        }
        List<String> files = new ArrayList<>();
        Set<Optional<Format>> suffixes = new HashSet<>();
        try {
            for (FolderFiles.Entry entry : FolderFiles.entries(name, options, new Notices())) {
                if (suffixes.add(Format.of(entry.name()))) {
                    files.add(entry.name());
                }
            }
        } catch (InvalidInputException e) {
            return List.of(); // the run reports a folder without articles
        }
        return List.copyOf(files);
    }

    private static Optional<OutputFormat> ofFile(String file, ReadSettings options) {
        try (BufferedInputStream in = new BufferedInputStream(Files.newInputStream(Path.of(file)))) {
            return OwnFormat.of(in, file, options);
        } catch (IOException e) {
            return Optional.empty(); // the run reports it in its place
        }
    }
}
