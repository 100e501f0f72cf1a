package org.parasift.cli.launch;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.parasift.classify.internal.file.FileReplacement;

/**
 * Creates a class cache, usually in the background. A JVM writes that file as it exits, so this process starts one, and then
 * flushes the file and moves it into place.
 */
final class CacheWriter {
    /** The start of the name of every cache and work folder. */
    static final String PREFIX = "parasift-classes-";

    static final String WORK_SUFFIX = ".new";

    private static final long TIMEOUT_MINUTES = 4;
    private static final int FIRST_SIGNAL_CODE = 128;

    /** Each installation and virtual environment has its own. */
    private static final int MAX_CACHES = 8;

    private CacheWriter() {}

    /**
     * Writes the cache, or an empty file if this Java cannot.
     *
     * @param args a constant of {@link CacheFormat}, the work folder, and the options and main class of the sample run. The work
     *     folder is deleted, and its name without the suffix starts that of the cache.
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        CacheFormat format = CacheFormat.valueOf(args[0]);
        File work = new File(args[1]);
        String stem = work.getName().replace(WORK_SUFFIX, "");
        File unfinished = new File(work, "cache-" + ProcessHandle.current().pid());
        List<String> command = new ArrayList<>(List.of(java(), "-Djava.io.tmpdir=" + work));
        command.addAll(format.writing(unfinished));
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(args).subList(2, args.length));
        try {
            prune(work);
            Process run = new ProcessBuilder(command).inheritIO().start();
            if (!run.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES) || run.exitValue() >= FIRST_SIGNAL_CODE) {
                run.destroyForcibly().waitFor(); // the machine is busy, so a later run tries again
                return;
            }
            boolean succeeded = run.exitValue() == 0 && unfinished.exists();
            Path result = succeeded ? unfinished.toPath() : Files.createTempFile(work.toPath(), "empty", "");
            FileReplacement.flush(result);
            FileReplacement.replace(result, work.toPath().resolveSibling(format.name(stem, result.toFile())));
        } finally {
            delete(work);
        }
    }

    /** Tests whether a work folder is older than its writer can get. */
    static boolean isAbandoned(File work) {
        return System.currentTimeMillis() - work.lastModified() > (TIMEOUT_MINUTES + 1) * 60_000;
    }

    static String java() {
        return new File(System.getProperty("java.home"), "bin/java").getPath();
    }

    /** Deletes the caches that a work folder's will replace, the work of killed writers, and the oldest other caches. */
    static void prune(File work) {
        String installation = work.getName().substring(0, work.getName().lastIndexOf('-') + 1);
        List<File> newestFirst = Stream.of(
                        Objects.requireNonNull(work.getParentFile().listFiles()))
                .filter(file -> file.getName().startsWith(PREFIX) && !file.equals(work))
                .sorted(Comparator.comparingLong(File::lastModified).reversed())
                .toList();
        int kept = 0;
        for (File file : newestFirst) {
            boolean abandoned = file.isDirectory() && isAbandoned(file);
            if (abandoned || file.getName().startsWith(installation) || ++kept >= MAX_CACHES) {
                delete(file);
            }
        }
    }

    /** Deletes what it can. Windows cannot delete a cache that is in use, or read-only as Java writes it. */
    private static void delete(File file) {
        if (!Files.isSymbolicLink(file.toPath())) {
            Stream.of(Objects.requireNonNullElse(file.listFiles(), new File[0])).forEach(CacheWriter::delete);
            file.setWritable(true);
        }
        file.delete();
    }
}
