package org.parasift.io.internal.output;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.parasift.classify.internal.file.FileReplacement;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.io.internal.stream.CompressedOutput;
import org.parasift.io.internal.stream.Decompression;

/**
 * The output files of a resumable run. A {@link Checkpoint} records the number of finished records and the file lengths at that
 * point. Resuming truncates the files to those lengths, so no record is lost or repeated in any format. A file is compressed if its
 * name says so; checkpoints then lie between compressed blocks.
 */
public final class OutputFiles implements AutoCloseable {
    private static final long EVERY = 1_000_000_000L;

    /** The uncompressed bytes of all files after which compressed files start a new block. */
    private static final long BLOCK = 1 << 20;

    private final Set<Integer> checkedHeaders = new HashSet<>();
    private final List<AtomicFile> files = new ArrayList<>();
    private final List<RecordOutput> outputs = new ArrayList<>();
    private final Map<Integer, CompressedOutput> compressed = new TreeMap<>();
    private final List<Path> paths;
    private final Path note;
    private final String command;
    private final boolean resumable;
    private final long[] base;
    private final long[] lengths;

    /** The length of each compressed file after its last block, which may be ahead of the checkpoint. */
    private final long[] blockEnds;

    private long blockStart;

    /** Whether the first file ends in mid-line at the checkpoint, if it is compressed. */
    private boolean lineOpen;

    private long records;
    private long failed;
    private String landmark = "";
    private long noted = System.nanoTime();
    private boolean finished;
    private boolean keepsCheckpoint;

    /** Whether a record could not be decoded: so far, and among those of the checkpoint. */
    private boolean hasUndecodable;

    private boolean notesUndecodable;

    private OutputFiles(List<Path> paths, String command) {
        this.paths = List.copyOf(paths);
        this.note = Checkpoint.fileOf(paths.getFirst());
        this.command = command;
        this.resumable = paths.stream().noneMatch(AtomicFile::isDevice);
        this.base = new long[paths.size()];
        this.lengths = new long[paths.size()];
        this.blockEnds = new long[paths.size()];
    }

    /** Opens one or more files. Resuming requires the same single-line command. */
    public static OutputFiles open(List<Path> paths, boolean resume, String command) throws IOException {
        OutputFiles opened = new OutputFiles(paths, command);
        if (opened.resumable && Files.exists(opened.note)) {
            Checkpoint.requireOwn(opened.note);
            if (resume) {
                opened.recall();
            }
        }
        try {
            for (int i = 0; i < opened.base.length; i++) {
                AtomicFile file = AtomicFile.open(paths.get(i), opened.base[i]);
                opened.files.add(file);
                String name = paths.get(i).toString();
                OutputStream stream = file.stream();
                CompressedOutput blocks = CompressedOutput.of(name, stream).orElse(null);
                if (blocks != null) {
                    opened.compressed.put(i, blocks);
                }
                opened.outputs.add(new RecordOutput(blocks == null ? stream : blocks, name));
            }
            if (opened.resumable && !resume) {
                Files.deleteIfExists(opened.note);
            }
            return opened;
        } catch (IOException e) {
            opened.close();
            throw e;
        }
    }

    /** Returns whether another command has left a checkpoint for these files. */
    public static boolean isOfOtherRun(List<Path> paths, String command) throws IOException {
        if (paths.isEmpty()) {
            return false;
        }
        OutputFiles files = new OutputFiles(paths, command);
        if (!files.resumable || !Files.exists(files.note)) {
            return false;
        }
        Checkpoint.requireOwn(files.note);
        return Checkpoint.read(files.note).filter(last -> last.isOf(command)).isEmpty();
    }

    private void recall() throws IOException {
        Checkpoint last = Checkpoint.read(note)
                .filter(read -> !read.isOf(command) || read.files().size() == paths.size())
                .orElseThrow(() -> new ProblemException(Problem.of("not a checkpoint of an interrupted run")
                        .expecting(Phrase.of("no ").plus(Setting.RESUME))
                        .at(note.toString())));
        if (!last.isOf(command)) {
            throw Checkpoint.ofOtherRun(note);
        }
        records = last.records();
        failed = last.failed();
        lineOpen = last.lineOpen();
        hasUndecodable = last.hasUndecodable();
        notesUndecodable = hasUndecodable;
        landmark = last.landmark();
        boolean isEnding = last.isEnding(paths.getFirst());
        for (int i = 0; i < base.length; i++) {
            base[i] = last.files().get(i).length();
            lengths[i] = base[i];
            if (isEnding && last.hasCompleted(paths.get(i))) {
                // The run was interrupted as it ended. Its last step is undone, and it continues from the checkpoint.
                FileReplacement.reopen(AtomicFile.linked(paths.get(i)));
            }
        }
    }

