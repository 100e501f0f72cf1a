package org.parasift.io.internal.cleaning;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.log.RemovalLog;
import org.parasift.io.internal.log.Restorer;
import org.parasift.io.internal.output.Checkpoint;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * The log that undoes a run in place. It is the file of {@code --removed}, or else a new file beside the target, which no run reads
 * as input. A pipe or device does not count, because nothing shows that it stores what it is given.
 *
 * @param target the file or folder that is cleaned in place
 */
public record InPlaceLog(Path target, Path file) {
    /** Chooses the log of a run. An interrupted run has not created its log, so resuming chooses the same name. */
    static InPlaceLog next(Path target, @Nullable Path named) throws IOException {
        return new InPlaceLog(target, named != null && !AtomicFile.isDevice(named) ? named : numbered(target, 1));
    }

    /** Returns the log of a run that was interrupted after it had completed that. */
    static InPlaceLog latest(Path target, @Nullable Path named) throws IOException {
        return new InPlaceLog(target, named != null && !AtomicFile.isDevice(named) ? named : numbered(target, 0));
    }

    /** Chooses the log of a run with {@code --resume}, which continues the latest log if it was interrupted as it ended. */
    static InPlaceLog resumed(Path target, @Nullable Path named) throws IOException {
        InPlaceLog latest = latest(target, named);
        Path firstOutput = Files.isDirectory(target) ? latest.file : target;
        return Checkpoint.hasCompleted(firstOutput, latest.file) ? latest : next(target, named);
    }

    private static Path numbered(Path target, int afterLast) throws IOException {
        Path real = target.toRealPath();
        Path first = folderFor(target, real).resolve(RemovalLog.nameFor(String.valueOf(real.getFileName())));
        return NumberedNames.of(first, Math.max(1, NumberedNames.last(first) + afterLast));
    }

    /** Returns the folder above the target, spelled as the user would, or else the target itself. */
    private static Path folderFor(Path target, Path real) throws IOException {
        Path above = real.getParent();
        if (above == null || (Files.isDirectory(real) && !canHoldLog(above, real))) {
            return target;
        }
        Path spelled = target.resolve("..").normalize(); // another folder if the target is reached through a link
        return Files.exists(spelled) && Files.isSameFile(spelled, above) ? spelled : above;
    }

    /** Above a mounted folder, such as a container's volume, the log may not last as long as the folder. */
    private static boolean canHoldLog(Path above, Path folder) {
        if (!Files.isWritable(above) || !Files.isReadable(above)) {
            return false;
        }
        try {
            return Files.getFileStore(above).equals(Files.getFileStore(folder));
        } catch (IOException e) {
            return true; // some sandboxes list no mounts
        }
    }

    /** Returns whether the log is in the folder that was cleaned, and would be shared with it. */
    public boolean isInside() throws IOException {
        return file.toRealPath().startsWith(target.toRealPath());
    }

    /** Returns the target's name in the log, which is the same however the user has spelled it. */
    String replaced() throws IOException {
        return String.valueOf(target.toRealPath().getFileName());
    }

    /** Restores the target file from its new content and log, and throws unless the result equals the file. */
    void requireRestorable(InputStream cleaned, InputStream log) throws IOException {
        try (InputStream original = new BufferedInputStream(Files.newInputStream(target))) {
            Comparison comparison = new Comparison(original);
            new Restorer(reader(log), file.toString(), target.toString(), reason -> {})
                    .fromFile(reader(cleaned), comparison);
            if (original.read() >= 0) {
                throw comparison.difference();
            }
        }
    }

    private static BufferedReader reader(InputStream in) {
        return new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    }

    private final class Comparison implements Restorer.Sink {
        private final InputStream original;
        private long line = 1;

        Comparison(InputStream original) {
            this.original = original;
        }

        @Override
        public void write(String name, byte[] restored) throws IOException {
            int mismatch = Arrays.mismatch(restored, original.readNBytes(restored.length));
            for (int i = 0; i < (mismatch < 0 ? restored.length : mismatch); i++) {
                line += restored[i] == '\n' ? 1 : 0;
            }
            if (mismatch >= 0) {
                throw difference();
            }
        }

        InvalidInputException difference() {
            String found = "bytes that restore could not give back, so the file was left unchanged";
            Problem problem =
                    Problem.of(found).expecting(Phrase.of(Setting.OUTPUT_FILE).plus(" with another file"));
            return InputFiles.invalid(target.toString(), new MalformedDataException(line, problem));
        }
    }
}
