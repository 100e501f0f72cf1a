package org.parasift.io.internal.log;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.json.JsonSyntax;
import org.parasift.io.internal.json.JsonWriter;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.stream.Charsets;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.write.JoinedTexts;
import org.parasift.io.internal.write.JsonArray;

/**
 * Rebuilds the input of a cleaning run from its output and its log of {@link RemovedRecord}s. A record is passed on only if it
 * matches the checksums in the log, or its lengths where the log has none. Not thread-safe.
 */
public final class Restorer {
    private static final String CHANGED = "a text that has changed since it was cleaned";

    private final BufferedReader log;
    private final String logName;
    private final String cleaned;
    private final Consumer<String> onLost;
    private long number;
    private boolean inArray;

    /** The charset of the last record, which also applies to the blank lines after it. */
    private Charset encoding = StandardCharsets.UTF_8;

    /**
     * Creates a restorer.
     *
     * @param cleaned the name of the cleaned file or folder
     * @param onLost receives the cause for each record that was unreadable and cannot be restored
     */
    public Restorer(BufferedReader log, String logName, String cleaned, Consumer<String> onLost) {
        this.log = log;
        this.logName = logName;
        this.cleaned = cleaned;
        this.onLost = onLost;
    }

    /** Returns the number of log lines read so far. */
    public long records() {
        return number;
    }

    /** Receives the restored records. */
    public interface Sink {
        void write(String name, byte[] original) throws IOException;
    }

    /** Receives the name and cause for each file of a folder that is missing, unreadable or changed. Throwing ends the run. */
    public interface Mismatches {
        void report(String message) throws IOException;
    }

    /**
     * Restores the files of a cleaned folder. A text file that is already in its original state is passed on as it is, and a file
     * whose result was empty may be missing.
     *
     * @param inPlace whether the sink replaces the cleaned files, so that those of omitted articles are checked too
     */
    public void fromFolder(boolean inPlace, Sink sink, Mismatches mismatches) throws IOException {
        for (List<JsonNode> lines = nextFile(); !lines.isEmpty(); lines = nextFile()) {
            JsonNode record = lines.getLast();
            boolean untouched = inPlace && !record.path("replaced").asText().isEmpty() && isFailure(record);
            if (untouched || (!record.has("file") && isLost(record))) {
                continue;
            }
            String name = fileName(record);
            Path file = Path.of(cleaned).resolve(name);
            boolean unread = record.has("omitted") && !(inPlace && Files.isRegularFile(file));
            boolean emptyAndDeleted =
                    lines.size() == 1 && !isJson(record) && length(record) == 0 && Files.notExists(file);
            byte[] original;
            try {
                byte[] content = unread || emptyAndDeleted ? new byte[0] : Files.readAllBytes(file);
                original = lines.size() == 1 ? ofFile(record, content) : ofRecords(lines, content);
            } catch (MalformedDataException e) {
                mismatches.report(file + " does not match " + logName + ":" + number + ": " + e.getMessage());
                continue;
            } catch (IOException e) {
                mismatches.report(IoMessages.of(file.toString(), e));
                continue;
            }
            sink.write(name, original);
        }
    }

    /** Reads the lines of the next file, or none at the end of the log. */
    private List<JsonNode> nextFile() throws IOException {
        List<JsonNode> records = new ArrayList<>();
        for (JsonNode record = next(); record != null; record = record.has("more") ? next() : null) {
            records.add(record);
        }
        return records;
    }

    /** Restores a file of several records, which may have been restored before. */
    private byte[] ofRecords(List<JsonNode> records, byte[] content) throws IOException {
        if (records.getLast().path("whole").asLong(-1) == RemovedRecord.checksum(content)) {
            return content;
        }
        ByteArrayOutputStream original = new ByteArrayOutputStream();
        BufferedReader kept = new BufferedReader(Reader.of(utf8(content)));
        for (JsonNode record : records) {
            restore(record, kept, (_, bytes) -> original.writeBytes(bytes));
        }
        if (kept.read() >= 0) {
            throw new MalformedDataException(0, CHANGED);
        }
        return original.toByteArray();
    }