    /** Returns the output for a file's records. */
    public RecordOutput out(int file) {
        return outputs.get(file);
    }

    /** Calls {@link RecordOutput#failOnClosedPipe} for every file. */
    public void failOnClosedPipe() {
        outputs.forEach(RecordOutput::failOnClosedPipe);
    }

    /** Returns the number of records that an interrupted run finished. */
    public long records() {
        return records;
    }

    /** Returns how many of those failed. */
    public long failed() {
        return failed;
    }

    /** Returns the landmark that an interrupted run passed to {@link #done(long, long, String)}, or an empty string. */
    public String landmark() {
        return landmark;
    }

    /** Returns whether the content kept from an interrupted run ends in mid-line. */
    public boolean lineOpen(int file) {
        return (file == 0 && compressed.containsKey(0))
                ? lineOpen
                : files.get(file).lineOpen();
    }

    /** Returns whether content was kept from an interrupted run. */
    public boolean isContinued(int file) {
        return base[file] > 0;
    }

    /**
     * Throws unless the content kept from an interrupted run begins with this header line, which the rows to come
     * follow. Another release may have read other columns from the same input. An empty header is not checked.
     */
    public void requireHeader(int file, String header) throws IOException {
        if (header.isEmpty() || !isContinued(file) || !checkedHeaders.add(file)) {
            return;
        }
        byte[] expected = header.getBytes(StandardCharsets.UTF_8);
        String name = paths.get(file).toString();
        try (InputStream kept = read(file)) {
            byte[] found = kept.readNBytes(expected.length);
            if (!Arrays.equals(found, expected)) {
                throw new ProblemException(Problem.of(
                                "the interrupted run wrote the header " + quoteFirstLine(found),
                                quoteFirstLine(expected))
                        .withRemedy(Phrase.of("omit ").plus(Setting.RESUME).plus(" to start again"))
                        .at(name));
            }
        }
    }

    /** Reads a file's content before it is completed. Call it after the last record. */
    public synchronized InputStream written(int file) throws IOException {
        endBlocks(false);
        return read(file);
    }

    private InputStream read(int file) throws IOException {
        InputStream content = files.get(file).written();
        String name = paths.get(file).toString();
        return compressed.containsKey(file) ? Decompression.open(content, name, Integer.MAX_VALUE) : content;
    }

    private static String quoteFirstLine(byte[] text) {
        return Quoting.quote(
                new String(text, StandardCharsets.UTF_8).lines().findFirst().orElse(""));
    }

    /** Records that all files contain the output of this many records. A resumed run recognizes its place in the input by the landmark, a line of text. */
    public synchronized void done(long allRecords, long allFailed, String newLandmark) throws IOException {
        if (finished) {
            return;
        }
        if (!compressed.isEmpty()) {
            long accepted = outputs.stream().mapToLong(RecordOutput::accepted).sum();
            if (accepted - blockStart < BLOCK) {
                return;
            }
            blockStart = accepted;
            endBlocks(false);
            RecordOutput first = outputs.getFirst();
            lineOpen = compressed.containsKey(0) && (first.accepted() == 0 ? lineOpen : first.lineOpen());
        }
        records = allRecords;
        failed = allFailed;
        landmark = newLandmark;
        notesUndecodable = hasUndecodable;
        for (int i = 0; i < lengths.length; i++) {
            lengths[i] = compressed.containsKey(i)
                    ? blockEnds[i]
                    : base[i] + outputs.get(i).accepted();
        }
        if (resumable && System.nanoTime() - noted > EVERY) {
            flush();
            note();
        }
    }

