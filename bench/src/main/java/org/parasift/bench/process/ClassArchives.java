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
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** The time that a background process may take to create its folder after the program has ended. */
    private static final Duration DELAY = Duration.ofSeconds(1);

    ClassArchives {
        folders = List.copyOf(folders);
    }

    /** Watches a benchmark's working folder, the folders of the checkouts' jars and the user's cache. */
    static ClassArchives of(Path work, Checkout... checkouts) {
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        String home = System.getenv().getOrDefault("HOME", "");
        Path userCache = cache.isEmpty() ? Path.of(home, ".cache", "parasift") : Path.of(cache, "parasift");
        Stream<Path> ofJars =
                Stream.of(checkouts).map(checkout -> checkout.jar().resolveSibling(""));
        return new ClassArchives(
                Stream.concat(Stream.of(work, userCache), ofJars).toList(), TIMEOUT);
    }

    /** Waits for the archives that a program's first run has started. */
    void awaitAfterFirstRun() throws InterruptedException {
        Thread.sleep(DELAY.toMillis());
        await();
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
