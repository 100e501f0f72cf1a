package org.parasift.builder.cache;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.parasift.classify.ModelFormatException;
import org.parasift.io.internal.stream.IoMessages;

/**
 * Runs training stages, and reuses a stored result if the stage's inputs and the {@link CodeVersion} are the same.
 * Entries are never deleted, so switching back to earlier settings is also fast. Not thread-safe.
 */
public final class StageCache {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final Optional<Path> folder;
    private final Consumer<String> progress;

    /** The time of all finished steps, so that a stage does not count the time of those that it starts. */
    private long finishedNanos;

    /** Computes a stage's result. */
    public interface Computation<T> {
        T run() throws IOException;
    }

    private StageCache(Optional<Path> folder, Consumer<String> progress) {
        this.folder = folder;
        this.progress = progress;
    }

    /**
     * Opens a cache, creating its folder if necessary. Without a folder, every stage is computed.
     *
     * @param progress receives a line for each stage, and warnings
     */
    public static StageCache in(Optional<Path> folder, Consumer<String> progress) throws IOException {
        if (folder.isPresent() && !Files.isDirectory(folder.get())) {
            try {
                Files.createDirectories(folder.get());
            } catch (IOException e) {
                throw new IOException(IoMessages.of(folder.get().toString(), e), e);
            }
        }
        return new StageCache(folder, progress);
    }

    /**
     * Returns a stage's stored result, or computes and stores it.
     *
     * @param inputs everything that the result depends on, apart from the code
     */
    public <T> T get(String stage, Map<String, String> inputs, Codec<T> codec, Computation<T> computation)
            throws IOException {
        if (folder.isEmpty()) {
            return timed(stage + ": computed", computation);
        }
        SortedMap<String, String> key = new TreeMap<>(inputs);
        key.put("code", CodeVersion.current());
        CacheEntry entry = new CacheEntry(folder.get(), stage, key);
        Optional<T> stored = read(entry, codec);
        if (stored.isPresent()) {
            progress.accept(stage + ": cached");
            return stored.get();
        }
        T result = timed(stage + ": computed", computation);
        write(entry, codec, result);
        return result;
    }

    private <T> Optional<T> read(CacheEntry entry, Codec<T> codec) {
        if (!Files.exists(entry.file())) {
            if (entry.isUnfinished()) {
                progress.accept("warning: " + entry.file() + " was not completely written; recomputing it");
            }
            return Optional.empty();
        }
        try {
            return Optional.of(codec.decode(entry.read()));
        } catch (IOException | ModelFormatException e) {
            progress.accept("warning: " + entry.file() + " is damaged (" + e.getMessage() + "); recomputing it");
            return Optional.empty();
        }
    }

    /** Runs a step without caching it, and reports its time, which does not count for the stage that needs it. */
    public <T> T timed(String message, Computation<T> computation) throws IOException {
        long start = System.nanoTime() - finishedNanos;
        T result = computation.run();
        long nanos = System.nanoTime() - finishedNanos - start;
        finishedNanos += nanos;
        progress.accept(message + " in " + nanos / NANOS_PER_SECOND + " s");
        return result;
    }

    /** A full disk, or another run that is writing the same entry, is no reason to lose this run. */
    private <T> void write(CacheEntry entry, Codec<T> codec, T result) {
        try {
            entry.write(codec.encode(result));
        } catch (IOException e) {
            progress.accept("warning: not cached: " + e.getMessage());
        }
    }
}
