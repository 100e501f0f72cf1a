package org.parasift.io.internal.output;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.parasift.classify.internal.file.FileReplacement;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.log.RemovalLog;
import org.parasift.io.internal.read.FolderFiles;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.io.internal.stream.Notices;

/**
 * The inputs and outputs of a run, which no further output may replace. Files are compared by identity, so relative paths, links
 * and shell redirections make no difference.
 */
public final class ProtectedFiles {
    /** Describes the log of a run in place in messages. */
    public static final String ONLY_COPY = "a log that may have the only copy of the text that a run removed";

    /** The identity of each file, and how messages describe it. */
    private final Map<Object, String> files = new HashMap<>();

    /** Protects an input file. */
    public void addInput(Path file) {
        files.put(identity(file), "the input " + file);
    }

    /** Protects the files that are read from a folder of articles. */
    public void addArticles(String folder, ReadSettings options) throws IOException {
        try {
            FolderFiles.entries(folder, options, new Notices()).forEach(source -> addInput(Path.of(source.name())));
        } catch (InvalidInputException e) {
            // There is nothing to protect, and the run reports an empty folder.
        }
    }

    /** Protects a folder of labelled data, except for models, metrics and reports that an earlier run wrote there. */
    public void addLabelledData(Path folder) throws IOException {
        String top = ".*\\.(psm|partial|json|html)";
        String nested = ".*(\\.psm|\\.partial|manifest\\.json|metrics\\.json)";
        Path root = folder.toRealPath();
        try (Stream<Path> all = Files.walk(root)) {
            all.map(root::relativize)
                    .filter(file -> !file.toString().matches(file.getNameCount() == 1 ? top : nested))
                    .map(folder::resolve)
                    .filter(Files::isRegularFile)
                    .forEach(this::addInput);
        }
    }

    /**
     * Protects an output, and describes the file that it would replace, if that must stay.
     *
     * @param writer names the output in messages
     * @param isLog whether it is a log itself, for which cleaning has its own rules
     */
    public Optional<String> addOutput(Path file, String writer, boolean isLog) {
        // A descriptor that the shell has connected to a file is claimed like that file.
        if (AtomicFile.isDevice(file) && !Files.isRegularFile(file)) {
            return Optional.empty();
        }
        String owner = files.putIfAbsent(identity(file), "the output of " + writer);
        if (owner == null && !isLog && Files.isRegularFile(file) && RemovalLog.of(file) != RemovalLog.REPLACEABLE) {
            return Optional.of(ONLY_COPY);
        }
        return Optional.ofNullable(owner);
    }

    /** Describes the input or output that writing this file would replace, if there is one. */
    public Optional<String> conflict(Path file) {
        return Optional.ofNullable(files.get(identity(file)));
    }

    /** Returns the files that a run writes next to an output file until that is complete. */
    public static List<Path> workingFiles(Path output) {
        return List.of(FileReplacement.partial(output), Checkpoint.fileOf(output));
    }

    /** Returns whether two paths name the same file. */
    public static boolean same(Path one, Path other) {
        return identity(one).equals(identity(other));
    }

    /** Identifies an existing file by its inode, and a new one by its folder and name. */
    private static Object identity(Path file) {
        Path path = file.toAbsolutePath();
        try {
            if (Files.exists(path)) {
                Object key =
                        Files.readAttributes(path, BasicFileAttributes.class).fileKey();
                return key == null ? path.toRealPath() : key;
            }
            path = AtomicFile.linked(path);
        } catch (IOException e) {
            return path.normalize(); // writing will fail and report the cause
        }
        Path parent = path.getParent();
        if (parent == null) {
            return path;
        }
        // Missing folders are created on demand, after which new/../a.csv is a.csv.
        return Files.exists(parent) || path.equals(path.normalize())
                ? List.of(identity(parent), String.valueOf(path.getFileName()))
                : identity(path.normalize());
    }
}
