package org.parasift.cli.launch;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds the stored classes for this JVM and class path, which halve the start-up time. The first run has {@link CacheWriter} create
 * the file. A run works without one, so no failure here is an error.
 */
final class ClassCache {
    /** Where and when the cache is written. */
    enum Mode {
        /** Next to the jar, or in the user's cache folder if that is not writable. */
        BY_JAR,
        /** The same, but before the run: on Windows, a background process would keep the caller's output files locked. */
        BY_JAR_FIRST,
        /** In the user's cache folder, because pip would not uninstall a file that it has not installed. */
        BY_USER,
        /** Never. */
        NONE
    }

    private final CacheFormat format;
    private final List<String> sampleRun;
    private final String classPath;
    private final File jar;

    /** The sample run is the options and main class of a program that loads the classes to store. */
    ClassCache(CacheFormat format, String classPath, List<String> sampleRun) {
        this.format = format;
        this.sampleRun = sampleRun;
        this.classPath = classPath;
        this.jar = new File(classPath.split(File.pathSeparator, 2)[0]).getAbsoluteFile();
    }

    static ClassCache ofProgram() {
        return new ClassCache(
                CacheFormat.AOT,
                System.getProperty("java.class.path"),
                List.of("-XX:+UseSerialGC", "org.parasift.cli.CommonRuns"));
    }

    static ClassCache ofSpark(List<String> requiredOptions) {
        List<String> sampleRun = new ArrayList<>(requiredOptions);
        sampleRun.addAll(List.of("-XX:+UseParallelGC", "org.parasift.spark.CommonRuns"));
        return new ClassCache(CacheFormat.ARCHIVE, System.getProperty("java.class.path"), sampleRun);
    }

    /** Returns the options that load the cache, or none if it does not exist yet. */
    List<String> options(Mode mode) {
        try {
            for (File folder : folders(mode)) {
                File cache = find(folder);
                if (cache == null) {
                    folder.mkdirs();
                    if (!folder.isDirectory() || !folder.canWrite()) {
                        continue;
                    }
                    cache = create(folder, mode);
                }
                return cache != null && isUsable(cache) ? format.loading(cache) : List.of();
            }
            return List.of();
        } catch (IOException | InterruptedException e) {
            return List.of();
        }
    }

    /** An empty file records that this Java cannot write a cache. A separator would divide the path. */
    private static boolean isUsable(File cache) {
        return cache.length() > 0 && !cache.getPath().contains(File.pathSeparator);
    }

    private List<File> folders(Mode mode) {
        List<File> folders = new ArrayList<>();
        if (mode == Mode.BY_JAR || mode == Mode.BY_JAR_FIRST) {
            folders.add(jar.getParentFile());
        }
        File userFolder = userFolder();
        if (mode != Mode.NONE && userFolder != null) {
            folders.add(new File(userFolder, "parasift").getAbsoluteFile());
        }
        return folders;
    }

    private static @Nullable File userFolder() {
        for (String variable : List.of("XDG_CACHE_HOME", "LOCALAPPDATA", "HOME")) {
            String value = System.getenv(variable);
            if (value != null && !value.isEmpty()) {
                return variable.equals("HOME") ? new File(value, ".cache") : new File(value);
            }
        }
        return null;
    }

    /**
     * Returns the start of the cache's name, such as {@code parasift-classes-1f3a-9c04}. The first number identifies the installation, and
     * the second its version: Java accepts a cache only from the same JVM, and for a jar with the same path, size and date.
     */
    private String stem() {
        String installation = classPath + " " + System.getProperty("java.home");
        String version = jar.length() + " " + jar.lastModified() + " " + System.getProperty("java.runtime.version");
        return CacheWriter.PREFIX + Integer.toHexString(installation.hashCode()) + "-"
                + Integer.toHexString(version.hashCode());
    }

    private @Nullable File find(File folder) throws IOException {
        String stem = stem();
        for (String name : Objects.requireNonNullElse(folder.list(), new String[0])) {
            File file = new File(folder, name);
            if (name.startsWith(stem + "-") && file.canRead() && name.equals(format.name(stem, file))) {
                return file;
            }
        }
        return null;
    }

    /** Starts the writer unless one is at work, and returns the cache if the mode waits for it. */
    private @Nullable File create(File folder, Mode mode) throws IOException, InterruptedException {
        File work = new File(folder, stem() + CacheWriter.WORK_SUFFIX);
        if (!work.mkdir() && !(CacheWriter.isAbandoned(work) && work.setLastModified(System.currentTimeMillis()))) {
            return null;
        }
        List<String> command = new ArrayList<>();
        if (File.separatorChar == '/' && new File("/usr/bin/nice").canExecute()) {
            command.add("/usr/bin/nice");
        }
        command.addAll(List.of(CacheWriter.java(), "-XX:+UseSerialGC", "-cp", classPath, CacheWriter.class.getName()));
        command.addAll(List.of(format.name(), work.getPath()));
        command.addAll(sampleRun);
        // It gets none of the caller's pipes, whose readers would wait for it.
        Process writer = new ProcessBuilder(command)
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD)
                .start();
        if (mode != Mode.BY_JAR_FIRST) {
            return null;
        }
        System.err.println("parasift: preparing a faster start; this happens only once");
        writer.waitFor();
        return find(folder);
    }
}
