package org.parasift.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.parasift.classify.internal.file.FileReplacement;

/**
 * Creates the class archive or AOT cache of the Python package. A JVM writes that file as it exits, so another process has to
 * move the finished file into place, and the user's Python program may have ended by then.
 */
final class ClassCache {
    private static final long TIMEOUT_MINUTES = 4;

    private ClassCache() {}

    /**
     * Runs {@link CommonRuns} in a second JVM. If that JVM cannot write a cache, the result is an empty file.
     *
     * @param args the JVM option that writes the cache, an existing folder to work in and then delete, and the start and end of the
     *     name of the file to create next to it. The file's size goes between them.
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path work = Path.of(args[1]);
        Path unfinished = work.resolve("cache");
        Process runs = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        args[0] + "=" + unfinished,
                        "-Djava.io.tmpdir=" + work,
                        "-cp",
                        System.getProperty("java.class.path"),
                        CommonRuns.class.getName())
                .inheritIO()
                .start();
        try {
            if (!runs.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
                runs.destroyForcibly().waitFor(); // the machine is busy, so a later run tries again
                return;
            }
            boolean succeeded = runs.exitValue() == 0 && Files.exists(unfinished);
            Path result = succeeded ? unfinished : Files.createFile(work.resolve("empty"));
            FileReplacement.flush(result);
            String name = args[2] + "-" + Files.size(result) + args[3];
            FileReplacement.replace(result, work.resolveSibling(name));
        } finally {
            CommonRuns.delete(work);
        }
    }
}
