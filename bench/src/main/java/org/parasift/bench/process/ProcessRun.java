package org.parasift.bench.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The resources used by one run of a program.
 *
 * @param seconds the wall-clock time
 * @param cpuSeconds the CPU time of all threads, where available; on Linux, it includes the program's child processes
 * @param peakBytes the largest sum of the peak resident memory (VmHWM) of the program and its running descendants, or 0
 *     if unavailable
 */
public record ProcessRun(double seconds, double cpuSeconds, long peakBytes) {
    private static final long POLL_MILLIS = 5;
    private static final long MIN_SCAN_NANOS = 50_000_000;
    private static final double CLOCK_TICKS_PER_SECOND = 100;

    /**
     * Runs a program to completion. The CPU time is only right if no other child of this JVM ends meanwhile.
     *
     * @param out the file that receives its standard output
     * @throws IOException if it cannot start or fails; the message includes the end of its error output
     */
    public static ProcessRun of(List<String> command, Path out) throws IOException {
        Path complaints = Files.createTempFile("parasift-bench", ".err");
        Process process = null;
        try {
            double cpuBefore = childrenCpuSeconds();
            long began = System.nanoTime();
            process = new ProcessBuilder(command)
                    .redirectOutput(out.toFile())
                    .redirectError(complaints.toFile())
                    .start();
            long peak = 0;
            List<ProcessHandle> descendants = List.of();
            long nextScan = MIN_SCAN_NANOS;
            Duration cpu = Duration.ZERO;
            // The last sample may be one polling interval old, so it is used only if there is no exact CPU time.
            while (!process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                // Finding descendants reads every process of the machine, so it is done less often as time passes.
                long elapsed = System.nanoTime() - began;
                if (elapsed >= nextScan) {
                    descendants = process.descendants().toList();
                    nextScan = elapsed + Math.max(MIN_SCAN_NANOS, elapsed / 4);
                }
                long ofDescendants = descendants.stream()
                        .mapToLong(child -> peakBytes(child.pid()))
                        .sum();
                peak = Math.max(peak, peakBytes(process.pid()) + ofDescendants);
                cpu = process.info().totalCpuDuration().orElse(cpu);
            }
            double seconds = (System.nanoTime() - began) / 1e9;
            if (process.exitValue() != 0) {
                throw new IOException(String.join(" ", command) + " exited with code " + process.exitValue() + ": "
                        + lastLines(complaints));
            }
            return new ProcessRun(seconds, Math.max(childrenCpuSeconds() - cpuBefore, cpu.toNanos() / 1e9), peak);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            if (process != null) {
                process.destroy();
            }
            Files.deleteIfExists(complaints);
        }
    }

    /** Returns the CPU time of all child processes that have ended, or 0 if this is not Linux. */
    private static double childrenCpuSeconds() throws IOException {
        Path stat = Path.of("/proc/self/stat");
        if (!Files.exists(stat)) {
            return 0;
        }
        String[] afterName = Files.readString(stat).replaceFirst(".*\\) ", "").split(" ", -1);
        long user = Long.parseLong(afterName[13]);
        long system = Long.parseLong(afterName[14]);
        return (user + system) / CLOCK_TICKS_PER_SECOND;
    }

    private static long peakBytes(long pid) {
        try (Stream<String> lines = Files.lines(Path.of("/proc", Long.toString(pid), "status"))) {
            return lines.filter(line -> line.startsWith("VmHWM:"))
                    .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
                    .findFirst()
                    .orElse(0);
        } catch (IOException | java.io.UncheckedIOException e) {
            return 0; // the process has ended, or this is not Linux
        }
    }

    private static String lastLines(Path file) throws IOException {
        String text = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
        return text.length() > 500 ? "…" + text.substring(text.length() - 500) : text;
    }
}
