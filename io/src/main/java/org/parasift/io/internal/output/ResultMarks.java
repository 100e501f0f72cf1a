package org.parasift.io.internal.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.parasift.classify.internal.file.InputPermissions;

/**
 * Tells the results in an output folder from the user's own files. Each result has a mark with the checksums of its input and of its
 * content. The mark is a line of the hidden file {@code .parasift.results}, which survives a copy of the folder, and an extended
 * attribute, which survives a move of the file. Only {@link #add} is not thread-safe.
 */
public final class ResultMarks {
    /** Explains why a file is not replaced. */
    public static final String FOREIGN =
            "a file that Parasift did not write, or that has been edited (delete it, or choose another folder)";

    private static final String ATTRIBUTE = "parasift.result";

    private final Path folder;
    private final Path list;

    /** The marks that earlier runs have listed, by the encoded name of their file. */
    private final Map<String, String> listed = new HashMap<>();

    public ResultMarks(Path folder) throws IOException {
        this.folder = folder;
        this.list = folder.resolve(".parasift.results");
        for (String line : StagingFolder.lines(list)) {
            int space = line.indexOf(' ');
            if (space > 0) {
                listed.put(line.substring(0, space), line.substring(space + 1));
            }
        }
    }

    /** Returns whether writing this content loses nothing: the file is missing, already has it, or is an unedited result. */
    public boolean mayWrite(String name, byte[] content) throws IOException {
        Path file = folder.resolve(name);
        if (!Files.isRegularFile(file)) {
            return true;
        }
        String current = FileChecksum.of(file);
        return current.equals(FileChecksum.of(content)) || hasContent(name, current);
    }

    /** Returns whether a file is an unedited result, which any run may replace. */
    public boolean isUnedited(String name) throws IOException {
        Path file = folder.resolve(name);
        return Files.isRegularFile(file) && has(name) && hasContent(name, FileChecksum.of(file));
    }

    private boolean hasContent(String name, String checksum) {
        return marks(name).stream().anyMatch(mark -> mark.endsWith(" " + checksum));
    }

    /** Returns whether a file is marked as a result of any input. */
    public boolean has(String name) {
        return !marks(name).isEmpty();
    }

    /** Returns whether a file was written for the input with this checksum. It may have been edited since. */
    public boolean isResultOf(String name, String input) {
        return marks(name).stream().anyMatch(mark -> mark.startsWith(input + " "));
    }

    private List<String> marks(String name) {
        Optional<String> attribute = Attributes.read(folder.resolve(name), ATTRIBUTE);
        return Stream.concat(attribute.stream(), Stream.ofNullable(listed.get(URLEncoder.encode(name, UTF_8))))
                .toList();
    }

    /** Returns the mark for a result. */
    public static String of(String input, byte[] content) {
        return input + " " + FileChecksum.of(content);
    }

    /** Marks a file that has been written. */
    public void add(String name, String mark, InputPermissions readers) throws IOException {
        Path file = folder.resolve(name);
        if (!Files.isRegularFile(file)) {
            return;
        }
        String key = URLEncoder.encode(name, UTF_8);
        boolean hasAttribute = Attributes.write(file, ATTRIBUTE, mark);
        // In a shared folder, the list may be another user's.
        if (!mark.equals(listed.get(key)) && (!hasAttribute || Files.isWritable(list) || Files.notExists(list))) {
            if (Files.notExists(list)) {
                readers.restrict(list, folder);
            }
            // The line break comes first, in case an interruption has cut off the previous line.
            Files.writeString(list, "\n" + key + " " + mark, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }
}