    private void endBlocks(boolean last) throws IOException {
        flush();
        for (Map.Entry<Integer, CompressedOutput> file : compressed.entrySet()) {
            int i = file.getKey();
            try {
                blockEnds[i] = base[i] + file.getValue().endBlock();
                if (last && blockEnds[i] == 0) {
                    file.getValue().writeEmptyBlock();
                }
            } catch (IOException e) {
                finished = true; // the lengths match no checkpoint, so none may be written
                throw new IOException(paths.get(i) + ": " + e.getMessage(), e);
            }
        }
    }

    /** Flushes all files, which matters if one is a pipe. */
    public synchronized void flush() throws IOException {
        for (RecordOutput output : outputs) {
            output.flush();
        }
    }

    private void note() throws IOException {
        note(Collections.nCopies(paths.size(), ""));
    }

    private void note(List<String> stamps) throws IOException {
        List<Checkpoint.File> states = IntStream.range(0, lengths.length)
                .mapToObj(i -> new Checkpoint.File(lengths[i], stamps.get(i)))
                .toList();
        new Checkpoint(command, records, failed, lineOpen, notesUndecodable, states, landmark).write(note);
        noted = System.nanoTime();
    }

    /** Waits until the pipes and descriptors among the files have delivered everything. Call it after the last record. */
    public void awaitDelivery() throws IOException {
        if (resumable) { // there are none
            return;
        }
        synchronized (this) {
            endBlocks(false);
        }
        for (int i = 0; i < files.size(); i++) {
            RecordOutput.awaitDelivery(files.get(i).stream(), paths.get(i).toString());
        }
    }

    /** Completes the files and moves them to their final names. The first comes last, because it may replace the input. */
    public synchronized void complete() throws IOException {
        if (finished) {
            throw new IOException("interrupted");
        }
        endBlocks(true);
        finished = true;
        for (AtomicFile file : files) {
            file.sync();
        }
        if (resumable && (files.size() > 1 || Files.exists(note))) {
            noteCompletion();
        }
        for (int i = files.size() - 1; i >= 0; i--) {
            files.get(i).complete();
        }
        if (resumable && !keepsCheckpoint) {
            Files.deleteIfExists(note);
        }
    }

    /** Lets a resumed run recognize the files that have got their final names. */
    private void noteCompletion() throws IOException {
        List<String> stamps = new ArrayList<>();
        for (Path path : paths) {
            stamps.add(Checkpoint.stamp(FileReplacement.partial(AtomicFile.linked(path))));
        }
        note(stamps);
    }

    /** Leaves the checkpoint after {@link #complete}, for the caller to {@linkplain Checkpoint#delete delete}. */
    public void keepCheckpoint() {
        keepsCheckpoint = true;
    }

    /** Notes that a record is missing from the output because it could not be decoded. Call it before {@link #done}. */
    public synchronized void lackUndecodable() {
        hasUndecodable = true;
    }

    /** Abandons a run that lacks such records, and throws, if its first file would replace one that has content. */
    public void keepExistingIfUndecodable() throws IOException {
        if (hasUndecodable) {
            keepExisting(
                    paths.getFirst(),
                    "some records could not be decoded (to write the others, choose another name or delete it)");
        }
    }

    /** Abandons a run without any result, and throws, if it would replace a file that has content. */
    public void keepExisting() throws IOException {
        for (Path path : paths) {
            keepExisting(path, "every record failed");
        }
    }

    private void keepExisting(Path path, String cause) throws IOException {
        if (!AtomicFile.isDevice(path) && Files.isRegularFile(path) && Files.size(path) > 0) {
            discard();
            throw new IOException(path + " was left unchanged, because " + cause);
        }
    }

    /** Deletes the unfinished files and their checkpoint. */
    public synchronized void discard() throws IOException {
        finished = true;
        for (AtomicFile file : files) {
            file.discard();
        }
        if (resumable) {
            Files.deleteIfExists(note);
        }
    }

    /** Leaves the files resumable, without reporting errors. */
    public synchronized void interrupt() {
        if (finished) {
            return;
        }
        finished = true;
        boolean whole = true;
        for (RecordOutput output : outputs) {
            whole &= output.end();
        }
        try {
            if (whole && resumable && records > 0) {
                note();
            }
            for (AtomicFile file : files) {
                file.close();
            }
        } catch (IOException e) {
            // The previous checkpoint is still valid, because it is never ahead of the files.
            finished = true;
        }
    }

    @Override
    public void close() throws IOException {
        interrupt();
        for (AtomicFile file : files) {
            file.close();
        }
    }
}
