package org.parasift.cli.command.cleaning;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.parasift.cli.command.options.OverwriteGuard;

/**
 * Lists the files that have been cleaned in place, where the existence of an output file does not show that it is finished. An
 * entry is a checksum of the new content and the file's name. It is written before the file, so a run can end at any moment.
 */
final class InPlaceJournal implements Closeable {
    private static final String NAME = ".parasift.resume";

    private final Path folder;
    private final Set<String> earlier;
    private final OutputStream out;

    private InPlaceJournal(Path folder, Set<String> earlier) throws IOException {
        this.folder = folder;
        this.earlier = earlier;
        this.out = Files.newOutputStream(folder.resolve(NAME), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Starts or continues a journal. There is none if the folder does not hold the input, or if no run is left to resume. */
    static Optional<InPlaceJournal> open(Path folder, List<String> inputs, boolean resume) throws IOException {
        Path file = folder.resolve(NAME);
        if (inputs.stream().noneMatch(input -> holds(folder, input)) || (resume && !Files.exists(file))) {
            return Optional.empty();
        }
        if (!resume) {
            Files.deleteIfExists(file);
            return Optional.of(new InPlaceJournal(folder, Set.of()));
        }
        String entries = new String(Files.readAllBytes(file), StandardCharsets.UTF_8); // the last may be torn
        return Optional.of(new InPlaceJournal(folder, entries.lines().collect(Collectors.toSet())));
    }

    private static boolean holds(Path folder, String input) {
        Path path = Path.of(input).toAbsolutePath();
        Path own = Files.isRegularFile(path) ? path.getParent() : path;
        return own != null && OverwriteGuard.same(folder, own);
    }

    /** Returns whether the interrupted run finished a file. Thread-safe. */
    boolean isFinished(String name) {
        Path file = folder.resolve(name);
        try {
            return !earlier.isEmpty() && Files.exists(file) && earlier.contains(entry(name, Files.readAllBytes(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Announces the new content of a file. */
    void add(String name, String text) throws IOException {
        out.write(("\n" + entry(name, text.getBytes(StandardCharsets.UTF_8))).getBytes(StandardCharsets.UTF_8));
    }

    private static String entry(String name, byte[] content) {
        CRC32C sum = new CRC32C();
        sum.update(content);
        return Long.toHexString(sum.getValue()) + " " + name.replace('\n', ' ').replace('\r', ' ');
    }

    /** Deletes the journal of a finished run. */
    void complete() throws IOException {
        out.close();
        Files.deleteIfExists(folder.resolve(NAME));
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
