package org.parasift.io.internal.read;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.parasift.io.document.Format;

/**
 * Finds what Spark and Hadoop jobs leave next to their output, such as uncommitted copies of the data. These tools ignore every name
 * that starts with an underscore. Here that rule holds only within a Parquet table, because {@code _posts} or {@code _index.md}
 * elsewhere are articles.
 */
final class JobLeftovers {
    /** Names that jobs use with output of any format. */
    private static final Set<String> WORK_FOLDERS = Set.of("_temporary", "_spark_metadata");

    /** The suffixes of an unfinished HDFS upload and of the marker that stands for a folder on S3. */
    private static final List<String> WORK_SUFFIXES = List.of("._COPYING_", "_$folder$");

    private final Path root;

    /** The folders that hold Parquet files, directly or in partitions such as {@code site=cnn}. */
    private final Set<Path> tables = new HashSet<>();

    /** Locates the tables among the files below {@code root}. */
    JobLeftovers(Path root, List<Path> files) {
        this.root = root;
        for (Path file : files) {
            if (Format.of(name(file)).equals(Optional.of(Format.PARQUET)) && !isReserved(file)) {
                addTable(Objects.requireNonNullElse(file.getParent(), root));
            }
        }
    }

    private void addTable(Path folder) {
        Path parent = folder.getParent();
        if (tables.add(folder) && isPartition(folder) && parent != null) {
            addTable(parent);
        }
    }

    /** Returns the outermost leftover that is or contains a file. */
    Optional<Path> containing(Path file) {
        Path parent = root;
        for (Path name : root.relativize(file)) {
            Path entry = parent.resolve(name);
            if (isWorkName(name(entry)) || (isReserved(entry) && tables.contains(parent))) {
                return Optional.of(entry);
            }
            parent = entry;
        }
        return Optional.empty();
    }

    private static boolean isWorkName(String name) {
        return WORK_FOLDERS.contains(name) || WORK_SUFFIXES.stream().anyMatch(name::endsWith);
    }

    private static boolean isReserved(Path path) {
        return name(path).startsWith("_") && !isPartition(path);
    }

    private static boolean isPartition(Path path) {
        return name(path).contains("=");
    }

    static String name(Path entry) {
        return String.valueOf(entry.getFileName());
    }
}