    /**
     * Completes the log lines of a file that is cleaned in place. They get the checksums of both versions, and a copy of the
     * original if they are not enough to rebuild it, as for replaced malformed bytes.
     */
    public static String restorable(String log, String cleanedText, byte[] original) throws IOException {
        Restorer restorer = new Restorer(new BufferedReader(Reader.of(log)), "", "", _ -> {});
        List<JsonNode> records = restorer.nextFile();
        boolean rebuilds;
        try {
            rebuilds = Arrays.equals(
                    original,
                    records.size() == 1
                            ? restorer.ofCleaned(records.getFirst(), cleanedText)
                            : restorer.ofRecords(records, cleanedText.getBytes(StandardCharsets.UTF_8)));
        } catch (MalformedDataException e) {
            rebuilds = false;
        }
        if (records.size() > 1 && rebuilds) {
            return log;
        }
        String line = records.size() == 1
                ? log
                : new JsonWriter()
                                .put("file", records.getLast().path("file").asText())
                                .put("before", "")
                                .put("written", cleanedText.length())
                        + "\n";
        return RemovedRecord.withChecksums(
                rebuilds ? line : RemovedRecord.withSource(line, original), cleanedText, original);
    }

    /** Returns the name of a record's file, which must lie inside the folder. */
    private String fileName(JsonNode record) {
        String name = record.path("file").asText();
        try {
            Path path = Path.of(name).normalize();
            if (!path.toString().isEmpty() && path.getRoot() == null && !path.startsWith("..")) {
                return name;
            }
        } catch (InvalidPathException e) {
            // Refused below.
        }
        throw mismatch("a line without the name of a file");
    }

    /** Restores the content of a file, which may have been restored before. */
    private byte[] ofFile(JsonNode record, byte[] content) {
        if (record.has("source") && Arrays.equals(content, original(record, ""))) {
            return content;
        }
        if (record.has("crc32c")) {
            if (!isCleaned(record, content) && isOriginal(record, content)) {
                return content;
            }
            requireCleaned(record, content);
            return verified(record, ofCleaned(record, utf8(content)));
        }
        try {
            return ofCleaned(record, utf8(content));
        } catch (MalformedDataException e) {
            boolean plain = !record.has("source") && !record.has("cell") && !isJson(record);
            if (plain && OriginalText.isOriginal(record, new String(content, charset(record)))) {
                return content;
            }
            throw e;
        }
    }

    private static boolean isCleaned(JsonNode record, byte[] content) {
        return RemovedRecord.checksum(content) == record.path("crc32c").path(0).asLong();
    }

    private static boolean isOriginal(JsonNode record, byte[] content) {
        return RemovedRecord.checksum(content) == record.path("crc32c").path(1).asLong();
    }

    /** An edit would go unnoticed, and be undone, wherever the log has a copy of the original. */
    private static void requireCleaned(JsonNode record, byte[] content) {
        if (record.has("crc32c") && !isCleaned(record, content)) {
            throw new MalformedDataException(0, CHANGED);
        }
    }

    private static byte[] verified(JsonNode record, byte[] restored) {
        if (record.has("crc32c") && !isOriginal(record, restored)) {
            throw new MalformedDataException(0, "a result that differs from the original");
        }
        return restored;
    }

    private byte[] ofCleaned(JsonNode record, String kept) {
        // A copy of the original would silently undo any edit, so the length is compared where the log has it.
        if (record.has("source") && !isJson(record)) {
            OriginalText.requireLength(kept, length(record));
        }
        return original(record, kept);
    }

