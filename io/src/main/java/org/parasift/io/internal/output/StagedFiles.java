package org.parasift.io.internal.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.file.Destination;
import org.parasift.classify.internal.file.FileAccess;
import org.parasift.classify.internal.file.FileReplacement;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.io.internal.stream.IoMessages;

/**
 * Collects new content for the files of a folder, without changing any of them. {@link #prepare} then returns the {@link
 * ReplacementPlan} that puts the content in place. In between, a command completes its log and rejects, so an interrupted run never
 * has the only copy of a text in an unfinished file. The caller must hold the folder's lock.
 *
 * <p>The content waits in a hidden subfolder that only the user can read. Its file {@code index} has the command, followed by one
 * {@link StagedFile} per line. Nothing is flushed before {@link #prepare}, so a resumed run verifies the checksums.
 */
public final class StagedFiles implements Closeable {
    private final Path folder;
    private final StagingFolder staging;
    private final String command;

    /** What an interrupted run has staged, by name. It does not change once the records are being read. */
    private final Map<String, StagedFile> earlier = new HashMap<>();

    /** What this run has staged or kept, by the real path of the file to replace. */
    private final Map<Path, StagedFile> files = new LinkedHashMap<>();

    private @Nullable OutputStream index;
    private boolean continued;
    private int nextNumber;

    private StagedFiles(Path folder, String command) {
        this.folder = folder;
        this.staging = new StagingFolder(folder);
        this.command = command;
    }

    /**
     * Starts or continues staging. What another command has staged is discarded.
     *
     * @param command describes everything that determines the new content
     * @param resume whether to keep what the same command has staged
     */
    public static StagedFiles open(Path folder, String command, boolean resume) throws IOException {
        StagedFiles opened = new StagedFiles(folder, StagingFolder.oneLine(command));
        List<String> lines = resume ? StagingFolder.lines(opened.staging.index()) : List.of();
        opened.continued = !lines.isEmpty() && lines.getFirst().equals(opened.command);
        if (!opened.continued) {
            opened.staging.delete();
            return opened;
        }
        for (StagedFile file : StagingFolder.files(lines)) {
            opened.earlier.put(file.name(), file);
            opened.nextNumber = Math.max(opened.nextNumber, file.number() + 1);
        }
        return opened;
    }

    /** Returns whether this run continues the staging of an interrupted one. */
    public boolean isContinued() {
        return continued;
    }

    /** Keeps what an interrupted run has staged under a name, or returns false. Its other files are not applied. */
    public boolean keep(String name) throws IOException {
        StagedFile file = earlier.get(name);
        if (file == null) {
            return false;
        }
        if (!isIntact(file)) {
            throw new ProblemException(Problem.of("the content that the interrupted run staged is damaged")
                    .withRemedy(Phrase.START_AGAIN)
                    .at(folder.resolve(name).toString()));
        }
        files.putIfAbsent(target(name), file);
        return true;
    }

    /**
     * Stages the new content of a file. Returns false if the file already has other content under another name, such as a link.
     *
     * @param readers who may read the file
     */
    public boolean add(String name, byte[] content, InputPermissions readers) throws IOException {
        Path file = folder.resolve(name);
        if (AtomicFile.isDevice(file)) {
            AtomicFile.write(file, out -> out.write(content));
            return true;
        }
        try {
            Path target = target(name);
            StagedFile other = files.get(target);
            if (other != null) {
                return other.after().equals(FileChecksum.of(content));
            }
            StagedFile staged = store(name, content);
            if (staged.isChange()) {
                requireReplaceable(target);
            }
            // A file that exists passes its permissions on to its replacement.
            readers.restrict(Files.exists(target) ? target : staging.content(staged), folder);
            files.put(target, staged);
            return true;
        } catch (IOException e) {
            throw new IOException(IoMessages.of(file.toString(), e) + "; no file was replaced", e);
        }
    }

    /** Creates the hidden subfolder, if that has not happened yet. */
    public void begin() throws IOException {
        index();
    }

    /** Flushes the new content to disk. Throws if a file has changed since it was staged. */
    public ReplacementPlan prepare() throws IOException {
        close();
        List<StagedFile> changes = new ArrayList<>();
        for (StagedFile file : files.values()) {
            if (!isOriginal(file)) {
                throw new ProblemException(Problem.of("changed during the run, so no file was replaced")
                        .withRemedy(Phrase.START_AGAIN)
                        .at(folder.resolve(file.name()).toString()));
            }
            if (file.isChange()) {
                FileReplacement.flush(staging.content(file));
                changes.add(file);
            }
        }
        return new ReplacementPlan(folder, command, changes);
    }

    /** Deletes the staged content. */
    public void discard() throws IOException {
        close();
        staging.delete();
    }

    private StagedFile store(String name, byte[] content) throws IOException {
        OutputStream lines = index();
        Path original = folder.resolve(name);
        StagedFile file = new StagedFile(nextNumber++, FileChecksum.of(original), FileChecksum.of(content), name);
        if (file.isChange()) {
            Path stored = staging.content(file);
            if (Files.isRegularFile(original)) {
                FileAccess.createReplacement(original, stored);
            }
            Files.write(stored, content);
        }
        lines.write(file.line().getBytes(UTF_8)); // unbuffered, so that no checkpoint of the log is ahead of it
        return file;
    }

    private OutputStream index() throws IOException {
        if (index == null) {
            if (!Files.exists(staging.path())) {
                FileAccess.createPrivateFolder(staging.path());
                Files.write(staging.index(), command.getBytes(UTF_8));
            }
            index = Files.newOutputStream(staging.index(), StandardOpenOption.APPEND);
        }
        return index;
    }

    private Path target(String name) throws IOException {
        Path file = folder.resolve(name);
        return Files.exists(file) ? file.toRealPath() : Destination.linked(file).toAbsolutePath();
    }

    /** Finds common obstacles while every file is still unchanged. */
    private static void requireReplaceable(Path target) throws IOException {
        if (Files.isDirectory(target)) {
            throw new IOException("a folder (expected a file name)");
        }
        Path parent = FileReplacement.folderOf(target);
        if (Files.exists(parent) && !(Files.isDirectory(parent) && Files.isWritable(parent))) {
            throw new IOException(parent + " is not a writable folder");
        }
    }

    private boolean isOriginal(StagedFile file) throws IOException {
        return FileChecksum.of(folder.resolve(file.name())).equals(file.before());
    }

    private boolean isIntact(StagedFile file) throws IOException {
        return !file.isChange() || FileChecksum.of(staging.content(file)).equals(file.after());
    }

    /** Closes the index. The content stays, so that the run can be resumed. */
    @Override
    public void close() throws IOException {
        if (index != null) {
            index.close();
        }
    }
}
