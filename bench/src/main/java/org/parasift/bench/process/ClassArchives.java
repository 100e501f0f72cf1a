package org.parasift.bench.process;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.parasift.bench.report.BenchException;

/**
 * Waits for the class archives and AOT caches that programs create in the background. Each is written to a folder whose
 * name ends in {@code .new}.
 *
 * @param folders the folders to watch, including their subfolders; they need not exist
 */
record ClassArchives(List<Path> folders, Duration timeout) {
    private static final long POLL_MILLIS = 100;

    ClassArchives {
        folders = List.copyOf(folders);
    }

    /**
     * Returns once no archive is being written.
     *
     * @throws BenchException if one is unfinished after the timeout
     */
    void await() throws InterruptedException {
        long began = System.nanoTime();
        for (Optional<File> folder = unfinished(); folder.isPresent(); folder = unfinished()) {
            if (System.nanoTime() - began >= timeout.toNanos()) {
                throw new BenchException(folder.get() + ": class archive unfinished after " + timeout.toSeconds()
                        + " s; delete the folder if a killed run left it");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private Optional<File> unfinished() {
        return folders.stream()
                .flatMap(folder -> subfolders(folder.toFile()))
                .filter(folder -> folder.getName().endsWith(".new"))
                .findFirst();
    }

    /** Unlike {@code Files.walk}, this tolerates folders that are deleted meanwhile. */
    private static Stream<File> subfolders(File folder) {
        File[] children = folder.listFiles(File::isDirectory);
        return children == null
                ? Stream.empty()
                : Stream.of(children).flatMap(child -> Stream.concat(Stream.of(child), subfolders(child)));
    }
}
