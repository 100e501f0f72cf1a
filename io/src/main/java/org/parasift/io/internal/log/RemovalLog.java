package org.parasift.io.internal.log;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.io.internal.stream.Decompression;

/**
 * The kinds of logs of {@link RemovedRecord}s, by whether they may have the only copy of a text. Each line of a log starts with the
 * field {@code replaced}, which names the file or folder that was cleaned in place, or is empty. The kind is therefore known under
 * any file name and compression.
 */
public enum RemovalLog {
    /** The file is no log, or its run left the input as it was. */
    REPLACEABLE,

    /** The log's run replaced its input. */
    IN_PLACE,

    /** The log is from release 1.0.0 or earlier, and does not say whether its run replaced the input. */
    UNKNOWN;

    private static final String FIELD = "{\"replaced\": ";

    /** The bytes in which to look for the first article. Records that failed may precede it. */
    private static final int HEAD = 1 << 20;

    /** Returns the name for the log of a file or folder. It has no format's suffix, so that {@code *.jsonl} does not match it. */
    public static String nameFor(String replaced) {
        return replaced + ".parasift.removed";
    }

    /** Adds the field {@code replaced} to any number of log lines. */
    public static String marked(String lines, String replaced) {
        String start = start(replaced);
        return lines.isEmpty() ? "" : start + lines.substring(1).replace("\n{", "\n" + start);
    }

    private static String start(String replaced) {
        return FIELD + JsonObject.quote(replaced) + ", ";
    }

    /** Returns the kind of a file, which need not exist. */
    public static RemovalLog of(Path file) {
        String head = head(file);
        if (head.startsWith(start(""))) {
            return REPLACEABLE;
        }
        if (head.startsWith(FIELD + '"')) {
            return IN_PLACE;
        }
        if (!head.contains("\"spans\":") || !hasArticle(head)) {
            return REPLACEABLE;
        }
        // Earlier releases logged checksums only for a folder that they cleaned in place.
        return head.contains("\"crc32c\":") ? IN_PLACE : UNKNOWN;
    }

    private static boolean hasArticle(String head) {
        return Pattern.compile("\"kept\": ?\\d+, ?\"original\": ?\\d+, ?\"spans\":")
                .matcher(head)
                .find();
    }

    /** Returns whether a log says that its run replaced something of another name. */
    public static boolean isOfOther(Path file, String replaced) {
        String head = head(file);
        return head.startsWith(FIELD) && !head.startsWith(start("")) && !head.startsWith(start(replaced));
    }

    private static String head(Path file) {
        if (!Files.isRegularFile(file) || AtomicFile.isDevice(file)) {
            return "";
        }
        try (InputStream raw = Files.newInputStream(file);
                InputStream in = Decompression.open(raw, "", Integer.MAX_VALUE)) {
            return in.read() == '{' ? "{" + new String(in.readNBytes(HEAD), StandardCharsets.UTF_8) : "";
        } catch (IOException e) {
            return ""; // restore could not read it either
        }
    }
}
