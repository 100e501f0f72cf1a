package org.parasift.io.internal.output;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * An output file or folder that a run marks with its command, its option and the state of the files. A later run can then tell it
 * from the user's own.
 *
 * @param writer the command and the option that name the output
 */
public record MarkedOutput(Path path, boolean isFolder, String writer) {
    private static final String MARK = "parasift.output";

    /** The state of a folder that a run is filling, or was filling when it was interrupted. */
    private static final String UNFINISHED = "unfinished";

    void markUnfinished() throws IOException {
        note().write(writer + " " + UNFINISHED);
    }

    public void markFinished() {
        try {
            note().write(writer + " " + state());
        } catch (IOException e) {
            // The result is complete. Without the mark, the next run refuses to replace it.
        }
    }

    public boolean isUnchanged() throws IOException {
        Optional<String> mark = note().read();
        return mark.isPresent()
                && (mark.get().equals(writer + " " + UNFINISHED) || mark.get().equals(writer + " " + state()));
    }

    private FileNote note() {
        return isFolder ? FileNote.ofFolder(path, MARK) : FileNote.ofFile(path, MARK);
    }

    /** Sums up the names, sizes and times of the files. If any has changed since, it may be the user's. */
    private String state() throws IOException {
        long sum = 0;
        try (Stream<Path> paths = Files.walk(path)) {
            for (Iterator<Path> each = paths.iterator(); each.hasNext(); ) {
                Path file = each.next();
                if (Files.isRegularFile(file) && (file.equals(path) || !isHidden(file))) {
                    String stamp =
                            path.relativize(file) + " " + Files.size(file) + " " + Files.getLastModifiedTime(file);
                    sum += UUID.nameUUIDFromBytes(stamp.getBytes(StandardCharsets.UTF_8))
                            .getMostSignificantBits();
                }
            }
        }
        return Long.toHexString(sum);
    }

    static boolean isHidden(Path file) {
        return String.valueOf(file.getFileName()).startsWith(".");
    }
}
