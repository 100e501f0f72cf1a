package org.parasift.bench.report;

import java.io.IOException;
import java.io.StringReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.stream.Resources;

/**
 * The conditions under which a report was measured.
 *
 * @param title what was measured
 * @param date the start of the run in ISO 8601, UTC
 * @param commit the project's commit, followed by {@code +} if files other than reports were changed, or {@code unknown}
 * @param cpu the CPU model
 * @param cores the cores available to the JVM
 * @param memory the machine's memory
 * @param os the operating system and its version
 * @param load the load average before the run, followed by {@code (busy)} if other programs were using the CPU
 * @param jdk the JVM and its version
 * @param flags the flags of the measured JVMs
 * @param method the forks, iterations and similar settings
 * @param input a description of the input
 * @param versions the versions of the compared libraries, by name
 */
public record RunInfo(
        String title,
        String date,
        String commit,
        String cpu,
        int cores,
        String memory,
        String os,
        String load,
        String jdk,
        String flags,
        String method,
        String input,
        Map<String, String> versions) {
    private static final String BUSY = " (busy)";

    public RunInfo {
        versions = Collections.unmodifiableMap(new TreeMap<>(versions));
    }

    /** Describes a run that starts now on this machine. */
    public static RunInfo here(String title, Path root, String flags, String method, String input) throws IOException {
        var os = ManagementFactory.getOperatingSystemMXBean();
        String memory = os instanceof com.sun.management.OperatingSystemMXBean machine
                ? Math.round(machine.getTotalMemorySize() / (double) (1 << 30)) + " GB"
                : "unknown";
        return new RunInfo(
                title,
                Instant.now().truncatedTo(ChronoUnit.MINUTES).toString(),
                readCommit(root),
                readCpu(),
                Runtime.getRuntime().availableProcessors(),
                memory,
                os.getName() + " " + os.getVersion() + " " + os.getArch(),
                NumberFormats.fixed(os.getSystemLoadAverage(), 2),
                System.getProperty("java.vm.name") + " " + Runtime.version() + " (" + System.getProperty("java.vendor")
                        + ")",
                flags,
                method,
                input,
                readVersions());
    }

    /** Returns a copy with another description of the input. */
    public RunInfo withInput(String description) {
        return new RunInfo(
                title, date, commit, cpu, cores, memory, os, load, jdk, flags, method, description, versions);
    }

    /** Returns a copy that records that other programs were using the CPU. */
    public RunInfo onBusyMachine() {
        return new RunInfo(
                title, date, commit, cpu, cores, memory, os, load + BUSY, jdk, flags, method, input, versions);
    }

    /** Tests whether other programs were using the CPU. */
    public boolean busy() {
        return load.endsWith(BUSY);
    }

    private static Map<String, String> readVersions() throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(Resources.text(RunInfo.class, "/org/parasift/bench/versions.properties")));
        return properties.stringPropertyNames().stream()
                .collect(Collectors.toMap(name -> name, properties::getProperty));
    }

    private static String readCpu() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"))) {
            return lines.filter(line -> line.startsWith("model name"))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .findFirst()
                    .orElse(System.getProperty("os.arch"));
        } catch (IOException e) {
            return System.getProperty("os.arch"); // the CPU model is optional
        }
    }

    /** Returns the commit of a checkout, in the form of {@link #commit}. */
    public static String readCommit(Path root) {
        String head = git(root, "rev-parse", "--short=10", "HEAD");
        // An earlier benchmark may have replaced its report, which does not change the code.
        boolean dirty = !git(root, "status", "--porcelain", "--untracked-files=no", "--", ":!bench/reports")
                .isEmpty();
        return head.isEmpty() ? "unknown" : head + (dirty ? "+" : "");
    }

    /** Returns git's output, or an empty string without git or a repository. */
    private static String git(Path root, String... arguments) {
        List<String> command = Stream.concat(Stream.of("git", "-C", root.toString()), Stream.of(arguments))
                .toList();
        try {
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            return process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == 0 ? said : "";
        } catch (IOException e) {
            return "";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        }
    }
}
