package org.parasift.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.parasift.classify.internal.file.FileReplacement;

/**
 * Creates the class archive or AOT cache of the Python package and the Windows launcher. A JVM writes that file as it exits, so
 * another process has to flush it and move it into place. A batch file cannot flush, and a Python program may have ended by then.
 */
final class ClassCache {
    private static final long TIMEOUT_MINUTES = 4;

    /** Keeps machine code out of an AOT cache; see {@code portable_aot} in start.sh. */
    private static final List<String> PORTABLE_AOT =
            List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching", "-XX:-AOTStubCaching");

    /** Keeps every method of a class archive compilable; see {@code empty_compile_queue} in start.sh. */
    private static final List<String> EMPTY_COMPILE_QUEUE = List.of("-Xbatch", "-XX:TieredStopAtLevel=1");

    private ClassCache() {}

    /**
     * Runs {@link CommonRuns} in a second JVM. If that JVM cannot write a cache, the result is an empty file.
     *
     * @param args the JVM option that writes the cache, an existing folder to work in and then delete, and the start and end of the
     *     name of the file to create next to it. The file's size and CRC go between them.
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path work = Path.of(args[1]);
        Path unfinished = work.resolve("cache");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(args[0].startsWith("-XX:AOT") ? PORTABLE_AOT : EMPTY_COMPILE_QUEUE);
        command.addAll(List.of(
                "-XX:+UseSerialGC",
                args[0] + "=" + unfinished,
                "-Djava.io.tmpdir=" + work,
                "-cp",
                System.getProperty("java.class.path"),
                CommonRuns.class.getName()));
        Process runs = new ProcessBuilder(command).inheritIO().start();
        try {
            if (!runs.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
                runs.destroyForcibly().waitFor(); // the machine is busy, so a later run tries again
                return;
            }
            boolean succeeded = runs.exitValue() == 0 && Files.exists(unfinished);
            Path result = succeeded ? unfinished : Files.createFile(work.resolve("empty"));
            FileReplacement.flush(result);
            String name = args[2] + "-" + sizeAndCrc(result) + args[3];
            FileReplacement.replace(result, work.resolveSibling(name));
        } finally {
            CommonRuns.delete(work);
        }
    }

    private static String sizeAndCrc(Path file) throws IOException {
        CRC32 sum = new CRC32();
        try (InputStream in = new CheckedInputStream(Files.newInputStream(file), sum)) {
            return in.transferTo(OutputStream.nullOutputStream()) + "." + sum.getValue();
        }
    }
}
