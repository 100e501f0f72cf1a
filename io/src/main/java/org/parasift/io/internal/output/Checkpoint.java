package org.parasift.io.internal.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.parasift.classify.internal.file.FileReplacement;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.io.internal.files.RecordLimit;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.AtomicFile;

/**
 * How far a run has written its {@link OutputFiles}. It is stored in {@code NAME.resume}, next to the first of them:
 *
 * <pre>
 * parasift 1␊ command␊ records failed [open] [undecodable]␊ length [stamp]␊ length [stamp]␊ … [landmark␊]
 * </pre>
 *
 * @param lineOpen whether the first file ends in mid-line, if it is compressed
 * @param hasUndecodable whether one of the records could not be decoded
 * @param landmark tells a resumed run whether it has the same input; empty if no record is finished
 */
public record Checkpoint(
        String command,
        long records,
        long failed,
        boolean lineOpen,
        boolean hasUndecodable,
        List<File> files,
        String landmark) {
    private static final String HEAD = "parasift 1\n";
    private static final Pattern COUNTS = Pattern.compile("(\\d{1,18}) (\\d{1,18})( open)?( undecodable)?");
    private static final Pattern FILE = Pattern.compile("(\\d{1,18})(?: (\\S+))?");

    /**
     * One of the output files.
     *
     * @param length its bytes up to the last finished record
     * @param stamp identifies the complete file once the run is about to give it its final name; empty before
     */
    public record File(long length, String stamp) {}

    public Checkpoint {
        files = List.copyOf(files);
    }

    /** Returns whether an interrupted run with this first output has given a file its final name. */
    public static boolean hasCompleted(Path firstOutput, Path file) throws IOException {
        Optional<Checkpoint> last = read(fileOf(firstOutput));
        return last.isPresent()
                && last.get().isEnding(firstOutput)
                && last.get().hasCompleted(file);
    }

    /** Deletes the checkpoint of the run with this first output. */
    public static void delete(Path firstOutput) throws IOException {
        if (read(fileOf(firstOutput)).isPresent()) {
            Files.delete(fileOf(firstOutput));
        }
    }

    /** Refuses to resume from what another run has left in a file or folder, and says what is expected instead. */
    public static ProblemException ofOtherRun(Path left, Phrase expected) {
        return new ProblemException(Problem.of("left by a run with other inputs, options or model")
                .expecting(expected)
                .at(left.toString()));
    }

    /** Does the same if the user need only start again. */
    public static ProblemException ofOtherRun(Path left) {
        return ofOtherRun(left, Phrase.of("the same command, or omit ").plus(Setting.RESUME));
    }

    static Path fileOf(Path firstOutput) {
        return firstOutput.resolveSibling(firstOutput.getFileName() + ".resume");
    }

    /** Throws if an existing file of that name is not a checkpoint. */
    static void requireOwn(Path note) throws IOException {
        if (!isOwn(note)) {
            throw new IOException(note + ": the run's checkpoint would replace this file (choose another name)");
        }
    }

    private static boolean isOwn(Path note) throws IOException {
        byte[] head = HEAD.getBytes(UTF_8);
        try (InputStream in = Files.newInputStream(note)) {
            return Arrays.equals(in.readNBytes(head.length), head);
        }
    }

    /** Reads a checkpoint. Returns empty if the file is missing, damaged or something else. */
    static Optional<Checkpoint> read(Path note) throws IOException {
        List<String> lines = Files.isRegularFile(note) && isOwn(note) ? Files.readAllLines(note, UTF_8) : List.of();
        Matcher counts = COUNTS.matcher(lines.size() > 3 ? lines.get(2) : "");
        if (!counts.matches()) {
            return Optional.empty();
        }
        long records = Long.parseLong(counts.group(1));
        int end = lines.size() - (records > 0 ? 1 : 0);
        List<File> files = new ArrayList<>();
        for (String line : lines.subList(3, end)) {
            Matcher file = FILE.matcher(line);
            if (!file.matches()) {
                return Optional.empty();
            }
            files.add(new File(Long.parseLong(file.group(1)), file.group(2) == null ? "" : file.group(2)));
        }
        return Optional.of(new Checkpoint(
                lines.get(1),
                records,
                Long.parseLong(counts.group(2)),
                counts.group(3) != null,
                counts.group(4) != null,
                files,
                records > 0 ? lines.getLast() : ""));
    }

    void write(Path note) throws IOException {
        StringBuilder text = new StringBuilder(HEAD + command + "\n" + records + " " + failed);
        text.append(lineOpen ? " open" : "").append(hasUndecodable ? " undecodable\n" : "\n");
        files.forEach(
                file -> text.append((file.length + " " + file.stamp).strip()).append('\n'));
        if (records > 0) {
            text.append(landmark).append('\n');
        }
        InputPermissions.OWNER.restrict(note); // the command may have private phrases
        AtomicFile.write(note, text.toString());
    }

    /** Returns whether a command may resume from this checkpoint. */
    boolean isOf(String other) {
        return RecordLimit.removeFrom(command).equals(RecordLimit.removeFrom(other));
    }

    /**
     * Returns whether this checkpoint's run was giving its files their final names, and the first is still as it wrote it. If that
     * has been edited or replaced, the log may be all that is left of its input.
     */
    boolean isEnding(Path firstOutput) throws IOException {
        Path partial = FileReplacement.partial(AtomicFile.linked(firstOutput));
        return hasCompleted(firstOutput) || (Files.isRegularFile(partial) && hasStamp(partial));
    }

    /** Returns whether this checkpoint's run has given a file its final name, and nothing has changed the file since. */
    boolean hasCompleted(Path file) throws IOException {
        return Files.isRegularFile(file)
                && !Files.exists(FileReplacement.partial(AtomicFile.linked(file)))
                && hasStamp(file);
    }

    private boolean hasStamp(Path file) throws IOException {
        String stamp = stamp(file);
        return files.stream().anyMatch(own -> own.stamp.equals(stamp));
    }

    /** Returns a file's size and time, which renaming does not change. */
    static String stamp(Path file) throws IOException {
        return Files.size(file) + "@" + Files.getLastModifiedTime(file);
    }
}