    private static String utf8(byte[] content) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(content))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new MalformedDataException(0, "bytes that are not UTF-8");
        }
    }

    /** Restores the records of one cleaned file. */
    public void fromFile(BufferedReader kept, Sink out) throws IOException {
        try {
            for (JsonNode record = next(); record != null; record = next()) {
                restore(record, kept, out);
            }
            String last = line(kept);
            if (kept.read() >= 0 || !(inArray ? "]".equals(last) : last == null || last.equals("[]"))) {
                throw mismatch("the cleaned file is too long");
            }
        } catch (MalformedDataException e) {
            throw mismatch(String.valueOf(e.getMessage()));
        }
    }

    /** Reads a record's output, and passes on its original. */
    private void restore(JsonNode record, BufferedReader kept, Sink out) throws IOException {
        String text = isJson(record) ? objects(record, kept) : text(record, kept);
        if ((record.has("source") && (record.has("written") || isJson(record))) || !isLost(record)) {
            requireCleaned(record, text.getBytes(StandardCharsets.UTF_8));
            out.write("", verified(record, original(record, text)));
            if (record.has("incomplete")) {
                onLost.accept(record.path("reason").asText());
            }
        }
    }

    /** Reads a record's rows, or its text as it was before {@link JoinedTexts} changed it. */
    private static String text(JsonNode record, BufferedReader kept) throws IOException {
        String mark = record.path("unmarked").asBoolean() ? "\uFEFF" : "";
        if (chars(kept, record.path("gap").asInt()).chars().anyMatch(c -> c != '\n')) {
            throw new MalformedDataException(0, CHANGED);
        }
        return mark + chars(kept, length(record) - mark.length());
    }

    /** Reads a record's JSON objects, each with a line feed. */
    private String objects(JsonNode record, BufferedReader kept) throws IOException {
        StringBuilder objects = new StringBuilder();
        for (int i = record.path("lines").asInt(1); i > 0; i--) {
            String object = object(kept);
            if (object == null) {
                throw mismatch("the cleaned file has too few lines");
            }
            objects.append(object).append('\n');
        }
        return objects.toString();
    }

    /** Reads the next line of JSONL, or the next element of a {@link JsonArray}. */
    private @Nullable String object(BufferedReader kept) throws IOException {
        String line = line(kept);
        if (!inArray && "[".equals(line)) {
            inArray = true;
            line = line(kept);
        }
        return inArray && line != null && line.endsWith(",") ? line.substring(0, line.length() - 1) : line;
    }

    private byte[] original(JsonNode record, String kept) {
        if (record.has("spans")) {
            encoding = charset(record);
        }
        if (record.has("source")) {
            try {
                return Base64.getDecoder().decode(record.path("source").asText());
            } catch (IllegalArgumentException e) {
                throw mismatch("a line that clean did not write");
            }
        }
        if (!record.has("id")) {
            return encoded(record.path("before").asText());
        }
        if (record.has("edits")) {
            return encoded(Differences.undo(kept, record.get("edits")));
        }
        if (record.has("cell")) {
            return encoded(OriginalText.ofRow(record, kept));
        }
        String text = isJson(record)
                ? OriginalText.ofLine(record, kept.endsWith("\n") ? kept.substring(0, kept.length() - 1) : kept)
                : OriginalText.of(record, kept);
        return encoded(record.has("at") ? text : text + record.path("lineEnd").asText());
    }

    private byte[] encoded(String original) {
        return original.getBytes(encoding);
    }

    private Charset charset(JsonNode record) {
        String name = record.path("encoding").asText("UTF-8");
        try {
            return Charsets.withControls(Charset.forName(name));
        } catch (IllegalArgumentException e) {
            throw mismatch("the encoding " + Quoting.quote(name));
        }
    }

    /** Returns the number of chars that clean wrote for a record of text or table output. */
    private static int length(JsonNode record) {
        return record.path(record.has("written") ? "written" : "kept").asInt();
    }

    /** Returns whether a release up to 2.0.0 wrote a record as a line of JSON. */
    private static boolean isJson(JsonNode record) {
        return record.path("to").asText().equals("jsonl");
    }

    private static boolean isFailure(JsonNode record) {
        return record.path("status").asText().equals("error");
    }

    /** Reports a record that cannot be restored because clean could not read it. */
    private boolean isLost(JsonNode record) {
        boolean lost = isFailure(record);
        if (lost) {
            onLost.accept(record.path("reason").asText());
        }
        return lost;
    }

    private @Nullable JsonNode next() throws IOException {
        String line = line(log);
        if (line == null) {
            return null;
        }
        number++;
        try {
            JsonNode record = JsonSyntax.tree(line);
            boolean whole = record.has("kept")
                    && record.has("original")
                    && record.path("spans").isArray();
            if (whole || record.has("reason") || record.has("before")) {
                return record;
            }
        } catch (MalformedDataException e) {
            // Refused below, like JSON that clean did not write.
        }
        throw mismatch("a line that clean did not write");
    }

    /** Reads up to the next line feed. A carriage return may be part of the JSON. */
    private static @Nullable String line(BufferedReader from) throws IOException {
        int c = from.read();
        if (c < 0) {
            return null;
        }
        StringBuilder line = new StringBuilder();
        for (; c >= 0 && c != '\n'; c = from.read()) {
            line.append((char) c);
        }
        return line.toString();
    }

    private static String chars(BufferedReader kept, int count) throws IOException {
        char[] chars = new char[Math.max(0, count)];
        for (int read = 0; read < chars.length; ) {
            int more = kept.read(chars, read, chars.length - read);
            if (more < 0) {
                throw new MalformedDataException(0, "the cleaned file is too short");
            }
            read += more;
        }
        return new String(chars);
    }

    private InvalidInputException mismatch(String found) {
        return new InvalidInputException(logName, number, found, "the file that belongs to " + cleaned);
    }
}
